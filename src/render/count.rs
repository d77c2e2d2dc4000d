//! The count: a bracket around the nodes that are counted, with their number and what they have done.

use super::layout::{Layout, Rows, tenths};
use super::ring::WIDE;
use super::{Anchor, Form, Frame, Point, Shape};
use crate::language::{lookup, tr};
use crate::protocol::headline::Count;
use crate::protocol::inspect::{PhaseState, PhaseView};
use crate::session::scene::Scene;

/// A line beside the bracket: its class, its height in tenths of a pixel, and its words.
type Line = (&'static str, i32, String);

/// The sizes for a frame: the class, the heights of the number and of other lines, the distance from the bracket, and the
/// maximum line length.
fn sizes(frame: Frame) -> (&'static str, i32, i32, i32, usize) {
    match frame.width {
        WIDE.. => ("large", 800, 250, 340, 24),
        _ => ("", 520, 210, 200, 20),
    }
}

/// Draws the bracket, with the count, its subject and the quorum size next to it. Any phases are listed above the count.
pub fn shapes(scene: &Scene, counted: &Count, layout: &Layout) -> Vec<Shape> {
    let (rows, frame) = (layout.rows, layout.frame);
    if let Some(footer) = rows.footer {
        return footer.count(counted, frame);
    }
    let (size, large, small, gap, letters) = sizes(frame);
    let nodes: Vec<i32> = counted.counted().iter().map(|node| rows.middle(node.index())).collect();
    let (top, bottom) = (nodes.iter().min(), nodes.iter().max());
    let wrap = |class, text: &str| {
        wrapped(text, letters).into_iter().map(move |words| (class, small, words))
    };
    let number = tr!("{have} of {all}", have = nodes.len(), all = counted.of);
    let mut lines: Vec<Line> = vec![("of", large, number)];
    lines.extend(wrap("subject", &counted.subject()).chain(wrap("enough", &counted.enough)));
    let height = |lines: &[Line]| lines.iter().map(|(_, height, _)| height).sum::<i32>();
    let mut phases: Vec<Line> = scene.phases().iter().map(|it| phase(it, small)).collect();
    if height(&lines) + height(&phases) + 2 * small > tenths(frame.height) {
        phases.clear();
    }
    if !phases.is_empty() {
        lines[0].1 += small / 2;
    }
    // The number is centered on its bracket, as long as all lines stay inside the picture.
    let middle =
        top.zip(bottom).map_or(tenths(frame.height) / 2, |(top, bottom)| (top + bottom) / 2);
    let top = middle + large / 2 - lines[0].1 - height(&phases);
    lines.splice(0..0, phases);
    // The speed meter takes the last line of the picture.
    let margin = if scene.speed.is_some() { 320 } else { 60 };
    let mut y = top.min(tenths(frame.height) - margin - height(&lines)).max(40);
    let text = |(place, (class, height, words)): (usize, Line)| {
        y += height;
        let at = Point::new(rows.bracket + gap, y - height.min(large) / 5);
        Shape::text(format!("counted{place}"), format!("{class} {size}"), at, Anchor::Start, words)
    };
    bracket(&nodes, rows).into_iter().chain(lines.into_iter().enumerate().map(text)).collect()
}

/// A phase as an item of a checklist.
fn phase(phase: &PhaseView, height: i32) -> Line {
    let (class, sign) = match phase.state {
        PhaseState::Done => ("phase done", '✓'),
        PhaseState::Now => ("phase now", '●'),
        PhaseState::Ahead => ("phase", '○'),
    };
    (class, height, format!("{sign} {}", lookup(phase.name)))
}

/// Draws a line next to these rows, with a tick to each row.
pub fn bracket(nodes: &[i32], rows: Rows) -> Option<Shape> {
    let (first, last) = (nodes.iter().min()?, nodes.iter().max()?);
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
