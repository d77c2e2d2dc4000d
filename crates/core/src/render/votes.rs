//! Draws each vote of an election as an arrow from the voter to its candidate, with a label outside the ring.

use super::layout::{Bounds, Layout, along, length, letters};
use super::node::latest_view;
use super::{Anchor, Point, Shape};
use crate::language::tr;
use crate::protocol::value::Value;
use crate::session::scene::{NodeScene, Scene};

/// The width of a letter of a label, and the height of a label.
const LETTER: i32 = 72;
const HEIGHT: i32 = 170;

/// The candidate in a node's recorded vote, as long as the election of that term is open.
fn voted_for(scene: &Scene, node: &NodeScene) -> Option<usize> {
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

/// Each voter with its candidate. A vote for the node itself has no arrow, and neither has one across a partition.
pub(super) fn arrows(scene: &Scene, layout: &Layout) -> impl Iterator<Item = (usize, usize)> {
    scene.nodes.iter().enumerate().filter_map(|(voter, node)| {
        let current = node.view.as_ref().and_then(|view| view.votes_for);
        let whom = current.or_else(|| voted_for(scene, node).filter(|_| layout.is_ring()))?;
        let has_arrow = whom != voter && whom < scene.nodes.len();
        (has_arrow && !layout.partition.separates(voter, whom)).then_some((voter, whom))
    })
}

/// The label of each arrow that has room for one, away from the links and from what is `taken`.
pub(super) fn labels(scene: &Scene, layout: &Layout, taken: &[Bounds]) -> Vec<(String, Bounds)> {
    let mut all: Vec<(String, Bounds)> = Vec::new();
    for (voter, whom) in arrows(scene, layout).filter(|_| layout.is_ring()) {
        let (from, to, area) = (layout.places[voter], layout.places[whom], layout.area_of(voter));
        let (name, candidate) = (&scene.nodes[voter].name, &scene.nodes[whom].name);
        let text = tr!("{name} voted for {candidate}", name, candidate);
        let (width, (x, y)) = (LETTER * letters(&text), (to.x.0 - from.x.0, to.y.0 - from.y.0));
        let middle = Point::new(from.x.0 + x / 2, from.y.0 + y / 2);
        // At this distance from the arrow, the label's nearest corner just clears it.
        let clear = (width * y.abs() + HEIGHT * x.abs()) / length(x, y).max(1) / 2 + 80;
        let beside = |side| along(middle, Point::new(middle.x.0 + y, middle.y.0 - x), side * clear);
        let level = from.x.0.min(area.right - width / 2).max(area.left + width / 2);
        let near = |side: i32| Point::new(level, from.y.0 + side * (layout.outer() + HEIGHT));
        let is_free = |it: &Bounds| {
            let is_inside = it.left >= area.left && it.right <= area.right;
            let mut others = taken.iter().chain(all.iter().map(|(_, bounds)| bounds));
            is_inside
                && (area.top..=area.bottom - HEIGHT).contains(&it.top)
                && !others.any(|other| other.meets(it))
                && !layout.is_on_a_link(*it)
        };
        let from_center = |it: Point| {
            length(2 * it.x.0 - area.left - area.right, 2 * it.y.0 - area.top - area.bottom)
        };
        let outward = if from_center(beside(1)) > from_center(beside(-1)) { 1 } else { -1 };
        let spots = [beside(outward), near(1), near(-1)];
        let spot = spots.map(|it| Bounds::around(it, width, HEIGHT)).into_iter().find(is_free);
        all.extend(spot.map(|bounds| (text, bounds)));
    }
    all
}

/// Draws the arrows, and their labels away from what is `taken`.
pub(super) fn shapes(
    scene: &Scene,
    layout: &Layout,
    taken: &dyn Fn() -> Vec<Bounds>,
) -> Vec<Shape> {
    let arrow = |(voter, whom): (usize, usize)| {
        let (from, to) = (layout.edge(voter, whom), layout.edge(whom, voter));
        let (neck, tip) = (along(to, from, 170), along(to, from, 40));
        let (x, y) = ((tip.x.0 - neck.x.0) / 2, (tip.y.0 - neck.y.0) / 2);
        let [one, other] = [1, -1].map(|side| Point::new(neck.x.0 - side * y, neck.y.0 + side * x));
        let data = format!("M{from}L{neck}M{one}L{tip}L{other}z");
        Shape { key: format!("vote-{voter}"), ..Shape::path("vote", Point::default(), &data) }
    };
    let mut all: Vec<Shape> = arrows(scene, layout).map(arrow).collect();
    let labels = if all.is_empty() { Vec::new() } else { labels(scene, layout, &taken()) };
    for (place, (text, bounds)) in labels.into_iter().enumerate() {
        let at = Point::new((bounds.left + bounds.right) / 2, bounds.bottom - 40);
        all.push(Shape::text(format!("voted{place}"), "voted", at, Anchor::Middle, text));
    }
    all
}
