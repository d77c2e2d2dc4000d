//! What the other pages and the searches say about the quorum register.

use crate::protocol::about::{About, Need, OptionTopic, RuleRow, Words, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "ABD, read repair, leaderless replication",
    rules: RULES,
    violations: &[("Timestamp Monotonicity", "An older value overwrites a newer one")],
    options: &[("resend", msg!("Resend timeout"), OptionTopic::Timers)],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    aliases: &["abd"],
    options: &[("R", "read-quorum"), ("W", "write-quorum")],
    ..Words::MAJORITY
};

const RULES: &[RuleRow] = &[
    safety_rule("quorum-register.write-back", "Write a value back before returning it", 1),
    safety_rule("quorum-register.query-before-write", "Query a quorum before a write", 0),
    safety_rule("quorum-register.keep-newer", "Keep the value with the later timestamp", 1),
    safety_rule("quorum-register.persist-before-ack", "Persist a value before acknowledging it", 0)
        .set(&[("disk", "10ms")])
        .needs(&[Need::SLOW_DISK]),
];
