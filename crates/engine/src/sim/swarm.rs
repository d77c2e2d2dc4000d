//! Random clusters, faults and requests: a seed is a run, and the same seed always breaks the same.
//!
//! After every event the world itself checks its invariants; the first breach ends the run. After its faults every run
//! heals, and the cluster has to work again ([`recovery`]). At the end the clients' record is checked against the
//! protocol's guarantee. A failure is reported as the shortest run that shows it ([`shrink`]). Nothing here knows a
//! clock or a thread: the command line spreads the seeds.

mod censor;
mod fault_injector;
mod liars;
pub mod recovery;
mod run_config;
pub mod schedule;
pub mod shrink;
pub mod trial;

pub use liars::Liars;

use super::action::Action;
use super::linearize::{self, Verdict};
use super::world::{Setup, World};
use super::zookeeper_guarantees;
use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Operation, Reply, written};
use crate::protocol::digest::Digest;
use crate::protocol::erased::{AnyNode, AnyProtocol};
use crate::protocol::profile::Guarantee;
use crate::protocol::rule::{Rule, Switch};
use fault_injector::FaultInjector;
use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use recovery::{Missing, recover};
use run_config::RunConfig;
use schedule::{Recorder, Schedule};
use std::fmt;
use trial::{Change, Trial};

/// Configurations that the search for a linearization may build for each key.
pub const BUDGET: u64 = 200_000;

/// The name under which a record that no order of the calls explains is reported.
pub const LINEARIZABILITY: &str = "Linearizability";

/// The options that all seeds of a swarm share.
#[derive(Clone, Debug, Default)]
pub struct SwarmOptions {
    /// The events after which the faults of a run end.
    pub events: u64,
    /// A rule that is off from the start.
    pub rule_off: Option<&'static Rule>,
    /// Options that are the same in every run, whatever its run config would have drawn.
    pub set: Vec<(String, String)>,
    /// The failure that is waited for: a run goes on past all others. Without it the first ends the run.
    pub awaits: Option<Failure>,
    /// The cluster has no clock: each step is drawn from those that are possible.
    pub by_hand: Option<ByHand>,
    /// The number of Byzantine nodes. By default, there are as many as the protocol tolerates.
    pub liars: Option<u8>,
    /// The size of the cluster, if it is the same in every run.
    pub size: Option<u8>,
}

/// The cluster of runs without a clock.
#[derive(Clone, Copy, Debug)]
pub struct ByHand {
    /// The number of its nodes.
    pub size: u8,
    /// An operator changes its members, and has snapshots taken.
    pub has_operator: bool,
}

impl SwarmOptions {
    /// True if the cluster has to work again in the end. Not without a rule of safety: a failure then has another
    /// cause. And not if the protocol promises nothing, or has too many liars.
    fn ask_for_recovery(&self, world: &World) -> bool {
        let is_unsafe = |rule: &Rule| matches!(rule.switch, Switch::Safety { .. });
        world.protocol().profile().guarantee != Guarantee::Nothing
            && !self.rule_off.is_some_and(is_unsafe)
            && !world.has_too_many_liars()
    }
}

/// The outcome of one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The seed.
    pub seed: u32,
    /// The number of events.
    pub events: u64,
    /// The number of committed commands.
    pub committed: u64,
    /// The failure, if there was one.
    pub found: Option<Finding>,
    /// The search for a linearization ran out of its budget: it is not known whether the record is linearizable.
    pub undecided: bool,
    /// The world's fingerprint at the end.
    pub fingerprint: u64,
}

