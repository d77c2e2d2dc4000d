//! Draws a headline in which each node's name looks like that node. The names remain text.

use quorarium_core::render::plain::{Mention, mentions};
use quorarium_core::session::plain_contents::NodeMark;
use std::ops::Range;
use yew::prelude::*;

/// The most letters that stand inside a shape. A longer name follows its shape.
const LETTERS_INSIDE: usize = 2;

pub fn with_marks(text: &str, marks: &[NodeMark]) -> Html {
    piece(text, 0..text.len(), &mentions(text, marks))
}

/// A range of a text, with those of the mentions that lie within it.
pub fn piece(text: &str, Range { mut start, end }: Range<usize>, mentions: &[Mention]) -> Html {
    let mut parts = Vec::new();
    for Mention { range, mark, .. } in mentions {
        if start <= range.start && range.end <= end {
            let is_long = mark.name.chars().count() > LETTERS_INSIDE;
            let class = format!("node-name {}{}", mark.class, if is_long { " long" } else { "" });
            parts.push(
                html! { <>{ &text[start..range.start] }<span {class}>{ &mark.name }</span></> },
            );
            start = range.end;
        }
    }
    html! { <>{ for parts }{ &text[start..end] }</> }
}
