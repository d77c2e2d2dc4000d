//! Finds the message that a lesson's text names, so that the picture can draw it in full.

use super::{Player, ShownBlock};
use crate::lesson::Block;
use crate::lesson::prose::{LinkTarget, targets};
use crate::scenario::subject::Subject;

impl Player {
    /// The first message that a `look:` link names in the text about the present state of the run.
    pub(super) fn named_message(&self) -> Option<Subject> {
        let has_moved = |block: &ShownBlock| match block {
            ShownBlock::Moves(is_done) => *is_done,
            ShownBlock::Question(question) => question.outcome.is_some(),
            ShownBlock::Goal(goal) => goal.is_reached,
            ShownBlock::Plain(_) => false,
        };
        let first = self.seen.iter().rposition(has_moved).map_or(0, |at| at + 1);

        let mut links = Vec::new();
        for block in &self.seen[first..] {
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
}
