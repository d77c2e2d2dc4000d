//! Each node's state machine, in a column after the logs.

use super::layout::{Layout, count};
use super::node::shortened;
use super::{Anchor, Form, Length, Point, Shape};
use crate::language::tr;
use crate::protocol::value::Value;
use crate::session::scene::{NodeScene, Scene};

/// The width from which a stage has room for the values, even if no lesson asks for them.
const ROOMY: u32 = 1_300;

/// The width of a letter, the padding of a value, and the gap between the logs and the column.
const LETTER: i32 = 76;
const PADDING: i32 = 120;
const GAP: i32 = 80;

/// The keys and values of a running node.
fn pairs(node: &NodeScene) -> Vec<(&String, &Value)> {
    match node.variables.iter().find(|variable| variable.name == "state").map(|it| &it.value) {
        Some(Value::Map(pairs)) => pairs.iter().collect(),
        _ => Vec::new(),
    }
}

/// The first few pairs of a node's state machine, such as "x = 1, y = 2".
fn text(node: &NodeScene, layout: &Layout) -> String {
    let (equals, comma, letters) =
        if layout.frame.is_narrow() { ("=", " ", 7) } else { (" = ", ", ", 19) };
    let pair = |(key, value): &(&String, &Value)| format!("{key}{equals}{value}");
    let all: Vec<String> = pairs(node).iter().take(4).map(pair).collect();
    shortened(&all.join(comma), letters)
}

/// The width that the column takes from the logs, which is 0 if it is not drawn.
pub(super) fn width(scene: &Scene, layout: &Layout) -> i32 {
    let letters = scene.nodes.iter().map(|node| text(node, layout).chars().count());
    let letters = count(letters.max().unwrap_or_default());
    let is_shown = scene.extras.values.unwrap_or(layout.frame.width >= ROOMY && letters > 0);
    let least = if layout.frame.is_narrow() { 3 } else { 5 };
    if is_shown { GAP + PADDING + LETTER * letters.max(least) } else { 0 }
}

/// Draws the column, which starts at `left`. A value that the last step changed is highlighted.
pub(super) fn shapes(
    scene: &Scene,
    before: Option<&Scene>,
    layout: &Layout,
    left: i32,
) -> Option<Shape> {
    let (rows, width) = (layout.rows, width(scene, layout) - GAP);
    let (left, height) = (left + GAP, rows.cell());
    let value = |(index, node): (usize, &NodeScene)| {
        let shown = text(node, layout);
        let was = before.and_then(|scene| scene.nodes.get(index)).map(|it| text(it, layout));
        let class =
            if was.is_some_and(|was| was != shown) { "cell state new" } else { "cell state" };
        let shown = if shown.is_empty() { "–".to_string() } else { shown };
        let form =
            Form::Rect { width: Length(width), height: Length(height), corner: Length(height / 2) };
        let parts = vec![
            Shape::new("back", "c", Point::default(), form),
            Shape::text(
                "value",
                "v",
                Point::new(width / 2, height / 2 + 44),
                Anchor::Middle,
                shown,
            ),
        ];
        let at = Point::new(left, rows.middle(index) - height / 2);
        Shape::new(format!("state{index}"), class, at, Form::Group { parts })
    };
    let running = scene.nodes.iter().enumerate().filter(|(_, node)| node.up);
    let at = Point::new(left + width / 2, rows.first - height / 2 - 90);
    let title = Shape::text("title", "axis", at, Anchor::Middle, tr!("state"));
    let parts = || running.map(value).chain([title]).collect();
    (width > 0).then(|| Shape::new("values", "", Point::default(), Form::Group { parts: parts() }))
}
