//! Raft, as Ongaro and Ousterhout give it in "In Search of an Understandable Consensus Algorithm (Extended Version)"
//! (2014), with section numbers of that paper; where Ongaro's dissertation (2014) or raft.tla decides a detail, the
//! place says so.
//!
//! One server leads a term. It is elected by a majority, takes every command into its log, and copies its log to the
//! others. An entry is committed once a majority has it on disk, and then every server applies it. Two ideas make it
//! safe: a server votes once a term, so a term has one leader; and it votes only for logs at least as up to date as its
//! own, so a leader has every committed entry.
//!
//! | in the paper | here |
//! |---|---|
//! | currentTerm, votedFor, log\[\] | [`node::Persistent`] |
//! | commitIndex, lastApplied | fields of [`node::Raft`] |
//! | nextIndex\[\], matchIndex\[\] | `Progress` in [`node`] |
//! | RequestVote RPC, §5.2 and §5.4.1 | [`election`] |
//! | AppendEntries RPC, §5.3 | [`append_entries`] |
//! | Rules for leaders, §5.3 and §5.4.2 | [`replication`] |
//! | Figure 3 | [`invariants::INVARIANTS`] |
//! | Log compaction, §7 | [`snapshot`] |
//! | Membership changes, dissertation §4 | [`membership`] |
//! | Leadership transfer, dissertation §3.10 | [`transfer`] |
//! | PreVote and CheckQuorum, dissertation §9.6 and §6.2 | [`pre_vote`] |
//! | Reads without the log, dissertation §6.4 | [`reads`] |
//!
//! Modifications from paper, each stated where it is made: an answer to AppendEntries names its request, since requests
//! and answers are separate messages here; a refusal carries a hint, as §5.3 suggests, but etcd's: the last place that
//! may agree; a leader counts itself only when its own disk has an entry (dissertation, §10.2.1), and a candidate
//! itself when its disk has its vote; a candidate that can no longer win is a follower at once, as in etcd, where the
//! paper lets it wait for its timer; a heartbeat carries what a follower misses, unless `heartbeat-entries` is off.
//!
//! The extensions are off by default, and members change only when somebody asks for it: without them a run is what Figure 2
//! makes it.

pub mod append_entries;
pub mod design_choices;
pub mod election;
mod given;
mod headlines;
pub mod inspect;
pub mod invariants;
pub mod log;
pub mod membership;
pub mod message;
pub mod node;
pub mod options;
pub mod pre_vote;
pub mod reads;
pub mod replication;
pub mod rules;
pub mod snapshot;
pub mod transfer;

pub use crate::deprecated::raft::*;
pub use node::Raft;
