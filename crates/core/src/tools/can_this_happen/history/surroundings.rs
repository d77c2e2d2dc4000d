//! Tells the calls of a pasted history from its headings, questions, time axes and table borders.

use super::columns;
use super::operation::{Access, Values};
use super::row::{self, Call, Ruler};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::pasted::{plain, table_row, without_marker};
use crate::scenario::spelling::history::{JEPSEN, is_line};

const NOT_JEPSEN: &str = "this is a history in Jepsen's format: write each call with its start and end instead, as in `c1: Wx1 0 5` and `c2: Rx1 3 8`";

const NOT_A_DURATION: &str = "a call's second number is the time of its end, not its duration: add the start to each duration, and remove this heading";

const NO_UNITS: &str = "a time cannot have a unit: write only the numbers, all in the same unit, as in `| c1 | Wx1 | 0 | 5 |`";

/// The words that a time axis can have.
const AXIS: [&str; 7] = ["time", "real", "t", "ms", "s", "sec", "seconds"];

/// The calls in a line. There are none if it is not even like a call, because a mistyped call must never be skipped.
pub(super) fn calls(line: u32, text: &str, ruler: Ruler) -> Result<Vec<Call<String>>, Diagnostic> {
    if text.contains(JEPSEN) {
        return Err(Diagnostic::at(0, NOT_JEPSEN));
    }

    let text = without_marker(text);
    let read = row::read(line, &text, ruler);
    let has_meaning = |call: &Call<String>| Access::parse(&call.access, Values::Short).is_some();
    if read.as_ref().is_ok_and(|calls| calls.iter().all(has_meaning)) {
        return read;
    }

    let plain = plain(&text);
    if read.is_err()
        && !plain.contains('|')
        && let Some(calls) =
            columns::read(line, &text, ruler).filter(|it| it.iter().all(has_meaning))
    {
        return Ok(calls);
    }
    if is_axis(&plain) {
        return Ok(Vec::new());
    }
    match table_row(&plain) {
        Some(row) if row::split_times(&row).is_some() && !plain.contains("|-") => {
            row::read(line, &row, ruler)
        }
        Some(row) if has_units(&row) => Err(Diagnostic::at(0, NO_UNITS)),
        _ if resembles_call(&plain) => read,
        _ if plain.to_lowercase().contains("duration") => Err(Diagnostic::at(0, NOT_A_DURATION)),
        _ => Ok(Vec::new()),
    }
}

/// True for a row of a table that ends with times such as `0 ms` and `5 ms`.
fn has_units(row: &str) -> bool {
    let bare = ["ms", "µs", "us", "sec", "s"]
        .iter()
        .fold(row.to_string(), |row, unit| row.replace(unit, ""));
    row::split_times(&bare).is_some() && row::split_times(row).is_none()
}

/// True for a line such as `0----5----10`, `time --->` or `+---+---+`.
pub(super) fn is_axis(text: &str) -> bool {
    let lowercase = text.to_lowercase();
    lowercase.split(|it: char| !it.is_alphabetic()).all(|it| it.is_empty() || AXIS.contains(&it))
}

pub(super) fn resembles_call(text: &str) -> bool {
    let has_bar = ["|-", "-|", "[-", "-]"].iter().any(|it| text.contains(it))
        || text.split_once(':').is_some_and(|(_, rest)| rest.trim_start().starts_with('|'));
    let has_times = row::split_times(text).is_some()
        && (text.contains([':', ',']) || text.split_whitespace().count() > 3);
    let mut words = text.split(|it: char| it.is_whitespace() || "|-:,;.\"".contains(it));

    has_bar || has_times || text.contains(['=', '←']) || is_line(text) || words.any(is_like_a_label)
}

/// True for a word such as `Wx1`, `Rx?` or `put(x`, but not for one such as "was" or "What".
pub(super) fn is_like_a_label(word: &str) -> bool {
    let mut letters = word.chars();
    let (first, second) = (letters.next().unwrap_or(' '), letters.next().unwrap_or(' '));
    let is_short = "RWArwa".contains(first) && word.contains(char::is_numeric)
        || "RW".contains(first) && "xyzXYZ".contains(second)
        || first == 'A' && word.len() == 2 && !["As", "An", "At"].contains(&word);
    is_short || first.is_alphabetic() && word.contains(['(', '[']) && !word.ends_with("(s)")
}
