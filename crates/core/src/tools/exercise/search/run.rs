//! One random run: its setup, its faults, and sometimes a liveness check at its end.

use super::healing::{Demand, Healing};
use super::odds::Odds;
use super::start::Start;
use super::timed::{Timed, partition};
use super::untimed::Untimed;
use super::{FaultKind, SearchPlan};
use crate::session::random::Random;
use quorarium_engine::sim::swarm::schedule::{Recorder, Schedule};
use quorarium_engine::sim::swarm::trial::{Change, Trial};
use quorarium_engine::sim::swarm::{self, Failure};
use quorarium_engine::sim::world::{Setup, World};

/// The number of turns in a row without an event after which the cluster has nothing left to do.
const IDLE_MAX: u32 = 30;

/// The number of events for which a run without a clock continues after its last command.
const AFTERMATH: u64 = 30;

/// The number of messages in flight at which the faults end. The scheduler holds messages back, and must not push a node that
/// sends one for each entry of a long log over the limit.
const HELD_MAX: usize = 400;

/// A run that failed.
#[derive(Clone)]
pub struct Counterexample {
    pub start: Start,
    /// The number of the setup's options that come from the lines of `start`.
    pub fixed_options: usize,
    /// The run up to the failure or, if the cluster did not recover, up to the end of its faults.
    pub schedule: Schedule,
    pub failure: Failure,
}

enum Scheduler {
    Untimed(Untimed),
    Timed(Timed),
}

/// A run in progress.
pub struct Run {
    start: Start,
    fixed_options: usize,
    world: World,
    recorder: Recorder,
    scheduler: Scheduler,
    /// The number of events after which the faults end.
    length: u64,
    idle: u32,
    /// The liveness check that follows them.
    demand: Option<Demand>,
    /// True if the messages that are still held back by then are lost.
    loses_held: bool,
    /// That check once it has begun, and the number of lines before it.
    healing: Option<(Healing, usize)>,
}

/// The state of a run after some turns.
pub enum Progress {
    Running(Box<Run>),
    Passed,
    Failed(Box<Counterexample>),
}

impl Run {
    pub fn new(
        plan: &SearchPlan,
        start: Start,
        mut setup: Setup,
        demand: Option<Demand>,
        mut random: Random,
    ) -> Result<Run, String> {
        let fixed_options = setup.options.len();
        if start.is_timed {
            setup.options.extend(Timed::network(plan, &mut random));
        }
        let world = World::new(&setup)?;
        // Disks with different logs already have a past, so such a run gets to a failure sooner.
        let length = 50 + random.below(if start.disks.is_empty() { 100 } else { 30 }) as u64;
        // A leader may need a round trip for each entry of a long log.
        let length = length + 5 * (start.stretch as u64 - 1);
        let can_lose = plan.allows(FaultKind::Loss) || plan.allows(FaultKind::Partition);
        let loses_held = !start.is_timed && can_lose && random.chance(70);
        let odds = Odds::draw(!start.disks.is_empty(), &mut random);
        let (recorder, scheduler) = match start.is_timed {
            true => (Recorder::timed(setup, &world), Scheduler::Timed(Timed::new(plan, random))),
            false => (
                Recorder::new(setup, &world),
                Scheduler::Untimed(Untimed::new(plan, &world, odds, random)),
            ),
        };
        Ok(Run {
            start,
            fixed_options,
            world,
            recorder,
            scheduler,
            length,
            idle: 0,
            demand,
            loses_held,
            healing: None,
        })
    }

    /// Ends the faults after this many events at the latest.
    pub fn limit(&mut self, events: u64) {
        self.length = self.length.min(events);
    }

    /// Plays about this many events, and returns how many it played.
    pub fn play(self, events: u64) -> (Progress, u64) {
        let Run { world, mut recorder, mut scheduler, mut length, mut idle, mut healing, .. } =
            self;
        let first = world.steps();
        let lines = std::cell::Cell::new(recorder.line_count());
        let record = &mut |world: &World, change: Change<'_>| {
            recorder.see(world, change);
            lines.set(recorder.line_count());
        };
        let mut trial = Trial::new(world, record);
        let (mut is_over, mut missing) = (false, None);
        while !is_over && trial.world.steps() < first + events {
            let before = trial.world.steps();
            if !trial.world.breaches().is_empty() {
                is_over = true;
            } else if let Some((healing, _)) = &mut healing {
                let recovery = healing.turn(&mut trial);
                (is_over, missing) = (recovery.is_some(), recovery.and_then(|it| it.missing));
            } else if before < length && idle < IDLE_MAX && trial.world.in_flight().len() < HELD_MAX
            {
                match &mut scheduler {
                    Scheduler::Untimed(scheduler) => {
                        scheduler.turn(&mut trial);
                        if scheduler.is_out_of_commands() {
                            length = length.min(before + AFTERMATH);
                        }
                    }
                    Scheduler::Timed(scheduler) => scheduler.turn(&mut trial),
                }
                idle = if trial.world.steps() > before { 0 } else { idle + 1 };
            } else if let Some(demand) = self.demand {
                if self.loses_held {
                    lose_messages(&mut trial);
                }
                let faults_end = lines.get();
                healing = Some((Healing::begin(&mut trial, demand, true), faults_end));
            } else {
                is_over = true;
            }
        }
        let world = trial.world;
        let played = world.steps() - first;
        if !is_over {
            let run = Run { world, recorder, scheduler, length, idle, healing, ..self };
            return (Progress::Running(Box::new(run)), played);
        }
        let Some(failure) = swarm::violation(&world).or(missing.map(Failure::Recovery)) else {
            return (Progress::Passed, played);
        };
        let mut schedule = recorder.finish();
        if let (Failure::Recovery(_), Some((_, faults_end))) = (failure, healing) {
            schedule.lines.truncate(faults_end);
        }
        let (start, fixed_options) = (self.start, self.fixed_options);
        let found = Counterexample { start, fixed_options, schedule, failure };
        (Progress::Failed(Box::new(found)), played)
    }
}

/// Loses all messages in flight, by cutting off each node that has sent one.
fn lose_messages(trial: &mut Trial<'_>) {
    for node in trial.world.cluster().nodes() {
        if trial.world.in_flight().iter().any(|packet| packet.from.node() == Some(node)) {
            let isolate = partition(&trial.world, node.into());
            trial.perform(&isolate);
        }
    }
}
