//! What a question can be about in one state: its nodes, its log entries, its values and its invariants.

use quorarium_core::find::reach::Bounds;
use quorarium_core::protocol::cluster::NodeId;
use quorarium_core::protocol::value::Value;
use quorarium_core::sim::explore::VALUES;
use quorarium_core::sim::world::World;

/// Questions can name the entries at this many indexes, from the end of each log.
const INDEXES_MAX: usize = 100;

/// The menu and the questions about all entries cover this many, from the end of the log.
const LISTED_MAX: usize = 16;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Family {
    Raft,
    Paxos,
    MultiPaxos,
    Zab,
    #[default]
    Other,
}

impl Family {
    pub fn of(world: &World) -> Family {
        match world.protocol().profile().name {
            "raft" => Family::Raft,
            "paxos" => Family::Paxos,
            "multi-paxos" => Family::MultiPaxos,
            "zab" => Family::Zab,
            _ => Family::Other,
        }
    }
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

    /// What distinguishes it from other entries at its index. A Multi-Paxos leader proposes the same command again under a
    /// new ballot.
    pub fn identity(&self, family: Family) -> &str {
        if family == Family::MultiPaxos { &self.command } else { &self.number }
    }

    pub fn is_in(&self, log: &[Entry], family: Family) -> bool {
        log.iter().any(|it| it.index == self.index && it.identity(family) == self.identity(family))
    }
}

#[derive(Default)]
pub struct Topics {
    pub family: Family,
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
        let (cluster, family) = (world.cluster(), Family::of(world));
        let logs: Vec<_> = cluster.nodes().map(|node| log(world, node)).collect();
        let newest = cluster.nodes().rev().max_by_key(|node| {
            let (led, last) = (led_term(world, *node), logs[node.index()].last());
            (led.max(last.and_then(Entry::term)), led.is_some(), last.map(|it| it.index))
        });
        let newest = newest.map_or(0, NodeId::index);
        let mut entries: Vec<Entry> = Vec::new();
        for entry in logs.get(newest).into_iter().chain(&logs).flatten() {
            if !entry.is_in(&entries, family) {
                let place = entries.partition_point(|it| it.index <= entry.index);
                entries.insert(place, entry.clone());
            }
        }
        let values = values(world);
        let is_new = family == Family::Paxos && !values.iter().any(|it| it == VALUES[0]);
        let leaders = cluster.nodes().filter(|node| led_term(world, *node).is_some());
        Topics {
            family,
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
    pub fn newest_entries(&self) -> &[Entry] {
        let log = self.logs.get(self.newest).map_or(&[][..], Vec::as_slice);
        &log[log.len().saturating_sub(LISTED_MAX)..]
    }

    /// True if the menu lists an entry. Earlier ones can be asked about in words.
    pub fn is_listed(&self, entry: &Entry) -> bool {
        self.newest_entries().first().is_none_or(|first| first.index <= entry.index)
    }

    /// The nodes that have an entry.
    pub fn holders(&self, entry: &Entry) -> impl Iterator<Item = &String> {
        let logs = self.nodes.iter().zip(&self.logs);
        logs.filter(|(_, log)| entry.is_in(log, self.family)).map(|(name, _)| name)
    }

    /// A node that has an entry, preferably the one with the most up-to-date log.
    pub fn owner(&self, entry: &Entry) -> Option<usize> {
        let mut nodes = [self.newest].into_iter().chain(0..self.logs.len());
        nodes.find(|it| entry.is_in(&self.logs[*it], self.family))
    }

    /// The name of each entry's owner, or nothing if one log has them all.
    pub fn owners<'a>(&self, entries: impl Iterator<Item = &'a Entry>) -> Vec<String> {
        let owners: Vec<usize> = entries.filter_map(|it| self.owner(it)).collect();
        let differ = owners.iter().any(|it| *it != self.newest);
        owners.into_iter().filter(|_| differ).map(|it| self.nodes[it].clone()).collect()
    }

    /// True if another log has a different entry at the same index.
    pub fn has_rival(&self, entry: &Entry) -> bool {
        self.entries.iter().filter(|it| it.index == entry.index).count() > 1
    }

    /// The values that can be asked about, with the new one last.
    pub fn all_values(&self) -> impl Iterator<Item = &String> {
        self.values.iter().chain(&self.new_value)
    }
}

/// The term, epoch or round in which a node leads.
pub fn led_term(world: &World, node: NodeId) -> Option<u64> {
    world.status(node).filter(|it| it.leads).map(|it| it.epoch.number)
}

pub fn number(world: &World, node: NodeId, variable: &str) -> u64 {
    match world.variable(node, variable) {
        Some(Value::Number(number)) => number.unsigned_abs(),
        _ => 0,
    }
}

/// The last entries of a node's log, without its gaps.
pub fn log(world: &World, node: NodeId) -> Vec<Entry> {
    let variable = world.variable(node, "log").or_else(|| world.variable(node, "history"));
    let Some(Value::List(items)) = variable else { return Vec::new() };
    let indexes = number(world, node, "snapshotIndex") + 1..;
    let entry = |(index, item): (u64, &Value)| {
        let text = item.to_string();
        let (number, command) = text.split_once(':').unwrap_or((&text, ""));
        Entry { index, number: number.into(), command: command.into() }
    };
    let last = indexes.zip(&items).skip(items.len().saturating_sub(INDEXES_MAX));
    last.map(entry).filter(|it| it.term().is_some()).collect()
}

fn values(world: &World) -> Vec<String> {
    let of = |name| world.cluster().nodes().filter_map(move |node| world.variable(node, name));
    let accepted =
        of("accepted").filter_map(|it| Some(it.to_string().split_once(':')?.1.to_string()));
    let own = of("own").filter(|it| *it != Value::None).map(|it| it.to_string());
    let mut values: Vec<String> = own.chain(accepted).collect();
    values.sort();
    values.dedup();
    values
}

/// Rewrites pairs that begin with a number, such as the zxid `(1, 2)` or the proposal `(1, X)`, with a sign between their
/// two parts.
pub fn join_pairs(text: &str, sign: char) -> String {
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
