//! Learning chosen values, and executing them in order; PMS §2.3, PMMC's replica.

use super::message::PaxosMessage;
use super::node::{MultiPaxos, Role};
use super::rules::*;
use super::slots::{Decree, Vote};
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::{Numbered, Places, Quoted, facts};
use crate::protocol::outbox::{Effect, Outbox};
use crate::protocols::ballot::Ballot;

impl MultiPaxos {
    /// The value that was proposed under this ballot in this slot is chosen.
    pub(super) fn on_commit(
        &mut self,
        leader: NodeId,
        ballot: Ballot,
        slot: u64,
        out: &mut Outbox<Self>,
    ) {
        self.follow(leader, ballot, out);
        let vote = self.stable.log.get(slot).cloned();
        if vote.as_ref().is_none_or(|vote| vote.ballot != ballot) {
            out.cite(&COMMIT_SAME_BALLOT, facts![leader, slot, ballot, vote = Numbered(&vote)]);
            if out.enforces(&COMMIT_SAME_BALLOT) {
                return;
            }
        }
        let Some(Vote { ballot: voted, decree }) = vote else { return };
        out.cite(&LEARN, facts![leader, slot, command = Quoted(&decree), voted, ballot]);
        if !self.decided.has(slot) {
            self.decide(slot, decree, out);
        }
    }

    /// Records the value chosen in a slot, and executes all slots that can be executed now.
    pub(super) fn decide(&mut self, slot: u64, decree: Decree, out: &mut Outbox<Self>) {
        self.decided.insert(slot, decree.clone());
        let before = self.executed;
        if slot > before + 1 {
            out.cite(&CONTIGUOUS, facts![gap = before + 1]);
        }
        if !out.enforces(&CONTIGUOUS) {
            self.apply(&decree, out);
            self.executed = before.max(slot);
        }
        while let Some(decree) = self.decided.get(self.executed + 1).cloned() {
            self.executed += 1;
            self.apply(&decree, out);
        }
        if self.executed > before {
            out.cite(&EXECUTE, facts![places = Places("slot", slot, self.executed)]);
        }
    }

    /// Executes one slot. The leader replies to the clients for the commands that it took under its own ballot.
    fn apply(&self, decree: &Decree, out: &mut Outbox<Self>) {
        let sessions = out.enforces(&SESSIONS);
        if sessions && decree.command.call().is_some() {
            out.cite(&SESSIONS, &[]);
        }
        out.effect(Effect::Apply {
            origin: decree.origin,
            command: decree.command.clone(),
            answer: matches!(self.role, Role::Leader(_)) && decree.is_of(self.ballot),
            sessions,
        });
    }

    /// A leader's heartbeat arrives.
    pub(super) fn on_heartbeat(&mut self, leader: NodeId, ballot: Ballot, out: &mut Outbox<Self>) {
        if Some(ballot) < self.stable.promised {
            return self.refuse(&REFUSE_HEARTBEAT, leader, ballot, out);
        }
        self.follow(leader, ballot, out);
        let executed = self.executed;
        out.cite(&HEED_LEADER, facts![leader, ballot, next = executed + 1]);
        self.answer(leader, PaxosMessage::HeartbeatReply { ballot, executed }, out);
    }
}
