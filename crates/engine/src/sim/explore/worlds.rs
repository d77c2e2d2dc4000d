//! The model that copies a world for every step.

use super::table::Seen;
use super::{
    Bounded, Bounds, Model, Move, Question, Spent, Trail, Watch, first_request, is_asked,
    kind_of_timer,
};
use crate::protocol::cluster::NodeSet;
use crate::protocol::digest::Digest;
use crate::protocol::rule::Rule;
use crate::protocol::theory::Theory;
use crate::sim::swarm::{Failure, answered_writes};
use crate::sim::world::World;
use crate::sim::world::state::content;
use std::collections::VecDeque;

/// The memory of a world for each of its nodes, roughly.
const NODE_BYTES: usize = 4_000;

pub struct Worlds {
    theory: Theory,
    question: Question,
    watch: Option<Watch>,
    first_request: u8,
    queue: VecDeque<(World, Spent)>,
    /// The steps that led to something new.
    steps: Vec<Move>,
}

/// The moves that happen by themselves: deliveries, and the ends of fsyncs.
fn pending(world: &World) -> impl Iterator<Item = Move> {
    let syncing = world.cluster().nodes().filter(|node| world.host(*node).disk.syncing.is_some());
    world
        .foremost()
        .map(|it| Move::Deliver(content(it.from, it.to, &it.body)))
        .chain(syncing.map(Move::Sync))
}

/// The world after a move, and the rules that the move cited; none if it is impossible.
fn after(world: &World, step: Move) -> Option<(World, Vec<&'static Rule>)> {
    let action = step.action(world).filter(|action| world.check(action).is_ok())?;
    let mut next = world.clone();
    let event = next.perform(&action, false).ok()?;
    Some((next, event.iter().flat_map(|event| &event.citations).map(|it| it.rule).collect()))
}

/// True if a move is equivalent to leaving a message in flight forever.
fn is_idle(before: &World, step: Move, after: &World, theory: &Theory) -> bool {
    matches!(step, Move::Deliver(_))
        && !before.keeps_order()
        && after.in_flight().len() < before.in_flight().len()
        && after.nodes_digest(theory) == before.nodes_digest(theory)
}

impl Worlds {
    pub fn new(
        world: &World,
        theory: Theory,
        question: &Question,
        watch: Option<Watch>,
        trail: &mut Trail,
    ) -> Worlds {
        let worlds = Worlds {
            theory,
            question: question.clone(),
            watch,
            first_request: first_request(world),
            queue: [(world.clone(), Spent::default())].into(),
            steps: Vec::new(),
        };
        trail.add(worlds.digest(world, Spent::default()), 0, 0);
        worlds
    }

    fn digest(&self, world: &World, spent: Spent) -> u64 {
        let answered =
            self.question.harms.contains(&Failure::LostWrite).then(|| answered_writes(world));
        let state = Digest::of(&(world.state_digest(&self.theory), spent, answered));
        if self.watch.is_none() {
            return state;
        }
        let violated: Vec<&str> = world.breaches().iter().map(|it| it.invariant).collect();
        Digest::of(&(state, world.observer().committed().collect::<Vec<_>>(), violated))
    }

    fn moves(&self, world: &World, spent: Spent, bounds: &Bounds) -> Vec<(Move, Spent)> {
        let mut all: Vec<(Move, Spent)> = pending(world).map(|step| (step, spent)).collect();
        let mut offer = |step: Move, kind: Bounded| {
            all.extend(spent.after(kind, bounds).map(|spent| (step, spent)))
        };
        for packet in world.in_flight() {
            offer(
                Move::Duplicate(content(packet.from, packet.to, &packet.body)),
                Bounded::Duplicate,
            );
        }
        let (up, down): (Vec<_>, Vec<_>) =
            world.cluster().nodes().partition(|node| world.host(*node).process.is_some());
        let has_oracle = world.protocol().has_oracle(world.settings());
        for &node in &up {
            for chosen in (0..1_u32 << up.len()).filter(|_| has_oracle) {
                let followers: NodeSet = up
                    .iter()
                    .enumerate()
                    .filter(|(index, _)| chosen >> index & 1 == 1)
                    .map(|(_, it)| *it)
                    .collect();
                if !followers.contains(node) {
                    offer(Move::Elect(node, followers), Bounded::Timeout);
                }
            }
            for (timer, _) in
                world.host(node).timers.iter().enumerate().filter(|(_, it)| it.is_some())
            {
                offer(Move::Fire(node, timer as u8), kind_of_timer(world, timer));
            }
            if is_asked(world, node, world.status(node).is_some_and(|it| it.leads)) {
                offer(
                    Move::Ask(node, self.first_request.saturating_add(spent.of(Bounded::Request))),
                    Bounded::Request,
                );
            }
            offer(Move::Crash(node), Bounded::Crash);
        }
        all.extend(down.into_iter().map(|node| (Move::Restart(node), spent)));
        all
    }
}

impl Model for Worlds {
    fn expand(&mut self, number: u32, trail: &mut Trail) -> Option<(Option<Failure>, u32)> {
        let (world, spent) = self.queue.pop_front()?;
        for (step, spent) in Worlds::moves(self, &world, spent, &self.question.bounds) {
            let Some((next, cited)) = after(&world, step) else { continue };
            let index = self.steps.len() as u32;
            let failure = self.question.harms.iter().find(|failure| failure.is_in(&next)).copied();
            // Even a step that changes nothing cites a rule, which the watch may ask about.
            if failure.is_some() || self.watch.as_ref().is_some_and(|watch| watch(&next, &cited)) {
                self.steps.push(step);
                return Some((failure, index));
            }
            if !is_idle(&world, step, &next, &self.theory)
                && trail.add(self.digest(&next, spent), number, index)
            {
                self.steps.push(step);
                self.queue.push_back((next, spent));
            }
        }
        None
    }

    fn moves(&self, step: u32) -> Vec<Move> {
        vec![self.steps[step as usize]]
    }

    fn bytes(&self) -> usize {
        let nodes = self.queue.front().map_or(0, |(world, _)| world.cluster().size());
        self.queue.len() * nodes * NODE_BYTES + self.steps.capacity() * size_of::<Move>()
    }

    fn renamings(&self) -> usize {
        1
    }
}

/// True if every delivery order of the messages in flight, and of those that they cause, ends in the failure. No timer
/// fires, no request arrives and no node crashes. It is false if `most` states are not enough to tell.
pub fn is_bound_to(world: &World, failure: Failure, theory: &Theory, most: usize) -> bool {
    let successors = |world: &World| -> Vec<World> {
        pending(world).filter_map(|step| Some(after(world, step)?.0)).collect()
    };
    // The stack of a depth-first search: each state on the current path, with the successors that are still to be tried.
    let (mut bound, mut way) = (Seen::default(), vec![(0, vec![world.clone()])]);
    let mut tried = 0;
    while let Some((digest, rest)) = way.last_mut() {
        let Some(next) = rest.pop() else {
            bound.insert(*digest);
            way.pop();
            continue;
        };
        let digest = next.state_digest(theory);
        if failure.is_in(&next) || bound.get(digest).is_some() {
            continue;
        }
        let all = successors(&next);
        tried += 1;
        // An endless cycle of messages also avoids the failure.
        if all.is_empty() || way.iter().any(|(it, _)| *it == digest) || tried > most {
            return false;
        }
        way.push((digest, all));
    }
    true
}
