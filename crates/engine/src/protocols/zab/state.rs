//! The roles of a server, each with the state that only it has.

use super::history::{History, Zxid};
use super::vote::Notification;
use super::zookeeper_follower::Incoming;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::outbox::Request;
use crate::protocol::unhashed::Unhashed;
use crate::translation::msg;

/// A server's role, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Looking(Looking),
    Following(Following),
    Leading(Leading),
}

impl Role {
    /// The phase of a leader or a follower.
    pub fn phase(&self) -> Option<Phase> {
        match self {
            Role::Looking(_) => None,
            Role::Following(following) => Some(following.phase),
            Role::Leading(leading) => Some(leading.phase),
        }
    }
}

/// The state of a server without a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Looking {
    /// recvset: the last vote of each server in this round.
    pub votes: Vec<Option<Notification>>,
    /// outofelection: the notifications of servers that are not looking.
    pub out_of_election: Vec<Option<Notification>>,
    /// True if a quorum agrees with this server's vote, and it is waiting for a better vote.
    pub is_finalizing: bool,
    /// CEPOCHs that arrived early, from servers that finished the election first.
    pub early_cepochs: Vec<(NodeId, u64)>,
}

impl Looking {
    /// The state before any vote has arrived.
    pub fn new(size: usize) -> Self {
        Looking {
            votes: vec![None; size],
            out_of_election: vec![None; size],
            is_finalizing: false,
            early_cepochs: Vec::new(),
        }
    }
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
    /// ZooKeeper: the number of transactions that it has received as a snapshot.
    pub snapshot_length: Unhashed<u64>,
    /// Reads that wait for a sync.
    pub reads: Vec<Request>,
}

impl Following {
    /// The state before the leader has replied.
    pub fn new(leader: NodeId) -> Self {
        Following {
            leader,
            phase: Phase::Discovery,
            is_connected: false,
            has_promised: false,
            incoming: None,
            snapshot_length: Unhashed(0),
            reads: Vec::new(),
        }
    }
}

/// A leader's state. The lists of options have an entry for each server, including the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leading {
    pub phase: Phase,
    /// The new epoch (e' in the paper), once it is chosen.
    pub epoch: Option<u64>,
    /// The followers that have a connection to the leader.
    pub connected: NodeSet,
    /// The acceptedEpoch that each server reported in CEPOCH.
    pub cepochs: Vec<Option<u64>>,
    /// The promise that each server made in ACKEPOCH.
    pub promised: Vec<Option<Promise>>,
    /// The last zxid that each follower has reported.
    pub last_zxids: Vec<Option<Zxid>>,
    /// The length of the history that each follower was sent with NEWLEADER.
    pub sent_length: Vec<Option<u64>>,
    /// The servers that have ever acknowledged NEWLEADER, including the leader.
    pub acknowledged: NodeSet,
    /// The followers that have acknowledged NEWLEADER on their current connection.
    pub synced: NodeSet,
    /// The length of the initial history.
    pub initial_length: u64,
    /// The uncommitted proposals: the index of each, and the servers that have it on disk.
    pub outstanding: Vec<(u64, NodeSet)>,
    /// The followers that it has heard from since the connection timer was set.
    pub heard_from: NodeSet,
    /// The syncs that it has not replied to, oldest first.
    pub syncs: Vec<PendingSync>,
    /// The leader's own reads that wait for a sync.
    pub reads: Vec<Request>,
}

impl Leading {
    /// The state before any follower has connected.
    pub fn new(size: usize) -> Self {
        Leading {
            phase: Phase::Discovery,
            epoch: None,
            connected: NodeSet::EMPTY,
            cepochs: vec![None; size],
            promised: vec![None; size],
            last_zxids: vec![None; size],
            sent_length: vec![None; size],
            acknowledged: NodeSet::EMPTY,
            synced: NodeSet::EMPTY,
            initial_length: 0,
            outstanding: Vec::new(),
            heard_from: NodeSet::EMPTY,
            syncs: Vec::new(),
            reads: Vec::new(),
        }
    }
}

/// What a server reports about its history when it promises an epoch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Promise {
    pub current_epoch: u64,
    pub last: Zxid,
    /// The history, which ZooKeeper does not send.
    pub history: Option<History>,
}

/// A sync whose reply waits until everything up to an index is committed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingSync {
    pub index: u64,
    /// The server that asked, which may be the leader itself.
    pub server: NodeId,
    /// That server's number for the request.
    pub number: u64,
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
    /// The history is durable, so currentEpoch is written next.
    WriteEpoch(u64),
    /// currentEpoch is durable and the history is written next, which is the wrong order.
    WriteHistory(History),
}
