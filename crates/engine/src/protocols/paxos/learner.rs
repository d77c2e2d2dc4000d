//! The learner: it counts the acceptors that have accepted a proposal, PMS §2.3.

use super::message::Vote;
use super::node::Paxos;
use super::quorums::commit_quorum;
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::{Command, Origin};
use crate::protocol::digest::Digest;
use crate::protocol::fact::{Numbered, Quoted, facts};
use crate::protocol::outbox::{Effect, Outbox};
use crate::protocol::shared_map::SharedMap;
use crate::protocols::ballot::Ballot;
use std::hash::{Hash, Hasher};

/// A learner's state. None of it is durable, because the acceptors can be asked again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Learner {
    pub accepts: Accepts,
    /// The value that it has learned, with the number under which it was chosen.
    pub learned: Option<Vote>,
}

/// The proposals of which a learner has heard, with the acceptors that have accepted each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Accepts {
    /// A number has several proposals only if a rule is off.
    by_number: SharedMap<Ballot, Vec<(Vote, NodeSet)>>,
    /// For the digest of each value, the number of proposals that have this value.
    by_value: SharedMap<u64, u64>,
}

/// Fingerprints depend on the proposals being hashed as one list.
impl Hash for Accepts {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.iter().count());
        self.iter().for_each(|proposal| proposal.hash(state));
    }
}

impl Accepts {
    /// All proposals, in order of number.
    pub fn iter(&self) -> impl Iterator<Item = &(Vote, NodeSet)> {
        self.by_number.iter().flat_map(|(_, proposals)| proposals)
    }

    /// Adds an acceptor to a proposal, and returns all acceptors of that proposal.
    fn add(&mut self, acceptor: NodeId, proposal: &Vote) -> NodeSet {
        let proposals = self.by_number.get_or_insert_with(proposal.n, Vec::new);
        if let Some((_, acceptors)) = proposals.iter_mut().find(|(known, _)| known == proposal) {
            acceptors.insert(acceptor);
            return *acceptors;
        }
        proposals.push((proposal.clone(), acceptor.into()));
        *self.by_value.get_or_insert_with(Digest::of(&proposal.value), || 0) += 1;
        acceptor.into()
    }

    /// True if several proposals have this value.
    fn is_repeated(&self, value: &Command) -> bool {
        self.by_value.get(&Digest::of(value)) > Some(&1)
    }
}

/// There is only one decision, so its origin does not depend on which proposal won.
const THE_DECISION: Origin = Origin { epoch: 0, counter: 1 };

impl Learner {
    /// The value that it has learned.
    pub(super) fn value(&self) -> Option<&Command> {
        self.learned.as_ref().map(|vote| &vote.value)
    }

    /// An acceptor has accepted a proposal. `is_counted` is true if this node has already explained the count as a proposer.
    pub(super) fn on_accepted(
        &mut self,
        acceptor: NodeId,
        proposal: Vote,
        is_counted: bool,
        out: &mut Outbox<Paxos>,
    ) {
        let acceptors = self.record(acceptor, &proposal, out);
        let (accepts, needed) = (acceptors.len(), accepts_needed(out));
        if !is_counted {
            out.cite(
                &COUNT_ACCEPTED,
                facts![acceptor, proposal = Numbered(&proposal), accepts, needed],
            );
        }
        if accepts < needed || self.value() == Some(&proposal.value) {
            return;
        }
        out.cite(&MAJORITY_ACCEPTS, &[]);
        out.cite(&LEARN, facts![value = Quoted(&proposal.value), acceptors]);
        self.learned = Some(proposal.clone());
        out.effect(Effect::Apply {
            origin: THE_DECISION,
            command: proposal.value,
            answer: false,
            sessions: false,
        });
    }

    /// Records that an acceptor has accepted a proposal, and returns all acceptors that count toward it.
    fn record(&mut self, acceptor: NodeId, proposal: &Vote, out: &mut Outbox<Paxos>) -> NodeSet {
        let acceptors = self.accepts.add(acceptor, proposal);
        if self.accepts.is_repeated(&proposal.value) {
            out.cite(&COUNT_ONE_NUMBER, &[]);
        }
        if out.enforces(&COUNT_ONE_NUMBER) {
            return acceptors;
        }
        let same_value = |(known, _): &&(Vote, NodeSet)| known.value == proposal.value;
        self.accepts.iter().filter(same_value).flat_map(|(_, nodes)| nodes.iter()).collect()
    }
}

/// The number of acceptors that must have accepted a proposal before its value is chosen.
pub(super) fn accepts_needed(out: &Outbox<Paxos>) -> usize {
    if out.enforces(&MAJORITY_ACCEPTS) { commit_quorum(out.cluster()) } else { 1 }
}
