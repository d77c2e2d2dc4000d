//! Splits a class list into lines, or into the rows and cells of a CSV file.

use super::name::{Listed, cleaned};
use csv::{ReaderBuilder, StringRecord};
use std::collections::BTreeSet;
use std::io::Cursor;
use std::iter;

/// The characters that can separate cells, in order of preference. The comma is last, because names contain commas too.
pub(super) const DELIMITERS: [u8; 3] = *b"\t;,";

/// A row of a table that is neither empty nor a comment.
pub(super) struct Row {
    /// The number of its first line.
    pub line: usize,
    /// Its text in the file.
    pub text: String,
    pub cells: StringRecord,
}

impl Row {
    /// A cell without its padding. It is empty if the row is too short.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).unwrap_or_default().trim()
    }

    /// The number of cells, up to the last one that is not empty.
    pub fn width(&self) -> usize {
        (0..self.cells.len()).rfind(|column| !self.cell(*column).is_empty()).map_or(0, |at| at + 1)
    }

    /// True if a quote is never closed, so that the row has swallowed the lines below it.
    pub fn has_open_quote(&self) -> bool {
        self.text.contains('\n') && self.text.matches('"').count() % 2 == 1
    }
}

/// Every line as one name, except for empty lines and for comments, which start with `#`.
pub(super) fn lines(file: &str, text: &str) -> impl Iterator<Item = Listed> {
    let is_name = |name: &str| !name.is_empty() && !name.starts_with('#');
    let lines = text.lines().zip(1..).filter(move |(line, _)| is_name(&cleaned(line)));
    lines.map(move |(line, number)| Listed { written: line.into(), at: format!("{file}:{number}") })
}

/// The rows of a text whose cells are separated by this delimiter.
pub(super) fn rows(text: &str, delimiter: u8) -> impl Iterator<Item = Row> + use<> {
    let source = Cursor::new(without_padding_before_quotes(text, delimiter));
    let mut reader = ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(source);
    let (mut start, mut line) = (0, 1);
    let all = iter::from_fn(move || {
        let mut cells = StringRecord::new();
        // Reading valid UTF-8 from memory cannot fail.
        reader.read_record(&mut cells).ok().filter(|has_row| *has_row)?;
        let end = reader.position().byte() as usize;
        let read = &reader.get_ref().get_ref()[start..end];
        let empty_lines = read.len() - read.trim_start_matches('\n').len();
        let row = Row { line: line + empty_lines, text: read.trim_matches('\n').into(), cells };
        (start, line) = (end, line + read.matches('\n').count());
        Some(row)
    });

    let mut lengths = BTreeSet::new();
    all.filter(move |row| {
        let has_all_columns = row.width() > 1 && lengths.contains(&row.cells.len());
        let is_comment = match row.cell(0).strip_prefix('#') {
            None => false,
            // A column of row numbers is often headed "#".
            Some("") => row.width() == 1,
            // Brightspace writes its IDs as `#001`.
            Some(rest) => rest.starts_with([' ', '#']) || !has_all_columns,
        };

        let is_kept = row.width() > 0 && !is_comment;
        lengths.extend(is_kept.then_some(row.cells.len()));
        is_kept
    })
}

/// A text in which a table that is drawn with strokes, as in Markdown, has tabs instead. Every line keeps its number.
pub(super) fn without_borders(text: &str) -> String {
    let is_border =
        |line: &str| line.contains("--") && line.chars().all(|sign| "-=+|: \t".contains(sign));
    let has_border = text.lines().any(|line| is_border(line) && line.contains(['|', '+']));

    let plain = |line: &str| {
        let inner = line.trim().strip_circumfix('|', '|');
        match inner.or((has_border && line.contains('|')).then_some(line)) {
            _ if is_border(line) => String::new(),
            Some(cells) => Vec::from_iter(cells.split('|').map(str::trim)).join("\t"),
            None => line.to_string(),
        }
    };
    Vec::from_iter(text.lines().map(plain)).join("\n") + "\n"
}

/// CSV treats a quote after a space as part of the cell, but people type `1, "Lovelace, Ada"`.
fn without_padding_before_quotes(text: &str, delimiter: u8) -> String {
    let mut pieces: Vec<&str> = text.split('"').collect();
    for outside in pieces.iter_mut().step_by(2) {
        let trimmed = outside.trim_end_matches(' ');
        if trimmed.is_empty() || trimmed.ends_with(['\n', char::from(delimiter)]) {
            *outside = trimmed;
        }
    }
    pieces.join("\"")
}
