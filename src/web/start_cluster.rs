//! The start page's cluster: its requests and its caption. [`quorarium_core::start_cluster`] has its initial state and its static picture.

use super::lab::state::LabState;
use quorarium_core::sim::event::EventKind;
use quorarium_core::start_cluster;

pub use quorarium_core::start_cluster::{START_PROTOCOL, first_picture};

/// Creates a cluster that has a leader and a write in flight.
pub fn open() -> Result<LabState, String> {
    let mut state = LabState::new(start_cluster::open()?);
    state.playback.cut_to(&mut state.run);
    Ok(state)
}

/// Sends the leader the next client request if it is due and the cluster is playing at the end of its run.
pub fn send_request(state: &mut LabState) {
    let session = state.run.session();
    let is_at_the_end = session.position() == session.last_step();
    // A request would end the hold at a key moment.
    if state.playback.is_playing
        && state.playback.hold().is_none()
        && is_at_the_end
        && start_cluster::request_if_due(state.run.session_mut())
    {
        state.run.refresh(true);
    }
}

/// True once the reader has intervened in the run.
pub fn is_disturbed(state: &LabState) -> bool {
    let records = state.run.session().records();
    let mut records = records.iter().flat_map(|piece| piece.iter());
    records.any(|record| record.is_intervention() && record.kind != EventKind::Request)
}

/// The caption below the button. It invites the reader to crash the leader, and then follows the election.
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) fn narration(
    scene: &quorarium_core::session::scene::Scene,
    is_disturbed: bool,
) -> String {
    use quorarium_core::language::tr;
    use quorarium_core::protocol::inspect::Glyph;

    let running = || {
        scene
            .nodes
            .iter()
            .filter_map(|node| Some((&node.name, node.view.as_ref().filter(|_| node.up)?)))
    };
    let term = running().map(|(_, view)| view.epoch).max().unwrap_or_default();
    let with_role = |glyph: Glyph| {
        running().find(|(_, view)| view.glyph == glyph && view.epoch == term).map(|it| it.0)
    };
    let crashed = scene.nodes.iter().find(|node| !node.up).map(|node| &node.name);
    match (with_role(Glyph::Hexagon), with_role(Glyph::Diamond), crashed) {
        _ if running().count() * 2 <= scene.nodes.len() => scene.headline.clone(),
        (Some(leader), _, None) if !is_disturbed => {
            tr!(
                "These five Raft nodes are running in your browser. Crash {leader} and watch the others elect a new leader.",
                leader
            )
        }
        (Some(leader), _, None) => {
            tr!(
                "All five nodes are running, and {leader} is the leader of term {term}. Crash it to start another election.",
                leader,
                term
            )
        }
        (Some(leader), _, Some(crashed)) => {
            tr!(
                "Node {leader} won a majority of the votes and is the leader of term {term}. Restart {crashed} and watch it catch up.",
                leader,
                term,
                crashed
            )
        }
        (None, Some(candidate), _) => {
            tr!(
                "Node {candidate} timed out and started an election for term {term}. It needs three of the five votes.",
                candidate,
                term
            )
        }
        (None, None, Some(crashed)) => {
            tr!(
                "Node {crashed} has crashed, and there is no leader. The first follower to time out will start an election.",
                crashed
            )
        }
        (None, None, None) => scene.headline.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::{is_disturbed, narration, open};
    use crate::web::action::UiAction;

    #[test]
    fn the_caption_follows_the_election_after_the_leader_crashes() {
        let mut state = open().unwrap();
        let mut told: Vec<String> = Vec::new();
        for statement in ["", "crash B", "restart B"] {
            if !statement.is_empty() {
                state.apply(UiAction::Statement(statement.to_string()));
            }
            for _ in 0..150 {
                told.push(narration(&state.run.session().scene(), is_disturbed(&state)));
                state.run.take_step();
            }
        }
        told.dedup();
        let expected = [
            "Crash B and watch",
            "B has crashed",
            "started an election for term 2",
            "leader of term 2. Restart B",
            "All five nodes are running",
        ];
        assert_eq!(told.len(), expected.len(), "{told:#?}");
        assert!(told.iter().zip(expected).all(|(told, it)| told.contains(it)), "{told:#?}");
    }
}
