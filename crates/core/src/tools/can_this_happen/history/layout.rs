//! Recognizes a drawing whose columns were probably changed when it was copied.

use super::document::Document;
use super::row::Notation;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::pasted::plain;

const LOST_SPACES: &str = "no line has two spaces in a row, so copying may have lost the spaces that place the bars, as it often does from a PDF: compare the bars with the original";
const LOST_INDENTS: &str = "every line begins with a bar in the first column, so copying may have lost the spaces before the bars: compare the bars with the original";
const LOST_FIRST_INDENT: &str = "only this line is not indented, so copying may have lost its indent and moved its bars: compare the bars with the original";
const WRAPPED: &str = "this line has no name, and its bars begin below the names of other lines, so it may have been wrapped or have lost its indent: compare the bars with the original";

const NO_COLUMNS: &str = "the calls have no bars and no times, and no spaces place them in columns: restore the spaces, which copying may have lost, or add the times, as in `c1: Wx1 0 5`";

/// A line with bars.
struct Row {
    line: u32,
    indent: usize,
    /// The column after the client's name, which is 0 if the line has no name.
    name_end: usize,
    has_strokes: bool,
    has_gap: bool,
}

fn rows(document: &Document, text: &str) -> Vec<Row> {
    let has_bars =
        |line: u32| document.requests().any(|it| it.line == line && it.notation == Notation::Bar);
    let lines = (1..).zip(text.lines()).filter(|(line, _)| has_bars(*line));
    lines.map(|(line, text)| Row::new(line, text)).collect()
}

/// Rejects several lines of calls that nothing places in time. They could as well be a list of calls in their order.
pub(super) fn check(document: &Document, text: &str) -> Result<(), Diagnostic> {
    let rows = rows(document, text);
    if rows.len() > 1 && rows.iter().all(|it| !it.has_strokes && !it.has_gap) {
        return Err(Diagnostic::of_line(rows[0].line, NO_COLUMNS));
    }
    Ok(())
}

pub(super) fn warning(document: &Document, text: &str) -> Option<Diagnostic> {
    let rows = rows(document, text);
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
        let has_strokes = text.contains('|');
        let name =
            text.split(if has_strokes { '|' } else { ':' }).next().unwrap_or_default().trim_end();
        let width = |it: &char| if *it == '\t' { 8 } else { 1 };

        Row {
            line,
            indent: letters.iter().take_while(|it| it.is_whitespace()).map(width).sum(),
            name_end: name.chars().count(),
            has_strokes,
            has_gap: text.contains('\t')
                || letters.windows(2).any(|it| it.iter().all(|it| it.is_whitespace())),
        }
    }
}
