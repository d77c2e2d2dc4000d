//! Phase 2, the follower's side: it takes the leader's history over, and the leader with it.

use super::history::{History, Transaction, Zxid};
use super::message::{Mode, ZabMessage};
use super::node::Zab;
use super::rules::*;
use super::state::{OnSynced, Phase, Role};
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, When};

/// The state that a follower of mode zookeeper is sent before it is up to date.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Incoming {
    /// The history that it will have when NEWLEADER comes.
    pub history: History,
    /// Proposals that are not in it yet.
    pub kept: Vec<Transaction>,
    /// The zxid up to which the leader has committed.
    pub committed: Zxid,
}

impl Incoming {
    fn new(history: History) -> Self {
        Incoming { history, kept: Vec::new(), committed: Zxid::ZERO }
    }

    /// Moves the proposals that are committed by now into the history.
    fn take_committed(&mut self) {
        let count = self.kept.iter().take_while(|it| it.zxid <= self.committed).count();
        for transaction in self.kept.drain(..count) {
            self.history.push(transaction);
        }
    }
}

impl Zab {
    /// DIFF: the follower's history is the beginning of the leader's.
    pub(super) fn on_diff(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        self.prepare_history(leader, self.me, self.stable.history.clone(), out);
    }

    /// TRUNC: the follower drops the transactions that the leader has not.
    pub(super) fn on_trunc(&mut self, leader: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        if self.following(leader).is_none() {
            return;
        }
        let history = &mut self.stable.history;
        let kept = history.index_up_to(zxid);
        out.cite(&DROP_UNKNOWN, facts![dropped = history.zxids(kept + 1, history.len()), leader]);
        out.note_truncation(leader, &DROP_UNKNOWN, history.lost_after(kept));
        history.truncate(kept);
        self.delivered = self.delivered.min(kept);
        self.write(None, out);
        self.on_diff(leader, out);
    }

    /// SNAP: the leader's state takes the place of the follower's.
    pub(super) fn on_snap(&mut self, leader: NodeId, state: History, out: &mut Outbox<Self>) {
        if self.following(leader).is_some() {
            out.cite(&DROP_UNKNOWN, &[]);
            self.prepare_history(leader, leader, state, out);
        }
    }

    /// Prepares the history that the follower takes over with NEWLEADER: it begins with this one, its own or the
    /// leader's.
    fn prepare_history(
        &mut self,
        leader: NodeId,
        owner: NodeId,
        history: History,
        out: &mut Outbox<Self>,
    ) {
        let Some(following) = self.following(leader) else { return };
        out.cite(&PREPARE_HISTORY, facts![owner, history]);
        following.incoming = Some(Incoming::new(history));
    }

    /// NEWLEADER: the follower takes the history over, and the leader with it.
    pub(super) fn on_new_leader(
        &mut self,
        leader: NodeId,
        epoch: u64,
        history: Option<History>,
        out: &mut Outbox<Self>,
    ) {
        let (accepted, own) = (self.stable.accepted_epoch, self.stable.history.clone());
        let Some(following) = self.following(leader) else { return };
        if accepted != epoch {
            out.cite(&ABANDON_NEW_LEADER, facts![leader, accepted, epoch]);
            return self.look_for_leader(out);
        }
        following.phase = Phase::Synchronization;
        let is_paper = history.is_some();
        let history = match history {
            Some(initial) if out.enforces(&DROP_UNKNOWN) => initial,
            Some(initial) => joined(&own, &initial),
            None => {
                let incoming = following.incoming.get_or_insert_with(|| Incoming::new(own.clone()));
                incoming.take_committed();
                incoming.history.clone()
            }
        };
        self.vote.epoch = epoch;
        out.cite(&ACCEPT_NEW_LEADER, facts![leader, epoch, history]);
        if !own.is_prefix_of(&history) {
            let dropped = own.zxids(own.common_with(&history) + 1, own.len());
            out.cite(&DROP_UNKNOWN, facts![dropped, leader]);
        }
        if !out.enforces(&PERSIST_BEFORE_ACK_LEADER) {
            self.send_ack_leader(epoch, When::Now, out);
        }
        if !out.enforces(&HISTORY_BEFORE_EPOCH) {
            self.stable.current_epoch = epoch;
            return self.write(Some(OnSynced::WriteHistory(history)), out);
        }
        out.cite(&HISTORY_BEFORE_EPOCH, &[]);
        self.take_over(history, out);
        if is_paper {
            self.write_epoch(epoch, out);
        } else {
            self.write(Some(OnSynced::WriteEpoch(epoch)), out);
        }
    }

