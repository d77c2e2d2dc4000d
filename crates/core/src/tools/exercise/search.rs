//! The third layer of an exercise's tests: a random search for a run in which the learner's code fails.
//!
//! A step of that code costs about forty steps of a built-in protocol, so runs are short and aim at what breaks consensus
//! (`untimed`), and half of them can start from logs that already differ (`disks`), a few of which are longer than a batch.
//! A failing run is shrunk, and a few more runs then look for a simpler one. All budgets are counted in events, so a search
//! gives the same result on every machine.

mod clients;
mod disks;
mod healing;
mod odds;
mod report;
mod run;
mod start;
mod timed;
mod untimed;

use super::failed::Failed;
use crate::catalog::find_protocol;
use crate::catalog::own_node::{self, NodeCode};
use crate::session::random::Random;
use disks::Disks;
use healing::{Demand, Healing};
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::swarm::shrink::{Method, Shrinker};
pub(super) use report::LIVENESS;
use run::{Counterexample, Progress, Run};
use serde::{Deserialize, Serialize};
use start::Start;
use std::rc::Rc;

/// The built-in protocol whose runs supply disks with different logs.
const OUR_RAFT: &str = "raft";

/// The number of events in one [`Search::step`].
const SLICE: u64 = 40;

/// One in this many runs ends with a liveness check, which costs about as much as the run itself.
const CHECK_EVERY: u32 = 5;

/// One in this many runs starts from long logs. Repairing them could outlast a liveness check, so these runs never have one.
const LONG_EVERY: u32 = 3 * CHECK_EVERY;

/// The factors by which such logs are stretched, with their weights. Each is just above a common batch size, and a long log
/// makes every step slower.
const STRETCHES: [(usize, u32); 6] = [(3, 3), (9, 8), (17, 4), (33, 2), (65, 1), (130, 1)];

/// The work that may go into a shorter failure, in events.
const SHRINKING_MAX: u64 = 12_000;

/// The same while the failure is too long to read, and a run without a clock could still be much shorter.
const RESCUING_MAX: u64 = 36_000;

/// The same once the failure is readable, and has the smallest cluster and empty disks.
const POLISHING_MAX: u64 = 3_000;

/// This many replayed events count as one, because the answers to most of them are cached.
const REPLAYS_PER_EVENT: u64 = 4;

/// The most steps that a learner should have to read.
const READABLE: u64 = 25;

/// A failure with at most this many steps is not worth more runs.
const SHORT_ENOUGH: u64 = 12;

/// What a search may try.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchPlan {
    /// The protocol's name in scenarios: `custom-raft` or `custom`.
    pub protocol: String,
    /// The sizes of the clusters. The first is the most common.
    pub sizes: Vec<u8>,
    /// The faults that the code has to tolerate.
    pub faults: Vec<FaultKind>,
    /// True if clients send requests. Otherwise the cluster only has to elect a leader.
    pub requests: bool,
    /// The number of events after which the search ends.
    pub events: u64,
    /// Further setup lines, such as `set check-disks on`.
    #[serde(default)]
    pub setup: Vec<String>,
}

impl SearchPlan {
    fn allows(&self, fault: FaultKind) -> bool {
        self.faults.contains(&fault)
    }

    fn has_different_logs(&self) -> bool {
        self.allows(FaultKind::DifferentLogs) && self.protocol == own_node::RAFT
    }

    /// Downloads the built-in Raft, if the search needs it and the page has not loaded it yet.
    pub async fn load(&self) -> Result<(), String> {
        match find_protocol(OUR_RAFT).filter(|_| self.has_different_logs()) {
            Some(raft) => raft.fetch().await.map_err(|_| NOT_LOADED.to_string()),
            None => Ok(()),
        }
    }
}

const NOT_LOADED: &str =
    "Couldn't load the built-in Raft, which this test needs. Try again, or reload the page.";

/// A kind of fault that a search may inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    /// Messages are lost.
    Loss,
    /// Messages arrive late and out of order, and timers fire early.
    Delay,
    /// Messages arrive twice.
    Duplicate,
    /// The network is partitioned.
    Partition,
    /// Nodes crash, and restart from their disks.
    Crash,
    /// Nodes start from disks whose logs differ. This applies only to `custom-raft`.
    DifferentLogs,
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tried {
    /// The number of events that were searched, without those of shrinking.
    pub events: u64,
    /// The number of runs.
    pub runs: u32,
    /// The seed with which a longer search continues.
    pub next_seed: u32,
    /// True if a failure was found, and the search is now making it shorter.
    pub is_shrinking: bool,
}

enum Stage {
    /// The next run has yet to begin.
    Between,
    Running(Box<Run>),
    Shrinking(Box<Counterexample>, Box<Shrinker>),
    Over,
}

