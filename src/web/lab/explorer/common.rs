//! The common questions about each protocol. Each one is a condition that the reader could also have typed.

use crate::find::reach::Bounds;
use crate::find::reach::bounds::quorum;
use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::protocol::value::Value;
use crate::render::target::Target;
use crate::scenario::condition::Literal;
use crate::sim::explore::VALUES;
use crate::sim::world::World;

/// The question that is asked about all of a Raft log's entries at once, in place of a condition.
pub const SAFE_TO_APPLY: &str = "safe-to-apply";

/// Questions about entries cover at most this many, from the end of the log.
const ENTRIES_MAX: usize = 10;

/// A common question.
pub struct Common {
    pub title: String,
    /// The nodes, entries or values that it can be about, each with its condition. A question that needs no choice has one
    /// condition without a label.
    pub choices: Vec<(String, String)>,
    pub bounds: Bounds,
}

impl Common {
    fn new(title: &str, condition: &str, bounds: Bounds) -> Common {
        Common { title: title.into(), choices: vec![(String::new(), condition.into())], bounds }
    }
}

/// The common questions about a state.
pub fn questions(world: &World) -> Vec<Common> {
    let election = Bounds::of_election(world, 0);
    let mut all = match world.protocol().profile().name {
        "raft" => {
            let overwritten = |name: &str, entry: &Entry| {
                format!(
                    "{name}.log.terms[{}] != {}{}",
                    entry.index,
                    entry.number(),
                    uncompacted(world, name, entry)
                )
            };
            let safe =
                Common::new(tr!("Which entries are safe to apply?"), SAFE_TO_APPLY, election);
            let mut all = Vec::from_iter((!safety_conditions(world).is_empty()).then_some(safe));
            all.extend(entries(world, "log", Bounds::of_election(world, 2), &overwritten));
            all.extend(leaders(world, election));
            all
        }
        "multi-paxos" => {
            let overwritten = |name: &str, entry: &Entry| {
                let command = Literal { text: format!(":{}", entry.command()), quoted: true };
                format!("not {name}.log[{}] contains {command}", entry.index)
            };
            let lost = entries(world, "log", Bounds { requests: 1, ..election }, &overwritten);
            leaders(world, election).into_iter().chain(lost).collect()
        }
        "zab" => {
            let overwritten = |name: &str, entry: &Entry| {
                format!("{name}.history[{}] != {}", entry.index, literal(&entry.text))
            };
            let lost = entries(world, "history", Bounds::of_election(world, 12), &overwritten);
            // The election prefers the same server every time, so another one can win only after a crash.
            leaders(world, Bounds { crashes: 1, ..election }).into_iter().chain(lost).collect()
        }
        "paxos" => paxos(world),
        _ => Vec::new(),
    };
    let faults = Bounds { crashes: 1, ..Bounds::usual(world) };
    all.push(Common::new(tr!("Can an invariant be violated?"), "not safe", faults));
    all
}

fn leaders(world: &World, bounds: Bounds) -> [Common; 2] {
    let leads = |name: &String| (name.clone(), format!("{name}.role = leader"));
    let choices = world.cluster().names().iter().map(leads).collect();
    [
        Common { title: tr!("Can this node become leader?").into(), choices, bounds },
        Common::new(tr!("Can there be two leaders at once?"), "count(role = leader) >= 2", bounds),
    ]
}

fn paxos(world: &World) -> Vec<Common> {
    let of = |name| world.cluster().nodes().filter_map(move |node| world.variable(node, name));
    let accepted =
        of("accepted").filter_map(|it| Some(it.to_string().split_once(':')?.1.to_string()));
    let own = of("own").filter(|it| *it != Value::None).map(|it| it.to_string());
    let mut values: Vec<String> = own.chain(accepted).collect();
    let usual = Bounds::usual(world);
    values.extend(VALUES[..usize::from(usual.requests)].iter().map(|it| it.to_string()));
    values.sort();
    values.dedup();
    let round = 3 * quorum(world) + 1;
    let within = |steps| Bounds { steps, ..usual };
    let chosen = |value: String| (value.clone(), format!("chosen = {}", literal(&value)));
    let choices = values.into_iter().take(ENTRIES_MAX).map(chosen).collect();
    let adopts = "count(value != none and value != own) > 0";
    vec![
        Common { title: tr!("Can this value be chosen?").into(), choices, bounds: usual },
        Common::new(
            tr!("Can a proposer adopt another proposer's value?"),
            adopts,
            within(round + 2 * quorum(world)),
        ),
        Common::new(
            tr!("Can two different values be chosen?"),
            "not holds(\"Agreement\")",
            within(2 * round),
        ),
    ]
}

fn literal(text: &str) -> Literal {
    let quoted = text.contains(|it: char| !it.is_alphanumeric() && !".:=-_".contains(it));
    Literal { text: text.to_string(), quoted }
}

/// An entry of a log, such as `2:x=1`.
struct Entry {
    index: u64,
    text: String,
}

impl Entry {
    /// Its term, ballot or zxid.
    fn number(&self) -> &str {
        self.text.split(':').next().unwrap_or_default()
    }

    fn command(&self) -> &str {
        self.text.split_once(':').map_or("", |(_, command)| command)
    }

