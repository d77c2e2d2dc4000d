//! Multi-Raft: thousands of Raft groups on a few stores, as CockroachDB and TiKV run them.
//!
//! The keys are divided into **ranges**. Each range is a Raft group, and each of its **replicas** is the same
//! [`Raft`](crate::protocols::raft::Raft) server that the lab runs, checked by the same invariants. Replicas live on
//! **stores**, which crash and are partitioned as a whole, and the **allocator** decides which stores they should be on. A
//! range records its inputs, so that a lab can replay it alone. An idle range quiesces (the code says that it sleeps),
//! and then has no events.
//!
//! | file | what is in it |
//! |---|---|
//! | `range`, `step`, `network` | replicas, the steps of their servers, and messages between them |
//! | `store` | faults, and the disk that all replicas of a store share |
//! | `keepalive` | quiescence, and the liveness pings between stores |
//! | [`descriptor`], `apply` | spans and epochs, and what splits and merges do to them |
//! | `allocator`, `operator` | deciding what to change, and the orders that change it |
//! | `client` | requests by key, with caches that may be stale |
//! | [`history`], [`record`] | what is kept to go back in time, and to open a range |
//!
//! `docs/systems.md` says what is simplified. These are the sources:
//!
//! - [CockroachDB](https://github.com/cockroachdb/cockroach), in `pkg/kv/kvserver/`: `replica_raft_quiesce.go` (quiescence),
//!   `store_raft.go` (coalesced heartbeats), `storeliveness/README.md` and `store_split.go`. Also `pkg/base/testdata/raft_config`
//!   (timeouts), the tech note `range-merges.md`, and "Replication Layer" in the 25.2 documentation.
//! - [TiKV](https://github.com/tikv/tikv) at 8e96471, in `components/raftstore/src/`: `store/fsm/peer.rs`, `store/fsm/apply.rs`
//!   (splits), `store/util.rs` (epochs), `coprocessor/config.rs` (sizes) and `store/worker/split_config.rs` (load).
//! - [PD](https://github.com/tikv/pd) at a186e0c, in `pkg/schedule/`: `config/config.go`, `schedulers/` (balance),
//!   `operator/builder.go` (moves), `checker/merge_checker.go` and `placement/fit.go` (zones).
//!
//! It has its own scheduler and history, because 30,000 replicas are too many to checkpoint. Rule ids call it `fleet`, and scenarios
//! call the allocator `placer`.

pub mod about;
mod allocator;
mod apply;
mod client;
pub mod descriptor;
pub mod history;
pub mod invariants;
mod keepalive;
mod network;
pub mod operator;
pub mod options;
mod range;
pub mod record;
pub mod rules;
mod step;
mod store;
pub mod variables;

pub use network::{Fate, Label};

use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::erased::{AnyProtocol, AnyStable};
use crate::protocol::outbox::Environment;
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;
use crate::sim::random::{Source, Streams};
use crate::sim::world::Breach;
use descriptor::{Descriptor, RangeId};
use history::History;
use options::Options;
use range::{Range, Replica};
use std::collections::BTreeSet;
use std::rc::Rc;
use store::Store;

/// The index of a store, where `s1` is 0.
pub type StoreId = NodeId;
/// A set of stores.
pub type StoreSet = NodeSet;

/// The maximum number of stores.
pub const STORES_MAX: usize = 9;
/// The maximum number of replicas in all ranges together. They take about 120 MB in the page.
pub const REPLICAS_MAX: u32 = 60_000;
/// One second.
pub const SECOND: Micros = Micros::from_millis(1_000);

/// The due time of an event that is not scheduled.
const NEVER: Micros = Micros(u64::MAX);

/// The name of a store.
pub fn store_name(store: StoreId) -> String {
    format!("s{}", store.0 + 1)
}

/// The initial shape of a cluster.
#[derive(Clone, Copy, Debug)]
pub struct Setup {
    /// The number of stores.
    pub stores: u32,
    /// The number of ranges.
    pub ranges: u32,
    /// The number of replicas of each range.
    pub replicas: u32,
    /// The number of zones. Stores are assigned to them round-robin.
    pub zones: u32,
    /// The seed of all randomness.
    pub seed: u32,
    /// A range that records as many inputs as a lab can replay. The other ranges share a fixed budget.
    pub watched: Option<RangeId>,
}