/// A search in progress.
pub struct Search {
    plan: SearchPlan,
    code: NodeCode,
    stage: Stage,
    tried: Tried,
    /// The simplest failure so far, and what its run starts with.
    best: Option<(Failed, Start)>,
    /// The work since the first failure, in replayed events.
    shrinking: u64,
    error: Option<String>,
}

impl Search {
    /// Prepares a search whose runs have consecutive seeds. In the page, [`SearchPlan::load`] has to finish first.
    pub fn new(plan: &SearchPlan, code: &NodeCode, first_seed: u32) -> Search {
        Search {
            plan: plan.clone(),
            code: code.clone(),
            stage: Stage::Between,
            tried: Tried { next_seed: first_seed, ..Tried::default() },
            best: None,
            shrinking: 0,
            error: None,
        }
    }

    /// Searches or shrinks for a few milliseconds. Returns false once the search is over.
    pub fn step(&mut self) -> bool {
        self.stage = match std::mem::replace(&mut self.stage, Stage::Over) {
            Stage::Between => self.begin_run().unwrap_or_else(|error| {
                self.error = Some(error);
                Stage::Over
            }),
            Stage::Running(run) => self.play(*run),
            Stage::Shrinking(found, shrinker) => self.shrink(found, shrinker),
            Stage::Over => Stage::Over,
        };
        if self.code.unrepeatable().is_some() {
            self.stage = Stage::Over;
        }
        !matches!(self.stage, Stage::Over)
    }

    /// How far the search has come.
    pub fn tried(&self) -> Tried {
        let is_shrinking = self.best.is_some() && !matches!(self.stage, Stage::Over);
        Tried { is_shrinking, ..self.tried }
    }

    /// The simplest failure so far.
    pub fn failure(&self) -> Option<Failed> {
        self.best.as_ref().map(|(failed, _)| failed.clone())
    }

    /// The reason why the search could not run, such as a mistake in its plan. Such a search has not passed.
    pub fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    fn begin_run(&mut self) -> Result<Stage, String> {
        let is_over = match &self.best {
            None => self.tried.events >= self.plan.events,
            Some((failed, start)) => {
                let is_simple = failed.steps <= SHORT_ENOUGH && *start == self.plain_start()?;
                is_simple || !self.may_shrink()
            }
        };
        if is_over {
            return Ok(Stage::Over);
        }
        let seed = self.tried.next_seed;
        let mut random = Random::new(seed);
        let start = self.draw_start(seed, &mut random)?;
        let mut setup = start.setup(&self.plan, &self.code)?;
        setup.seed = seed;
        let is_checked = self.best.is_none() && seed % CHECK_EVERY == 1;
        let demand = Demand::of(&self.plan).filter(|_| is_checked);
        self.tried.next_seed = seed.wrapping_add(1);
        self.tried.runs += u32::from(self.best.is_none());
        let is_timed = start.is_timed;
        let mut run = Run::new(&self.plan, start, setup, demand, random)?;
        // A timed run hardly shrinks, because its heartbeats cannot be removed, so it has to be short from the start.
        if let Some((failed, _)) = self.best.as_ref().filter(|_| is_timed) {
            run.limit(failed.steps.max(READABLE) + 10);
        }
        Ok(Stage::Running(Box::new(run)))
    }

    /// The smallest cluster, with empty disks.
    fn plain_start(&self) -> Result<Start, String> {
        let size = self.plan.sizes.iter().min();
        let size = *size.ok_or("The search has no cluster size. Add one, as in `sizes = [3]`.")?;
        Ok(Start {
            size,
            disks: Vec::new(),
            stretch: 1,
            is_timed: !self.plan.allows(FaultKind::Delay),
        })
    }

    fn draw_start(&self, seed: u32, random: &mut Random) -> Result<Start, String> {
        let mut start = self.plain_start()?;
        let is_long = self.plan.has_different_logs()
            && seed.is_multiple_of(LONG_EVERY)
            && self.best.as_ref().is_none_or(|(_, best)| best.stretch > 1);
        let may_have_disks = match &self.best {
            _ if is_long => true,
            None => {
                let weights = [4].into_iter().chain(std::iter::repeat(1));
                let sizes = self.plan.sizes.iter().copied().zip(weights);
                start.size = random.weighted(sizes).unwrap_or(start.size);
                true
            }
            Some((failed, best)) => failed.steps > READABLE || best.size > start.size,
        };
        if may_have_disks && self.plan.has_different_logs() && (is_long || random.chance(50)) {
            let raft =
                find_protocol(OUR_RAFT).and_then(|raft| raft.protocol()).ok_or(NOT_LOADED)?;
            let disks = Disks::draw(raft, start.size, random);
            if is_long {
                start.stretch = random.weighted(STRETCHES).unwrap_or(1).min(disks.stretch_max());
            }
            start.disks = disks.lines(start.stretch);
        }
        Ok(start)
    }

