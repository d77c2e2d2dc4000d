//! The status of every range and store, and a log of its changes, from which any past moment can be drawn without a
//! replay.

use super::descriptor::{Descriptor, RangeId};
use super::range::Replica;
use super::{MultiRaft, STORES_MAX, StoreId, StoreSet};
use crate::protocol::Protocol;
use crate::protocol::cluster::NodeId;
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;
use crate::protocols::raft::Raft;
use std::collections::VecDeque;
use std::rc::Rc;

/// The maximum numbers of changes and of remarks that are kept. Older ones are dropped.
const CHANGES_MAX: usize = 1 << 16;
const REMARKS_MAX: usize = 2_000;
/// Changes in the number of leaderless ranges within this many microseconds become one point of the curve.
pub const GRAIN: u64 = 10_000;

/// A range at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RangeStatus {
    /// The newest descriptor, or `None` before the range is created and after it is merged away.
    pub descriptor: Option<Rc<Descriptor>>,
    /// The stores that hold a replica of it.
    pub replicas: StoreSet,
    /// The store whose replica leads, and reaches a majority that has no later term.
    pub leader: Option<StoreId>,
    /// The store that was elected last, even if it has failed since.
    pub elected: Option<StoreId>,
    /// The stores whose replicas are candidates.
    pub candidates: StoreSet,
    /// The term of its leader, or else the highest.
    pub term: u32,
    /// Its requests in the last whole second.
    pub requests: u32,
    /// True if at least one replica is running, and all running replicas are quiesced.
    pub is_asleep: bool,
    /// True if some voter reaches a majority.
    pub has_majority: bool,
}

/// The health of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Health {
    /// The store is running and can reach most stores.
    Up,
    /// The store has crashed.
    Down,
    /// The store is paused.
    Paused,
    /// The store is running on the minority side of a partition.
    CutOff,
}

/// A store at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StoreStatus {
    /// The store's health.
    pub health: Health,
    /// The time at which the health last changed.
    pub since: Micros,
    /// The time at which the other stores detected the failure and woke the followers of this store's leaders.
    pub noticed: Option<Micros>,
}

/// Sums over all ranges.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    /// All ranges.
    pub ranges: u32,
    /// The ranges without a leader.
    pub leaderless: u32,
    /// The ranges without a quorum.
    pub unavailable: u32,
    /// The quiesced ranges.
    pub asleep: u32,
    /// The leaders on each store.
    pub leaders: [u32; STORES_MAX],
    /// The replicas on each store.
    pub replicas: [u32; STORES_MAX],
    /// The requests per second to the ranges that each store leads.
    pub requests: [u32; STORES_MAX],
}

impl Tally {
    /// The store with the most requests and its percentage of the total, or `None` if there are no requests.
    pub fn busiest(&self) -> Option<(StoreId, u32)> {
        let (store, most) = (0..).zip(self.requests).max_by_key(|(_, requests)| *requests)?;
        Some((NodeId(store), (100 * most).checked_div(self.requests.iter().sum())?))
    }

    /// Adds a range to the sums, or subtracts it if `sign` is -1.
    fn count(&mut self, range: &RangeStatus, sign: i32) {
        if range.descriptor.is_none() {
            return;
        }
        let add = |sum: &mut u32, amount: u32| *sum = sum.wrapping_add_signed(sign * amount as i32);
        add(&mut self.ranges, 1);
        add(&mut self.leaderless, range.leader.is_none().into());
        add(&mut self.unavailable, (!range.has_majority).into());
        add(&mut self.asleep, range.is_asleep.into());
        range.replicas.iter().for_each(|store| add(&mut self.replicas[store.index()], 1));
        if let Some(store) = range.leader {
            add(&mut self.leaders[store.index()], 1);
            add(&mut self.requests[store.index()], range.requests);
        }
    }
}

/// The whole cluster at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Overview {
    /// The ranges, in the order of their numbers.
    pub ranges: Vec<RangeStatus>,
    /// The stores.
    pub stores: Vec<StoreStatus>,
    /// The sums.
    pub tally: Tally,
}

impl Overview {
    fn replace(&mut self, range: RangeId, new: RangeStatus) -> RangeStatus {
        self.tally.count(&new, 1);
        let old = std::mem::replace(&mut self.ranges[range.index()], new);
        self.tally.count(&old, -1);
        old
    }
}

/// Something that happened, in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The time of the remark.
    pub at: Micros,
    /// The rule that was applied.
    pub rule: Option<&'static Rule>,
    /// What happened, and why.
    pub says: String,
}

