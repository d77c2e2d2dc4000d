//! The roles of a server, each with the state that only it has.

use super::follower_sync::Incoming;
use super::history::{History, Zxid};
use super::vote::Notification;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::outbox::Request;
use crate::translation::msg;

/// A server's role, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Looking(Looking),
    Following(Following),
    Leading(Leading),
}

/// The state of a server without a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Looking {
    /// recvset: the last vote of each server in this round.
    pub votes: Vec<Option<Notification>>,
    /// outofelection: the notifications of servers that are not looking.
    pub out_of_election: Vec<Option<Notification>>,
    /// True if a quorum agrees with this server's vote, and the server is waiting in case a better vote arrives.
    pub is_finalizing: bool,
    /// CEPOCHs that arrived early, from servers that finished the election first.
    pub early: Vec<(NodeId, u64)>,
}

/// A follower's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Following {
    pub leader: NodeId,
    pub phase: Phase,
    /// True if it has heard from the leader since it started following.
    pub is_connected: bool,
    /// True if it has replied to NEWEPOCH.
    pub has_promised: bool,
    /// ZooKeeper: the state that the leader has sent to bring it up to date.
    pub incoming: Option<Incoming>,
    /// Reads that wait for a sync.
    pub reads: Vec<Request>,
}

/// A leader's state, by node, itself included.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leading {
    pub phase: Phase,
    /// e', once it is chosen.
    pub epoch: Option<u64>,
    /// Followers with a connection.
    pub connected: NodeSet,
    /// CEPOCH received: the epochs.
    pub cepochs: Vec<Option<u64>>,
    /// ACK-E received: the histories of the servers that have promised.
    pub promised: Vec<Option<Summary>>,
    /// The last zxid that each follower has reported.
    pub lasts: Vec<Option<Zxid>>,
    /// The length of the history that each server was sent with NEWLEADER.
    pub sent: Vec<Option<u64>>,
    /// ACK-LD received, ever.
    pub acknowledged: NodeSet,
    /// ACK-LD received on the present connection.
    pub synced: NodeSet,
    /// The length of the initial history.
    pub initial: u64,
    /// Proposals that are not committed: the index of each, and the servers that have it on disk.
    pub outstanding: Vec<(u64, NodeSet)>,
    /// The followers that it has heard from since the connection timer was set.
    pub heard: NodeSet,
    /// Syncs that wait until everything up to an index is committed.
    pub syncs: Vec<(u64, NodeId, u64)>,
    /// The leader's own reads that wait for a sync.
    pub reads: Vec<Request>,
}

/// A server's history as ACK-E reports it: compared as step l.1.2 compares them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Summary {
    pub current_epoch: u64,
    pub last: Zxid,
    /// The history, which ZooKeeper does not send.
    pub history: Option<History>,
}

/// The phases of an epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Phase {
    Discovery,
    Synchronization,
    Broadcast,
}

impl Phase {
    pub fn name(self) -> &'static str {
        match self {
            Phase::Discovery => msg!("discovery"),
            Phase::Synchronization => msg!("synchronization"),
            Phase::Broadcast => msg!("broadcast"),
        }
    }
}

/// What a server does once a write has been fsynced.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum OnSynced {
    /// The leader has promised its own epoch.
    CountPromise(u64),
    /// The leader has its initial history.
    CountAckLeader(u64),
    /// The leader has its own proposal.
    CountAck(Zxid),
    /// The history is durable, so f.a is written next.
    WriteEpoch(u64),
    /// f.a is durable and the history is written next, which is the wrong order.
    WriteHistory(History),
}
