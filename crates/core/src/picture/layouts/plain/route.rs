//! The path of a link: a straight line, or an arc past the nodes between its ends.

use super::plan::{Arrangement, GAP, Plan};
use crate::picture::parts::layout::{Bounds, along, length};
use crate::picture::{Form, Point};
use crate::scene::{MessageEnd, MessageScene};

/// A cubic Bézier curve.
#[derive(Clone, Copy)]
pub(super) struct Route(pub [Point; 4]);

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
        if plan.arrangement == Arrangement::Bands {
            return (plan.subject?.route)(plan, [from, to], None);
        }
        let ranks = [plan.rank(from), plan.rank(to)];
        let [one, other] = ends.map(Bounds::middle);

        // The control points lie a third further out than the arc itself.
        let distance = length(one.x.0 - other.x.0, one.y.0 - other.y.0);
        let pull = (100 + distance / 8).min(plan.swing) * 4 / 3;
        let are_neighbors = matches!(ranks, [Some(a), Some(b)] if a.abs_diff(b) == 1);
        let has_gap = distance - ends[0].width() >= 3 * plan.font.size;
        Some(match plan.arrangement {
            Arrangement::Rows => {
                let [start, end] = ends.map(|it| Point::new(it.left + 40, it.middle().y.0));
                let out = |it: Point| Point::new(it.x.0 - pull, it.y.0);
                Route([start, out(start), out(end), end])
            }
            Arrangement::Columns
                if plan.has_many_clients() && ranks[0].is_some() != ranks[1].is_some() =>
            {
                let [client, node] = if ranks[0].is_none() { ends } else { [ends[1], ends[0]] };
                let start = Point::new(client.middle().x.0, client.bottom - 30);
                let route =
                    Route::straight(start, along(node.middle(), start, node.width() / 2 + 10));
                if ranks[0].is_none() { route } else { route.reversed() }
            }
            Arrangement::Columns if !(are_neighbors && has_gap) => {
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
            _ if ranks[0].is_none() => Route::from_client(plan, ends[0], ends[1]),
            _ if ranks[1].is_none() => Route::from_client(plan, ends[1], ends[0]).reversed(),
            _ => {
                let [start, end] = [(ends[0], other), (ends[1], one)]
                    .map(|(node, toward)| along(node.middle(), toward, node.width() / 2 + 10));
                Route::straight(start, end)
            }
        })
    }

    /// The route of a message, which in bands can depend on its kind.
    pub fn of_message(plan: &Plan, message: &MessageScene) -> Option<Route> {
        let MessageScene { from, to, .. } = message;
        match plan.arrangement {
            Arrangement::Bands => (plan.subject?.route)(plan, [from, to], Some(message)),
            _ => Route::new(plan, from, to),
        }
    }

    pub fn straight(start: Point, end: Point) -> Route {
        Route([start, between(start, end, 333), between(start, end, 667), end])
    }

    /// The route from a client to a node of a ring.
    fn from_client(plan: &Plan, client: Bounds, node: Bounds) -> Route {
        let start = Point::new(client.right, client.middle().y.0);
        Route::around_nodes(plan, start, node, Point::new(0, plan.radius))
    }

    /// A route to a node. It bends around the other nodes, at which it would seem to end, by a multiple of `aside`.
    pub fn around_nodes(plan: &Plan, start: Point, node: Bounds, aside: Point) -> Route {
        let target = node.middle();
        let others = plan.members.iter().map(|member| plan.places[*member]);
        let others = Vec::from_iter(others.filter(|place| ![start, target].contains(place)));

        let bent = |bend: i32| {
            let [first, second] = [333, 667].map(|share| {
                let Point { x, y } = between(start, target, share);
                Point::new(x.0 + bend * aside.x.0, y.0 + bend * aside.y.0)
            });
            Route([start, first, second, along(target, second, node.width() / 2 + 10)])
        };
        let intrusion = |route: &Route| {
            let distances = others.iter().map(|other| route.distance(*other));
            distances.map(|distance| node.width() / 2 + GAP - distance).fold(0, i32::max)
        };
        [0, -1, 1, -2, 2, -3, 3].map(bent).into_iter().min_by_key(intrusion).unwrap_or(bent(0))
    }

    pub fn reversed(mut self) -> Route {
        self.0.reverse();
        self
    }

    /// The point after this many thousandths.
    pub fn at(self, thousandths: i32) -> Point {
        self.until(thousandths).end()
    }

    /// About how near it comes to a point.
    pub fn distance(self, point: Point) -> i32 {
        let own = (0..=1_000).step_by(50).map(|share| self.at(share));
        own.map(|own| length(own.x.0 - point.x.0, own.y.0 - point.y.0)).fold(i32::MAX, i32::min)
    }

    pub fn crosses(self, place: Bounds) -> bool {
        place.is_crossed_by_curve(&|share| self.at(share))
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
