//! The work that every figure is measured on: five nodes on the default network, with four clients that go on asking or,
//! where nobody asks, with proposers that go on proposing.
//!
//! It is a module of the native bench and of the one in Chromium, so that both run the same events.

use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::membership::{AdminRequest, JoinAs};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::world::{Setup, World};

/// Events between two requests.
const REQUEST_EVERY: u64 = 20;

/// Steps of the history in which is sought.
pub const LONG: u64 = 100_000;

/// Events between two changes that an operator asks for.
const CHANGE_EVERY: u64 = 1_000;

/// What is measured: the protocol by itself, or with all that extends it in the mix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// Clients alone.
    Plain,
    /// Members that change, leaders that hand over, snapshots, and reads without the log too.
    Extended,
    /// Kubernetes on top, with a deployment that grows and shrinks.
    Kubernetes,
}

/// The extensions as they are used together.
const EXTENSIONS: &[(&str, &str)] = &[
    ("pre-vote", "on"),
    ("check-quorum", "on"),
    ("reads", "read-index"),
    ("snapshot-after", "64"),
];

/// How the work begins.
pub fn setup(kind: &'static dyn AnyProtocol, work: Work) -> Setup {
    let mut setup = Setup::new(kind, kind.cluster(5));
    setup.seed = 42;
    if work == Work::Kubernetes {
        setup.components = kind.profile().components.iter().map(|it| (*it, it.usual)).collect();
    }
    if work == Work::Extended {
        let options = EXTENSIONS.iter().map(|(name, value)| (name.to_string(), value.to_string()));
        setup.options = options.collect();
    }
    setup
}

/// What an operator asks for after this many events: a sixth server comes and goes, and in between another one leads.
fn change(world: &World) -> Option<Action> {
    let (number, to) = (world.steps() / CHANGE_EVERY, world.leader()?);
    if !world.steps().is_multiple_of(CHANGE_EVERY) {
        return None;
    }
    let sixth = NodeId(5);
    let is_new = world.cluster().size() == 5;
    let request = match number % 4 {
        0 => AdminRequest::Add(sixth, JoinAs::Member),
        2 => AdminRequest::Remove(sixth),
        _ => AdminRequest::Transfer(NodeId((to.0 + 1) % 5)),
    };
    if is_new && request.servers().contains(sixth) && !matches!(request, AdminRequest::Add(..)) {
        return None;
    }
    let started = if is_new && matches!(request, AdminRequest::Add(..)) {
        vec!["F".to_string()]
    } else {
        Vec::new()
    };
    Some(Action::Admin { request, to, started })
}

/// Another number of replicas.
fn apply(world: &World) -> Option<Action> {
    let (client, replicas) =
        (ClientId::KUBECTL, format!("replicas={}", world.steps() / CHANGE_EVERY % 5));
    let operation = world.protocol().service()?.parse(client, &["apply", "web", &replicas]).ok()?;
    Some(Action::Request { client, operation, to: world.usual_server(client)? })
}

/// The request or the proposal that is due after this many events, if one is.
fn request(world: &World, work: Work) -> Option<Action> {
    if let Some(change) = change(world).filter(|_| work == Work::Extended) {
        return Some(change);
    }
    if work == Work::Kubernetes {
        return world.steps().is_multiple_of(CHANGE_EVERY).then(|| apply(world))?;
    }
    let number = world.steps() / REQUEST_EVERY;
    // A protocol without timers has nothing to do between requests.
    if !world.steps().is_multiple_of(REQUEST_EVERY) && world.next_due().is_some() {
        return None;
    }
    if let Workload::Proposals(part) = world.protocol().profile().workload {
        let proposers: Vec<NodeId> = world.cluster().with_role(part).collect();
        let proposer = proposers[number as usize % proposers.len()];
        let value = Operation::Word(format!("value_{number}"));
        return Some(Action::Propose { proposer, value, round: None });
    }
    let key = ["x", "y", "z"][(number % 3) as usize].to_string();
    let operation = match number % 2 {
        0 => Operation::Get { key },
        _ => Operation::Put { key, value: number.to_string() },
    };
    let client = ClientId((number % 4) as u16 + 1);
    let to = world.leader().unwrap_or(NodeId((number % 5) as u8));
    Some(Action::Request { client, operation, to })
}

/// A history of so many steps, invariants checked after each.
pub fn history(kind: &'static dyn AnyProtocol, work: Work, steps: u64) -> History {
    let mut history = match History::new(setup(kind, work)) {
        Ok(history) => history,
        Err(error) => panic!("the workload does not open: {error}"),
    };
    while history.world().steps() < steps {
        let asked = request(history.world(), work).is_some_and(|act| history.perform(act).is_ok());
        if !asked && history.step().is_none() {
            panic!("the workload stands still");
        }
    }
    assert!(history.world().breaches().is_empty());
    history
}

/// A world after so many steps, with nothing kept of them; invariants checked after each.
pub fn world(kind: &'static dyn AnyProtocol, work: Work, steps: u64) -> World {
    let mut world = match World::new(&setup(kind, work)) {
        Ok(world) => world,
        Err(error) => panic!("the workload does not open: {error}"),
    };
    while world.steps() < steps {
        let asked = request(&world, work).is_some_and(|act| world.perform(&act, false).is_ok());
        if !asked && world.advance(false).is_none() {
            panic!("the workload stands still");
        }
    }
    world
}

/// Places to seek to, all over a history, in an order that no cache likes.
pub fn places(steps: u64, count: u64) -> impl Iterator<Item = u64> {
    (1..=count).map(move |number| number.wrapping_mul(0x9E37_79B9_7F4A_7C15) % steps)
}

/// The value that `share` of a hundred lie below.
pub fn percentile(values: &mut [f64], share: usize) -> f64 {
    values.sort_by(f64::total_cmp);
    values[(values.len() * share / 100).min(values.len() - 1)]
}
