//! Compiled lessons of format 1, and their conversion to the present format.
//!
//! Postcard stores fields and variants by position, so the order in these types is the format and must not change.
//! The types that they share with the present format have the same layout in both.

use super::prose::{Prose, Text};
use super::{GlossaryTerm, Predict};
use crate::text::language::ENGLISH;
use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct Lesson {
    id: String,
    title: String,
    papers: Vec<String>,
    minutes: u8,
    after: Vec<String>,
    terms: Vec<GlossaryTerm>,
    parts: Vec<Part>,
}

#[derive(Deserialize)]
struct Part {
    title: String,
    blocks: Vec<Block>,
}

#[derive(Deserialize)]
enum Block {
    Prose(Prose),
    Scenario(String),
    Predict(Predict),
    Do(Do),
    Compare(String),
    Note(Vec<Prose>),
}

#[derive(Deserialize)]
struct Do {
    goal: Text,
    check: String,
    hints: Vec<Text>,
    solution: String,
    focus: Vec<String>,
}

impl From<Lesson> for super::Lesson {
    fn from(Lesson { id, title, papers, minutes, after, terms, parts }: Lesson) -> Self {
        let part = |Part { title, blocks }| super::Part {
            title,
            blocks: blocks.into_iter().map(Into::into).collect(),
            hides: Vec::new(),
        };
        super::Lesson {
            id,
            title,
            lang: ENGLISH.to_string(),
            translations: Vec::new(),
            place: None,
            papers,
            minutes,
            after,
            terms,
            parts: parts.into_iter().map(part).collect(),
            recalls: Vec::new(),
        }
    }
}

impl From<Block> for super::Block {
    fn from(block: Block) -> Self {
        match block {
            Block::Prose(prose) => Self::Prose(prose),
            Block::Scenario(lines) => Self::Scenario(lines),
            Block::Predict(question) => Self::Predict(question),
            Block::Do(Do { goal, check, hints, solution, focus }) => Self::Do(super::Do {
                goal,
                check,
                lost: String::new(),
                hints,
                solution,
                focus,
                delivers: false,
                buttons: Vec::new(),
                allows: Vec::new(),
                reading: Text::new(),
                reasons: Vec::new(),
            }),
            Block::Compare(name) => Self::Compare(name),
            Block::Note(paragraphs) => Self::Note(paragraphs),
        }
    }
}
