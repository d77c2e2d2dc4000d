//! What "Can this happen?" can ask about Raft, and the grid for its starting state.

use crate::protocol::domain::Numbering;
use crate::protocol::questions::{Commit, Election, Grid, Outcome, Questions, Replication};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    names: &["raft"],
    snapshot_index: Some("snapshotIndex"),
    election: Some(Election {
        term: "currentTerm",
        vote: Some("votedFor"),
        one_leader: Some("Election Safety"),
        has_favorite: false,
        synchronization: None,
    }),
    replication: Some(Replication {
        numbering: Numbering::Term,
        commit: Commit::UpToIndex("commitIndex"),
        announces_commits: false,
        commits_only_own_term: true,
        // The follower may have to reject the leader's first AppendEntries.
        repair_steps: 2,
        keeps_committed: "Leader Completeness",
        applies_same: "State Machine Safety",
    }),
    outcomes: &[
        Outcome::new(
            "be-overwritten-uncommitted",
            msg!("Can an uncommitted entry be overwritten?"),
            "cited raft.truncate-conflict and holds(\"Leader Completeness\") and holds(\"State Machine Safety\")",
        ),
        Outcome::STALE_READ,
    ],
    grid: Some(Grid {
        list: Some("log"),
        values: &["currentTerm", "votedFor"],
        leading: 0,
        proposal: None,
        pair_sign: ':',
        has_head_row: false,
        advice: msg!("Type the term of each log entry, with spaces between them."),
        sample_line: "S1: 5 6 7",
        example: "1: 1 2 3\n2: 1 2\n3: 1 currentTerm=3 votedFor=S1",
    }),
    invariant_variables: &[
        ("Election Safety", &["role", "currentTerm"]),
        ("Log Matching", &["log"]),
        ("Leader Completeness", &["committed", "log", "commitIndex"]),
        ("State Machine Safety", &["lastApplied", "log", "state"]),
        ("Commit Within Log", &["commitIndex", "log"]),
        ("Commit Never Falls", &["commitIndex"]),
        ("Terms Never Fall", &["currentTerm"]),
        ("One Vote a Term", &["votedFor", "currentTerm"]),
        ("Match Is Durable", &["matchIndex", "log"]),
        ("Next Above Match", &["nextIndex", "matchIndex"]),
    ],
    ..Questions::INVARIANTS_ONLY
};
