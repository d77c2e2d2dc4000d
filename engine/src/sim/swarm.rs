//! Random clusters, faults and requests: a seed is a run, and the same seed always breaks the same.
//!
//! After every event the world itself checks its invariants; the first breach ends the run. After its faults every run
//! heals, and the cluster has to work again ([`recovery`]). At the end the clients' record is checked against the
//! protocol's guarantee. A failure is reported as the shortest run that shows it ([`shrink`]). Nothing here knows a
//! clock or a thread: the command line spreads the seeds.

mod fault_injector;
pub mod recovery;
mod run_config;
pub mod schedule;
pub mod shrink;
pub mod trial;

use super::linearize::{self, Verdict};
use super::world::{Setup, World};
use super::zookeeper_guarantees;
use crate::protocol::erased::AnyProtocol;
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
}

impl SwarmOptions {
    /// True if the cluster has to work again in the end. Not without a rule of safety: a failure then has another
    /// cause. And not if the protocol promises nothing.
    fn ask_for_recovery(&self, protocol: &dyn AnyProtocol) -> bool {
        let is_unsafe = |rule: &Rule| matches!(rule.switch, Switch::Safety { .. });
        protocol.profile().guarantee != Guarantee::Nothing && !self.rule_off.is_some_and(is_unsafe)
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
    /// The cluster healed and does not work again.
    Recovery(Missing),
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Invariant(name) | Failure::Guarantee(name) => write!(f, "{name} broke"),
            Failure::Recovery(lack) => write!(f, "the cluster healed, and {lack}"),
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
    let config = RunConfig::draw(protocol, &options.set, &mut rng);
    let mut setup = Setup::new(protocol, config.cluster.clone());
    setup.seed = seed;
    setup.components = config.components.clone();
    setup.options = config.options.clone();
    setup.rules_off.extend(options.rule_off);
    match World::new(&setup) {
        Ok(world) => (setup, world, FaultInjector::new(config, rng)),
        Err(error) => unreachable!("seed {seed} drew an option that there is not: {error}"),
    }
}

/// Runs one seed to its end or to the first breach.
pub fn run(protocol: &'static dyn AnyProtocol, seed: u32, options: &SwarmOptions) -> Report {
    let (_, world, mut injector) = begin(protocol, seed, options);
    let witness = &mut |_: &World, _: Change<'_>| {};
    let mut trial = Trial::new(world, witness);
    play(&mut trial, &mut injector, options.events);
    let lack = options.ask_for_recovery(protocol).then(|| recover(&mut trial).missing).flatten();
    let world = trial.world;
    let (found, undecided) = judge(&world, lack);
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
    play(&mut trial, &mut injector, options.events);
    if options.ask_for_recovery(protocol) && !matches!(failure, Failure::Recovery(_)) {
        recover(&mut trial);
    }
    recorder.finish()
}

/// Turns in a row without an event, after which a run is over: nothing is due, and no action is possible.
const PATIENCE: u32 = 1_000;

/// Lets the world and the fault injector take turns.
fn play(trial: &mut Trial<'_>, injector: &mut FaultInjector, events: u64) {
    let mut idle = 0;
    while trial.world.steps() < events && trial.world.breaches().is_empty() && idle < PATIENCE {
        let before = trial.world.steps();
        if injector.has_the_turn() {
            for action in injector.choose(&trial.world) {
                if trial.world.breaches().is_empty() {
                    trial.perform(&action);
                }
            }
        } else {
            trial.advance();
        }
        idle = if trial.world.steps() > before { 0 } else { idle + 1 };
    }
}

/// The failure with its step and observation; and true if linearizability remains undecided.
fn judge(world: &World, lack: Option<Missing>) -> (Option<(Failure, u64, String)>, bool) {
    if let Some(breach) = world.breaches().first() {
        let failure = Failure::Invariant(breach.invariant);
        return (Some((failure, breach.step, breach.because.clone())), false);
    }
    if let Some(lack) = lack {
        let because = format!("It is {} now, and nothing has been in its way.", world.now());
        return (Some((Failure::Recovery(lack), world.steps(), because)), false);
    }
    let (broken, undecided) = broken_guarantee(world);
    let failed = |(name, because)| (Failure::Guarantee(name), world.steps(), because);
    (broken.map(failed), undecided)
}

/// The guarantee that broke, with the observation; and true if that remains undecided.
fn broken_guarantee(world: &World) -> (Option<(&'static str, String)>, bool) {
    let calls = || world.clients().calls();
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
        Guarantee::Nothing => (None, false),
    }
}