/// The current status of the cluster, and the changes that led to it.
#[derive(Default)]
pub struct History {
    /// The cluster's current status.
    pub present: Overview,
    /// The first instant that can still be drawn.
    pub begins: Micros,
    /// The instant of the first violation of an invariant.
    pub broken_at: Option<Micros>,
    /// Grows with every change of a status.
    pub revision: u64,
    /// The number of ranges without a leader, from each instant on.
    pub leaderless: VecDeque<(Micros, u32)>,
    /// The stores, from each instant on.
    pub stores: Vec<(Micros, Vec<StoreStatus>)>,
    /// The latest remarks.
    pub remarks: VecDeque<Remark>,
    /// Each change of a range, with what it was before.
    changes: VecDeque<(Micros, RangeId, RangeStatus)>,
}

/// Appends an item to a bounded list, and returns the item that is evicted.
fn keep<T>(list: &mut VecDeque<T>, most: usize, item: T) -> Option<T> {
    let oldest = if list.len() == most { list.pop_front() } else { None };
    list.push_back(item);
    oldest
}

impl History {
    /// The cluster's status after all events of an instant.
    pub fn at(&self, instant: Micros) -> Overview {
        let mut past = self.present.clone();
        for (_, range, before) in self.changes.iter().rev().take_while(|(at, ..)| *at > instant) {
            past.replace(*range, before.clone());
        }
        if let Some((_, stores)) = self.stores.iter().rfind(|(at, _)| *at <= instant) {
            past.stores.clone_from(stores);
        }
        past
    }

    fn note(&mut self, now: Micros, range: RangeId, status: RangeStatus) {
        if self.present.ranges.len() <= range.index() {
            self.present.ranges.resize(range.index() + 1, RangeStatus::default());
        }
        if self.present.ranges[range.index()] == status {
            return;
        }
        self.revision += 1;
        let before = self.present.replace(range, status);
        if now > Micros::ZERO
            && let Some((forgotten, ..)) =
                keep(&mut self.changes, CHANGES_MAX, (now, range, before))
        {
            self.begins = forgotten;
        }
        let count = self.present.tally.leaderless;
        match self.leaderless.back_mut() {
            Some((at, last)) if *last == count || at.0 / GRAIN == now.0 / GRAIN => *last = count,
            _ => drop(keep(&mut self.leaderless, CHANGES_MAX, (now, count))),
        }
    }

    pub(super) fn note_stores(&mut self, now: Micros, stores: Vec<StoreStatus>) {
        self.revision += 1;
        self.present.stores.clone_from(&stores);
        self.stores.push((now, stores));
    }

    pub(super) fn notice(&mut self, now: Micros, store: StoreId) {
        let mut stores = self.present.stores.clone();
        stores[store.index()].noticed.get_or_insert(now);
        self.note_stores(now, stores);
    }

    pub(super) fn tell(&mut self, at: Micros, rule: Option<&'static Rule>, says: String) {
        keep(&mut self.remarks, REMARKS_MAX, Remark { at, rule, says });
    }
}

impl MultiRaft {
    /// Cites a rule, and says what it did.
    pub(super) fn tell(&mut self, rule: &'static Rule, says: String) {
        self.cite(rule);
        self.history.tell(self.now, Some(rule), says);
    }

    pub(super) fn note_status(&mut self, id: RangeId) {
        let status = if self.range(id).merged_in.is_some() {
            RangeStatus::default()
        } else {
            self.status(id)
        };
        self.history.note(self.now, id, status);
    }

    fn status(&self, id: RangeId) -> RangeStatus {
        let range = self.range(id);
        let voters = range.descriptor.voters;
        let holders = range.replicas.iter().filter(|it| it.descriptor.is_some());
        let running = holders.clone().filter(|it| self.store(it.store).is_running());
        let term = |replica: &Replica| replica.raft().map(|it| it.stable().current_term);
        let leader = range.leader.map(|(node, _)| &range.replicas[node.index()]).filter(|leader| {
            let heeds = |it: &Replica| {
                self.store(leader.store).reach.contains(it.store)
                    && !it.is_removed
                    && term(it) <= term(leader)
            };
            leader.raft().is_some_and(|raft| {
                raft.leads()
                    && raft.config().is_quorum(
                        range.iter().filter(|(_, it)| heeds(it)).map(|(node, _)| node).collect(),
                    )
            })
        });
        RangeStatus {
            descriptor: Some(Rc::clone(&range.descriptor)),
            replicas: holders.map(|it| it.store).collect(),
            leader: leader.map(|it| it.store),
            elected: range.led_by(),
            candidates: running
                .clone()
                .filter(|it| it.raft().is_some_and(Raft::campaigns))
                .map(|it| it.store)
                .collect(),
            term: leader
                .map_or_else(|| range.replicas.iter().filter_map(term).max(), term)
                .unwrap_or_default() as u32,
            requests: self.requests(id),
            is_asleep: running.map(|it| it.is_asleep).min() == Some(true),
            has_majority: leader.is_some()
                || voters.iter().any(|it| 2 * (self.store(it).reach & voters).len() > voters.len()),
        }
    }
}