impl Setup {
    /// The zone of a store, from 0.
    pub fn zone(&self, store: StoreId) -> u32 {
        u32::from(store.0) % self.zones
    }

    /// The number of zones that some stores are in.
    fn diversity(&self, stores: StoreSet) -> u32 {
        stores.iter().fold(0_u32, |zones, store| zones | 1 << self.zone(store)).count_ones()
    }
}

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    /// A whole second.
    Tick,
    /// The next message or timer of a range.
    Range(RangeId),
    /// A liveness ping from one store arrives at another. It was sent at this time.
    Ping(StoreId, StoreId, Micros),
    /// The reply to a ping arrives.
    Pong(StoreId, StoreId, Micros),
    /// A store's fsync finishes.
    Sync(StoreId),
    /// The allocator looks for work.
    Round,
    /// The allocator checks the progress of its operator on a range.
    Operator(RangeId),
    /// The next write of an open loop.
    Load,
    /// A client retries or gives up.
    Call(u64),
}

/// Counters of what has happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counts {
    /// Events of all kinds.
    pub events: u64,
    /// Inputs that a server or a store handled.
    pub steps: u64,
    /// Packets between stores.
    pub packets: u64,
    /// Requests that were answered.
    pub answered: u64,
    /// Elections that were won.
    pub elections: u64,
    /// Syncs that took time.
    pub syncs: u64,
}

/// A Multi-Raft cluster at one instant.
pub struct MultiRaft {
    raft: &'static dyn AnyProtocol,
    setup: Setup,
    options: Options,
    /// The environment and the empty disk that ranges on the same stores share.
    placements: Vec<(Environment, AnyStable)>,
    now: Micros,
    queue: BTreeSet<(Micros, Event)>,
    /// All ranges that ever existed, in the order of their numbers.
    ranges: Vec<Range>,
    /// The ranges that the current event may have changed.
    touched: Vec<RangeId>,
    stores: Vec<Store>,
    allocator: allocator::Allocator,
    clients: client::Clients,
    streams: Streams,
    history: History,
    counts: Counts,
    /// The counts at the last two whole seconds.
    seconds: [Counts; 2],
    breaches: Vec<Breach>,
    cited: Vec<&'static Rule>,
    scratch: step::Scratch,
}

impl MultiRaft {
    /// Creates ranges of equal span, each on stores from as many zones as possible. No range has a leader yet.
    pub fn new(setup: Setup, options: Options) -> MultiRaft {
        let mut multi_raft = MultiRaft {
            raft: options.raft,
            setup,
            options,
            placements: Vec::new(),
            now: Micros::ZERO,
            queue: BTreeSet::new(),
            ranges: Vec::with_capacity(setup.ranges as usize),
            touched: Vec::new(),
            stores: (0..setup.stores).map(|_| Store::default()).collect(),
            allocator: allocator::Allocator::default(),
            clients: client::Clients::default(),
            streams: Streams::new(setup.seed),
            history: History::default(),
            counts: Counts::default(),
            seconds: Default::default(),
            breaches: Vec::new(),
            cited: Vec::new(),
            scratch: step::Scratch::default(),
        };
        multi_raft.survey();
        for index in 0..setup.ranges {
            let stores = multi_raft.draw_stores();
            let descriptor = Rc::new(Descriptor::first(index, setup.ranges, stores));
            multi_raft.create_range(Rc::clone(&descriptor), None);
            multi_raft
                .replicas_of(descriptor.range)
                .for_each(|id| multi_raft.hold(id, Rc::clone(&descriptor)));
            multi_raft.finish();
        }
        multi_raft.renew_support();
        multi_raft.start_load();
        multi_raft.finish();
        multi_raft
    }

    fn draw_stores(&mut self) -> StoreSet {
        let mut drawn = StoreSet::EMPTY;
        for count in 1..=self.setup.replicas {
            let spreads = |it: &StoreId| {
                self.setup.diversity(drawn | (*it).into()) == count.min(self.setup.zones)
            };
            let fit: Vec<StoreId> = (self.all_stores() - drawn).iter().filter(spreads).collect();
            drawn.insert(fit[self.streams.below(Source::Choice, fit.len() as u32) as usize]);
        }
        drawn
    }

    /// The time of the next event.
    pub fn next_due(&self) -> Option<Micros> {
        self.queue.first().map(|(due, _)| self.now.max(*due))
    }

