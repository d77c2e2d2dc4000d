//! The blocks of a part as they are shown, and the errors in them.

use super::super::prose::Text;
use super::super::{Block, Do, Predict};
use crate::scenario::diagnostic::Diagnostic;

/// An error in a lesson: something that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayError {
    /// The part, from 0.
    pub part: usize,
    /// The zero-based block, or `None` for the part as a whole.
    pub block: Option<usize>,
    /// The error. Its line is relative to the block's statements, or 0 if it is not about a statement.
    pub error: Diagnostic,
}

/// A block as it is shown, with its values filled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShownBlock {
    /// A block that needs no input from the reader.
    Plain(Block),
    /// Actions that the reader triggers, and whether they have been performed.
    Moves(bool),
    /// A question.
    Question(Question),
    /// A goal.
    Goal(Goal),
}

impl ShownBlock {
    /// True if the run has moved in this block.
    pub(in crate::lesson) fn has_moved(&self) -> bool {
        match self {
            ShownBlock::Moves(is_done) => *is_done,
            ShownBlock::Question(question) => question.outcome.is_some(),
            ShownBlock::Goal(goal) => goal.is_reached,
            ShownBlock::Plain(_) => false,
        }
    }
}

/// A question and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The question.
    pub predict: Predict,
    /// The choice of the reader.
    pub chosen: Option<usize>,
    /// The outcome, or `None` until the question is answered.
    pub outcome: Option<Outcome>,
}

/// The outcome of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// This choice is right.
    Right(usize),
    /// No choice came true, or several did, because the reader changed the run.
    Astray,
}

/// A goal and its progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The goal.
    pub task: Do,
    /// True if it was reached, on any branch of the history.
    pub is_reached: bool,
    /// The number of hints that are shown.
    pub hints: usize,
    /// True if the solution was played.
    pub was_shown: bool,
    /// True if it can no longer be reached from the current position.
    pub is_lost: bool,
    /// Why it can no longer be reached. It is empty if it still can, or if the author gave no reason.
    pub reason: Text,
}

/// What the reader's next click will do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pending {
    /// It performs the actions of this block.
    Moves(usize),
    /// It answers the question in this block.
    Question(usize),
    /// Some goals are open, but the reader may leave the part anyway.
    Goals,
    /// There is nothing left in the part.
    Nothing,
}
