//! Extracts a part's questions, goals and notes as plain text for presenter mode.

use super::lesson::LessonPart;
use crate::language::is_translating;
use crate::lesson::Block;
use crate::lesson::player::{Outcome, Player, Question, ShownBlock};
use crate::lesson::prose::{Prose, plain};
use crate::web::lab::host::{Lecture, LectureQuestion, LessonCommand};
use yew::Html;

impl LessonPart {
    /// Builds the lecture for a part, up to the player's current position.
    pub(super) fn lectured(&self, player: &Player, figure: Html) -> Lecture {
        let parts = &self.lesson.parts;
        let page = parts.get(self.at);
        let ahead =
            page.map_or(&[][..], |page| page.blocks.get(player.seen().len()..).unwrap_or(&[]));
        let seen = player.seen().iter().filter_map(|seen| match seen {
            ShownBlock::Plain(block) => Some(block),
            _ => None,
        });
        let questions = player.seen().iter().enumerate().filter_map(|(block, seen)| match seen {
            ShownBlock::Question(question) => Some(asked(block, question)),
            _ => None,
        });
        let buttons = player.goals().flat_map(|(block, goal)| {
            goal.task.buttons.iter().enumerate().map(move |(place, (says, _))| {
                (says.clone(), LessonCommand::Press(block, place).into())
            })
        });
        Lecture {
            lang: self.lesson.lang.clone(),
            buttons: buttons.collect(),
            title: page.map(|page| page.title.clone()).unwrap_or_default(),
            place: format!(
                "{}, {}",
                self.lesson.title,
                if is_translating() { self.place() } else { self.place().to_ascii_lowercase() }
            ),
            questions: questions.collect(),
            goals: player.goals().map(|(_, goal)| plain(&goal.task.goal)).collect(),
            notes: seen.chain(ahead).flat_map(notes).collect(),
            figure,
            stop: player.pending(),
            before: self.before().map(|part| self.address_of(part)),
            after: self.next(),
        }
    }
}

fn asked(block: usize, question: &Question) -> LectureQuestion {
    let choices = question.predict.choices.iter();
    LectureQuestion {
        block,
        ask: plain(&question.predict.ask),
        choices: choices.map(|choice| (plain(&choice.says), plain(&choice.why))).collect(),
        chosen: question.chosen,
        right: match question.outcome {
            Some(Outcome::Right(place)) => Some(place),
            _ => None,
        },
    }
}

/// The lecturer's notes in a block, a paragraph each.
fn notes(block: &Block) -> Vec<String> {
    match block {
        Block::Note(notes) => notes.iter().flat_map(Prose::texts).map(plain).collect(),
        _ => Vec::new(),
    }
}
