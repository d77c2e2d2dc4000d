//! The walls between the sides of a partition. Nodes never move, so sides that interleave get cut links instead.

use super::plan::{Arrangement, Plan};
use crate::protocol::cluster::NodeId;
use crate::protocol::profile::Picture;
use crate::render::parts::layout::{Bounds, along, count, length, outer_radius};
use crate::render::parts::partition;
use crate::render::{Point, Shape};

/// The length of one stroke of a zigzag, and how far it swings out.
const STROKE: i32 = 80;
const SWING: i32 = 28;

/// Where the wall around a lone node crosses its links, in thousandths. In the middle, it would touch a pentagon's node.
const BEYOND_MIDDLE: i32 = 590;

#[derive(Default)]
pub(super) struct Walls {
    /// The level or upright walls between columns or rows.
    straight: Vec<(Point, Point)>,
    /// The walls through a ring, each as its corners.
    bent: Vec<Vec<Point>>,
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
            let is_polygon = plan.scene.picture != Picture::Ballots;
            let bent = if is_polygon {
                through_ring(&nodes, sides.len(), plan.radius)
            } else {
                Vec::new()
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
        let bent = self
            .bent
            .iter()
            .flat_map(|corners| zigzag(corners))
            .map(|point| Bounds::around(point, 0, 0));
        straight.chain(bent).map(|place| place.padded(40)).collect()
    }

    pub fn draw(&self, parts: &mut Vec<Shape>) {
        for (from, to) in &self.straight {
            partition::wall(*from, *to, false, parts);
        }
        for corners in &self.bent {
            let points = Vec::from_iter(zigzag(corners).iter().map(Point::to_string));
            parts.push(Shape::path(
                "barrier bent",
                Point::default(),
                &format!("M{}", points.join("L")),
            ));
        }
    }
}

fn distance(one: Point, other: Point) -> i32 {
    length(one.x.0 - other.x.0, one.y.0 - other.y.0)
}

/// A wall around each side but the largest, if the nodes of every side are neighbors.
fn through_ring(nodes: &[(Point, Option<usize>)], sides: usize, radius: i32) -> Vec<Vec<Point>> {
    let size = nodes.len();
    let place = |rank: usize| nodes[rank % size].0;
    let side = |rank: usize| nodes[rank % size].1;
    let starts = Vec::from_iter((1..=size).filter(|rank| side(*rank) != side(rank - 1)));
    if sides < 2 || starts.len() != sides {
        return Vec::new();
    }

    let sum = |axis: fn(Point) -> i32| {
        nodes.iter().map(|(node, _)| axis(*node)).sum::<i32>() / count(size)
    };
    let center = Point::new(sum(|node| node.x.0), sum(|node| node.y.0));
    let reach = outer_radius(radius);

    // A wall crosses the link between a node of its side and the neighbor at a right angle, and ends outside the ring.
    let crossing = |own: Point, neighbor: Point, share: i32| {
        let inner = along(own, neighbor, distance(own, neighbor) * share / 1_000);
        let (across, down) = (neighbor.y.0 - own.y.0, own.x.0 - neighbor.x.0);
        let ends = [1, -1].map(|sign| {
            along(inner, Point::new(inner.x.0 + sign * across, inner.y.0 + sign * down), reach)
        });
        let [one, other] = ends;
        [inner, if distance(one, center) >= distance(other, center) { one } else { other }]
    };

    let mut runs = Vec::from_iter(starts.iter().map(|first| {
        let members = (0..size).take_while(|offset| side(first + offset) == side(*first)).count();
        *first..first + members
    }));
    let largest = (0..runs.len()).max_by_key(|index| runs[*index].len()).unwrap_or(0);
    runs.remove(largest);

    let wall = |run: std::ops::Range<usize>| {
        let share = if run.len() == 1 && size > 3 && sides == 2 { BEYOND_MIDDLE } else { 500 };
        let [first, start] = crossing(place(run.start), place(run.start - 1), share);
        let [last, end] = crossing(place(run.end - 1), place(run.end), share);
        match size {
            2 => vec![start, Point::new(2 * first.x.0 - start.x.0, first.y.0)],
            _ => vec![start, first, last, end],
        }
    };
    runs.into_iter().map(wall).collect()
}

/// The points of a zigzag along a line with these corners.
fn zigzag(corners: &[Point]) -> Vec<Point> {
    let mut points = Vec::new();
    let mut swing = SWING;
    for pair in corners.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let whole = distance(from, to);
        let strokes = (whole / STROKE).max(1);
        let aside = Point::new(to.y.0 - from.y.0, from.x.0 - to.x.0);
        for stroke in 0..strokes {
            let Point { x, y } = along(from, to, whole * (2 * stroke + 1) / (2 * strokes));
            points.push(along(Point { x, y }, Point::new(x.0 + aside.x.0, y.0 + aside.y.0), swing));
            swing = -swing;
        }
    }
    points
}
