//! The tags with which a fresh lab points out what to try: a crash, a write and a stroke.

use super::drawing::Drawing;
use super::pinning::Anchor;
use super::tags::Tag;
use crate::web::lab::state::LabState;
use crate::web::lab::state::suggestions::{Suggestion, crash, suggestions};
use crate::web::widgets::icon;
use quorarium_core::language::tr;
use quorarium_core::protocol::cluster::{NodeId, NodeSet};
use quorarium_core::render::target::Target;
use quorarium_core::session::scene::Scene;

/// The tags, once the cluster can take a request. The first two repeat buttons of the bottom bar.
pub fn of(state: &LabState, drawing: &Drawing) -> Vec<Tag> {
    let scene = &state.run.shown.scene;
    let awaits_leader = scene.needs_leader() && scene.leader().is_none();
    // The tags would cover the deciding vote.
    let is_winning = state.run.session().record(scene.step).is_some_and(|record| record.elected);
    if !state.is_fresh() || awaits_leader || is_winning || !state.has_lab_bar {
        return Vec::new();
    }

    // Where nothing happens without a request, a crash would show nothing either.
    let needs_request = state.run.session().next_due().is_none();

    // Each tag points at the node that its action names.
    let tag = |Suggestion { icon, verb, action, .. }, first: Option<Target>| {
        let action = action.ok()?;
        let is_named = |name: &String| action.split(' ').any(|word| word == name);
        let node = scene.nodes.iter().position(|node| is_named(&node.name)).or(scene.leader());
        let targets = first.into_iter().chain([Target::Node(node.unwrap_or_default())]);
        let (anchor, label) = (Anchor::FirstOf(targets.collect()), verb.to_string());
        Some(Tag { anchor, icon, label, action, is_main: first.is_some() == needs_request })
    };
    // A service takes its requests in the console, which its first sentence points out.
    let request = suggestions(state, false).into_iter().next().filter(|_| scene.service.is_none());
    let write = request.and_then(|request| tag(request, Some(Target::Client(0))));

    [tag(crash(state), None), write, cut(scene, drawing)].into_iter().flatten().collect()
}

/// The tag of a line that cuts off the leader, or else the first member.
fn cut(scene: &Scene, drawing: &Drawing) -> Option<Tag> {
    let is_member = |place: usize| scene.nodes[place].program.is_none();
    let node = scene.leader().unwrap_or_default();
    let peers = drawing.shapes.iter().filter_map(|shape| match shape.key.parse() {
        Ok(Target::Link(from, to)) if from == node && is_member(to) => Some(to),
        Ok(Target::Link(from, to)) if to == node && is_member(from) => Some(from),
        _ => None,
    });
    let peers: NodeSet = peers.map(|place| NodeId(place as u8)).collect();
    if peers.is_empty() {
        return None;
    }

    Some(Tag {
        anchor: Anchor::Cut([NodeId(node as u8).into(), peers]),
        icon: icon::SCISSORS,
        label: tr!("Drag to cut").to_string(),
        action: format!("do isolate {}", scene.nodes[node].name),
        is_main: false,
    })
}
