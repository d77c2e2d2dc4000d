//! The timeline's membership lanes: the voters in each configuration, and the learners below them.

use super::scale::Scale;
use super::{BAND, ROW, Span, TimelineData};
use crate::picture::parts::font::Font;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use quorarium_engine::protocol::membership::Configuration;
use quorarium_engine::translation::{lookup, msg, tr};

/// Draws the two lanes at `top`, and returns the y coordinate below them.
pub fn shapes(history: &TimelineData, scale: &Scale, top: i32, shapes: &mut Vec<Shape>) -> i32 {
    let first = history.first_members.join(" ");
    let mut voters = vec![(0, first, Span::Solid)];
    let mut learners = Vec::new();
    for (step, members) in history.members {
        voters.push((*step, said(members), Span::open_if(members.is_joint())));
        let names = members.names(members.learners);
        let says = match names.len() {
            0 => String::new(),
            _ => tr!("{learners} (non-voting)", learners = names.join(" ")),
        };
        learners.push((*step, says, Span::Outline));
    }
    let mut bottom = top;
    for (title, spans) in [(msg!("Members"), voters), (msg!("Learners"), learners)] {
        if spans.iter().all(|(_, says, _)| says.is_empty()) {
            continue;
        }
        lane(history, scale, title, &spans, bottom, shapes);
        bottom += ROW * 10;
    }
    bottom
}

fn said(members: &Configuration) -> String {
    match members.is_joint() {
        true => tr!("joint consensus").to_string(),
        false => members.names(members.voters).join(" "),
    }
}

/// Draws one lane. Each span starts at a step and extends to the next span with a different label.
pub fn lane(
    history: &TimelineData,
    scale: &Scale,
    title: &str,
    spans: &[(u64, String, Span)],
    top: i32,
    shapes: &mut Vec<Shape>,
) {
    let mut merged: Vec<&(u64, String, Span)> = Vec::new();
    for span in spans {
        if merged.last().is_none_or(|last| (&last.1, last.2) != (&span.1, span.2)) {
            merged.push(span);
        }
    }
    for (place, (step, says, span)) in merged.iter().enumerate().filter(|(_, it)| !it.1.is_empty())
    {
        let next = merged.get(place + 1).map(|next| scale.x(next.0).0 - 20);
        let left = if *step == 0 { scale.edge(0) } else { scale.x(*step).0 };
        let right = next.unwrap_or(scale.x(history.last_step()).0 + 40).max(left + 20);
        let form = Form::Rect {
            width: Length(right - left),
            height: Length(BAND * 10),
            corner: Length(40),
        };
        let mut parts = vec![Shape::new("part", "", Point::default(), form)];
        let words = Font::STRONG.fit(says, right - left - 140);
        if words == *says || words.chars().count() >= 5 {
            let at = Point::new(90, 143);
            parts.push(Shape::text("word", "", at, Anchor::Start, words));
        }
        let class = ["call done", "call", "call marked"][*span as usize];
        let key = format!("{}{place}", title.to_ascii_lowercase());
        shapes.push(Shape::new(key, class, Point::new(left, top), Form::Group { parts }));
    }
    let at = Point::new(scale.left() - 140, top + 142);
    shapes.push(Shape::text(title.to_ascii_lowercase(), "lab2", at, Anchor::End, lookup(title)));
}
