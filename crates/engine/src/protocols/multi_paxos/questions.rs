//! What "Can this happen?" can ask about Multi-Paxos, and the grid for its starting state.

use crate::protocol::domain::Numbering;
use crate::protocol::questions::{Commit, Election, Grid, Outcome, Questions, Replication};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    names: &["paxos", "multi", "basic"],
    election: Some(Election {
        term: "ballot",
        vote: None,
        // A ballot includes the name of its node, so no other node can lead in it.
        one_leader: None,
        has_favorite: false,
        synchronization: None,
    }),
    replication: Some(Replication {
        numbering: Numbering::Ballot,
        commit: Commit::EachSlot("decided"),
        announces_commits: true,
        commits_only_own_term: false,
        repair_steps: 0,
        keeps_committed: "Agreement",
        applies_same: "Executed Prefix",
    }),
    one_value: Some("Agreement"),
    learns_chosen: Some("Decided Is Chosen"),
    outcomes: &[Outcome::STALE_READ],
    grid: Some(Grid {
        list: Some("log"),
        values: &["promised"],
        leading: 1,
        proposal: None,
        pair_sign: ':',
        has_head_row: false,
        advice: msg!(
            "Type each node's promise, such as 2, and what it has accepted in each slot, such as 1:X."
        ),
        sample_line: "S1: 1:X 2:Y",
        example: "1: 1:x=1 1:y=1\n2: 1:x=1 promised=2\n3: promised=2",
    }),
    invariant_variables: &[
        ("Agreement", &["decided", "committed"]),
        ("Promise Monotonic", &["promised", "log"]),
        ("One Value a Ballot and Slot", &["log"]),
        ("Executed Prefix", &["executed", "state"]),
        ("No Gap Executed", &["executed", "decided"]),
    ],
    ..Questions::INVARIANTS_ONLY
};
