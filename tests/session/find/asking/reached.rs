//! Asks about states that a run has reached. These runs share nothing with those of the search:
//! they follow the simulator's clock and its seeds, through one operation and one failover.

use super::{ask_within, assert_replays};
use crate::support::scenarios::open_inline;
use crate::support::sweep;
use quorarium_core::tools::can_this_happen::search::Verdict;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use rand::seq::{IndexedRandom, IteratorRandom};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeSet;

/// Every state of a run.
struct Run(Vec<World>);

impl Run {
    fn world(&self) -> &World {
        self.0.last().unwrap()
    }

    fn perform(&mut self, action: Action) {
        let mut world = self.world().clone();
        world.perform(&action, false).unwrap();
        self.0.push(world);
    }

    fn run_until(&mut self, millis: u64, is_done: impl Fn(&World) -> bool) {
        let mut world = self.world().clone();
        let end = world.now() + Micros::from_millis(millis);
        while !is_done(&world) && world.next_due().is_some_and(|due| due <= end) {
            world.advance(false);
            self.0.push(world.clone());
        }
    }

    /// The node that takes the operation crashes during it or after it, and restarts in half of the runs.
    fn play(start: &World, rng: &mut ChaCha8Rng) -> Run {
        let mut run = Run(vec![start.clone()]);
        run.run_until(3_000, |it| it.leader().is_some());

        let (node, operation) = operation(run.world(), rng);
        run.perform(operation);
        run.run_until(rng.random_range(0..100), |_| false);

        run.perform(Action::Crash(node));
        run.run_until(1_500, |it| it.leader().is_some());
        if rng.random() {
            run.perform(Action::Restart(node));
        }
        run.run_until(150, |_| false);
        run
    }

    /// A condition on a variable that a random step has changed. Half of them add a second variable.
    fn condition(&self, rng: &mut ChaCha8Rng) -> Option<String> {
        let step = rng.random_range(1..self.0.len());
        let world = &self.0[step];
        let first = comparison(&self.0[step - 1], world, rng)?;

        let second = comparison(&self.0[0], world, rng).filter(|it| *it != first && rng.random());
        Some(second.map_or(first.clone(), |second| format!("{first} and {second}")))
    }
}

fn operation(world: &World, rng: &mut ChaCha8Rng) -> (NodeId, Action) {
    let propose = |proposer, value: &str| {
        (proposer, Action::Propose { proposer, value: value.parse().unwrap(), round: None })
    };

    match world.protocol().profile().workload {
        Workload::Requests => {
            let to = world.leader().or_else(|| world.cluster().nodes().choose(rng)).unwrap();
            let operation = ["x=1", "x=5", "y=2", "get x"].choose(rng).unwrap().parse().unwrap();
            (to, Action::Request { client: ClientId(1), operation, to })
        }
        Workload::Proposals(role) => {
            let proposer = world.cluster().with_role(role).choose(rng).unwrap();
            propose(proposer, ["tea", "X", "Y"].choose(rng).unwrap())
        }
        Workload::Transaction(_) => {
            let decision = if rng.random_ratio(1, 5) { "abort" } else { "commit" };
            propose(world.acting_coordinator().unwrap(), decision)
        }
    }
}

/// A comparison that is true in `world`, about a variable that had another value in `earlier`.
fn comparison(earlier: &World, world: &World, rng: &mut ChaCha8Rng) -> Option<String> {
    let nodes = world.cluster().nodes();
    let variables =
        nodes.clone().flat_map(|node| world.variables(node).into_iter().map(move |it| (node, it)));
    let changed =
        variables.filter(|(node, it)| earlier.variable(*node, it.name).as_ref() != Some(&it.value));
    let (node, variable) =
        changed.filter(|(_, it)| !matches!(it.value, Value::Duration(_))).choose(rng)?;

    let owner = world.cluster().name(node);
    let name = variable.name;
    Some(match &variable.value {
        Value::Map(entries) => {
            let (key, value) = entries.iter().choose(rng)?;
            format!("{owner}.{name}[{key}] = {}", literal(value))
        }
        value if rng.random_ratio(1, 4) => {
            let up = nodes.filter(|it| world.status(*it).is_some());
            let count = up.filter(|it| world.variable(*it, name).as_ref() == Some(value)).count();
            format!("count({name} = {}) = {count}", literal(value))
        }
        value => format!("{owner}.{name} = {}", literal(value)),
    })
}

fn literal(value: &Value) -> String {
    match value {
        Value::List(items) => format!("[{}]", Vec::from_iter(items.iter().map(literal)).join(" ")),
        Value::Word(text) if text.contains(' ') => format!("{text:?}"),
        _ => value.to_string(),
    }
}

fn check(protocol: &str, sizes: &[u8], options: &[&str]) {
    let mut asked = BTreeSet::new();

    let answers = sweep::each_usable(12, |seed| {
        let rng = &mut ChaCha8Rng::seed_from_u64(seed.into());
        let mut setup = format!("cluster {protocol} {}; seed {seed}", sizes.choose(rng).unwrap());
        for option in options.iter().chain(&["disk 5ms"]).filter(|_| rng.random_ratio(1, 4)) {
            setup += &format!("; set {option}");
        }
        let session = open_inline(&setup);
        let run = Run::play(session.world(), rng);

        let is_false = |condition: &String| {
            session.read_goal(condition).is_ok_and(|it| it.holds(session.facts()) == Ok(false))
        };
        let condition = (0..4).filter_map(|_| run.condition(rng)).find(is_false)?;
        if !asked.insert(condition.clone()) {
            return None;
        }

        let search = ask_within(&session, &condition, Default::default(), true);
        match search.verdict(0) {
            Verdict::Yes => assert_replays(&session, &search, &condition),
            Verdict::Impossible => panic!("{setup} reaches {condition}"),
            verdict => println!("{verdict:?}: {setup}: {condition}"),
        }
        Some(search.verdict(0) == Verdict::Yes)
    });

    let count = answers.len();
    let missed = answers.iter().filter(|is_yes| !**is_yes).count();
    println!("{protocol}: {} of {count} conditions get a Yes", count - missed);
    // At a rate of 1%, two misses in a small sample are common.
    assert!(asked.len() == count && missed <= 1 + count / 50);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn raft() {
    let options =
        ["pre-vote on", "check-quorum on", "no-op off", "pipeline on", "reads read-index"];
    check("raft", &[3, 4, 5, 7], &options);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn paxos() {
    check("paxos", &[3, 4, 5, 7], &["nack off", "backoff off"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn multi_paxos() {
    check("multi-paxos", &[3, 4, 5, 7], &["nack off", "stable-leader off", "parallel-disk on"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn zab() {
    check("zab", &[3, 4, 5], &["mode zookeeper", "reads sync", "parallel-disk on"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn two_phase_commit() {
    check(
        "two-phase-commit",
        &[2, 3, 4, 5],
        &["cooperative on", "idle-timeout 1s", "presumed-abort on"],
    );
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn two_phase_commit_over_raft() {
    check("two-phase-commit-raft", &[2, 3, 4], &["cooperative on", "idle-timeout 1s"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn pbft() {
    check("pbft", &[4, 5, 6, 7], &["client-network off", "checkpoint-interval 1"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn quorum_register() {
    check("quorum-register", &[3, 4, 5, 7], &["read-quorum 2", "write-quorum 3"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn register() {
    check("register", &[3, 4, 5, 7], &[]);
}
