//! Draws the logs of a plain picture. In a lesson, the tally takes the place of their heading.

use super::entries::{self, LATEST, Log};
use super::footer;
use super::plan::{Arrangement, GAP, Plan};
use super::words::Boxed;
use crate::language::tr;
use crate::protocol::profile::Picture;
use crate::render::parts::layout::{Bounds, count};
use crate::render::{Anchor, Form, Point, Shape};
use crate::session::showing::scene::NodeScene;

/// The space around an entry.
pub(super) const PADDING: i32 = 60;

/// False if the logs need no place. A lesson keeps their place until it reveals them.
pub(super) fn has_room(plan: &Plan) -> bool {
    plan.figure.is_none() || plan.scene.extras.revealed.logs
}

/// The width of a log that shows this many of the widest entries, and counts the others.
pub(super) fn width_for(plan: &Plan, entries: usize) -> i32 {
    let entries = entries.min(LATEST);
    let fold = if plan.entries.count > entries { plan.font.box_width("+00") + PADDING } else { 0 };
    PADDING + fold + (plan.entries.width + PADDING) * count(entries)
}

/// The width beyond which an entry is wrapped, in a log of this width.
fn entry_room(plan: &Plan, width: i32) -> i32 {
    width - (width_for(plan, 1) - plan.entries.width)
}

/// The height of a log whose entries stand side by side.
pub(super) fn row_height(plan: &Plan, width: i32) -> i32 {
    let (_, height) = plan.font.box_size(&plan.entries.longest, entry_room(plan, width));
    if has_room(plan) { height + 2 * PADDING } else { 0 }
}

/// The height of a log whose entries stand one below the other.
pub(super) fn stack_height(plan: &Plan) -> i32 {
    let boxes = count(plan.entries.count.min(LATEST + 1));
    if has_room(plan) { PADDING + boxes * (plan.font.box_height() + PADDING) } else { 0 }
}

pub(super) fn shapes(plan: &Plan) -> Vec<Shape> {
    let logs = plan.logs.iter().filter(|_| is_shown(plan));
    let mut all: Vec<Shape> = logs.map(|(node, place)| log(plan, *node, *place)).collect();
    if plan.arrangement == Arrangement::Ring {
        all.extend(heading(plan));
    }
    all
}

/// A store without a log needs no explanation, and appears with its first value.
fn is_shown(plan: &Plan) -> bool {
    let scene = plan.scene;
    let is_filled = |node: &NodeScene| node.latest_view().is_some_and(|it| !it.log.is_empty());
    let is_store = plan.figure.is_none() && !scene.has_log && scene.picture != Picture::Ballots;
    if is_store { scene.nodes.iter().any(is_filled) } else { scene.extras.revealed.logs }
}

/// The tally, or else the word for the logs.
fn heading(plan: &Plan) -> Option<Shape> {
    let scene = plan.scene;
    let font = plan.font;
    let first = plan.logs.first()?.1;
    let last = plan.logs.last()?.1;
    let y = match is_shown(plan) {
        true => first.top - font.size * 8 / 10,
        false => first.top.midpoint(last.bottom),
    };
    let at = Point::new(first.left, y);

    if plan.figure.is_none()
        && let Some(words) = footer::tally(plan)
    {
        let parts = vec![font.text("word strong", Point::default(), Anchor::Start, &words)];
        return Some(font.group("tally", "total", at, parts));
    }

    let title = match scene.picture {
        Picture::Ballots => tr!("Accepted"),
        _ if scene.has_log => tr!("Logs"),
        _ => tr!("Stored"),
    };
    let parts = vec![font.text("word", Point::default(), Anchor::Start, title)];
    is_shown(plan).then(|| font.group("title", "logs-title", at, parts))
}

fn log(plan: &Plan, index: usize, place: Bounds) -> Shape {
    let font = plan.font;
    let node = &plan.scene.nodes[index];
    let (width, height) = (place.width(), place.height());
    let mut parts = Vec::new();
    if !plan.has_logs_at_nodes {
        parts.push(font.text("word strong", Point::new(-GAP, 0), Anchor::End, plan.name(index)));
    }

    let is_stack = plan.arrangement == Arrangement::Columns;
    let room = if is_stack { width - 2 * PADDING } else { entry_room(plan, width) };
    let pitch = font.box_height() + PADDING;
    let fits = |values: &[Boxed]| match is_stack {
        true => {
            pitch * count(values.len()) < height
                && values.iter().all(|it| font.box_width(&it.text) <= room)
        }
        false => {
            values.iter().map(|it| font.box_size(&it.text, room).0 + PADDING).sum::<i32>()
                <= width - PADDING
        }
    };
    let values = if plan.has_log(index) || plan.scene.has_transaction() {
        parts.push(Shape::new(
            "shelf",
            "shelf",
            Point::new(0, -height / 2),
            Form::rect(width, height, 80),
        ));
        Log::of(plan.scene, node).window(&fits)
    } else {
        Vec::from_iter(entries::value(plan.scene, node))
    };

    let mut left = PADDING;
    for (position, value) in (0..).zip(&values) {
        let key = format!("entry{position}");
        if is_stack {
            let y = (PADDING + pitch - height) / 2 + position * pitch;
            parts.push(font.boxed_in(key, Point::new(left, y), value, room));
        } else {
            let (width, _) = font.box_size(&value.text, room);
            parts.push(font.boxed_in(key, Point::new(left, 0), value, width));
            left += width + PADDING;
        }
    }

    let class = if node.up { "log-row" } else { "log-row crashed" };
    font.group(format!("log-{index}"), class, Point::new(place.left, place.top + height / 2), parts)
}