    /// Runs the next event; false if there is none.
    pub fn advance(&mut self) -> bool {
        let Some((due, event)) = self.queue.pop_first() else { return false };
        self.wait_until(due);
        self.counts.events += 1;
        match event {
            Event::Tick => {
                self.watch_stores();
                self.report_traffic();
            }
            Event::Range(range) => self.run_range(range),
            Event::Ping(from, to, sent) => self.on_ping(from, to, sent),
            Event::Pong(from, to, sent) => self.on_pong(from, to, sent),
            Event::Sync(store) => self.end_sync(store),
            Event::Round => self.look_for_work(),
            Event::Operator(range) => self.operate(range),
            Event::Load => self.send_load(),
            Event::Call(number) => self.attempt(number),
        }
        self.finish();
        true
    }

    /// True if the cluster holds so many messages, writes, keys and terms that a page may run out of memory. Counting
    /// them takes a pass over all ranges, so it is done only once every 16,384 events.
    pub fn is_full(&self) -> bool {
        let of_replica = |it: &Replica| it.unsent.len() + it.map.pairs().len();
        let of_range = |it: &Range| {
            it.in_flight.len()
                + it.born_with.as_ref().map_or(0, Vec::len)
                + it.replicas.iter().map(of_replica).sum::<usize>()
        };
        let others = || {
            self.counts.elections as usize
                + self.stores.iter().map(|it| it.unsynced.len()).sum::<usize>()
        };
        self.counts.events.is_multiple_of(16_384)
            && self.ranges.iter().map(of_range).sum::<usize>() + others() > 1_500_000
    }

    /// Moves the clock to an instant. No event may be due before it.
    pub fn wait_until(&mut self, instant: Micros) {
        let passed = (instant.0 / SECOND.0).saturating_sub(self.now.0 / SECOND.0);
        for _ in 0..passed.min(2) {
            self.seconds = [self.seconds[1], self.counts];
        }
        self.now = self.now.max(instant);
    }

    /// Finishes an event or an action by checking, recording and requeuing each range that it touched.
    fn finish(&mut self) {
        while let Some(id) = self.touched.pop() {
            self.check_quiet(id);
            self.note_status(id);
            let range = &mut self.ranges[id.index()];
            let due = range.next(&self.stores).map_or(NEVER, |(due, _)| due);
            if range.in_flight.is_empty() {
                range.in_flight.shrink_to_fit();
            }
            let before = std::mem::replace(&mut range.due, due);
            self.reschedule(Event::Range(id), before, due);
        }
    }

    fn reschedule(&mut self, event: Event, from: Micros, to: Micros) {
        if from != NEVER {
            self.queue.remove(&(from, event));
        }
        if to != NEVER {
            self.queue.insert((to, event));
        }
    }

    fn await_tick(&mut self) {
        self.queue.insert((Micros((self.now.0 + 1).next_multiple_of(SECOND.0)), Event::Tick));
    }

    fn enforces(&self, rule: &'static Rule) -> bool {
        !self.options.rules_off.contains(&rule)
    }

    fn cite(&mut self, rule: &'static Rule) {
        if !self.cited.contains(&rule) {
            self.cited.push(rule);
        }
    }

    /// Cites a rule if it is on, and says whether it is.
    fn follows(&mut self, rule: &'static Rule) -> bool {
        let is_on = self.enforces(rule);
        if is_on {
            self.cite(rule);
        }
        is_on
    }

    /// The rules cited since the last call of [`MultiRaft::forget_cited`].
    pub fn cited(&self) -> &[&'static Rule] {
        &self.cited
    }

    /// Clears the list of cited rules.
    pub fn forget_cited(&mut self) {
        self.cited.clear();
    }

    /// The present instant.
    pub fn now(&self) -> Micros {
        self.now
    }

    /// The initial shape of the cluster.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The options and the rules that are off.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// What has happened so far.
    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// How much a counter grew in the last whole second.
    pub fn last_second(&self, count: fn(&Counts) -> u64) -> u64 {
        count(&self.seconds[1]) - count(&self.seconds[0])
    }

    /// The violations of invariants, in order.
    pub fn breaches(&self) -> &[Breach] {
        &self.breaches
    }

    /// The status of all ranges and stores, now and before.
    pub fn history(&self) -> &History {
        &self.history
    }
}
