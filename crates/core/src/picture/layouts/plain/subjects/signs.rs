//! The small signs of a subject: a padlock, a watch's eye, a ring that runs out, and scissors.

use super::super::plan::Plan;
use super::super::route::Route;
use crate::picture::parts::links;
use crate::picture::{Form, Length, Point, Shape};
use quorarium_engine::protocol::time::Micros;

/// The path of an eye, which is 14 pixels wide.
pub(super) const EYE: &str = "M-7 0Q0-8 7 0 0 8-7 0zM0-1.3a1.3 1.3 0 1 0 .1 0";

fn disc(key: &str, radius: i32) -> Shape {
    Shape::new(key, key, Point::default(), Form::Circle { radius: Length(radius) })
}

/// The sign of a watch that has not fired yet.
pub(super) fn eye(plan: &Plan, key: String, at: Point) -> Shape {
    let parts = vec![disc("disc", links::SCISSORS), Shape::path("ink", Point::default(), EYE)];
    plan.font.group(key, "watch-eye", at, parts)
}

/// A padlock whose case has its middle at `at`.
pub(super) fn padlock(plan: &Plan, class: &str, at: Point) -> Shape {
    let half = plan.font.size * 3 / 4;
    let (top, bow) = (-half * 3 / 4, half * 3 / 5);
    let [start, end] = [-bow, bow].map(|x| Point::new(x, top));
    let [left, right] = [-bow, bow].map(|x| Point::new(x, top - 2 * bow - bow / 2));
    let parts = vec![
        Shape::path("shackle", Point::default(), &format!("M{start}C{left} {right} {end}")),
        Shape::new("case", "case", Point::new(-half, top), Form::rect(2 * half, -2 * top, 30)),
        disc("keyhole", half / 5),
    ];
    Shape::new("padlock", format!("subject-padlock {class}"), at, Form::Group { parts })
}

/// A ring that shows how much of a session or a lease is left. A session can have more than its timeout left.
pub(super) fn ring(plan: &Plan, key: &str, at: Point, left: Micros, whole: Micros) -> Shape {
    let radius = ring_radius(plan);
    let share = (left.min(whole).0.saturating_mul(1_000) / whole.0.max(1)) as u32;
    let arc = Form::Arc { radius: Length(radius), share };
    let parts = vec![disc("whole", radius), Shape::new("rest", "rest", Point::default(), arc)];
    Shape::new(key, "time-ring", at, Form::Group { parts })
}

pub(super) fn ring_radius(plan: &Plan) -> i32 {
    plan.font.size * 11 / 20
}

/// The mark of a cut link between two nodes, at this many thousandths of its route.
pub(super) fn cut(plan: &Plan, (from, to): (usize, usize), share: i32) -> Option<Shape> {
    links::mark_position(plan.scene, from, to)?;
    let route = Route::of_link(plan, from, to)?;
    let (ends, mut places) = ((from.min(to), from.max(to)), [route.start(), route.end()]);
    if from > to {
        places.reverse();
    }
    Some(links::cut_mark(plan.scene, ends, route.at(share), places))
}
