//! A failed test of a learner's code.

use serde::{Deserialize, Serialize};

/// What went wrong, and a run that shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failed {
    /// The property that was violated, such as "Election Safety".
    pub property: String,
    /// What happened, as one sentence.
    pub sentence: String,
    /// A scenario without its code, which ends at the failing step.
    pub scenario: String,
    /// The number of steps in that scenario.
    pub steps: u64,
    /// The line of the code, if the failure is an error in it.
    pub line: Option<u32>,
}
