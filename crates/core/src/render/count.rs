//! The count: a bracket around the nodes that are counted, with their number and what they have done.

use super::layout::{Layout, Rows, tenths};
use super::quorum::LEGEND;
use super::ring::WIDE;
use super::{Anchor, Form, Frame, Point, Shape};
use crate::language::{lookup, tr};
use crate::protocol::cluster::NodeId;
use crate::protocol::headline::{Count, CountKind};
use crate::protocol::inspect::{PhaseState, PhaseView};
use crate::session::scene::{NodeScene, Scene};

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
        return footer.count(counted, &subject(scene, counted), frame);
    }
    let (size, large, small, gap, letters) = sizes(frame);
    let nodes: Vec<i32> = counted.counted().iter().map(|node| rows.middle(node.index())).collect();
    let (top, bottom) = (nodes.iter().min(), nodes.iter().max());
    let wrap = |class, text: &str| {
        wrapped(text, letters).into_iter().map(move |words| (class, small, words))
    };
    let number = tr!("{have} of {all}", have = nodes.len(), all = counted.of);
    let mut lines: Vec<Line> = vec![("of", large, number)];
    lines.extend(wrap("subject", &subject(scene, counted)));
    lines.extend(wrap("enough", &enough(scene, counted)));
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
    // The last lines of the picture belong to the legend of the quorums or to the speed meter.
    let margin = match nodes.len() {
        2.. => LEGEND,
        _ if scene.speed.is_some() => 320,
        _ => 60,
    };
    let mut y = top.min(tenths(frame.height) - margin - height(&lines)).max(40);
    let text = |(place, (class, height, words)): (usize, Line)| {
        y += height;
        let at = Point::new(rows.bracket + gap, y - height.min(large) / 5);
        Shape::text(format!("counted{place}"), format!("{class} {size}"), at, Anchor::Start, words)
    };
    bracket(&nodes, rows).into_iter().chain(lines.into_iter().enumerate().map(text)).collect()
}

/// The words after the number. They say "on disk" while a node has the entry only in memory, and is therefore not counted.
pub(super) fn subject(scene: &Scene, counted: &Count) -> String {
    let is_writing = |(id, node): (NodeId, &NodeScene)| {
        let mut log = node.view.iter().flat_map(|view| view.log.iter().rev());
        !node.synced
            && !counted.counted().contains(id)
            && log.any(|it| Some(it.index) == counted.entry)
    };
    match counted.kind == CountKind::Replicas && (0..).map(NodeId).zip(&scene.nodes).any(is_writing)
    {
        true => tr!("{subject} on disk", subject = counted.subject()),
        false => counted.subject(),
    }
}

/// Says how many nodes are enough. The count's own sentence assumes that every rule is on.
pub(super) fn enough(scene: &Scene, counted: &Count) -> String {
    match scene.quorum_of(counted.of) {
        n if 2 * n <= counted.of => tr!("With the rule off, a quorum is {n}.", n),
        _ => counted.enough.clone(),
    }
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
