//! Finds the message and the fields that a lesson's text names, so that the picture can draw them.

use super::{LessonPlayer, Outcome, ShownBlock};
use crate::lesson::Block;
use crate::lesson::prose::{Inline, LinkTarget, Text, plain, targets};
use crate::picture::spec::named::{field_names, named_indexes};
use crate::scenario::subject::Subject;

impl LessonPlayer {
    /// The blocks about the present state of the run.
    fn since_last_move(&self) -> &[ShownBlock] {
        &self.seen[self.seen.iter().rposition(ShownBlock::has_moved).map_or(0, |at| at + 1)..]
    }

    /// The first message that a `look:` link names in those blocks.
    pub(super) fn named_message(&self) -> Option<Subject> {
        let mut links = Vec::new();
        for block in self.since_last_move() {
            if let ShownBlock::Plain(Block::Prose(prose)) = block {
                prose.texts().into_iter().for_each(|text| targets(text, &mut links));
            }
        }

        links.into_iter().find_map(|link| match link {
            LinkTarget::Look(target) if target.contains("->") => {
                Subject::parse(&format!("message {target}")).ok()
            }
            _ => None,
        })
    }

    /// The reason for the right answer, if the run last moved to answer a question.
    fn feedback(&self) -> Option<&Text> {
        match self.seen.iter().rfind(|block| block.has_moved())? {
            ShownBlock::Question(question)
                if let Some(Outcome::Right(right)) = question.outcome =>
            {
                Some(&question.predict.choices[right].why)
            }
            _ => None,
        }
    }

    /// The texts of those blocks, the latest first, and then the feedback.
    fn present_texts(&self) -> impl Iterator<Item = &Text> {
        let texts = self.since_last_move().iter().rev().flat_map(|block| match block {
            ShownBlock::Plain(Block::Headline(text)) => vec![text],
            ShownBlock::Plain(Block::Prose(prose)) => prose.texts(),
            ShownBlock::Question(question) => vec![&question.predict.ask],
            _ => Vec::new(),
        });
        texts.chain(self.feedback())
    }

    /// The indexes of the logs that those texts name.
    pub(super) fn named_indexes(&self) -> Vec<u64> {
        self.present_texts().flat_map(|text| named_indexes(&plain(text))).collect()
    }

    /// The words in those texts that may be fields of a message.
    pub(super) fn named_fields(&self) -> Vec<String> {
        let mut names = Vec::new();
        for text in self.present_texts() {
            names.extend(field_names(&plain(text)));
            names.extend(text.iter().filter_map(|inline| match inline {
                Inline::Code(code) => Some(plain(code)),
                _ => None,
            }));
        }
        names
    }
}
