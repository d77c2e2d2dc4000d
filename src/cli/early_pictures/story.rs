//! The column of a lesson's early picture: its first text, and its question or goal.

use quorarium_core::lesson::Block;
use quorarium_core::lesson::player::{Player, Question, ShownBlock};
use quorarium_core::lesson::prose::{Inline, LinkTarget, Prose, Text};
use quorarium_core::text::escaped;

/// `diagram` is the HTML of the part's diagram.
pub fn story(player: &Player, diagram: &str) -> String {
    let title = escaped(&player.lesson().parts[player.part()].title);
    let (mut words, mut card) = (String::new(), String::new());
    for shown in player.seen().iter() {
        let place = if matches!(shown, ShownBlock::Plain(_)) { &mut words } else { &mut card };
        *place += &block_html(shown);
    }
    let figure = if player.shows_diagram() { diagram } else { "" };

    // An element of the class `space` is invisible, and keeps the room of a control.
    let onward = "<span class=\"btn lg lead-on space\"></span>";
    format!(
        "<article class=\"story\"><div class=\"pane\"><div class=\"words\"><h1>{title}</h1>{words}</div>{figure}\
         <div class=\"guide\"{}>{card}</div></div><div class=\"turn\">{onward}</div></article>",
        if card.is_empty() { " hidden" } else { "" }
    )
}

/// Plots, comparisons and the buttons of a goal wait for the program.
fn block_html(shown: &ShownBlock) -> String {
    match shown {
        ShownBlock::Plain(Block::Prose(prose)) => prose_html(prose),
        ShownBlock::Plain(Block::Shows(details)) => {
            let texts = details.iter().map(|(_, says)| text_html(says));
            texts
                .map(|it| format!("<p class=\"first-seen\"><b>New</b><span>{it}</span></p>"))
                .collect()
        }
        ShownBlock::Question(question) => question_html(question),
        ShownBlock::Goal(goal) => format!(
            "<section class=\"goals\"><h2>Your goal</h2><ul><li class=\"now\"><div class=\"task\"><span class=\"gk\"></span>\
             <span>{}</span></div></li></ul></section>",
            text_html(&goal.task.goal)
        ),
        ShownBlock::Plain(_) | ShownBlock::Moves(_) => String::new(),
    }
}

fn question_html(question: &Question) -> String {
    let choices = question.predict.choices.iter().enumerate().map(|(index, choice)| {
        format!(
            "<li><div class=\"opt\"><span class=\"grow\">{}</span><kbd class=\"space\">{}</kbd></div></li>",
            text_html(&choice.says),
            index + 1
        )
    });
    format!(
        "<section class=\"ask open\"><h2>{}</h2><ol>{}</ol></section>",
        text_html(&question.predict.ask),
        choices.collect::<String>(),
    )
}

fn prose_html(prose: &Prose) -> String {
    match prose {
        Prose::Paragraph(text) => format!("<p>{}</p>", text_html(text)),
        Prose::Verbatim(lines) => {
            let lines: Vec<String> = lines.lines().map(escaped).collect();
            format!("<pre class=\"mono\">{}</pre>", lines.join("\n"))
        }
        Prose::List(is_numbered, items) => {
            let item = |item: &Vec<Prose>| match &item[..] {
                [Prose::Paragraph(text)] => format!("<li>{}</li>", text_html(text)),
                all => format!("<li>{}</li>", all.iter().map(prose_html).collect::<String>()),
            };
            let tag = if *is_numbered { "ol" } else { "ul" };
            format!("<{tag}>{}</{tag}>", items.iter().map(item).collect::<String>())
        }
    }
}

fn text_html(text: &Text) -> String {
    text.iter().map(inline_html).collect()
}

fn inline_html(part: &Inline) -> String {
    match part {
        Inline::Words(words) => escaped(words),
        Inline::Value(value) => format!("<span class=\"value\">{}</span>", escaped(value)),
        Inline::Strong(text) => format!("<b>{}</b>", text_html(text)),
        Inline::Emphasis(text) => format!("<em>{}</em>", text_html(text)),
        Inline::Code(text) => format!("<code class=\"mono\">{}</code>", text_html(text)),
        Inline::Link(text, target) => {
            let words = text_html(text);
            match target {
                LinkTarget::Rule(_) => format!("<span class=\"of-rule\">{words}</span>"),
                LinkTarget::Lesson(id) => {
                    format!("<a class=\"web\" href=\"#/learn/{}\">{words}</a>", escaped(id))
                }
                _ => words,
            }
        }
    }
}
