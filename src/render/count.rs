//! The count: a bracket around the nodes that the headline counts, with their number.

use super::layout::{Layout, Rows, count, tenths};
use super::ring::WIDE;
use super::{Anchor, Form, Frame, Point, Shape};
use crate::language::{lookup, tr};
use crate::protocol::headline::Count;
use crate::protocol::inspect::PhaseState;
use crate::session::scene::Scene;

/// A line beside the bracket: its class, its height in tenths of a pixel, and its words.
type Line = (&'static str, i32, String);

/// The sizes for a frame: the class, the heights of the number and of other lines, the distance from the bracket, and the
/// maximum line length.
fn sizes(frame: Frame) -> (&'static str, i32, i32, i32, usize) {
    match frame.width {
        WIDE.. => ("large", 800, 250, 340, 24),
        640.. => ("", 520, 210, 200, 20),
        _ => ("small", 330, 160, 80, 15),
    }
}

/// Draws the bracket, with the count and the quorum size next to it. Any phases go above and below the count.
pub fn shapes(scene: &Scene, counted: &Count, layout: &Layout) -> Vec<Shape> {
    let (rows, frame) = (layout.rows, layout.frame);
    let (size, large, small, gap, letters) = sizes(frame);
    let nodes: Vec<i32> = counted.counted().iter().map(|node| rows.middle(node.index())).collect();
    let phases = if rows.role.is_some() { scene.phases() } else { &[] };
    let line = |class, words: &str| (class, small, words.to_string());
    let of = |state: PhaseState| phases.iter().filter(move |phase| phase.state == state);
    let before =
        of(PhaseState::Done).map(|it| line("phase done", &format!("✓ {}", lookup(it.name))));
    let before = before.chain(of(PhaseState::Now).map(|it| line("phase now", lookup(it.name))));
    let before: Vec<Line> = before.collect();
    let number = tr!("{have} of {all}", have = nodes.len(), all = counted.of);
    let after = wrapped(&counted.enough, letters);
    let after = after.iter().map(|words| line("enough", words));
    let after = after.chain(of(PhaseState::Ahead).map(|it| line("phase", lookup(it.name))));
    // The number is centered on its bracket, as long as all lines stay inside the picture.
    let middle = match (nodes.first(), nodes.last()) {
        (Some(first), Some(last)) => (first + last) / 2,
        _ => rows.middle(scene.nodes.len().saturating_sub(1)) / 2 + rows.first / 2,
    };
    let top = middle - large / 2 - small * count(before.len());
    let lines = before.into_iter().chain([("of", large, number)]).chain(after);
    let lines: Vec<Line> = lines.collect();
    let height: i32 = lines.iter().map(|(_, height, _)| height).sum();
    let mut y = top.min(tenths(frame.height) - 60 - height).max(40);
    let text = |(place, (class, height, words)): (usize, Line)| {
        y += height;
        let at = Point::new(rows.bracket + gap, y - height / 5);
        Shape::text(format!("counted{place}"), format!("{class} {size}"), at, Anchor::Start, words)
    };
    bracket(&nodes, rows).into_iter().chain(lines.into_iter().enumerate().map(text)).collect()
}

/// Draws a line next to these rows, with a tick to each row.
pub fn bracket(nodes: &[i32], rows: Rows) -> Option<Shape> {
    let (first, last) = (nodes.first()?, nodes.last()?);
    let (x, left) = (rows.bracket, rows.mark + 220);
    let prong = |y: &i32| format!("M{}H{}", Point::new(left, *y), Point::new(x, 0).x);
    let prongs = nodes.iter().map(prong).collect::<String>();
    let data = format!("M{}V{}{prongs}", Point::new(x, *first), Point::new(0, *last).y);
    Some(Shape::new("bracket", "bracket", Point::default(), Form::Path { data }))
}

/// Wraps a text at spaces into lines of at most this many characters.
pub fn wrapped(text: &str, letters: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + 1 + word.chars().count() <= letters => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_string()),
        }
    }
    lines
}
