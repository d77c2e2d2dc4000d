//! The Byzantine nodes of a random run. They equivocate, replay messages, stay silent and lose their state.
//!
//! Independent random changes would rarely add up to an attack, because honest nodes ignore a lie that no one else confirms.
//! So all liars follow one plan for a while: they tell the same victims the same kind of lie, and the others the truth.
//! Bano and others get a similar effect in "Twins: BFT Systems Made Robust" (OPODIS 2021).

use super::censor::Censor;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::epoch::Epoch;
use crate::protocol::time::Micros;
use crate::sim::action::Action;
use crate::sim::network::Packet;
use crate::sim::world::World;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

/// The adversary, which sees each message as it leaves.
pub struct Liars {
    rng: ChaCha8Rng,
    plan: Plan,
    /// The number of the last message that it has seen.
    seen: u64,
    /// Its ally in the network, which half of all runs have until their faults end.
    censor: Option<Censor>,
}

/// What the liars do for a while. Each rate is a percentage of their messages.
#[derive(Default)]
struct Plan {
    /// The nodes that are lied to or ignored. Clients are always among the victims.
    victims: NodeSet,
    /// The kinds of message that the liars leave alone, so that the cluster gets far enough for a later lie to matter.
    spared: Vec<&'static str>,
    lie_rate: u32,
    silence_rate: u32,
    replay_rate: u32,
    /// The position of the favorite lie in the menu of a message.
    favorite: usize,
    /// The percentage of lies that are picked at random instead.
    variety: u32,
    /// The number of messages after which the plan is replaced.
    length: u32,
    /// The leader's epoch. A new leader gets a new plan.
    epoch: Epoch,
}

impl Liars {
    /// The adversary of the run with this seed.
    pub fn new(seed: u64) -> Liars {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        // The run's other faults are drawn from the first stream of the same seed.
        rng.set_stream(1);
        let censor = rng.random_ratio(1, 2).then(Censor::default);
        Liars { rng, plan: Plan::default(), seen: 0, censor }
    }

    /// True if the adversary controls the network too.
    pub(crate) fn has_censor(&self) -> bool {
        self.censor.is_some()
    }

    /// Ends the attacks on the messages of honest nodes.
    pub fn release_network(&mut self) {
        self.censor = None;
    }

    /// Picks the nodes that become Byzantine. The first node is favored, because it is the first primary of PBFT.
    pub(crate) fn recruit(&mut self, world: &World, count: usize) -> Vec<Action> {
        let mut nodes: Vec<NodeId> = world.cluster().nodes().collect();
        let mut liars = Vec::new();
        while liars.len() < count && !nodes.is_empty() {
            let range = if self.rng.random_ratio(1, 2) { 1 } else { nodes.len() as u32 };
            liars.push(Action::Byzantine(nodes.remove(self.rng.random_range(0..range) as usize)));
        }
        liars
    }

    /// What the adversary does with the messages that have been sent since the last call.
    pub fn react(&mut self, world: &World) -> Vec<Action> {
        let (liars, mut actions) = (world.cluster().byzantine(), Vec::new());
        let first = world.in_flight().partition_point(|packet| packet.number <= self.seen);
        for packet in &world.in_flight()[first..] {
            self.seen = packet.number;
            if self.plan.length == 0 || leaders_epoch(world) > self.plan.epoch {
                self.plan = self.new_plan(world);
                self.censor.iter_mut().for_each(|censor| censor.redraw(world, &mut self.rng));
                actions.extend(
                    liars.iter().filter(|_| self.rng.random_ratio(1, 10)).map(Action::Wipe),
                );
            }
            self.plan.length -= 1;
            if self.censor.as_ref().is_some_and(|censor| censor.drops(world, packet)) {
                actions.push(Action::Drop(packet.number));
            } else if packet.from.node().is_some_and(|sender| liars.contains(sender)) {
                self.tamper(world, packet, &mut actions);
            }
        }
        actions
    }

    /// Ignores the messages that are in flight now, such as the copies that the liars have just made.
    pub fn catch_up(&mut self, world: &World) {
        self.seen = world.in_flight().last().map_or(self.seen, |it| it.number.max(self.seen));
    }

    fn new_plan(&mut self, world: &World) -> Plan {
        let (rng, cluster) = (&mut self.rng, world.cluster());
        let mut honest: Vec<NodeId> = cluster.nodes().filter(|it| cluster.is_honest(*it)).collect();
        let pick =
            |values: &[u32], rng: &mut ChaCha8Rng| values.choose(rng).copied().unwrap_or_default();
        let (length, epoch) =
            (pick(&[60, 200, 400], rng), leaders_epoch(world).max(self.plan.epoch));
        if rng.random_ratio(1, 4) {
            // The classic attack: half of the honest nodes get one story, and the other half another.
            honest.shuffle(rng);
            let victims = honest[..honest.len() / 2].iter().copied().collect();
            return Plan { victims, lie_rate: 100, length, epoch, ..Plan::default() };
        }
        let (is_everyone, share) = (rng.random_ratio(1, 3), pick(&[0, 2, 3], rng));
        let kinds = world.protocol().messages().iter().copied();
        Plan {
            victims: honest.into_iter().filter(|_| is_everyone || rng.random_ratio(1, 2)).collect(),
            spared: kinds.filter(|_| rng.random_ratio(share, 4)).collect(),
            lie_rate: pick(&[0, 20, 100, 100, 100], rng),
            silence_rate: pick(&[0, 0, 0, 0, 30, 100], rng),
            replay_rate: pick(&[0, 0, 10], rng),
            favorite: pick(&[0, 0, 0, 0, 1, 1, 2, 3], rng) as usize,
            variety: 10,
            length,
            epoch,
        }
    }

    fn tamper(&mut self, world: &World, packet: &Packet, actions: &mut Vec<Action>) {
        let (rng, plan, number) = (&mut self.rng, &self.plan, packet.number);
        if rng.random_ratio(plan.replay_rate, 100) {
            let delay = Micros::from_millis(rng.random_range(1..=1_000u32).into());
            return actions.extend([Action::Duplicate(number), Action::Delay(number, delay)]);
        }
        let is_victim = packet.to.node().is_none_or(|to| plan.victims.contains(to));
        if !is_victim || plan.spared.contains(&packet.body.kind()) {
            return;
        }
        if rng.random_ratio(plan.silence_rate, 100) {
            actions.push(Action::Drop(number));
        } else if rng.random_ratio(plan.lie_rate, 100) {
            let mut menu = world.lies(number);
            menu.retain(|offer| offer.refusal.is_none());
            let favorite = menu.get(plan.favorite).filter(|_| !rng.random_ratio(plan.variety, 100));
            actions.extend(favorite.or_else(|| menu.choose(rng)).map(|it| it.action.clone()));
        }
    }
}

fn leaders_epoch(world: &World) -> Epoch {
    world.leader().and_then(|leader| world.status(leader)).map(|it| it.epoch).unwrap_or_default()
}
