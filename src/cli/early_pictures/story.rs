//! The text of a lesson's early picture, up to its first question, goal or Continue button.

use super::frame::{button, icon};
use quorarium::lesson::Block;
use quorarium::lesson::player::{Player, Question, ShownBlock};
use quorarium::lesson::prose::{Inline, LinkTarget, Prose, Text};
use quorarium::text::escaped;
use quorarium::web::icons;

pub fn story(player: &Player) -> String {
    let title = escaped(&player.lesson().parts[player.part()].title);
    let blocks = player.seen().iter().enumerate().map(|(at, shown)| Writer { at }.block(shown));
    format!(
        "<article class=\"story\"><div class=\"words\"><h1>{title}</h1>{}</div>\
         <div class=\"turn space\"><a class=\"btn\"></a></div></article>",
        blocks.collect::<String>()
    )
}

fn continue_button(label: &str) -> String {
    button("btn pri lg", "guide on", &format!("{}{label}<kbd>.</kbd>", icon(icons::FORWARD)))
}

/// Writes the block with the index `at`.
struct Writer {
    at: usize,
}

impl Writer {
    /// Plots, comparisons and the buttons of a goal wait for the program.
    fn block(&self, shown: &ShownBlock) -> String {
        match shown {
            ShownBlock::Plain(Block::Prose(prose)) => self.prose(prose),
            ShownBlock::Plain(Block::Shows(details)) => {
                let texts = details.iter().map(|(_, says)| self.text(says));
                texts
                    .map(|it| format!("<p class=\"first-seen\"><b>New</b><span>{it}</span></p>"))
                    .collect()
            }
            ShownBlock::Moves(false) => {
                format!("<p class=\"go\">{}</p>", continue_button("Continue"))
            }
            ShownBlock::Question(question) => self.question(question),
            ShownBlock::Goal(goal) => format!(
                "<section class=\"goals\"><h2>Your goal</h2><ul><li><div class=\"task\"><span class=\"gk\"></span><span>{}</span></div>\
                 <div class=\"help space\"><span class=\"btn\"></span></div></li></ul></section>",
                self.text(&goal.task.goal)
            ),
            ShownBlock::Plain(_) | ShownBlock::Moves(true) => String::new(),
        }
    }

    fn question(&self, question: &Question) -> String {
        let choices = question.predict.choices.iter().enumerate().map(|(index, choice)| {
            format!(
                "<li><label class=\"opt\"><input type=\"radio\" name=\"early\" data-early=\"guide choose {index}\">\
                 <span>{}</span><kbd>{}</kbd></label></li>",
                self.text(&choice.says),
                index + 1
            )
        });
        format!(
            "<section class=\"ask\"><h2>{}</h2><ol>{}</ol><div class=\"go\">{}\
             <span class=\"dim\">You can change your answer until you click \"Run and see\".</span></div></section>",
            self.text(&question.predict.ask),
            choices.collect::<String>(),
            continue_button("Run and see")
        )
    }

    fn prose(&self, prose: &Prose) -> String {
        match prose {
            Prose::Paragraph(text) => format!("<p>{}</p>", self.text(text)),
            Prose::Verbatim(lines) => {
                let lines: Vec<String> = lines.lines().map(escaped).collect();
                format!("<pre class=\"mono\">{}</pre>", lines.join("\n"))
            }
            Prose::List(is_numbered, items) => {
                let item = |item: &Vec<Prose>| match &item[..] {
                    [Prose::Paragraph(text)] => format!("<li>{}</li>", self.text(text)),
                    all => format!(
                        "<li>{}</li>",
                        all.iter().map(|it| self.prose(it)).collect::<String>()
                    ),
                };
                let tag = if *is_numbered { "ol" } else { "ul" };
                format!("<{tag}>{}</{tag}>", items.iter().map(item).collect::<String>())
            }
        }
    }

    fn text(&self, text: &Text) -> String {
        text.iter().map(|part| self.inline(part)).collect()
    }

    fn inline(&self, part: &Inline) -> String {
        match part {
            Inline::Words(words) => escaped(words),
            Inline::Value(value) => format!("<span class=\"value\">{}</span>", escaped(value)),
            Inline::Strong(text) => format!("<b>{}</b>", self.text(text)),
            Inline::Emphasis(text) => format!("<em>{}</em>", self.text(text)),
            Inline::Code(text) => format!("<code class=\"mono\">{}</code>", self.text(text)),
            Inline::Link(text, target) => {
                let (at, words) = (self.at, self.text(text));
                match target {
                    LinkTarget::Look(name) => button("look", &format!("guide look {name}"), &words),
                    LinkTarget::Rule(id) => {
                        button("cite", &format!("guide open {at} rule:{id}"), &words)
                    }
                    LinkTarget::Term(name) => {
                        button("term", &format!("guide open {at} term:{name}"), &words)
                    }
                    LinkTarget::Lesson(id) => {
                        format!("<a class=\"web\" href=\"#/learn/{}\">{words}</a>", escaped(id))
                    }
                    _ => words,
                }
            }
        }
    }
}
