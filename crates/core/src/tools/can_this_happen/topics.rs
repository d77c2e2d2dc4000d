//! What a question can be about in one state: its nodes, its log entries, its values and its invariants.

use crate::catalog::find_protocol;
use crate::tools::find_bug::reach::Bounds;
use quorarium_engine::model_checker::VALUES;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::questions::{Proposals, Questions};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::questions;
use quorarium_engine::sim::world::World;

/// Questions can name the entries at this many indexes, from the end of each log.
const INDEXES_MAX: usize = 100;

/// The questions about all entries cover this many, from the end of the log.
const LISTED_MAX: usize = 16;

/// The facts that the protocol of a world declares. A service has those of a layer above its
/// protocol, and the same grid.
pub(super) fn declared(world: &World) -> Questions {
    let profile = world.protocol().profile();
    let of_service = || {
        let below = questions(find_protocol(profile.name)?.on?)?;
        let mut service = below.for_layer_above();
        // A log that stores the results of requests cannot be given.
        service.grid = below.grid.filter(|_| !profile.logs_results);
        Some(service)
    };

    questions(profile.name).copied().or_else(of_service).unwrap_or_default()
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub index: u64,
    /// Its term, ballot or zxid.
    pub number: String,
    pub command: String,
}

impl Entry {
    /// Its term, its epoch, or the round of its ballot.
    pub fn term(&self) -> Option<u64> {
        self.number.split('.').next()?.parse().ok()
    }

    /// What distinguishes it from other entries at its index. In a log of slots, a leader proposes
    /// the same command again under a new ballot.
    pub fn identity(&self, protocol: &Questions) -> &str {
        if protocol.has_slots() { &self.command } else { &self.number }
    }

    pub fn is_in(&self, log: &[Entry], protocol: &Questions) -> bool {
        log.iter()
            .any(|it| it.index == self.index && it.identity(protocol) == self.identity(protocol))
    }
}

#[derive(Default)]
pub struct Topics {
    /// What the protocol declares.
    pub protocol: Questions,
    pub nodes: Vec<String>,
    /// The nodes that lead.
    pub leaders: Vec<String>,
    /// The end of each node's log.
    pub logs: Vec<Vec<Entry>>,
    /// The node with the most up-to-date log. A leader comes first unless it is stale.
    pub newest: usize,
    /// The distinct entries of all logs, by index.
    pub entries: Vec<Entry>,
    /// The values that have been proposed or accepted.
    pub values: Vec<String>,
    /// The value that the search gives to a proposer first.
    pub new_value: Option<String>,
    pub invariants: Vec<&'static str>,
}

impl Topics {
    pub fn of(world: &World) -> Topics {
        let cluster = world.cluster();
        let protocol = declared(world);

        let logs: Vec<_> = cluster.nodes().map(|node| log(world, &protocol, node)).collect();
        let newest = cluster.nodes().rev().max_by_key(|node| {
            let led = led_term(world, *node);
            let last = logs[node.index()].last();
            (led.max(last.and_then(Entry::term)), led.is_some(), last.map(|it| it.index))
        });
        let newest = newest.map_or(0, NodeId::index);

        let mut entries: Vec<Entry> = Vec::new();
        for entry in logs.get(newest).into_iter().chain(&logs).flatten() {
            if !entry.is_in(&entries, &protocol) {
                let place = entries.partition_point(|it| it.index <= entry.index);
                entries.insert(place, entry.clone());
            }
        }

        let values = protocol.proposals.map(|it| values(world, it)).unwrap_or_default();
        let is_new = protocol.proposals.is_some() && !values.iter().any(|it| it == VALUES[0]);
        let leaders = cluster.nodes().filter(|node| led_term(world, *node).is_some());

        Topics {
            protocol,
            nodes: cluster.names().to_vec(),
            leaders: leaders.map(|node| cluster.name(node).to_string()).collect(),
            logs,
            newest,
            entries,
            values,
            new_value: (is_new && Bounds::usual(world).requests > 0).then(|| VALUES[0].into()),
            invariants: world.protocol().invariants().iter().map(|it| it.name).collect(),
        }
    }

    /// The last entries of the most up-to-date log.
    pub(crate) fn newest_entries(&self) -> &[Entry] {
        let log = self.logs.get(self.newest).map_or(&[][..], Vec::as_slice);
        &log[log.len().saturating_sub(LISTED_MAX)..]
    }

