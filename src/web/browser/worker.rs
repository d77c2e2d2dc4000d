//! Runs long jobs in a web worker, which is this same program without a document. If no worker can start, for example on a
//! page opened from disk, the job runs on the main thread and yields regularly.
//!
//! After 15 seconds without a report or a download, a visible page offers Retry, but the worker keeps running, because it may only be
//! slow. Once a learner's code is running, 5 seconds of silence end the worker.

mod watchdog;

use crate::web::browser;
use gloo_events::EventListener;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Date, Reflect, Uint8Array};
use quorarium_engine::translation::tr;
use serde::{Serialize, de::DeserializeOwned};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use watchdog::Watchdog;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::Callback;

/// The seconds without a report or downloaded data after which a worker counts as silent.
const PATIENCE_SECONDS: u32 = 15;

/// A job that reports its progress.
pub trait Job: Serialize + DeserializeOwned + 'static {
    /// The worker's name, which tells the worker which chunk to fetch.
    const WORKER: &str;

    /// The seconds after a report at which the worker counts as silent.
    const SECONDS_BETWEEN_REPORTS: u32 = PATIENCE_SECONDS;

    /// A progress report.
    type Report: Serialize + DeserializeOwned + 'static;

    /// Runs the job until it finishes or `tell` returns false. If `pauses` is set, the job is on the main thread and must
    /// yield regularly.
    async fn run(self, tell: &dyn Fn(Self::Report) -> bool, pauses: bool);
}

/// What the page learns about a job. The owner passes it to [`Supervised::hear`].
pub enum News<R> {
    Report(R),
    /// The worker has sent nothing for a while. It keeps running, because it may only be slow.
    Silent,
    /// The worker failed to start, or crashed.
    Failed,
}

/// Receives the news of a job.
pub type Hear<J> = Callback<News<<J as Job>::Report>>;

/// A running job. Dropping it cancels the job.
struct Running<J: Job> {
    worker: Option<(Worker, [EventListener; 2])>,
    /// A job on the main thread holds only a weak reference to this callback, and stops once it is dropped.
    _hear: Rc<Hear<J>>,
}

impl<J: Job> Running<J> {
    /// Starts a job in a worker if `tries_worker` is set and a worker can be created, and otherwise on the main thread.
    fn start(job: J, hear: Hear<J>, tries_worker: bool) -> Running<J> {
        let worker = tries_worker.then(|| Self::in_worker(&job, &hear)).flatten();
        let hear = Rc::new(hear);
        if worker.is_none() {
            let listener = Rc::downgrade(&hear);
            yew::platform::spawn_local(async move {
                let tell =
                    |it| listener.upgrade().map(|hear| hear.emit(News::Report(it))).is_some();
                job.run(&tell, true).await;
            });
        }
        Running { worker, _hear: hear }
    }

    fn in_worker(job: &J, hear: &Hear<J>) -> Option<(Worker, [EventListener; 2])> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        options.set_name(J::WORKER);
        let script = browser::find("meta[name=worker]")?.get_attribute("content")?;
        let worker = Worker::new_with_options(&script, &options).ok()?;
        worker.post_message(&encoded(job)).ok()?;

        let on_error = hear.clone();
        let errors = browser::on(&worker, "error", move |_| on_error.emit(News::Failed));
        let messages = Self::watch(&worker, hear.clone());
        Some((worker, [errors, messages]))
    }

    /// Passes on a worker's reports and its silences, until the listener is dropped.
    fn watch(worker: &Worker, hear: Hear<J>) -> EventListener {
        let on_silence = hear.clone();
        let watchdog = Watchdog::new(PATIENCE_SECONDS, move || on_silence.emit(News::Silent));

        browser::on(worker, "message", move |event| {
            let data = event.unchecked_ref::<MessageEvent>().data();
            // The worker's script sends an empty message whenever a download makes progress.
            if data.is_null() {
                return watchdog.restart(PATIENCE_SECONDS);
            }

            watchdog.restart(J::SECONDS_BETWEEN_REPORTS);
            hear.emit(decoded(&data).map_or(News::Failed, News::Report));
        })
    }
}

