//! The walls through a ring whose nodes stay in place. The full picture and the plain one share them.

use crate::picture::parts::layout::{Bounds, along, count, length, outer_radius};
use crate::picture::{Point, Shape};
use std::ops::Range;

/// The length of one stroke of a zigzag, and how far it swings out.
const STROKE: i32 = 80;
const SWING: i32 = 28;

/// Where the wall around a lone node crosses its links, in thousandths. In the middle, it would touch a pentagon's node.
const BEYOND_MIDDLE: i32 = 590;

/// The most nodes of a ring in which a straight wall clears them. A larger ring's corners are too flat.
const STRAIGHT_MAX: usize = 5;

/// The space that labels and clients leave around a wall.
const MARGIN: i32 = 40;

/// Each wall as the points of its zigzag.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::picture) struct RingWalls(Vec<Vec<Point>>);

impl RingWalls {
    /// A wall around each side but the largest. There are none unless the nodes of every side are neighbors. `nodes` has the
    /// place and the side of each node, in the order of the ring.
    pub fn between(nodes: &[(Point, Option<usize>)], sides: usize, radius: i32) -> RingWalls {
        let size = nodes.len();
        let side = |rank: usize| nodes[rank % size].1;
        let starts = Vec::from_iter((1..=size).filter(|rank| side(*rank) != side(rank - 1)));
        if sides < 2 || starts.len() != sides {
            return RingWalls::default();
        }

        let mut runs = Vec::from_iter(starts.iter().map(|first| {
            let members = (0..size).take_while(|offset| side(first + offset) == side(*first));
            *first..first + members.count()
        }));
        let largest = (0..runs.len()).max_by_key(|index| runs[*index].len()).unwrap_or(0);
        runs.remove(largest);

        let places = Vec::from_iter(nodes.iter().map(|(place, _)| *place));
        let wall = |run| zigzag(&corners(&places, run, sides, outer_radius(radius)));
        RingWalls(runs.into_iter().map(wall).collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The places that the walls cover.
    pub fn bounds(&self) -> impl Iterator<Item = Bounds> {
        self.0.iter().flatten().map(|point| Bounds::around(*point, 0, 0).padded(MARGIN))
    }

    pub fn shapes(&self) -> impl Iterator<Item = Shape> {
        self.0.iter().map(|wall| {
            let points = Vec::from_iter(wall.iter().map(Point::to_string));
            Shape::path("barrier bent", Point::default(), &format!("M{}", points.join("L")))
        })
    }
}

pub(in crate::picture) fn distance(one: Point, other: Point) -> i32 {
    length(one.x.0 - other.x.0, one.y.0 - other.y.0)
}

/// The mean of some places.
pub(super) fn center(places: &[Point]) -> Point {
    let mean = |axis: fn(&Point) -> i32| places.iter().map(axis).sum::<i32>() / count(places.len());
    Point::new(mean(|place| place.x.0), mean(|place| place.y.0))
}

/// The corners of the wall around a run of neighbors. `reach` is the outer radius of a node.
fn corners(places: &[Point], run: Range<usize>, sides: usize, reach: i32) -> Vec<Point> {
    let size = places.len();
    let place = |rank: usize| places[rank % size];
    let center = center(places);
    let is_lone = run.len() == 1 && sides == 2 && (4..=STRAIGHT_MAX).contains(&size);
    let share = if is_lone { BEYOND_MIDDLE } else { 500 };

    // A wall crosses the link between a node of its side and the neighbor at a right angle, and ends outside the ring.
    let crossing = |own: Point, neighbor: Point| {
        let inner = along(own, neighbor, distance(own, neighbor) * share / 1_000);
        let (across, down) = (neighbor.y.0 - own.y.0, own.x.0 - neighbor.x.0);
        let [one, other] = [1, -1].map(|sign| {
            along(inner, Point::new(inner.x.0 + sign * across, inner.y.0 + sign * down), reach)
        });
        [inner, if distance(one, center) >= distance(other, center) { one } else { other }]
    };
    let [first, start] = crossing(place(run.start), place(run.start - 1));
    let [last, end] = crossing(place(run.end - 1), place(run.end));
    if size == 2 {
        return vec![start, Point::new(2 * first.x.0 - start.x.0, first.y.0)];
    }

    let has_bends = size > STRAIGHT_MAX && run.len() <= 2;
    let bend = |rank: usize| along(place(rank), center, reach + 2 * SWING);
    [start, first]
        .into_iter()
        .chain(run.filter(|_| has_bends).map(bend))
        .chain([last, end])
        .collect()
}

/// The points of a zigzag along a line with these corners.
fn zigzag(corners: &[Point]) -> Vec<Point> {
    let mut points = Vec::new();
    let mut swing = SWING;
    for [one, next] in corners.array_windows() {
        let (from, to) = (*one, *next);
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
