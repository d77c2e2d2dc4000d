//! What the other pages and the searches say about two-phase commit over Raft.

use crate::protocol::about::{About, RuleRow, Words, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "2PC over consensus, distributed transactions",
    rules: RULES,
    rule_headings: &[("two-phase-commit-raft", msg!("Two-phase commit"))],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    aliases: &["2pc-raft", "2pc-over-raft", "two-phase-commit-over-raft"],
    built_on: &["two-phase-commit", "raft"],
    leader: &["coordinator"],
    ..Words::MAJORITY
};

const RULES: &[RuleRow] = &[
    safety_rule(
        "two-phase-commit-raft.commit-before-announcing",
        "Replicate the decision before sending it",
        1,
    ),
    safety_rule(
        "two-phase-commit-raft.recover-from-log",
        "Recover from the log before aborting",
        0,
    ),
];
