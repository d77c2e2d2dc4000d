//! Who is waiting for whom, in words, and as an arrow from each participant that is blocked.

use super::participant;
use crate::picture::parts::layout::{Layout, along, count};
use crate::picture::shown::ShownScene;
use crate::picture::{Form, Point, Shape};
use crate::scene::NodeScene;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::translation::tr;

/// The nodes from which a running node expects a vote, an acknowledgment or the decision.
pub fn awaited(node: &NodeScene) -> impl Iterator<Item = usize> {
    let transaction = node.view.as_ref().and_then(|view| view.transaction.as_ref());
    transaction.map(|it| it.waits_for).unwrap_or_default().iter().map(NodeId::index)
}

pub fn is_blocked(node: &NodeScene) -> bool {
    node.up && participant(node).is_some_and(|it| it.is_blocked)
}

/// What a node is waiting for.
enum Wait {
    Nodes(Vec<usize>),
    /// A participant is waiting for the coordinator's Raft group to elect a leader.
    Leader,
}

/// A participant depends on the coordinator, whichever other nodes it has asked.
fn wait(scene: &ShownScene, node: &NodeScene) -> Wait {
    let awaited: Vec<usize> = awaited(node).collect();
    match scene.leader() {
        _ if scene.coordinates(node) || awaited.is_empty() => Wait::Nodes(awaited),
        Some(leader) => Wait::Nodes(vec![leader]),
        None if scene.has_leaders() => Wait::Leader,
        None => Wait::Nodes(vec![0]),
    }
}

/// Says what a node is waiting for, if anything. More than `most` nodes are counted instead of named.
pub fn words(scene: &ShownScene, node: &NodeScene, most: usize) -> Option<String> {
    let Wait::Nodes(nodes) = wait(scene, node) else {
        return Some(tr!("waits for a leader").into());
    };
    if nodes.len() > most {
        return Some(tr!("waits for {count} nodes", count = nodes.len()));
    }
    let names: Vec<&str> = nodes.iter().map(|it| &*scene.nodes[*it].name).collect();
    (!names.is_empty()).then(|| tr!("waits for {names}", names = names.join(", ")))
}

/// Draws an arrow beside the link of each blocked participant. An ordinary wait gets none, because
/// its arrow would point against the message that ends it.
pub fn arrows(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    let mut all = Vec::new();
    for (waiter, node) in scene.nodes.iter().enumerate().filter(|(_, node)| is_blocked(node)) {
        let ends: Vec<(Point, Point)> = match wait(scene, node) {
            Wait::Nodes(nodes) => nodes
                .iter()
                .map(|it| (layout.edge(waiter, *it), layout.edge(*it, waiter)))
                .collect(),
            Wait::Leader => {
                let (from, group) = (layout.places[waiter], middle_of_coordinator(scene, layout));
                vec![(layout.exit(waiter, group), along(group, from, 2 * layout.outer()))]
            }
        };
        for (from, to) in ends {
            let aside =
                along(Point::default(), Point::new(from.y.0 - to.y.0, to.x.0 - from.x.0), 50);
            let [from, to] =
                [from, to].map(|it| Point::new(it.x.0 + aside.x.0, it.y.0 + aside.y.0));
            all.push(arrow(&format!("wait{}", all.len()), from, to));
        }
    }
    all
}

fn middle_of_coordinator(scene: &ShownScene, layout: &Layout) -> Point {
    let size = scene.nodes.iter().filter(|node| scene.coordinates(node)).count();
    let mean =
        |of: fn(&Point) -> i32| layout.places[..size].iter().map(of).sum::<i32>() / count(size);
    Point::new(mean(|it| it.x.0), mean(|it| it.y.0))
}

pub fn arrow(key: &str, from: Point, tip: Point) -> Shape {
    let neck = along(tip, from, 100);
    let (x, y) = ((tip.x.0 - neck.x.0) / 2, (tip.y.0 - neck.y.0) / 2);
    let [one, other] = [1, -1].map(|side| Point::new(neck.x.0 - side * y, neck.y.0 + side * x));
    let parts = vec![
        Shape::new("shaft", "shaft", from, Form::Line { to: neck }),
        Shape::path("tip", Point::default(), &format!("M{one}L{tip}L{other}z")),
    ];
    Shape::new(key, "waits", Point::default(), Form::Group { parts })
}
