//! The ghost: the votes of acceptors, the proposals made, and the chosen value.

use super::requests::Requests;
use super::{Seen, acceptors, proposal};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::digest::Digest;
use crate::protocol::inspect::RequestStatus;
use crate::protocol::theory::Explorable;
use crate::protocol::value::Value;
use crate::protocols::ballot::Ballot;
use crate::protocols::paxos::message::{PaxosMessage, Vote};
use crate::protocols::paxos::node::{ACCEPTORS, Paxos};
use crate::protocols::paxos::node::{Persistent, RoleRef};
use crate::protocols::quorum::majority;
use litemap::LiteMap;

/// The ghost. No node reads it.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The values that proposers were told to propose.
    proposed: Vec<Command>,
    /// The proposals made, by number.
    proposals: LiteMap<Ballot, Command>,
    /// Proposals that some disk held at the beginning: their requests are gone, and nobody will accept them any more.
    old_proposals: LiteMap<Ballot, Command>,
    /// The past of each acceptor.
    acceptors: LiteMap<NodeId, Past>,
    /// The proposals that a majority has accepted, in the order in which they were chosen.
    chosen: Vec<Vote>,
    /// The value that each node last took to be chosen, crashed ones included.
    known: LiteMap<NodeId, Command>,
    /// The progress of the requests.
    requests: Requests,
}

/// An acceptor's past.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Past {
    /// The highest number that it has promised, as far as that binds it.
    pub promised: Option<Ballot>,
    /// The proposals that it has accepted, once they were on its disk.
    votes: LiteMap<Ballot, Command>,
    /// The proposals that it has accepted and its disk does not hold yet.
    pending: Vec<Vote>,
}

/// True if so many acceptors are a majority of all.
pub(super) fn is_majority(cluster: &Cluster, count: usize) -> bool {
    count >= majority(acceptors(cluster).count())
}

impl Ghost {
    /// The chosen value, or none.
    pub(in crate::protocols::paxos) fn chosen(&self) -> Value {
        let first = self.first_chosen();
        first.map_or(Value::None, |vote| Value::from_text(&vote.value.to_string()))
    }

    pub(super) fn requests(&self) -> &Requests {
        &self.requests
    }

    /// The progress of an acceptance under this number, if the acceptor does not refuse.
    pub(super) fn acceptance(&self, node: NodeId, n: Ballot) -> Option<RequestStatus> {
        let past = self.acceptor(node)?;
        let is_pending = past.pending.iter().any(|vote| vote.n == n);
        let pending = is_pending.then_some(RequestStatus::Writing);
        if past.votes.contains_key(&n) { Some(RequestStatus::Done) } else { pending }
    }

    pub(in crate::protocols::paxos) fn first_chosen(&self) -> Option<&Vote> {
        self.chosen.first()
    }

    pub(super) fn chosen_votes(&self) -> &[Vote] {
        &self.chosen
    }

    pub(super) fn is_chosen(&self, value: &Command) -> bool {
        self.chosen.iter().any(|vote| vote.value == *value)
    }

    pub(super) fn is_proposed(&self, value: &Command) -> bool {
        self.proposed.contains(value)
    }

    pub(super) fn known(&self) -> impl Iterator<Item = (NodeId, &Command)> {
        self.known.iter().map(|(node, value)| (*node, value))
    }

    pub(super) fn proposals(&self) -> &LiteMap<Ballot, Command> {
        &self.proposals
    }

    /// All proposals that were ever made, those from before the beginning first.
    pub(super) fn all_proposals(&self) -> impl Iterator<Item = (&Ballot, &Command)> {
        self.old_proposals.iter().chain(self.proposals.iter())
    }

    pub(super) fn acceptor(&self, node: NodeId) -> Option<&Past> {
        self.acceptors.get(&node)
    }

    pub(super) fn has_voted(&self, node: NodeId, n: Ballot, value: &Command) -> bool {
        self.acceptor(node).is_some_and(|past| past.votes.get(&n) == Some(value))
    }

    /// The highest number below `n` under which an acceptor has accepted something.
    pub(super) fn highest_vote_below(&self, node: NodeId, n: Ballot) -> Option<Ballot> {
        let past = self.acceptor(node)?;
        past.votes.keys().rev().find(|voted| **voted < n).copied()
    }

    /// The proposals that the changed acceptor has accepted and its disk holds since this event.
    ///
    /// Two acceptances can get onto the disk by one sync, so that it never shows the first. An acceptor that starts
    /// from a disk that was given to it has accepted nothing just now.
    pub(super) fn fresh_votes(&self, witness: Seen) -> Vec<Vote> {
        let node = witness.changed();
        let (Persistent::Acceptor(disk), Some(past)) = (witness.disk(node), self.acceptor(node))
        else {
            return Vec::new();
        };
        let durable = disk.accepted.as_ref().map(|vote| vote.n);
        let mut votes = past.pending.clone();
        votes.extend(disk.accepted.clone());
        votes
            .retain(|vote| Some(vote.n) <= durable && past.votes.get(&vote.n) != Some(&vote.value));
        votes.dedup();
        votes
    }

