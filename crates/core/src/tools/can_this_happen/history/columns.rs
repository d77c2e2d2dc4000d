//! Reads calls that have no bars, as in `P2:      R(x)a  R(x)b`. Each one lasts from its first column to its last.

use super::row::{Call, Notation, Ruler, UNIT, client};
use super::surroundings::is_like_a_label;
use crate::scenario::pasted::plain;

/// The calls in a line, or `None` if it does not begin with a client and a call.
pub(super) fn read(line: u32, text: &str, ruler: Ruler) -> Option<Vec<Call<String>>> {
    let (name, rest) = text.split_once(':')?;
    let client = client(&plain(name))?;
    let before = &text[..text.len() - rest.len()];
    let mut column = before.chars().fold(0, |column, letter| ruler.advance(column, letter));
    let mut position = before.chars().count() as u32;

    let mut calls: Vec<Call<String>> = Vec::new();
    for piece in rest.split_inclusive(char::is_whitespace) {
        let word = plain(piece.trim_end());
        let advance =
            |text: &str| text.chars().fold(column, |at, letter| ruler.advance(at, letter));
        let end = Some(advance(piece.trim_end()) * UNIT);

        // A call may have spaces in it, as in `write(x, 1)` and `R(x) -> 1`.
        let is_open = |call: &Call<String>| {
            call.access.matches('(').count() > call.access.matches(')').count()
        };
        match calls.last_mut() {
            _ if word.is_empty() => {}
            Some(call) if is_open(call) || !is_like_a_label(&word) => {
                call.access = format!("{} {word}", call.access);
                call.end = end;
            }
            _ => calls.push(Call {
                client: client.clone(),
                access: word,
                start: (column + 1) * UNIT,
                end,
                notation: Notation::Bar,
                line,
                column: position + 1,
            }),
        }
        (column, position) = (advance(piece), position + piece.chars().count() as u32);
    }

    for call in &mut calls {
        call.access.truncate(call.access.trim_end_matches([',', ';']).len());
    }
    calls.first().is_some_and(|first| is_like_a_label(&first.access)).then_some(calls)
}
