//! What "Can this happen?" can ask about the quorum register.

use crate::protocol::questions::{Outcome, Questions};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    outcomes: &[
        Outcome::STALE_READ,
        Outcome::replicas_differ("count(stored != {node}.stored) > 0"),
        Outcome::new(
            "write-back",
            msg!("Can a read write a value back?"),
            "cited quorum-register.write-back",
        ),
        Outcome::goes_back("not holds(\"Timestamp Monotonicity\")"),
    ],
    grid: Some(super::given::GRID),
    invariant_variables: &[("Timestamp Monotonicity", &["timestamp", "stored"])],
    ..Questions::INVARIANTS_ONLY
};
