//! Draws the clients of a plain picture, each with its last command and the outcome.

use super::plan::{Arrangement, ClientPlace, Plan};
use crate::language::tr;
use crate::render::parts::layout::{Bounds, count};
use crate::render::parts::target::Target;
use crate::render::{Anchor, Form, Point, Shape};
use crate::session::showing::plain_contents::Caller;
use crate::session::showing::scene::MessageEnd;

pub(super) fn width(plan: &Plan, caller: &Caller) -> i32 {
    (plan.font.width(&caller.name) + plan.font.size * 3 / 2).max(height(plan))
}

pub(super) fn height(plan: &Plan) -> i32 {
    2 * plan.font.line()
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
    let corner = Point::new(body.left - at.x.0, body.top - at.y.0);
    let mut parts = vec![
        Shape::new(
            "square",
            "body",
            corner,
            Form::rect(body.width(), body.height(), body.height() / 4),
        ),
        font.text("word strong", Point::default(), Anchor::Middle, &caller.name),
    ];
    plan.reserve(body);

    let lines = lines(plan, caller, status.width());
    let height = font.line() * count(lines.len());
    let (anchor, top) = match plan.arrangement {
        Arrangement::Ring => (Anchor::Middle, status.top),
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
