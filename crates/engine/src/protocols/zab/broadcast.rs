//! Phase 3: writes are proposed, logged, acknowledged, committed and delivered, all in zxid order.

use super::history::{Transaction, Zxid};
use super::message::{Mode, ZabMessage};
use super::node::Zab;
use super::options::*;
use super::rules::*;
use super::state::{Leading, OnSynced, Phase, Role};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::{Effect, Outbox, Request, When};
use crate::translation::lookup;

impl Zab {
    /// Handles a client's write by giving it the next zxid of the leader's epoch.
    pub(super) fn on_write(&mut self, request: Request, out: &mut Outbox<Self>) {
        // Only a leader with an epoch can assign zxids.
        let Role::Leading(Leading { phase, epoch: Some(epoch), .. }) = self.role else {
            self.redirect(&request, out);
            return;
        };

        // Until a quorum has adopted the leader's history, a later leader could start from another
        // history, and lose a transaction that this leader had committed in the meantime.
        if phase != Phase::Broadcast && out.enforces(&PROPOSE_AFTER_ACTIVATION) {
            out.cite(&PROPOSE_AFTER_ACTIVATION, facts![epoch]);
            self.redirect(&request, out);
            return;
        }

        // The counter restarts in each epoch, and has only 32 bits in ZooKeeper. If it overflowed,
        // zxids would no longer be unique and ordered, so the leader forces a new epoch instead.
        let last = self.stable.history.last();
        let counter = if last.epoch == epoch { last.counter } else { 0 };
        if counter >= out.settings().count(&COUNTER_LIMIT) {
            out.cite(&COUNTER_FULL, facts![epoch]);
            self.redirect(&request, out);
            self.look_for_leader(out);
            return;
        }

        let zxid = Zxid { epoch, counter: counter + 1 };
        self.propose(Transaction { zxid, command: request.command() }, out);
    }

    /// Logs and proposes a transaction that has the next zxid of this epoch (step l.3.1). Each
    /// epoch has only one leader, so no other transaction can have that zxid.
    fn propose(&mut self, transaction: Transaction, out: &mut Outbox<Self>) {
        let zxid = transaction.zxid;
        let index = self.stable.history.push(transaction.clone());
        out.note_broadcast(zxid.origin());

        let command = Quoted(&transaction.command);
        let is_established = self.role.phase() == Some(Phase::Broadcast);
        let epoch = is_established.then_some(zxid.epoch);
        let phase = (!is_established).then(|| lookup(self.phase()));
        out.cite(&PROPOSE, facts![command, zxid, epoch, phase]);

        // The leader counts itself toward the quorum only after its own fsync. Otherwise its crash
        // could leave a committed transaction on less than a quorum of disks.
        let waits_for_fsync = out.enforces(&LOG_BEFORE_ACK);
        if waits_for_fsync {
            self.persist_then(OnSynced::CountAck(zxid), out);
        } else {
            self.persist(out);
        }

        // The leader does not wait for earlier proposals to commit. Connections are FIFO, so the
        // followers still receive the proposals in zxid order.
        let Role::Leading(leading) = &mut self.role else { return };
        leading.outstanding.push((index, NodeSet::EMPTY));
        Zab::send_proposal(leading, &transaction, out);

        // With the rule off, the leader counts itself before the transaction is on its disk.
        if !waits_for_fsync {
            self.count_ack(self.me, zxid, out);
        }
    }

    /// Sends a new proposal to every follower that has been sent NEWLEADER. The `synced` followers
    /// are those that have also acknowledged it.
    fn send_proposal(leading: &Leading, transaction: &Transaction, out: &mut Outbox<Self>) {
        // A follower that is still synchronizing was sent a history without this proposal. If the
        // leader waited for its ACK, the follower would miss the proposal and be left with a gap.
        let includes_unsynced = out.enforces(&PROPOSE_TO_ALL_SENT);
        if includes_unsynced && leading.connected.iter().any(|it| !leading.synced.contains(it)) {
            out.cite(&PROPOSE_TO_ALL_SENT, &[]);
        }

        let of = Zab::mode(out);
        let when = Zab::in_order(out);
        for follower in leading.connected.iter() {
            // A follower that has not been sent NEWLEADER will get the proposal with the history. A
            // leader is still in discovery here only if the rule against proposing early is off.
            let is_recipient = if includes_unsynced {
                leading.phase == Phase::Discovery || leading.sent_length[follower.index()].is_some()
            } else {
                leading.synced.contains(follower)
            };
            if is_recipient {
                let transaction = transaction.clone();
                out.send_when(follower, ZabMessage::Propose { transaction, of }, when);
            }
        }
    }

