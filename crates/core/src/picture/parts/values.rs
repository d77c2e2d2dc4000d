//! Each node's state machine. It stands below the node's log, or in a column after the logs if the rows are too close.

use super::font::Font;
use super::layout::{Layout, Rows};
use super::rows::{glow, is_free_below};
use super::table::TERM_LABEL;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::NodeScene;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::tr;

/// The width from which a stage shows the values, even if no lesson asks for them.
const ROOMY: u32 = 1_600;

/// The padding of a value, and the gap before it.
const PADDING: i32 = 140;
const GAP: i32 = 80;

/// The height of a value below a log, and the least space between two rows that has room for it.
const HEIGHT: i32 = 170;
const BETWEEN_ROWS: i32 = 290;

/// The distance from a log to its value, without and with the leader's pointers in between.
const BELOW_LOG: i32 = 95;
const BELOW_POINTERS: i32 = 240;

/// The keys and values of a running node.
fn pairs(node: &NodeScene) -> Vec<(&String, &Value)> {
    match node.variables.iter().find(|variable| variable.name == "state").map(|it| &it.value) {
        Some(Value::Map(pairs)) => pairs.iter().collect(),
        _ => Vec::new(),
    }
}

pub(in crate::picture) fn is_shown(scene: &ShownScene, layout: &Layout) -> bool {
    let has_values = || scene.nodes.iter().any(|node| !pairs(node).is_empty());
    scene.values.unwrap_or_else(|| layout.frame.width >= ROOMY && has_values())
}

pub(in crate::picture) fn is_below(rows: Rows) -> bool {
    rows.pitch - rows.cell() >= BETWEEN_ROWS
}

/// The space between a log and the value below it. Rows that are far apart have the leader's
/// pointers in between.
fn drop_below(rows: Rows) -> i32 {
    if rows.gap() >= BELOW_POINTERS + HEIGHT + TERM_LABEL { BELOW_POINTERS } else { BELOW_LOG }
}

/// True if the values stand directly below the logs.
pub(in crate::picture) fn is_right_below(scene: &ShownScene, layout: &Layout) -> bool {
    is_below(layout.rows) && drop_below(layout.rows) == BELOW_LOG && is_shown(scene, layout)
}

/// True if the values leave no room for the labels above the next row's entries.
pub(in crate::picture) fn hides_term_labels(scene: &ShownScene, layout: &Layout) -> bool {
    is_right_below(scene, layout) && layout.rows.gap() < BELOW_LOG + HEIGHT + TERM_LABEL
}

/// The width of the word before a value that is below a log.
fn title_width() -> i32 {
    Font::LABEL.width(tr!("state")) + GAP
}

/// The greatest width of a value. It does not depend on the values, so that a new key takes no entry out of the picture.
fn widest(layout: &Layout) -> i32 {
    let room = layout.rows.log.1 - layout.rows.log.0;
    match is_below(layout.rows) {
        true => room - title_width() - PADDING,
        false => (room / 3).clamp(Font::VALUE.digits(5), Font::VALUE.digits(19)),
    }
}

/// The pairs of a node's state machine, such as "x = 1, y = 2". If they do not all fit, it is the one that was written last.
fn text(node: &NodeScene, layout: &Layout) -> String {
    let room = widest(layout);
    let most = (room / Font::VALUE.digits(1)).max(1) as usize;
    let (equals, comma) = if most < 12 { ("=", " ") } else { (" = ", ", ") };
    let pair = |(key, value): &(&String, &Value)| format!("{key}{equals}{value}");
    let pairs = pairs(node);
    let all = Vec::from_iter(pairs.iter().take(most).map(pair)).join(comma);
    if all.is_empty() {
        let has_snapshot =
            node.view.as_ref().is_some_and(|it| it.received_snapshot > it.committed());
        return Font::VALUE.fit(if has_snapshot { tr!("not loaded yet") } else { "–" }, room);
    }
    let mut written = node.view.iter().flat_map(|view| &view.log).rev().filter(|it| it.committed);
    let key = written.find_map(|cell| Some(cell.label.split_once('=')?.0));
    match pairs.iter().find(|(known, _)| Some(known.as_str()) == key).map(pair) {
        Some(latest) if Font::VALUE.width(&all) > room && pairs.len() > 1 => {
            let more = if Font::VALUE.width(&format!("…{latest}")) <= room { "…" } else { "" };
            Font::VALUE.fit(&format!("{more}{latest}"), room)
        }
        _ => Font::VALUE.fit(&all, room),
    }
}

/// The width that the values take from the logs.
pub(in crate::picture) fn column_width(scene: &ShownScene, layout: &Layout) -> i32 {
    let is_column = is_shown(scene, layout) && !is_below(layout.rows);
    if is_column { GAP + PADDING / 2 + widest(layout) } else { 0 }
}

/// The width that a node's value takes from the line below its log.
pub(in crate::picture) fn width_below(
    scene: &ShownScene,
    node: &NodeScene,
    layout: &Layout,
) -> i32 {
    match is_right_below(scene, layout) {
        true => title_width() + PADDING + Font::VALUE.width(&text(node, layout)) + GAP,
        false => 0,
    }
}

/// Draws the values. Their column, if they have one, starts at `left`. A value that the last step changed is highlighted.
pub(in crate::picture) fn shapes(
    scene: &ShownScene,
    before: Option<&ShownScene>,
    layout: &Layout,
    left: i32,
) -> Option<Shape> {
    let (rows, column) = (layout.rows, column_width(scene, layout) - GAP);
    let title = |at, anchor| Shape::text("title", "axis", at, anchor, tr!("state"));
    let value = |(index, node): (usize, &NodeScene)| {
        let (shown, top) = (text(node, layout), rows.middle(index) - rows.cell() / 2);
        let mut parts = Vec::new();
        let (at, width, height) = if is_below(rows) {
            parts.push(title(Point::new(-title_width(), HEIGHT / 2 + 44), Anchor::Start));
            let at = Point::new(rows.log.0 + title_width(), top + rows.cell() + drop_below(rows));
            (at, PADDING + Font::VALUE.width(&shown), HEIGHT)
        } else {
            (Point::new(left + GAP, top), column, rows.cell())
        };
        let was = before.and_then(|scene| scene.nodes.get(index)).map(|it| text(it, layout));
        parts.extend(was.filter(|was| *was != shown).map(|_| glow(width, height)));
        let base = Point::new(width / 2, height / 2 + 44);
        parts.push(Shape::new(
            "back",
            "c",
            Point::default(),
            Form::rect(width, height, height / 2),
        ));
        parts.push(Shape::text("value", "v", base, Anchor::Middle, shown));
        Shape::new(format!("state{index}"), "cell state", at, Form::Group { parts })
    };
    let has_room = |index: usize| !is_below(rows) || is_free_below(scene, rows, index);
    let running =
        scene.nodes.iter().enumerate().filter(|(index, node)| node.up && has_room(*index));
    let head = Point::new(left + GAP + column / 2, rows.indexes());
    let head = (column > 0).then(|| title(head, Anchor::Middle));
    let parts = || running.map(value).chain(head).collect();
    is_shown(scene, layout)
        .then(|| Shape::new("values", "", Point::default(), Form::Group { parts: parts() }))
}
