//! Phase 2, the leader's side: proposing, counting, choosing, and sending missing messages again; PMS §2.2, PMMC's
//! commander.

use super::message::PaxosMessage;
use super::node::{Leading, MultiPaxos, PaxosTimer, Proposal, Role};
use super::options::{BATCH, HEARTBEAT_INTERVAL, PARALLEL_DISK};
use super::quorums::commit_quorum;
use super::rules::*;
use super::slots::{Decree, Filled, Slots};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::{Quoted, Whose, facts};
use crate::protocol::outbox::{Outbox, Request, When};
use crate::protocols::ballot::Ballot;

impl MultiPaxos {
    /// Proposes a client's command in the next free slot.
    pub(super) fn propose_command(&mut self, request: &Request, out: &mut Outbox<Self>) {
        let (Some(ballot), Role::Leader(leading)) = (self.ballot, &mut self.role) else { return };
        let slot = leading.next_slot;
        leading.next_slot += 1;
        let decree = Decree::new(request.command(), ballot, slot);
        out.note_broadcast(decree.origin);
        out.cite(&PROPOSE, facts![slot, command = Quoted(&decree), ballot]);
        self.propose(slot, decree, out);
    }

    /// Phase 2a.
    pub(super) fn propose(&mut self, slot: u64, decree: Decree, out: &mut Outbox<Self>) {
        let (Some(ballot), Role::Leader(leading)) = (self.ballot, &mut self.role) else { return };
        let proposal = Proposal { decree: decree.clone(), accepted_by: NodeSet::EMPTY };
        leading.proposals.insert(slot, proposal);
        for peer in out.cluster().others(self.me) {
            self.send_accept(peer, ballot, slot, decree.clone(), out);
        }
        self.on_accept(self.me, ballot, slot, decree, out);
    }

    fn send_accept(
        &self,
        peer: NodeId,
        ballot: Ballot,
        slot: u64,
        decree: Decree,
        out: &mut Outbox<Self>,
    ) {
        let waits = !out.is_on(&PARALLEL_DISK) && out.enforces(&SYNC_BEFORE_REPLY);
        let when = if waits { When::AfterWrite } else { When::Now };
        out.send_when(peer, PaxosMessage::Accept { ballot, slot, decree }, when);
    }

    /// The answer to an Accept.
    pub(super) fn on_accepted(
        &mut self,
        acceptor: NodeId,
        ballot: Ballot,
        slot: u64,
        out: &mut Outbox<Self>,
    ) {
        let whose = Whose(self.me, acceptor);
        if Some(ballot) != self.ballot && out.enforces(&VOTES_OF_THIS_BALLOT) {
            let current = self.ballot;
            return out.cite(&VOTES_OF_THIS_BALLOT, facts![whose, slot, ballot, current]);
        }
        let needed = self.phase_2_quorum(out);
        let Role::Leader(Leading { proposals, .. }) = &mut self.role else {
            return self.ignore(acceptor, ballot, out);
        };
        let Some(Proposal { decree, accepted_by }) = proposals.get_mut(slot) else {
            return self.ignore(acceptor, ballot, out);
        };
        accepted_by.insert(acceptor);
        let (decree, accepted_by) = (decree.clone(), *accepted_by);
        if self.decided.has(slot) {
            // It was enough before.
            return out.cite(&COUNT_ACCEPTED, &[]);
        }
        out.cite(&COUNT_ACCEPTED, facts![whose, slot, count = accepted_by.len(), needed]);
        if accepted_by.len() >= needed {
            self.choose(slot, decree, accepted_by, out);
        }
    }

    /// A commit quorum has accepted.
    fn choose(&mut self, slot: u64, decree: Decree, acceptors: NodeSet, out: &mut Outbox<Self>) {
        let Some(ballot) = self.ballot else { return };
        let (count, size) = (acceptors.len(), out.cluster().size());
        out.cite(&PHASE_2_QUORUM, &[]);
        out.cite(&CHOOSE, facts![slot, command = Quoted(&decree), ballot, acceptors, count, size]);
        for peer in out.cluster().others(self.me) {
            out.send(peer, PaxosMessage::Commit { ballot, slot });
        }
        self.decide(slot, decree, out);
        self.start_ballot_for_a_command(out);
    }

    /// The heartbeat timer, and the first moment of a leadership.
    pub(super) fn send_heartbeats(&mut self, out: &mut Outbox<Self>) {
        let (Some(ballot), Role::Leader(leading)) = (self.ballot, &mut self.role) else { return };
        leading.out_for_long = leading.out_since_last;
        leading.out_since_last = leading.next_slot;
        let others: NodeSet = out.cluster().others(self.me).collect();
        out.cite(&HEARTBEAT, facts![others, ballot]);
        for peer in others.iter() {
            out.send(peer, PaxosMessage::Heartbeat { ballot });
        }
        let interval = out.settings().length(&HEARTBEAT_INTERVAL).unwrap_or_default();
        out.set_timer(PaxosTimer::Heartbeat, interval..=interval);
    }

    /// The answer to a Heartbeat: sends again what the follower has not answered or not executed.
    pub(super) fn on_heartbeat_reply(
        &mut self,
        follower: NodeId,
        ballot: Ballot,
        executed: u64,
        out: &mut Outbox<Self>,
    ) {
        if !matches!(self.role, Role::Leader(_)) || Some(ballot) != self.ballot {
            return self.ignore(follower, ballot, out);
        }
        out.cite(&HEAR_FOLLOWER, facts![follower, next = executed + 1]);
        if !out.enforces(&SEND_AGAIN) {
            return;
        }
        let missing = self.missing_at(follower, executed, out.settings().count(&BATCH));
        if missing.last() > 0 {
            out.cite(&SEND_AGAIN, facts![follower, slots = Filled(&missing)]);
        }
        for (slot, decree) in missing.iter() {
            self.send_accept(follower, ballot, slot, decree.clone(), out);
            if self.decided.has(slot) {
                out.send(follower, PaxosMessage::Commit { ballot, slot });
            }
        }
    }

    /// The proposals that a follower has not answered, and the decided slots that it has not executed.
    fn missing_at(&mut self, follower: NodeId, executed: u64, most: u64) -> Slots<Decree> {
        let mut missing = Slots::default();
        let Role::Leader(leading) = &mut self.role else { return missing };
        // Under an earlier leader, the follower may have executed slots that this leader has not. This leader still needs the
        // follower's replies for those slots.
        let first = executed.min(self.executed) + 1;
        let end = leading.out_for_long.min(first.saturating_add(most));
        for slot in first..end {
            let decided = self.decided.get(slot);
            if decided.is_some() && slot <= executed {
                continue;
            }
            if let Some(decree) = decided
                && !leading.proposals.has(slot)
            {
                let proposal = Proposal { decree: decree.clone(), accepted_by: NodeSet::EMPTY };
                leading.proposals.insert(slot, proposal);
            }
            // Without no-ops in the gaps a slot may be empty.
            let Some(proposal) = leading.proposals.get(slot) else { continue };
            if decided.is_some() || !proposal.accepted_by.contains(follower) {
                missing.insert(slot, proposal.decree.clone());
            }
        }
        missing
    }

    fn phase_2_quorum(&self, out: &Outbox<Self>) -> usize {
        if out.enforces(&PHASE_2_QUORUM) { commit_quorum(out.cluster()) } else { 1 }
    }
}
