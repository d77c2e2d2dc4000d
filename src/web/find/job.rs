//! A search as a worker's job, and its progress as the page sees it.

use crate::web::browser::lazy::load_protocol;
use crate::web::browser::worker::{Hear, Job, News, Supervised, run_slices};
use js_sys::Date;
use quorarium_core::catalog::find_protocol;
use quorarium_core::tools::find_bug::Case;
use quorarium_core::tools::find_bug::search::{
    CounterexampleSearch, ExhaustiveSearch, Progress, sizes,
};
use quorarium_engine::protocol::erased::AnyProtocol;
use serde::{Deserialize, Serialize};

/// What is searched.
#[derive(Clone, Serialize, Deserialize)]
pub enum Search {
    /// A counterexample for a protocol with this rule turned off.
    Without(String, String),
    /// All states of a protocol, within the bounds at this index of [`sizes`].
    All(String, usize),
}

/// The progress, and the milliseconds that have passed.
pub type Report = (Progress, f64);

async fn load(protocol: &str) -> Option<&'static dyn AnyProtocol> {
    let entry = find_protocol(protocol)?;
    load_protocol(entry).await.ok()?;
    entry.protocol()
}

impl Search {
    /// A function that does a slice of the work.
    async fn begin(&self) -> Option<Box<dyn FnMut() -> Progress>> {
        Some(match self {
            Search::Without(protocol, rule) => {
                let mut search =
                    CounterexampleSearch::new(Case::named(load(protocol).await?, rule)?);
                Box::new(move || search.step().clone())
            }
            Search::All(protocol, size) => {
                let protocol = load(protocol).await?;
                let mut search = ExhaustiveSearch::new(protocol, *sizes(protocol).get(*size)?)?;
                Box::new(move || search.step().clone())
            }
        })
    }
}

impl Job for Search {
    const WORKER: &str = "find";
    type Report = Option<Report>;

    async fn run(self, tell: &dyn Fn(Option<Report>) -> bool, pauses: bool) {
        let Some(mut step) = self.begin().await else {
            tell(None);
            return;
        };
        let (began, mut had_found) = (Date::now(), false);
        let slice = |is_due| {
            let progress = step();
            let (is_done, has_found) = (progress.is_done, progress.scenario.is_some());
            let is_news = is_done || std::mem::replace(&mut had_found, has_found) != has_found;
            !(is_due || is_news) || (tell(Some((progress, Date::now() - began))) && !is_done)
        };
        run_slices(slice, pauses).await;
    }
}

/// A search as the page knows it.
pub struct Searching {
    job: Supervised<Search>,
    /// The last report.
    report: Report,
}

impl Searching {
    pub fn start(search: Search, hear: Hear<Search>) -> Searching {
        Searching { job: Supervised::start(search, hear), report: (Progress::NOT_BEGUN, 0.0) }
    }

    pub fn hear(&mut self, news: News<Option<Report>>) {
        // An empty report means that the search could not begin.
        let news = if matches!(news, News::Report(None)) { News::Failed } else { news };
        let Some(report) = self.job.hear(news).flatten() else { return };

        if report.0.is_done {
            self.job.stop();
        }
        self.report = report;
    }

    pub fn stop(&mut self) {
        self.job.stop();
    }

    pub fn is_running(&self) -> bool {
        self.job.is_running()
    }

    pub fn has_crashed(&self) -> bool {
        self.job.has_crashed
    }

    pub fn warning(&self) -> Option<&'static str> {
        self.job.warning()
    }

    pub(crate) fn can_retry(&self) -> bool {
        self.has_crashed() || self.warning().is_some()
    }

    pub fn progress(&self) -> &Progress {
        &self.report.0
    }

    pub fn milliseconds(&self) -> f64 {
        self.report.1
    }
}
