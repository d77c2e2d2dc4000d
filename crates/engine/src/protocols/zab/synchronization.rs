//! Phase 2, the leader's side: the history with which an epoch begins reaches a quorum, and the leader is established.

use super::discovery::present;
use super::history::{History, Zxid};
use super::message::{Mode, ZabMessage};
use super::node::Zab;
use super::options::*;
use super::rules::*;
use super::state::{Leading, OnSynced, Phase, Role, Summary};
use super::sync_plan::{AvailableLog, Plan, plan};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::outbox::Outbox;

impl Zab {
    /// With the promises of a quorum, itself included, the leader takes the best history over and sends it out.
    pub(super) fn begin_synchronization(&mut self, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        let Leading { phase: Phase::Discovery, epoch: Some(epoch), .. } = *leading else { return };
        let servers = present(&leading.promised);
        if !servers.contains(self.me) || servers.len() < Zab::quorum(out) {
            return;
        }
        self.adopt_history(epoch, servers, out);
        let initial = self.stable.history.len();
        self.delivered = self.delivered.min(initial);
        out.cite(&SEND_NEW_LEADER, &[]);
        self.write(Some(OnSynced::CountAckLeader(epoch)), out);
        let Role::Leading(leading) = &mut self.role else { return };
        leading.phase = Phase::Synchronization;
        leading.initial = initial;
        let waits = |peer: &NodeId| {
            let at = peer.index();
            leading.promised[at].is_some() || leading.cepochs[at] == Some(epoch)
        };
        let waiting: NodeSet = leading.connected.iter().filter(waits).collect();
        if out.enforces(&SERVE_AFTER_ACTIVATION) {
            out.cite(&SERVE_AFTER_ACTIVATION, &[]);
        } else {
            self.deliver_to(initial, out);
        }
        for peer in waiting.iter() {
            self.send_history(peer, out);
        }
    }

    /// The epoch begins with the most recent history of those who promised it; in ZooKeeper with the leader's own.
    fn adopt_history(&mut self, epoch: u64, servers: NodeSet, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        let is_paper = Zab::mode(out) == Mode::Paper;
        if is_paper
            && out.enforces(&ADOPT_HISTORY)
            && let Some((best, chosen)) = most_recent(&leading.promised, self.me, out)
        {
            if best != self.me
                && let Some(history) = &chosen.history
            {
                let own = &self.stable.history;
                out.note_truncation(best, &ADOPT_HISTORY, own.lost_after(own.common_with(history)));
                self.stable.history = history.clone();
            }
            let (current, last) = (chosen.current_epoch, self.stable.history.last());
            out.cite(&ADOPT_HISTORY, facts![epoch, best, servers, current, last]);
        } else {
            out.cite(&ADOPT_HISTORY, &[]);
            out.cite(&KEEP_HISTORY, facts![epoch, servers]);
        }
        if is_paper {
            out.cite(&EPOCH_BEFORE_ZXID, &[]);
        }
        self.stable.current_epoch = epoch;
        self.vote.epoch = epoch;
    }

    /// Brings a follower to the leader's history, as the paper or ZooKeeper does it.
    pub(super) fn send_history(&mut self, to: NodeId, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        match (Zab::mode(out), leading.lasts[to.index()]) {
            (Mode::Paper, _) => self.send_new_leader(to, out),
            (Mode::ZooKeeper, Some(last)) => self.bring_up_to_date(to, last, out),
            (Mode::ZooKeeper, None) => {}
        }
    }

    /// NEWLEADER with the whole history, as in the paper.
    pub(super) fn send_new_leader(&mut self, to: NodeId, out: &mut Outbox<Self>) {
        let (history, when) = (self.stable.history.clone(), Zab::in_order(out));
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        leading.sent[to.index()] = Some(history.len());
        out.send_when(to, ZabMessage::NewLeader { epoch, history: Some(history) }, when);
    }

    /// DIFF, TRUNC or SNAP, the transactions that the follower lacks, those proposed meanwhile, and NEWLEADER, as in
    /// ZooKeeper.
    pub(super) fn bring_up_to_date(&mut self, to: NodeId, last: Zxid, out: &mut Outbox<Self>) {
        let (delivered, when) = (self.delivered, Zab::in_order(out));
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        let history = &self.stable.history;
        // A new leader takes all of its log for committed.
        let committed = delivered.max(leading.initial);
        leading.sent[to.index()] = Some(history.len());
        let end = history.zxid(committed);
        let plan = plan_for(history, committed, last, out);
        let kept = match &plan {
            Plan::Diff(_) => last,
            Plan::Trunc(zxid, _) => *zxid,
            Plan::Snap => end,
        };
        // The follower no longer has the transactions that it drops now, even if it acknowledged them before.
        for (index, acks) in &mut leading.outstanding {
            if history.zxid(*index) > kept {
                acks.remove(to);
            }
        }
        match &plan {
            Plan::Diff(_) => {
                let missing = history.zxids(history.index_up_to(last) + 1, committed);
                out.cite(&SEND_DIFF, facts![follower = to, last, missing]);
                out.send_when(to, ZabMessage::Diff { zxid: end }, when);
            }
            Plan::Trunc(zxid, _) => {
                out.cite(&SEND_TRUNC, facts![follower = to, last, kept]);
                out.send_when(to, ZabMessage::Trunc { zxid: *zxid }, when);
            }
            Plan::Snap => {
                out.cite(&SEND_SNAP, facts![follower = to, last]);
                let mut state = history.clone();
                state.truncate(committed);
                out.send_when(to, ZabMessage::Snap { history: state }, when);
            }
        }
        let of = Mode::ZooKeeper;
        for zxid in plan.transactions() {
            if let Some(transaction) = history.index_of(*zxid).and_then(|at| history.get(at)) {
                let transaction = transaction.clone();
                out.send_when(to, ZabMessage::Propose { transaction, of }, when);
                out.send_when(to, ZabMessage::Commit { zxid: *zxid }, when);
            }
        }
        for transaction in history.from(committed + 1) {
            out.send_when(to, ZabMessage::Propose { transaction: transaction.clone(), of }, when);
        }
        out.send_when(to, ZabMessage::NewLeader { epoch, history: None }, when);
    }

