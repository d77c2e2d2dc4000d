//! What the other pages and the searches say about two-phase commit.

use crate::protocol::about::{About, OptionTopic, RuleRow, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "2PC, XA, atomic commit, distributed transactions",
    rules: RULES,
    rule_headings: &[("two-phase-commit", msg!("Two-phase commit"))],
    violations: &[
        ("Atomicity", "One node commits and another aborts"),
        ("Decision Stability", "A node reverses its decision"),
        ("Commit Validity", "A node commits without every yes vote"),
    ],
    options: &[
        ("vote-timeout", msg!("Vote timeout"), OptionTopic::Timers),
        ("decision-timeout", msg!("Decision timeout"), OptionTopic::Timers),
        ("idle-timeout", msg!("Timeout before Prepare"), OptionTopic::Timers),
        ("cooperative", msg!("Cooperative termination"), OptionTopic::Other),
    ],
    ..About::NOTHING
};

const RULES: &[RuleRow] = &[
    safety_rule("two-phase-commit.unanimity", "Commit only if all vote yes", 0),
    safety_rule("two-phase-commit.no-abort-after-yes", "Never abort alone after voting yes", 1),
    safety_rule("two-phase-commit.no-commit-on-timeout", "Never commit on a timeout", 1),
    safety_rule("two-phase-commit.persist-prepare", "Persist a yes vote before sending it", 0),
    safety_rule("two-phase-commit.persist-decision", "Persist the decision before sending it", 1),
];
