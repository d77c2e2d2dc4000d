//! Checks that a step moves no node in the pictures of Basic Paxos and Kubernetes, except to regroup a partition or to make
//! room for a new member.

use super::walk::Picture;
use quorarium_core::picture::layouts::stage;

pub fn check(picture: &Picture) -> Vec<String> {
    let (scene, params) = (picture.scene, picture.params);
    let Some(before) = picture.before else { return Vec::new() };
    let is_ring = scene.kubectl().is_none() && scene.proposers().is_empty();
    let is_partitioned = !scene.sides().is_empty() || !before.sides().is_empty();
    if is_ring || is_partitioned {
        return Vec::new();
    }
    let [old, new] =
        [before, scene].map(|it| (stage::of(it).layout)(it, params.frame, params.beside));
    if (old.places.len(), old.without_figure) != (new.places.len(), new.without_figure) {
        return Vec::new();
    }
    let moved = old.places.iter().zip(&new.places).position(|(old, new)| old != new);
    moved.iter().map(|node| format!("{} has moved", scene.nodes[*node].name)).collect()
}
