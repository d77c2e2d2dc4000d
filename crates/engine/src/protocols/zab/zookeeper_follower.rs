//! Phase 2 in ZooKeeper, the follower's side: it assembles the leader's history from several
//! messages, and buffers proposals until UPTODATE (ZooKeeper 3.9, Learner.syncWithLeader).

use super::history::{History, Transaction, Zxid};
use super::node::Zab;
use super::rules::*;
use super::state::Phase;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, When};

/// What a ZooKeeper follower has received from its leader before it is up to date.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Incoming {
    /// The history that the follower will adopt when NEWLEADER arrives.
    pub history: History,
    /// The proposals that are not in that history yet.
    pub buffered: Vec<Transaction>,
    /// The zxid up to which the leader has committed.
    pub committed: Zxid,
}

impl Zab {
    /// Handles DIFF: the follower's history is a prefix of the leader's.
    pub(super) fn on_diff(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        self.prepare_history(leader, self.me, self.stable.history.clone(), out);
    }

    /// Handles TRUNC: the follower drops its transactions after `zxid`, which are not committed.
    pub(super) fn on_trunc(&mut self, leader: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        if self.follower_of(leader).is_none() {
            return;
        }

        let kept = self.stable.history.index_up_to(zxid);
        self.report_discarded(leader, kept, out);
        self.stable.history.truncate(kept);
        self.delivered = self.delivered.min(kept);
        self.persist(out);

        // What is left is a prefix of the leader's history.
        self.on_diff(leader, out);
    }

    /// Handles SNAP: the leader's snapshot will replace the follower's history.
    pub(super) fn on_snap(&mut self, leader: NodeId, snapshot: History, out: &mut Outbox<Self>) {
        if self.follower_of(leader).is_some() {
            out.cite(&DROP_UNKNOWN, &[]);
            self.prepare_history(leader, leader, snapshot, out);
        }
    }

    /// Starts to assemble the leader's history on top of `history`. Its `owner` is the follower
    /// itself after DIFF or TRUNC, and the leader after SNAP.
    fn prepare_history(
        &mut self,
        leader: NodeId,
        owner: NodeId,
        history: History,
        out: &mut Outbox<Self>,
    ) {
        // Only the leader that this server follows may change its history.
        let Some(following) = self.follower_of(leader) else { return };

        // The transactions that follow are collected in memory, because only NEWLEADER says that
        // the history is complete. If the connection breaks before then, they are just discarded.
        out.cite(&PREPARE_HISTORY, facts![owner, history]);
        following.snapshot_length.0 = if owner == leader { history.len() } else { 0 };
        following.incoming = Some(Incoming::new(history));
    }

    /// Handles UPTODATE: a quorum has the leader's history, so the follower can start broadcast.
    pub(super) fn on_up_to_date(&mut self, leader: NodeId, epoch: u64, out: &mut Outbox<Self>) {
        // The message means nothing unless this server is synchronizing with its sender.
        let Some(following) = self.follower_of(leader) else { return };
        let Some(incoming) = following.incoming.take() else { return };
        following.phase = Phase::Broadcast;
        out.cite(&DELIVER_HISTORY, facts![leader, epoch]);

        // ZooKeeper repeats its ACK for NEWLEADER here, although the leader ignores it.
        out.cite(&ACK_UP_TO_DATE, &[]);
        self.send_ack_leader(epoch, When::AfterWrite, out);

        // The proposals that were not committed when NEWLEADER arrived, and all later ones, are
        // only in memory. The leader will not resend them, so skipping them would leave a gap.
        let synced_length = self.stable.history.len();
        for transaction in &incoming.buffered {
            self.stable.history.push(transaction.clone());
        }
        let history = &self.stable.history;
        if history.len() > synced_length {
            let transactions = history.zxids(synced_length + 1, history.len());
            out.cite(&LOG_AFTER_UPTODATE, facts![transactions, leader]);
            self.persist(out);
        }

        // The ACK for NEWLEADER did not cover them, and the leader may need this follower's ACKs.
        for transaction in &incoming.buffered {
            Zab::ack_after_fsync(leader, transaction.zxid, out);
        }

        // The history of NEWLEADER is committed, and so is any proposal whose COMMIT was buffered.
        let committed = synced_length.max(self.stable.history.index_up_to(incoming.committed));
        self.deliver_up_to(committed, out);

        // The follower's timeout changes from initLimit to syncLimit.
        self.set_connection_timer(out);
    }
}

impl Incoming {
    pub fn new(history: History) -> Self {
        Incoming { history, buffered: Vec::new(), committed: Zxid::ZERO }
    }

    /// Buffers a PROPOSAL that a ZooKeeper follower receives between DIFF, TRUNC or SNAP and
    /// UPTODATE. A COMMIT is buffered in the same way, because the follower must not deliver
    /// anything until UPTODATE says that the leader is established.
    pub fn buffer_proposal(&mut self, transaction: Transaction, out: &mut Outbox<Zab>) {
        let zxid = transaction.zxid;

        // The log on disk may not match the leader's history yet, so the proposal could land after
        // a gap. It is logged on NEWLEADER if it is committed by then, and otherwise on UPTODATE.
        self.buffered.push(transaction);
        out.cite(&LOG_AFTER_UPTODATE, &[]);
        out.cite(&KEEP_UNTIL_UPTODATE, facts![kind = "PROPOSAL", zxid]);
    }

    /// Buffers a COMMIT. Transactions are committed in order, so the highest zxid is enough.
    pub fn buffer_commit(&mut self, zxid: Zxid, out: &mut Outbox<Zab>) {
        self.committed = self.committed.max(zxid);
        out.cite(&LOG_AFTER_UPTODATE, &[]);
        out.cite(&KEEP_UNTIL_UPTODATE, facts![kind = "COMMIT", zxid]);
    }

    /// Moves the buffered proposals that are committed by now into the history.
    pub fn append_committed(&mut self) {
        let count = self.buffered.iter().take_while(|it| it.zxid <= self.committed).count();
        for transaction in self.buffered.drain(..count) {
            self.history.push(transaction);
        }
    }
}
