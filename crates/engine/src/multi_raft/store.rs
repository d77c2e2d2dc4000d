//! Stores: their faults, which affect all their replicas at once, and the one disk that those replicas share.

use super::descriptor::Key;
use super::history::{Health, StoreStatus};
use super::keepalive::SUPPORT;
use super::range::{Range, ReplicaId};
use super::record::Recorded;
use super::{Event, MultiRaft, NEVER, STORES_MAX, StoreId, StoreSet, store_name};
use crate::protocol::cluster::NodeId;
use crate::protocol::outbox::WriteId;
use crate::protocol::time::Micros;
use std::collections::BTreeMap;
use std::mem::take;

/// How long a store counts as live after its last report to the allocator, as with a node in CockroachDB.
const LIVE_FOR: Micros = Micros::from_millis(6_000);

/// One direction between two stores.
type Link = (StoreId, StoreId);

/// One process with one disk.
#[derive(Default)]
pub struct Store {
    pub is_down: bool,
    pub is_paused: bool,
    /// The stores to which its links are cut.
    cut: StoreSet,
    /// The running stores that it can reach, including itself. The set is empty unless it is running.
    pub reach: StoreSet,
    /// When the store stopped reporting to the allocator. The allocator is on the larger side of a partition, or on the side
    /// of s1 if there is a tie.
    pub silent_since: Option<Micros>,
    /// For each store, the time at which its last reply expires.
    pub support: [Micros; STORES_MAX],
    /// The stores whose last reply has expired.
    pub lost: StoreSet,
    /// For each store, when the last packet to it left, and when it arrives.
    pub last_packets: [Option<(Micros, Option<Micros>)>; STORES_MAX],
    /// The replicas that hold keys, by their first key.
    pub spans: BTreeMap<Key, ReplicaId>,
    /// The end of the sync in progress.
    sync_ends: Option<Micros>,
    /// The writes that the current fsync covers, and those that wait for the next.
    syncing: Vec<(ReplicaId, WriteId)>,
    pub unsynced: Vec<(ReplicaId, WriteId)>,
    /// The time at which the CPU finishes all queued commands, in nanoseconds.
    pub busy_until: u64,
}

impl Store {
    pub fn is_running(&self) -> bool {
        !self.is_down && !self.is_paused
    }

    pub fn holders(&self) -> Vec<ReplicaId> {
        self.spans.values().copied().collect()
    }
}

impl MultiRaft {
    /// All stores.
    pub fn all_stores(&self) -> StoreSet {
        (0..self.stores.len() as u8).map(NodeId).collect()
    }

    pub(super) fn store(&self, store: StoreId) -> &Store {
        &self.stores[store.index()]
    }

    pub(super) fn stores_where(&self, holds: impl Fn(&Store) -> bool) -> StoreSet {
        self.all_stores().iter().filter(|it| holds(self.store(*it))).collect()
    }

    /// The stores that the allocator has not heard from for at least this long.
    pub(super) fn silent_for(&self, length: Micros) -> StoreSet {
        self.stores_where(|it| it.silent_since.is_some_and(|since| since + length <= self.now))
    }

    pub(super) fn live_stores(&self) -> StoreSet {
        self.all_stores() - self.silent_for(LIVE_FOR)
    }

    pub(super) fn reaches_allocator(&self, store: StoreId) -> bool {
        self.store(store).silent_since.is_none()
    }

    pub(super) fn is_cut(&self, from: StoreId, to: StoreId) -> bool {
        self.store(from).cut.contains(to)
    }

    /// The directions that are cut.
    pub fn cuts(&self) -> Vec<Link> {
        self.all_stores()
            .iter()
            .flat_map(|from| self.store(from).cut.iter().map(move |to| (from, to)))
            .collect()
    }

    pub(super) fn check_running(&self, store: StoreId) -> Result<(), String> {
        let name = store_name(store);
        match self.store(store) {
            Store { is_down: true, .. } => Err(format!("{name} is down: `restart {name}` first")),
            Store { is_paused: true, .. } => {
                Err(format!("{name} is paused: `resume {name}` first"))
            }
            _ => Ok(()),
        }
    }

    /// All replicas of a store, placeholders included.
    fn replicas_on(&self, store: StoreId) -> Vec<ReplicaId> {
        self.all_ranges()
            .flat_map(|range| self.replicas_of(range))
            .filter(|id| self.replica(*id).store == store)
            .collect()
    }

    /// Crashes a store. All its ranges lose the writes that were not synced.
    pub fn crash(&mut self, store: StoreId) -> Result<(), String> {
        let it = &mut self.stores[store.index()];
        if it.is_down {
            return Err(format!("{} is already down", store_name(store)));
        }
        let ends = it.sync_ends.unwrap_or(NEVER);
        *it = Store {
            is_down: true,
            cut: it.cut,
            silent_since: it.silent_since,
            spans: take(&mut it.spans),
            ..Store::default()
        };
        self.reschedule(Event::Sync(store), ends, NEVER);
        self.replicas_on(store).into_iter().for_each(|id| self.stop(id));
        self.survey();
        Ok(())
    }

    /// Restarts a store from its disk. If quiescence is on, its replicas start quiesced.
    pub fn restart(&mut self, store: StoreId) -> Result<(), String> {
        if !take(&mut self.stores[store.index()].is_down) {
            return Err(format!("{} is not down", store_name(store)));
        }
        for id in self.replicas_on(store) {
            self.record(id.range, Recorded::Restart(id.node));
            self.start(id);
            self.replica_mut(id).is_asleep = self.options.keepalive().sleeps();
        }
        self.survey();
        Ok(())
    }

