//! The proposals that may still be chosen, which are the only ones that Votes Safe has to examine.
//!
//! A proposal is closed once a quorum of the acceptors have promised a higher number without having accepted it. With all
//! rules on, it stays closed. It is reopened if an acceptor accepts it after all, or loses a promise.

use super::ghost::Ghost;
use super::{Seen, promised_on_disk};
use crate::protocol::cluster::NodeId;
use crate::protocol::command::Command;
use crate::protocol::digest::Digest;
use crate::protocol::shared_map::SharedMap;
use crate::protocols::ballot::Ballot;
use crate::protocols::paxos::message::Vote;
use crate::protocols::paxos::quorums::blocking_quorum;
use litemap::LiteMap;

/// A superset of the proposals that are not closed.
#[derive(Clone, Debug, Default)]
pub(super) struct OpenProposals {
    /// The proposals, grouped by the digests of their values. Those with the chosen value never close.
    by_value: SharedMap<u64, SharedMap<Ballot, Command>>,
    /// The promise on each acceptor's disk after its last event.
    promised: LiteMap<NodeId, Option<Ballot>>,
}

impl OpenProposals {
    pub fn add(&mut self, n: Ballot, value: &Command) {
        let group = self.by_value.get_or_insert_with(Digest::of(value), SharedMap::default);
        group.insert(n, value.clone());
    }

    pub fn reopen_all(&mut self, proposals: &SharedMap<Ballot, Command>) {
        proposals.iter().for_each(|(n, value)| self.add(*n, value));
    }

    /// The open proposals that have a lower number than this one, and a different value.
    pub fn rivals_of(&self, vote: &Vote) -> impl Iterator<Item = (&Ballot, &Command)> {
        let own = Digest::of(&vote.value);
        let others = self.by_value.iter().filter(move |(value, _)| **value != own);
        others.flat_map(|(_, group)| group.range(..vote.n))
    }

    /// Reopens all proposals if the changed acceptor's disk has lost a promise.
    pub fn follow_promise(&mut self, proposals: &SharedMap<Ballot, Command>, witness: Seen) {
        let promised = promised_on_disk(witness, witness.changed());
        if self.promised.insert(witness.changed(), promised).flatten() > promised {
            self.reopen_all(proposals);
        }
    }

    fn close(&mut self, n: Ballot, value: &Command) {
        let key = Digest::of(value);
        let group = self.by_value.get_or_insert_with(key, SharedMap::default);
        group.remove(&n);
        if group.is_empty() {
            self.by_value.remove(&key);
        }
    }
}

/// Updates the open proposals after an acceptor's event, in which it persisted these votes.
pub(super) fn observe(ghost: &mut Ghost, votes: &[Vote], witness: Seen) {
    let cluster = witness.cluster();
    let proposals = ghost.proposals().clone();
    ghost.open.follow_promise(&proposals, witness);

    for vote in votes {
        if let Some(value) = proposals.get(&vote.n) {
            ghost.open.add(vote.n, value);
        }

        for (n, value) in ghost.open.clone().rivals_of(vote) {
            // The model checker caches this function's effect only if it does not read other nodes' disks.
            let promises = ghost.open.promised.iter().filter(|(_, promised)| **promised > Some(*n));
            let passed = promises.filter(|(node, _)| !ghost.has_voted(**node, *n, value));
            if passed.count() >= blocking_quorum(cluster) {
                ghost.open.close(*n, value);
            }
        }
    }
}
