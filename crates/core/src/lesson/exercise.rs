//! The part of a lesson in which the learner fixes or writes a node.

pub mod links;
mod solution;

pub use solution::{CodeSolution, solution_file, without_solution_line};

use super::prose::Text;
use crate::tools::exercise::plan::Plan;
use serde::{Deserialize, Serialize};

/// A programming exercise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exercise {
    /// The name of the learner's file, such as `raft.js`.
    pub file: String,
    /// The code that the learner begins with, which fails the tests.
    pub starter: String,
    /// Code that passes the tests.
    pub solution: String,
    /// True if the learner's code from the previous part, if there is any, replaces the starter.
    pub continues: bool,
    /// The tests.
    pub plan: Plan,
    /// The scenario that the Run button opens in the lab. It has no code.
    pub run: String,
    /// A scenario in which the starter fails, which the lab shows first and Test replays first. It may be empty.
    pub failing: String,
    /// The hints in order, from a question about the failing run to the place in the code.
    pub hints: Vec<Text>,
    /// The text that is shown once the tests pass. It may be empty.
    pub explanation: Text,
}
