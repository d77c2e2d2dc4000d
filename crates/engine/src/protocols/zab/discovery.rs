//! Phase 1: the leader collects the promised epochs, gets a quorum to promise a later one, and finds the most recent
//! history.

use super::history::Zxid;
use super::message::{Mode, ZabMessage};
use super::node::{Zab, ZabTimer};
use super::options::*;
use super::rules::*;
use super::state::{Following, Leading, OnSynced, Phase, Role, Summary};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, When};
use crate::translation::lookup;

impl Zab {
    /// Becomes the prospective leader, and counts itself and the servers whose CEPOCH arrived early.
    pub(super) fn lead(&mut self, early: Vec<(NodeId, u64)>, out: &mut Outbox<Self>) {
        let size = out.cluster().founders().len();
        let mut cepochs = vec![None; size];
        cepochs[self.me.index()] = Some(self.stable.accepted_epoch);
        self.role = Role::Leading(Leading {
            phase: Phase::Discovery,
            epoch: None,
            connected: NodeSet::EMPTY,
            cepochs,
            promised: vec![None; size],
            lasts: vec![None; size],
            sent: vec![None; size],
            acknowledged: NodeSet::EMPTY,
            synced: NodeSet::EMPTY,
            initial: 0,
            outstanding: Vec::new(),
            heard: NodeSet::EMPTY,
            syncs: Vec::new(),
            reads: Vec::new(),
        });
        out.cite(&PROSPECTIVE_LEADER, facts![accepted = self.stable.accepted_epoch]);
        self.set_heartbeat_timer(out);
        let limit = out.settings().length(&INIT_LIMIT).unwrap_or_default();
        out.set_timer(ZabTimer::Connection, limit..=limit);
        self.choose_epoch(out);
        for (follower, accepted_epoch) in early {
            self.on_cepoch(follower, accepted_epoch, out);
        }
    }

    /// Follows a leader, and sends it the epoch that it promised last.
    pub(super) fn follow(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        self.role = Role::Following(Following {
            leader,
            phase: Phase::Discovery,
            is_connected: false,
            has_promised: false,
            incoming: None,
            reads: Vec::new(),
        });
        out.cite(&FOLLOW, facts![leader]);
        self.set_connection_timer(out);
        self.send_cepoch(out);
    }

    pub(super) fn send_cepoch(&mut self, out: &mut Outbox<Self>) {
        let Role::Following(following) = &self.role else { return };
        let (leader, accepted) = (following.leader, self.stable.accepted_epoch);
        out.cite(&SEND_CEPOCH, facts![leader, accepted]);
        let of = Zab::mode(out);
        out.send(leader, ZabMessage::FollowerInfo { accepted_epoch: accepted, of });
    }

    /// CEPOCH: the sender follows this server. A server that is still looking remembers it; one that follows another
    /// ignores it.
    pub(super) fn on_cepoch(&mut self, follower: NodeId, accepted: u64, out: &mut Outbox<Self>) {
        match &mut self.role {
            Role::Looking(looking) => {
                looking.early.retain(|(known, _)| *known != follower);
                looking.early.push((follower, accepted));
                out.cite(&COUNT_CEPOCH, &[]);
                return out.cite(&EARLY_CEPOCH, facts![follower]);
            }
            Role::Following(following) => {
                return out.cite(&NOT_LEADING, facts![follower, leader = following.leader]);
            }
            Role::Leading(leading) => {
                // A follower that sent CEPOCH twice while connecting counts only once.
                if !leading.connected.insert(follower) {
                    return;
                }
                leading.heard.insert(follower);
                leading.cepochs[follower.index()] = Some(accepted);
            }
        }
        out.cite(&COUNT_CEPOCH, facts![follower, accepted]);
        let Role::Leading(Leading { phase, epoch: Some(epoch), .. }) = self.role else {
            return self.choose_epoch(out);
        };
        // The leader's own f.p is on its disk as soon as it counts itself.
        let is_on_disk = phase >= Phase::Synchronization;
        let when = if is_on_disk { Zab::in_order(out) } else { When::AfterWrite };
        self.send_new_epoch(follower, epoch, when, out);
        // A server that has already promised this epoch will not promise it again, so it can adopt the history immediately.
        let has_promised = accepted == epoch && is_on_disk;
        if Zab::mode(out) == Mode::Paper && (has_promised || phase == Phase::Broadcast) {
            out.cite(&LATE_JOINER, facts![follower, phase = lookup(phase.name())]);
            self.send_new_leader(follower, out);
        }
    }

