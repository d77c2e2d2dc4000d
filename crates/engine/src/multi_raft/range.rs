//! Ranges and their replicas, and how they are created.

use super::descriptor::{Descriptor, Pairs, RangeId};
use super::network::Envelope;
use super::options::Options;
use super::record::{Record, Recorded};
use super::store::Store;
use super::{MultiRaft, NEVER, StoreId, StoreSet, descriptor, store_name};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::erased::{AnyGhost, AnyMessage, AnyNode, AnyStable};
use crate::protocol::membership::Configuration;
use crate::protocol::outbox::{Environment, WriteId};
use crate::protocol::time::Micros;
use crate::protocol::{Given, Protocol, Timer};
use crate::protocols::raft::Raft;
use crate::protocols::raft::node::{Persistent, RaftTimer};
use crate::sim::disk::Disk;
use crate::sim::random::Streams;
use crate::state_machine::key_value::KeyValue;
use std::any::Any;
use std::rc::Rc;

/// The number of a server's timers.
pub const TIMERS: usize = RaftTimer::ALL.len();

/// The index and term after which the log of a split-off range begins, as in TiKV. An empty replica cannot catch up from
/// such a log, so it has to get a snapshot.
pub const BIRTH: &str = "5";

/// A replica: its range, and its number in that group, which is never used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReplicaId {
    pub range: RangeId,
    pub node: NodeId,
}

/// One server of a range, and what its store keeps for it.
pub struct Replica {
    pub store: StoreId,
    /// The running server, or `None` while its store is down and after it is removed.
    pub server: Option<Box<dyn AnyNode>>,
    pub disk: Disk,
    /// Messages that wait for a write.
    pub unsent: Vec<(WriteId, NodeId, AnyMessage)>,
    /// The time at which each timer fires.
    pub timers: [Micros; TIMERS],
    /// The length that was last drawn for the election timer.
    pub election_timeout: Micros,
    pub map: KeyValue,
    /// The keys that the replica holds on its store, which survive a crash. Without them it is a placeholder, which may
    /// vote but accepts no entries and never campaigns.
    pub descriptor: Option<Rc<Descriptor>>,
    /// The `conf_ver` of its range when it was made.
    pub added_in: u32,
    pub is_removed: bool,
    pub is_asleep: bool,
    /// The time at which it last wrote or woke.
    pub active_at: Micros,
    /// The followers that were lagging when this leader quiesced.
    pub lagging: NodeSet,
}

impl Replica {
    fn new(store: StoreId, disk: AnyStable, added_in: u32) -> Replica {
        Replica {
            store,
            server: None,
            disk: Disk::new(disk),
            unsent: Vec::new(),
            timers: [NEVER; TIMERS],
            election_timeout: Micros::ZERO,
            map: KeyValue::default(),
            descriptor: None,
            added_in,
            is_removed: false,
            is_asleep: false,
            active_at: Micros::ZERO,
            lagging: NodeSet::EMPTY,
        }
    }

    pub fn raft(&self) -> Option<&Raft> {
        let server: &dyn Any = self.server.as_deref()?;
        server.downcast_ref()
    }

    pub fn leads(&self) -> bool {
        self.raft().is_some_and(Raft::leads)
    }

    pub fn is_set(&self, timer: RaftTimer) -> bool {
        self.timers[timer as usize] != NEVER
    }

    /// Reschedules a timer, if it is set.
    pub(crate) fn move_timer(&mut self, timer: RaftTimer, due: Micros) {
        if self.is_set(timer) {
            self.timers[timer as usize] = due;
        }
    }

    /// The descriptor, if this replica is a leader that can check a request against it. The leader must have committed
    /// an entry of its term, so that it knows all earlier changes, and no change or transfer may be in progress.
    pub fn ready(&self) -> Option<&Rc<Descriptor>> {
        let raft = self.raft().filter(|it| it.leads())?;
        let (Persistent { log, current_term, .. }, commit) = (raft.stable(), raft.commit_index());
        let pending = log.get(log.last_index()).filter(|_| log.last_index() > commit);
        let is_changing =
            pending.is_some_and(|it| descriptor::Change::of(it.command.operation()).is_some());
        self.descriptor.as_ref().filter(|_| {
            log.term(commit) == Some(*current_term)
                && !is_changing
                && !self.is_set(RaftTimer::Transfer)
        })
    }

