//! What "Can this happen?" can ask about two-phase commit.

use crate::protocol::questions::{Outcome, Questions};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    outcomes: &[BLOCKED, COMMITS, ABORTS_ALONE, ABORTS_AFTER_YES, DISAGREE, LACKS_A_VOTE],
    grid: Some(super::given::GRID),
    invariant_variables: INVARIANT_VARIABLES,
    ..Questions::INVARIANTS_ONLY
};

pub const INVARIANT_VARIABLES: &[(&str, &[&str])] = &[
    ("Atomicity", &["status", "decision"]),
    ("Decision Stability", &["decision", "records"]),
    ("Commit Validity", &["status", "decision", "vote", "yesVotes", "noVotes"]),
];

pub const BLOCKED: Outcome = Outcome {
    id: "be-blocked",
    sentence: msg!("Can a participant be blocked?"),
    condition: "count(blocked = true) > 0",
    meaning: msg!(
        "A participant is blocked if it has voted yes, and its request for the decision gets no reply."
    ),
};

pub const COMMITS: Outcome = Outcome::new(
    "transaction-commits",
    msg!("Can the transaction commit?"),
    "count(status = committed) > 0",
);

pub const ABORTS_ALONE: Outcome = Outcome::new(
    "abort-alone",
    msg!("Can a participant abort on its own?"),
    "cited two-phase-commit.abort-alone",
);

pub const ABORTS_AFTER_YES: Outcome = Outcome::new(
    "abort-after-yes",
    msg!("Can the transaction abort after a yes vote?"),
    "count(records contains prepare and status = aborted) > 0",
);

pub const DISAGREE: Outcome = Outcome::new(
    "commit-and-abort",
    msg!("Can one node commit while another aborts?"),
    "not holds(\"Atomicity\")",
);

pub const LACKS_A_VOTE: Outcome = Outcome::new(
    "commit-without-vote",
    msg!("Can a node commit without every yes vote?"),
    "not holds(\"Commit Validity\")",
);
