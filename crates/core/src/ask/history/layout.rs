//! Recognizes a drawing whose columns were probably changed when it was copied.

use super::document::Document;
use super::row::Notation;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::pasted::plain;

const LOST_SPACES: &str = "no line has two spaces in a row, so copying may have lost the spaces that place the bars, as it often does from a PDF: compare the bars with the original";
const LOST_INDENTS: &str = "every line begins with a bar in the first column, so copying may have lost the spaces before the bars: compare the bars with the original";
const LOST_FIRST_INDENT: &str = "only this line is not indented, so copying may have lost its indent and moved its bars: compare the bars with the original";
const WRAPPED: &str = "this line has no name, and its bars begin below the names of other lines, so it may have been wrapped or have lost its indent: compare the bars with the original";

/// A line with bars.
struct Row {
    line: u32,
    indent: usize,
    /// The column after the client's name, which is 0 if the line has no name.
    name_end: usize,
    has_gap: bool,
}

pub(super) fn warning(document: &Document, text: &str) -> Option<Diagnostic> {
    let has_bars =
        |line: u32| document.requests().any(|it| it.line == line && it.notation == Notation::Bar);
    let lines = (1..).zip(text.lines()).filter(|(line, _)| has_bars(*line));
    let rows: Vec<Row> = lines.map(|(line, text)| Row::new(line, text)).collect();
    let [first, others @ ..] = &rows[..] else { return None };
    let second = others.first()?;

    let is_indented_alike = others.iter().all(|it| it.name_end > 0 && it.indent > 0);
    // Names that are aligned at their ends have different indents on purpose.
    let is_aligned = first.name_end == second.name_end;
    let least_name = rows.iter().map(|it| it.name_end).filter(|end| *end > 0).min().unwrap_or(0);

    let (line, message) = if rows.iter().all(|it| !it.has_gap) {
        (first.line, LOST_SPACES)
    } else if rows.iter().all(|it| it.name_end == 0 && it.indent == 0) {
        (first.line, LOST_INDENTS)
    } else if first.indent == 0 && first.name_end > 0 && is_indented_alike && !is_aligned {
        (first.line, LOST_FIRST_INDENT)
    } else {
        (rows.iter().find(|it| it.name_end == 0 && it.indent < least_name)?.line, WRAPPED)
    };
    Some(Diagnostic::of_line(line, message).into_warning())
}

impl Row {
    fn new(line: u32, text: &str) -> Row {
        let text = plain(text.split('#').next().unwrap_or_default().trim_end());
        let letters: Vec<char> = text.chars().collect();
        let name = text.split('|').next().unwrap_or_default().trim_end();
        let width = |it: &char| if *it == '\t' { 8 } else { 1 };

        Row {
            line,
            indent: letters.iter().take_while(|it| it.is_whitespace()).map(width).sum(),
            name_end: name.chars().count(),
            has_gap: text.contains('\t')
                || letters.windows(2).any(|it| it.iter().all(|it| it.is_whitespace())),
        }
    }
}
