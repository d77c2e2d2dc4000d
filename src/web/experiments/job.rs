//! An experiment as the job of a worker.

use crate::web::browser::lazy::load_protocols;
use crate::web::browser::worker;
use gloo_timers::future::TimeoutFuture;
use js_sys::Date;
use quorarium_core::tools::experiment::Experiment;
use quorarium_core::tools::experiment::measurement::{Measurement, Results};
use serde::{Deserialize, Serialize};

/// The milliseconds between two reports.
const REPORT_EVERY: f64 = 200.0;

/// What is to be run.
#[derive(Clone, Serialize, Deserialize)]
pub struct Job {
    pub text: String,
    /// True if the reader knows that it takes long.
    pub may_take_long: bool,
}

/// News of a job; all but the first kind end it.
#[derive(Serialize, Deserialize)]
pub enum Report {
    Progress(Results),
    /// The results, and every run as CSV.
    Done(Results, String),
    /// It would take this long.
    TakesLong(String),
    Failed(String),
}

impl worker::Job for Job {
    const WORKER: &str = "experiments";
    type Report = Report;

    async fn run(self, tell: &dyn Fn(Report) -> bool, pauses: bool) {
        tell(measure(&self, tell, pauses).await.unwrap_or_else(Report::Failed));
    }
}

/// Reads an experiment, once the code of its protocol is here.
pub async fn open(text: &str) -> Result<Experiment, String> {
    load_protocols(text).await?;
    Experiment::open(text).map_err(|error| error.sentence())
}

/// Runs a job for as long as somebody hears of its progress; the last report.
async fn measure(job: &Job, tell: &dyn Fn(Report) -> bool, pauses: bool) -> Result<Report, String> {
    let experiment = open(&job.text).await?;
    let mut measurement = Measurement::new(&experiment);
    tell(Report::Progress(Results::default()));
    let began = Date::now();
    let mut told = began;
    while !measurement.is_done() {
        if pauses {
            TimeoutFuture::new(0).await;
        }
        measurement.step().map_err(|error| error.sentence())?;
        let now = Date::now();
        if !job.may_take_long
            && let Some(warning) = measurement.warning(now - began)
        {
            return Ok(Report::TakesLong(warning));
        }
        if now - told >= REPORT_EVERY {
            if !tell(Report::Progress(measurement.results())) {
                // The job was canceled, so the last report has no reader.
                break;
            }
            told = Date::now();
        }
    }
    Ok(Report::Done(measurement.results(), measurement.csv()))
}
