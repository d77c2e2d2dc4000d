//! Draws a subject's clients, each with a few lines about its state.

use super::super::clients;
use super::super::plan::{ClientPlace, Plan};
use super::chips;
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::node;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::shown::contents::Caller;
use crate::picture::{Anchor, Point, Shape};
use crate::scene::MessageEnd;
use crate::services::recipe::resource;
use quorarium_engine::translation::tr;

/// The most letters of a command that is shown in full. Of a longer one, the verb is enough.
const SHORT_COMMAND: usize = 12;

/// What is said about a client. Each text is followed by its shorter forms.
#[derive(Default)]
pub(super) struct Status {
    pub state: Vec<String>,
    pub detail: Vec<String>,
    pub is_strong: bool,
    /// True if what the client believes is out of date.
    pub is_mistaken: bool,
}

/// The index of a caller's node. In a service, every client is a node.
pub(super) fn node_of(caller: &Caller) -> usize {
    match caller.end {
        MessageEnd::Node(node) => node,
        MessageEnd::Client(_) => usize::MAX,
    }
}

/// True for the resource behind a lock, which runs a program as the clients do.
pub(super) fn is_resource(scene: &ShownScene, caller: &Caller) -> bool {
    scene.name_of(&caller.end) == resource::NAME
}

/// The number of watch events that a client has received, if there are any.
pub(super) fn events(count: usize) -> Option<String> {
    match count {
        0 => None,
        1 => Some(tr!("1 event").to_string()),
        _ => Some(tr!("{count} events", count)),
    }
}

pub(super) fn is_stopped(scene: &ShownScene, caller: &Caller) -> bool {
    scene.nodes.get(node_of(caller)).is_some_and(|node| !node.up || node.paused)
}

/// A client's last command with its result, and shorter forms of that.
pub(super) fn result(scene: &ShownScene, caller: &Caller) -> Vec<String> {
    let first_word = |text: &str| text.split(' ').next().unwrap_or_default().to_string();
    let Caller { command, outcome, .. } = caller;
    let verb = first_word(command);

    // An outcome such as "created" says what the command was.
    let mut forms = Vec::new();
    if !outcome.starts_with(&verb) && !is_stopped(scene, caller) {
        if command.chars().count() <= SHORT_COMMAND {
            forms.push(format!("{command}: {outcome}"));
        }
        forms.push(format!("{verb}: {outcome}"));
    }
    forms.push(outcome.clone());

    // The outcome of a create repeats the path, which the picture has anyway.
    if outcome.contains(" /") {
        forms.push(first_word(outcome));
    }
    forms
}

/// Draws a client with `signs` around it, and reserves its place. The status is centered below it, or else ends at its left.
pub(super) fn draw(plan: &mut Plan, index: usize, status: &Status, signs: Vec<Shape>) -> Shape {
    let (caller, font) = (plan.callers[index].clone(), plan.font);
    let ClientPlace { body, status: place } = plan.clients[index];
    let (at, own) = (body.middle(), plan.scene.nodes.get(node_of(&caller)));

    let name = font.bold().squeeze(&caller.name, body.width() - font.size / 2);
    let mut parts = clients::figure(plan, &caller, &name, body);
    parts.extend(signs);
    if own.is_some_and(|node| node.up && node.paused) {
        // A person has the sign on their head, but a box has its name there.
        parts.push(node::pause_tag(if clients::is_person(plan, &caller) {
            Point::new(0, font.size * 17 / 20 - body.height() / 2)
        } else {
            Point::new(-body.width() / 2, -font.line())
        }));
    }

    // The state gets all the lines that it needs, and the detail those that are left.
    let (room, most) = (place.width() - chips::SPACE, place.height() / font.line());
    let for_state = if status.detail.is_empty() { most } else { most - 1 };
    let state = chips::wrapped(plan.font, &status.state, room, for_state);
    let detail = chips::wrapped(plan.font, &status.detail, room, most - count(state.len()));

    let is_below = place.top >= body.bottom;
    let height = font.line() * count(state.len() + detail.len());
    let top = if is_below { place.top } else { at.y.0 - height / 2 };
    let width = font.bold().widest(state.iter().chain(&detail)) + 2 * chips::SPACE;
    let middle = if is_below { place.middle().x.0 } else { place.right - width / 2 };
    plan.reserve(Bounds::around(Point::new(middle, top + height / 2), width, height));
    plan.reserve(body.padded(-font.size / 2));

    let center = |row: i32| Point::new(middle - at.x.0, top + font.line() * row / 2 - at.y.0);
    if status.is_mistaken {
        let (rows, width) = (count(state.len()), font.bold().widest(&state) + 2 * chips::SPACE);
        let marker = Bounds::around(center(rows), width, font.line() * rows);
        parts.push(chips::panel("marker-pen", marker, chips::SPACE));
    }
    for (row, line) in state.iter().chain(&detail).enumerate() {
        let is_strong = row < state.len() && (status.is_strong || status.is_mistaken);
        let class = if is_strong { "word strong" } else { "word" };
        let text = font.text(class, center(2 * count(row) + 1), Anchor::Middle, line);
        parts.push(Shape { key: format!("status{row}"), ..text });
    }

    let class = if is_stopped(plan.scene, &caller) { "client stopped" } else { "client" };
    let words = [Some(&caller.name), status.state.first(), status.detail.first()];
    let words = words.into_iter().flatten().filter(|text| !text.is_empty());
    let label = Vec::from_iter(words.map(String::as_str)).join(", ");
    font.group(Target::Node(node_of(&caller)).to_string(), class, at, parts)
        .labelled("button", label)
}
