//! A worksheet as a single HTML file for printing. It needs no script, font or color.

use super::{Document, Exercise, STYLE, StudentSheet, citation, described, pages, spans};
use crate::text::escaped;
use crate::tools::practice::problem::{Figure, LogRow, Operation, Problem, Side, Subquestion};

/// An element with text in it. `tag` may include attributes.
fn element(tag: &str, text: &str) -> String {
    format!("<{tag}>{}</{}>", escaped(text), tag.split(' ').next().unwrap_or_default())
}

pub(super) fn page(title: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n{}\n\
         <style>\n{STYLE}</style>\n</head>\n<body class=\"worksheets\">\n<main>\n{body}</main>\n</body>\n</html>\n",
        element("title", title)
    )
}

/// A document with its title on every page. Unless it is the last, it has an even number of pages.
pub(super) fn document(sheet: &StudentSheet, document: Document, is_last: bool) -> String {
    let title = sheet.title(document);
    let pages = pages::divide(&sheet.problems, document);
    let running_head = |place: &str| element("p class=\"running\"", &format!("{title} · {place}"));

    let mut text = String::new();
    let mut numbers = 1..;
    for (page, problems) in (1..).zip(&pages) {
        text += "<div class=\"leaf\">";
        text += &match page {
            1 => element("h1", &title) + &element("p", &sheet.subtitle(document)),
            _ => running_head(&format!("page {page} of {}", pages.len())),
        };
        for (exercise, number) in problems.iter().zip(&mut numbers) {
            let heading = element("h2", &format!("{number}. {}", exercise.problem.question));
            let body = match document {
                Document::Questions => questions(&exercise.problem),
                Document::Key => key(exercise),
            };
            text += &format!("\n<section>{heading}\n{body}</section>");
        }
        text += "</div>\n";
    }

    if pages.len() % 2 == 1 && !is_last {
        text += &format!("<div class=\"leaf\">{}</div>\n", running_head("space for notes"));
    }
    format!("<article>\n{text}</article>\n")
}

/// True if each part fits on one line, next to the figure.
pub(super) fn has_short_parts(problem: &Problem) -> bool {
    problem.parts.iter().all(|it| it.label.len() + it.choices.concat().len() < 36)
}

fn questions(problem: &Problem) -> String {
    let mut figure = figure(&problem.figure);
    if let Some(message) = &problem.message {
        let fields = message
            .fields
            .iter()
            .map(|(name, value)| element("span", &format!("{name} = {value}")));
        let (title, fields) = (element("b", &message.title), fields.collect::<Vec<_>>().join(" "));
        figure += &format!("<p class=\"message\">{title} {fields}</p>");
    }
    let prompt =
        if problem.prompt.is_empty() { String::new() } else { element("b", &problem.prompt) };
    let part = |part: &Subquestion| {
        let choices: Vec<String> =
            part.choices.iter().map(|it| element("span class=\"choice\"", it)).collect();
        format!("<dt>{}</dt><dd>{}</dd>\n", escaped(&part.label), choices.join(" "))
    };

    format!(
        "{}\n<div class=\"{}\"><figure>{figure}</figure>\n<div>{prompt}<dl>\n{}</dl></div></div>",
        element("p", &problem.assumptions),
        if has_short_parts(problem) { "beside" } else { "below" },
        problem.parts.iter().map(part).collect::<String>()
    )
}

fn key(exercise: &Exercise) -> String {
    let Exercise { problem, link, .. } = exercise;
    let colon = if problem.prompt.is_empty() { "" } else { ":" };
    let answer = |part: &Subquestion| {
        format!(
            "<li>{}{colon} {} {} {}</li>\n",
            escaped(&part.label),
            element("b", &format!("{}.", part.verdict)),
            escaped(&part.explanation),
            element("small", &format!("({})", citation(part)))
        )
    };
    let link = match link.starts_with('#') {
        true => element("code", link),
        false => element(&format!("a href=\"{}\"", escaped(link)), link),
    };
    let answers: String = problem.parts.iter().map(answer).collect();
    format!(
        "<ul>\n{answers}</ul>{}<p><small>In the web app: {link}</small></p>",
        element("p", &problem.takeaway)
    )
}

fn table(class: &str, rows: impl Iterator<Item = String>) -> String {
    format!(
        "<table class=\"{class}\">\n{}</table>",
        rows.map(|row| format!("<tr>{row}</tr>\n")).collect::<String>()
    )
}

fn figure(figure: &Figure) -> String {
    match figure {
        Figure::Logs { rows, indexed } => logs(rows, *indexed),
        Figure::Table { columns, rows } => {
            let cells = |tag: &str, cells: &[String]| {
                cells.iter().map(|it| element(tag, it)).collect::<String>()
            };
            table(
                "plain",
                [cells("th", columns)].into_iter().chain(rows.iter().map(|row| cells("td", row))),
            )
        }
        Figure::Network { sides } => {
            let side = |side: &Side| {
                let nodes: Vec<String> = side.nodes.iter().map(described).collect();
                format!(
                    "<p class=\"side\">{} {}</p>",
                    element("b", &side.label),
                    escaped(&nodes.join(", "))
                )
            };
            sides.iter().map(side).collect()
        }
        Figure::History { operations } => history(operations),
    }
}

fn logs(rows: &[LogRow], indexed: bool) -> String {
    let longest = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let indexes = (1..=longest).map(|index| element("th", &index.to_string()));
    let head = indexed.then(|| element("th", "index") + &indexes.collect::<String>());
    let row = |row: &LogRow| {
        let cell = |at: usize| match row.cells.get(at) {
            Some(Some(cell)) => element("td class=\"entry\"", &cell.text),
            _ => element("td", ""),
        };
        let cells: String = (0..longest).map(cell).collect();
        element("th scope=\"row\"", &row.label) + &cells + &element("td class=\"note\"", &row.note)
    };
    table("logs", head.into_iter().chain(rows.iter().map(row)))
}

fn history(operations: &[Operation]) -> String {
    let (spans, columns) = spans(operations);
    let row = |(operation, (start, end)): (&Operation, (usize, usize))| {
        let class = if operation.end.is_some() { "bar" } else { "bar open" };
        let length = (end - start).max(1);
        format!(
            "{}{}<td colspan=\"{length}\"><div class=\"{class}\"></div></td>{}{}",
            element("th scope=\"row\"", &operation.client),
            "<td></td>".repeat(start),
            "<td></td>".repeat(columns.saturating_sub(start + length)),
            element("td class=\"note\"", &operation.label)
        )
    };
    table("history", operations.iter().zip(spans).map(row))
}
