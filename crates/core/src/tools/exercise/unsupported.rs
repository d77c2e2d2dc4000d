//! Recognizes the designs of Raft that the built-in tests do not allow, so that a failure can name the rule behind it.

use super::script::{Ending, Played, play_in_slices};
use crate::catalog::own_node::NodeCode;

macro_rules! scenarios {
    ($($name:literal),*) => {
        &[$(include_str!(concat!(env!("QUORARIUM_FILES"), "/content/exercises/tests/unsupported/", $name, ".scenario"))),*]
    };
}

/// A node passes one of these scenarios only if it has that design, and the scenario's note states the rule.
const DESIGNS: &[&str] = scenarios![
    "election-ticker",
    "pre-vote",
    "sticky-leader",
    "check-quorum",
    "election-timeout",
    "deferred-election",
    "deferred-follower",
    "deferred-append",
    "endless-messages",
    "rare-heartbeats",
    "slow-timers"
];

/// The first rule that a Raft is seen to break.
pub async fn broken_rule(code: &NodeCode) -> Option<String> {
    for text in DESIGNS {
        if let Ok(Played { session, ending: Ending::Passed, .. }) = play_in_slices(text, code).await
        {
            return session.caption().map(str::to_string);
        }
    }
    None
}
