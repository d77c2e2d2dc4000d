//! The history as a Lamport diagram, with a lane for each node, an arrow for each message, and time from left to right.
//!
//! Color shows a node's term, and thickness and pattern show its role. The causal past of the current event is emphasized,
//! other events are faint, and the recorded future is pale.

mod arrows;
mod axis;
mod lanes;
mod words;

use super::target::Target;
use super::{Anchor, Form, Frame, Length, Point, Shape, node, px};
use crate::language::{lookup, tr};
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::Glyph;
use crate::session::causal_past::CausalPast;
use crate::session::space_time::{LaneEvent, SpaceTime};
use crate::sim::event::EventKind;
use axis::Axis;

/// The space left of the lanes, in tenths of a pixel.
const LEFT: i32 = 1_000;
/// The space right of them.
const RIGHT: i32 = 240;
/// The distance from the top edge to the first lane.
const TOP: i32 = 920;
/// The distance from the last lane to the bottom edge.
const BOTTOM: i32 = 900;

/// The number of steps that are drawn after the present one.
const AFTER: u64 = 12;

/// The view options of the diagram.
#[derive(Clone, Copy, Debug)]
pub struct DiagramParams<'a> {
    /// The size of the picture.
    pub frame: Frame,
    /// The present step.
    pub step: u64,
    /// The causal past of the present step.
    pub past: &'a CausalPast,
    /// True if the steps are evenly spaced instead of being positioned by time.
    pub is_even: bool,
}

/// The range of steps around the current one that fits in a picture of this width.
pub fn window(width: u32, step: u64, last_step: u64) -> (u64, u64) {
    let room = u64::from(width.saturating_sub(124) / 19).clamp(12, 150);
    let last = last_step.min(step + AFTER.min(room / 4));
    (last.saturating_sub(room).max(1), last)
}

/// A diagram under construction.
struct Diagram<'a> {
    weave: &'a SpaceTime,
    look: DiagramParams<'a>,
    axis: Axis,
}

/// How strongly a shape is emphasized.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Strength {
    Strong,
    Faint,
    Future,
}

impl Strength {
    fn class(self) -> &'static str {
        match self {
            Strength::Strong => "strong",
            Strength::Faint => "faint",
            Strength::Future => "fut",
        }
    }
}

/// All shapes, in back-to-front order.
pub fn shapes(space_time: &SpaceTime, look: DiagramParams) -> Vec<Shape> {
    let width = i32::try_from(look.frame.width).unwrap_or(8_000) * 10;
    let axis = Axis::new(space_time, (LEFT + 180, width - RIGHT - 120), look.is_even);
    let diagram = Diagram { weave: space_time, look, axis };
    let mut all = Vec::new();
    diagram.axis_shapes(&mut all);
    diagram.lanes(&mut all);
    diagram.arrows(&mut all);
    diagram.now(&mut all);
    for event in &space_time.steps {
        all.push(diagram.mark(event));
    }
    diagram.words(&mut all);
    diagram.figures(&mut all);
    all
}

/// The title of the picture.
pub fn title(space_time: &SpaceTime) -> String {
    match (space_time.steps.first(), space_time.steps.last()) {
        (Some(first), Some(last)) => {
            tr!("Space-time diagram, steps {first} to {last}", first = first.step, last = last.step)
        }
        _ => tr!("Space-time diagram, no steps yet").to_string(),
    }
}

