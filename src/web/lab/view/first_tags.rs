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

    // Each tag points at the node that its action names.
    let tag = |Suggestion { icon, verb, action, .. }, first: Option<Target>| {
        let action = action.ok()?;
        let is_named = |name: &String| action.split(' ').any(|word| word == name);
        let node = scene.nodes.iter().position(|node| is_named(&node.name)).or(scene.leader());
        let targets = first.into_iter().chain([Target::Node(node.unwrap_or_default())]);
        let (anchor, label) = (Anchor::FirstOf(targets.collect()), verb.to_string());
        Some(Tag { anchor, icon, label, action, is_main: first.is_none() })
    };
    // A service takes its requests in the console, which its first sentence points out.
    let request = suggestions(state, false).into_iter().next().filter(|_| scene.service.is_none());
    let write = request.and_then(|request| tag(request, Some(Target::Client(0))));

    [tag(crash(state), None), write, cut(scene, drawing)].into_iter().flatten().collect()
}

/// The tag on a link between members. It prefers a steep link, because a finger has to start its stroke sideways.
fn cut(scene: &Scene, drawing: &Drawing) -> Option<Tag> {
    let is_member = |place: usize| scene.nodes[place].program.is_none();
    let links = drawing.shapes.iter().filter_map(|shape| match shape.key.parse() {
        Ok(Target::Link(from, to)) if is_member(from) && is_member(to) => Some([from, to]),
        _ => None,
    });
    let is_steep = |ends: &[usize; 2]| {
        let [from, to] = ends.map(|place| drawing.place(Target::Node(place)).unwrap_or_default());
        from.y.0.abs_diff(to.y.0) > from.x.0.abs_diff(to.x.0)
    };

    let ends = links.max_by_key(is_steep)?;
    let [from, to] = ends.map(|place| &scene.nodes[place].name);
    Some(Tag {
        anchor: Anchor::Cut(ends.map(|place| NodeSet::from(NodeId(place as u8)))),
        icon: icon::SCISSORS,
        label: tr!("Drag to cut").to_string(),
        action: format!("do cut {from}-{to}"),
        is_main: false,
    })
}
