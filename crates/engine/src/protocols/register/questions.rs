//! What "Can this happen?" can ask about the register without consensus.

use crate::protocol::questions::{Outcome, Questions};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    outcomes: &[
        Outcome::STALE_READ,
        Outcome::replicas_differ("count(register != {node}.register) > 0"),
        Outcome::new(
            "ignore-write",
            msg!("Can a replica ignore a write that it receives?"),
            "cited register.ignore-older",
        ),
        Outcome::goes_back("not holds(\"Newest Write Kept\")"),
    ],
    invariant_variables: &[("Newest Write Kept", &["register", "state"])],
    ..Questions::INVARIANTS_ONLY
};
