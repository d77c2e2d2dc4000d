//! The model that copies a world for every step. A queued state is only a number, and its world is rebuilt from the nearest
//! ancestor that it shares with the state before it.

use super::bounds::{Bounded, Spent};
use super::moves::{Move, first_request, is_asked, kind_of_timer};
use super::table::Seen;
use super::{Bounds, Question, Trail, Watch};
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
    queue: VecDeque<Spent>,
    /// The states from the first one to the one that was expanded last, with their worlds.
    path: Vec<(u32, World)>,
    /// The steps that led to something new.
    pub steps: Vec<Move>,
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
    pub(super) fn new(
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
            queue: [Spent::default()].into(),
            path: vec![(0, world.clone())],
            steps: Vec::new(),
        };
        trail.add(worlds.digest(world, Spent::default()), 0, 0);
        worlds
    }

    /// The world of a state.
    fn world(&mut self, mut state: u32, trail: &Trail) -> World {
        let mut missing = Vec::new();
        let shared = loop {
            match self.path.iter().rposition(|(number, _)| *number == state) {
                Some(shared) => break shared,
                None => missing.push(state),
            }
            state = trail.steps[state as usize].0;
        };
        self.path.truncate(shared + 1);
        for (parent, state) in (shared..).zip(missing.into_iter().rev()) {
            let step = self.steps[trail.steps[state as usize].1 as usize];
            let Some((world, _)) = after(&self.path[parent].1, step) else {
                unreachable!("the search cannot repeat one of its own steps")
            };
            self.path.push((state, world));
        }
        self.path[self.path.len() - 1].1.clone()
    }

    fn digest(&self, world: &World, spent: Spent) -> u64 {
        let answered =
            self.question.harms.contains(&Failure::LostWrite).then(|| answered_writes(world));
        let state = Digest::of(&(world.state_digest(&self.theory), spent, answered));
        if self.watch.is_none() {
            return state;
        }
        let violated: Vec<&str> = world.breaches().iter().map(|it| it.invariant).collect();
        let elected = world.observer().next_leader(self.path[0].1.steps());
        Digest::of(&(state, world.observer().committed().collect::<Vec<_>>(), violated, elected))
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

    /// Expands the oldest queued state, which has this number, and queues its new successors. It stops at a step that
    /// causes a failure.
    pub(super) fn expand(&mut self, number: u32, trail: &mut Trail) -> Option<(Failure, u32)> {
        let (spent, world) = (self.queue.pop_front()?, self.world(number, trail));
        for (step, spent) in self.moves(&world, spent, &self.question.bounds) {
            let Some((next, cited)) = after(&world, step) else { continue };
            let index = self.steps.len() as u32;
            if let Some(failure) = self.question.harms.iter().find(|it| it.is_in(&next)) {
                self.steps.push(step);
                return Some((*failure, index));
            }
            // Even a step that changes nothing cites a rule, which the watch may ask about.
            let is_watched = self.watch.as_ref().is_some_and(|watch| watch(&next, &cited));
            let is_new = !is_idle(&world, step, &next, &self.theory)
                && trail.add(self.digest(&next, spent), number, index);
            trail.candidates.extend(is_watched.then_some((number, index)));
            self.queue.extend(is_new.then_some(spent));
            self.steps.extend((is_watched || is_new).then_some(step));
        }
        None
    }

    pub fn bytes(&self) -> usize {
        self.path.len() * self.path[0].1.cluster().size() * NODE_BYTES
            + self.queue.capacity() * size_of::<Spent>()
            + self.steps.capacity() * size_of::<Move>()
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
