//! The start page's cluster: its initial state, and a static picture to show until the program has loaded.

use super::lab::state::{LabState, SEED};
use crate::catalog::find_protocol;
use crate::protocol::command::Operation;
use crate::protocol::time::Micros;
use crate::protocols::ProtocolEntry;
use crate::render::layout::Beside;
use crate::render::stage::{Seen, StageParams};
use crate::render::{Frame, Shape, svg};
use crate::session::scene::Scene;
use crate::sim::event::EventKind;

/// The protocol that the start page runs.
pub const HERO: &str = "raft";

/// How many writes the cluster runs before it is shown, and the maximum number of steps to spend on them.
const WRITES: u64 = 6;
const STEPS_MAX: u64 = 600;

/// The simulated time between the client's requests.
const ASK_EVERY: Micros = Micros::from_millis(120);

/// Creates a cluster that has a leader and a write in flight.
pub fn open() -> Result<LabState, String> {
    let protocol = find_protocol(HERO).and_then(ProtocolEntry::protocol);
    let protocol = protocol.ok_or_else(|| format!("Unknown protocol {HERO}."))?;
    let mut state = LabState::fresh(protocol, SEED, &[])?;
    let is_begun = |scene: &Scene| {
        scene.requests > WRITES
            && scene.count.as_ref().is_some_and(|count| count.counted().len() == 1)
    };
    while !is_begun(&state.run.session().scene())
        && state.run.session().last_step() < STEPS_MAX
        && state.run.take_step()
    {
        ask(&mut state);
    }
    state.playback.cut_to(&mut state.run);
    Ok(state)
}

/// Sends the leader the next client request if it is due and the cluster is playing at the end of its run.
pub fn send_request(state: &mut LabState) {
    let session = state.run.session();
    let is_at_the_end = session.position() == session.last_step();
    if state.playback.is_playing && is_at_the_end && ask(state) {
        state.run.refresh(true);
    }
}

/// Sends the next request if it is due. Returns true if a request was sent.
fn ask(state: &mut LabState) -> bool {
    let scene = state.run.session().scene();
    let asked = scene.requests;
    let is_due = scene.now.0 / ASK_EVERY.0 > asked;
    let (key, value) = ("x".to_string(), (asked % 9 + 1).to_string());
    scene.leader().is_some()
        && is_due
        && state.run.session_mut().request(Operation::Put { key, value }).is_ok()
}

/// True once the reader has intervened in the run.
pub fn is_disturbed(state: &LabState) -> bool {
    let records = state.run.session().records();
    let mut records = records.iter().flat_map(|piece| piece.iter());
    records.any(|record| record.is_intervention() && record.kind != EventKind::Request)
}

/// The caption below the button. It invites the reader to crash the leader, and then follows the election.
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) fn narration(scene: &Scene, is_disturbed: bool) -> String {
    use crate::language::tr;
    use crate::protocol::inspect::Glyph;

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

/// The stage's size in the most common windows, each with the class in home.css that shows the picture of that size.
const FRAMES: [(&str, Frame); 3] = [
    ("wide", Frame { width: 744, height: 470 }),
    ("small", Frame { width: 640, height: 470 }),
    ("narrow", Frame { width: 358, height: 300 }),
];

/// Renders the initial cluster for index.html. Messages are omitted, because they cannot move until the program loads.
pub fn first_picture() -> Result<String, String> {
    let state = open()?;
    let (scene, clock) = state.on_stage();
    let scene = Scene { messages: Vec::new(), ..Scene::clone(scene) };
    let pictures = FRAMES.map(|(class, frame)| {
        let params = StageParams { frame, clock, selected: None, beside: Beside::Writes };
        let shapes = state
            .run
            .stage()
            .picture(&scene, Seen::default(), params)
            .into_iter()
            .filter_map(Shape::inert);
        let picture = svg::document(&shapes.collect::<Vec<_>>(), frame, "");
        format!("<div class=\"stage {class}\">{picture}</div>")
    });
    let leader = leader(&state).ok_or("The start page's cluster has no leader.")?;
    let data = format!("data-leader=\"{leader}\" data-fingerprint=\"{}\"", fingerprint(&state));
    // The picture is hidden from screen readers, because the text next to it says the same thing.
    Ok(format!(
        "<div class=\"first-picture\" {data} aria-hidden=\"true\">{}</div>",
        pictures.concat()
    ))
}

/// The statement for a click on "Crash" in the first picture, or `None` if that picture showed a different state.
#[cfg(target_arch = "wasm32")]
pub(super) fn early_crash(state: &LabState, pictured: &str) -> Option<String> {
    leader(state).filter(|_| pictured == fingerprint(state)).map(|name| format!("crash {name}"))
}

fn leader(state: &LabState) -> Option<&str> {
    Some(&state.run.node(state.run.shown.scene.leader()?)?.name)
}

fn fingerprint(state: &LabState) -> String {
    format!("{:016x}", state.run.shown.fingerprint)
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
