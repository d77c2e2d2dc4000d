//! Quiescence: idle ranges stop their heartbeats, and stores ping each other instead.
//!
//! A quiesced (sleeping) replica's timers are stopped. Raft's safety does not depend on timers, so quiescence can only
//! cost progress.

use super::descriptor::RangeId;
use super::network::{Body, Letter};
use super::options::Keepalive;
use super::range::ReplicaId;
use super::rules::{CHECK_LAST_HEARTBEAT, SLEEP_ONLY_WHEN_EQUAL, WAKE_ON_LOSS, WAKE_ON_RETURN};
use super::store::Store;
use super::{Event, MultiRaft, NEVER, STORES_MAX, StoreId, StoreSet, store_name};
use crate::protocol::Protocol;
use crate::protocol::cluster::NodeSet;
use crate::protocol::time::Micros;
use crate::protocol::value::grouped;
use crate::protocols::raft::Raft;
use crate::protocols::raft::message::RaftMessage;
use crate::protocols::raft::node::RaftTimer;
use crate::translation::tr;

/// How long a leader must have had no writes before it may quiesce.
const QUIET: Micros = Micros::from_millis(3_000);

/// How long a store counts as live after it has replied to a ping.
pub const SUPPORT: Micros = Micros::from_millis(3_000);

impl MultiRaft {
    /// Called before a heartbeat. If the leader has nothing left to do, it quiesces, and this heartbeat is its last.
    pub(super) fn sleep_if_quiet(&mut self, id: ReplicaId) {
        let replica = self.replica(id);
        let (Some(raft), Some(descriptor)) = (replica.raft(), replica.ready()) else { return };
        let last = raft.stable().log.last_index();
        let is_quiet = replica.active_at + QUIET <= self.now
            && raft.commit_index() == last
            && descriptor.is_settled();
        if !is_quiet || !self.options.keepalive().sleeps() {
            return;
        }
        let behind: NodeSet =
            descriptor.members.iter().filter(|it| raft.match_index(*it) != Some(last)).collect();
        let lagging = behind
            .iter()
            .filter(|it| !self.live_stores().contains(self.range(id.range).store_of(*it)))
            .collect();
        if behind == lagging || !self.enforces(&SLEEP_ONLY_WHEN_EQUAL) {
            self.cite(&SLEEP_ONLY_WHEN_EQUAL);
            let replica = self.replica_mut(id);
            (replica.is_asleep, replica.lagging) = (true, lagging);
        }
    }

    /// Wakes the receiver of a message, unless the message is a last heartbeat that matches its state, or the reply to
    /// one.
    pub(super) fn sleep_or_wake(&mut self, id: ReplicaId, letter: &Letter) {
        let replica = self.replica(id);
        let Some(raft) = replica.raft() else { return };
        let message: &RaftMessage = letter.message.read();
        let is_last = letter.is_last
            && message.term() == raft.stable().current_term
            && self.options.keepalive().sleeps();
        let is_from_leader = raft.leader() == Some(letter.from);
        match message {
            RaftMessage::AppendEntriesReply { .. } if is_last => {}
            RaftMessage::AppendEntries { prev, leader_commit, .. } if is_last && is_from_leader => {
                let fits = raft.stable().log.end() == *prev && prev.index == *leader_commit;
                // A follower must stay awake if its leader's store is already suspected, because nothing would wake it
                // again.
                let is_watched = !self
                    .store(replica.store)
                    .lost
                    .contains(self.range(id.range).store_of(letter.from));
                self.wake(id);
                self.replica_mut(id).is_asleep =
                    (!self.follows(&CHECK_LAST_HEARTBEAT) || fits) && is_watched;
            }
            _ if is_from_leader => self.wake(id),
            _ => self.wake_with_leader(id),
        }
    }

    /// True if a follower would still trust its leader, had its clock been stopped while it was quiesced.
    pub(super) fn has_slept_on_leader(&self, id: ReplicaId) -> bool {
        let replica = self.replica(id);
        let is_supported = |leader| {
            !self.store(replica.store).lost.contains(self.range(id.range).store_of(leader))
        };
        let follows =
            !replica.leads() && replica.raft().and_then(Raft::leader).is_some_and(is_supported);
        let has_just_woken =
            self.now < replica.active_at + *self.options.election_timeout().start();
        follows && (replica.is_asleep || has_just_woken && !replica.is_set(RaftTimer::CheckQuorum))
    }

