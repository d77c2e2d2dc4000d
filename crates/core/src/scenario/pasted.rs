//! What surrounds the data in pasted text: list markers, the borders of a table, and the heading above logs.

use super::parse::{first_word, parse_line};
use super::statement::Statement;
use crate::text::{is_invisible, plain_letter, plain_stroke};

/// The words of a heading above logs.
pub(crate) const HEADINGS: [&str; 13] = [
    "index", "indexes", "indices", "idx", "log", "logs", "slot", "slots", "position", "entry",
    "entries", "server", "node",
];

/// A text with ordinary letters, dashes and strokes, and without invisible characters.
pub(crate) fn plain(text: &str) -> String {
    text.chars().filter(|it| !is_invisible(*it)).map(plain_stroke).map(plain_letter).collect()
}

/// A line with spaces in place of its list marker, so that the rest stays in its columns.
pub(crate) fn without_marker(line: &str) -> String {
    let (marker, rest) = line.trim_start().split_once(char::is_whitespace).unwrap_or_default();
    let label = marker.strip_suffix(['.', ')']).map(|it| it.trim_start_matches('('));
    let is_marker = match label {
        Some(label) => label.parse::<u8>().is_ok() || label.chars().count() == 1,
        None => matches!(&*plain(marker), "-" | "*" | "+" | ">" | "•" | "◦" | "▪" | "·"),
    };

    // In `(a) 1 1 4`, the marker is the name of a node.
    if is_marker && rest.trim_start().starts_with(|it: char| it.is_alphabetic() || it == '|') {
        line.replacen(marker, &" ".repeat(marker.chars().count()), 1)
    } else {
        line.to_string()
    }
}

/// A row of a table as `FIRST: SECOND THIRD`. An empty cell before a filled one becomes `-`, because it is a hole.
pub(crate) fn table_row(line: &str) -> Option<String> {
    let line = plain(line);
    let (first, rest) = line.trim().strip_prefix('|').unwrap_or(&line).split_once('|')?;
    let rest = rest.trim_end_matches(|it: char| it == '|' || it.is_whitespace());
    let cells = rest.split('|').map(str::trim);
    let cells: Vec<&str> = cells.map(|it| if it.is_empty() { "-" } else { it }).collect();

    let name = first.trim().trim_matches('*').trim_end_matches(':');
    Some(format!("{name}: {}", if rest.is_empty() { String::new() } else { cells.join(" ") }))
}

/// A line without its list marker and its table borders.
pub(crate) fn bare(line: &str) -> String {
    let line = without_marker(&plain(line));
    table_row(&line).unwrap_or(line)
}

fn is_border(line: &str) -> bool {
    let is_drawn =
        |it: char| it.is_whitespace() || matches!(it, '-' | '=' | '+' | '|' | ':' | '─'..='╿');
    let line = plain(line);
    line.chars().all(is_drawn)
        && ["---", "==", "═", "+-", "-+", "|-"].iter().any(|it| line.contains(it))
}

/// A line above or between pasted logs that holds no state.
pub(crate) struct Skipped {
    /// Its number in the text, from 1.
    pub line: u32,
    /// The first number of a row of indexes.
    pub first_index: Option<u64>,
}

/// The borders of a table of logs, and its headings. `is_named` recognizes a row that names its node. Without such rows,
/// `1 2 3` is a log like any other.
pub(crate) fn around_logs(text: &str, is_named: &dyn Fn(&str) -> bool) -> Vec<Skipped> {
    let (mut skipped, mut waiting) = (Vec::new(), Vec::new());
    let mut previous = String::new();

    for (line, text) in (1..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        let bare = bare(text);
        match heading(&bare, line) {
            _ if is_border(text) => {
                let list = if is_named(&previous) { &mut skipped } else { &mut waiting };
                list.push(Skipped { line, first_index: None });
            }
            Some(heading) if !is_named(&previous) => waiting.push(heading),
            _ => {
                if !waiting.is_empty() && is_named(&bare) {
                    skipped.append(&mut waiting);
                }
                waiting.clear();
                previous = bare;
            }
        }
    }
    skipped
}

/// The same in a scenario, where a node may be called `index`.
pub(crate) fn around_given(text: &str) -> Vec<Skipped> {
    let is_heading = |word: &str| HEADINGS.contains(&&*word.to_lowercase());
    let mut clusters =
        text.lines().filter(|it| matches!(&*first_word(it).0, "cluster" | "compare"));
    if clusters.any(|line| line.split([' ', ',', '=']).any(is_heading)) {
        return Vec::new();
    }
    around_logs(text, &is_given)
}

pub(super) fn is_given(line: &str) -> bool {
    matches!(parse_line(line).as_deref(), Ok([Statement::Given { .. }, ..]))
}

/// Reads a line such as `Logs:`, `1 2 3` or `index: 10 11 12`.
fn heading(text: &str, line: u32) -> Option<Skipped> {
    let lowercase = text.to_lowercase();
    let mut words =
        lowercase.split([' ', '\t', '\u{a0}', ',']).filter(|it| !it.is_empty()).peekable();
    let is_label = |word: &&str| *word == ":" || HEADINGS.contains(&word.trim_end_matches(':'));
    while words.next_if(is_label).is_some() {}

    let indexes: Vec<u64> = words.map(|it| it.parse().ok()).collect::<Option<_>>()?;
    let counts_upward =
        indexes.array_windows().all(|[one, next]| one.checked_add(1) == Some(*next));
    counts_upward.then(|| Skipped { line, first_index: indexes.first().copied() })
}

impl Skipped {
    /// What is wrong with a row of indexes that does not start at 1.
    pub fn misreading(&self) -> Option<String> {
        let first = self.first_index.filter(|it| *it != 1)?;
        Some(format!(
            "every log starts at index 1, so this row's index {first} would be index 1: add the earlier entries to the logs, or remove this row"
        ))
    }
}
