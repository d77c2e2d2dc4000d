//! The tags with which a fresh lab points out what to try: a crash, a write and a stroke.

use super::pinning::Anchor;
use super::tags::Tag;
use crate::web::lab::state::suggestions::{Suggestion, crash, suggestions};
use crate::web::lab::state::{LabState, splits};
use crate::web::widgets::icon;
use quorarium_core::language::tr;
use quorarium_core::protocol::cluster::NodeSet;
use quorarium_core::render::target::Target;

/// The tags, once the cluster can take a request. The first two repeat buttons of the bottom bar.
pub fn of(state: &LabState) -> Vec<Tag> {
    let scene = &state.run.shown.scene;
    let awaits_leader = scene.needs_leader() && scene.leader().is_none();
    if !state.is_fresh() || awaits_leader || !state.has_lab_bar {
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

    let members = scene.nodes_where(|node| node.program.is_none());
    let follower = members.iter().filter(|node| Some(node.index()) != scene.leader()).last();
    let cut = follower.map(NodeSet::from).and_then(|side| {
        Some(Tag {
            anchor: Anchor::Cut([side, members - side]),
            icon: icon::SCISSORS,
            label: tr!("Drag to cut").to_string(),
            action: format!("do partition {}", splits::groups(scene, side)?),
            is_main: false,
        })
    });
    [tag(crash(state), None), write, cut].into_iter().flatten().collect()
}
