//! The messages of Figure 2. A request and its reply are separate messages here, so a reply
//! identifies its request.
//!
//! candidateId and leaderId are not fields here: each is the sender, which the network knows and
//! shows.

use super::log::{Entry, Position};
use super::snapshot::Piece;
use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::protocol::command::written;
use crate::protocol::digest::{Digest, Extension};
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::{DisplayList, Inspect};
use crate::translation::{lookup, tr};
use std::hash::Hash;

/// A message between two servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RaftMessage {
    /// "Vote for me."
    RequestVote {
        /// The candidate's term.
        term: u64,
        /// The end of the candidate's log: lastLogTerm and lastLogIndex.
        last: Position,
        /// True if the election is part of a leadership transfer.
        transfer: Extension<bool>,
    },
    /// The reply to a RequestVote.
    RequestVoteReply {
        /// currentTerm of the voter.
        term: u64,
        /// The term of the RequestVote that it replies to.
        request_term: u64,
        /// True if the candidate has the vote.
        granted: bool,
    },
    /// Replicates entries, or serves as a heartbeat if it has none.
    AppendEntries {
        /// The leader's term.
        term: u64,
        /// The position of the entry just before the new ones: prevLogTerm and prevLogIndex.
        prev: Position,
        /// The new entries; none in a heartbeat.
        entries: Vec<Entry>,
        /// The leader's commitIndex.
        leader_commit: u64,
        /// The leader's heartbeat round, if reads are waiting for its replies.
        round: Extension<u64>,
    },
    /// The reply to an AppendEntries.
    AppendEntriesReply {
        /// currentTerm of the follower.
        term: u64,
        /// The term of the AppendEntries that it replies to.
        request_term: u64,
        /// The outcome.
        outcome: Outcome,
        /// The round of the AppendEntries that it replies to.
        round: Extension<u64>,
    },
    /// "Would you vote for me?"
    PreVote {
        /// The term that it would begin.
        term: u64,
        /// The end of its log.
        last: Position,
    },
    /// The reply to a PreVote.
    PreVoteReply {
        /// currentTerm of the voter.
        term: u64,
        /// The term of the PreVote that it replies to.
        request_term: u64,
        /// True if the candidate would have the vote.
        granted: bool,
    },
    /// A chunk of a snapshot, which replaces a prefix of the log.
    InstallSnapshot(Piece),
    /// The reply to an InstallSnapshot.
    InstallSnapshotReply {
        /// currentTerm of the follower.
        term: u64,
        /// The term of the InstallSnapshot that it replies to.
        request_term: u64,
        /// The last index that the snapshot covers.
        last: u64,
        /// The number of its records that have arrived.
        received: u64,
    },
    /// "Start an election now."
    TimeoutNow {
        /// The leader's term.
        term: u64,
    },
}

/// The outcome of an AppendEntries.
///
/// Modification from paper: Figure 2's `success` alone does not identify its request. Here a
/// success says how far the logs match (as in raft.tla), and a rejection gives the rejected
/// prevLogIndex, with the hint from the end of §5.3.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// success: the follower's log matches up to here.
    Matches {
        /// The last index that the follower confirms.
        match_index: u64,
    },
    /// No entry at prevLogIndex with prevLogTerm.
    Conflicts {
        /// The prevLogIndex that was rejected.
        prev_log_index: u64,
        /// The last position in the follower's log at which the logs may agree: conflictTerm and
        /// conflictIndex.
        hint: Position,
    },
}

impl RaftMessage {
    /// The sender's term.
    pub fn term(&self) -> u64 {
        match self {
            RaftMessage::RequestVote { term, .. }
            | RaftMessage::RequestVoteReply { term, .. }
            | RaftMessage::AppendEntries { term, .. }
            | RaftMessage::AppendEntriesReply { term, .. }
            | RaftMessage::PreVote { term, .. }
            | RaftMessage::PreVoteReply { term, .. }
            | RaftMessage::InstallSnapshot(Piece { term, .. })
            | RaftMessage::InstallSnapshotReply { term, .. }
            | RaftMessage::TimeoutNow { term } => *term,
        }
    }
}

