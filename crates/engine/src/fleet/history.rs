//! The status of every range and store, as an observer sees it, and all changes to it: enough to draw any moment of the past
//! without running anything.

use super::descriptor::{Descriptor, RangeId};
use super::range::Replica;
use super::{Fleet, STORES_MAX, StoreId, StoreSet};
pub use crate::deprecated::fleet_history::*;
use crate::protocol::Protocol;
use crate::protocol::cluster::NodeId;
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;
use crate::protocols::raft::Raft;
use std::collections::VecDeque;
use std::rc::Rc;

/// The most changes that are kept, and the most remarks; older ones are forgotten.
const CHANGES_MAX: usize = 1 << 16;
const REMARKS_MAX: usize = 2_000;
/// Changes of the count of ranges without a leader within this time are one point of its curve.
pub const GRAIN: u64 = 10_000;

/// A range at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RangeStatus {
    /// Its newest descriptor; none before its birth, and once it is merged.
    pub descriptor: Option<Rc<Descriptor>>,
    /// The stores that hold a replica of it.
    pub replicas: StoreSet,
    /// The store whose replica leads, and reaches a majority that has no later term.
    pub leader: Option<StoreId>,
    /// The store that was elected last, whatever has become of it.
    pub elected: Option<StoreId>,
    /// The stores whose replicas stand for election.
    pub candidates: StoreSet,
    /// The term of its leader, or else the highest.
    pub term: u32,
    /// Its requests in the last whole second.
    pub requests: u32,
    /// True if some of its replicas run, and all of these sleep.
    pub is_asleep: bool,
    /// True if some voter reaches a majority.
    pub has_majority: bool,
}

/// What a store is up to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Health {
    /// It runs, and has links to most stores.
    Up,
    /// It has crashed.
    Down,
    /// It is paused.
    Paused,
    /// It runs in the smaller part of a partition.
    CutOff,
}

/// A store at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StoreStatus {
    /// What it is up to.
    pub health: Health,
    /// Since when.
    pub since: Micros,
    /// The time at which the others gave it up, and woke its followers.
    pub noticed: Option<Micros>,
}

/// Sums over all ranges.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    /// All ranges.
    pub ranges: u32,
    /// Those without a leader.
    pub leaderless: u32,
    /// Those without a majority.
    pub unavailable: u32,
    /// Those that sleep.
    pub asleep: u32,
    /// The leaders on each store.
    pub leaders: [u32; STORES_MAX],
    /// The replicas on each.
    pub replicas: [u32; STORES_MAX],
    /// The requests a second to the ranges that each leads.
    pub requests: [u32; STORES_MAX],
}

impl Tally {
    /// The store with the most requests, and its share of all in percent; none if there are none.
    pub fn busiest(&self) -> Option<(StoreId, u32)> {
        let (store, most) = (0..).zip(self.requests).max_by_key(|(_, requests)| *requests)?;
        Some((NodeId(store), (100 * most).checked_div(self.requests.iter().sum())?))
    }

    /// Counts a range in, or with a sign of -1 out.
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

/// The whole fleet at one instant.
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
    /// When.
    pub at: Micros,
    /// The rule that it carried out.
    pub rule: Option<&'static Rule>,
    /// What, and why.
    pub says: String,
}

/// The present, and the way back.
#[derive(Default)]
pub struct History {
    /// The fleet as it is now.
    pub present: Overview,
    /// The first instant that can still be drawn.
    pub begins: Micros,
    /// The instant at which the first invariant broke.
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

/// Adds an item to a list of the latest ones, and returns the one that has to leave.
fn keep<T>(list: &mut VecDeque<T>, most: usize, item: T) -> Option<T> {
    let oldest = if list.len() == most { list.pop_front() } else { None };
    list.push_back(item);
    oldest
}

impl History {
    /// The fleet after all events of an instant.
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

impl Fleet {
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
