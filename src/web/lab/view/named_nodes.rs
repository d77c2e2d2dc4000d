//! Draws a headline in which each node's name looks like that node. The names remain text.

use quorarium_core::picture::layouts::plain::{Mention, mentions};
use quorarium_core::picture::shown::contents::NodeMark;
use std::ops::Range;
use yew::prelude::*;

/// The most letters that stand inside a shape. A longer name follows its shape.
const LETTERS_INSIDE: usize = 2;

/// The punctuation that belongs to the following word, and to the preceding one.
const OPENING: [char; 6] = ['(', '“', '„', '¿', '¡', '（'];
const CLOSING: [char; 16] =
    ['.', ',', ':', ';', '?', '!', ')', '”', '。', '，', '、', '：', '；', '？', '！', '）'];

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

            // A line may break on either side of a shape, which would leave its punctuation alone.
            let before = text[start..range.start].trim_end_matches(OPENING);
            let after = text[range.end..end].trim_start_matches(CLOSING);
            let (first, last) = (start + before.len(), end - after.len());
            parts.push(html! {
                <>
                    { before }
                    <span class="unbroken">{ &text[first..range.start] }<span {class}>{ &mark.name }</span>{ &text[range.end..last] }</span>
                </>
            });
            start = last;
        }
    }
    html! { <>{ for parts }{ &text[start..end] }</> }
}
