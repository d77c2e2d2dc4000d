//! What "Can this happen?" can ask about ZAB, and the grid for its starting state.

use crate::protocol::domain::Numbering;
use crate::protocol::questions::{
    Commit, Election, Grid, Outcome, Questions, Replication, Synchronization,
};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    names: &["zab", "zookeeper"],
    log_variable: "history",
    // The winner is leading before it is established.
    elected_roles: &["leading"],
    election: Some(Election {
        term: "currentEpoch",
        vote: None,
        one_leader: Some("One Leader an Epoch"),
        // Fast Leader Election prefers the latest history, and then the highest server ID.
        has_favorite: true,
        synchronization: Some(Synchronization {
            has_term: "phase != discovery",
            // The leader can still adopt a follower's history until it has synchronized a quorum.
            is_done: "phase = broadcast",
            rounds: 4,
        }),
    }),
    replication: Some(Replication {
        numbering: Numbering::Zxid,
        commit: Commit::UpToNumber("lastCommitted"),
        announces_commits: true,
        commits_only_own_term: false,
        // The follower may have to join a leader that is already established.
        repair_steps: 8,
        keeps_committed: "Initial History Complete",
        applies_same: "Agreement",
    }),
    grid: Some(Grid {
        list: Some("history"),
        values: &["lastZxid", "currentEpoch", "acceptedEpoch"],
        leading: 1,
        proposal: None,
        pair_sign: '.',
        has_head_row: false,
        advice: msg!(
            "Type each server's last zxid, such as 1.9 or 0x100000009, or else its whole history."
        ),
        sample_line: "S1: zxid=1.9",
        example: "1: lastZxid=1.3\n2: lastZxid=1.2\n3: lastZxid=1.1",
    }),
    outcomes: &[Outcome::STALE_READ],
    invariant_variables: &[
        ("Agreement", &["lastCommitted", "history", "state"]),
        ("One Leader an Epoch", &["role", "currentEpoch", "acceptedEpoch"]),
        ("Initial History Complete", &["committed", "history"]),
        ("One Transaction a Zxid", &["history", "lastZxid"]),
        ("Epochs Never Fall", &["currentEpoch", "acceptedEpoch"]),
    ],
    ..Questions::INVARIANTS_ONLY
};
