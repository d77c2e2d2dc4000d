//! Records the questions that a reader has been asked, and recognizes them in a later version of the lesson.
//!
//! A question is known by its words, because a rewrite moves its block, and may put another question in its place. A choice is
//! known by its words or its condition, because the order of the choices depends on the wording too.

use super::{Answer, Reading, released};
use crate::lesson::passage::Kind;
use crate::lesson::player::ShownBlock;
use crate::lesson::prose::{Text, plain};
use crate::lesson::{Block, Choice, Predict};
use crate::link::Query;
use quorarium_engine::protocol::digest::Digest;

/// The parameter for each question: its block, the digest of its words, and the two digests of the choice, if one was made.
const ASKED: &str = "asked";
const LANGUAGE: &str = "language";

/// The questions of a record that this part still has.
pub(super) struct Asked {
    pub blocks: Vec<usize>,
    pub answers: Vec<Answer>,
}

impl Reading {
    fn questions(&self) -> impl Iterator<Item = (usize, &Predict)> {
        self.player.blocks().iter().enumerate().filter_map(|(at, block)| match block {
            Block::Predict(question) => Some((at, question)),
            _ => None,
        })
    }

    /// Lists the questions up to the reader's place, and any later one that they have answered.
    pub(super) fn record_questions(&self, record: &mut Query) {
        for (block, question) in self.questions() {
            let answer = self.answers.iter().find(|answer| answer.block == block);
            let mut line = format!("{block} {}", digest(&question.ask));
            if let Some(choice) = answer.and_then(|answer| question.choices.get(answer.choice)) {
                let [words, condition] = digests(choice);
                line += &format!(" {words} {condition}");
            }
            if answer.is_some() || block < self.passage().end {
                record.push(ASKED, &line);
            }
        }
        if record.get(ASKED).is_some() {
            record.push(LANGUAGE, &self.player.lesson().lang);
        }
    }

    /// Finds a record's questions. Returns `None` if it lists none, as the records of e58df450 and earlier releases do.
    pub(super) fn asked_in(&self, record: &Query, is_same_script: bool) -> Option<Asked> {
        let language: String = record.parsed(LANGUAGE)?;
        let is_translation = is_same_script && language != self.player.lesson().lang;

        let mut asked = Asked { blocks: Vec::new(), answers: Vec::new() };
        for line in record.values(ASKED) {
            let numbers = Vec::from_iter(line.split(' ').filter_map(|word| word.parse().ok()));
            let [old_block, words, ref chosen @ ..] = numbers[..] else { continue };
            let is_same = |(block, question): &(usize, &Predict)| match is_translation {
                true => *block as u64 == old_block,
                false => digest(&question.ask) == words && !asked.blocks.contains(block),
            };
            let Some((block, question)) = self.questions().find(is_same) else { continue };

            let by = |kind: usize| {
                let mut choices = question.choices.iter();
                choices.position(|choice| chosen.get(kind) == Some(&digests(choice)[kind]))
            };
            asked.blocks.push(block);
            asked.answers.extend(by(0).or(by(1)).map(|choice| Answer { block, choice }));
        }
        Some(asked)
    }

    /// Finds the questions of a record that lists none, once a migration has given it today's blocks. The choices ahead of its run
    /// have not been migrated, so they count only while the script is the same.
    pub(super) fn asked_by_position(&self, record: &Query, is_same_script: bool) -> Asked {
        let is_migrated = record.parsed("script") == Some(self.player.script_digest());
        let ahead = if is_same_script { record.values("answer") } else { Vec::new() };
        let position_at = |block: usize| -> Option<usize> {
            match ahead.iter().find_map(|answer| answer.strip_prefix(&format!("{block} "))) {
                Some(position) => position.parse().ok(),
                None if is_migrated => record.parsed(&format!("choice{block}")),
                None => None,
            }
        };

        let (lesson, part) = (self.player.lesson(), self.player.part());
        let mut asked = Asked { blocks: Vec::new(), answers: Vec::new() };
        for (number, (block, question)) in self.questions().enumerate() {
            let Some(shift) = released::shift(lesson, part, number, question) else { continue };
            let count = question.choices.len();
            match position_at(block) {
                Some(position) if position < count => {
                    asked.answers.push(Answer { block, choice: (position + shift) % count });
                    asked.blocks.push(block);
                }
                _ if is_same_script => asked.blocks.push(block),
                _ => {}
            }
        }
        asked
    }

    /// The question whose answer a passage's stop gives away, if there is one.
    pub(super) fn answered_at(&self, index: usize) -> Option<usize> {
        let passages = &self.passages[..=index];
        let start = passages.iter().rposition(|passage| passage.opens_stop).unwrap_or(0);
        passages[start..].iter().find_map(|passage| match passage.kind {
            Kind::Answer(block) => Some(block),
            _ => None,
        })
    }

    /// The question whose answer the run has just played, if nothing has moved since.
    pub(super) fn answered_last(&self) -> Option<usize> {
        let seen = self.player.seen();
        let moved = seen.iter().rposition(ShownBlock::has_moved)?;
        matches!(seen[moved], ShownBlock::Question(_)).then_some(moved)
    }

    /// The index of the passage that asks the question in a block.
    pub(super) fn asking(&self, block: usize) -> Option<usize> {
        self.passages.iter().position(|passage| passage.kind == Kind::Question(block))
    }
}

fn digest(text: &Text) -> u64 {
    Digest::of(plain(text).as_str())
}

fn digests(choice: &Choice) -> [u64; 2] {
    [digest(&choice.says), Digest::of(choice.holds.as_str())]
}
