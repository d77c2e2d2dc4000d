//! The results of one press of Test, as the worker reports them, including any longer searches that follow.

use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::report::{Layer, LayerReport, Report, Verdict};
use quorarium_core::tools::exercise::search::SearchPlan;
use std::rc::Rc;

/// How many schedules that failed before are replayed first, besides the exercise's own.
const EARLIER_MAX: usize = 8;

pub struct Results {
    /// The code that was tested.
    pub source: Rc<str>,
    pub report: Report,
    /// The pass that a longer search adds to.
    before: Option<Report>,
}

impl Results {
    /// The layers before the worker has reported. `earlier` is the number of schedules to replay.
    pub fn begin(source: Rc<str>, plan: &Plan, earlier: usize) -> Results {
        let sizes = [
            (Layer::Earlier, earlier as u64),
            (Layer::Rules, plan.rules.len() as u64),
            (Layer::Stories, plan.stories.len() as u64),
            (Layer::Search, plan.search.events),
        ];
        let waiting =
            |(layer, total)| LayerReport { layer, done: 0, total, verdict: Verdict::Waiting };
        let layers = sizes.into_iter().filter(|(_, total)| *total > 0).map(waiting).collect();
        let mut results =
            Results { source, report: Report { layers, ..Report::default() }, before: None };
        results.mark_current(Verdict::Running);
        results
    }

    /// Continues a search that found nothing, until it has tried at least twice as many events. Returns the plan and the first
    /// seed of the additional search.
    pub fn extend(&mut self, plan: &Plan) -> (Plan, u32) {
        let events = self.report.tried.events.max(plan.search.events);
        self.before = Some(self.report.clone());
        if let Some(search) = self.report.layers.last_mut() {
            (search.total, search.verdict) = (search.done + events, Verdict::Running);
        }
        let search = SearchPlan { events, ..plan.search.clone() };
        (Plan { rules: Vec::new(), stories: Vec::new(), search }, self.report.tried.next_seed)
    }

    /// True if the code has passed a search, which could go on.
    pub(crate) fn can_extend(&self) -> bool {
        self.report.has_passed() && self.report.layers.iter().any(|it| it.layer == Layer::Search)
    }

    /// True if the code has passed, and a longer search has found nothing so far.
    pub fn has_passed(&self) -> bool {
        self.report.has_passed() || (self.before.is_some() && !self.has_failed())
    }

    /// True if the rules and stories have passed. Only the search can still fail, and it rarely does.
    pub(crate) fn has_passed_scripts(&self) -> bool {
        let scripts = || self.report.layers.iter().filter(|it| it.layer != Layer::Search);
        scripts().any(|it| it.layer != Layer::Earlier)
            && scripts().all(|it| it.verdict == Verdict::Passed)
    }

    /// True if the tests have found a failure, which they may still be making shorter.
    pub fn has_failed(&self) -> bool {
        self.report.failure().is_some() || self.report.tried.is_shrinking
    }

    pub fn hear(&mut self, mut report: Report) {
        if let (Some(before), Some(search)) = (&self.before, report.layers.last_mut()) {
            search.done += before.tried.events;
            search.total += before.tried.events;
            report.tried.events += before.tried.events;
            report.tried.runs += before.tried.runs;
            report.tried.next_seed = report.tried.next_seed.max(before.tried.next_seed);
            let others = before.layers.iter().filter(|it| it.layer != Layer::Search);
            report.layers.splice(0..0, others.cloned());
        }
        self.report = report;
        if self.current().is_some_and(|layer| layer.verdict == Verdict::Waiting) {
            self.mark_current(Verdict::Running);
        }
    }

    /// Ends the tests early, for a reason that proves nothing about the code.
    pub(crate) fn give_up(&mut self, why: &str) {
        self.mark_current(Verdict::Unfinished(why.to_string()));
    }

    /// Ends the tests at the learner's request. Stopping a longer search leaves the pass in place.
    pub fn stop(&mut self, why: &str) {
        match self.has_passed() {
            true => self.mark_current(Verdict::Passed),
            false => self.give_up(why),
        }
    }

    fn current(&mut self) -> Option<&mut LayerReport> {
        self.report.layers.iter_mut().find(|layer| layer.verdict != Verdict::Passed)
    }

    fn mark_current(&mut self, verdict: Verdict) {
        if let Some(layer) = self.current().filter(|it| !matches!(it.verdict, Verdict::Failed(_))) {
            layer.verdict = verdict;
        }
    }
}

/// Puts a schedule first in the list of those that have failed.
pub fn remember(earlier: &mut Vec<String>, schedule: &str) {
    earlier.retain(|known| known != schedule);
    earlier.insert(0, schedule.to_string());
    earlier.truncate(EARLIER_MAX);
}
