//! A search as a worker's job, and its progress as the page sees it.

use crate::catalog::find_protocol;
use crate::find::Case;
use crate::find::search::{CounterexampleSearch, ExhaustiveSearch, Progress, sizes};
use crate::protocol::erased::AnyProtocol;
use crate::web::browser::lazy::load_protocol;
use crate::web::browser::worker::{Hear, Job, Running};
use gloo_timers::future::TimeoutFuture;
use js_sys::Date;
use serde::{Deserialize, Serialize};

/// The milliseconds between two reports, and between two pauses in the page.
const REPORT_EVERY: f64 = 100.0;
const PAUSE_EVERY: f64 = 10.0;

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
        let began = Date::now();
        let (mut told, mut paused, mut had_found) = (0.0, began, false);
        loop {
            let (progress, now) = (step(), Date::now());
            let (is_done, has_found) = (progress.is_done, progress.scenario.is_some());
            if is_done || has_found != had_found || now - told >= REPORT_EVERY {
                (told, had_found) = (now, has_found);
                if !tell(Some((progress, now - began))) || is_done {
                    return;
                }
            }
            if pauses && now - paused >= PAUSE_EVERY {
                TimeoutFuture::new(0).await;
                paused = Date::now();
            }
        }
    }
}

/// A search as the page knows it.
pub struct Searching {
    search: Search,
    hear: Hear<Search>,
    running: Option<Running<Search>>,
    /// The last report; none before the first.
    report: Option<Report>,
    has_tried_page: bool,
    /// True if the search crashed.
    pub broke_down: bool,
}

impl Searching {
    pub fn start(search: Search, hear: Hear<Search>) -> Searching {
        let running = Some(Running::start(search.clone(), hear.clone(), true));
        Searching { search, hear, running, report: None, has_tried_page: false, broke_down: false }
    }

    pub fn hear(&mut self, report: Option<Report>) {
        match report {
            _ if self.running.is_none() => {}
            Some(report) => {
                self.running.take_if(|_| report.0.is_done);
                self.report = Some(report);
            }
            // A search that crashed a running worker is not retried in the page.
            None if self.report.is_none() && !self.has_tried_page => {
                (self.running, self.has_tried_page) =
                    (Some(Running::start(self.search.clone(), self.hear.clone(), false)), true);
            }
            None => (self.running, self.broke_down) = (None, true),
        }
    }

    pub fn stop(&mut self) {
        self.running = None;
    }

    pub fn is_running(&self) -> bool {
        self.running.is_some()
    }

    pub fn progress(&self) -> &Progress {
        static NOT_BEGUN: Progress = Progress::NOT_BEGUN;
        self.report.as_ref().map_or(&NOT_BEGUN, |(progress, _)| progress)
    }

    pub fn milliseconds(&self) -> f64 {
        self.report.as_ref().map_or(0.0, |(_, it)| *it)
    }
}
