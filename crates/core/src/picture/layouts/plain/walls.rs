//! The walls between the sides of a partition. Nodes never move, so sides that interleave get cut links instead.

use super::plan::{Arrangement, Plan};
use crate::picture::parts::layout::Bounds;
use crate::picture::parts::partition::{self, RingWalls, distance};
use crate::picture::{Point, Shape};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::profile::LabPicture;

#[derive(Default)]
pub(super) struct Walls {
    /// The level or upright walls between columns or rows.
    straight: Vec<(Point, Point)>,
    bent: RingWalls,
    /// The place and the side of each of a ring's nodes, if it has walls.
    nodes: Vec<(Point, Option<usize>)>,
}

impl Walls {
    pub fn straight(straight: Vec<(Point, Point)>) -> Walls {
        Walls { straight, ..Walls::default() }
    }

    pub fn of(plan: &Plan) -> Walls {
        let sides = plan.scene.sides();
        let side =
            |node: usize| sides.iter().position(|side| side.nodes.contains(NodeId(node as u8)));
        let is_started = |node: &usize| *node < plan.scene.nodes.len();
        if plan.arrangement == Arrangement::Ring {
            let nodes = Vec::from_iter(
                plan.members
                    .iter()
                    .filter(|node| is_started(node))
                    .map(|node| (plan.places[*node], side(*node))),
            );
            let is_polygon = plan.scene.picture != LabPicture::Ballots;
            let bent = if is_polygon {
                RingWalls::between(&nodes, sides.len(), plan.radius)
            } else {
                RingWalls::default()
            };
            let nodes = if bent.is_empty() { Vec::new() } else { nodes };
            return Walls { bent, nodes, ..Walls::default() };
        }

        let present = Vec::from_iter(
            plan.members.iter().zip(&plan.borders).filter(|(node, _)| is_started(node)),
        );
        let border = |pair: &[(&usize, &(Point, Point))]| match *pair {
            [(one, border), (next, _)] if side(*one) != side(*next) => Some(*border),
            _ => None,
        };
        let mut straight = Vec::from_iter(present.windows(2).filter_map(border));
        if straight.len() + 1 != sides.len() {
            straight.clear();
        }
        Walls::straight(straight)
    }

    pub fn is_empty(&self) -> bool {
        self.straight.is_empty() && self.bent.is_empty()
    }

    /// True if two points lie on different sides. In a ring, a point belongs to the side of the nearest node.
    pub fn separate(&self, one: Point, other: Point) -> bool {
        let side = |point: Point| {
            let nearest = self.nodes.iter().min_by_key(|(node, _)| distance(*node, point));
            nearest.map(|(_, side)| *side)
        };
        side(one) != side(other)
            || self.straight.iter().any(|(from, to)| match from.y == to.y {
                true => (one.y < from.y) != (other.y < from.y),
                false => (one.x < from.x) != (other.x < from.x),
            })
    }

    /// The places that the walls cover.
    pub fn bounds(&self) -> Vec<Bounds> {
        let straight = self
            .straight
            .iter()
            .map(|(from, to)| Bounds::at(*from, to.x.0 - from.x.0, to.y.0 - from.y.0));
        straight.map(|place| place.padded(40)).chain(self.bent.bounds()).collect()
    }

    pub fn draw(&self, parts: &mut Vec<Shape>) {
        for (from, to) in &self.straight {
            partition::wall(*from, *to, false, parts);
        }
        parts.extend(self.bent.shapes());
    }
}
