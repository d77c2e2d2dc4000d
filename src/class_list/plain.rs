//! Reads a list that has one name on each line.

use super::heading::{Heading, is_preview, is_total, key};
use super::name::{Listed, cleaned, is_data, normalized};
use super::{CHOOSE, Warn};
use std::collections::BTreeSet;

/// The words of a title or of another column's heading, in the form that [`key`] returns.
const TITLE_WORDS: [&str; 9] =
    ["email", "id", "username", "class", "list", "roster", "course", "section", "students"];

/// The lines without their list markers, and without those that sum up the class.
pub(super) fn students(mut listed: Vec<Listed>, warn: Warn) -> Vec<Listed> {
    let is_canvas = listed.iter().any(|line| key(&line.written) == "pointspossible");
    listed.retain(|Listed { written, at }| {
        let is_skipped = is_total(written) || is_canvas && is_preview(written);
        if is_skipped {
            let text = normalized(written);
            warn(format!("{at}: warning: \"{text}\" is skipped, because it is not a student"));
        }
        !is_skipped
    });

    // A marker stays if it is all that tells two students apart.
    let spelling = |written: &str| cleaned(written).to_lowercase();
    let mut taken = BTreeSet::from_iter(listed.iter().map(|line| spelling(&line.written)));
    for line in &mut listed {
        if let Some(name) = after_marker(&line.written).filter(|name| taken.insert(spelling(name)))
        {
            line.written = name.to_string();
        }
    }
    listed
}

/// The text after a number such as `12.` or a bullet. A letter is no marker, because `A.` is an initial.
fn after_marker(line: &str) -> Option<&str> {
    let (marker, rest) = line.trim().split_once(char::is_whitespace)?;
    let number = marker.trim_start_matches('(').strip_suffix(['.', ')']);
    let is_marker = number.is_some_and(|digits| digits.parse::<u16>().is_ok())
        || ["-", "–", "*", "+", "•", "◦", "▪", "·"].contains(&marker);
    (is_marker && rest.contains(char::is_alphabetic)).then_some(rest)
}

/// Warns about a line that is taken as a name, but looks like a header or a title.
pub(super) fn warn_about_header(listed: &[Listed], warn: Warn) {
    let is_heading = |text: &str| Heading::of(text).is_some();
    let with_data = listed.iter().filter(|line| is_data(&line.written)).count();
    let is_title = |text: &str| {
        text.split(',').any(is_heading)
            || text.split(' ').any(|word| TITLE_WORDS.contains(&&*key(word)))
            || text.trim_end().ends_with(':')
            || is_data(text) && with_data == 1 && listed.len() > 1
    };

    let first = listed.first().filter(|line| is_title(&line.written));
    let header = first.or_else(|| listed.iter().find(|line| is_heading(&line.written)));
    if let Some(Listed { written, at }) = header {
        warn(format!(
            "{at}: warning: \"{}\" may be a header, but it is taken as a name: start a line with # to skip it, or {CHOOSE}",
            normalized(written)
        ));
    }
}
