//! Disks whose logs differ, taken from runs of our own Raft.
//!
//! A run that starts from such disks skips the elections that it would take to create them, and our Raft's steps cost
//! almost nothing. Since a correct Raft reached them, every correct Raft has to handle them: they are what a cluster finds
//! after a power failure.

use super::dice::Dice;
use super::odds::Odds;
use super::untimed::Untimed;
use super::{FaultKind, SearchPlan};
use crate::protocol::cluster::NodeId;
use crate::protocol::erased::AnyProtocol;
use crate::protocol::value::Value;
use crate::sim::swarm::trial::{Change, Trial};
use crate::sim::world::{Setup, World};

/// The most runs to try, and the turns in each.
const RUNS: u32 = 10;
const TURNS: u32 = 30;

/// Logs are kept this short, so that a learner can read them.
const ENTRIES_MAX: usize = 4;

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

/// The `given` lines for a cluster of this size, or none if no run led to different logs.
pub fn different_logs(raft: &'static dyn AnyProtocol, size: u8, dice: &mut Dice) -> Vec<String> {
    let wanted = dice.one_of([
        Difference::Any,
        Difference::Conflict,
        Difference::Inversion,
        Difference::Inversion,
    ]);
    let reached = (0..RUNS).find_map(|_| reach(raft, size, wanted, dice));
    reached.unwrap_or_default()
}

/// Runs our Raft until its logs differ, and returns the `given` lines for that state.
fn reach(
    raft: &'static dyn AnyProtocol,
    size: u8,
    wanted: Difference,
    dice: &mut Dice,
) -> Option<Vec<String>> {
    let mut setup = Setup::new(raft, raft.cluster(size));
    (setup.timers_manual, setup.network_manual) = (true, true);
    let options = [("no-op", "off"), ("batch", dice.one_of(["1", "64"]))];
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
    let odds = Odds { eager_request: 80, burst: 40, save_reply: 0, ..Odds::succession(dice) };
    let mut scheduler = Untimed::new(&plan, &world, odds, Dice::new(dice.below(u32::MAX)));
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
            reached = Some(world.cluster().nodes().map(|node| given(world, node)).collect());
            if dice.chance(60) {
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

/// The `given` line for a node. It states every variable, because the others would be filled in.
fn given(world: &World, node: NodeId) -> String {
    let term = world.status(node).map_or(0, |status| status.epoch.number);
    let vote = world.variable(node, "votedFor").unwrap_or(Value::None);
    // Index and term identify an entry, so they make up its value. No client reads this key.
    let entries =
        (1..).zip(terms(world, node)).map(|(index, term)| format!("{term}:y={term}{index}"));
    let log = entries.collect::<Vec<_>>().join(" ");
    format!("given {} currentTerm={term} votedFor={vote} log=[{log}]", world.cluster().name(node))
}
