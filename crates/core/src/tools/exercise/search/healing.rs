//! The liveness check: after its faults end, a cluster has to work again.
//!
//! The swarm's own recovery reads a protocol's timeouts from its options and asks its leader. A learner's code has no options
//! and may have no roles, so this check measures time in the longest timer that it has seen, and sends a request to every
//! node. It stops at the first success, but its steps do not depend on what the nodes do. A scenario that lists them
//! therefore passes on any correct code.

use super::SearchPlan;
use crate::catalog::own_node;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::recovery::{
    self, CLIENT, Missing, PROBE_WRITE, Recovery, RecoveryStep,
};
use quorarium_engine::sim::swarm::trial::{Change, Trial};
use quorarium_engine::sim::world::World;

/// The number of events after which the check gives up without a verdict.
const EVENTS_MAX: u64 = 10_000;

/// The unit of time is a multiple of this.
const GRAIN: Micros = Micros::from_millis(100);

/// The least unit of time for code that need not be Raft. Its timers may be mere ticks, many of which make up a timeout.
const WITH_TICKS: Micros = Micros::from_millis(500);

/// The unit of time for code without timers. Waiting costs nothing then, and an edit may add slow timers.
const WITHOUT_TIMERS: Micros = Micros::from_millis(1_000);

/// A leader is stable once it has been unchallenged for this many units of time.
const STABLE: u64 = 2;

/// What a healed cluster has to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demand {
    /// It elects a leader and keeps it.
    Leader,
    /// It answers a new request.
    Answer,
    /// It answers a new request, and every node applies it.
    Replicas,
}

impl Demand {
    /// The demand of a plan. Code without roles and without clients owes nothing.
    pub fn of(plan: &SearchPlan) -> Option<Demand> {
        match (plan.requests, plan.protocol == own_node::RAFT) {
            (true, _) if plan.has_different_logs() => Some(Demand::Replicas),
            (true, _) => Some(Demand::Answer),
            (false, true) => Some(Demand::Leader),
            (false, false) => None,
        }
    }

    /// The lengths of the rounds, in units of time. The last request comes after at least 15 elections, each of which a
    /// correct cluster fails less than half the time. The last round is long enough to repair a log one entry per heartbeat.
    fn rounds(self, is_patient: bool) -> &'static [u64] {
        match (self, is_patient) {
            (Demand::Leader, true) => &[24],
            (Demand::Leader, false) => &[5],
            (_, true) => &[1, 2, 4, 10, 23],
            (_, false) => &[2, 5],
        }
    }
}

/// A liveness check in progress.
pub struct Healing {
    demand: Demand,
    /// The rounds that have not begun.
    rounds: &'static [u64],
    /// The end of the current round.
    deadline: Micros,
    /// The longest timer so far.
    longest: Option<Micros>,
    /// The unchallenged leader, and the time since which it has been that.
    reign: Option<(NodeId, Micros)>,
    /// The step at which the check gives up.
    last_step: u64,
    steps: Vec<RecoveryStep>,
}

impl Healing {
    /// Ends all faults. A check that is not patient is cheaper, but may fail a correct cluster.
    pub fn begin(trial: &mut Trial<'_>, demand: Demand, is_patient: bool) -> Healing {
        let steps = recovery::heal(trial);
        Healing {
            demand,
            rounds: demand.rounds(is_patient),
            deadline: trial.world.now(),
            longest: None,
            reign: None,
            last_step: trial.world.steps() + EVENTS_MAX,
            steps,
        }
    }

    /// Runs a whole check, and returns its outcome and the world at its end.
    pub fn run(world: World, demand: Demand, is_patient: bool) -> (Recovery, World) {
        let unwatched = &mut |_: &World, _: Change<'_>| {};
        let mut trial = Trial::new(world, unwatched);
        let mut healing = Healing::begin(&mut trial, demand, is_patient);
        loop {
            if let Some(recovery) = healing.turn(&mut trial) {
                return (recovery, trial.world);
            }
        }
    }