    /// Pauses a store, which then handles nothing and loses nothing.
    pub fn pause(&mut self, store: StoreId) -> Result<(), String> {
        self.check_running(store)?;
        self.stores[store.index()].is_paused = true;
        self.replicas_on(store)
            .into_iter()
            .for_each(|id| self.record(id.range, Recorded::Pause(id.node)));
        self.survey();
        Ok(())
    }

    /// Resumes a paused store.
    pub fn resume(&mut self, store: StoreId) -> Result<(), String> {
        if !take(&mut self.stores[store.index()].is_paused) {
            return Err(format!("{} is not paused", store_name(store)));
        }
        self.replicas_on(store)
            .into_iter()
            .for_each(|id| self.record(id.range, Recorded::Resume(id.node)));
        self.reschedule(Event::Sync(store), NEVER, self.store(store).sync_ends.unwrap_or(NEVER));
        self.survey();
        Ok(())
    }

    /// Cuts directed links between stores. Messages in flight on them are lost.
    pub fn cut(&mut self, links: &[Link]) -> Result<(), String> {
        if links.is_empty() {
            return Err("there are no links to cut between these stores".to_string());
        }
        for (from, to) in links {
            self.stores[from.index()].cut.insert(*to);
        }
        for id in self.all_ranges() {
            self.record_links(id, "cut", links);
            let Range { in_flight, replicas, .. } = &mut self.ranges[id.index()];
            let store = |node: NodeId| replicas[node.index()].store;
            in_flight.retain(|it| {
                it.body.sender().is_none_or(|from| !links.contains(&(store(from), store(it.to))))
            });
        }
        self.survey();
        Ok(())
    }

    /// Heals directions between stores.
    pub fn heal(&mut self, links: &[Link]) -> Result<(), String> {
        let healed: Vec<Link> = links
            .iter()
            .copied()
            .filter(|(from, to)| self.stores[from.index()].cut.remove(*to))
            .collect();
        if healed.is_empty() {
            return Err("none of these links is cut".to_string());
        }
        self.all_ranges().for_each(|range| self.record_links(range, "heal", &healed));
        self.survey();
        Ok(())
    }

    /// Adds an empty store.
    pub fn add_store(&mut self, name: &str) -> Result<(), String> {
        let next = store_name(NodeId(self.stores.len() as u8));
        if self.stores.len() == STORES_MAX {
            return Err(format!("a Multi-Raft cluster can have at most {STORES_MAX} stores"));
        }
        if name != next {
            return Err(format!("stores are numbered consecutively: write `add {next}`"));
        }
        let new = self.stores.len();
        for store in &mut self.stores {
            store.support[new] = self.now + SUPPORT;
        }
        self.stores.push(Store::default());
        self.survey();
        self.hurry_allocator();
        Ok(())
    }

    /// Finishes an action on stores: recomputes which stores reach each other, and wakes the ranges to which a store has
    /// returned.
    pub(super) fn survey(&mut self) {
        let (all, running) = (self.all_stores(), self.stores_where(Store::is_running));
        let (mut gained, mut statuses) = (Vec::new(), Vec::new());
        for id in all.iter() {
            let linked: StoreSet =
                all.iter().filter(|it| !self.is_cut(id, *it) && !self.is_cut(*it, id)).collect();
            let store = &mut self.stores[id.index()];
            let health = match (store.is_down, store.is_paused) {
                (true, _) => Health::Down,
                (_, true) => Health::Paused,
                _ if 2 * linked.len() + usize::from(linked.contains(NodeId(0))) <= all.len() => {
                    Health::CutOff
                }
                _ => Health::Up,
            };
            if store.reach.is_empty() {
                store.support = [self.now + SUPPORT; STORES_MAX];
            }
            let reach = if store.is_running() { linked & running } else { StoreSet::EMPTY };
            let is_back = health == Health::Up && store.silent_since.is_some();
            gained.push(if is_back { reach } else { reach - store.reach });
            store.reach = reach;
            store.silent_since =
                store.silent_since.or(Some(self.now)).filter(|_| health != Health::Up);
            let before = self
                .history
                .present
                .stores
                .get(id.index())
                .copied()
                .filter(|it| it.health == health);
            statuses.push(before.unwrap_or(StoreStatus { health, since: self.now, noticed: None }));
        }
        self.history.note_stores(self.now, statuses);
        for range in self.all_ranges() {
            self.touch(range);
            let stores: StoreSet =
                self.replicas_of(range).map(|id| self.replica(id).store).collect();
            if stores.iter().any(|it| !(gained[it.index()] & stores).is_empty()) {
                self.wake_on_return(range);
            }
        }
        self.finish();
    }

    /// Adds a write to the fsync that begins at this instant, or else queues it for the next one.
    pub(super) fn await_sync(&mut self, id: ReplicaId) {
        let (store, write) = (self.replica(id).store, self.replica(id).disk.last_write());
        self.stores[store.index()].unsynced.push((id, write));
        self.begin_sync(store);
    }

    fn begin_sync(&mut self, id: StoreId) {
        let ends = self.now + self.options.disk();
        let store = &mut self.stores[id.index()];
        if !store.unsynced.is_empty() && *store.sync_ends.get_or_insert(ends) == ends {
            store.syncing.append(&mut store.unsynced);
            self.queue.insert((ends, Event::Sync(id)));
        }
    }

    /// Completes a store's fsync, which covers the writes of all its ranges (group commit).
    pub(super) fn end_sync(&mut self, store: StoreId) {
        if self.store(store).is_paused {
            return;
        }
        self.counts.syncs += 1;
        self.stores[store.index()].sync_ends = None;
        for (id, write) in take(&mut self.stores[store.index()].syncing) {
            if self.replica(id).disk.syncing.as_ref().is_some_and(|it| it.write <= write) {
                self.complete_write(id);
            }
        }
        self.begin_sync(store);
    }
}