    /// Its term, its epoch, or the round of its ballot.
    fn term(&self) -> Option<u64> {
        self.number().split('.').next()?.parse().ok()
    }
}

fn number(world: &World, node: NodeId, variable: &str) -> u64 {
    match world.variable(node, variable) {
        Some(Value::Number(number)) => number.unsigned_abs(),
        _ => 0,
    }
}

/// The node with the most up-to-date log, and the last entries of that log. A leader comes first unless it is stale.
fn newest_log(world: &World, variable: &str) -> Option<(NodeId, Vec<Entry>)> {
    let log = |node: NodeId| {
        let Value::List(items) = world.variable(node, variable)? else { return None };
        let indexes = number(world, node, "snapshotIndex") + 1..;
        let all = indexes.zip(&items).skip(items.len().saturating_sub(ENTRIES_MAX));
        let all = all.map(|(index, it)| Entry { index, text: it.to_string() });
        Some((node, all.filter(|it| it.term().is_some()).collect::<Vec<_>>()))
    };
    world.cluster().nodes().rev().filter_map(log).max_by_key(|(node, entries)| {
        let led = world.status(*node).filter(|it| it.leads).map(|it| it.epoch.number);
        (
            led.max(entries.last().and_then(Entry::term)),
            led.is_some(),
            entries.last().map(|it| it.index),
        )
    })
}

/// The question whether the node with the most up-to-date log can lose one of its entries.
fn entries(
    world: &World,
    variable: &str,
    bounds: Bounds,
    condition: &dyn Fn(&str, &Entry) -> String,
) -> Option<Common> {
    let (node, entries) = newest_log(world, variable).filter(|(_, it)| !it.is_empty())?;
    let name = world.cluster().name(node);
    let choices = entries.iter().map(|it| (it.index.to_string(), condition(name, it))).collect();
    Some(Common {
        title: tr!("Can this entry in {name}'s log be overwritten?", name),
        choices,
        bounds,
    })
}

/// A clause that keeps a compacted entry from counting as lost. It is empty if the cluster has no snapshots. `owner` is
/// empty inside `count`.
fn uncompacted(world: &World, owner: &str, entry: &Entry) -> String {
    let is_set = world
        .settings()
        .iter()
        .any(|(it, value)| it.name == "snapshot-after" && value.to_string() != it.default);
    let has_snapshots =
        is_set || world.cluster().nodes().any(|it| number(world, it, "snapshotIndex") > 0);
    let dot = if owner.is_empty() { "" } else { "." };
    if has_snapshots {
        format!(" and {owner}{dot}snapshotIndex < {}", entry.index)
    } else {
        String::new()
    }
}

/// For each entry of the most up-to-date Raft log, its index and the condition that a current or future leader lacks it.
/// The entry is safe to apply exactly if that cannot happen.
pub fn safety_conditions(world: &World) -> Vec<(u64, String)> {
    let is_raft = world.protocol().profile().name == "raft";
    let Some((node, entries)) = newest_log(world, "log").filter(|_| is_raft) else {
        return Vec::new();
    };
    let led = world.status(node).filter(|it| it.leads).map(|it| it.epoch.number);
    let term = led.max(entries.last().and_then(Entry::term)).unwrap_or_default();
    let lacks = |entry: &Entry| {
        let lacks = format!(
            "log.terms[{}] != {}{}",
            entry.index,
            entry.number(),
            uncompacted(world, "", entry)
        );
        (entry.index, format!("count(role = leader and currentTerm >= {term} and {lacks}) > 0"))
    };
    entries.iter().map(lacks).collect()
}

/// The entry of the most up-to-date log that a condition is about, if any.
pub fn entry_of(world: &World, condition: &str) -> Option<Target> {
    let (path, rest) = condition.split_once('[')?;
    let index = rest.split_once(']')?.0.parse().ok()?;
    let variable = ["log", "history"].into_iter().find(|it| path.contains(it))?;
    let (node, entries) = newest_log(world, variable)?;
    let is_its_log =
        path.starts_with("count(") || path.contains(&format!("{}.", world.cluster().name(node)));
    (is_its_log && entries.iter().any(|it| it.index == index))
        .then(|| Target::Cell(node.index(), index))
}

/// A small cluster with `given` lines, for the reader to edit.
pub fn example(protocol: &str) -> Option<&'static str> {
    Some(match protocol {
        "raft" => {
            "cluster raft S1 S2 S3\ngiven S1 log=[1 2 3]\ngiven S2 log=[1 2]\ngiven S3 log=[1] currentTerm=3 votedFor=S1\n"
        }
        "paxos" => {
            "cluster paxos 3\ngiven A1 promised=1.P1 accepted=1.P1:milk\ngiven A2 promised=1.P1\n"
        }
        "multi-paxos" => {
            "cluster multi-paxos 3\ngiven A log=[1.A:x=1 1.A:y=1]\ngiven B log=[1.A:x=1]\ngiven C promised=1.A\n"
        }
        "zab" => {
            "cluster zab 3\ngiven A history=[1.1:x=1 1.2:y=1]\ngiven B history=[1.1:x=1]\ngiven C history=[1.1:x=1]\n"
        }
        _ => return None,
    })
}
