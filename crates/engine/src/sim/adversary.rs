//! The adversary of Fischer, Lynch and Paterson, on a protocol with two proposers: it loses nothing and delays nothing for long,
//! and only by the order of the steps it keeps both values possible for ever.
//!
//! It needs no theory while it runs. A moment is **open** if each proposer, left alone with the acceptors, would get its own value
//! chosen. It takes what has waited longest, and searches for the shortest way to it through open moments.

use super::action::Action;
use super::network::{Body, Packet};
use super::random::{Source, Streams};
use super::world::World;
use crate::protocol::cluster::NodeId;
use crate::protocol::profile::Workload;
use crate::protocol::value::Value;
use std::collections::VecDeque;

/// The most steps of a proposer that is left alone.
const ALONE_MAX: usize = 40;

/// The most moments that are tried on the way to one step.
const TRIED_MAX: usize = 300;

/// The kind of message by which an acceptor says that it has accepted.
const ACCEPTED: &str = "Accepted";

/// The most steps of a run that is left to chance.
pub(crate) const CHANCE_MAX: usize = 2_000;

/// A way to a decision.
#[derive(Clone, Debug)]
pub struct Future {
    /// The value that is chosen at its end.
    pub value: Value,
    /// Its steps.
    pub actions: Vec<Action>,
}

/// The value that is chosen, if one is.
pub fn chosen(world: &World) -> Option<Value> {
    world.global("chosen").filter(|value| *value != Value::None)
}

/// The proposers.
pub fn proposers(world: &World) -> Vec<NodeId> {
    match world.protocol().profile().workload {
        Workload::Proposals(role) => world.cluster().with_role(role).collect(),
        Workload::Requests | Workload::Transaction(_) => Vec::new(),
    }
}

fn is_of(packet: &Packet, node: NodeId) -> bool {
    packet.from.node() == Some(node) || packet.to.node() == Some(node)
}

/// What comes of it if only one proposer and the acceptors act. It goes on with its ballot or begins anew, whichever is shorter.
pub fn future(world: &World, proposer: NodeId) -> Option<Future> {
    [false, true]
        .into_iter()
        .filter_map(|anew| alone(world, proposer, anew))
        .min_by_key(|it| it.actions.len())
}

/// The newest message of a proposer's newest ballot arrives, and when there is none, it tries again.
fn alone(world: &World, proposer: NodeId, begins_anew: bool) -> Option<Future> {
    let (mut world, mut actions) = (world.clone(), Vec::new());
    while actions.len() < ALONE_MAX {
        if let Some(value) = chosen(&world) {
            return Some(Future { value, actions });
        }
        let own = || world.in_flight().iter().filter(|it| is_of(it, proposer));
        let ballot = world.status(proposer)?.epoch;
        let is_useful = |it: &&Packet| {
            it.body.kind() != ACCEPTED
                && matches!(&it.body, Body::Protocol(message) if message.epoch() >= ballot)
        };
        let next = own().rfind(is_useful).filter(|_| !(begins_anew && actions.is_empty()));
        let action = next.map_or(Action::Fire(proposer, 0), |it| Action::Deliver(it.number));
        world.perform(&action, false).ok()?;
        actions.push(action);
    }
    None
}

/// True if the futures of the two proposers choose different values.
fn is_open(world: &World) -> bool {
    let mut futures = proposers(world).into_iter().map(|it| future(world, it));
    matches!((futures.next(), futures.next()), (Some(Some(one)), Some(Some(other))) if one.value != other.value)
}

/// The number of steps for which the oldest message has waited.
pub fn longest_wait(world: &World) -> u64 {
    world.in_flight().first().map_or(0, |oldest| world.steps() - oldest.sent_in)
}

/// The steps that are possible: the messages, the oldest first, and then the timers of these proposers.
fn steps(world: &World, times_out: impl Fn(NodeId) -> bool) -> Vec<Action> {
    let timers = proposers(world)
        .into_iter()
        .filter(|it| world.host(*it).timers[0].is_some() && times_out(*it));
    world
        .in_flight()
        .iter()
        .map(|it| Action::Deliver(it.number))
        .chain(timers.map(|it| Action::Fire(it, 0)))
        .collect()
}

/// Those that the adversary allows itself. Only a proposer that was outbid times out: one that tried again and again for no
/// reason would never decide either, and would prove nothing.
fn fair_steps(world: &World) -> Vec<Action> {
    let ballot = |proposer: NodeId| world.status(proposer).map(|it| it.epoch);
    steps(world, |proposer| {
        proposers(world).into_iter().any(|other| ballot(other) > ballot(proposer))
    })
}

/// The adversary's next steps: the fewest that end with the oldest message, and leave every moment open. None if it has lost.
pub fn plan(world: &World) -> Option<Vec<Action>> {
    // It is safest while nobody accepts anything.
    let accepts = |world: &World| {
        world.in_flight().iter().any(|it| it.body.kind() == ACCEPTED && it.sent_in == world.steps())
    };
    way(world, |world| !accepts(world) && is_open(world)).or_else(|| way(world, is_open))
}

fn way(world: &World, is_good: impl Fn(&World) -> bool) -> Option<Vec<Action>> {
    let (goal, mut queue) =
        (fair_steps(world).into_iter().next()?, VecDeque::from([(world.clone(), Vec::new())]));
    for _ in 0..TRIED_MAX {
        let (world, way) = queue.pop_front()?;
        let after = |action: Action| {
            let mut next = world.clone();
            (next.perform(&action, false).is_ok() && is_good(&next))
                .then(|| (next, [&way[..], &[action]].concat()))
        };
        if let Some((_, way)) = after(goal.clone()) {
            return Some(way);
        }
        queue.extend(fair_steps(&world).into_iter().filter_map(after));
    }
    None
}

/// Lets go: each step is drawn from the messages under way, and the timers of proposers that have none. The steps until a
/// value is chosen; none if that takes more than [`CHANCE_MAX`].
pub fn by_chance(world: &World, seed: u32) -> Option<Future> {
    let (mut world, mut actions, mut dice) = (world.clone(), Vec::new(), Streams::new(seed));
    while actions.len() < CHANCE_MAX {
        if let Some(value) = chosen(&world) {
            return Some(Future { value, actions });
        }
        let possible =
            steps(&world, |proposer| !world.in_flight().iter().any(|it| is_of(it, proposer)));
        let action =
            possible.get(dice.below(Source::Choice, possible.len().max(1) as u32) as usize)?;
        world.perform(action, false).ok()?;
        actions.push(action.clone());
    }
    None
}