    fn play(&mut self, run: Run) -> Stage {
        let (progress, events) = run.play(SLICE);
        // A run in which nothing can happen must use up the budget too.
        let events = events.max(1);
        match self.best {
            None => self.tried.events += events,
            Some(_) => self.shrinking += events * REPLAYS_PER_EVENT,
        }
        match progress {
            Progress::Running(run) => Stage::Running(run),
            Progress::Passed => Stage::Between,
            Progress::Failed(found) => {
                if self.best.is_none() {
                    self.offer(&found);
                }
                self.begin_shrinking(*found)
            }
        }
    }

    /// Begins with the simplest start from which the same schedule still fails.
    fn begin_shrinking(&mut self, found: Counterexample) -> Stage {
        let demand = Demand::of(&self.plan).unwrap_or(Demand::Answer);
        let recover = Rc::new(move |world| {
            let (recovery, end) = Healing::run(world, demand, false);
            (recovery, end.steps())
        });
        let mut candidates = Vec::new();
        if let Ok(plain) = self.plain_start() {
            if matches!(found.failure, Failure::Recovery(_)) {
                candidates.extend(self.restarted(
                    &found,
                    Start { is_timed: true, ..plain.clone() },
                    0,
                ));
            }
            if plain != found.start {
                candidates.extend(self.restarted(&found, plain, found.schedule.lines.len()));
            }
        }
        for found in candidates.into_iter().chain([found]) {
            let method = Method {
                recover: recover.clone(),
                seeds: 0,
                fixed_options: found.fixed_options,
                removes_pairs: !found.start.is_timed
                    && !matches!(found.failure, Failure::Recovery(_)),
            };
            let (setup, lines) = (found.schedule.setup.clone(), &found.schedule.lines);
            if let Some(shrinker) = Shrinker::with_method(setup, lines, found.failure, method) {
                self.shrinking += shrinker.work();
                return Stage::Shrinking(Box::new(found), Box::new(shrinker));
            }
        }
        Stage::Between
    }

    /// The first lines of a counterexample, from another start.
    fn restarted(
        &self,
        found: &Counterexample,
        start: Start,
        lines: usize,
    ) -> Option<Counterexample> {
        let mut other = found.clone();
        other.schedule.setup = start.setup(&self.plan, &self.code).ok()?;
        other.schedule.lines.truncate(lines);
        Some(Counterexample { fixed_options: other.schedule.setup.options.len(), start, ..other })
    }

    fn shrink(&mut self, found: Box<Counterexample>, mut shrinker: Box<Shrinker>) -> Stage {
        let (before, mut can_continue) = (shrinker.work(), true);
        while can_continue && shrinker.work() < before + SLICE * REPLAYS_PER_EVENT {
            can_continue = shrinker.step();
        }
        self.shrinking += shrinker.work() - before;
        if can_continue && self.may_shrink() {
            return Stage::Shrinking(found, shrinker);
        }
        self.offer(&Counterexample { schedule: shrinker.schedule(), ..*found });
        // Most steps of a liveness failure are those of the check, so another run would not be much shorter.
        if matches!(found.failure, Failure::Recovery(_)) { Stage::Over } else { Stage::Between }
    }

    fn may_shrink(&self) -> bool {
        let most = match &self.best {
            Some((failed, start))
                if failed.steps > READABLE && !start.is_timed && failed.property != LIVENESS =>
            {
                RESCUING_MAX
            }
            Some((failed, start))
                if failed.steps <= READABLE && self.plain_start().as_ref() == Ok(start) =>
            {
                POLISHING_MAX
            }
            _ => SHRINKING_MAX,
        };
        self.shrinking < most * REPLAYS_PER_EVENT
    }

    /// Keeps a failure if it is simpler than the best one: first readable, then with few nodes and short logs, then short.
    fn offer(&mut self, found: &Counterexample) {
        let Some(failed) = report::describe(&self.plan, found) else { return };
        let rank = |failed: &Failed, start: &Start| {
            let length = match found.failure {
                Failure::Recovery(_) => failed.scenario.lines().count() as u64,
                _ => failed.steps,
            };
            (length.max(READABLE), start.size, start.stretch, !start.disks.is_empty(), length)
        };
        let is_simpler =
            |(best, start): &(Failed, Start)| rank(&failed, &found.start) <= rank(best, start);
        // After a timeout on the wall clock, a run no longer shows what the code does.
        if self.code.unrepeatable().is_none() && self.best.as_ref().is_none_or(is_simpler) {
            self.best = Some((failed, found.start.clone()));
        }
    }
}