    /// The replica's keys and values from a key on.
    pub(crate) fn pairs_from(&self, start: &str) -> Pairs {
        self.map
            .pairs()
            .range(start.to_string()..)
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect()
    }
}

/// A Raft group.
pub struct Range {
    /// The newest descriptor that a replica has applied, and so reported to the allocator.
    pub descriptor: Rc<Descriptor>,
    /// The latest leader that has reported, and its term.
    pub leader: Option<(NodeId, u64)>,
    /// The version at which its left neighbor absorbed it.
    pub merged_in: Option<u32>,
    /// The time of its creation, or of its last split.
    pub split_at: Micros,
    /// The ranges that were split off, each with its first version.
    pub children: Vec<(u32, RangeId)>,
    /// What it held when it was split off.
    pub born_with: Option<Pairs>,
    /// The range's index in the list of placements.
    pub placement: usize,
    /// All replicas that the range ever had.
    pub replicas: Vec<Replica>,
    pub in_flight: Vec<Envelope>,
    /// The number of Raft messages sent so far.
    pub messages: u32,
    /// The random streams for the lengths of its timers.
    pub streams: Streams,
    pub ghost: AnyGhost,
    pub record: Record,
    /// The time at which the range is queued.
    pub due: Micros,
}

/// What a range does next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Due {
    Message(usize),
    Timer(NodeId, usize),
}

impl Range {
    /// Its replicas with their numbers.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Replica)> + Clone {
        self.replicas.iter().enumerate().map(|(index, replica)| (NodeId(index as u8), replica))
    }

    pub(crate) fn store_of(&self, node: NodeId) -> StoreId {
        self.replicas[node.index()].store
    }

    pub(crate) fn stores_of(&self, nodes: NodeSet) -> StoreSet {
        nodes.iter().map(|node| self.store_of(node)).collect()
    }

    /// The store that leads it, as far as the allocator knows.
    pub(crate) fn led_by(&self) -> Option<StoreId> {
        self.leader.map(|(node, _)| self.store_of(node))
    }

    /// The range's next event. Messages wait at a paused store, and timers are stopped there, as they are in quiesced
    /// replicas and placeholders.
    pub fn next(&self, stores: &[Store]) -> Option<(Micros, Due)> {
        let is_paused = |node| stores[self.store_of(node).index()].is_paused;
        let messages = self.in_flight.iter().enumerate().filter(|(_, it)| !is_paused(it.to));
        let ticking = self
            .iter()
            .filter(|(node, it)| !it.is_asleep && it.descriptor.is_some() && !is_paused(*node));
        let timers = ticking.filter_map(|(node, replica)| {
            let (timer, due) = replica.timers.iter().enumerate().min_by_key(|(_, due)| **due)?;
            (*due != NEVER).then_some((*due, Due::Timer(node, timer)))
        });
        messages.map(|(index, it)| (it.due, Due::Message(index))).chain(timers).min()
    }
}

impl MultiRaft {
    pub(super) fn all_ranges(&self) -> impl Iterator<Item = RangeId> + use<> {
        (0..self.ranges.len()).map(RangeId::at)
    }

    pub(super) fn range(&self, range: RangeId) -> &Range {
        &self.ranges[range.index()]
    }

    pub(super) fn range_mut(&mut self, range: RangeId) -> &mut Range {
        self.touch(range);
        &mut self.ranges[range.index()]
    }

    pub(super) fn touch(&mut self, range: RangeId) {
        if self.touched.last() != Some(&range) {
            self.touched.push(range);
        }
    }

    pub(super) fn replica(&self, id: ReplicaId) -> &Replica {
        &self.range(id.range).replicas[id.node.index()]
    }

    pub(super) fn replica_mut(&mut self, id: ReplicaId) -> &mut Replica {
        &mut self.range_mut(id.range).replicas[id.node.index()]
    }

    /// The replicas of a range that are not removed.
    pub(super) fn replicas_of(&self, range: RangeId) -> impl Iterator<Item = ReplicaId> + use<> {
        let nodes: NodeSet = self
            .range(range)
            .iter()
            .filter(|(_, it)| !it.is_removed)
            .map(|(node, _)| node)
            .collect();
        nodes.iter().map(move |node| ReplicaId { range, node })
    }

    /// The range's replica on a store: the one that holds keys, or else the newest.
    pub(super) fn replica_on(&self, range: RangeId, store: StoreId) -> Option<ReplicaId> {
        self.replicas_of(range)
            .filter(|id| self.replica(*id).store == store)
            .max_by_key(|id| self.replica(*id).descriptor.is_some())
    }

