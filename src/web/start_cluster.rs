//! The start page's cluster: its requests, its caption and what it announces. [`quorarium_core::site::start_cluster`] has its initial state and its static picture.

use super::lab::state::LabState;
use quorarium_core::site::start_cluster;
use quorarium_engine::sim::event::EventKind;

/// Creates a cluster that has a leader and a write in flight.
pub fn open() -> Result<LabState, String> {
    let mut state = LabState::new(start_cluster::open()?);
    state.show_on_start_page();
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

/// The caption below the picture. It stays the same until the reader intervenes, and then follows the election.
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) fn narration(scene: &quorarium_core::scene::Scene, is_disturbed: bool) -> String {
    use quorarium_engine::protocol::inspect::Glyph;
    use quorarium_engine::translation::tr;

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
        (Some(_), ..) if !scene.cuts.is_empty() => {
            format!("{} {}", scene.headline, tr!("Click the cut to heal the network."))
        }
        (Some(leader), _, None) if !is_disturbed => {
            let opening = tr!(
                "{leader} replicates each write to the others. This is real Raft, running live.",
                leader
            );
            format!("{opening} {}", tr!("Drag across links to cut them."))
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

/// The most captions that are announced after one action: enough for a crash, a split vote and a new leader.
#[cfg(any(test, target_arch = "wasm32"))]
const ANNOUNCEMENTS_MAX: usize = 4;

/// What a screen reader is told. The cluster plays by itself, so only the results of the reader's actions are news.
#[cfg(any(test, target_arch = "wasm32"))]
#[derive(Default)]
pub(super) struct Announcer {
    pub text: String,
    /// How many more captions may be announced before the reader acts again.
    left: usize,
}

#[cfg(any(test, target_arch = "wasm32"))]
impl Announcer {
    /// Notes that the reader has changed the cluster.
    pub fn expect_results(&mut self) {
        self.left = ANNOUNCEMENTS_MAX;
    }

    /// Announces the caption if it is new, and follows from an action.
    pub fn follow(&mut self, state: &LabState) {
        if self.left == 0 {
            return;
        }

        let caption = narration(state.on_stage().0, is_disturbed(state));
        if caption != self.text {
            self.text = caption;
            self.left -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::action::UiAction;

    /// Plays for some seconds of real time, and calls `look` after each frame with its time in milliseconds.
    fn play(state: &mut LabState, seconds: u32, mut look: impl FnMut(&LabState, u32)) {
        if !state.playback.is_playing {
            state.apply(UiAction::TogglePlay);
        }
        for at in (0..seconds * 1_000).step_by(40) {
            state.tick(at.into());
            send_request(state);
            look(state, at);
        }
    }

    #[test]
    fn a_write_comes_about_every_six_seconds_and_never_in_a_burst() {
        for statement in ["run 0ms", "crash leader"] {
            let mut state = open().unwrap();
            state.apply(UiAction::Statement(statement.to_string()));
            let mut writes = Vec::new();
            play(&mut state, 90, |state, at| writes.push((state.run.shown.scene.requests, at)));
            writes.dedup_by_key(|(requests, _)| *requests);

            let gaps: Vec<u32> =
                writes[1..].array_windows().map(|[one, next]| next.1 - one.1).collect();
            assert!(gaps.len() >= 8, "{statement}: {gaps:?}");
            assert!(gaps.iter().all(|gap| (4_000..=8_000).contains(gap)), "{statement}: {gaps:?}");
        }
    }

    #[test]
    fn only_the_results_of_an_action_are_announced() {
        let announced = |statement: Option<&str>| {
            let mut state = open().unwrap();
            let mut announcer = Announcer::default();
            if let Some(statement) = statement {
                state.apply(UiAction::Statement(statement.to_string()));
                announcer.expect_results();
            }

            let mut texts = Vec::new();
            play(&mut state, 45, |state, _| {
                announcer.follow(state);
                texts.push(announcer.text.clone());
            });
            texts.dedup();
            texts
        };

        assert_eq!(announced(None), [""]);
        let failover = announced(Some("crash leader"));
        assert!(failover.last().unwrap().contains("won a majority"), "{failover:#?}");
        // No side has a majority, so the elections never end.
        assert_eq!(announced(Some("partition A B | C D | E")).len(), ANNOUNCEMENTS_MAX);
    }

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
            "B replicates each write",
            "B has crashed",
            "started an election for term 2",
            "leader of term 2. Restart B",
            "All five nodes are running",
        ];
        assert_eq!(told.len(), expected.len(), "{told:#?}");
        assert!(told.iter().zip(expected).all(|(told, it)| told.contains(it)), "{told:#?}");
    }
}