    /// Restarts a quiesced replica's timers. The election timer and CheckQuorum start over, and the heartbeat keeps its
    /// old phase.
    pub(super) fn wake(&mut self, id: ReplicaId) {
        if !self.replica(id).is_asleep {
            return;
        }
        let (now, interval) = (self.now, self.options.heartbeat());
        let shortest = *self.options.election_timeout().start();
        let replica = self.replica_mut(id);
        (replica.is_asleep, replica.active_at, replica.lagging) = (false, now, NodeSet::EMPTY);
        replica.move_timer(RaftTimer::Election, now + replica.election_timeout);
        if replica.leads() {
            replica.move_timer(RaftTimer::CheckQuorum, now + shortest);
        }
        let missed = replica.timers[RaftTimer::Heartbeat as usize];
        replica.move_timer(
            RaftTimer::Heartbeat,
            missed + Micros(now.saturating_sub(missed).0.next_multiple_of(interval.0)),
        );
    }

    /// Wakes a follower and notifies its leader. Otherwise the follower would depose a leader that is only quiesced.
    pub(super) fn wake_with_leader(&mut self, id: ReplicaId) {
        let replica = self.replica(id);
        if replica.is_asleep
            && let Some(leader) = replica.raft().and_then(Raft::leader).filter(|it| *it != id.node)
        {
            self.post(id, leader, Body::Wake(id.node));
        }
        self.wake(id);
    }

    pub(super) fn wake_range(&mut self, range: RangeId) {
        self.replicas_of(range).for_each(|id| self.wake(id));
    }

    /// Wakes a range to which a store has returned. The store may lag, and after a restart it knows of no committed
    /// entry until it hears from the leader.
    pub(super) fn wake_on_return(&mut self, range: RangeId) {
        if self.follows(&WAKE_ON_RETURN) {
            self.wake_range(range);
        }
        // A replica without a running timer has no other occasion to check whether it is still a member.
        for id in self.replicas_of(range) {
            let replica = self.replica(id);
            if replica.descriptor.is_none() || !replica.is_set(RaftTimer::Election) {
                self.remove_if_stale(id);
            }
        }
    }

    /// Resets the stores' liveness information about each other.
    pub(super) fn renew_support(&mut self) {
        for store in &mut self.stores {
            (store.support, store.lost) = ([self.now + SUPPORT; STORES_MAX], StoreSet::EMPTY);
        }
        self.await_tick();
    }

    /// Runs once a second: each store pings every other, and suspects those whose last reply has expired.
    pub(super) fn watch_stores(&mut self) {
        if self.options.keepalive() != Keepalive::Store {
            return;
        }
        for to in self.all_stores().iter() {
            let mut woken = 0;
            for from in (self.stores_where(Store::is_running) - to.into()).iter() {
                let due = self.packet(from, to).unwrap_or(NEVER);
                self.reschedule(Event::Ping(from, to, self.now), NEVER, due);
                let store = &mut self.stores[from.index()];
                if store.support[to.index()] <= self.now
                    && store.lost.insert(to)
                    && self.follows(&WAKE_ON_LOSS)
                {
                    woken += self.wake_followers(from, to);
                }
            }
            if woken > 0 && !self.reaches_allocator(to) {
                self.history.notice(self.now, to);
                self.tell(&WAKE_ON_LOSS, tr!("{store} has not replied for 3 s, so the other stores wake the ranges that it led. As a result, {count} election timers start.", store = store_name(to), count = grouped(woken)));
            }
        }
        self.await_tick();
    }

    /// Wakes the quiesced followers on one store whose leader is on another, and returns their number.
    fn wake_followers(&mut self, store: StoreId, lost: StoreId) -> u64 {
        let mut followers = self.store(store).holders();
        followers.retain(|id| {
            let leader = self.replica(*id).raft().and_then(Raft::leader);
            self.replica(*id).is_asleep
                && leader.is_some_and(|it| self.range(id.range).store_of(it) == lost)
        });
        let (now, shortest) = (self.now, *self.options.election_timeout().start());
        for id in &followers {
            self.wake_with_leader(*id);
            // The leader has been silent for long enough, so only the random part of the timeout is left.
            let replica = self.replica_mut(*id);
            replica.move_timer(
                RaftTimer::Election,
                now + replica.election_timeout.saturating_sub(shortest),
            );
        }
        followers.len() as u64
    }

    pub(super) fn on_ping(&mut self, from: StoreId, to: StoreId, sent: Micros) {
        if self.store(to).is_running() && !self.is_cut(from, to) {
            self.counts.steps += 1;
            let due = self.packet(to, from).unwrap_or(NEVER);
            self.reschedule(Event::Pong(to, from, sent), NEVER, due);
        }
    }

    pub(super) fn on_pong(&mut self, from: StoreId, to: StoreId, sent: Micros) {
        if self.store(to).is_running() && !self.is_cut(from, to) {
            self.counts.steps += 1;
            let store = &mut self.stores[to.index()];
            store.support[from.index()] = store.support[from.index()].max(sent + SUPPORT);
            store.lost.remove(from);
        }
    }
}
