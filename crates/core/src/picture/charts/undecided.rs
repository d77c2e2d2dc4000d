//! Plots a run between two edges, one for each value. The distance to the nearer edge is the number of steps until that
//! value could be chosen.

use crate::picture::parts::pen::PixelPen;
use crate::picture::{Frame, Shape, hue};
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::translation::{lookup, msg, tr};

/// A moment of the run.
#[derive(Clone, Copy)]
pub struct Mark {
    /// The number of steps until each value is chosen, or `None` if it cannot be chosen.
    pub short: [Option<usize>; 2],
    /// The highest ballot.
    pub ballot: Epoch,
}

/// The number of steps from an edge to the middle, and the width of a past step in pixels.
const DEPTH: i32 = 7;
const PITCH: i32 = 4;

const LEGEND: [&str; 4] =
    [msg!("Closer to an"), msg!("edge means"), msg!("fewer steps"), msg!("to a decision.")];

/// The picture of a run whose last mark is the present.
pub fn picture(marks: &[Mark], values: [&str; 2], frame: Frame) -> Vec<Shape> {
    let (width, height) = (frame.width as i32, frame.height as i32);
    let (left, edges) = (if frame.is_narrow() { 0 } else { 104 }, [40, height - 28]);
    let now = left + (width - left) * 2 / 3;
    let y = |mark: &Mark| {
        let [one, other] = mark.short.map(|steps| steps.map_or(i32::MAX, |it| it as i32));
        let away = one.min(other).min(DEPTH) * (edges[1] - edges[0]) / (2 * DEPTH + 1);
        if one <= other { edges[0] + away } else { edges[1] - away }
    };
    let mut pen = PixelPen::default();
    for (place, (edge, value)) in edges.into_iter().zip(values).enumerate() {
        pen.line("edge", (left, edge), (width, edge));
        pen.text("value", 0, edge + if left > 0 { 8 } else { [-10, 22][place] }, value);
    }
    if left > 0 {
        for (line, words) in LEGEND.map(lookup).into_iter().enumerate() {
            pen.text("lab2", 0, height / 2 - 14 + 16 * line as i32, words);
        }
    }
    let marks = &marks[marks.len().saturating_sub(((now - left) / PITCH) as usize)..];
    let x = |place: usize| now - PITCH * (marks.len() - 1 - place) as i32;
    let mut first = 0;
    for ballot in marks.chunk_by(|one, other| one.ballot == other.ballot) {
        // As in the picture of the cluster, the first proposer has the first color, and so on.
        let proposer = ballot[0].ballot.proposer.map_or(0, |index| u64::from(index) + 1);
        let (end, class) = (first + ballot.len(), hue(proposer.into()));
        let points: Vec<String> = (first.saturating_sub(1)..end)
            .map(|at| format!("{} {}", x(at), y(&marks[at])))
            .collect();
        pen.path(&format!("run {class}"), 0, 0, &format!("M{}", points.join("L")));
        if ballot.len() > 8 && (80..now - 24).contains(&x(end - 3)) {
            let is_up = y(&marks[end - 1]) < height / 2;
            pen.centred(
                &format!("count {class}"),
                x(end - 3),
                if is_up { edges[0] - 8 } else { edges[1] + 18 },
                &ballot[0].ballot.number.to_string(),
            );
        }
        first = end;
    }
    pen.line("present", (now, edges[0] - 14), (now, edges[1] + 14));
    pen.centred("label", now, edges[0] - 22, tr!("now"));
    let Some(last) = marks.last() else { return pen.0 };
    for (edge, steps) in edges.into_iter().zip(last.short) {
        let Some(steps) = steps.map(|it| it as i32).filter(|it| *it > 0) else { continue };
        let pitch = ((width - now - 12) / steps).min(30);
        // The curve is horizontal at both ends: at the current step, and where it meets its edge.
        let point = |step: i32| {
            (
                now + pitch * step,
                y(last) + (edge - y(last)) * step * step * (3 * steps - 2 * step) / steps.pow(3),
            )
        };
        (0..steps).for_each(|step| pen.line("future", point(step), point(step + 1)));
        (1..=steps).for_each(|step| {
            pen.circle("dot", point(step).0, point(step).1, if step == steps { 9 } else { 5 })
        });
    }
    pen.0
}