    /// The proposals that become chosen through these new votes of the changed acceptor.
    pub(super) fn chosen_by(&self, votes: &[Vote], witness: Seen) -> Vec<Vote> {
        let node = witness.changed();
        let mut votes = votes.to_vec();
        votes.retain(|vote| {
            let others = acceptors(witness.cluster()).filter(|other| *other != node);
            let voters = others.filter(|other| self.has_voted(*other, vote.n, &vote.value));
            is_majority(witness.cluster(), voters.count() + 1) && !self.chosen.contains(vote)
        });
        votes
    }

    /// Takes a disk that was given for the acceptor's past.
    fn take_over(&mut self, node: NodeId, disk: &Persistent, cluster: &Cluster) {
        let past = self.acceptors.entry(node).or_default();
        let Persistent::Acceptor(disk) = disk else { return };
        self.requests.take_over(node, disk);
        let Some(vote) = &disk.accepted else { return };
        past.votes.insert(vote.n, vote.value.clone());
        self.old_proposals.insert(vote.n, vote.value.clone());
        if !self.proposed.contains(&vote.value) {
            self.proposed.push(vote.value.clone());
        }
        let voters = acceptors(cluster).filter(|node| self.has_voted(*node, vote.n, &vote.value));
        if is_majority(cluster, voters.count()) {
            self.chosen.push(vote.clone());
        }
    }
}

/// A new node is in the place of an old one: it has promised and accepted nothing, and knows of no value.
pub fn forget(ghost: &mut Ghost, node: NodeId) {
    ghost.acceptors.remove(&node);
    ghost.known.remove(&node);
}

/// Records the state of the node that changed, after the checks.
pub fn observe(ghost: &mut Ghost, witness: Seen) {
    let (node, cluster) = (witness.changed(), witness.cluster());
    if let Persistent::Acceptor(_) = witness.disk(node) {
        if ghost.acceptor(node).is_none() {
            ghost.take_over(node, witness.disk(node), cluster);
        }
        observe_acceptor(ghost, witness);
    }
    ghost.requests.observe(witness);
    let Some(process) = witness.node(node) else { return };
    if let Some(value) = process.knows() {
        ghost.known.insert(node, value.clone());
    }
    if let Some(vote) = proposal(witness) {
        ghost.proposals.entry(vote.n).or_insert_with(|| vote.value);
    }
    if let RoleRef::Proposer(proposer) = process.role()
        && let Some(own) = &proposer.own
        && !ghost.proposed.contains(own)
    {
        ghost.proposed.push(own.clone());
    }
}

/// Records a request that an acceptor is about to handle.
pub fn overhear(ghost: &mut Ghost, node: NodeId, message: &PaxosMessage) {
    ghost.requests.overhear(node, message);
}

fn observe_acceptor(ghost: &mut Ghost, witness: Seen) {
    let node = witness.changed();
    let fresh = ghost.fresh_votes(witness);
    let chosen = ghost.chosen_by(&fresh, witness);
    ghost.chosen.extend(chosen);
    let Some(past) = ghost.acceptors.get_mut(&node) else { return };
    past.pending.retain(|vote| !fresh.contains(vote));
    for vote in fresh {
        past.votes.insert(vote.n, vote.value);
    }
    match witness.node(node).map(|process| &process.stable) {
        Some(Persistent::Acceptor(now)) => {
            past.promised = now.promised;
            let is_new = |vote: &&Vote| {
                past.votes.get(&vote.n) != Some(&vote.value) && !past.pending.contains(vote)
            };
            past.pending.extend(now.accepted.iter().filter(is_new).cloned().collect::<Vec<_>>());
        }
        _ => {
            // The state on its disk still binds it; the state that the crash took was never sent to anybody.
            if let Persistent::Acceptor(disk) = witness.disk(node) {
                past.promised = disk.promised;
            }
            past.pending.clear();
        }
    }
}

impl Explorable for Paxos {
    const THEOREMS: &[&str] = &["Agreement", "Validity", "Learned Is Chosen"];

    fn past(ghost: &Ghost) -> u64 {
        let Ghost { proposed, proposals, old_proposals, acceptors, chosen, known, requests: _ } =
            ghost;
        Digest::of(&(proposed, proposals, old_proposals, acceptors, chosen, known))
    }

    /// Ballots compare the names of proposers.
    fn interchangeable(cluster: &Cluster) -> NodeSet {
        cluster.with_role(&ACCEPTORS).collect()
    }
}
