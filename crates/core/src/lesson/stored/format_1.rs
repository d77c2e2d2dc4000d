//! Compiled lessons of format 1, and their conversion to the present format.

use crate::lesson::prose::{Prose, Text};
use crate::lesson::{self, GlossaryTerm, Predict};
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

impl From<Lesson> for lesson::Lesson {
    fn from(Lesson { id, title, papers, minutes, after, terms, parts }: Lesson) -> Self {
        let part = |Part { title, blocks }| lesson::Part {
            title,
            blocks: blocks.into_iter().map(Into::into).collect(),
            ..lesson::Part::default()
        };
        lesson::Lesson {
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
            settings: lesson::Settings::default(),
        }
    }
}

impl From<Block> for lesson::Block {
    fn from(block: Block) -> Self {
        match block {
            Block::Prose(prose) => Self::Prose(prose),
            Block::Scenario(lines) => Self::Scenario(lines),
            Block::Predict(question) => Self::Predict(question),
            Block::Do(Do { goal, check, hints, solution, focus }) => Self::Do(lesson::Do {
                goal,
                check,
                lost: Vec::new(),
                stalled: Vec::new(),
                hints,
                solution,
                focus,
                delivers: false,
                buttons: Vec::new(),
                allows: Vec::new(),
                reading: Text::new(),
            }),
            Block::Compare(name) => Self::Compare(name),
            Block::Note(paragraphs) => Self::Note(paragraphs),
        }
    }
}
