//! The acceptor: all of it is on disk. Phase 1(b) and phase 2(b), PMS §2.2.

use super::message::{PaxosMessage, Vote};
use super::node::{LEARNERS, Paxos, Persistent};
use super::options::NACKS;
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::{Numbered, facts};
use crate::protocol::outbox::{Outbox, When};
use crate::protocol::rule::Rule;
use crate::protocols::ballot::Ballot;

/// The state that an acceptor must remember (PMS §2.2): two variables, both in stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// The highest number that it has promised; maxBal in Paxos.tla.
    pub promised: Option<Ballot>,
    /// The highest-numbered proposal that it has accepted; (maxVBal, maxVal) in Paxos.tla.
    pub accepted: Option<Vote>,
}

impl Acceptor {
    /// The state of a restarted acceptor. With its rule off, a variable was never on the disk.
    pub(super) fn recovered(&self, out: &mut Outbox<Paxos>) -> Acceptor {
        let accepted = self.accepted.clone().filter(|_| out.enforces(&PERSIST_ACCEPTED));
        let accepted_n = accepted.as_ref().map(|vote| vote.n);
        let promised = if out.enforces(&PERSIST_PROMISE) { self.promised } else { accepted_n };
        if promised.is_some() {
            out.cite(&PERSIST_PROMISE, facts![promised]);
        }
        if accepted.is_some() {
            out.cite(&PERSIST_ACCEPTED, facts![accepted = Numbered(&accepted)]);
        }
        Acceptor { promised, accepted }
    }

    /// Phase 1(b).
    pub(super) fn on_prepare(
        &mut self,
        proposer: NodeId,
        n: Ballot,
        disk: &Persistent,
        out: &mut Outbox<Paxos>,
    ) {
        let before = self.promised;
        if let Some(promised) = before
            && n < promised
            && out.enforces(&REFUSE_PREPARE)
        {
            return refuse(&REFUSE_PREPARE, proposer, n, promised, out);
        }
        if self.accepted.as_ref().is_some_and(|vote| vote.n == n) {
            return out.cite(&LATE_PREPARE, facts![proposer, accepted = Numbered(&self.accepted)]);
        }
        if before != Some(n) {
            self.promised = Some(n);
            out.write(disk.with_acceptor(self.clone()));
        }
        out.cite(&PROMISE, facts![proposer, n, before]);
        let accepted = self.accepted.clone().filter(|_| out.enforces(&REPORT_ACCEPTED));
        if self.accepted.is_some() {
            out.cite(&REPORT_ACCEPTED, facts![accepted = Numbered(&accepted)]);
        }
        reply(proposer, PaxosMessage::Promise { n, accepted }, out);
    }

    /// Phase 2(b).
    pub(super) fn on_accept(
        &mut self,
        proposer: NodeId,
        proposal: Vote,
        disk: &Persistent,
        out: &mut Outbox<Paxos>,
    ) {
        let (n, before) = (proposal.n, self.promised);
        if let Some(promised) = before
            && (n < promised && out.enforces(&REFUSE_ACCEPT)
                || n == promised && !out.enforces(&ACCEPT_PROMISED))
        {
            return refuse(&REFUSE_ACCEPT, proposer, n, promised, out);
        }
        if before == Some(n) {
            out.cite(&ACCEPT_PROMISED, &[]);
        }
        if before < Some(n) && out.enforces(&RAISE_ON_ACCEPT) {
            self.promised = Some(n);
            out.cite(&RAISE_ON_ACCEPT, facts![n]);
        }
        if self.accepted.as_ref() != Some(&proposal) {
            self.accepted = Some(proposal.clone());
            out.write(disk.with_acceptor(self.clone()));
        }
        out.cite(&ACCEPT, facts![proposal = Numbered(&proposal), before]);
        let learners = out.cluster().with_role(&LEARNERS).filter(|node| *node != proposer);
        for node in learners.chain([proposer]) {
            reply(node, PaxosMessage::Accepted { proposal: proposal.clone() }, out);
        }
    }
}

/// Refuses a request because of a promise. The acceptor may say so or keep silent.
fn refuse(
    rule: &'static Rule,
    proposer: NodeId,
    n: Ballot,
    promised: Ballot,
    out: &mut Outbox<Paxos>,
) {
    out.cite(rule, facts![proposer, n, promised]);
    if out.is_on(&NACKS) {
        out.cite(&NACK, facts![proposer]);
        reply(proposer, PaxosMessage::Nack { n, promised }, out);
    }
}

/// Sends a message that says something about the durable state.
fn reply(to: NodeId, message: PaxosMessage, out: &mut Outbox<Paxos>) {
    let when = if out.enforces(&SYNC_BEFORE_REPLY) { When::AfterWrite } else { When::Now };
    out.send_when(to, message, when);
}
