//! The learner: it counts the acceptors that have accepted a proposal, PMS §2.3.

use super::message::Vote;
use super::node::{ACCEPTORS, Paxos};
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::{Command, Origin};
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Effect, Outbox};
use crate::protocols::quorum::majority;

/// A learner's state. None of it is durable, because the acceptors can be asked again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Learner {
    /// Each proposal of which it has heard, with the acceptors that have accepted it, in order of number.
    pub accepts: Vec<(Vote, NodeSet)>,
    /// The value that it has learned, with the number under which it was chosen.
    pub learned: Option<Vote>,
}

/// There is only one decision, so its origin does not depend on which proposal won.
const THE_DECISION: Origin = Origin { epoch: 0, counter: 1 };

impl Learner {
    /// The value that it has learned.
    pub(super) fn value(&self) -> Option<&Command> {
        self.learned.as_ref().map(|vote| &vote.value)
    }

    /// An acceptor has accepted a proposal.
    pub(super) fn on_accepted(
        &mut self,
        acceptor: NodeId,
        proposal: Vote,
        out: &mut Outbox<Paxos>,
    ) {
        let acceptors = self.take_down(acceptor, &proposal, out);
        let (accepts, needed) = (acceptors.len(), accepts_needed(out));
        out.cite(&COUNT_ACCEPTED, facts![acceptor, proposal, accepts, needed]);
        if accepts < needed || self.value() == Some(&proposal.value) {
            return;
        }
        out.cite(&MAJORITY_ACCEPTS, &[]);
        out.cite(&LEARN, facts![value = proposal.value, acceptors]);
        self.learned = Some(proposal.clone());
        out.effect(Effect::Apply {
            origin: THE_DECISION,
            command: proposal.value,
            answer: false,
            sessions: false,
        });
    }

    /// Records that an acceptor has accepted a proposal, and returns all acceptors that count toward it.
    fn take_down(&mut self, acceptor: NodeId, proposal: &Vote, out: &mut Outbox<Paxos>) -> NodeSet {
        let index = self.accepts.iter().position(|(known, _)| known == proposal);
        let index = index.unwrap_or_else(|| {
            let index = self.accepts.partition_point(|(known, _)| known.n <= proposal.n);
            self.accepts.insert(index, (proposal.clone(), NodeSet::EMPTY));
            index
        });
        self.accepts[index].1.insert(acceptor);
        let same_value = |(known, _): &&(Vote, NodeSet)| known.value == proposal.value;
        if self.accepts.iter().filter(same_value).count() > 1 {
            out.cite(&COUNT_ONE_NUMBER, &[]);
        }
        if out.enforces(&COUNT_ONE_NUMBER) {
            return self.accepts[index].1;
        }
        self.accepts.iter().filter(same_value).flat_map(|(_, nodes)| nodes.iter()).collect()
    }
}

/// The number of acceptors that must have accepted a proposal before its value is chosen.
pub(super) fn accepts_needed(out: &Outbox<Paxos>) -> usize {
    let acceptors = out.cluster().with_role(&ACCEPTORS).count();
    if out.enforces(&MAJORITY_ACCEPTS) { majority(acceptors) } else { 1 }
}
