//! Compiled lessons of format 4, and their conversion to the present format.
//!
//! Postcard stores fields and variants by position, so the order in these types is the format and must not change.
//! The types that they share with the present format have the same layout in both.

use super::prose::{Prose, Text};
use super::{Detail, GlossaryTerm, Place, Predict};
use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct Lesson {
    id: String,
    title: String,
    lang: String,
    translations: Vec<String>,
    place: Option<Place>,
    papers: Vec<String>,
    minutes: u8,
    after: Vec<String>,
    terms: Vec<GlossaryTerm>,
    parts: Vec<Part>,
    recalls: Vec<String>,
}

#[derive(Deserialize)]
struct Part {
    title: String,
    blocks: Vec<Block>,
    hides: Vec<Detail>,
}

#[derive(Deserialize)]
enum Block {
    Prose(Prose),
    Scenario(String),
    Predict(Predict),
    Do(Do),
    Compare(String),
    Experiment(String),
    Note(Vec<Prose>),
    Remember(Vec<Text>),
    Shows(Vec<(Detail, Text)>),
    Quorums,
}

#[derive(Deserialize)]
struct Do {
    goal: Text,
    check: String,
    lost: String,
    hints: Vec<Text>,
    solution: String,
    focus: Vec<String>,
    delivers: bool,
    buttons: Vec<(String, String)>,
    allows: Vec<String>,
    reading: Text,
}

impl From<Lesson> for super::Lesson {
    fn from(old: Lesson) -> Self {
        let part = |Part { title, blocks, hides }| super::Part {
            title,
            blocks: blocks.into_iter().map(Into::into).collect(),
            hides,
        };
        super::Lesson {
            id: old.id,
            title: old.title,
            lang: old.lang,
            translations: old.translations,
            place: old.place,
            papers: old.papers,
            minutes: old.minutes,
            after: old.after,
            terms: old.terms,
            parts: old.parts.into_iter().map(part).collect(),
            recalls: old.recalls,
        }
    }
}

impl From<Block> for super::Block {
    fn from(block: Block) -> Self {
        match block {
            Block::Prose(prose) => Self::Prose(prose),
            Block::Scenario(lines) => Self::Scenario(lines),
            Block::Predict(question) => Self::Predict(question),
            Block::Do(old) => Self::Do(super::Do {
                goal: old.goal,
                check: old.check,
                lost: old.lost,
                hints: old.hints,
                solution: old.solution,
                focus: old.focus,
                delivers: old.delivers,
                buttons: old.buttons,
                allows: old.allows,
                reading: old.reading,
                reasons: Vec::new(),
            }),
            Block::Compare(name) => Self::Compare(name),
            Block::Experiment(text) => Self::Experiment(text),
            Block::Note(paragraphs) => Self::Note(paragraphs),
            Block::Remember(lines) => Self::Remember(lines),
            Block::Shows(shown) => Self::Shows(shown),
            Block::Quorums => Self::Quorums,
        }
    }
}
