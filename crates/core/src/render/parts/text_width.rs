//! Estimates the width of a text from its letters. A size is in percent of a card's title.

use super::node::shortened;

pub(in crate::render) fn width(text: &str, size: i32) -> i32 {
    text.chars().map(letter_width).sum::<i32>() * size / 100
}

/// The text, or as much of it as fits into this room.
pub(in crate::render) fn fitted(text: &str, size: i32, room: i32) -> String {
    let cuts = (2..=text.chars().count().min(60)).rev().map(|letters| shortened(text, letters));
    let mut forms = std::iter::once(text.to_string()).chain(cuts);
    forms.find(|form| width(form, size) <= room).unwrap_or_default()
}

/// The width of a letter of a title. It is an estimate, because pictures are the same in every
/// browser.
fn letter_width(letter: char) -> i32 {
    match letter {
        'i' | 'l' | 'j' | 'I' | ' ' | '.' | ',' | ':' | '·' => 38,
        'f' | 't' | 'r' | '1' | '/' | '-' => 55,
        'm' | 'w' | 'M' | 'W' | '←' | '…' | '\u{2e80}'.. => 126,
        'A'..='Z' => 94,
        _ => 80,
    }
}
