//! A worksheet as Markdown. Figures are drawn in code blocks and lines are wrapped, so that it needs no renderer.

use super::{Document, Exercise, StudentSheet, citation, described, spans};
use crate::tools::practice::problem::{Figure, LogRow, Operation, Problem};

const WIDTH: usize = 80;

pub(super) fn document(sheet: &StudentSheet, document: Document) -> String {
    let mut text =
        format!("# {}\n\n{}\n", escaped(&sheet.title(document)), sheet.subtitle(document));
    for (exercise, number) in sheet.problems.iter().zip(1..) {
        text += &format!("\n## {number}. {}\n\n", exercise.problem.question);
        text += &match document {
            Document::Questions => questions(&exercise.problem),
            Document::Key => key(exercise),
        };
    }
    text
}

/// Escapes the characters that Markdown would interpret in a student's name.
fn escaped(title: &str) -> String {
    let escape =
        |letter: char| "\\`*_[]<>#&".contains(letter).then_some('\\').into_iter().chain([letter]);
    title.chars().flat_map(escape).collect()
}

/// Wraps a paragraph. Its first line starts with `marker`, and the others are indented to match.
fn wrapped(marker: &str, paragraph: &str) -> String {
    let (mut text, mut column) = (marker.to_string(), marker.len());
    for (word, at) in paragraph.split(' ').zip(0..) {
        let length = word.chars().count();
        // At the start of a line, a number or a sign could begin a list or a quotation.
        if at > 0
            && column + length >= WIDTH
            && word.starts_with(|it: char| it.is_alphabetic() || it == '(')
        {
            text += &format!("\n{}", " ".repeat(marker.len()));
            column = marker.len();
        } else if at > 0 {
            text.push(' ');
            column += 1;
        }
        text += word;
        column += length;
    }
    text + "\n"
}

fn questions(problem: &Problem) -> String {
    let mut lines = figure(&problem.figure);
    if let Some(message) = &problem.message {
        lines.extend([String::new(), message.title.clone()]);
        lines.extend(message.fields.iter().map(|(name, value)| format!("  {name} = {value}")));
    }
    let lines: Vec<&str> = lines.iter().map(|line| line.trim_end()).collect();
    let mut text =
        format!("{}\n```text\n{}\n```\n\n", wrapped("", &problem.assumptions), lines.join("\n"));
    if !problem.prompt.is_empty() {
        text += &format!("{}\n\n", problem.prompt);
    }
    let widest = problem.parts.iter().map(|part| part.label.chars().count()).max().unwrap_or(0);
    let boxes = |choices: &[String]| choices.iter().map(|it| format!("☐ {it}")).collect::<Vec<_>>();
    let one_line = |choices: &[String]| boxes(choices).join("   ");
    let is_short =
        problem.parts.iter().all(|it| widest + one_line(&it.choices).chars().count() < 60);
    for part in &problem.parts {
        if is_short {
            text += &format!("- {:widest$}   {}\n", part.label, one_line(&part.choices));
        } else if one_line(&part.choices).chars().count() + 4 <= WIDTH {
            text += &format!("{}  - {}\n", wrapped("- ", &part.label), one_line(&part.choices));
        } else {
            text += &wrapped("- ", &part.label);
            text.extend(boxes(&part.choices).iter().map(|choice| wrapped("  - ", choice)));
        }
    }
    text
}

fn key(exercise: &Exercise) -> String {
    let Exercise { problem, link, .. } = exercise;
    let mut text = String::new();
    for part in &problem.parts {
        let label =
            if problem.prompt.is_empty() { part.label.clone() } else { format!("{}:", part.label) };
        let answer =
            format!("{label} **{}.** {} ({})", part.verdict, part.explanation, citation(part));
        text += &wrapped("- ", &answer);
    }
    format!("{text}\n{}\nIn the web app: `{link}`\n", wrapped("", &problem.takeaway))
}

fn figure(figure: &Figure) -> Vec<String> {
    match figure {
        Figure::Logs { rows, indexed } => logs(rows, *indexed),
        Figure::Table { columns, rows } => {
            aligned([columns].into_iter().chain(rows).cloned().collect())
        }
        Figure::Network { sides } => {
            let nodes = |nodes: &[_]| nodes.iter().map(described).collect::<Vec<_>>().join(", ");
            aligned(
                sides
                    .iter()
                    .map(|side| vec![format!("{}:", side.label), nodes(&side.nodes)])
                    .collect(),
            )
        }
        Figure::History { operations } => history(operations),
    }
}

/// Pads the cells of a table so that its columns line up.
fn aligned(rows: Vec<Vec<String>>) -> Vec<String> {
    let width = |column: usize| {
        rows.iter().filter_map(|row| Some(row.get(column)?.chars().count())).max().unwrap_or(0)
    };
    let padded = |(column, cell): (usize, &String)| format!("{cell:0$}  ", width(column));
    rows.iter().map(|row| row.iter().enumerate().map(padded).collect()).collect()
}

fn logs(rows: &[LogRow], indexed: bool) -> Vec<String> {
    let longest = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let mut table = Vec::new();
    if indexed {
        table.push(
            ["index".to_string()]
                .into_iter()
                .chain((1..=longest).map(|it| format!(" {it}")))
                .collect(),
        );
    }
    for LogRow { label, cells, note } in rows {
        let cell = |at: usize| match cells.get(at) {
            Some(Some(cell)) => format!("[{}]", cell.text),
            Some(None) => " _".to_string(),
            None => String::new(),
        };
        table.push(
            [label.clone()]
                .into_iter()
                .chain((0..longest).map(cell))
                .chain([note.clone()])
                .collect(),
        );
    }
    aligned(table)
}

fn history(operations: &[Operation]) -> Vec<String> {
    const COLUMN: usize = 3;
    let line = |(operation, (start, end)): (&Operation, (usize, usize))| {
        let tip = if operation.end.is_some() { '|' } else { '>' };
        let line = "-".repeat(((end - start) * COLUMN).saturating_sub(1));
        let bar = format!("{}|{line}{tip}", " ".repeat(start * COLUMN));
        vec![operation.client.clone(), bar, operation.label.clone()]
    };
    aligned(operations.iter().zip(spans(operations).0).map(line).collect())
}
