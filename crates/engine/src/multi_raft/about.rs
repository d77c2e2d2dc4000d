//! What the other pages say about Multi-Raft.

use crate::protocol::about::{About, RuleRow, other_rule};

pub const ABOUT: About = About {
    rules: RULES,
    invariant_titles: &[
        ("Ranges Tile the Keys", "Key Space Coverage"),
        ("No Overlap on a Store", "Replica Disjointness"),
        ("Epochs Grow", "Range Epoch Monotonicity"),
        ("Keys Within Bounds", "Range Containment"),
        ("Same Birth", "Split Consistency"),
        ("Quiet Means Equal", "Quiescence Safety"),
        ("Enough Replicas", "Replica Preservation"),
    ],
    sources: &[("PD", "TiKV's Placement Driver")],
    ..About::NOTHING
};

const RULES: &[RuleRow] = &[
    other_rule("fleet.sleep-only-when-equal", "Quiesce only when the logs match"),
    other_rule("fleet.check-last-heartbeat", "Check the log before quiescing"),
    other_rule("fleet.wake-on-return", "Wake a range when a store returns"),
    other_rule("fleet.wake-on-loss", "Wake a range when its leader's store fails"),
    other_rule("fleet.check-route", "Reject keys outside the range"),
    other_rule("fleet.split-in-log", "Split a range through its log"),
    other_rule("fleet.keep-vote-at-split", "Keep an earlier vote after a split"),
    other_rule("fleet.freeze-before-merge", "Freeze a range before merging it"),
    other_rule("fleet.merge-same-stores", "Merge only ranges on the same stores"),
    other_rule("fleet.learner-first", "Add a new replica as a learner first"),
    other_rule("fleet.ask-before-transfer", "Ask the target before a transfer"),
    other_rule("fleet.order-epoch", "Reject an outdated replica move"),
    other_rule("fleet.balance-tolerance", "Tolerate a small imbalance"),
];
