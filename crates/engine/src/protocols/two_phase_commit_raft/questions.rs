//! What "Can this happen?" can ask about two-phase commit with a replicated coordinator.

use crate::protocol::Protocol;
use crate::protocol::questions::{Outcome, Questions};
use crate::protocols::raft::Raft;
use crate::protocols::two_phase_commit::questions::{
    ABORTS_AFTER_YES, ABORTS_ALONE, BLOCKED, COMMITS, DISAGREE, INVARIANT_VARIABLES, LACKS_A_VOTE,
};
use crate::translation::msg;

/// The coordinator's replicas keep Raft's log, but the questions are about the transaction.
pub(super) const QUESTIONS: Questions = Questions {
    outcomes: &[
        BLOCKED,
        COMMITS,
        ABORTS_ALONE,
        ABORTS_AFTER_YES,
        DISAGREE,
        LACKS_A_VOTE,
        Outcome::new(
            "leaders-at-once",
            msg!("Can two coordinators lead at the same time?"),
            "count(role = leader) >= 2",
        ),
    ],
    invariant_variables: INVARIANT_VARIABLES,
    ..Raft::QUESTIONS.for_layer_above()
};