    fn send_new_epoch(&self, to: NodeId, epoch: u64, when: When, out: &mut Outbox<Self>) {
        let of = Zab::mode(out);
        out.send_when(to, ZabMessage::LeaderInfo { epoch, of }, when);
    }

    /// With a quorum's CEPOCHs the leader chooses an epoch later than all of them.
    fn choose_epoch(&mut self, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        let servers = present(&leading.cepochs);
        if leading.epoch.is_some() || servers.len() < Zab::quorum(out) {
            return;
        }
        let latest = leading.cepochs.iter().flatten().max().copied().unwrap_or_default();
        let epoch = latest + 1;
        leading.epoch = Some(epoch);
        self.stable.accepted_epoch = epoch;
        out.cite(&MAJORITY, &[]);
        out.cite(&NEW_EPOCH, facts![epoch, servers, latest]);
        self.write(Some(OnSynced::CountPromise(epoch)), out);
        let Role::Leading(leading) = &self.role else { return };
        for follower in leading.connected.iter() {
            self.send_new_epoch(follower, epoch, When::AfterWrite, out);
        }
    }

    /// NEWEPOCH: the leader asks for a promise.
    pub(super) fn on_new_epoch(&mut self, leader: NodeId, epoch: u64, out: &mut Outbox<Self>) {
        let accepted = self.stable.accepted_epoch;
        let Some(following) = self.following(leader) else { return };
        if epoch < accepted {
            out.cite(&REFUSE_EPOCH, facts![epoch, accepted]);
            return self.look_for_leader(out);
        }
        following.has_promised = true;
        let is_new = epoch > accepted || !out.enforces(&PROMISE_ONCE);
        let is_paper = Zab::mode(out) == Mode::Paper;
        if is_new {
            self.stable.accepted_epoch = epoch;
            self.write(None, out);
            out.cite(&PROMISE_EPOCH, facts![epoch, leader, accepted]);
            out.cite(&PERSIST_ACCEPTED_EPOCH, &[]);
        } else {
            out.cite(&PROMISE_ONCE, facts![epoch, accepted]);
            if is_paper {
                return;
            }
        }
        let current_epoch = is_new.then_some(self.stable.current_epoch);
        let last = self.last_zxid(out);
        let history = is_paper.then(|| self.stable.history.clone());
        out.send(leader, ZabMessage::AckEpoch { current_epoch, last, history, epoch });
    }

    /// The leader's own promise is on its disk.
    pub(super) fn count_own_promise(&mut self, epoch: u64, out: &mut Outbox<Self>) {
        let own = Summary {
            current_epoch: self.stable.current_epoch,
            last: self.last_zxid(out),
            history: Some(self.stable.history.clone()),
        };
        let Role::Leading(leading) = &mut self.role else { return };
        if leading.epoch == Some(epoch) {
            leading.promised[self.me.index()] = Some(own);
            self.begin_synchronization(out);
        }
    }

    /// ACK-E: a follower has promised, or, without a promise, wants to be brought up to date.
    pub(super) fn on_ack_epoch(
        &mut self,
        follower: NodeId,
        epoch: u64,
        promise: Option<Summary>,
        last: Zxid,
        out: &mut Outbox<Self>,
    ) {
        let (own_current, own_last) = (self.stable.current_epoch, self.stable.history.last());
        let Role::Leading(leading) = &mut self.role else { return };
        if leading.epoch != Some(epoch) || !leading.connected.contains(follower) {
            return;
        }
        leading.lasts[follower.index()] = Some(last);
        if let Some(promise) = promise {
            let current = promise.current_epoch;
            let is_ahead =
                Zab::recency(current, last, out) > Zab::recency(own_current, own_last, out);
            // ZooKeeper's leader keeps its own history, so it cannot lead a server with a more recent one.
            if is_ahead && Zab::mode(out) == Mode::ZooKeeper && out.enforces(&ADOPT_HISTORY) {
                out.cite(
                    &REFUSE_MORE_RECENT,
                    facts![follower, current, last, own_current, own_last],
                );
                self.lose_followers([follower].into_iter().collect(), out);
                return out.close(follower);
            }
            leading.promised[follower.index()] = Some(promise);
            out.cite(&COUNT_ACK_EPOCH, facts![follower, epoch, current, last]);
        }
        if leading.phase == Phase::Discovery {
            self.begin_synchronization(out);
        } else if leading.sent[follower.index()].is_none() {
            self.send_history(follower, out);
        }
    }
}

/// The servers that have sent something.
pub(super) fn present<T>(said: &[Option<T>]) -> NodeSet {
    let known = said.iter().enumerate().filter(|(_, it)| it.is_some());
    known.map(|(at, _)| NodeId(at as u8)).collect()
}