impl<J: Job> Drop for Running<J> {
    fn drop(&mut self) {
        if let Some((worker, _)) = &self.worker {
            worker.terminate();
        }
    }
}

/// A job that is tried once more on the main thread if its worker cannot start.
pub struct Supervised<J: Job> {
    /// What is needed for that second try, until there is no reason for one.
    retry: Option<(J, Hear<J>)>,
    running: Option<Running<J>>,
    is_silent: bool,
    pub has_crashed: bool,
}

impl<J: Job + Clone> Supervised<J> {
    pub fn start(job: J, hear: Hear<J>) -> Supervised<J> {
        let running = Some(Running::start(job.clone(), hear.clone(), true));
        Supervised { retry: Some((job, hear)), running, is_silent: false, has_crashed: false }
    }

    /// Records the news, and returns its report unless the job has been stopped. A job that fails
    /// after it has reported is not tried again, because it would crash the page too.
    pub fn hear<R>(&mut self, news: News<R>) -> Option<R> {
        self.running.as_ref()?;
        self.is_silent = matches!(news, News::Silent);

        match news {
            News::Report(report) => {
                self.retry = None;
                return Some(report);
            }
            News::Failed => {
                self.running =
                    self.retry.take().map(|(job, hear)| Running::start(job, hear, false));
                self.has_crashed = self.running.is_none();
            }
            News::Silent => {}
        }
        None
    }

    /// The message to show next to Retry while the worker is silent.
    pub fn warning(&self) -> Option<&'static str> {
        if !(self.is_silent && self.is_running()) {
            return None;
        }
        Some(tr!(
            "The background task is not responding. It may be slow or stuck. Keep waiting, or retry."
        ))
    }

    /// True if the worker has reported, and then gone silent.
    pub(crate) fn is_silent_after_report(&self) -> bool {
        self.is_silent && self.retry.is_none()
    }

    pub fn stop(&mut self) {
        self.running = None;
    }

    pub fn is_running(&self) -> bool {
        self.running.is_some()
    }
}

/// The milliseconds between two reports, and between two pauses on the main thread.
const REPORT_EVERY: f64 = 100.0;
const PAUSE_EVERY: f64 = 10.0;

/// Calls `slice` until it returns false, and tells it whenever a progress report is due. If `pauses` is set, this yields to
/// the browser regularly.
pub async fn run_slices(mut slice: impl FnMut(bool) -> bool, pauses: bool) {
    let (mut told, mut paused) = (0.0, Date::now());
    loop {
        let now = Date::now();
        let is_due = now - told >= REPORT_EVERY;
        told = if is_due { now } else { told };
        if !slice(is_due) {
            return;
        }
        if pauses && now - paused >= PAUSE_EVERY {
            TimeoutFuture::new(0).await;
            paused = Date::now();
        }
    }
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

/// The current worker's name. Call this only inside a worker.
pub fn name() -> String {
    scope().name()
}

/// Runs the job that the worker's script stored in the global scope. Call this only inside a worker.
pub fn work<J: Job>() {
    let Some(job) = Reflect::get(&scope(), &"job".into()).ok().and_then(|it| decoded::<J>(&it))
    else {
        wasm_bindgen::throw_str("the worker could not decode its job")
    };
    yew::platform::spawn_local(async {
        job.run(&|report| scope().post_message(&encoded(&report)).is_ok(), false).await
    });
}

fn encoded(value: &impl Serialize) -> JsValue {
    Uint8Array::from(&*postcard::to_vec(value).unwrap_or_default()).into()
}

fn decoded<T: DeserializeOwned>(data: &JsValue) -> Option<T> {
    postcard::from_bytes(&Uint8Array::new(data).to_vec()).ok()
}
