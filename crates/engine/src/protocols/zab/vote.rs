//! Comparing and counting votes (ZooKeeper 3.9, FastLeaderElection).

use super::history::Zxid;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::Variable;
use crate::protocol::value::Value;
use crate::translation::{msg, tr};

/// A vote. Votes are ordered by epoch, then by zxid, and then by server ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    /// peerEpoch: currentEpoch of the server that is voted for.
    pub epoch: u64,
    /// The last zxid in its history.
    pub zxid: Zxid,
    /// The server.
    pub leader: NodeId,
}

/// "B (epoch 1, zxid 1.2)" in sentences.
impl Variable for Vote {
    fn value(&self, cluster: &Cluster) -> Value {
        let Vote { epoch, zxid, .. } = *self;
        let leader = cluster.name(self.leader);
        Value::Word(tr!("{leader} (epoch {epoch}, zxid {zxid})", leader, epoch, zxid))
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// The parts of a vote, in the order in which they are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum VotePart {
    Epoch,
    Zxid,
    ServerId,
}

impl Vote {
    /// The first part in which two votes differ, which decides between them.
    pub(super) fn deciding_part(&self, other: &Vote) -> VotePart {
        match () {
            () if self.epoch != other.epoch => VotePart::Epoch,
            () if self.zxid != other.zxid => VotePart::Zxid,
            () => VotePart::ServerId,
        }
    }

    /// Says why one of two different votes beats the other.
    pub(super) fn reason_against(&self, other: &Vote) -> &'static str {
        match self.deciding_part(other) {
            VotePart::Epoch => tr!("the higher epoch decides"),
            VotePart::Zxid => tr!("the epochs tie, so the higher last zxid decides"),
            VotePart::ServerId => tr!("the epochs and zxids tie, so the higher server ID decides"),
        }
    }
}

/// A server's state, as it tells others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ServerState {
    /// It has no leader.
    Looking,
    /// It follows one.
    Following,
    /// It leads, or tries to.
    Leading,
}

impl ServerState {
    /// Its name in scenarios.
    pub fn name(self) -> &'static str {
        match self {
            ServerState::Looking => msg!("looking"),
            ServerState::Following => msg!("following"),
            ServerState::Leading => msg!("leading"),
        }
    }
}

/// The content of a Notification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Notification {
    /// The sender's vote.
    pub vote: Vote,
    /// electionEpoch: the sender's round.
    pub round: u64,
    /// The sender's state.
    pub state: ServerState,
}

impl Notification {
    /// True if this notification counts toward the other one's vote.
    ///
    /// For servers that are not looking, only the leader and its epoch matter, because their zxids and rounds differ if
    /// they joined late (ZOOKEEPER-1732, ZOOKEEPER-1805; Vote.equals).
    pub fn agrees(&self, other: &Notification) -> bool {
        if self.state == ServerState::Looking || other.state == ServerState::Looking {
            self.vote == other.vote && self.round == other.round
        } else {
            self.vote.leader == other.vote.leader && self.vote.epoch == other.vote.epoch
        }
    }
}

/// The servers whose latest notifications agree with this one. `latest` is indexed by server.
pub fn agreeing(latest: &[Option<Notification>], with: &Notification) -> NodeSet {
    let agrees =
        |(_, entry): &(usize, &Option<Notification>)| entry.is_some_and(|it| it.agrees(with));
    latest.iter().enumerate().filter(agrees).map(|(index, _)| NodeId(index as u8)).collect()
}
