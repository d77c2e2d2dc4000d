//! Draws each vote of a contested election as an arrow from the voter to its candidate.

use super::layout::{Layout, along};
use super::node::latest_view;
use crate::picture::shown::ShownScene;
use crate::picture::{Point, Shape};
use crate::scene::NodeScene;
use quorarium_engine::protocol::value::Value;

/// The candidate in a node's recorded vote, as long as the election of that term is open.
fn voted_for(scene: &ShownScene, node: &NodeScene) -> Option<usize> {
    let votes = scene.leadership.votes?;
    let is_candidate =
        |it: &NodeScene| it.view.as_ref().is_some_and(|it| it.role == votes.candidate);
    let candidates = scene.nodes.iter().enumerate().filter(|(_, it)| is_candidate(it));
    let term = latest_view(node)?.epoch;
    let vote = node.variables.iter().find(|variable| variable.name == votes.variable)?;
    let mut chosen = candidates.filter(|(_, it)| Value::from_text(&it.name) == vote.value);
    let (place, candidate) = chosen.next()?;
    let mut views = scene.nodes.iter().filter_map(|it| it.view.as_ref());
    let is_open = !views.any(|it| it.leads && it.epoch >= term);
    (is_open && latest_view(candidate)?.epoch == term).then_some(place)
}

/// Each voter with its candidate, while several candidates compete. A vote for the node itself has no
/// arrow, and neither has one across a partition.
fn arrows(scene: &ShownScene, layout: &Layout) -> impl Iterator<Item = (usize, usize)> {
    let is_contested = scene.rivals.len() > 1 && layout.is_ring();
    scene.nodes.iter().enumerate().filter(move |_| is_contested).filter_map(|(voter, node)| {
        let whom = voted_for(scene, node)?;
        (whom != voter && !layout.partition.separates(voter, whom)).then_some((voter, whom))
    })
}

/// Draws the arrows.
pub(in crate::picture) fn shapes(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    let arrow = |(voter, whom): (usize, usize)| {
        let (from, to) = (layout.edge(voter, whom), layout.edge(whom, voter));
        let (neck, tip) = (along(to, from, 170), along(to, from, 40));
        let (x, y) = ((tip.x.0 - neck.x.0) / 2, (tip.y.0 - neck.y.0) / 2);
        let [one, other] = [1, -1].map(|side| Point::new(neck.x.0 - side * y, neck.y.0 + side * x));
        let data = format!("M{from}L{neck}M{one}L{tip}L{other}z");
        Shape { key: format!("vote-{voter}"), ..Shape::path("vote", Point::default(), &data) }
    };
    arrows(scene, layout).map(arrow).collect()
}
