//! Finds what a stroke across the picture cuts: one link, or the partition that matches the stroke best.

pub(crate) mod guide;
#[cfg(test)]
mod tests;

use quorarium_core::picture::parts::layout::length;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::{Form, Point, Shape};
use quorarium_core::scene::Scene;
use quorarium_engine::protocol::cluster::{Cluster, NodeId, NodeSet};

/// A stroke counts as a closed loop if it is this many times as long as the gap between its ends.
const LOOP_RATIO: i32 = 4;

/// The number of straight pieces that stand in for a curved link.
const PIECES: i32 = 8;

/// What a stroke cuts: the links between two sets of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cut {
    /// The smaller side of a partition, or one end of each link.
    pub side: NodeSet,
    pub rest: NodeSet,
    pub is_partition: bool,
}

impl Cut {
    /// The cut that a stroke makes in a picture, unless it would cut no working link.
    pub fn of(stroke: &[Point], shapes: &[Shape], scene: &Scene, cluster: &Cluster) -> Option<Cut> {
        let stroke = closed_if_loop(stroke);
        let find = |target: Target| {
            let key = target.to_string();
            shapes.iter().find(|shape| shape.key == key)
        };
        // A service's picture leaves out the clients that are not in use.
        let placed = |node: NodeId| Some((node, find(Target::Node(node.index()))?.at));
        let places = Vec::from_iter((0..scene.nodes.len() as u8).map(NodeId).filter_map(placed));
        let nodes: NodeSet = places.iter().map(|(node, _)| *node).collect();
        let draws_links = shapes.iter().any(|shape| shape.key.starts_with("link-"));

        // Pairs without a link count too, because they tell on which side of the stroke a node lies.
        let mut across = vec![NodeSet::EMPTY; scene.nodes.len()];
        let (mut working, mut visible) = (Vec::new(), Vec::new());
        for (index, &(one, from)) in places.iter().enumerate() {
            for &(other, to) in &places[index + 1..] {
                let (low, high) = (one.index(), other.index());
                let link = find(Target::Link(low, high));
                let way = link.and_then(course).unwrap_or_default();
                if !crosses(&stroke, &[&[from], &way[..], &[to]].concat()) {
                    continue;
                }

                across[low].insert(other);
                across[high].insert(one);
                let is_cut = scene.cuts.contains(&(low, high)) && scene.cuts.contains(&(high, low));
                if cluster.are_linked(one, other) && !is_cut {
                    working.push((one, other));
                    visible.extend((link.is_some() || !draws_links).then_some((one, other)));
                }
            }
        }

        let (side, errors) = best_side(nodes, &across, &working)?;
        match visible[..] {
            [] if errors > 0 => None,
            [(one, other)] if errors > 0 => {
                Some(Cut { side: one.into(), rest: other.into(), is_partition: false })
            }
            _ => {
                let side = if 2 * side.len() > nodes.len() { nodes - side } else { side };
                let members = scene.nodes_where(|node| node.program.is_none());
                Some(Cut { side, rest: (nodes | members) - side, is_partition: true })
            }
        }
    }

    /// The statement that makes the cut.
    pub fn statement(self, scene: &Scene) -> String {
        let (side, rest) = (scene.spelled(self.side), scene.spelled(self.rest));
        if self.is_partition {
            format!("partition {side} | {rest}")
        } else {
            format!("cut {side}-{rest}")
        }
    }
}

/// The side of the partition that disagrees with the fewest pairs of nodes, and a measure of that disagreement. `across` lists
/// for each node those that the stroke separates from it. The partition has to cut one of the `working` links.
fn best_side(
    nodes: NodeSet,
    across: &[NodeSet],
    working: &[(NodeId, NodeId)],
) -> Option<(NodeSet, usize)> {
    let errors = |side: NodeSet| {
        let of_node = |node: NodeId| {
            let opposite = if side.contains(node) { nodes - side } else { side };
            let crossed = across[node.index()];
            ((opposite - crossed) | (crossed - opposite)).len()
        };
        nodes.iter().map(of_node).sum()
    };
    let cuts_link = |side: &NodeSet| {
        working.iter().any(|(one, other)| side.contains(*one) != side.contains(*other))
    };

    // A service has too many nodes to try every subset. Each node's own view of the stroke is right, or nearly so.
    let guesses = nodes.iter().flat_map(|node| [node.into(), across[node.index()]]);
    let with_one_moved = |side: NodeSet| {
        let moved = move |node: NodeId| match side.contains(node) {
            true => side - node.into(),
            false => side | node.into(),
        };
        std::iter::once(side).chain(nodes.iter().map(moved))
    };
    let sides = guesses.flat_map(with_one_moved).filter(cuts_link);
    sides.map(|side| (side, errors(side))).min_by_key(|(_, errors)| *errors)
}

/// The length of a stroke along all of its bends.
pub fn whole_length(stroke: &[Point]) -> i32 {
    let of_piece =
        |piece: &[Point]| length(piece[1].x.0 - piece[0].x.0, piece[1].y.0 - piece[0].y.0);
    stroke.windows(2).map(of_piece).sum()
}

/// True if a stroke ends about where it began.
pub fn is_loop(stroke: &[Point]) -> bool {
    let [first, .., last] = *stroke else { return false };
    LOOP_RATIO * whole_length(&[first, last]) < whole_length(stroke)
}

/// Closes the gap that a hand leaves in a loop.
fn closed_if_loop(stroke: &[Point]) -> Vec<Point> {
    let mut closed = stroke.to_vec();
    if is_loop(stroke) {
        closed.push(stroke[0]);
    }
    closed
}

/// Points along a drawn link, which is a line or a single Bézier curve.
fn course(link: &Shape) -> Option<Vec<Point>> {
    let Form::Group { parts } = &link.form else { return None };
    let Shape { at, form, .. } = parts.first()?;
    let data = match form {
        Form::Line { to } => return Some(vec![*at, *to]),
        Form::Path { data } => data,
        _ => return None,
    };

    let pixels = |number: &str| number.split('.').next()?.parse::<i32>().ok();
    let numbers = Vec::from_iter(data.split([' ', 'M', 'Q', 'C']).filter_map(pixels));
    // De Casteljau's algorithm, for one coordinate.
    let coordinate = |axis: usize, piece: i32| {
        let mut values = Vec::from_iter(numbers.iter().skip(axis).step_by(2).map(|px| 10 * px));
        while values.len() > 1 {
            let between = |pair: &[i32]| pair[0] + (pair[1] - pair[0]) * piece / PIECES;
            values = values.windows(2).map(between).collect();
        }
        values.pop().unwrap_or_default()
    };
    let point = |piece| Point::new(at.x.0 + coordinate(0, piece), at.y.0 + coordinate(1, piece));
    Some((0..=PIECES).map(point).collect())
}

/// True if a stroke crosses a line. Crossing back takes a crossing away, but the overlapping ends of a loop do not.
fn crosses(stroke: &[Point], line: &[Point]) -> bool {
    let is_left = |piece: &[Point], point: Point| {
        let offset = |to: Point| [to.x.0 - piece[0].x.0, to.y.0 - piece[0].y.0].map(i64::from);
        let ([run, rise], [x, y]) = (offset(piece[1]), offset(point));
        run * y < rise * x
    };

    let mut crossings = 0;
    for drawn in stroke.windows(2) {
        for piece in line.windows(2) {
            if is_left(drawn, piece[0]) != is_left(drawn, piece[1]) {
                crossings +=
                    i32::from(is_left(piece, drawn[1])) - i32::from(is_left(piece, drawn[0]));
            }
        }
    }
    crossings != 0
}
