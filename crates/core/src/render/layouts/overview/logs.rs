//! Draws the logs of an overview, and the tally in the place of their heading.

use super::plan::{GAP, Plan};
use super::words::{Boxed, named};
use crate::language::tr;
use crate::protocol::profile::Picture;
use crate::render::parts::count;
use crate::render::parts::layout::Bounds;
use crate::render::{Anchor, Form, Point, Shape};
use crate::session::showing::scene::NodeScene;

pub(super) fn shapes(plan: &Plan) -> Vec<Shape> {
    let logs = plan.logs.iter().filter(|_| is_shown(plan));
    let mut all: Vec<Shape> = logs.map(|(node, place)| log(plan, *node, *place)).collect();
    all.extend(heading(plan));
    all
}

/// A store without a log needs no explanation, and appears with its first value.
fn is_shown(plan: &Plan) -> bool {
    let scene = plan.scene;
    let is_filled = |node: &NodeScene| node.latest_view().is_some_and(|it| !it.log.is_empty());
    let is_store = !scene.has_log && scene.picture != Picture::Ballots;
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

    if let Some(counted) = scene.count.as_ref().filter(|_| scene.extras.revealed.count) {
        let words = format!("{} {}", count::share(counted), named(scene, &counted.subject()));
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
    let width = place.right - place.left;
    let height = place.bottom - place.top;
    let corner = Point::new(0, -height / 2);
    let mut parts = vec![Shape::new("shelf", "shelf", corner, Form::rect(width, height, 80))];
    if !plan.has_logs_at_nodes {
        parts.push(font.text("word strong", Point::new(-GAP, 0), Anchor::End, &node.name));
    }

    let mut left = PADDING;
    for (position, value) in latest(plan, node, width - PADDING).iter().enumerate() {
        parts.push(font.boxed(format!("entry{position}"), Point::new(left, 0), value));
        left += font.box_width(&value.text) + PADDING;
    }

    let class = if node.up { "log-row" } else { "log-row crashed" };
    font.group(format!("log-{index}"), class, Point::new(place.left, place.top + height / 2), parts)
}

/// The space around an entry.
const PADDING: i32 = 60;

/// The latest entries that fit whole, after a box that counts the others.
fn latest(plan: &Plan, node: &NodeScene, room: i32) -> Vec<Boxed> {
    let cells = node.latest_view().map_or(&[][..], |view| &view.log);
    let from = |first: usize| {
        // A long log is not in the scene in full, but its indexes tell how much is missing.
        let earlier = cells.get(first).filter(|_| plan.scene.has_log);
        let earlier = earlier.map_or(first as u64, |it| it.index.saturating_sub(1));
        let fold = Boxed { class: "cell folded".to_string(), text: format!("+{earlier}") };
        let entries = cells[first..].iter().map(|cell| Boxed::entry(plan.scene, cell));
        Vec::from_iter((earlier > 0).then_some(fold).into_iter().chain(entries))
    };
    let fits = |values: &Vec<Boxed>| {
        values.iter().map(|it| plan.font.box_width(&it.text) + PADDING).sum::<i32>() <= room
    };

    let longer = (0..cells.len().saturating_sub(1)).rev().map(from);
    longer.take_while(fits).last().unwrap_or_else(|| from(cells.len().saturating_sub(1)))
}
