//! Starts and stops the tests, and acts on their verdict.

use super::commands::Event;
use super::desk::Desk;
use super::job::{Progress, Tests};
use super::results::{Results, remember};
use crate::web::browser::files;
use crate::web::browser::worker::{News, Supervised};
use crate::web::lab::state::LabState;
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::lesson::exercise::solution_file;
use quorarium_core::tools::exercise::failed::Failed;
use quorarium_core::tools::exercise::report::{Layer, Verdict};
use quorarium_engine::translation::tr;
use std::rc::Rc;
use yew::Callback;

/// The seed of every first search, so that the same code always gets the same verdict.
const FIRST_SEED: u32 = 1;

#[derive(Default)]
pub struct Testing {
    pub results: Option<Results>,
    /// False if the tested code is not the learner's own, so that a pass does not count.
    pub is_own: bool,
    job: Option<Supervised<Tests>>,
    /// Counts the jobs, so that a late report of an earlier one is ignored.
    number: u32,
    /// The schedules that have failed, the latest first.
    earlier: Vec<String>,
}

impl Testing {
    pub fn is_running(&self) -> bool {
        self.job.is_some()
    }

    pub fn warning(&self) -> Option<&'static str> {
        self.job.as_ref()?.warning()
    }

    fn start(&mut self, tests: Tests, events: &Callback<Event>) {
        (self.job, self.number) = (None, self.number + 1);
        let number = self.number;
        let job = Supervised::start(tests, events.reform(move |it| Event::Report(number, it)));
        self.job = Some(job);
    }

    pub fn stop(&mut self) {
        if let (Some(_), Some(results)) = (self.job.take(), &mut self.results) {
            results.stop(tr!("you stopped the tests."));
        }
    }

    fn give_up(&mut self, why: &str) {
        if let (Some(_), Some(results)) = (self.job.take(), &mut self.results) {
            results.give_up(why);
        }
    }

    /// Records a report. Returns true if it is the last one.
    fn hear(&mut self, number: u32, news: News<Progress>) -> bool {
        let job = self.job.as_mut().filter(|_| number == self.number);
        let (Some(job), Some(results)) = (job, &mut self.results) else { return false };
        match job.hear(news) {
            Some(Progress::Running(report)) => results.hear(report),
            Some(Progress::Finished(report)) => {
                results.hear(report);
                self.job = None;
                return true;
            }
            Some(Progress::Broken(why)) => self.give_up(&why),
            None if job.has_crashed => self.give_up(tr!("the tests crashed. Try again.")),
            // Only ending the worker stops a learner's code inside a built-in function.
            None if job.is_silent_after_report() => self.give_up(tr!(
                "the tests did not respond for 5 seconds. Check for a loop around a slow built-in function."
            )),
            Some(Progress::Started) | None => {}
        }
        false
    }
}

impl Desk {
    pub fn test(&mut self) {
        if self.compile_shown().is_none() {
            return;
        }
        let (source, Desk { exercise, testing, .. }) = (self.code(), &mut *self);
        let mut earlier = testing.earlier.clone();
        // The exercise's `run` is no test, because it may show a fault that even the solution does not tolerate.
        if !exercise.failing.is_empty() && !earlier.contains(&exercise.failing) {
            earlier.push(exercise.failing.clone());
        }
        testing.results = Some(Results::begin(source.clone(), &exercise.plan, earlier.len()));
        let plan = exercise.plan.clone();
        self.testing.is_own = source == *self.draft.text();
        let tests = Tests { source: source.to_string(), plan, earlier, first_seed: FIRST_SEED };
        self.testing.start(tests, &self.events);
        self.screen.scroll = Some(".verdicts");
    }

    pub(crate) fn search_longer(&mut self) {
        let Some(results) = self.testing.results.as_mut().filter(|it| it.can_extend()) else {
            return;
        };
        let (plan, first_seed) = results.extend(&self.exercise.plan);
        let source = results.source.to_string();
        self.testing.start(Tests { source, plan, earlier: Vec::new(), first_seed }, &self.events);
    }

    pub(crate) fn take_report(&mut self, state: &mut LabState, number: u32, news: News<Progress>) {
        let is_last = self.testing.hear(number, news);
        // The lab must not go on showing a violation that has been fixed.
        if self.has_passed_first_layer() && self.failure().is_none() && self.is_lab_outdated() {
            self.replay(state);
            self.runs.keeps_editor_still = true;
        }
        if !is_last {
            return;
        }
        if let Some((_, failed)) = self.failure() {
            let first = self.testing.results.as_ref().and_then(|it| it.report.layers.first());
            // A schedule that failed in the replay is already on the list.
            if !first.is_some_and(|it| it.layer == Layer::Earlier && it.verdict != Verdict::Passed)
            {
                remember(&mut self.testing.earlier, &failed.scenario);
            }
            self.show_failure(state);
        } else if let Some(solution) = self.solution() {
            self.draft.pass();
            self.screen.scroll = Some(".passed");
            if self.is_embedded {
                super::embedding::report_pass(self, solution);
            }
        }
    }

    /// True if the code in the editor is the code that has passed.
    pub(crate) fn has_code_passed(&self) -> bool {
        self.testing.results.as_ref().is_some_and(|it| it.has_passed() && it.source == self.code())
    }

    /// True if the code in the editor has passed the first layer, which replays the runs that failed before.
    fn has_passed_first_layer(&self) -> bool {
        let results = self.testing.results.as_ref().filter(|it| it.source == self.code());
        results
            .and_then(|it| it.report.layers.first())
            .is_some_and(|it| it.verdict == Verdict::Passed)
    }

    /// The failure that the results show, and the code that it happened with.
    pub fn failure(&self) -> Option<(Rc<str>, Failed)> {
        match &self.testing.results {
            Some(results) => Some((results.source.clone(), results.report.failure()?.clone())),
            None => self.runs.first_failure.clone(),
        }
    }

    pub(crate) fn show_failure(&mut self, state: &mut LabState) {
        let Some((source, failed)) = self.failure() else { return };
        if let Ok(code) = NodeCode::compile(&source) {
            // Edited code is replayed on the whole scenario, because it may need more steps than the shortened run has.
            if self.open(state, &code, failed.run()).is_some()
                && let Some(opened) = &mut self.runs.opened
            {
                opened.schedule = failed.scenario;
            }
            self.screen.show_lab();
        }
    }

    /// The text of the solution file, if the learner's code has passed.
    fn solution(&self) -> Option<String> {
        let results =
            self.testing.results.as_ref().filter(|it| it.has_passed() && self.testing.is_own)?;
        Some(solution_file(&self.lesson.id, self.place.part, &results.source))
    }

    pub(crate) fn save_solution(&self) {
        let name = format!("{}-{}.js", self.lesson.id, self.place.part + 1);
        self.solution().iter().for_each(|text| files::save(&name, text));
    }
}