/// A failure, which must not happen in any run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// An invariant broke.
    Invariant(&'static str),
    /// A guarantee to clients broke.
    Guarantee(&'static str),
    /// A node leads without a write whose client was answered: the worst way in which Leader Completeness breaks.
    LostWrite,
    /// The cluster healed and does not work again.
    Recovery(Missing),
}

/// The invariant of which a lost write is a case.
pub const LEADER_COMPLETENESS: &str = "Leader Completeness";

impl Failure {
    /// The failure of which a rule speaks by this name.
    pub fn named(protocol: &dyn AnyProtocol, theorem: &'static str) -> Failure {
        match protocol.invariants().iter().any(|it| it.name == theorem) {
            true => Failure::Invariant(theorem),
            false => Failure::Guarantee(theorem),
        }
    }

    /// The name of what breaks; empty if nothing does.
    pub fn theorem(self) -> &'static str {
        match self {
            Failure::Invariant(name) | Failure::Guarantee(name) => name,
            Failure::LostWrite => LEADER_COMPLETENESS,
            Failure::Recovery(_) => "",
        }
    }

    /// True if it can be seen in the nodes of a world. What clients were promised is judged apart, since that takes long.
    pub fn is_in(self, world: &World) -> bool {
        let is_broken = world.breaches().iter().any(|it| it.invariant == self.theorem());
        let leader = || world.host(world.leader()?).process.as_deref();
        match self {
            Failure::Invariant(_) => is_broken,
            Failure::LostWrite => {
                is_broken
                    && leader()
                        .is_some_and(|it| lacks(it, world.cluster(), &answered_writes(world)))
            }
            Failure::Guarantee(_) | Failure::Recovery(_) => false,
        }
    }

    /// True if it is there at the end of a run, whatever else is.
    pub fn has_happened(self, world: &World) -> bool {
        let Failure::Guarantee(promise) = self else { return self.is_in(world) };
        match zookeeper_guarantees::holds(
            promise,
            &world.clients().calls(),
            world.observer().committed(),
        ) {
            Some(holds) => !holds,
            None => broken_guarantee(world).0.is_some_and(|(broken, _)| broken == promise),
        }
    }

    /// What was seen of it, as a sentence.
    pub fn observation(self, world: &World) -> Option<String> {
        if self == Failure::LostWrite {
            let leader = world.leader()?;
            let is_lost = |write: &Operation| {
                world
                    .host(leader)
                    .process
                    .as_deref()
                    .is_some_and(|it| lacks(it, world.cluster(), std::slice::from_ref(write)))
            };
            let lost = answered_writes(world).into_iter().find(is_lost)?;
            return Some(format!(
                "{} is the {} but is missing {}, a write that was already acknowledged.",
                world.cluster().name(leader),
                world.protocol().profile().words.leader,
                written(&lost.brief())
            ));
        }
        let breach = world.breaches().iter().find(|it| it.invariant == self.theorem());
        breach.map(|it| it.because.clone()).or_else(|| Some(broken_guarantee(world).0?.1))
    }
}

/// The writes whose clients have heard that they are done, in an order that does not depend on when.
pub(crate) fn answered_writes(world: &World) -> Vec<Operation> {
    let done = world
        .clients()
        .calls()
        .into_iter()
        .filter(|call| matches!(call.answered, Some((_, Reply::Done))));
    let mut writes: Vec<Operation> = done.map(|call| call.operation).collect();
    writes.sort_by_key(Digest::of);
    writes
}

/// True if a node leads, has its whole log, and lacks one of these writes.
pub fn lacks(node: &dyn AnyNode, cluster: &Cluster, writes: &[Operation]) -> bool {
    let view = node.view(cluster);
    let is_there = |write: &Operation| view.log.iter().any(|cell| cell.label == write.brief());
    view.leads && view.covered == 0 && !writes.iter().all(is_there)
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Invariant(name) | Failure::Guarantee(name) => write!(f, "{name} was violated"),
            Failure::LostWrite => f.write_str("an acknowledged write was lost"),
            Failure::Recovery(lack) => write!(f, "the cluster healed, but {lack}"),
        }
    }
}

/// A failure, and how it was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The failure.
    pub failure: Failure,
    /// The step in which it was seen.
    pub step: u64,
    /// The observation, as a sentence.
    pub because: String,
    /// The run config, in words.
    pub config: String,
}

