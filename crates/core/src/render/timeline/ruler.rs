//! The ruler has a tick for each simulated millisecond, with durations below. Ticks are far apart while messages are in
//! flight and dense during idle periods. If no time passes, the ruler counts steps instead.

use super::TimelineData;
use super::scale::Scale;
use crate::language::tr;
use crate::protocol::time::Micros;
use crate::render::layout::count;
use crate::render::{Anchor, Form, Length, Point, Shape};

/// The minimum distance between two ticks, in tenths of a pixel.
const TICK: i32 = 30;

/// The spacing from which ticks are drawn long, because a millisecond is then wide enough to follow.
const WIDE: i32 = 250;

/// The width of a character in a duration label.
const LETTER: i32 = 75;

/// Draws the ruler below `top`.
pub fn shapes(history: &TimelineData, scale: &Scale, top: i32, shapes: &mut Vec<Shape>) {
    let mut ruler = Ruler { top, ticks: String::new(), labels: Vec::new(), free: scale.left() };
    let end = history.steps().last().map_or(Micros::ZERO, |(_, record)| record.time);
    if end == Micros::ZERO {
        for step in 0..=scale.last_step() {
            let x = scale.x(step).0;
            ruler.tick(x, step.is_multiple_of(10));
            if step.is_multiple_of(10) {
                ruler.label(x, step.to_string());
            }
        }
    } else {
        ruler.times(history, scale);
    }
    shapes.push(Shape::new("ruler", "ruler", Point::default(), Form::Path { data: ruler.ticks }));
    shapes.extend(ruler.labels);
    let name = if end == Micros::ZERO { tr!("Steps") } else { tr!("Clock") };
    let at = Point::new(scale.left() - 140, top + 80);
    shapes.push(Shape::text("clock", "lab2", at, Anchor::End, name));
}

struct Ruler {
    top: i32,
    ticks: String,
    labels: Vec<Shape>,
    /// The end of the last label.
    free: i32,
}

impl Ruler {
    fn tick(&mut self, x: i32, is_long: bool) {
        let height = if is_long { 90 } else { 50 };
        self.ticks += &format!("M{}v{}", Point::new(x, self.top), Length(height));
    }

    fn label(&mut self, middle: i32, text: String) {
        let half = LETTER * count(text.chars().count()) / 2;
        if middle - half >= self.free {
            let (key, at) =
                (format!("length{}", self.labels.len()), Point::new(middle, self.top + 220));
            self.labels.push(Shape::text(key, "axis m", at, Anchor::Middle, text));
            self.free = middle + half + 60;
        }
    }

    /// Draws the ticks. Consecutive steps with a similar time scale share one duration label.
    fn times(&mut self, history: &TimelineData, scale: &Scale) {
        let mut from = (scale.left(), Micros::ZERO);
        let mut stretch = (scale.left(), Micros::ZERO, false);
        for (step, record) in history.steps() {
            let to = (scale.x(step).0, record.time);
            let passed = to.1.saturating_sub(from.1);
            let width = to.0 - from.0;
            let a_millisecond =
                i64::from(width) * 1_000 / i64::try_from(passed.0.max(1)).unwrap_or(1);
            let is_wide = a_millisecond >= i64::from(WIDE);
            let pitch = i32::try_from(a_millisecond).unwrap_or(width).max(TICK);
            for place in 0..(width / pitch).max(i32::from(is_wide)) {
                self.tick(from.0 + pitch * place, is_wide);
            }
            if is_wide != stretch.2 {
                self.stretch(stretch, from);
                stretch = (from.0, from.1, is_wide);
            }
            from = to;
        }
        self.stretch(stretch, from);
    }

    fn stretch(&mut self, (left, began, _): (i32, Micros, bool), (right, ended): (i32, Micros)) {
        let length = ended.saturating_sub(began);
        let text = match length.0 {
            0..10_000 => format!("{}.{} ms", length.0 / 1_000, length.0 % 1_000 / 100),
            _ => format!("{} ms", length.0 / 1_000),
        };
        if right - left >= LETTER * count(text.chars().count()) {
            self.label((left + right) / 2, text);
        }
    }
}
