//! Disks whose logs differ, taken from runs of our own Raft.
//!
//! A run that starts from such disks skips the elections that it would take to create them, and our Raft's steps cost
//! almost nothing. Since a correct Raft reached them, every correct Raft has to handle them: they are what a cluster finds
//! after a power failure.

use super::dice::Dice;
use super::untimed::Untimed;
use super::{FaultKind, SearchPlan};
use crate::protocol::cluster::NodeId;
use crate::protocol::erased::AnyProtocol;
use crate::protocol::value::Value;
use crate::sim::swarm::trial::{Change, Trial};
use crate::sim::world::{Setup, World};

/// The number of runs to try, and the turns in each.
const RUNS: u32 = 4;
const TURNS: u32 = 70;

/// Logs are kept this short, so that a learner can read them.
const ENTRIES_MAX: usize = 4;

/// The `given` lines for a cluster of this size, or none if no run led to different logs.
pub fn different_logs(raft: &'static dyn AnyProtocol, size: u8, dice: &mut Dice) -> Vec<String> {
    let wants_conflict = dice.chance(70);
    let reached = (0..RUNS).find_map(|_| reach(raft, size, wants_conflict, dice));
    reached.map_or_else(Vec::new, |world| {
        world.cluster().nodes().map(|node| given(&world, node)).collect()
    })
}

/// Runs our Raft until its logs differ.
fn reach(
    raft: &'static dyn AnyProtocol,
    size: u8,
    wants_conflict: bool,
    dice: &mut Dice,
) -> Option<World> {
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
    let mut scheduler = Untimed::new(&plan, &world, Dice::new(dice.below(u32::MAX)));
    let unwatched = &mut |_: &World, _: Change<'_>| {};
    let mut trial = Trial::new(world, unwatched);
    let mut reached = None;
    for _ in 0..TURNS {
        scheduler.turn(&mut trial);
        let world = &trial.world;
        let logs: Vec<Vec<u64>> = world.cluster().nodes().map(|node| terms(world, node)).collect();
        if logs.iter().any(|log| log.len() > ENTRIES_MAX) {
            break;
        }
        let differ = |one: &Vec<u64>, other: &Vec<u64>| match wants_conflict {
            true => !one.starts_with(other) && !other.starts_with(one),
            false => one != other,
        };
        if logs.iter().any(|one| logs.iter().any(|other| differ(one, other))) {
            reached = Some(world.clone());
            if dice.chance(15) {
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
