//! Where an experiment runs: in a worker, which is this same program without a document. Where none starts, as in a page
//! that is opened from a disk, it runs in the page, with a pause after every run.

use crate::experiment::Experiment;
use crate::experiment::measurement::{Measurement, Results};
use crate::web::browser;
use crate::web::chunks::lacking_protocols;
use gloo_events::EventListener;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Date, Reflect, Uint8Array};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::Callback;

/// The milliseconds between two reports.
const REPORT_EVERY: f64 = 200.0;

/// What is to be run.
#[derive(Serialize, Deserialize)]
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
    /// The worker did not start, or broke down.
    Lost,
}

/// A job under way; dropping it stops it.
pub struct Running {
    worker: Option<(Worker, [EventListener; 2])>,
    /// A job in the page goes on for as long as this is there.
    _hear: Rc<Callback<Report>>,
}

impl Running {
    /// Starts a job in a worker; none if there can be no worker.
    pub fn in_worker(job: &Job, hear: Callback<Report>) -> Option<Running> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let script = browser::find("meta[name=worker]")?.get_attribute("content")?;
        let worker = Worker::new_with_options(&script, &options).ok()?;
        worker.post_message(&encoded(job)).ok()?;
        let listeners = ["message", "error"].map(|kind| {
            let hear = hear.clone();
            browser::on(&worker, kind, move |event| {
                let report = event.dyn_ref::<MessageEvent>().and_then(|it| decoded(&it.data()));
                hear.emit(report.unwrap_or(Report::Lost));
            })
        });
        Some(Running { worker: Some((worker, listeners)), _hear: Rc::new(hear) })
    }

    /// Starts it in the page.
    pub fn in_page(job: Job, hear: Callback<Report>) -> Running {
        let hear = Rc::new(hear);
        let listener = Rc::downgrade(&hear);
        yew::platform::spawn_local(async move {
            let tell = |report| listener.upgrade().map(|hear| hear.emit(report)).is_some();
            tell(measure(&job, &tell, true).await.unwrap_or_else(Report::Failed));
        });
        Running { worker: None, _hear: hear }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        if let Some((worker, _)) = &self.worker {
            worker.terminate();
        }
    }
}

/// In a worker: does the job that its script has left.
pub async fn work() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let tell = |report: Report| scope.post_message(&encoded(&report)).is_ok();
    tell(match Reflect::get(&scope, &"job".into()).ok().and_then(|it| decoded(&it)) {
        Some(job) => measure(&job, &tell, false).await.unwrap_or_else(Report::Failed),
        None => Report::Lost,
    });
}

/// Reads an experiment, once the code of its protocol is here.
pub async fn open(text: &str) -> Result<Experiment, String> {
    for entry in lacking_protocols(text) {
        let missing = format!(
            "The code of {} could not be fetched. Reload the page to try again.",
            entry.title
        );
        crate::render::stage::fetch(entry).await.map_err(|_| missing)?;
    }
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
                return Ok(Report::Lost);
            }
            told = Date::now();
        }
    }
    Ok(Report::Done(measurement.results(), measurement.csv()))
}

fn encoded(value: &impl Serialize) -> JsValue {
    Uint8Array::from(&*postcard::to_allocvec(value).unwrap_or_default()).into()
}

fn decoded<T: DeserializeOwned>(data: &JsValue) -> Option<T> {
    postcard::from_bytes(&Uint8Array::new(data).to_vec()).ok()
}