/// The beginning of a seed's run.
fn begin(
    protocol: &'static dyn AnyProtocol,
    seed: u32,
    options: &SwarmOptions,
) -> (Setup, World, FaultInjector) {
    let mut rng = ChaCha8Rng::seed_from_u64(u64::from(seed));
    let mut config = match options.by_hand {
        Some(cluster) => RunConfig::by_hand(protocol, cluster, &options.set, &mut rng),
        None => RunConfig::draw(protocol, &options.set, &mut rng),
    };
    let size = options.size.or_else(|| size_for_rule(protocol, &config.cluster, options.rule_off?));
    config.cluster = size.map_or(config.cluster, |size| protocol.cluster(size));
    let mut setup = Setup::new(protocol, config.cluster.clone());
    (setup.timers_manual, setup.network_manual) =
        (options.by_hand.is_some(), options.by_hand.is_some());
    setup.seed = seed;
    setup.components = config.components.clone();
    setup.options = config.options.clone();
    setup.rules_off.extend(options.rule_off);
    setup.delays_from_due = true;
    match World::new(&setup) {
        Ok(world) => (setup, world, FaultInjector::new(config, rng)),
        Err(error) => unreachable!("seed {seed} generated an invalid option: {error}"),
    }
}

/// If a rule changes the quorums of only some clusters, the size of the first such cluster from this
/// one on. In any other, a run without the rule would find nothing.
fn size_for_rule(protocol: &dyn AnyProtocol, drawn: &Cluster, rule: &'static Rule) -> Option<u8> {
    let (sizes, _) = protocol.refusals().sizes?;
    let is_affected = |size: &u8| {
        let cluster = protocol.cluster(*size);
        protocol.quorum_without(&cluster, &[rule]) != protocol.quorum(&cluster)
    };

    let large_enough = sizes.iter().copied().filter(|size| usize::from(*size) >= drawn.size());
    large_enough.filter(is_affected).min()
}

/// Runs one seed to its end or to the first breach.
pub fn run(protocol: &'static dyn AnyProtocol, seed: u32, options: &SwarmOptions) -> Report {
    let (_, world, mut injector) = begin(protocol, seed, options);
    let witness = &mut |_: &World, _: Change<'_>| {};
    let mut trial = Trial::new(world, witness);
    play(&mut trial, &mut injector, seed, options);
    let lack =
        options.ask_for_recovery(&trial.world).then(|| recover(&mut trial).missing).flatten();
    let world = trial.world;
    let (found, undecided) = match options.awaits {
        Some(failure) => {
            (failure.has_happened(&world).then(|| (failure, world.steps(), String::new())), false)
        }
        None => judge(&world, lack),
    };
    let finding =
        |(failure, step, because)| Finding { failure, step, because, config: injector.config() };
    Report {
        seed,
        events: world.steps(),
        committed: world.observer().committed_len() as u64,
        found: found.map(finding),
        undecided,
        fingerprint: world.fingerprint(),
    }
}

/// The schedule of a seed's run until it failed; if it did not recover, until it healed.
pub fn record(
    protocol: &'static dyn AnyProtocol,
    seed: u32,
    options: &SwarmOptions,
    failure: Failure,
) -> Schedule {
    let (setup, world, mut injector) = begin(protocol, seed, options);
    let mut recorder = Recorder::new(setup, &world);
    let witness = &mut |world: &World, seen: Change<'_>| recorder.see(world, seen);
    let mut trial = Trial::new(world, witness);
    play(&mut trial, &mut injector, seed, options);
    if options.ask_for_recovery(&trial.world) && !matches!(failure, Failure::Recovery(_)) {
        recover(&mut trial);
    }
    recorder.finish()
}

/// The setup of a seed's run, and its turns until the faults end: an action, or `None` for the next event.
pub fn turns(
    protocol: &'static dyn AnyProtocol,
    seed: u32,
    options: &SwarmOptions,
) -> (Setup, Vec<Option<Action>>) {
    let (setup, world, mut injector) = begin(protocol, seed, options);
    let mut turns = Vec::new();
    let witness = &mut |_: &World, seen: Change<'_>| match seen {
        Change::Move(action) => turns.push(Some(action.clone())),
        Change::Event(_) => turns.push(None),
    };
    play(&mut Trial::new(world, witness), &mut injector, seed, options);
    (setup, turns)
}

/// Turns in a row without an event, after which a run is over: nothing is due, and no action is possible.
const PATIENCE: u32 = 1_000;