    /// True if the questions about all entries cover an entry.
    pub fn is_listed(&self, entry: &Entry) -> bool {
        self.newest_entries().first().is_none_or(|first| first.index <= entry.index)
    }

    /// The nodes that have an entry.
    pub fn holders(&self, entry: &Entry) -> impl Iterator<Item = &String> {
        let logs = self.nodes.iter().zip(&self.logs);
        logs.filter(|(_, log)| entry.is_in(log, &self.protocol)).map(|(name, _)| name)
    }

    /// A node that has an entry, preferably the one with the most up-to-date log.
    pub fn owner(&self, entry: &Entry) -> Option<usize> {
        let mut nodes = [self.newest].into_iter().chain(0..self.logs.len());
        nodes.find(|it| entry.is_in(&self.logs[*it], &self.protocol))
    }

    /// The name of each entry's owner, or nothing if one log has them all.
    pub(crate) fn owners<'a>(&self, entries: impl Iterator<Item = &'a Entry>) -> Vec<String> {
        let owners: Vec<usize> = entries.filter_map(|it| self.owner(it)).collect();
        let differ = owners.iter().any(|it| *it != self.newest);
        owners.into_iter().filter(|_| differ).map(|it| self.nodes[it].clone()).collect()
    }

    /// True if another log has a different entry at the same index.
    pub(crate) fn has_rival(&self, entry: &Entry) -> bool {
        self.entries.iter().filter(|it| it.index == entry.index).count() > 1
    }

    /// The values that can be asked about, with the new one last.
    pub(crate) fn all_values(&self) -> impl Iterator<Item = &String> {
        self.values.iter().chain(&self.new_value)
    }
}

/// The term, epoch or round in which a node leads.
pub(super) fn led_term(world: &World, node: NodeId) -> Option<u64> {
    world.status(node).filter(|it| it.leads).map(|it| it.epoch.number)
}

pub(super) fn number(world: &World, node: NodeId, variable: &str) -> u64 {
    match world.variable(node, variable) {
        Some(Value::Number(number)) => number.unsigned_abs(),
        _ => 0,
    }
}

/// The last index that a node's snapshot covers, or 0.
pub(super) fn snapshot_index(world: &World, protocol: &Questions, node: NodeId) -> u64 {
    protocol.snapshot_index.map_or(0, |variable| number(world, node, variable))
}

/// The last entries of a node's log, without its gaps.
pub(super) fn log(world: &World, protocol: &Questions, node: NodeId) -> Vec<Entry> {
    let variable = world.variable(node, protocol.log_variable);
    let Some(Value::List(items)) = variable else { return Vec::new() };
    let indexes = snapshot_index(world, protocol, node) + 1..;
    let entry = |(index, item): (u64, &Value)| {
        let text = item.to_string();
        let (number, command) = text.split_once(':').unwrap_or((&text, ""));
        Entry { index, number: number.into(), command: command.into() }
    };
    let last = indexes.zip(&items).skip(items.len().saturating_sub(INDEXES_MAX));
    last.map(entry).filter(|it| it.term().is_some()).collect()
}

fn values(world: &World, proposals: Proposals) -> Vec<String> {
    let of = |name| world.cluster().nodes().filter_map(move |node| world.variable(node, name));
    let accepted =
        of(proposals.accepted).filter_map(|it| Some(it.to_string().split_once(':')?.1.to_string()));
    let own = of(proposals.own).filter(|it| *it != Value::None).map(|it| it.to_string());
    let mut values: Vec<String> = own.chain(accepted).collect();
    values.sort();
    values.dedup();
    values
}

/// Rewrites pairs that begin with a number, such as the zxid `(1, 2)` or the proposal `(1, X)`, with a sign between their
/// two parts.
pub(super) fn join_pairs(text: &str, sign: char) -> String {
    let join = |piece: &str| {
        let (pair, rest) = piece.split_once(')')?;
        let (number, other) = pair.split_once(',')?;
        let (number, other) = (number.trim().parse::<u64>().ok()?, other.trim());
        other.chars().all(char::is_alphanumeric).then(|| format!("{number}{sign}{other}{rest}"))
    };
    let mut pieces = text.split('(');
    let first = pieces.next().unwrap_or_default().to_string();
    pieces.fold(first, |all, piece| all + &join(piece).unwrap_or_else(|| format!("({piece}")))
}
