//! The tests of one exercise, in three layers.

use super::search::SearchPlan;
use serde::{Deserialize, Serialize};

/// Everything that a learner's code has to pass.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// Scenarios that each check one rule, by handing a single node a single input.
    pub rules: Vec<String>,
    /// Scenarios that put a whole cluster through failures.
    pub stories: Vec<String>,
    /// The random search. Its protocol and setup lines also apply to the scenarios.
    pub search: SearchPlan,
}