/// Lets the world and the fault injector take turns.
fn play(trial: &mut Trial<'_>, injector: &mut FaultInjector, seed: u32, options: &SwarmOptions) {
    let tolerated = trial.world.protocol().tolerated_liars(trial.world.cluster());
    trial.add_liars(options.liars.map(usize::from).or(tolerated).unwrap_or_default(), seed);
    if trial.is_censored() {
        injector.spare_the_network();
    }
    let has_failed =
        |world: &World| options.awaits.map_or(!world.breaches().is_empty(), |it| it.is_in(world));
    let mut idle = 0;
    while trial.world.steps() < options.events && !has_failed(&trial.world) && idle < PATIENCE {
        let before = trial.world.steps();
        if injector.has_the_turn(&trial.world) {
            for action in injector.choose(&trial.world) {
                if !has_failed(&trial.world) {
                    trial.perform(&action);
                }
            }
        } else {
            trial.advance();
        }
        idle = if trial.world.steps() > before { 0 } else { idle + 1 };
    }
    trial.release_network();
}

/// The first violated invariant, or else the violated guarantee to clients.
pub fn violation(world: &World) -> Option<Failure> {
    judge(world, None).0.map(|(failure, ..)| failure)
}

/// The failure with its step and observation; and true if linearizability remains undecided.
fn judge(world: &World, lack: Option<Missing>) -> (Option<(Failure, u64, String)>, bool) {
    if let Some(breach) = world.breaches().first() {
        let failure = Failure::Invariant(breach.invariant);
        return (Some((failure, breach.step, breach.because.clone())), false);
    }
    if let Some(lack) = lack {
        let because = format!(
            "The time is now {}, and there have been no faults since the cluster healed.",
            world.now()
        );
        return (Some((Failure::Recovery(lack), world.steps(), because)), false);
    }
    let (broken, undecided) = broken_guarantee(world);
    let failed = |(name, because)| (Failure::Guarantee(name), world.steps(), because);
    (broken.map(failed), undecided)
}

/// The guarantee that broke, with the observation; and true if that remains undecided.
fn broken_guarantee(world: &World) -> (Option<(&'static str, String)>, bool) {
    let calls = || [world.given_writes(), &world.clients().calls()].concat();
    match world.protocol().profile().guarantee {
        // Only a service can read its commands: its invariants have judged every answer.
        _ if world.protocol().service().is_some() => (None, false),
        Guarantee::Linearizable => match linearize::check(&calls(), BUDGET) {
            Verdict::Linearizable => (None, false),
            Verdict::Undecided { .. } => (None, true),
            Verdict::Broken { because, .. } => (Some((LINEARIZABILITY, because)), false),
        },
        Guarantee::LinearizableWrites => {
            (zookeeper_guarantees::broken(&calls(), world.observer().committed()), false)
        }
        Guarantee::Nothing | Guarantee::Atomicity => (None, false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::profile::Workload;
    use crate::protocols::all_protocols;

    /// In unit tests, Basic Paxos compares its incremental checks with full scans after every event, and panics if they
    /// differ.
    #[test]
    fn incremental_checks_agree_with_full_scans_whichever_rule_is_off() {
        let mut violations = 0;
        for protocol in
            all_protocols().filter(|it| matches!(it.profile().workload, Workload::Proposals(_)))
        {
            let rules = protocol.profile().rules.iter();
            let mutants = rules.filter(|rule| matches!(rule.switch, Switch::Safety { .. }));
            for rule_off in mutants.map(|rule| Some(*rule)).chain([None]) {
                // A run ends at the awaited violation, and goes on past all others.
                for (seed, awaited) in (1..=16).zip(["Votes Safe", "Validity"].into_iter().cycle())
                {
                    let awaits = Some(Failure::Invariant(awaited));
                    let options =
                        SwarmOptions { events: 300, rule_off, awaits, ..Default::default() };
                    violations += usize::from(run(protocol, seed, &options).found.is_some());
                }
            }
        }
        assert!(violations >= 5, "only {violations} runs reached a violation");
    }
}
