//! Removes the steps that a random run does not need.
//!
//! Unlike the swarm's shrinker, this one starts in the middle of a run, and replays only the steps
//! after those that it removes, because a reader is waiting for the answer.

use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::network::{Endpoint, Packet};
use quorarium_engine::sim::world::World;
use quorarium_engine::sim::world::state::content;

/// The number of replayed steps after which a run is reported as it is.
const REPLAYED_MAX: u64 = 100_000;

/// Identifies a message without its number, which changes when earlier steps are removed.
#[derive(Clone, Copy)]
struct Message {
    from: Endpoint,
    to: Endpoint,
    kind: &'static str,
    content: u64,
}

impl Message {
    fn of(Packet { from, to, body, .. }: &Packet) -> Message {
        Message { from: *from, to: *to, kind: body.kind(), content: content(*from, *to, body) }
    }

    /// The same message in a world, or else the newest one of its kind on its link.
    fn find<'w>(&self, world: &'w World) -> Option<&'w Packet> {
        let is_similar =
            |it: &&Packet| it.to == self.to && it.from == self.from && it.body.kind() == self.kind;

        let mut similar = None;
        for packet in world.in_flight().iter().filter(is_similar) {
            if world.keeps_order() || Message::of(packet).content == self.content {
                return Some(packet);
            }
            similar = Some(packet);
        }
        similar
    }
}

#[derive(Clone)]
struct Step {
    action: Action,
    message: Option<Message>,
}

impl Step {
    fn involves(&self, node: NodeId) -> bool {
        self.action.nodes().contains(node)
            || self.message.is_some_and(|it| it.to.node() == Some(node))
    }
}

/// A world, the steps that have led to it, and the rules that the last one cited.
pub struct Replay {
    pub world: World,
    pub cited: Vec<&'static Rule>,
    steps: Vec<Step>,
}

impl Replay {
    fn new(world: World) -> Replay {
        Replay { world, cited: Vec::new(), steps: Vec::new() }
    }

    /// Takes a step if it is possible. A step without a message keeps the number in its action.
    fn take(&mut self, mut action: Action, mut message: Option<Message>) {
        if let Action::Deliver(number)
        | Action::Drop(number)
        | Action::Duplicate(number)
        | Action::Change(number, _) = &mut action
        {
            let packet = match message {
                Some(message) => message.find(&self.world),
                None => self.world.in_flight().iter().find(|it| it.number == *number),
            };
            let Some(packet) = packet else { return };
            *number = packet.number;
            message = Some(Message::of(packet));
        }

        // A `retry` statement cannot name its target.
        if let Action::Retry { client, to } = &mut action {
            *to = self.world.retry_target(*client);
        }

        if let Ok(event) = self.world.perform(&action, false) {
            self.cited = event.iter().flat_map(|it| &it.citations).map(|it| it.rule).collect();
            self.steps.push(Step { action, message });
        }
    }
}

pub fn replay(start: &World, actions: &[Action]) -> Replay {
    let mut replay = Replay::new(start.clone());
    actions.iter().for_each(|action| replay.take(action.clone(), None));
    replay
}

/// Returns fewer actions whose end is still good enough, and the number of steps that were replayed.
pub fn shrink(
    start: &World,
    actions: &[Action],
    is_enough: &dyn Fn(&Replay) -> bool,
) -> (Vec<Action>, u64) {
    let mut shrinker =
        Shrinker { start, is_enough, steps: replay(start, actions).steps, replayed: 0 };

    let mut before = usize::MAX;
    while shrinker.steps.len() < before {
        before = shrinker.steps.len();
        for node in start.cluster().nodes().rev() {
            shrinker.try_without(start.clone(), 0, &|_, step| step.involves(node));
        }
        for size in [64, 16, 4, 2, 1] {
            shrinker.remove_blocks(size);
        }
    }

    (shrinker.steps.into_iter().map(|it| it.action).collect(), shrinker.replayed)
}

struct Shrinker<'a> {
    start: &'a World,
    is_enough: &'a dyn Fn(&Replay) -> bool,
    steps: Vec<Step>,
    replayed: u64,
}

impl Shrinker<'_> {
    /// Tries to remove each block of steps, from the last one to the first.
    fn remove_blocks(&mut self, size: usize) {
        let mut replay = Replay::new(self.start.clone());
        let mut worlds = Vec::new();
        for block in self.steps.chunks(size) {
            worlds.push(replay.world.clone());
            block.iter().for_each(|step| replay.take(step.action.clone(), None));
        }

        for (block, world) in worlds.into_iter().enumerate().rev() {
            self.try_without(world, block * size, &|offset, _| offset < size);
        }
    }

    /// Replays the steps from `first` on, in the world before that step. Some of them are left out,
    /// and the result is adopted if it is good enough.
    fn try_without(
        &mut self,
        world: World,
        first: usize,
        is_left_out: &dyn Fn(usize, &Step) -> bool,
    ) {
        if self.replayed > REPLAYED_MAX {
            return;
        }

        let mut replay = Replay::new(world);
        for (offset, step) in self.steps[first..].iter().enumerate() {
            if !is_left_out(offset, step) {
                replay.take(step.action.clone(), step.message);
            }
        }

        // Without a last step, the rules that it cited would be unknown.
        self.replayed += replay.steps.len() as u64;
        if !replay.steps.is_empty() && (self.is_enough)(&replay) {
            self.steps.truncate(first);
            self.steps.append(&mut replay.steps);
        }
    }
}
