//! Divides a document into pages. Browsers add no blank page for `break-before: right`, so only a known number of pages keeps two
//! students off one sheet of paper.
//!
//! Heights are in tenths of a line of `print.css`. They are estimates that hold for a font as wide as Verdana.

use super::{Document, Exercise, citation, described, html};
use crate::tools::practice::problem::{Figure, Problem, Side, Subquestion};

/// The height of a Letter page below a title of two lines, less 3% for the error of the estimates. A4 is taller.
const FIRST_PAGE: usize = 455;

/// The same below a running head.
const LATER_PAGE: usize = 478;

const LINE: usize = 10;
const HEADING_LINE: usize = 11;
const CHOICE_LINE: usize = 12;

/// The rule above a problem, with its margins.
const RULE: usize = 11;

/// A part that stands beside the figure.
const SHORT_PART: usize = 15;

/// The box that shows a message's fields.
const MESSAGE: usize = 37;

/// The characters in a line of an A4 page. Letter is wider.
const COLUMNS: usize = 88;

/// The characters that a choice's box and margins take.
const CHECKBOX: usize = 5;

/// The problems of each page.
pub(super) fn divide(mut rest: &[Exercise], document: Document) -> Vec<&[Exercise]> {
    let mut pages = Vec::new();
    while !rest.is_empty() {
        let room = if pages.is_empty() { FIRST_PAGE } else { LATER_PAGE };
        let mut used = 0;
        let fitting = rest.iter().take_while(|it| {
            used += height(it, document);
            used <= room
        });
        let (page, later) = rest.split_at(fitting.count().max(1));
        pages.push(page);
        rest = later;
    }
    pages
}

fn lines(characters: usize) -> usize {
    characters.div_ceil(COLUMNS)
}

fn paragraph(characters: usize) -> usize {
    LINE * lines(characters) + 3
}

/// The width of a bold text, in ordinary characters.
fn bold(text: &str) -> usize {
    text.len() * 8 / 7
}

fn height(Exercise { problem, link, .. }: &Exercise, document: Document) -> usize {
    let heading = RULE + HEADING_LINE * lines(problem.question.len() * 5 / 4);
    if document == Document::Questions {
        return heading + questions(problem);
    }

    // The allowance covers an item's indent and its punctuation, or the words before the link.
    let allowance = 16;
    let answer = |part: &Subquestion| {
        let texts = [&part.label, &part.verdict, &part.explanation, &citation(part)];
        paragraph(texts.iter().map(|text| text.len()).sum::<usize>() + allowance)
    };
    heading
        + problem.parts.iter().map(answer).sum::<usize>()
        + paragraph(problem.takeaway.len())
        + paragraph(link.len() + allowance)
}

fn questions(problem: &Problem) -> usize {
    let message = if problem.message.is_some() { MESSAGE } else { 0 };
    let figure = figure(&problem.figure) + message;
    let prompt = LINE * lines(bold(&problem.prompt));

    let body = if html::has_short_parts(problem) {
        figure.max(prompt + SHORT_PART * problem.parts.len())
    } else {
        let parts = problem.parts.iter().map(|own| part(own, problem.prompt.is_empty()));
        figure + prompt + parts.sum::<usize>()
    };
    paragraph(problem.assumptions.len()) + body
}

fn figure(figure: &Figure) -> usize {
    let (margins, table_row, log_row, row_of_sides) = (9, 12, 15, 33);
    let width =
        |side: &Side| side.nodes.iter().map(|node| described(node).len() + 2).sum::<usize>() + 6;

    margins
        + match figure {
            Figure::Logs { rows, .. } => log_row * rows.len() + table_row,
            Figure::Table { rows, .. } => table_row * (rows.len() + 1) + 2,
            Figure::Network { sides } => row_of_sides * lines(sides.iter().map(width).sum()),
            Figure::History { operations } => table_row * operations.len(),
        }
}

/// A label and the choices after it. A choice that does not fit moves to the next line as a whole.
fn part(part: &Subquestion, is_bold: bool) -> usize {
    let label = if is_bold { bold(&part.label) } else { part.label.len() };
    let (mut lines, mut used) = (1 + label / COLUMNS, label % COLUMNS);

    for choice in &part.choices {
        let width = choice.len() + CHECKBOX;
        if used + width > COLUMNS {
            (lines, used) = (lines + 1, 0);
        }
        used += width;
    }
    CHOICE_LINE * lines + 3
}
