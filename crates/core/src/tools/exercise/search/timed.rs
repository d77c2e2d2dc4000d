//! Runs on the world's clock, for plans without delays. Timers fire on time, and the messages on a link arrive in order.
//! The scheduler only adds requests and the faults that the plan allows.

use super::clients::Clients;
use super::{FaultKind, SearchPlan};
use crate::session::random::Random;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::trial::Trial;
use quorarium_engine::sim::world::World;

#[derive(Clone, Copy)]
enum Disturbance {
    /// The nodes split into two groups.
    Partition,
    /// One link loses all messages in one direction.
    Cut,
    Heal,
    Crash,
    Restart,
}

/// Chooses the requests and faults of one run.
pub struct Timed {
    random: Random,
    clients: Clients,
    /// The disturbances of this run, with their weights.
    menu: Vec<(Disturbance, u32)>,
    /// The percentage of turns with a disturbance.
    pace: u32,
}

impl Timed {
    pub fn new(plan: &SearchPlan, mut random: Random) -> Timed {
        let mut menu = vec![(Disturbance::Heal, 3), (Disturbance::Restart, 6)];
        for (fault, disturbance) in [
            (FaultKind::Partition, Disturbance::Partition),
            (FaultKind::Loss, Disturbance::Cut),
            (FaultKind::Crash, Disturbance::Crash),
        ] {
            menu.extend(plan.allows(fault).then(|| (disturbance, random.pick(&[1, 3, 6]))));
        }
        let clients = Clients::new(plan.requests, &mut random);
        Timed { pace: random.pick(&[4, 10, 20]), random, clients, menu }
    }

    /// The options that make the network of a run lose and duplicate messages by itself.
    pub fn network(plan: &SearchPlan, random: &mut Random) -> Vec<(String, String)> {
        let options = [(FaultKind::Loss, "loss"), (FaultKind::Duplicate, "duplicate")];
        let allowed = options.into_iter().filter(|(fault, _)| plan.allows(*fault));
        let drawn = allowed.map(|(_, option)| (option, random.pick(&[0, 10, 30, 50])));
        let used = drawn.filter(|(_, percent)| *percent > 0);
        used.map(|(option, percent)| (option.to_string(), format!("{percent}%"))).collect()
    }

    /// Performs the next step or two, if it finds any.
    pub fn turn(&mut self, trial: &mut Trial<'_>) {
        let world = &trial.world;
        let request = match (world.leader(), world.in_flight().is_empty()) {
            (Some(_), true) => 35,
            (None, true) => 15,
            (_, false) => 6,
        };
        if self.random.chance(self.pace) {
            let leader = world.leader().filter(|_| self.random.chance(60));
            self.disturb(trial, leader);
        } else if self.clients.have_commands() && self.random.chance(request) {
            self.request(trial);
        } else {
            trial.advance();
        }
    }

    fn request(&mut self, trial: &mut Trial<'_>) {
        let all = trial.world.cluster().running(None);
        let Some(request) = self.clients.request(&trial.world, all, &mut self.random) else {
            return;
        };
        trial.perform(&request);
        self.clients.observe(&trial.world);
        // A fault is most harmful while the new command is still in flight.
        if trial.world.breaches().is_empty() && self.random.chance(2 * self.pace) {
            self.disturb(trial, request.nodes().iter().next());
        }
    }

    /// Injects or ends a fault, at this node or else at a random one.
    fn disturb(&mut self, trial: &mut Trial<'_>, victim: Option<NodeId>) {
        let world = &trial.world;
        let all = world.cluster().running(None);
        let Some(victim) = victim.or_else(|| self.random.node(all)) else { return };
        let heal = Action::Heal(world.links().cuts().collect());
        let down: NodeSet = all.iter().filter(|node| world.status(*node).is_none()).collect();
        let actions = match self.random.weighted(self.menu.iter().copied()) {
            Some(Disturbance::Partition) if all.len() > 1 => {
                let size = 1 + self.random.below(all.len() / 2);
                vec![heal, partition(world, self.random.group(victim, all, size))]
            }
            Some(Disturbance::Cut) => {
                let peer = self.random.node(all - victim.into());
                peer.map(|peer| Action::Cut(vec![(victim, peer)])).into_iter().collect()
            }
            Some(Disturbance::Crash) if self.random.chance(50) => vec![Action::Crash(victim)],
            Some(Disturbance::Crash) => vec![Action::Crash(victim), Action::Restart(victim)],
            Some(Disturbance::Restart) => {
                self.random.node(down).map(Action::Restart).into_iter().collect()
            }
            _ => vec![heal],
        };
        for action in &actions {
            trial.perform(action);
        }
    }
}

/// The action that cuts all links between a group and the other nodes.
pub fn partition(world: &World, group: NodeSet) -> Action {
    let others = world.cluster().running(None) - group;
    let links = group.iter().flat_map(|a| others.iter().flat_map(move |b| [(a, b), (b, a)]));
    Action::Cut(links.collect())
}
