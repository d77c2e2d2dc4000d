//! Goes through an overview from stop to stop, and keeps track of what it has explained.

use super::{Pending, PlayError, Player};
use crate::lesson::overview::{Kind, Stop};
use crate::lesson::{Block, Detail};
use crate::session::Simulation;
use crate::session::showing::extras::Revealed;

impl Player {
    /// True if the script has come as far as this stop.
    #[doc(hidden)]
    pub fn has_reached(&self, stop: &Stop) -> bool {
        let is_open = stop.kind == Kind::Answer && self.pending() == Pending::Question(stop.block);
        stop.block < self.seen.len() && !is_open
    }

    /// Plays the script as far as a stop, or until a goal is open. `answers` has the reader's choice for the block of each
    /// question that they have answered.
    #[doc(hidden)]
    pub fn advance_to(
        &mut self,
        stop: &Stop,
        answers: &[(usize, usize)],
        session: &mut dyn Simulation,
    ) -> Result<(), PlayError> {
        while let Pending::Moves(block) | Pending::Question(block) = self.pending() {
            if let Some((_, choice)) = answers.iter().find(|(asked, _)| *asked == block) {
                self.choose(*choice);
            }
            if self.has_reached(stop) {
                break;
            }
            self.go_on(session)?;
        }
        Ok(())
    }

    /// The words of the headline in this block, once the reader has come to it.
    #[doc(hidden)]
    pub fn headline_of(&self, block: usize) -> Option<&str> {
        Some(&self.headlines.iter().find(|it| it.block == block)?.words)
    }

    /// True if this lesson has introduced a detail so far.
    #[doc(hidden)]
    pub fn has_introduced(&self, detail: Detail) -> bool {
        let earlier = self.lesson.parts[..self.part].iter().flat_map(|part| &part.blocks);
        let blocks = earlier.chain(&self.blocks()[..self.seen.len()]);
        blocks.flat_map(Block::introduces).any(|it| it == detail)
    }

    /// What the picture draws, if the lesson is an overview.
    pub(super) fn revealed(&self) -> Option<Revealed> {
        Some(Revealed {
            names: self.lesson.overview()?.names.clone(),
            count: self.has_introduced(Detail::Count),
            timers: self.has_introduced(Detail::Waits),
            epochs: self.has_introduced(Detail::Terms),
            logs: self.has_introduced(Detail::Logs),
            roles: self.has_introduced(Detail::Roles),
            heartbeats: self.has_introduced(Detail::Heartbeats),
            figure: None,
        })
    }
}
