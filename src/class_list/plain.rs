//! Reads a list that has one name on each line.

use super::heading::{Heading, is_preview, is_total, key};
use super::name::{Listed, cleaned, normalized};
use super::{CHOOSE, SKIP, Warn, strays};

/// The words of a title or of another column's heading, in the form that [`key`] returns.
const TITLE_WORDS: [&str; 10] =
    ["email", "id", "username", "class", "list", "roster", "course", "section", "students", "name"];

/// The lines without their list markers, and without those that sum up the class.
pub(super) fn students(mut listed: Vec<Listed>, warn: Warn) -> Result<Vec<Listed>, String> {
    let is_canvas = listed.iter().any(|line| key(&line.written) == "pointspossible");
    listed.retain(|Listed { written, at }| {
        let is_skipped = is_total(written) || is_canvas && is_preview(written);
        if is_skipped {
            let text = normalized(written);
            warn(format!("{at}: warning: \"{text}\" is skipped, because it is not a student"));
        }
        !is_skipped
    });

    for line in &mut listed {
        if let Some(name) = after_marker(&line.written) {
            line.written = name.to_string();
        }
    }

    check_columns(&listed)?;
    check_headings(&listed)?;
    strays::check(&listed).map(|()| listed)
}

/// The text after a number such as `12.` or a bullet. A letter is no marker, because `A.` is an initial.
fn after_marker(line: &str) -> Option<&str> {
    let (marker, rest) = line.trim().split_once(char::is_whitespace)?;
    let number = marker.trim_start_matches('(').strip_suffix(['.', ')']);
    let is_marker = number.is_some_and(|digits| digits.parse::<u16>().is_ok())
        || ["-", "–", "*", "+", "•", "◦", "▪", "·"].contains(&marker);
    (is_marker && rest.contains(char::is_alphabetic)).then_some(rest)
}

/// Rejects a table without a known heading, because its other cells may hold grades.
fn check_columns(listed: &[Listed]) -> Result<(), String> {
    // "King, Martin Luther, Jr." has two commas, so a third cell counts only if most lines have one.
    let commas = |line: &&Listed| cleaned(&line.written).matches(',').count() > 1;
    let has_cells = 2 * listed.iter().filter(commas).count() > listed.len();
    let is_row = |line: &&Listed| line.written.trim().contains('\t') || has_cells && commas(line);

    match listed.iter().find(is_row) {
        Some(Listed { at, .. }) => Err(format!(
            "{at}: this looks like a table, but no column has a heading such as \"Name\": {CHOOSE}"
        )),
        None => Ok(()),
    }
}

/// Rejects a line that looks like a header or a title.
fn check_headings(listed: &[Listed]) -> Result<(), String> {
    let is_heading = |text: &str| Heading::of(text).is_some();
    let is_title = |text: &str| {
        text.split(',').any(is_heading)
            || text.split(' ').any(|word| TITLE_WORDS.contains(&&*key(word)))
    };

    let first = listed.first().filter(|line| is_title(&line.written));
    match first.or_else(|| listed.iter().find(|line| is_heading(&line.written))) {
        Some(Listed { written, at }) => Err(format!(
            "{at}: \"{}\" looks like a heading, and would get a sheet: {SKIP}, or {CHOOSE}",
            normalized(written)
        )),
        None => Ok(()),
    }
}