    fn take_over(&mut self, history: History, out: &mut Outbox<Self>) {
        let own = &self.stable.history;
        if let Role::Following(following) = &self.role
            && !own.is_prefix_of(&history)
        {
            let lost = own.lost_after(own.common_with(&history));
            out.note_truncation(following.leader, &DROP_UNKNOWN, lost);
        }
        self.delivered = self.delivered.min(history.len());
        self.stable.history = history;
    }

    /// f.a reaches the disk, after the history or with it; then the acknowledgement leaves.
    pub(super) fn write_epoch(&mut self, epoch: u64, out: &mut Outbox<Self>) {
        self.stable.current_epoch = epoch;
        self.write(None, out);
        if out.enforces(&PERSIST_BEFORE_ACK_LEADER) {
            out.cite(&PERSIST_BEFORE_ACK_LEADER, &[]);
            self.send_ack_leader(epoch, When::AfterWrite, out);
        }
    }

    /// The history reaches the disk after f.a: the rule that forbids it is off.
    pub(super) fn write_history(&mut self, history: History, out: &mut Outbox<Self>) {
        self.take_over(history, out);
        self.write_epoch(self.stable.current_epoch, out);
    }

    fn send_ack_leader(&self, epoch: u64, when: When, out: &mut Outbox<Self>) {
        let Role::Following(following) = &self.role else { return };
        let message = match Zab::mode(out) {
            Mode::Paper => ZabMessage::AckLeader { epoch },
            Mode::ZooKeeper => ZabMessage::Ack { zxid: Zxid::of_epoch(epoch) },
        };
        out.send_when(following.leader, message, when);
    }

    /// COMMIT-LD: the leader is established, and its history is delivered.
    pub(super) fn on_commit_leader(
        &mut self,
        leader: NodeId,
        epoch: u64,
        zxid: Zxid,
        out: &mut Outbox<Self>,
    ) {
        let current = self.stable.current_epoch;
        let Some(following) = self.following(leader) else { return };
        if following.phase != Phase::Synchronization || current != epoch {
            return;
        }
        following.phase = Phase::Broadcast;
        out.cite(&DELIVER_HISTORY, facts![leader, epoch]);
        self.deliver_to(self.stable.history.index_up_to(zxid), out);
        self.set_connection_timer(out);
    }

    /// UPTODATE: the proposals that came meanwhile are logged now, and acknowledged one by one.
    pub(super) fn on_up_to_date(&mut self, leader: NodeId, epoch: u64, out: &mut Outbox<Self>) {
        let Some(following) = self.following(leader) else { return };
        let Some(incoming) = following.incoming.take() else { return };
        following.phase = Phase::Broadcast;
        out.cite(&DELIVER_HISTORY, facts![leader, epoch]);
        out.cite(&ACK_UP_TO_DATE, &[]);
        self.send_ack_leader(epoch, When::AfterWrite, out);
        let sure = self.stable.history.len();
        for transaction in &incoming.kept {
            self.stable.history.push(transaction.clone());
        }
        let history = &self.stable.history;
        if history.len() > sure {
            let transactions = history.zxids(sure + 1, history.len());
            out.cite(&LOG_AFTER_UPTODATE, facts![transactions, leader]);
            self.write(None, out);
        }
        for transaction in &incoming.kept {
            self.acknowledge(leader, transaction.zxid, out);
        }
        self.deliver_to(sure.max(self.stable.history.index_up_to(incoming.committed)), out);
        self.set_connection_timer(out);
    }
}

/// A history to which another one's later transactions are added, as if nothing had to be dropped.
fn joined(own: &History, initial: &History) -> History {
    let mut history = own.clone();
    for transaction in initial.iter().filter(|it| it.zxid > own.last()) {
        history.push(transaction.clone());
    }
    history
}
