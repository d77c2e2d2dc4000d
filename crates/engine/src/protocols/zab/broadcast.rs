//! Phase 3: writes are proposed, logged, acknowledged, committed and delivered, all in the order of zxids.

use super::history::{Transaction, Zxid};
use super::message::{Mode, ZabMessage};
use super::node::Zab;
use super::options::*;
use super::rules::*;
use super::state::{Leading, OnSynced, Phase, Role};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::{Effect, Outbox, Request};
use crate::translation::lookup;

impl Zab {
    /// A client's write.
    pub(super) fn on_write(&mut self, request: Request, out: &mut Outbox<Self>) {
        let Role::Leading(Leading { phase, epoch: Some(epoch), .. }) = self.role else {
            return self.redirect(&request, out);
        };
        if phase != Phase::Broadcast && out.enforces(&PROPOSE_AFTER_ACTIVATION) {
            out.cite(&PROPOSE_AFTER_ACTIVATION, facts![phase = lookup(phase.name())]);
            return self.redirect(&request, out);
        }
        let last = self.stable.history.last();
        let counter = if last.epoch == epoch { last.counter } else { 0 };
        if counter >= out.settings().count(&COUNTER_LIMIT) {
            out.cite(&COUNTER_FULL, facts![epoch]);
            self.redirect(&request, out);
            return self.look_for_leader(out);
        }
        let zxid = Zxid { epoch, counter: counter + 1 };
        self.propose(Transaction { zxid, command: request.command() }, out);
    }

    fn propose(&mut self, transaction: Transaction, out: &mut Outbox<Self>) {
        let (zxid, of, when) = (transaction.zxid, Zab::mode(out), Zab::in_order(out));
        let index = self.stable.history.push(transaction.clone());
        out.note_broadcast(zxid.origin());
        out.cite(
            &PROPOSE,
            facts![command = Quoted(&transaction.command), zxid, epoch = zxid.epoch],
        );
        let counts_itself = out.enforces(&LOG_BEFORE_ACK);
        self.write(counts_itself.then_some(OnSynced::CountAck(zxid)), out);
        let Role::Leading(leading) = &mut self.role else { return };
        leading.outstanding.push((index, NodeSet::EMPTY));
        let to_all = out.enforces(&PROPOSE_TO_ALL_SENT);
        // With the rule off, a leader that has not sent its history yet proposes to all its followers.
        let is_early = leading.phase == Phase::Discovery;
        let gets = |peer: &NodeId| match to_all {
            true => is_early || leading.sent[peer.index()].is_some(),
            false => leading.synced.contains(*peer),
        };
        if to_all && leading.connected.iter().any(|peer| !leading.synced.contains(peer)) {
            out.cite(&PROPOSE_TO_ALL_SENT, &[]);
        }
        for peer in leading.connected.iter().filter(gets) {
            out.send_when(peer, ZabMessage::Propose { transaction: transaction.clone(), of }, when);
        }
        if !counts_itself {
            self.count_ack(self.me, zxid, out);
        }
    }

    /// PROPOSE, or PROPOSAL.
    pub(super) fn on_propose(
        &mut self,
        leader: NodeId,
        transaction: Transaction,
        out: &mut Outbox<Self>,
    ) {
        let zxid = transaction.zxid;
        let Some(following) = self.following(leader) else { return };
        if let Some(incoming) = &mut following.incoming {
            incoming.kept.push(transaction);
            out.cite(&LOG_AFTER_UPTODATE, &[]);
            return out.cite(&KEEP_UNTIL_UPTODATE, facts![kind = "PROPOSAL", zxid]);
        }
        if following.phase == Phase::Discovery && out.enforces(&PROPOSE_AFTER_ACTIVATION) {
            return;
        }
        out.cite(&ACCEPT_PROPOSAL, facts![command = Quoted(&transaction.command), zxid, leader]);
        self.stable.history.push(transaction);
        self.write(None, out);
        out.cite(&FIFO, &[]);
        out.cite(&LOG_BEFORE_ACK, &[]);
        self.acknowledge(leader, zxid, out);
    }