    /// Runs one event or begins a round. Returns the outcome once the check is over.
    pub fn turn(&mut self, trial: &mut Trial<'_>) -> Option<Recovery> {
        let world = &trial.world;
        self.observe(world);
        let missing = self.missing(world);
        if missing.is_none() || !world.breaches().is_empty() || world.steps() >= self.last_step {
            return Some(self.outcome(None));
        }
        if !self.steps.iter().any(|step| matches!(step, RecoveryStep::Run(_))) {
            self.begin_round(trial);
        } else if world.next_due().is_some_and(|due| due <= self.deadline) {
            trial.advance();
        } else if world.now() < self.deadline {
            trial.perform(&Action::Wait(self.deadline));
        } else if !self.rounds.is_empty() {
            self.begin_round(trial);
        } else if let Some((_, since)) = self.reign.filter(|_| self.demand == Demand::Leader) {
            // The check must end at a moment without a stable leader, so it goes on until the leader is stable or challenged.
            let stable = since + Micros(STABLE * self.unit().0);
            self.wait(world.next_due().map_or(stable, |due| due.min(stable)) - world.now(), world);
        } else {
            return Some(self.outcome(missing));
        }
        None
    }

    fn outcome(&mut self, missing: Option<Missing>) -> Recovery {
        Recovery { steps: std::mem::take(&mut self.steps), missing }
    }

    fn observe(&mut self, world: &World) {
        let timers = world.cluster().nodes().flat_map(|node| world.host(node).timers.iter());
        let least =
            if world.protocol().profile().name == own_node::ANY { WITH_TICKS } else { GRAIN };
        self.longest =
            timers.flatten().map(|timer| timer.length.max(least)).max().max(self.longest);
        let campaigns = |node| world.status(node).is_some_and(|status| status.role == "candidate");
        let leader = world.leader().filter(|_| !world.cluster().nodes().any(campaigns));
        if leader != self.reign.map(|(leader, _)| leader) {
            self.reign = leader.map(|leader| (leader, world.now()));
        }
    }

    fn unit(&self) -> Micros {
        self.longest.map_or(WITHOUT_TIMERS, |longest| Micros(longest.0.next_multiple_of(GRAIN.0)))
    }

    /// What the cluster still owes.
    fn missing(&self, world: &World) -> Option<Missing> {
        let is_stable =
            |(_, since): (NodeId, Micros)| (world.now() - since).0 >= STABLE * self.unit().0;
        let is_answered =
            |node| world.clients().get(prober(node)).is_some_and(|it| it.heard.is_some());
        let mut nodes = world.cluster().nodes();
        match self.demand {
            Demand::Leader => (!self.reign.is_some_and(is_stable)).then_some(Missing::Leader),
            _ if !nodes.clone().any(is_answered) => Some(Missing::Answer),
            Demand::Replicas if !nodes.all(|node| recovery::has_probe(world, node)) => {
                Some(Missing::Copy)
            }
            _ => None,
        }
    }

    /// Sends a new request to every node, because a node may drop a request instead of redirecting it, and because a leader
    /// without a no-op commits nothing until it gets one.
    fn begin_round(&mut self, trial: &mut Trial<'_>) {
        let Some((units, later)) = self.rounds.split_first() else { return };
        self.rounds = later;
        for to in trial.world.cluster().nodes().filter(|_| self.demand != Demand::Leader) {
            let (key, value) = (PROBE_WRITE.0.to_string(), PROBE_WRITE.1.to_string());
            let operation = Operation::Put { key, value };
            let request = Action::Request { client: prober(to), operation, to };
            trial.perform(&request);
            self.steps.push(RecoveryStep::Do(request));
        }
        self.wait(Micros(units * self.unit().0), &trial.world);
    }

    fn wait(&mut self, length: Micros, world: &World) {
        self.deadline = world.now() + length;
        match self.steps.last_mut() {
            Some(RecoveryStep::Run(earlier)) => *earlier += length,
            _ => self.steps.push(RecoveryStep::Run(length)),
        }
    }
}

/// The client that sends its requests to this node.
pub fn prober(node: NodeId) -> ClientId {
    ClientId(CLIENT.0 + u16::from(node.0))
}