    /// Handles PROPOSE, which ZooKeeper calls PROPOSAL (step f.3.2).
    pub(super) fn on_propose(
        &mut self,
        leader: NodeId,
        transaction: Transaction,
        out: &mut Outbox<Self>,
    ) {
        // Any other sender may be a stale leader, which must not collect a quorum of ACKs.
        let Some(following) = self.follower_of(leader) else { return };

        // A ZooKeeper follower that is still synchronizing logs the proposal later.
        if let Some(incoming) = &mut following.incoming {
            incoming.buffer_proposal(transaction, out);
            return;
        }

        // Before NEWLEADER, the proposal would extend a history that may differ from the leader's.
        if following.phase == Phase::Discovery && out.enforces(&PROPOSE_AFTER_ACTIVATION) {
            return;
        }

        // Unlike Raft, ZAB needs no consistency check here. The connection is FIFO, and it breaks
        // if a message is lost, so this proposal directly follows the last one in the history.
        let zxid = transaction.zxid;
        out.cite(&ACCEPT_PROPOSAL, facts![command = Quoted(&transaction.command), zxid, leader]);
        self.stable.history.push(transaction);
        out.cite(&FIFO, &[]);

        // The leader commits on a quorum of ACKs. If an ACK did not wait for the fsync, a crash
        // could leave a committed transaction on less than a quorum of disks.
        self.persist(out);
        out.cite(&LOG_BEFORE_ACK, &[]);
        Zab::ack_after_fsync(leader, zxid, out);
    }

    /// Acknowledges a proposal once it is on disk, or at once if that rule is off.
    pub(super) fn ack_after_fsync(leader: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        let when = if out.enforces(&LOG_BEFORE_ACK) { When::AfterWrite } else { When::Now };
        out.send_when(leader, ZabMessage::Ack { zxid }, when);
    }

    /// Handles the ACK of a proposal, unless the leader has dropped its sender.
    pub(super) fn on_ack(&mut self, follower: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        if let Role::Leading(leading) = &self.role
            && leading.connected.contains(follower)
        {
            self.count_ack(follower, zxid, out);
        }
    }

    /// Counts a server that has a proposal on disk: a follower that has sent an ACK, or the leader
    /// itself after its fsync (step l.3.2).
    pub(super) fn count_ack(&mut self, server: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        // Only a leader counts ACKs, and only for transactions in its own history.
        let Some(index) = self.stable.history.index_of(zxid) else { return };
        let Role::Leading(leading) = &mut self.role else { return };

        // A proposal stops being outstanding when it is committed. That takes only a quorum, so the
        // ACKs of slower servers arrive afterward, and change nothing.
        let oldest = leading.outstanding.first().map_or(index, |(proposed, _)| *proposed);
        let proposal = leading.outstanding.iter_mut().find(|(proposed, _)| *proposed == index);
        let Some((_, acks)) = proposal else {
            return self.explain_late_ack(server, zxid, out);
        };

        // The ACKs are a set of servers, so no server can count twice toward the quorum.
        let before = *acks;
        acks.insert(server);
        self.explain_ack(server, zxid, before, (oldest < index).then_some(oldest), out);

        self.try_to_commit(out);
    }

    /// Reports an ACK: the count while a quorum is missing, or else the older proposal that must commit first.
    fn explain_ack(
        &self,
        server: NodeId,
        zxid: Zxid,
        before: NodeSet,
        older: Option<u64>,
        out: &mut Outbox<Self>,
    ) {
        let duplicate = before.contains(server).then_some(server);
        let count = (before | server.into()).len();
        let needed = Zab::quorum(out);
        let (copies, earlier) = match count < needed {
            true => (Some(count), None),
            false => (None, older.map(|index| self.stable.history.zxid(index))),
        };
        out.cite(&COUNT_ACK, facts![server, zxid, copies, needed, earlier, duplicate]);
    }

    /// Reports an ACK, or the leader's own fsync, for a proposal that is already committed.
    fn explain_late_ack(&self, server: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        out.cite(&COUNT_ACK, &[]);
        let own = (server == self.me).then_some(zxid);
        let server = (server != self.me).then_some(server);
        out.cite(&LATE_ACK, facts![server, zxid, own]);
    }