    /// ACK of a proposal.
    pub(super) fn on_ack(&mut self, follower: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        if let Role::Leading(leading) = &self.role
            && leading.connected.contains(follower)
        {
            self.count_ack(follower, zxid, out);
        }
    }

    /// Counts a server that has a proposal on disk.
    pub(super) fn count_ack(&mut self, server: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        let Some(index) = self.stable.history.index_of(zxid) else { return };
        let Role::Leading(leading) = &mut self.role else { return };
        let Some((_, acks)) = leading.outstanding.iter_mut().find(|(at, _)| *at == index) else {
            out.cite(&COUNT_ACK, &[]);
            return out.cite(&LATE_ACK, facts![server, zxid]);
        };
        acks.insert(server);
        out.cite(&COUNT_ACK, facts![server, zxid, copies = acks.len(), needed = Zab::quorum(out)]);
        self.try_to_commit(out);
    }

    /// Counts a server that has everything up to an index on disk.
    pub(super) fn count_up_to(&mut self, from: NodeId, index: u64, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        for (_, acks) in leading.outstanding.iter_mut().filter(|(at, _)| *at <= index) {
            acks.insert(from);
        }
        self.try_to_commit(out);
    }

    /// Commits the proposals that a quorum has, one after the other.
    pub(super) fn try_to_commit(&mut self, out: &mut Outbox<Self>) {
        let (needed, size) = (Zab::quorum(out), out.cluster().founders().len());
        while let Role::Leading(leading) = &mut self.role
            && let Some((index, servers)) = leading.outstanding.first().copied()
            && servers.len() >= needed
        {
            leading.outstanding.remove(0);
            let zxid = self.stable.history.zxid(index);
            out.cite(&COMMIT, facts![zxid, servers, copies = servers.len(), size]);
            self.deliver_to(index, out);
            self.send_commit(zxid, out);
            self.answer_syncs(out);
        }
    }

    /// Sends COMMIT to the servers that have acknowledged NEWLEADER; in ZooKeeper to all that were sent the history.
    fn send_commit(&self, zxid: Zxid, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        let is_paper = Zab::mode(out) == Mode::Paper;
        let gets = |peer: &NodeId| match is_paper {
            true => leading.synced.contains(*peer),
            false => leading.sent[peer.index()].is_some(),
        };
        for peer in leading.connected.iter().filter(gets) {
            out.send_when(peer, ZabMessage::Commit { zxid }, Zab::in_order(out));
        }
    }

    /// COMMIT: the follower delivers, unless it has not delivered what comes before.
    pub(super) fn on_commit(&mut self, leader: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        let Some(following) = self.following(leader) else { return };
        if let Some(incoming) = &mut following.incoming {
            incoming.committed = incoming.committed.max(zxid);
            out.cite(&LOG_AFTER_UPTODATE, &[]);
            return out.cite(&KEEP_UNTIL_UPTODATE, facts![kind = "COMMIT", zxid]);
        }
        let (history, index) = (&self.stable.history, self.delivered + 1);
        if history.zxid(index) == zxid {
            self.deliver_to(index, out);
        } else if history.index_of(zxid).is_none_or(|found| found > index) {
            out.cite(&DELIVER_IN_ORDER, facts![zxid, next = history.zxids(index, index)]);
        }
    }

    /// Delivers, in order, everything up to an index. The leader replies to the clients for the writes of its own
    /// epoch.
    pub(super) fn deliver_to(&mut self, index: u64, out: &mut Outbox<Self>) {
        let (first, sessions) = (self.delivered + 1, out.enforces(&SESSIONS));
        let leads = match &self.role {
            Role::Leading(leading) => leading.epoch,
            Role::Looking(_) | Role::Following(_) => None,
        };
        while self.delivered < index
            && let Some(transaction) = self.stable.history.get(self.delivered + 1)
        {
            self.delivered += 1;
            out.effect(Effect::Apply {
                origin: transaction.zxid.origin(),
                command: transaction.command.clone(),
                answer: leads == Some(transaction.zxid.epoch),
                sessions,
            });
        }
        if self.delivered < first {
            return;
        }
        out.cite(&DELIVER, facts![transactions = self.stable.history.zxids(first, self.delivered)]);
        if sessions {
            out.cite(&SESSIONS, &[]);
        }
    }
}
