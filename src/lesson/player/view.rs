//! The blocks of a part as they are shown, and the errors in them.

use super::super::{Block, Do, Predict};
use crate::scenario::diagnostic::Diagnostic;
use crate::session::bookmark::Bookmark;

/// An error in a lesson: something that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayError {
    /// The part, from 0.
    pub part: usize,
    /// The block, from 0; none is the part as a whole.
    pub block: Option<usize>,
    /// The error; its line is that in the block's statements, and 0 if it is about none of them.
    pub error: Diagnostic,
}

/// A block as it is shown, with its values filled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShownBlock {
    /// A block that asks nothing.
    Plain(Block),
    /// Moves that the reader sets off; whether they have been made.
    Moves(bool),
    /// A question.
    Question(Question),
    /// A goal.
    Goal(Goal),
}

/// A question and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The question.
    pub predict: Predict,
    /// The choice of the reader.
    pub chosen: Option<usize>,
    /// The outcome; none before the answer.
    pub outcome: Option<Outcome>,
}

/// The outcome of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// This choice is right.
    Right(usize),
    /// None of them came true, or several did: the reader had changed the run.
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
    /// The last position at which it could still be reached.
    pub in_reach: Option<Bookmark>,
    /// True if it can no longer be reached from the present one.
    pub is_lost: bool,
}

/// The effect of the reader's next press.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pending {
    /// It makes the moves of this block.
    Moves(usize),
    /// It answers the question in this block.
    Question(usize),
    /// Goals are open; the part can be left all the same.
    Goals,
    /// There is nothing left in the part.
    Nothing,
}
