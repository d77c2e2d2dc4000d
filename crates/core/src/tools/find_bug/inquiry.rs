//! Finds the Yes if there is one, in three stages.
//!
//! 1. The normal run and random runs find most answers, however long they are.
//! 2. A search of all schedules within the bounds finds the rare ones, and shortens the others.
//! 3. Further searches widen the bounds while that is cheap.
//!
//! Every limit counts steps or states, so the answer does not depend on the machine.

use super::random_runs::RandomRuns;
use super::reach::bounds::Stated;
use super::reach::{Bounds, Ending, Query, Reach, Report};
use super::search::LIMITS;
use crate::scenario::condition::Condition;
use crate::session::Session;
use quorarium_engine::model_checker::{Limits, Threads};
use serde::{Deserialize, Serialize};

/// The work that random runs get, which is about 100,000 steps for a simple condition.
const RANDOM_WORK: u64 = 500_000;

/// The slices that all optional searches get together, which is about 75,000 states.
const SPARE_SLICES: u32 = 300;

/// Setting up a search counts as this many slices.
const SETUP_SLICES: u32 = 50;

/// The highest effort of a task.
pub(crate) const EFFORT_MAX: u8 = 3;

/// What to look for, and how hard.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Task {
    /// The conditions, and the bounds of the first search.
    pub query: Query,
    pub stated: Stated,
    /// The names of the nodes that no random run restarts.
    pub down: Vec<String>,
    /// Each level above 0 allows four times as many random runs.
    pub effort: u8,
    /// True if clients may send the commands that a condition names. They may not for a question
    /// about an existing entry or value, which a second one just like it would not answer.
    pub sends_named: bool,
}

/// One search of all schedules within some bounds.
struct Round {
    reach: Reach,
    /// The index of each of its conditions in the task.
    goals: Vec<usize>,
    /// If the round is optional, the ending that the earlier work has earned.
    fallback: Option<Ending>,
}

pub struct Inquiry {
    session: Session,
    conditions: Vec<Condition>,
    stated: Stated,
    runs: RandomRuns,
    random_work: u64,
    round: Option<Round>,
    spare_slices: u32,
    pub limits: Limits,
    pub threads: Option<Threads>,
    pub report: Report,
}

impl Inquiry {
    pub fn new(task: &Task) -> Result<Inquiry, String> {
        let (session, conditions) = task.query.open()?;
        let mut runs = RandomRuns::new(&session, &conditions, task.stated, task.sends_named);
        runs.down = task.down.iter().filter_map(|it| session.world().cluster().node(it)).collect();

        // A broken assumption makes a violation likely, but it may take a long and rare run.
        let effort = task.effort.min(EFFORT_MAX) + u8::from(!session.world().is_sound());
        let bounds = task.query.bounds;
        Ok(Inquiry {
            report: Report { schedules: runs.schedules.clone(), bounds, ..Report::default() },
            session,
            conditions,
            stated: task.stated,
            runs,
            random_work: RANDOM_WORK << (2 * effort),
            round: None,
            spare_slices: SPARE_SLICES,
            limits: LIMITS,
            threads: None,
        })
    }

    /// Plays one random run, or searches for a few milliseconds.
    pub fn step(&mut self) -> &Report {
        if self.report.ending.is_some() {
            return &self.report;
        }

        let ending = match self.round.take() {
            Some(round) => self.search(round),
            None => self.play(),
        };
        if let Some(ending) = ending {
            self.finish(ending);
        }
        &self.report
    }

    fn play(&mut self) -> Option<Ending> {
        if self.runs.work < self.random_work && self.runs.play() {
            self.report.runs = self.runs.count();
            self.report.schedules.clone_from(&self.runs.schedules);
            return None;
        }
        if self.conditions.iter().any(|it| self.session.reads_history(it)) {
            return Some(Ending::OnlyRandom);
        }

        let all = (0..self.conditions.len()).collect();
        let bounds = self.report.bounds;
        if !self.open().is_empty() {
            return self.begin(all, bounds, None);
        }

        // Only shorter runs are left to find.
        match self.report.schedules.iter().flatten().map(|it| it.steps).max() {
            None | Some(0) => Some(Ending::Found),
            Some(longest) => {
                let steps = longest.min(bounds.steps.into()) as u8;
                self.begin(all, Bounds { steps, ..bounds }, Some(Ending::Found))
            }
        }
    }

    /// The indexes of the conditions that have no schedule.
    fn open(&self) -> Vec<usize> {
        (0..self.conditions.len()).filter(|it| self.report.schedules[*it].is_none()).collect()
    }

    fn begin(
        &mut self,
        goals: Vec<usize>,
        bounds: Bounds,
        fallback: Option<Ending>,
    ) -> Option<Ending> {
        let conditions = goals.iter().map(|it| self.conditions[*it].clone()).collect();
        let mut reach = match Reach::of(&self.session, conditions, bounds) {
            Ok(reach) => reach,
            Err(reason) => return fallback.or(Some(Ending::Failed(reason))),
        };

        reach.limits = Limits { depth: reach.limits.depth, ..self.limits };
        self.threads.iter().for_each(|threads| reach.use_threads(*threads));
        self.round = Some(Round { reach, goals, fallback });
        None
    }

    fn search(&mut self, mut round: Round) -> Option<Ending> {
        let earlier_states = self.report.states - round.reach.report.states;
        let report = round.reach.step();
        self.report.states = earlier_states + report.states;
        self.report.depth = self.report.depth.max(report.depth);
        self.spare_slices = self.spare_slices.saturating_sub(1);

        for (goal, found) in round.goals.iter().zip(&report.schedules) {
            let known = &mut self.report.schedules[*goal];
            if let Some(found) = found
                .as_ref()
                .filter(|it| known.as_ref().is_none_or(|known| it.steps <= known.steps))
            {
                *known = Some(found.clone());
            }
        }

        let is_answered = self.open().is_empty();
        match report.ending.clone() {
            Some(ending @ (Ending::Steps | Ending::Exhausted)) if !is_answered => {
                self.report.bounds = report.bounds;
                self.widen(ending)
            }
            Some(Ending::Found) => {
                if round.fallback != Some(Ending::Found) {
                    self.report.bounds = report.bounds;
                }
                Some(Ending::Found)
            }
            Some(ending) => round.fallback.or(Some(ending)),
            None if self.spare_slices == 0 && is_answered => Some(Ending::Found),
            None if self.spare_slices == 0 && round.fallback.is_some() => round.fallback,
            None => {
                self.round = Some(round);
                None
            }
        }
    }

    /// Begins a search with wider bounds, unless the last one was expensive or all bounds are stated.
    fn widen(&mut self, ending: Ending) -> Option<Ending> {
        let wider = self.report.bounds.deeper(ending == Ending::Exhausted).with(self.stated);
        self.spare_slices = self.spare_slices.saturating_sub(SETUP_SLICES);

        if wider == self.report.bounds || self.spare_slices == 0 {
            return Some(ending);
        }
        self.begin(self.open(), wider, Some(ending))
    }

    fn finish(&mut self, ending: Ending) {
        let open = self.open();
        let nearest = |goal| open.contains(&goal).then(|| self.runs.nearest(goal)).flatten();

        self.report.nearest = (0..self.conditions.len()).map(nearest).collect();
        self.report.ending = Some(if open.is_empty() { Ending::Found } else { ending });
    }
}
