//! What "Can this happen?" can ask about PBFT.

use crate::protocol::questions::{Outcome, Questions};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    names: &["pbft"],
    outcomes: &[
        Outcome::new("execute-request", msg!("Can a request be executed?"), "cited pbft.execute"),
        Outcome::new("become-primary", msg!("Can {node} become primary?"), "{node}.role = primary"),
        Outcome {
            id: "primaries-at-once",
            sentence: msg!("Can two replicas be primary at the same time?"),
            condition: "count(role = primary) >= 2",
            meaning: msg!("This includes a primary that has not yet heard of the next view."),
        },
        Outcome::new(
            "prepare-different",
            msg!("Can honest replicas prepare conflicting requests in one view?"),
            "not holds(\"Prepare Uniqueness\")",
        ),
        Outcome::new(
            "execute-different",
            msg!("Can honest replicas execute requests in different orders, or one request twice?"),
            "not holds(\"SafetyInv\")",
        ),
    ],
    invariant_variables: &[
        ("SafetyInv", &["executed", "state", "committed"]),
        ("CommittedInv", &["committedLocal", "prepared"]),
        ("Prepare Uniqueness", &["prepared"]),
    ],
    ..Questions::INVARIANTS_ONLY
};
