//! Draws the clients of a plain picture, each with its last command and the outcome.

use super::plan::{Arrangement, ClientPlace, Plan};
use super::words::Type;
use crate::picture::parts::layout::{Bounds, count, tenths};
use crate::picture::parts::target::Target;
use crate::picture::shown::contents::Caller;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::MessageEnd;
use quorarium_engine::translation::tr;

pub(super) fn is_person(plan: &Plan, caller: &Caller) -> bool {
    let name = plan.scene.name_of(&caller.end);
    plan.scene.shows(PicturePart::People)
        || plan.settings.people.iter().any(|person| person == name)
}

pub(super) fn width(plan: &Plan, caller: &Caller) -> i32 {
    let least = if is_person(plan, caller) { plan.font.size * 4 } else { 2 * plan.font.line() };
    (plan.font.width(&caller.name) + plan.font.size * 3 / 2).max(least)
}

/// The height of every client. A person is taller than a box.
pub(super) fn height(plan: &Plan) -> i32 {
    let has_person = plan.callers.iter().any(|caller| is_person(plan, caller));
    if has_person { plan.font.size * 4 } else { 2 * plan.font.line() }
}

/// The width of a ring's column of clients, whose statuses stand below them.
pub(super) fn column_width(plan: &Plan) -> i32 {
    let status = match plan.is_narrow() {
        true => (tenths(plan.frame.width) / 4).min(plan.font.size * 6),
        false if plan.scene.shows(PicturePart::Requests) => {
            (tenths(plan.frame.width) * 2 / 15).max(plan.font.size * 7)
        }
        false => plan.font.size * 7,
    };
    plan.callers.iter().map(|caller| width(plan, caller).max(status)).max().unwrap_or(0)
}

/// The height of a client in that column, with its status.
pub(super) fn column_height(plan: &Plan) -> i32 {
    height(plan) + 2 * plan.font.line() + 30
}

/// A head above shoulders that bear the name, around the origin.
pub(in crate::picture) fn person(font: Type, name: &str, body: Bounds) -> Vec<Shape> {
    let head = body.height() * 21 / 100;
    let top = 2 * head + 20 - body.height() / 2;
    let (half, bottom) = (body.width() / 2, body.height() / 2);
    let round = (bottom - top) * 4 / 5;

    let [foot, side, corner, neck] =
        [(half, bottom), (half, top + round), (half, top), (half - round, top)]
            .map(|(x, y)| [Point::new(-x, y), Point::new(x, y)]);
    let shoulders = format!(
        "M{}L{}Q{} {}L{}Q{} {}L{}z",
        foot[0], side[0], corner[0], neck[0], neck[1], corner[1], side[1], foot[1]
    );
    vec![
        Shape::new(
            "head",
            "body",
            Point::new(0, head - bottom),
            Form::Circle { radius: Length(head) },
        ),
        Shape::path("shoulders", Point::default(), &shoulders),
        font.text(
            "word strong worn",
            Point::new(0, top.midpoint(bottom) + 10),
            Anchor::Middle,
            name,
        ),
    ]
}

/// A box with the name, around the origin.
fn program(plan: &Plan, name: &str, body: Bounds) -> Vec<Shape> {
    let (width, height) = (body.width(), 2 * plan.font.line());
    vec![
        Shape::new(
            "square",
            "body",
            Point::new(-width / 2, -height / 2),
            Form::rect(width, height, height / 4),
        ),
        plan.font.text("word strong", Point::default(), Anchor::Middle, name),
    ]
}

/// A person or a box with this name, around the origin.
pub(super) fn figure(plan: &Plan, caller: &Caller, name: &str, body: Bounds) -> Vec<Shape> {
    if is_person(plan, caller) { person(plan.font, name, body) } else { program(plan, name, body) }
}

fn status(caller: &Caller) -> String {
    match caller.command.as_str() {
        "" => caller.outcome.clone(),
        command => format!("{command}: {}", caller.outcome),
    }
}

pub(super) fn describe(caller: &Caller) -> String {
    tr!("{name} {words}, client", name = caller.name, words = status(caller))
}

/// Draws the clients, and reserves their places.
pub(super) fn shapes(plan: &mut Plan) -> Vec<Shape> {
    let callers = plan.callers.clone().into_iter().zip(plan.clients.clone());
    callers.map(|(caller, place)| shape(plan, &caller, place)).collect()
}

/// The status in at most two lines. The outcome matters most, so a long command is left to the logs.
fn lines(plan: &Plan, caller: &Caller, room: i32) -> Vec<String> {
    let fits = |text: &str| plan.font.width(text) <= room;
    if !fits(&status(caller)) && fits(&caller.command) && fits(&caller.outcome) {
        return vec![caller.command.clone(), caller.outcome.clone()];
    }

    let text = if fits(&status(caller)) { status(caller) } else { caller.outcome.clone() };
    let mut lines = plan.font.bold().wrap(&text, room);
    if lines.len() > 2 {
        let rest = lines.split_off(1).join(" ");
        lines.push(rest);
    }
    lines
}

fn shape(plan: &mut Plan, caller: &Caller, ClientPlace { body, status }: ClientPlace) -> Shape {
    let font = plan.font;
    let at = body.middle();
    let mut parts = figure(plan, caller, &caller.name, body);
    plan.reserve(body);

    let lines = lines(plan, caller, status.width());
    let height = font.line() * count(lines.len());
    let (anchor, top) = match plan.arrangement {
        Arrangement::Ring | Arrangement::Bands => (Anchor::Middle, status.top),
        _ => (Anchor::Start, status.middle().y.0 - height / 2),
    };
    plan.reserve(Bounds { top, bottom: top + height, ..status });
    for (row, line) in (0..).zip(&lines) {
        let corner = Point::new(status.left - at.x.0, top + row * font.line() - at.y.0);
        let text =
            font.within("word", Bounds::at(corner, status.width(), font.line()), anchor, line);
        parts.push(Shape { key: format!("status{row}"), ..text });
    }

    // A client that has sent nothing yet has no details to open.
    let target = match &caller.end {
        MessageEnd::Node(node) => Some(Target::Node(*node)),
        MessageEnd::Client(name) => {
            plan.scene.clients.iter().position(|it| it.name == *name).map(Target::Client)
        }
    };
    let key = target
        .map_or_else(|| format!("idle-{}", plan.scene.name_of(&caller.end)), |it| it.to_string());
    let role = if target.is_some() { "button" } else { "img" };
    font.group(key, "client", at, parts).labelled(role, describe(caller))
}
