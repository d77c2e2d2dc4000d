//! A problem without its answers, as a standalone picture or as plain text.

use super::drawing::{describe, draw};
use super::problem::{Message, Problem, Subquestion};
use crate::assets::live::style_sheets;
use crate::picture::stills::flow::{BODY, Flow, STRONG};

const STYLE: &str = style_sheets!("practice-pictures.css");

/// Draws the question, the figure and the choices. `style` is a sheet from
/// [`stylesheet`](crate::picture::markup::stylesheet::stylesheet).
pub fn picture(problem: &Problem, width: u32, style: &str) -> String {
    let mut flow = Flow::still(&problem.question, &problem.assumptions, width);
    flow.height += 20;
    let mut figure = Flow::new(flow.width);
    draw(&mut figure, &problem.figure);
    flow.picture("drawing", 0, figure.pen.0, figure.height);
    if let Some(message) = &problem.message {
        flow.height += 8;
        flow.text(STRONG, &message.title);
        flow.text(BODY, &fields(message));
    }
    flow.height += 12;
    flow.text(STRONG, &problem.prompt);
    problem.parts.iter().for_each(|part| flow.text(BODY, &choices(part)));
    flow.finish("", &problem.question, style, STYLE)
}

/// The same content as plain text.
pub fn text(problem: &Problem) -> String {
    let parts = problem.parts.iter().map(choices);
    let parts: Vec<String> = [problem.prompt.clone()].into_iter().chain(parts).collect();
    let paragraphs = [
        Some(format!("{}\n{}", problem.question, problem.assumptions)),
        Some(describe(&problem.figure)),
        problem.message.as_ref().map(|it| format!("{}\n{}", it.title, fields(it))),
        Some(parts.join("\n")),
    ];
    paragraphs.iter().flatten().map(|it| it.trim()).collect::<Vec<_>>().join("\n\n") + "\n"
}

fn fields(message: &Message) -> String {
    let fields = message.fields.iter().map(|(name, value)| format!("{name} = {value}"));
    fields.collect::<Vec<_>>().join(", ")
}

fn choices(part: &Subquestion) -> String {
    let colon = if part.label.ends_with('?') { "" } else { ":" };
    format!("{}{colon} {}", part.label, part.choices.join(" / "))
}