    /// The names of a range's replicas.
    pub(super) fn cluster(&self, range: RangeId) -> &Cluster {
        &self.placements[self.range(range).placement].0.cluster
    }

    pub(super) fn name(&self, id: ReplicaId) -> &str {
        self.cluster(id.range).name(id.node)
    }

    pub(super) fn seed_of(&self, range: RangeId) -> u32 {
        Digest::of(&(self.setup.seed, range)) as u32
    }

    fn placement(&mut self, cluster: Cluster) -> usize {
        self.placements.iter().position(|(known, _)| known.cluster == cluster).unwrap_or_else(
            || {
                let disk = Persistent {
                    config: Some(Configuration::first(&cluster)),
                    ..Persistent::default()
                };
                let Options { settings, rules_off, .. } = self.options.clone();
                self.placements
                    .push((Environment { cluster, settings, rules_off }, AnyStable::new(disk)));
                self.placements.len() - 1
            },
        )
    }

    /// A new range, whose replicas are all placeholders.
    pub(super) fn create_range(&mut self, descriptor: Rc<Descriptor>, born_with: Option<Pairs>) {
        let id = descriptor.range;
        let placement = self.placement(Cluster::new(descriptor.voters.iter().map(store_name)));
        self.allocator.directory.insert(Rc::clone(&descriptor.start), id);
        self.ranges.push(Range {
            descriptor: Rc::clone(&descriptor),
            leader: None,
            merged_in: None,
            split_at: self.now,
            children: Vec::new(),
            born_with,
            placement,
            replicas: Vec::with_capacity(descriptor.voters.len()),
            in_flight: Vec::new(),
            messages: 0,
            streams: Streams::new(self.seed_of(id)),
            ghost: self.raft.empty_ghost(),
            record: Record::new(Rc::clone(&self.options.lines)),
            due: NEVER,
        });
        let disk = self.first_disk(id);
        let replicas = descriptor
            .voters
            .iter()
            .map(|store| Replica::new(store, disk.clone(), descriptor.epoch.conf_ver));
        self.range_mut(id).replicas.extend(replicas);
        self.launch(id, descriptor.members);
    }

    /// The disk with which the first replicas of a range begin.
    pub(super) fn first_disk(&self, range: RangeId) -> AnyStable {
        let (Environment { cluster, .. }, empty) = &self.placements[self.range(range).placement];
        let mut disk = empty.clone();
        if let Some(pairs) = &self.range(range).born_with {
            let pairs: Vec<String> =
                pairs.iter().map(|(key, value)| format!("{key}={value}")).collect();
            let pairs: Vec<&str> = pairs.iter().map(String::as_str).collect();
            for (name, value) in [
                ("snapshotIndex", Given::Word(BIRTH)),
                ("snapshotTerm", Given::Word(BIRTH)),
                ("state", Given::List(&pairs)),
            ] {
                if let Err(error) = disk.set_variable(cluster, name, value) {
                    unreachable!("{error}")
                }
            }
        }
        disk
    }

    /// Creates another replica, which is empty and not yet running. A second one on `s1` is called `s1v2`.
    pub(super) fn create_replica(&mut self, range: RangeId, store: StoreId) -> ReplicaId {
        let mut cluster = self.cluster(range).clone();
        let node = NodeId(cluster.size() as u8);
        cluster.join(match self.range(range).iter().filter(|(_, it)| it.store == store).count() {
            0 => store_name(store),
            earlier => format!("{}v{}", store_name(store), earlier + 1),
        });
        let replica = Replica::new(
            store,
            self.raft.empty_disk(node, &cluster),
            self.range(range).descriptor.epoch.conf_ver,
        );
        let placement = self.placement(cluster);
        let group = self.range_mut(range);
        group.placement = placement;
        group.replicas.reserve_exact(1);
        group.replicas.push(replica);
        ReplicaId { range, node }
    }

    /// Starts new replicas, which share the faults of their stores.
    pub(super) fn launch(&mut self, range: RangeId, nodes: NodeSet) {
        for id in nodes.iter().map(|node| ReplicaId { range, node }) {
            self.start(id);
            let store = self.store(self.replica(id).store);
            if store.is_down {
                self.stop(id);
            } else if store.is_paused {
                self.record(range, Recorded::Pause(id.node));
            }
        }
        self.record_links(range, "cut", &self.cuts());
    }
}
