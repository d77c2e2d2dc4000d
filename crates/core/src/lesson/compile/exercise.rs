//! Reads a part that has an `exercise` block, with the blocks that hold its code and its scenarios.

mod code;
mod plan;

pub use code::CodeOrigin;

use super::super::markdown::{RawBlock, RawPart};
use super::super::prose::Prose;
use super::super::{Block, Part};
use super::blocks::BlockReader;
use super::{BlockLines, PartLines, lines};
use crate::lesson::exercise::Exercise;
use crate::scenario::word::did_you_mean;
use code::EditText;
use plan::SearchText;
use serde::Deserialize;
use toml::Spanned;

/// The blocks that belong to the exercise, by the last word of their info string.
const PIECES: [&str; 7] = ["exercise", "starter", "solution", "rule", "story", "failing", "run"];

/// The ordinary blocks that need no cluster.
const ORDINARY: [&str; 3] = ["note", "remember", "text"];

/// The words that may come first in an info string, so that an editor highlights the block.
const LANGUAGES: [&str; 4] = ["js", "javascript", "scenario", "toml"];

/// Where the pieces of an exercise are written, for the errors that only running them can find.
#[derive(Clone, Debug)]
pub struct ExerciseLines {
    /// The line of the `exercise` block.
    pub block: u32,
    pub starter: CodeOrigin,
    pub solution: CodeOrigin,
    /// The rules and stories that the lesson itself holds.
    pub tests: Vec<Fence>,
    pub failing: Option<u32>,
    pub run: Option<u32>,
}

/// The text of a fenced block, and the line above that text.
#[derive(Clone, Debug)]
pub struct Fence {
    pub line: u32,
    pub text: String,
}

impl Fence {
    fn line_of<T>(&self, value: &Spanned<T>) -> u32 {
        self.line + 1 + lines(&self.text, value.span().start)
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExerciseText {
    file: Option<Spanned<String>>,
    starter: Option<Spanned<String>>,
    solution: Option<Spanned<String>>,
    continues: Option<Spanned<bool>>,
    tests: Option<Spanned<String>>,
    #[serde(default)]
    hints: Vec<Spanned<String>>,
    explanation: Option<Spanned<String>>,
    search: Option<SearchText>,
    #[serde(default)]
    edit: Vec<EditText>,
}

/// The blocks of one exercise, each with its word in [`PIECES`].
struct Pieces(Vec<(&'static str, Fence)>);

impl Pieces {
    fn all(&self, word: &'static str) -> impl Iterator<Item = &Fence> {
        self.0.iter().filter(move |(known, _)| *known == word).map(|(_, fence)| fence)
    }

    fn one(&self, word: &'static str) -> Option<&Fence> {
        self.all(word).next()
    }
}

/// An info string without the language in front of it.
pub(in crate::lesson) fn without_language(info: &str) -> &str {
    match info.split_once(char::is_whitespace) {
        Some((language, word)) if LANGUAGES.contains(&language) => word.trim(),
        _ => info,
    }
}

/// True for a block that makes sense only next to an `exercise` block.
pub(super) fn is_piece(info: &str) -> bool {
    PIECES.contains(&without_language(info))
}

impl BlockReader<'_> {
    pub(super) fn exercise_part(&mut self, raw: RawPart) -> (Part, PartLines) {
        let (mut blocks, mut pieces) = (Vec::new(), Pieces(Vec::new()));
        for (line, block) in raw.blocks {
            let block = match block {
                RawBlock::Prose(prose) => {
                    self.proof_read(&prose, line);
                    Some(Block::Prose(prose))
                }
                RawBlock::Fence(info, text) => self.sort(&info, Fence { line, text }, &mut pieces),
            };
            blocks.extend(block.map(|block| (line, block)));
        }
        let (exercise, lines) = self.exercise(&pieces).unzip();
        self.previous_exercise = exercise.clone().map(Ok).or(Some(Err(())));
        if let Some((exercise, ExerciseLines { block, .. })) = exercise.zip(lines.as_ref()) {
            let place = blocks.partition_point(|(line, _)| line < block);
            blocks.insert(place, (*block, Block::Exercise(Box::new(exercise))));
        }
        let placed = |(line, block)| (BlockLines { begins: line, statements: line }, block);
        let (lines_of_blocks, blocks) = blocks.into_iter().map(placed).unzip();
        let part = Part { title: raw.title, blocks, ..Part::default() };
        (part, PartLines { heading: raw.line, blocks: lines_of_blocks, exercise: lines })
    }

    /// Adds a fenced block to the pieces of the exercise, or else reads it as an ordinary block.
    fn sort(&mut self, info: &str, fence: Fence, pieces: &mut Pieces) -> Option<Block> {
        let word = without_language(info);
        match PIECES.into_iter().find(|known| *known == word) {
            Some(word) if pieces.one(word).is_some() && !["rule", "story"].contains(&word) => {
                self.complain(fence.line, format!("a part can have only one {word} block"));
            }
            Some(word) => pieces.0.push((word, fence)),
            None if ORDINARY.contains(&word) => {
                return self.fence(word, &fence.text, fence.line, &[]).map(|(block, _)| block);
            }
            None if ["js", "javascript"].contains(&word) => {
                return Some(Block::Prose(Prose::Verbatim(fence.text)));
            }
            None => {
                let words = [&PIECES[..], &ORDINARY].concat();
                let (all, meant) = (words.join(", "), did_you_mean(word, &words));
                let message = format!(
                    "in a part with an exercise, a block must be one of {all}, not \"{word}\"{meant}"
                );
                self.complain(fence.line, message);
            }
        }
        None
    }

    /// Returns `None` only after an error.
    fn exercise(&mut self, pieces: &Pieces) -> Option<(Exercise, ExerciseLines)> {
        let block = pieces.one("exercise")?;
        let read: ExerciseText = self.toml(&block.text, block.line)?;
        let mut text = |it: &Spanned<String>| self.text(it.get_ref(), block.line_of(it));
        let hints = read.hints.iter().map(&mut text).collect();
        let explanation = read.explanation.as_ref().map(text).unwrap_or_default();
        let (failing, run) = (pieces.one("failing"), pieces.one("run"));
        for fence in failing.iter().chain(&run) {
            self.scenario_for_code(fence);
        }
        let (code, plan) = (self.code(&read, block, pieces), self.plan(&read, block, pieces));
        let (code, plan) = code.zip(plan)?;
        let exercise = Exercise {
            file: code.file,
            starter: code.starter.0,
            solution: code.solution.0,
            continues: code.continues,
            run: run.map_or_else(|| plan::default_run(&plan.search), |it| it.text.clone()),
            plan,
            failing: failing.map(|it| it.text.clone()).unwrap_or_default(),
            hints,
            explanation,
        };
        let lines = ExerciseLines {
            block: block.line,
            starter: code.starter.1,
            solution: code.solution.1,
            tests: pieces.all("rule").chain(pieces.all("story")).cloned().collect(),
            failing: failing.map(|it| it.line),
            run: run.map(|it| it.line),
        };
        Some((exercise, lines))
    }
}
