//! The parts of the built-in lessons, as places that Search can open.

use super::Place;
use crate::lesson::course::{FILES, lessons};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::collections::BTreeSet;

pub(super) fn all() -> Vec<Place> {
    let mut places = Vec::new();
    for (lesson, (_, markdown)) in lessons().zip(FILES) {
        for (number, text) in (1..).zip(texts(markdown)) {
            let title = text.lines().next().unwrap_or_default();
            places.push(Place {
                id: format!("lesson:{}/{number}", lesson.id),
                address: format!("#/learn/{}/{number}", lesson.id),
                name: title.to_string(),
                subject: lesson.title,
                description: format!("{} · Part {number}: {title}", lesson.title),
                words: distinct_words(&text),
                question: None,
            });
        }
    }
    places
}

/// The prose, the headlines and the summary of each part, below its title. Compiling the lesson would give the same words, but it would
/// also set up every scenario.
fn texts(markdown: &str) -> Vec<String> {
    let mut texts: Vec<String> = Vec::new();
    let mut is_prose = true;
    for event in Parser::new_ext(markdown, Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS) {
        match (event, texts.last_mut()) {
            (Event::Start(Tag::Heading { .. }), _) => texts.push(String::new()),
            (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(kind))), _) => {
                is_prose = matches!(&*kind, "remember" | "headline");
            }
            (Event::End(TagEnd::CodeBlock), _) => is_prose = true,
            (Event::Text(words) | Event::Code(words), Some(text)) if is_prose => {
                text.push_str(&words)
            }
            (
                Event::SoftBreak
                | Event::End(TagEnd::Heading(_) | TagEnd::Paragraph | TagEnd::Item),
                Some(text),
            ) => text.push('\n'),
            _ => {}
        }
    }
    texts
}

/// The words of a text in alphabetical order, which compresses well. The shortest ones are mostly the names of nodes.
fn distinct_words(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| it.len() > 2);
    Vec::from_iter(BTreeSet::from_iter(words)).join(" ")
}
