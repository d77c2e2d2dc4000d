//! Shrinking: the run of a seed, cut down to what the failure needs.
//!
//! A run of hundreds of steps is replayed repeatedly with parts removed, from halves down to single lines, as long as the
//! same failure occurs: Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input" (2002). No line can be
//! removed from the result, unless the shrinker ran out of its work budget first.

use super::recovery::{Recovery, recover};
use super::schedule::{Line, Replay, Schedule, replay, replay_with, without_copy};
use super::trial::{Change, Trial};
use super::{Failure, SwarmOptions, record, run};
use crate::protocol::erased::AnyProtocol;
use crate::sim::action::Action;
use crate::sim::world::{Setup, World};
use std::rc::Rc;

/// The number of seeds to try for a schedule that may leave the cluster unable to recover.
const SEEDS: u32 = 8;

/// The number of seeds after the first that are tried, and the number of failures that are enough to choose from.
const MORE_SEEDS: u32 = 64;
const ENOUGH: usize = 8;

/// The number of events that may be replayed for one seed. After that the run is reported as it is.
const WORK_MAX: u64 = 3_000_000;

/// Duplications are removed one by one only within this many lines.
const SHORT: usize = 100;

/// Pairs of lines are removed only from a schedule of at most this many lines.
const PAIRS_WITHIN: usize = 40;

/// Runs a cluster's recovery, and returns the outcome and the number of events by then.
pub type Recover = Rc<dyn Fn(World) -> (Recovery, u64)>;

/// How a schedule is shrunk.
#[derive(Clone)]
pub struct Method {
    /// The recovery that has to fail, if that is the failure.
    pub recover: Recover,
    /// The number of other seeds with which that recovery is tried.
    pub seeds: u32,
    /// The number of the setup's first options that are never removed.
    pub fixed_options: usize,
    /// True if pairs of lines are removed too, once no single line can be. A similar message may then replace one that is
    /// gone.
    pub removes_pairs: bool,
}

/// The shortest run to a failure that was found.
pub struct ShrunkRun {
    /// Its setup, in which timers fire and messages arrive only by hand.
    pub setup: Setup,
    /// Its actions.
    pub acts: Vec<Action>,
    /// The recovery, if it failed.
    pub recovery: Option<Recovery>,
}

/// The shortest run with the same kind of failure, among this seed and some later ones, because trying more seeds helps
/// more than further shrinking. Returns `None` if no schedule reproduces the failure, which then depends on timing.
pub fn shortest(
    protocol: &'static dyn AnyProtocol,
    seed: u32,
    options: &SwarmOptions,
    failure: Failure,
) -> Option<ShrunkRun> {
    let fails_too = |other: &u32| {
        let found = || run(protocol, *other, options).found;
        *other == seed || found().is_some_and(|found| found.failure == failure)
    };
    let seeds = (seed..=seed.saturating_add(MORE_SEEDS)).filter(fails_too).take(ENOUGH);
    let ways = seeds.filter_map(|seed| shrink(&record(protocol, seed, options, failure), failure));
    ways.min_by_key(|short| short.acts.len())
}

/// Removes everything that a failure does not need. Returns `None` if the schedule does not reproduce the failure.
fn shrink(schedule: &Schedule, failure: Failure) -> Option<ShrunkRun> {
    let mut shrinker = Shrinker::new(schedule, failure)?;
    while shrinker.step() {}
    shrinker.run()
}

/// Shrinks a schedule a little at a time.
pub struct Shrinker {
    failure: Failure,
    method: Method,
    setup: Setup,
    /// The shortest schedule so far that ends in the failure.
    lines: Vec<Line>,
    /// The number of events replayed.
    work: u64,
    /// The size of the blocks that are left out in this round, and the end of the next one.
    block: (usize, usize),
    /// The numbers of lines and options when the round began.
    before: (usize, usize),
    /// The distance between the next two lines to remove together, and the position of the first.
    pair: (usize, usize),
}

impl Shrinker {
    /// Creates a shrinker, or returns `None` if the schedule does not reproduce the failure.
    pub fn new(schedule: &Schedule, failure: Failure) -> Option<Shrinker> {
        let setup = Setup { timers_manual: true, network_manual: true, ..schedule.setup.clone() };
        let method = Method {
            recover: Rc::new(recovered),
            seeds: SEEDS,
            fixed_options: 0,
            removes_pairs: false,
        };
        Shrinker::with_method(setup, &schedule.lines, failure, method)
    }

    /// The same with another method, and with timers and messages as manual as the setup has them.
    pub fn with_method(
        setup: Setup,
        lines: &[Line],
        failure: Failure,
        method: Method,
    ) -> Option<Shrinker> {
        let mut shrinker = Shrinker {
            failure,
            method,
            setup: setup.clone(),
            lines: Vec::new(),
            work: 0,
            block: (0, 0),
            before: (0, 0),
            pair: (0, 0),
        };
        shrinker.try_out(setup, lines).then_some(shrinker)
    }

    /// The shortest schedule so far.
    pub fn schedule(&self) -> Schedule {
        Schedule { setup: self.setup.clone(), lines: self.lines.clone() }
    }

