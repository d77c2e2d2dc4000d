//! The rules that a trace is checked against, with the advice for each.

use super::Claim;
use super::causes::*;
use serde::Serialize;

/// If one event breaks several rules, the earlier rule is nearer to the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rule {
    LostTerm,
    LostEntries,
    OldTerm,
    OneVote,
    ElectionRestriction,
    LeaderMajority,
    OneLeader,
    PreviousEntry,
    LogMatching,
    CommitMajority,
    CommitOwnTerm,
    StateMachineSafety,
    ApplyOrder,
}

#[derive(Serialize)]
pub(super) struct About {
    pub rule: &'static str,
    pub title: &'static str,
    pub section: &'static str,
    pub lesson: &'static str,
    pub causes: &'static [&'static str],
}

impl Rule {
    pub fn about(self) -> &'static About {
        &ABOUT[self as usize]
    }

    /// The usual causes of a finding, beginning with those that fit its evidence.
    pub fn causes(self, claim: &Claim) -> Vec<&'static str> {
        let others = self.about().causes.iter().filter(|cause| !claim.causes.contains(cause));
        claim.causes.iter().chain(others).copied().collect()
    }
}

/// In the order of [`Rule`].
static ABOUT: [About; 13] = [
    About {
        rule: "lost-term",
        title: "The term survives a restart",
        section: "Figure 2",
        lesson: "raft-on-disk",
        causes: &[TERM_NOT_PERSISTED],
    },
    About {
        rule: "lost-entries",
        title: "Acknowledged entries are kept",
        section: "§5.3",
        lesson: "raft-log-repair",
        causes: &[
            KEEPS_CONFLICT,
            "The consistency check is off by one, or an index is not adjusted for the snapshot.",
        ],
    },
    About {
        rule: "old-term",
        title: "Old terms are rejected",
        section: "§5.1",
        lesson: "raft-roles",
        causes: &[
            "The handler does not compare the request's term with currentTerm first.",
            "The handler releases its lock between that comparison and its reply.",
            "A late reply lowers currentTerm.",
        ],
    },
    About {
        rule: "one-vote",
        title: "One vote in a term",
        section: "§5.2",
        lesson: "raft-on-disk",
        causes: &[
            VOTE_CLEARED,
            VOTE_NOT_RECORDED,
            "A voter does not adopt the candidate's term.",
            "A goroutine reads currentTerm for its RequestVote after the election has ended.",
        ],
    },
    About {
        rule: "election-restriction",
        title: "A vote needs an up-to-date log",
        section: "§5.4.1",
        lesson: "raft-who-may-lead",
        causes: &[
            LENGTH_FIRST,
            NOT_COMPARED,
            TRUNCATED,
            "The last term is wrong when a snapshot has emptied the log.",
        ],
    },
    About {
        rule: "leader-majority",
        title: "A leader has a majority",
        section: "§5.2",
        lesson: "raft-split-vote",
        causes: &[
            "A vote is counted twice, or a rejection is counted as a vote.",
            STALE_VOTE,
            "The majority is computed as n/2 instead of n/2 + 1.",
            FORMER_LEADER,
        ],
    },
    About {
        rule: "one-leader",
        title: "One leader in a term",
        section: "§5.2",
        lesson: "raft-roles",
        causes: &[
            "A server votes twice, because votedFor is cleared or not persisted.",
            FORMER_LEADER,
        ],
    },
    About {
        rule: "previous-entry",
        title: "The previous entry exists",
        section: "§5.3",
        lesson: "raft-log-repair",
        causes: &[
            "nextIndex is taken from a reply whose conflict index was never set, such as the rejection of an old term.",
            "nextIndex is lowered again for each late or duplicate rejection.",
        ],
    },
    About {
        rule: "log-matching",
        title: "Log Matching",
        section: "§5.3",
        lesson: "raft-log-repair",
        causes: &[
            "The entries of a request are a slice of the log that changes before it is sent. Copy them under the lock.",
            "A follower appends entries at the end of its log instead of after prevLogIndex.",
            "An index is not adjusted for the snapshot.",
        ],
    },
    About {
        rule: "commit-majority",
        title: "A commit has a majority",
        section: "§5.3",
        lesson: "raft-replication",
        causes: &[
            "matchIndex is set from the log's present length or from nextIndex, instead of prevLogIndex + len(entries) of the request.",
            "A reply from an earlier term is counted, or matchIndex is not reset after an election.",
            "A server is counted twice, or the majority is too small.",
        ],
    },
    About {
        rule: "commit-own-term",
        title: "Only the leader's own term is counted",
        section: "§5.4.2",
        lesson: "raft-figure-8",
        causes: &[
            "The leader advances commitIndex to N without checking that log[N].term equals currentTerm.",
        ],
    },
    About {
        rule: "state-machine-safety",
        title: "State Machine Safety",
        section: "§5.4.3",
        lesson: "raft-log-repair",
        causes: &[
            COMMITS_UNCHECKED,
            NO_CONSISTENCY_CHECK,
            COMMITS_EARLY,
            KEEPS_CONFLICT,
            TRUNCATED,
            "A server with an outdated log has won an election.",
            "The log is not persisted, or is read for applying without the lock.",
        ],
    },
    About {
        rule: "apply-order",
        title: "Entries are applied in order",
        section: "§5.3",
        lesson: "raft-replication",
        causes: &[
            "Several goroutines send on the apply channel. Use a single one.",
            "lastApplied is advanced past entries that have not been sent.",
        ],
    },
];
