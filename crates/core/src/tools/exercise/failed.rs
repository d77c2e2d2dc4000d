//! A failed test of a learner's code.

use serde::{Deserialize, Serialize};

/// What went wrong, and a run that shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failed {
    /// The property that was violated, such as "Election Safety".
    pub property: String,
    /// What happened, as one sentence.
    pub sentence: String,
    /// Further sentences, which give the actual values, or name the test or a rule of the tests that the code breaks.
    pub context: Vec<String>,
    /// A scenario without its code, which ends at the failing line.
    pub scenario: String,
    /// If that line is a wait that timed out, the same run up to its last new step. Other code may need more steps, so only
    /// `scenario` can judge it.
    pub shortened: Option<String>,
    /// The number of steps in the shorter of the two.
    pub steps: u64,
    /// The line of the code, if the failure is an error in it.
    pub line: Option<u32>,
}

impl Failed {
    /// The sentence with its context.
    pub fn explanation(&self) -> String {
        self.context.iter().fold(self.sentence.clone(), |text, next| format!("{text} {next}"))
    }

    /// The scenario to step through.
    pub fn run(&self) -> &str {
        self.shortened.as_ref().unwrap_or(&self.scenario)
    }
}
