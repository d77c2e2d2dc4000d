//! The model that copies a world for every step.

use super::table::Seen;
use super::{
    Bounded, Bounds, Model, Move, Question, Spent, Trail, first_request, is_asked, kind_of_timer,
};
use crate::protocol::cluster::NodeSet;
use crate::protocol::digest::Digest;
use crate::protocol::theory::Theory;
use crate::sim::swarm::{Failure, answered_writes};
use crate::sim::world::World;
use crate::sim::world::situation::content;
use std::collections::VecDeque;

/// The memory of a small world, roughly.
const WORLD_BYTES: usize = 6_000;

pub struct Worlds {
    theory: Theory,
    question: Question,
    first_request: u8,
    queue: VecDeque<(World, Spent)>,
    /// The steps that led to something new.
    steps: Vec<Move>,
}

/// The moves that need nobody's doing: deliveries, and the ends of syncs.
fn pending(world: &World) -> impl Iterator<Item = Move> {
    let syncing = world.cluster().nodes().filter(|node| world.host(*node).disk.syncing.is_some());
    world
        .in_flight()
        .iter()
        .map(|it| Move::Deliver(content(it.from, it.to, &it.body)))
        .chain(syncing.map(Move::Sync))
}

/// The world after a move; none if that is impossible, or as good as leaving a message under way for ever.
fn after(world: &World, step: Move, theory: &Theory) -> Option<World> {
    let action = step.action(world).filter(|action| world.check(action).is_ok())?;
    let mut next = world.clone();
    next.perform(&action, false).ok()?;
    let is_idle = matches!(step, Move::Deliver(_))
        && !world.keeps_order()
        && next.in_flight().len() < world.in_flight().len()
        && next.nodes_digest(theory) == world.nodes_digest(theory);
    (!is_idle).then_some(next)
}

impl Worlds {
    pub fn new(world: &World, theory: Theory, question: &Question, trail: &mut Trail) -> Worlds {
        let worlds = Worlds {
            theory,
            question: question.clone(),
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
        Digest::of(&(world.situation(&self.theory), spent, answered))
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
                    .filter(|(place, _)| chosen >> place & 1 == 1)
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
    fn expand(&mut self, number: u32, trail: &mut Trail) -> Option<(Failure, u32)> {
        let (world, spent) = self.queue.pop_front()?;
        for (step, spent) in Worlds::moves(self, &world, spent, &self.question.bounds) {
            let Some(next) = after(&world, step, &self.theory) else { continue };
            let place = self.steps.len() as u32;
            let harm = self.question.harms.iter().find(|harm| harm.is_in(&next)).copied();
            if harm.is_some() || trail.add(self.digest(&next, spent), number, place) {
                self.steps.push(step);
                self.queue.push_back((next, spent));
            }
            if let Some(harm) = harm {
                return Some((harm, place));
            }
        }
        None
    }

    fn moves(&self, step: u32) -> Vec<Move> {
        vec![self.steps[step as usize]]
    }

    fn bytes(&self) -> usize {
        self.queue.len() * WORLD_BYTES + self.steps.capacity() * size_of::<Move>()
    }

    fn renamings(&self) -> usize {
        1
    }
}

/// True if every order of the messages that are under way, and of those that they cause, ends in a harm. No timer fires, no
/// client asks, and nothing crashes. False also if that is not known within so many situations.
pub fn is_bound_to(world: &World, harm: Failure, theory: &Theory, most: usize) -> bool {
    let (mut seen, mut stack) = (Seen::default(), vec![(world.clone(), Vec::new())]);
    for _ in 0..most {
        let Some((world, mut way)) = stack.pop() else { return true };
        way.push(world.situation(theory));
        let all: Vec<World> =
            pending(&world).filter_map(|step| after(&world, step, theory)).collect();
        if all.is_empty() {
            return false;
        }
        for next in all.into_iter().filter(|next| !harm.is_in(next)) {
            let digest = next.situation(theory);
            // Messages that go round for ever avoid it too.
            if way.contains(&digest) {
                return false;
            }
            if seen.insert(digest) {
                stack.push((next, way.clone()));
            }
        }
    }
    false
}
