//! Disks whose logs differ, taken from runs of our own Raft.
//!
//! A run that starts from such disks skips the elections that it would take to create them, and our Raft's steps cost
//! almost nothing. Since a correct Raft reached them, every correct Raft has to handle them: they are what a cluster finds
//! after a power failure. The same holds if each entry is replaced by several of its term, which makes the logs long.

use super::odds::Odds;
use super::untimed::Untimed;
use super::{FaultKind, SearchPlan};
use crate::session::random::Random;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::swarm::trial::{Change, Trial};
use quorarium_engine::sim::world::{Setup, World};

/// The most runs to try, and the turns in each.
const RUNS: u32 = 10;
const TURNS: u32 = 30;

/// Logs are kept this short, so that a learner can read them.
const ENTRIES_MAX: usize = 4;

/// The length up to which logs may be stretched.
const STRETCHED_MAX: usize = 260;

/// How two logs differ.
#[derive(Clone, Copy)]
enum Difference {
    Any,
    /// Neither is a prefix of the other.
    Conflict,
    /// The shorter log ends in the later term, so length and term disagree on which is more up to date.
    Inversion,
}

impl Difference {
    fn is_between(self, one: &[u64], other: &[u64]) -> bool {
        match self {
            Difference::Any => one != other,
            Difference::Conflict => !one.starts_with(other) && !other.starts_with(one),
            Difference::Inversion => one.len() > other.len() && one.last() < other.last(),
        }
    }
}

/// The disks of a cluster.
#[derive(Default)]
pub struct Disks(Vec<Disk>);

struct Disk {
    /// The `given` line without its log. It states every other variable, because they would be filled in.
    head: String,
    terms: Vec<u64>,
}

impl Disks {
    /// The disks for a cluster of this size, or none if no run led to different logs.
    pub fn draw(raft: &'static dyn AnyProtocol, size: u8, random: &mut Random) -> Disks {
        let wanted = random.pick(&[
            Difference::Any,
            Difference::Conflict,
            Difference::Inversion,
            Difference::Inversion,
        ]);
        (0..RUNS).find_map(|_| reach(raft, size, wanted, random)).unwrap_or_default()
    }

    /// The largest factor by which these logs may be stretched.
    pub(crate) fn stretch_max(&self) -> usize {
        let longest = self.0.iter().map(|disk| disk.terms.len()).max();
        longest.and_then(|length| STRETCHED_MAX.checked_div(length)).unwrap_or(1)
    }

    /// The `given` lines, with `stretch` entries in place of each one.
    pub fn lines(&self, stretch: usize) -> Vec<String> {
        let line = |Disk { head, terms }: &Disk| {
            let entries: Vec<String> = match stretch {
                // Index and term identify an entry, so they make up its value. No client reads this key.
                1 => (1..)
                    .zip(terms)
                    .map(|(index, term)| format!("{term}:y={term}{index}"))
                    .collect(),
                _ => (terms.chunk_by(PartialEq::eq))
                    .map(|run| format!("{}*{}", run[0], run.len() * stretch))
                    .collect(),
            };
            format!("{head} log=[{}]", entries.join(" "))
        };
        self.0.iter().map(line).collect()
    }
}

/// Runs our Raft until its logs differ, and returns its disks.
fn reach(
    raft: &'static dyn AnyProtocol,
    size: u8,
    wanted: Difference,
    random: &mut Random,
) -> Option<Disks> {
    let mut setup = Setup::new(raft, raft.cluster(size));
    (setup.timers_manual, setup.network_manual) = (true, true);
    let options = [("no-op", "off"), ("batch", random.pick(&["1", "64"]))];
    setup.options.extend(options.map(|(name, value)| (name.to_string(), value.to_string())));
    let world = World::new(&setup).ok()?;
    let plan = SearchPlan {
        protocol: raft.profile().name.to_string(),
        sizes: vec![size],
        faults: vec![FaultKind::Delay],
        requests: true,
        events: 0,
        setup: Vec::new(),
    };
    let odds = Odds { eager_request: 80, burst: 40, save_reply: 0, ..Odds::succession(random) };
    let mut scheduler = Untimed::new(&plan, &world, odds, random.fork());
    let unwatched = &mut |_: &World, _: Change<'_>| {};
    let mut trial = Trial::new(world, unwatched);
    let (mut reached, mut writes) = (None, 0);
    for _ in 0..TURNS {
        scheduler.turn(&mut trial);
        let world = &trial.world;
        // Reading the logs takes longer than a step, so this skips the steps that wrote nothing.
        let written =
            world.cluster().nodes().map(|node| world.host(node).disk.last_write().0).sum();
        if std::mem::replace(&mut writes, written) == written {
            continue;
        }
        let logs: Vec<Vec<u64>> = world.cluster().nodes().map(|node| terms(world, node)).collect();
        if logs.iter().any(|log| log.len() > ENTRIES_MAX) {
            break;
        }

        if logs.iter().any(|one| logs.iter().any(|other| wanted.is_between(one, other))) {
            reached = Some(Disks(world.cluster().nodes().map(|node| disk(world, node)).collect()));
            if random.chance(60) {
                break;
            }
        }
    }
    reached
}

/// The terms of a node's entries.
fn terms(world: &World, node: NodeId) -> Vec<u64> {
    let Some(Value::List(entries)) = world.variable(node, "log") else { return Vec::new() };
    let term = |entry: &Value| entry.to_string().trim_matches('"').split(':').next()?.parse().ok();
    entries.iter().filter_map(term).collect()
}

fn disk(world: &World, node: NodeId) -> Disk {
    let term = world.status(node).map_or(0, |status| status.epoch.number);
    let vote = world.variable(node, "votedFor").unwrap_or(Value::None);
    let head = format!("given {} currentTerm={term} votedFor={vote}", world.cluster().name(node));
    Disk { head, terms: terms(world, node) }
}
