//! Searches the descriptions of the current branch's events. The descriptions are generated in batches.

use super::BrowserEffect;
use crate::web::lab::state::run::LabRun;

/// The maximum number of steps to search.
pub const SEARCHED_MAX: u64 = 2_000;

/// The batch size, which is small enough to keep the page responsive.
const SEARCHED_AT_ONCE: u64 = 250;

#[derive(Default)]
pub struct Search {
    /// The text that is searched for.
    pub query: String,
    /// The steps and descriptions generated so far.
    pub lines: Vec<(u64, String)>,
    /// Whether all the descriptions to search have been generated.
    pub is_whole: bool,
    branch: String,
    last_step: u64,
}

impl Search {
    /// Starts a search for a new query.
    pub fn find(&mut self, run: &LabRun, query: &str) -> BrowserEffect {
        self.query = query.to_string();
        self.go_on(run)
    }

    /// Discards the descriptions, because the branches have changed.
    pub fn forget(&mut self) {
        *self = Search { query: std::mem::take(&mut self.query), ..Search::default() };
    }

    /// Generates the next batch of descriptions, unless the query is empty.
    pub fn go_on(&mut self, run: &LabRun) -> BrowserEffect {
        if self.query.is_empty() {
            return BrowserEffect::Nothing;
        }
        let (session, branch) = (run.session(), run.shown.branch());
        let last_step = session.last_step();
        if self.branch != branch || self.last_step > last_step {
            self.forget();
            self.branch = branch.to_string();
        }
        self.last_step = last_step;
        let from = self.lines.last().map_or(1, |(step, _)| step + 1);
        let to = last_step.min(SEARCHED_MAX).min(from + SEARCHED_AT_ONCE - 1);
        if from <= to {
            let lines = session.tell(from, to).into_iter();
            self.lines.extend(lines.map(|line| (line.event.step, line.says)));
        }
        self.is_whole = to >= last_step.min(SEARCHED_MAX);
        if self.is_whole { BrowserEffect::Nothing } else { BrowserEffect::GoOn }
    }
}