impl Message for RaftMessage {
    const KINDS: &'static [&'static str] = &[
        "RequestVote",
        "RequestVoteReply",
        "AppendEntries",
        "AppendEntriesReply",
        "PreVote",
        "PreVoteReply",
        "InstallSnapshot",
        "InstallSnapshotReply",
        "TimeoutNow",
    ];

    /// The original form leaves out `request_term`.
    fn hash_original(&self, digest: &mut Digest) {
        let variant = std::mem::discriminant(self);
        match self {
            RaftMessage::RequestVoteReply { term, granted, .. } => {
                (variant, term, granted).hash(digest)
            }
            RaftMessage::AppendEntriesReply { term, outcome, round, .. } => {
                (variant, term, outcome, round).hash(digest);
            }
            _ => self.hash(digest),
        }
    }

    fn kind(&self) -> &'static str {
        match self {
            RaftMessage::RequestVote { .. } => "RequestVote",
            RaftMessage::RequestVoteReply { .. } => "RequestVoteReply",
            RaftMessage::AppendEntries { .. } => "AppendEntries",
            RaftMessage::AppendEntriesReply { .. } => "AppendEntriesReply",
            RaftMessage::PreVote { .. } => "PreVote",
            RaftMessage::PreVoteReply { .. } => "PreVoteReply",
            RaftMessage::InstallSnapshot(_) => "InstallSnapshot",
            RaftMessage::InstallSnapshotReply { .. } => "InstallSnapshotReply",
            RaftMessage::TimeoutNow { .. } => "TimeoutNow",
        }
    }

    fn is_reply(&self) -> bool {
        matches!(
            self,
            RaftMessage::RequestVoteReply { .. }
                | RaftMessage::AppendEntriesReply { .. }
                | RaftMessage::PreVoteReply { .. }
                | RaftMessage::InstallSnapshotReply { .. }
        )
    }

    fn epoch(&self) -> Epoch {
        self.term().into()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        see.variable("term", &self.term());
        match self {
            RaftMessage::RequestVote { last, .. } | RaftMessage::PreVote { last, .. } => {
                see.variable("lastLogIndex", &last.index);
                see.variable("lastLogTerm", &last.term);
            }
            RaftMessage::RequestVoteReply { request_term, granted, .. }
            | RaftMessage::PreVoteReply { request_term, granted, .. } => {
                see.variable("requestTerm", request_term);
                see.variable("voteGranted", granted);
            }
            RaftMessage::AppendEntries { prev, entries, leader_commit, .. } => {
                see.variable("prevLogIndex", &prev.index);
                see.variable("prevLogTerm", &prev.term);
                see.variable("entries", &DisplayList { items: entries });
                see.variable("leaderCommit", leader_commit);
            }
            RaftMessage::AppendEntriesReply { request_term, outcome, .. } => {
                see.variable("requestTerm", request_term);
                match outcome {
                    Outcome::Matches { match_index } => {
                        see.variable("success", &true);
                        see.variable("matchIndex", match_index);
                    }
                    Outcome::Conflicts { prev_log_index, hint } => {
                        see.variable("success", &false);
                        see.variable("prevLogIndex", prev_log_index);
                        see.variable("conflictTerm", &hint.term);
                        see.variable("conflictIndex", &hint.index);
                    }
                }
            }
            RaftMessage::InstallSnapshot(Piece { about, offset, data, is_last, .. }) => {
                see.variable("lastIncludedIndex", &about.last.index);
                see.variable("lastIncludedTerm", &about.last.term);
                see.variable("lastConfig", &about.config.to_string());
                see.variable("offset", offset);
                see.variable("data", &DisplayList { items: data });
                see.variable("done", is_last);
            }
            RaftMessage::InstallSnapshotReply { request_term, last, received, .. } => {
                see.variable("requestTerm", request_term);
                see.variable("lastIncludedIndex", last);
                see.variable("received", received);
            }
            RaftMessage::TimeoutNow { .. } => {}
        }
        match self {
            RaftMessage::RequestVote { transfer: Extension(true), .. } => {
                see.variable("leadershipTransfer", &true);
            }
            RaftMessage::AppendEntries { round: Extension(round), .. }
            | RaftMessage::AppendEntriesReply { round: Extension(round), .. }
                if *round > 0 =>
            {
                see.variable("round", round);
            }
            _ => {}
        }
    }

    fn summary(&self) -> String {
        match self {
            RaftMessage::RequestVote { last, .. } | RaftMessage::PreVote { last, .. } => {
                tr!("last {last}", last)
            }
            RaftMessage::RequestVoteReply { granted, .. }
            | RaftMessage::PreVoteReply { granted, .. } => {
                if *granted { tr!("granted") } else { tr!("rejected") }.to_string()
            }
            RaftMessage::InstallSnapshot(Piece { about, .. }) => {
                tr!("up to {end}", end = about.last.index)
            }
            RaftMessage::InstallSnapshotReply { received, .. } => {
                tr!("received {received}", received)
            }
            RaftMessage::TimeoutNow { .. } => tr!("start election").to_string(),
            RaftMessage::AppendEntries { entries, .. } => match entries.len() {
                0 => tr!("heartbeat").to_string(),
                1 => tr!("+1 entry").to_string(),
                n => tr!("+{n} entries", n),
            },
            RaftMessage::AppendEntriesReply {
                outcome: Outcome::Matches { match_index }, ..
            } => {
                tr!("match {match_index}", match_index)
            }
            RaftMessage::AppendEntriesReply { outcome: Outcome::Conflicts { .. }, .. } => {
                tr!("rejected").to_string()
            }
        }
    }
    fn word(&self) -> String {
        match self {
            RaftMessage::RequestVote { .. } => "RequestVote".to_string(),
            RaftMessage::PreVote { .. } => "PreVote".to_string(),
            RaftMessage::InstallSnapshot(_) => "InstallSnapshot".to_string(),
            RaftMessage::InstallSnapshotReply { received, .. } => {
                tr!("received {received}", received)
            }
            RaftMessage::TimeoutNow { .. } => "TimeoutNow".to_string(),
            RaftMessage::AppendEntries { entries, .. } => match &entries[..] {
                [] => String::new(),
                [entry] if entry.command.config().is_some() => tr!("config").to_string(),
                [entry] if entry.command.is_unstated() => lookup("entry").to_string(),
                [entry] => written(&entry.command.to_string()),
                all => tr!("{n} entries", n = all.len()),
            },
            RaftMessage::RequestVoteReply { granted: true, .. }
            | RaftMessage::PreVoteReply { granted: true, .. } => tr!("granted").to_string(),
            RaftMessage::AppendEntriesReply { outcome: Outcome::Matches { .. }, .. } => {
                tr!("ack").to_string()
            }
            RaftMessage::RequestVoteReply { granted: false, .. }
            | RaftMessage::PreVoteReply { granted: false, .. }
            | RaftMessage::AppendEntriesReply { outcome: Outcome::Conflicts { .. }, .. } => {
                tr!("rejected").to_string()
            }
        }
    }

    fn card(&self, _: &Cluster) -> Card {
        self.to_card()
    }
}