impl Diagram<'_> {
    fn width(&self) -> i32 {
        i32::try_from(self.look.frame.width).unwrap_or(8_000) * 10
    }

    fn height(&self) -> i32 {
        i32::try_from(self.look.frame.height).unwrap_or(8_000) * 10
    }

    /// The y coordinate of a node's lane.
    fn y(&self, node: usize) -> i32 {
        let lanes = i32::try_from(self.weave.names.len()).unwrap_or(9);
        let room = (self.height() - TOP - BOTTOM).max(200 * lanes);
        let pitch = if lanes > 1 { (room / (lanes - 1)).min(1_900) } else { 0 };
        TOP + pitch * i32::try_from(node).unwrap_or_default()
    }

    /// The lower end of the lines across all lanes.
    fn floor(&self) -> i32 {
        self.y(self.weave.names.len().saturating_sub(1)) + 480
    }

    /// The x coordinate of the current step.
    fn now_x(&self) -> i32 {
        self.axis.x(self.look.step)
    }

    fn strength(&self, step: u64) -> Strength {
        match step {
            _ if step > self.look.step => Strength::Future,
            _ if step == self.look.step || self.look.past.has(step) => Strength::Strong,
            _ => Strength::Faint,
        }
    }

    fn now(&self, all: &mut Vec<Shape>) {
        let (x, floor) = (self.now_x(), self.floor());
        let text = tr!("now · step {step}", step = self.look.step);
        let width = 66 * i32::try_from(text.chars().count()).unwrap_or(12) + 160;
        let left = (x - width / 2).clamp(0, (self.width() - width - 40).max(0));
        let back = Form::Rect { width: Length(width), height: Length(220), corner: Length(110) };
        let line = Form::Line { to: Point::new(x, floor) };
        let middle = Point::new(left + width / 2, floor + 150);
        let parts = vec![
            Shape::new("line", "line", Point::new(x, 400), line),
            Shape::new("back", "back", Point::new(left, floor), back),
            Shape::text("word", "", middle, Anchor::Middle, text),
        ];
        all.push(Shape::new("now", "now", Point::default(), Form::Group { parts }));
    }

    /// Draws the marker of a step. Clicking it goes to that step.
    fn mark(&self, event: &LaneEvent) -> Shape {
        let at = Point::new(self.axis.x(event.step), self.y(event.node));
        let strength = self.strength(event.step).class();
        let is_present = event.step == self.look.step;
        let mut parts = Vec::new();
        let mut put = |key: &str, form: Form| {
            parts.push(Shape::new(key, key, Point::default(), form));
        };
        put("hit", Form::Circle { radius: px(11) });
        if is_present {
            put("halo", Form::Circle { radius: px(12) });
        }
        let path = |data: &str| Form::Path { data: data.to_string() };
        let kind = match event.kind {
            _ if event.committed => {
                put("body", Form::Circle { radius: px(8) });
                put("tick", path("M-3.6.3l2.6 2.7 4.7-5.6"));
                "commit"
            }
            EventKind::Request | EventKind::Retry | EventKind::Propose => {
                put("body", path("M-6-6H6V6H-6z"));
                "open"
            }
            EventKind::Cut => {
                put("body", Form::Circle { radius: px(10) });
                put(
                    "tick",
                    path(
                        "M-3.5-2.500 5 3.500M-3.5 2.500 5-3.500M-4.5-4.500a1.700 1.700 0 1 0 .1 0zM-4.5 1.200a1.700 1.700 0 1 0 .1 0z",
                    ),
                );
                "you"
            }
            EventKind::Lose => {
                put("cross", path("M-4-4 4 4M4-4-4 4"));
                "lose"
            }
            _ if event.by_hand && event.kind.is_intervention() => {
                put("body", Form::Circle { radius: px(9) });
                put("tick", path("M-3-3 3 3M3-3-3 3"));
                "you"
            }
            EventKind::Timer => {
                put("body", path("M0-8 7.500 5.500H-7.500z"));
                if event.appearance.figure == Some(Glyph::Diamond) { "full" } else { "open" }
            }
            _ => {
                put("body", Form::Circle { radius: px(5) });
                "open"
            }
        };
        let class =
            format!("ev2 {kind} {strength} {}", self.weave.palette.hue(event.appearance.epoch));
        let says = tr!("Step {step}: {says}", step = event.step, says = event.says);
        let mut shape =
            Shape::new(Target::Step(event.step).to_string(), class, at, Form::Group { parts })
                .labelled("button", says);
        if let Some(label) = &mut shape.label {
            label.is_tab_stop = is_present;
        }
        shape
    }

    /// Draws the nodes to the left of their lanes, in their state at the current step.
    fn figures(&self, all: &mut Vec<Shape>) {
        let radius = if self.weave.names.len() > 1 {
            ((self.y(1) - self.y(0)) / 2 - 10).clamp(120, 200)
        } else {
            200
        };
        for (place, name) in self.weave.names.iter().enumerate() {
            let guise = self.guise_at(place, self.look.step);
            let kind = guise.figure.map_or("down", node::kind_of);
            let figure = guise.figure.unwrap_or(Glyph::Circle);
            let parts = vec![
                Shape::new("body", "body", Point::default(), node::outline(figure, radius)),
                Shape::text(
                    "name",
                    if name.len() > 2 { "nm tiny" } else { "nm small" },
                    Point::new(0, 60),
                    Anchor::Middle,
                    &**name,
                ),
            ];
            let epoch = if guise.figure.is_some() { guise.epoch } else { Epoch::default() };
            let class = format!("node {kind} {}", self.weave.palette.hue(epoch));
            let at = Point::new(520, self.y(place));
            let words = format!(
                "{name}, {}, {} {}",
                lookup(guise.role),
                lookup(self.weave.epoch),
                guise.epoch
            );
            let shape = Shape::new(format!("figure{place}"), class, at, Form::Group { parts });
            all.push(shape.labelled("img", words));
        }
    }
}

#[cfg(test)]
mod tests;
