//! The row of numbered flags above the timeline, one for each stop of a story.

use super::Target;
use super::scale::Scale;
use crate::picture::parts::layout::count;
use crate::picture::parts::node::shortened;
use crate::picture::{Anchor, Form, Length, Point, Shape, px};
use crate::story::stops::Stop;
use quorarium_engine::translation::{lookup, tr};

/// The height of the row, in pixels. It ends where the lane of the leaders begins.
pub const HEIGHT: u32 = 24;

/// The width of a flag's click area, and the least distance between two flags, in tenths of a pixel.
const PITCH: i32 = 240;

/// The longest note that a flag's accessible name includes, in characters.
const NOTE_MAX: usize = 48;

/// Draws the flags. If they do not all fit, it draws those around the current step.
/// `numbers` has their numbers in the story, if detours lie between them.
pub fn shapes(
    stops: &[Stop<&str>],
    numbers: &[usize],
    scale: &Scale,
    step: u64,
    width: u32,
) -> Vec<Shape> {
    let right = i32::try_from(width).unwrap_or_default() * 10;
    let room = usize::try_from(right / PITCH).unwrap_or_default().min(stops.len());
    let current = stops.partition_point(|stop| stop.step < step);
    let first = current.saturating_sub(room / 2).min(stops.len() - room);
    let stops = &stops[first..first + room];
    let places = spread(stops.iter().map(|stop| scale.x(stop.step).0).collect(), right);
    let mut shapes = Vec::new();
    for (index, (stop, x)) in stops.iter().zip(&places).enumerate() {
        let (number, note) = (
            numbers.get(first + index).copied().unwrap_or(first + index + 1),
            shortened(lookup(stop.note), NOTE_MAX),
        );
        let data = format!("M0 20L{} {HEIGHT}", Length(scale.x(stop.step).0 - x));
        let parts = vec![
            Shape::new("pole", "pole", Point::default(), Form::Path { data }),
            square("hit", PITCH, 120, 0),
            square("badge", 140, 160, 4),
            Shape::text("number", "number", Point::new(0, 197), Anchor::Middle, number.to_string()),
        ];
        let class = if stop.step == step { "stop-flag current" } else { "stop-flag" };
        let key = Target::Step(stop.step).to_string();
        let flag = Shape::new(key, class, Point::new(*x, 0), Form::Group { parts })
            .labelled("button", tr!("Stop {number}: {note}", number, note));
        // Two stops can share a step and therefore a key, so each flag gets its own parent.
        let parent = Form::Group { parts: vec![flag] };
        shapes.push(Shape::new(format!("stop{number}"), "", Point::default(), parent));
    }
    shapes
}

fn square(name: &'static str, side: i32, middle: i32, corner: i32) -> Shape {
    let form = Form::Rect { width: Length(side), height: Length(side), corner: px(corner) };
    Shape::new(name, name, Point::new(-side / 2, middle - side / 2), form)
}

/// Moves flags apart until none overlaps another or the right edge.
fn spread(mut places: Vec<i32>, right: i32) -> Vec<i32> {
    let (all, mut free) = (places.len(), PITCH / 2);
    for (index, x) in places.iter_mut().enumerate() {
        *x = (*x).max(free).min(right + PITCH / 2 - PITCH * count(all - index));
        free = *x + PITCH;
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_neither_overlap_nor_leave_the_row() {
        assert_eq!(spread(vec![850, 850, 900, 3_000], 4_000), [850, 1_090, 1_330, 3_000]);
        assert_eq!(spread(vec![0, 3_900, 3_950], 4_000), [120, 3_640, 3_880]);
    }

    #[test]
    fn a_crowded_row_shows_the_stops_around_the_current_step() {
        let stop = |step| Stop {
            step,
            note: "A note",
            asides: Vec::new(),
            explanation: None,
            subject: None,
            is_question: false,
            answer: None,
        };
        let stops: Vec<_> = (0..100).map(stop).collect();
        let flags = shapes(&stops, &[], &Scale::new(240, 100, [].iter()), 50, 240);
        assert_eq!((flags.len(), &*flags[0].key, &*flags[9].key), (10, "stop46", "stop55"));
    }
}