    /// Counts a server that has the initial history on disk; a quorum of them establishes the leader.
    pub(super) fn count_ack_leader(&mut self, server: NodeId, epoch: u64, out: &mut Outbox<Self>) {
        let needed = Zab::quorum(out);
        let Role::Leading(leading) = &mut self.role else { return };
        if leading.epoch != Some(epoch) || leading.phase == Phase::Discovery {
            return;
        }
        if leading.synced.contains(server) {
            return out.cite(&ACK_UP_TO_DATE, facts![follower = server]);
        }
        leading.acknowledged.insert(server);
        if leading.connected.contains(server) {
            leading.synced.insert(server);
        }
        let copies = leading.acknowledged.len();
        out.cite(&COUNT_ACK_LEADER, facts![server, epoch, copies, needed]);
        if leading.phase == Phase::Broadcast {
            let covered = leading.sent[server.index()];
            self.send_commit_leader(server, out);
            // In the paper the acknowledgement is of all that NEWLEADER brought; in ZooKeeper proposals are
            // acknowledged one by one.
            if let (Mode::Paper, Some(covered)) = (Zab::mode(out), covered) {
                self.count_up_to(server, covered, out);
            }
        } else if copies >= needed || !out.enforces(&ACTIVATE) {
            self.activate(epoch, out);
        }
    }

    /// Establishes the leader.
    fn activate(&mut self, epoch: u64, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        leading.phase = Phase::Broadcast;
        let (servers, connected) = (leading.acknowledged, leading.connected);
        let (copies, size) = (servers.len(), out.cluster().founders().len());
        out.cite(&ACTIVATE, facts![epoch, servers, copies, size]);
        let initial = leading.initial;
        self.deliver_to(initial, out);
        for peer in servers.iter().filter(|peer| connected.contains(*peer)) {
            self.send_commit_leader(peer, out);
        }
        self.set_connection_timer(out);
        self.try_to_commit(out);
    }

    /// COMMIT-LD with the last zxid committed by now, or UPTODATE.
    fn send_commit_leader(&self, to: NodeId, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        let when = Zab::in_order(out);
        if Zab::mode(out) == Mode::ZooKeeper {
            return out.send_when(to, ZabMessage::UpToDate { epoch }, when);
        }
        let is_present = out.enforces(&COMMIT_PRESENT);
        let zxid =
            self.stable.history.zxid(if is_present { self.delivered } else { leading.initial });
        out.cite(&COMMIT_PRESENT, &[]);
        out.send_when(to, ZabMessage::CommitLeader { epoch, zxid }, when);
    }
}

/// The plan that brings a follower with this last zxid to the committed part of a history.
fn plan_for(history: &History, committed: u64, last: Zxid, out: &Outbox<Zab>) -> Plan {
    let zxids: Vec<Zxid> = history.iter().map(|it| it.zxid).collect();
    let zxids = &zxids[..usize::try_from(committed).unwrap_or_default().min(zxids.len())];
    if !out.enforces(&DROP_UNKNOWN) {
        return Plan::Diff(zxids.iter().copied().filter(|zxid| *zxid > last).collect());
    }
    let most = usize::try_from(out.settings().count(&COMMITTED_LOG)).unwrap_or(usize::MAX);
    let at_hand = AvailableLog {
        last: history.zxid(committed),
        window: &zxids[zxids.len().saturating_sub(most)..],
        disk: if out.is_on(&DISK_LOG) { zxids } else { &[] },
    };
    plan(&at_hand, last)
}

/// Of a quorum the one with the greatest f.a, and of those the one with the last zxid; of equals the leader itself.
fn most_recent<'a>(
    promised: &'a [Option<Summary>],
    me: NodeId,
    out: &Outbox<Zab>,
) -> Option<(NodeId, &'a Summary)> {
    let nodes = (0..).map(NodeId).zip(promised);
    let known = nodes.filter_map(|(node, it)| it.as_ref().map(|it| (node, it)));
    known.max_by_key(|(node, it)| (Zab::recency(it.current_epoch, it.last, out), *node == me))
}