    /// Counts a server for every outstanding proposal up to an index.
    pub(super) fn count_acks_up_to(&mut self, server: NodeId, index: u64, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        for (_, acks) in leading.outstanding.iter_mut().filter(|(proposed, _)| *proposed <= index) {
            acks.insert(server);
        }
        self.try_to_commit(out);
    }

    /// Commits the outstanding proposals that a quorum has on disk (step l.3.2).
    pub(super) fn try_to_commit(&mut self, out: &mut Outbox<Self>) {
        let needed = Zab::quorum(out);
        let size = out.cluster().founders().len();

        // Only the oldest outstanding proposal can commit, because each transaction may depend on
        // those before it. Committing it may unblock the next one, hence the loop.
        while let Role::Leading(leading) = &mut self.role
            && let Some(&(index, servers)) = leading.outstanding.first()
        {
            // Every later leader collects the histories of a quorum. A transaction is sure to be
            // among them only if it is on a quorum of disks itself.
            if servers.len() < needed {
                return;
            }

            leading.outstanding.remove(0);
            let zxid = self.stable.history.zxid(index);
            out.cite(&COMMIT, facts![zxid, servers, copies = servers.len(), size]);
            self.deliver_up_to(index, out);
            self.send_commit(zxid, out);

            // A SYNC may have been waiting for this transaction. Its reply must follow the COMMIT.
            self.reply_to_syncs(out);
        }
    }

    /// Sends COMMIT to the followers that can use it.
    fn send_commit(&self, zxid: Zxid, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        let mode = Zab::mode(out);

        for follower in leading.connected.iter() {
            // In the paper, a follower that is still synchronizing learns of the commit from
            // COMMITLD. ZooKeeper's UPTODATE has no zxid, so its follower buffers each COMMIT.
            let is_recipient = match mode {
                Mode::Paper => leading.synced.contains(follower),
                Mode::ZooKeeper => leading.sent_length[follower.index()].is_some(),
            };
            if is_recipient {
                out.send_when(follower, ZabMessage::Commit { zxid }, Zab::in_order(out));
            }
        }
    }

    /// Handles COMMIT, which allows the follower to deliver one transaction (step f.3.3).
    pub(super) fn on_commit(&mut self, leader: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        // Only this server's own leader can say what is committed in its history.
        let Some(following) = self.follower_of(leader) else { return };

        // A ZooKeeper follower that is still synchronizing delivers nothing until UPTODATE.
        if let Some(incoming) = &mut following.incoming {
            incoming.buffer_commit(zxid, out);
            return;
        }

        let history = &self.stable.history;
        let next = self.delivered + 1;
        if history.zxid(next) == zxid {
            self.deliver_up_to(next, out);
            return;
        }

        // Each transaction may depend on those before it, so skipping one would make this server's
        // state differ from the others'. A transaction that is already delivered needs nothing.
        let is_delivered = history.index_of(zxid).is_some_and(|index| index < next);
        if !is_delivered {
            out.cite(&DELIVER_IN_ORDER, facts![zxid, next = history.zxids(next, next)]);
        }
    }

    /// Delivers the transactions up to `index`, which the caller knows to be committed. To deliver
    /// a transaction is to apply it to the state machine.
    pub(super) fn deliver_up_to(&mut self, index: u64, out: &mut Outbox<Self>) {
        // A client that gets no reply retries, so its command can be in the history twice. With
        // sessions, the state machine recognizes the serial number, and applies the command once.
        let sessions = out.enforces(&SESSIONS);

        // Only the leader that proposed a write received the request, so only it replies.
        let own_epoch = match &self.role {
            Role::Leading(leading) => leading.epoch,
            Role::Looking(_) | Role::Following(_) => None,
        };

        // Every server applies the history in order and without gaps, so all reach the same state.
        let first = self.delivered + 1;
        while self.delivered < index
            && let Some(transaction) = self.stable.history.get(self.delivered + 1)
        {
            self.delivered += 1;
            out.effect(Effect::Apply {
                origin: transaction.zxid.origin(),
                command: transaction.command.clone(),
                answer: own_epoch == Some(transaction.zxid.epoch),
                sessions,
            });
        }

        // There is nothing to report if everything up to the index had been delivered before.
        if self.delivered < first {
            return;
        }
        out.cite(&DELIVER, facts![transactions = self.stable.history.zxids(first, self.delivered)]);
        if sessions {
            out.cite(&SESSIONS, &[]);
        }
    }
}
