//! Fills the buttons of the bottom bar: Write, the protocol's main action, Crash, Partition and Heal.
//! A button keeps its place and its verb, and only its target changes with the state.

mod extra;
mod main_action;
mod requests;
mod transaction;

#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use extra::manual_step;
pub use requests::choices as requests;
#[cfg(target_arch = "wasm32")]
pub(crate) use requests::free_client;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use requests::next_proposal;

use super::LabState;
use crate::web::icons;
use quorarium_core::scene::{NodeScene, Scene};
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::translation::tr;

/// A button of the bottom bar, or an item of the menu that such a button opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub icon: &'static str,
    pub verb: &'static str,
    /// What the button acts on, or a few words on why it is unavailable.
    pub target: String,
    /// The button's `data-do` text, or the reason why the button is unavailable.
    pub action: Result<String, &'static str>,
    /// The sheets that the button can open, which return the focus to it.
    pub opens: &'static str,
}

impl Suggestion {
    fn new(
        icon: &'static str,
        verb: &'static str,
        target: impl Into<String>,
        action: impl Into<String>,
    ) -> Suggestion {
        Suggestion { icon, verb, target: target.into(), action: Ok(action.into()), opens: "" }
    }

    fn unavailable(
        icon: &'static str,
        verb: &'static str,
        target: &str,
        reason: &'static str,
    ) -> Suggestion {
        Suggestion { icon, verb, target: target.to_string(), action: Err(reason), opens: "" }
    }
}

/// The buttons, from left to right. A phone has room for five, so a page that lacks the lab's menus
/// and `has_extra` puts that button first, and has no separate one for the main action.
pub fn suggestions(state: &LabState, has_extra: bool) -> Vec<Suggestion> {
    let scene = &*state.run.shown.scene;
    let mut all = Vec::from_iter(has_extra.then(|| extra::button(state)));
    all.push(Suggestion { opens: "write request", ..requests::button(state, !has_extra) });
    all.extend((!has_extra).then(|| main_action::button(state)).flatten());
    all.extend([crash(state), partition(scene), Suggestion { opens: "heal", ..heal(scene) }]);
    all
}

/// Crashes the selected node, or else the latest leader, or else the running node with the most important role.
pub(crate) fn crash(state: &LabState) -> Suggestion {
    let (scene, verb) = (&*state.run.shown.scene, tr!("Crash"));
    let rank = |node: &&NodeScene| match node.view.as_ref()?.glyph {
        Glyph::Hexagon => Some(0),
        Glyph::Diamond => Some(1),
        _ if scene.coordinates(node) => Some(1),
        Glyph::Square => Some(2),
        _ => Some(3),
    };
    let chosen = state.view_options.selected_node().or(scene.leader());
    let chosen = chosen.and_then(|place| scene.nodes.get(place));
    match chosen.or_else(|| scene.nodes.iter().filter(|node| node.up).min_by_key(rank)) {
        None => Suggestion::unavailable(icons::POWER, verb, tr!("all are down"), all_down()),
        Some(NodeScene { name, up: false, .. }) => {
            let reason = tr!("The selected node has already crashed. Click Heal to restart it.");
            Suggestion::unavailable(icons::POWER, verb, &tr!("{name} is down", name), reason)
        }
        Some(node @ NodeScene { name, .. }) => {
            let target = match node.view.as_ref().filter(|_| node.leads()) {
                Some(view) => scene.words.name_leader(view.role, name),
                None => tr!("node {name}", name),
            };
            Suggestion::new(icons::POWER, verb, target, format!("do crash {name}"))
        }
    }
}

fn all_down() -> &'static str {
    tr!("Every node is down. Restart one first.")
}

fn partition(scene: &Scene) -> Suggestion {
    let (icon, verb) = (icons::SCISSORS, tr!("Partition"));
    match scene.members().count() {
        0 | 1 => {
            let reason = tr!("A cluster of one node has no links to cut.");
            Suggestion::unavailable(icon, verb, tr!("only one node"), reason)
        }
        _ => Suggestion::new(icon, verb, tr!("or cut a link"), "sheet partition"),
    }
}

/// Repairs the only fault, or opens the list of faults.
fn heal(scene: &Scene) -> Suggestion {
    let (icon, verb) = (icons::HEAL, tr!("Heal"));
    match &repairs(scene)[..] {
        [] => {
            let reason = tr!("There is nothing to heal: every node is running and no link is cut.");
            Suggestion::unavailable(icon, verb, tr!("no faults"), reason)
        }
        [(target, statement)] => {
            Suggestion::new(icon, verb, target.clone(), format!("do {statement}"))
        }
        all => Suggestion::new(icon, verb, tr!("{count} faults", count = all.len()), "sheet heal"),
    }
}

/// For each fault, the repair in words and as a statement. All cut links count as one fault.
pub(crate) fn repairs(scene: &Scene) -> Vec<(String, String)> {
    let mut all = Vec::new();
    if !scene.cuts.is_empty() {
        all.push((tr!("the network").to_string(), "heal".to_string()));
    }
    for NodeScene { name, up, paused, .. } in &scene.nodes {
        if !up {
            all.push((tr!("restart {name}", name), format!("restart {name}")));
        } else if *paused {
            all.push((tr!("resume {name}", name), format!("resume {name}")));
        }
    }
    all
}

#[cfg(test)]
mod tests;
