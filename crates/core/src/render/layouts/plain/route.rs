//! The path of a link: a straight line, or an arc past the nodes between its ends.

use super::plan::{Arrangement, Plan};
use crate::render::parts::layout::{Bounds, along, length};
use crate::render::{Form, Point};
use crate::session::showing::scene::MessageEnd;

/// A cubic Bézier curve.
#[derive(Clone, Copy)]
pub(super) struct Route([Point; 4]);

fn between(from: Point, to: Point, thousandths: i32) -> Point {
    let share = |a: i32, b: i32| a + (b - a) * thousandths / 1_000;
    Point::new(share(from.x.0, to.x.0), share(from.y.0, to.y.0))
}

impl Route {
    /// The route between two different nodes or clients, if both are in the picture.
    pub fn new(plan: &Plan, from: &MessageEnd, to: &MessageEnd) -> Option<Route> {
        if from == to {
            return None;
        }
        let ends = [plan.bounds(from)?, plan.bounds(to)?];
        let ranks = [plan.rank(from), plan.rank(to)];
        let [one, other] = ends.map(Bounds::middle);

        // The control points lie a third further out than the arc itself.
        let distance = length(one.x.0 - other.x.0, one.y.0 - other.y.0);
        let pull = (100 + distance / 8).min(plan.swing) * 4 / 3;
        let are_neighbors = matches!(ranks, [Some(a), Some(b)] if a.abs_diff(b) == 1);
        Some(match plan.arrangement {
            Arrangement::Rows => {
                let [start, end] = ends.map(|it| Point::new(it.left + 40, it.middle().y.0));
                let out = |it: Point| Point::new(it.x.0 - pull, it.y.0);
                Route([start, out(start), out(end), end])
            }
            Arrangement::Columns if !are_neighbors => {
                let [(start, first), (end, second)] = [0, 1].map(|side| {
                    let (y, out) = match ranks[side] {
                        Some(_) => (ends[side].top + 40, -pull),
                        None => (ends[side].bottom - 30, pull / 2),
                    };
                    let x = ends[side].middle().x.0;
                    (Point::new(x, y), Point::new(x, y + out))
                });
                Route([start, first, second, end])
            }
            _ => {
                let [start, end] = [(0, other), (1, one)].map(|(side, toward)| match ranks[side] {
                    Some(_) => along(ends[side].middle(), toward, ends[side].width() / 2 + 10),
                    None => Point::new(ends[side].right, ends[side].middle().y.0),
                });
                Route([start, between(start, end, 333), between(start, end, 667), end])
            }
        })
    }

    pub fn of_link(plan: &Plan, from: usize, to: usize) -> Option<Route> {
        Route::new(plan, &MessageEnd::Node(from), &MessageEnd::Node(to))
    }

    pub fn start(self) -> Point {
        self.0[0]
    }

    pub fn end(self) -> Point {
        self.0[3]
    }

    /// The direction in which it arrives.
    pub fn heading(self) -> Point {
        let [.., before, end] = self.0;
        Point::new(end.x.0 - before.x.0, end.y.0 - before.y.0)
    }

    /// Its first part, by de Casteljau's algorithm.
    pub fn until(self, thousandths: i32) -> Route {
        let mut points = self.0;
        for round in 1..4 {
            for index in (round..4).rev() {
                points[index] = between(points[index - 1], points[index], thousandths);
            }
        }
        Route(points)
    }

    /// The form of a shape that is placed at the route's start.
    pub fn form(self) -> Form {
        let start = self.start();
        let [_, first, second, end] =
            self.0.map(|it| Point::new(it.x.0 - start.x.0, it.y.0 - start.y.0));
        Form::Path { data: format!("M0 0C{first} {second} {end}") }
    }
}
