//! The arrangement by time, which is a Lamport diagram. The color of a lane shows its node's term,
//! and its thickness and pattern show its role.

pub(super) mod events;
mod notes;

use super::Diagram;
use super::arrows::{self, Arrow, Fate, Tick};
use super::axis::{Axis, Ruler};
use super::lanes::Lanes;
use crate::picture::{Form, Point, Shape};
use crate::scene::MessageEnd;
use crate::scene::space_time::rounds::Column;
use crate::scene::space_time::{LaneEvent, MessagePath};

/// How far an arrow leans if it has no duration, or none yet.
const LEAN: i32 = 260;

/// A diagram whose steps have their positions.
struct Timed<'a> {
    diagram: &'a Diagram<'a>,
    columns: &'a [Column<'a>],
    lanes: Lanes,
    axis: Axis,
}

pub(super) fn shapes(diagram: &Diagram, columns: &[Column]) -> Vec<Shape> {
    let ends = (Lanes::left(diagram) + LEAN + 100, diagram.area.right - 2 * LEAN);
    let axis = Axis::new(diagram.weave, ends);
    let timed = Timed { diagram, columns, lanes: diagram.lanes(columns, 360), axis };

    let mut all = Ruler { diagram, lanes: &timed.lanes, axis: &timed.axis }.shapes();
    all.extend(timed.lanes.ends.iter().enumerate().map(|(place, end)| timed.lane(place, end)));
    let arrows =
        columns.iter().flat_map(|column| column.messages().map(|it| timed.arrow(column, it)));
    all.extend(arrows::shapes(diagram, arrows.collect()));
    all.extend(timed.events().map(|(event, at)| events::marker(diagram, event, at)));
    all.extend(timed.ticks());
    all.extend(notes::shapes(&timed));
    all.extend(timed.lanes.figures(diagram));
    all
}

impl<'a> Timed<'a> {
    fn at(&self, step: u64, end: &MessageEnd) -> Point {
        Point::new(self.axis.x(step), self.lanes.y(end))
    }

    /// The steps up to the present one, with their places.
    fn events(&self) -> impl Iterator<Item = (&'a LaneEvent, Point)> {
        let weave = self.diagram.weave;
        let past = weave.steps.iter().filter(|event| event.step <= self.diagram.step);
        past.filter_map(|event| {
            // A step in which a message leaves or reaches a client happens on that client's lane.
            let is_sent = |it: &&MessagePath| it.made_in == event.step && it.number > 0;
            let sender = weave.messages.iter().find(is_sent).map(|it| &it.from);
            let arrives = |it: &&MessagePath| it.end() == Some(event.step) && it.number > 0;
            let receiver = weave.messages.iter().find(arrives).map(|it| &it.to);
            let client =
                sender.into_iter().chain(receiver).find(|it| matches!(it, MessageEnd::Client(_)));

            let node = MessageEnd::Node(event.node);
            let has_lane = client.is_some() || self.lanes.ends.contains(&node);
            has_lane.then(|| (event, self.at(event.step, client.unwrap_or(&node))))
        })
    }

    /// The place where a message leaves.
    fn departure(&self, message: &MessagePath) -> Point {
        let Point { x, y } = self.at(message.sent_in, &message.from);
        let is_instant = message.number == 0 && !message.is_reply;
        Point::new(x.0 - if is_instant { LEAN } else { 0 }, y.0)
    }

    fn arrow(&self, column: &Column, message: &'a MessagePath) -> Arrow<'a> {
        let now = self.diagram.step;
        let Point { x, y } = self.at(message.end().unwrap_or(now).min(now), &message.to);
        let fate = Fate::of(self.diagram, column, message);
        let lean = match fate {
            Fate::InFlight => 2 * LEAN - 20,
            _ if message.is_stopped() || (message.number == 0 && message.is_reply) => LEAN,
            _ => 0,
        };

        let has_tick = column.marks.iter().any(|it| Some(it.step) == message.end());
        Arrow {
            message,
            fate,
            hue: arrows::hue(self.diagram, message),
            from: self.departure(message),
            to: Point::new(x.0 + lean, y.0),
            gap: if has_tick {
                110
            } else if lean > 0 {
                0
            } else {
                60
            },
        }
    }

    fn ticks(&self) -> Vec<Shape> {
        let mut all = Vec::new();
        for column in self.columns {
            let hue = &arrows::hue(self.diagram, column.broadcasts[0].first());
            for mark in &column.marks {
                let at = self.at(mark.step, &mark.at);
                let tick =
                    Tick { step: mark.step, at, radius: 90, hue, word: None, is_below: false };
                let shape = tick.shape(self.diagram, mark);
                // One step can complete the quorums of two phases.
                all.retain(|it: &Shape| it.key != shape.key);
                all.push(shape);
            }
        }
        all
    }

    fn lane(&self, place: usize, end: &MessageEnd) -> Shape {
        let weave = self.diagram.weave;
        let left = Lanes::left(self.diagram);
        let right = self.diagram.area.right;
        let key = format!("lane{place}");
        let y = self.lanes.y(end);
        let MessageEnd::Node(node) = *end else {
            let form = Form::Line { to: Point::new(right, y) };
            return Shape::new(key, "lifeline", Point::new(left, y), form);
        };

        let own = weave.steps.iter().filter(|it| it.node == node && it.step <= self.diagram.step);
        let mut changes = vec![(left, weave.before[node])];
        changes.extend(own.map(|event| (self.axis.x(event.step), event.appearance)));
        changes.dedup_by_key(|(_, appearance)| *appearance);

        let ends = changes.iter().skip(1).map(|(x, _)| *x).chain([right]);
        let parts = changes.iter().zip(ends).enumerate().map(|(number, ((from, look), to))| {
            events::stretch(self.diagram, number, Point::new(*from, y), to - from, *look)
        });
        Shape::new(key, "", Point::default(), Form::Group { parts: parts.collect() })
    }
}
