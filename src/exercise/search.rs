//! The third layer of an exercise's tests: a random search for a run in which the learner's code fails.

use serde::{Deserialize, Serialize};

/// What a search may try.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchPlan {
    /// The protocol's name in scenarios: `custom-raft` or `custom`.
    pub protocol: String,
    /// The sizes of the clusters. The first is the most common.
    pub sizes: Vec<u8>,
    /// The faults that the code has to tolerate.
    pub faults: Vec<FaultKind>,
    /// True if clients send requests. Otherwise the cluster only has to elect a leader.
    pub requests: bool,
    /// The number of events after which the search ends.
    pub events: u64,
    /// Further setup lines, such as `set check-disks on`.
    #[serde(default)]
    pub setup: Vec<String>,
}

/// A kind of fault that a search may inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    /// Messages are lost.
    Loss,
    /// Messages arrive late and out of order, and timers fire early.
    Delay,
    /// Messages arrive twice.
    Duplicate,
    /// The network is partitioned.
    Partition,
    /// Nodes crash, and restart from their disks.
    Crash,
    /// Nodes start from disks whose logs differ. This applies only to `custom-raft`.
    DifferentLogs,
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tried {
    /// The number of events that were searched, without those of shrinking.
    pub events: u64,
    /// The number of runs.
    pub runs: u32,
    /// The seed with which a longer search continues.
    pub next_seed: u32,
    /// True if a failure was found, and the search is now making it shorter.
    pub is_shrinking: bool,
}
