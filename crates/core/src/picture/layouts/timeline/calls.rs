//! The clients' calls, each drawn from request to reply. A call that overlaps the next one is cut off where the next
//! begins. A lost write is not cut off: it runs behind the later calls, up to the step in which it was lost.

use super::scale::Scale;
use super::{BAND, TimelineData};
use crate::picture::parts::font::Font;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use quorarium_engine::protocol::command::{CallId, Reply, written};
use quorarium_engine::translation::tr;

/// The minimum width of a call.
const LEAST: i32 = 60;

/// Draws all calls at `top`.
pub fn shapes(history: &TimelineData, scale: &Scale, top: i32, shapes: &mut Vec<Shape>) {
    for (place, call) in history.calls.unwrap_or_default().iter().enumerate() {
        let next = history
            .calls
            .unwrap_or_default()
            .get(place + 1)
            .map(|next| scale.x(next.invoked).0 - 20);
        let id = CallId { client: call.client, sequence: call.sequence };
        let lost_in = history.consequences.and_then(|record| record.lost_in(id));
        let end = call.answered.as_ref().map(|(step, _)| *step).or(lost_in);
        let end = end.unwrap_or(history.step.max(call.invoked));
        let left = scale.x(call.invoked).0;
        let right = scale
            .x(end)
            .0
            .min(next.filter(|_| lost_in.is_none()).unwrap_or(i32::MAX))
            .max(left + LEAST);
        let command = written(&call.operation.to_string());
        let (class, words) = match &call.answered {
            Some((_, Reply::Service(answer))) => ("call done", format!("{command}: {answer}")),
            Some(_) => ("call done", tr!("{command} done", command)),
            None if lost_in.is_some() => ("call lost", tr!("{command} lost", command)),
            None => ("call", tr!("{command} waiting for a reply", command)),
        };
        let form = Form::Rect {
            width: Length(right - left),
            height: Length(BAND * 10),
            corner: Length(40),
        };
        let mut parts = vec![Shape::new("part", "", Point::default(), form)];
        // The later calls are drawn on top of a lost write, so its label must end before the first of them.
        let room = next.map_or(right, |next| next.min(right)) - left;
        let fits = |text: &String| Font::STRONG.width(text) + 140 <= room;
        let brief = match &call.answered {
            Some((_, Reply::Service(answer))) => answer.to_string(),
            _ => command,
        };
        if let Some(text) = [words, brief].into_iter().find(fits) {
            // A service's reply is right-aligned, so that it appears at the time when it arrived.
            let (x, anchor) = match call.answered {
                Some((_, Reply::Service(_))) => (right - left - 90, Anchor::End),
                _ => (90, Anchor::Start),
            };
            parts.push(Shape::text("word", "", Point::new(x, 143), anchor, text));
        }
        let at = Point::new(left, top);
        shapes.push(Shape::new(format!("call{place}"), class, at, Form::Group { parts }));
    }
    let at = Point::new(scale.left() - 140, top + 142);
    shapes.push(Shape::text("client", "lab2", at, Anchor::End, tr!("Client")));
}
