//! A storm passes: for five simulated seconds a third of all messages is lost, links are cut in one direction and nodes
//! restart; then nothing is wrong any more, and within ten seconds a new request must be answered.
//!
//! `cargo xtask sweep storm --budget 10` tries more of them.

use crate::support::sweep;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::profile::{Guarantee, Workload};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::all_protocols;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::{Setup, World};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const STORM: Micros = Micros::from_millis(5_000);
const CALM: Micros = Micros::from_millis(10_000);

fn set(option: &str, value: &str) -> Action {
    Action::Set { option: option.to_string(), value: value.to_string() }
}

/// Makes a move that must be possible.
fn perform(world: &mut World, act: Action) {
    world.perform(&act, false).unwrap_or_else(|error| panic!("{act:?}: {error}"));
}

/// Runs until something is true, or up to an instant; says whether it came true.
fn run_until(world: &mut World, end: Micros, is_true: impl Fn(&World) -> bool) -> bool {
    while !is_true(world) {
        match world.next_due() {
            Some(due) if due <= end => drop(world.advance(false)),
            _ => {
                perform(world, Action::Wait(end));
                return false;
            }
        }
    }
    true
}

/// One turn of the weather: a direction is cut or healed, or a node goes down or comes back.
fn blow(world: &World, rng: &mut ChaCha8Rng) -> Action {
    let nodes: Vec<NodeId> = world.cluster().nodes().collect();
    let one = *nodes.choose(rng).unwrap();
    let others: Vec<NodeId> = world.cluster().others(one).collect();
    let link = (one, *others.choose(rng).unwrap());
    match (rng.random_ratio(1, 2), world.links().is_cut(link.0, link.1)) {
        (true, true) => Action::Heal(vec![link]),
        (true, false) => Action::Cut(vec![link]),
        (false, _) if world.host(one).process.is_some() => Action::Crash(one),
        (false, _) => Action::Restart(one),
    }
}

/// Asks for something: a client does, or a proposer is told to.
fn ask(world: &mut World, client: ClientId, value: &str) {
    let first = world.cluster().nodes().next().unwrap();
    let act = match world.protocol().profile().workload {
        Workload::Requests => {
            let operation = Operation::Put { key: "x".to_string(), value: value.to_string() };
            Action::Request { client, operation, to: world.leader().unwrap_or(first) }
        }
        Workload::Proposals(part) => {
            let proposer = world.cluster().with_role(part).next().unwrap();
            Action::Propose { proposer, value: Operation::Word(value.to_string()), round: None }
        }
        // The simulated client must retry a lost request by itself.
        Workload::Transaction(_) if world.requested_decision().is_some() => return,
        Workload::Transaction(_) => {
            let proposer = world.acting_coordinator().unwrap_or(first);
            Action::Propose { proposer, value: Operation::Word("commit".into()), round: None }
        }
    };
    // A proposer that is down cannot be told anything.
    drop(world.perform(&act, false));
}

fn is_answered(world: &World, client: ClientId) -> bool {
    match world.protocol().profile().workload {
        Workload::Requests => world.clients().get(client).is_some_and(|it| it.heard.is_some()),
        Workload::Proposals(_) => {
            let learns = |node: &NodeId| world.variable(*node, "learned").is_some();
            world.cluster().nodes().filter(learns).all(|node| has_learned(world, node))
        }
        Workload::Transaction(_) => world
            .cluster()
            .nodes()
            .all(|node| world.variable(node, "decision") != Some(Value::None)),
    }
}

fn has_learned(world: &World, node: NodeId) -> bool {
    world.variable(node, "learned").is_some_and(|value| value != Value::None)
}

/// When the new request was answered, after the storm; none if it was not.
fn weather(kind: &'static dyn AnyProtocol, seed: u32) -> Option<Micros> {
    let mut rng = ChaCha8Rng::seed_from_u64(seed.into());
    let size = kind.refusals().fitting_size(if rng.random_ratio(2, 3) { 3 } else { 5 });
    let mut setup = Setup::new(kind, kind.cluster(size));
    setup.seed = seed;
    let mut world = World::new(&setup).unwrap();
    perform(&mut world, set("loss", "30%"));
    if kind.refusals().of_option("client-retry").is_none() {
        perform(&mut world, set("client-retry", "100ms"));
    }
    while world.now() < STORM {
        let next = world.now() + Micros::from_millis(rng.random_range(20..=300));
        run_until(&mut world, next.min(STORM), |_| false);
        let act = blow(&world, &mut rng);
        perform(&mut world, act);
        if rng.random_ratio(1, 3) {
            ask(&mut world, ClientId(1), &seed.to_string());
        }
    }
    perform(&mut world, set("loss", "0%"));
    let cuts: Vec<_> = world.links().cuts().collect();
    if !cuts.is_empty() {
        perform(&mut world, Action::Heal(cuts));
    }
    for node in
        setup.cluster.nodes().filter(|node| world.host(*node).process.is_none()).collect::<Vec<_>>()
    {
        perform(&mut world, Action::Restart(node));
    }
    // Whoever has learned the value of Basic Paxos by now must learn it anew, or nothing would be asked.
    for node in setup.cluster.nodes().filter(|node| has_learned(&world, *node)).collect::<Vec<_>>()
    {
        perform(&mut world, Action::Crash(node));
        perform(&mut world, Action::Restart(node));
    }
    let end = world.now() + CALM;
    if !world.coordinators().is_empty() {
        run_until(&mut world, end, |world| world.acting_coordinator().is_some());
    }
    ask(&mut world, ClientId(2), "new");
    let answered = run_until(&mut world, end, |world| is_answered(world, ClientId(2)));
    assert!(
        world.breaches().is_empty(),
        "{}, seed {seed}: {:?}",
        kind.profile().name,
        world.breaches()
    );
    answered.then(|| world.now().saturating_sub(STORM))
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn after_a_storm_a_new_request_is_answered() {
    for kind in all_protocols().filter(|kind| kind.profile().guarantee != Guarantee::Nothing) {
        let name = kind.profile().name;
        let times = sweep::each(100, |seed| {
            let time = weather(kind, seed);
            assert!(time.is_some(), "{name}: no answer with seed {seed}");
            time
        });

        let longest = times.iter().flatten().max().unwrap();
        println!("{name}: {} clusters, the last answer after {longest}", times.len());
    }
}