    /// The numbers of lines and of options so far.
    pub fn weight(&self) -> (usize, usize) {
        (self.lines.len(), self.setup.options.len())
    }

    /// The number of events that were replayed.
    pub fn work(&self) -> u64 {
        self.work
    }

    /// Tries to remove one more block, working from the end to the start. Blocks shrink from half of all lines to single
    /// lines. Returns false once a whole round has removed nothing.
    pub fn step(&mut self) -> bool {
        match self.block {
            (0, _) => {
                let now = self.weight();
                if std::mem::replace(&mut self.before, now) == now {
                    return self.leave_out_pair();
                }
                self.pair = (0, 0);
                self.leave_out_options();
                self.leave_out_copies();
                self.block = (self.lines.len().div_ceil(2), self.lines.len());
            }
            (size, 0) => self.block = (size / 2, self.lines.len()),
            (size, end) => {
                let start = end.saturating_sub(size);
                self.try_out(
                    self.setup.clone(),
                    &[&self.lines[..start], &self.lines[end..]].concat(),
                );
                // Lines that were no longer possible have been removed too.
                self.block.1 = start.min(self.lines.len());
            }
        }
        true
    }

    /// The shortest run so far.
    pub fn run(&self) -> Option<ShrunkRun> {
        let replay = replay(&self.setup, &self.lines, |world| self.failure.is_in(world))?;
        let recovery = matches!(self.failure, Failure::Recovery(_))
            .then(|| (self.method.recover)(replay.world).0);
        Some(ShrunkRun { setup: self.setup.clone(), acts: replay.acts, recovery })
    }

    /// Adopts a schedule if it still ends in the failure.
    fn try_out(&mut self, setup: Setup, lines: &[Line]) -> bool {
        // Nothing depends on the seed until all faults are healed. The recovery may, and any seed that fails is good
        // enough.
        let others =
            if matches!(self.failure, Failure::Recovery(_)) { self.method.seeds } else { 0 };
        let mut seeds = (1..=others).chain([setup.seed]).rev();
        seeds.any(|seed| self.try_seed(Setup { seed, ..setup.clone() }, lines))
    }

    fn try_seed(&mut self, setup: Setup, lines: &[Line]) -> bool {
        self.try_lines(setup, lines, false)
    }

    fn try_lines(&mut self, setup: Setup, lines: &[Line], substitutes: bool) -> bool {
        if self.work > WORK_MAX {
            return false;
        }
        let replay = replay_with(&setup, lines, &|world| self.failure.is_in(world), substitutes);
        let Some(Replay { world, lines, .. }) = replay else { return false };
        let (fails, events) = self.fails(world);
        self.work += events;
        if fails {
            (self.setup, self.lines) = (setup, lines);
        }
        fails
    }

    /// Removes needless duplications. If only the copy arrives, the original could arrive instead, and removing blocks
    /// would not find that.
    fn leave_out_copies(&mut self) {
        for index in (0..self.lines.len().min(SHORT)).rev() {
            if let Some(lines) = without_copy(&self.lines, index) {
                self.try_out(self.setup.clone(), &lines);
            }
        }
    }

    /// Removes options. Each option left at its default saves one line, and often several fsyncs.
    fn leave_out_options(&mut self) {
        let lines = self.lines.clone();
        self.try_seed(Setup { seed: 1, ..self.setup.clone() }, &lines);
        for index in (self.method.fixed_options..self.setup.options.len()).rev() {
            let mut setup = self.setup.clone();
            setup.options.remove(index);
            let lines = self.lines.clone();
            self.try_out(setup, &lines);
        }
    }

    /// Tries to remove the next pair of lines, beginning with single lines and then with neighbors. Returns false if no pair
    /// is left.
    fn leave_out_pair(&mut self) -> bool {
        let ((distance, first), count) = (self.pair, self.lines.len());
        if !self.method.removes_pairs || count > PAIRS_WITHIN || distance >= count {
            return false;
        }
        let second = first + distance;
        self.pair = if second + 1 < count { (distance, first + 1) } else { (distance + 1, 0) };
        let rest = self.lines.iter().enumerate().filter(|(at, _)| ![first, second].contains(at));
        let lines: Vec<Line> = rest.map(|(_, line)| line.clone()).collect();
        self.try_lines(self.setup.clone(), &lines, true);
        true
    }

    /// Whether the run ends in the failure, and the number of events that it took to find out.
    fn fails(&self, world: World) -> (bool, u64) {
        match self.failure {
            Failure::Recovery(lack) => {
                let (recovery, steps) = (self.method.recover)(world);
                (recovery.missing == Some(lack), steps)
            }
            failure => (failure.has_happened(&world), world.steps()),
        }
    }
}

/// Runs the cluster's recovery from here, and returns the outcome and the number of events by then.
fn recovered(world: World) -> (Recovery, u64) {
    let witness = &mut |_: &World, _: Change<'_>| {};
    let mut trial = Trial::new(world, witness);
    let recovery = recover(&mut trial);
    (recovery, trial.world.steps())
}
