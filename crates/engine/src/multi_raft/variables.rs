//! The variables that conditions can read: those of the cluster, a store, a range, a replica and a client.

use super::descriptor::RangeId;
use super::range::ReplicaId;
use super::{MultiRaft, StoreId, StoreSet, history, store_name};
use crate::protocol::cluster::{ClientId, Cluster, NodeId};
use crate::protocol::command::Reply;
use crate::protocol::inspect::{Inspect, Variable};
use crate::protocol::value::Value;
use crate::protocols::raft::node::RaftTimer;

/// A variable's name, and the function that reads it.
pub type Named<T> = (&'static str, fn(&MultiRaft, T) -> Value);

fn number(count: impl TryInto<i64>) -> Value {
    Value::Number(count.try_into().unwrap_or(i64::MAX))
}

fn word(text: impl ToString) -> Value {
    Value::Word(text.to_string())
}

fn stores(set: StoreSet) -> Value {
    Value::List(set.iter().map(store_name).map(Value::Word).collect())
}

/// The variables of the whole cluster.
pub static GLOBALS: &[Named<()>] = &[
    ("time", |it, ()| Value::Duration(it.now)),
    ("safe", |it, ()| Value::Bool(it.breaches.is_empty())),
    ("violated", |it, ()| it.breaches.first().map_or(Value::None, |first| word(first.invariant))),
    ("broken", |it, ()| Value::List(it.breaches.iter().map(|each| word(each.invariant)).collect())),
    ("stores", |it, ()| number(it.stores.len())),
    ("ranges", |it, ()| number(it.tally().ranges)),
    ("leaderless", |it, ()| number(it.tally().leaderless)),
    ("unavailable", |it, ()| number(it.tally().unavailable)),
    ("asleep", |it, ()| number(it.tally().asleep)),
    ("idle", |it, ()| Value::Bool(it.queue.is_empty())),
    ("steps", |it, ()| number(it.counts.steps)),
    ("packets", |it, ()| number(it.counts.packets)),
    ("elections", |it, ()| number(it.counts.elections)),
    ("answered", |it, ()| number(it.counts.answered)),
    ("stepRate", |it, ()| number(it.last_second(|counts| counts.steps))),
    ("packetRate", |it, ()| number(it.last_second(|counts| counts.packets))),
    ("syncRate", |it, ()| number(it.last_second(|counts| counts.syncs))),
    ("throughput", |it, ()| number(it.last_second(|counts| counts.answered))),
    ("busiest", |it, ()| number(it.tally().busiest().map_or(0, |(_, share)| share))),
    ("operators", |it, ()| number(it.allocator.operators.len())),
    ("orders", |it, ()| number(it.allocator.orders)),
    ("transfers", |it, ()| number(it.allocator.transfers)),
    ("moves", |it, ()| number(it.allocator.moves)),
];

/// The variables of a store.
pub static OF_STORES: &[Named<StoreId>] = &[
    ("up", |it, id| Value::Bool(!it.store(id).is_down)),
    ("live", |it, id| Value::Bool(it.live_stores().contains(id))),
    ("zone", |it, id| number(it.setup.zone(id) + 1)),
    ("leaders", |it, id| number(it.tally().leaders[id.index()])),
    ("replicas", |it, id| number(it.tally().replicas[id.index()])),
    ("requests", |it, id| number(it.tally().requests[id.index()])),
];

/// The variables of a range, other than its replicas.
pub static OF_RANGES: &[Named<RangeId>] = &[
    ("leader", |it, id| it.seen(id).leader.map(store_name).map_or(Value::None, Value::Word)),
    ("term", |it, id| number(it.seen(id).term)),
    ("asleep", |it, id| Value::Bool(it.seen(id).is_asleep)),
    ("requests", |it, id| number(it.seen(id).requests)),
    ("epoch", |it, id| word(it.range(id).descriptor.epoch)),
    ("version", |it, id| number(it.range(id).descriptor.epoch.version)),
    ("start", |it, id| word(&it.range(id).descriptor.start)),
    ("end", |it, id| word(&it.range(id).descriptor.end)),
    ("members", |it, id| stores(it.range(id).descriptor.voters)),
    ("learners", |it, id| stores(it.range(id).descriptor.learners)),
    ("replicas", |it, id| stores(it.seen(id).replicas)),
    ("frozen", |it, id| Value::Bool(it.range(id).descriptor.frozen_for.is_some())),
    ("merged", |it, id| Value::Bool(it.range(id).merged_in.is_some())),
    ("size", |it, id| number(it.size(it.range(id)) / 1_000)),
    ("inFlight", |it, id| number(it.range(id).in_flight.len())),
];

/// The variables of a client's last call.
pub static OF_CLIENTS: &[Named<ClientId>] = &[
    ("hops", |it, id| number(it.last_call(id).map_or(0, |index| it.clients.hops[index]))),
    ("reply", |it, id| {
        match it.last_call(id).and_then(|index| it.clients.record[index].answered.as_ref()) {
            Some((_, Reply::Value(value))) => {
                Value::from_text(value.as_deref().unwrap_or("nothing"))
            }
            Some(_) => word("done"),
            None => Value::None,
        }
    }),
];

struct Collector<'a>(&'a Cluster, Vec<(&'static str, Value)>);

impl Inspect for Collector<'_> {
    fn group(&mut self, _title: &'static str) {}
    fn variable(&mut self, name: &'static str, value: &dyn Variable) {
        self.1.push((name, value.value(self.0)));
    }
}

impl MultiRaft {
    /// The present sums over all ranges.
    pub fn tally(&self) -> &history::Tally {
        &self.history.present.tally
    }

    fn seen(&self, range: RangeId) -> &history::RangeStatus {
        &self.history.present.ranges[range.index()]
    }

    fn last_call(&self, client: ClientId) -> Option<usize> {
        self.clients.record.iter().rposition(|it| it.client == client)
    }

    /// The node ID, within its Raft group, of a range's replica on a store.
    pub fn node_on(&self, range: RangeId, store: StoreId) -> Option<NodeId> {
        self.replica_on(range, store).map(|id| id.node)
    }

    /// The variables of a replica: those that its store adds, and those that a lab shows, except for any that a crash
    /// has erased.
    pub fn variables(&self, range: RangeId, node: NodeId) -> Vec<(&'static str, Value)> {
        let replica = self.replica(ReplicaId { range, node });
        let mut all = Collector(
            self.cluster(range),
            vec![
                ("placeholder", Value::Bool(replica.descriptor.is_none())),
                ("epoch", replica.descriptor.as_ref().map_or(Value::None, |it| word(it.epoch))),
                ("asleep", Value::Bool(replica.is_asleep)),
                ("lagging", stores(self.range(range).stores_of(replica.lagging))),
                ("up", Value::Bool(replica.server.is_some())),
                ("disk", word(if replica.disk.is_synced() { "synced" } else { "syncing" })),
                (
                    "electionTimeout",
                    if replica.is_set(RaftTimer::Election) {
                        Value::Duration(replica.election_timeout)
                    } else {
                        Value::None
                    },
                ),
            ],
        );
        match &replica.server {
            Some(server) => {
                all.1.push(("role", word(server.status().role)));
                all.variable("state", replica.map.pairs());
                server.inspect_stable(&mut all);
                server.inspect(&mut all);
            }
            None => replica.disk.durable.inspect(&mut all),
        }
        all.1
    }
}
