//! Runs long jobs in a web worker, which is this same program without a document. If no worker can start, for example on a
//! page opened from disk, the job runs on the main thread and yields regularly.

use crate::web::browser;
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Date, Reflect, Uint8Array};
use serde::{Serialize, de::DeserializeOwned};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::Callback;

/// A job that reports its progress.
pub trait Job: Serialize + DeserializeOwned + 'static {
    /// The worker's name, which tells the worker which chunk to fetch.
    const WORKER: &str;

    /// A progress report.
    type Report: Serialize + DeserializeOwned + 'static;

    /// Runs the job until it finishes or `tell` returns false. If `pauses` is set, the job is on the main thread and must
    /// yield regularly.
    async fn run(self, tell: &dyn Fn(Self::Report) -> bool, pauses: bool);
}

/// Receives each report, or `None` if the worker failed to start or crashed.
pub type Hear<J> = Callback<Option<<J as Job>::Report>>;

/// A running job. Dropping it cancels the job.
pub struct Running<J: Job> {
    worker: Option<(Worker, [EventListener; 2])>,
    /// A job on the main thread holds only a weak reference to this callback, and stops once it is dropped.
    _hear: Rc<Hear<J>>,
}

impl<J: Job> Running<J> {
    /// Starts a job in a worker if `tries_worker` is set and a worker can be created, and otherwise on the main thread.
    pub fn start(job: J, hear: Hear<J>, tries_worker: bool) -> Running<J> {
        let worker = tries_worker.then(|| Self::in_worker(&job, &hear)).flatten();
        let hear = Rc::new(hear);
        if worker.is_none() {
            let listener = Rc::downgrade(&hear);
            yew::platform::spawn_local(async move {
                job.run(
                    &|report| listener.upgrade().map(|hear| hear.emit(Some(report))).is_some(),
                    true,
                )
                .await;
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
        let listeners = ["message", "error"].map(|kind| {
            let hear = hear.clone();
            browser::on(&worker, kind, move |event| {
                hear.emit(event.dyn_ref::<MessageEvent>().and_then(|it| decoded(&it.data())))
            })
        });
        Some((worker, listeners))
    }
}

impl<J: Job> Drop for Running<J> {
    fn drop(&mut self) {
        if let Some((worker, _)) = &self.worker {
            worker.terminate();
        }
    }
}

/// Ends a worker that has stopped reporting, as one does while a learner's code is stuck inside a built-in function. Dropping
/// this value stops watching.
pub struct Watchdog {
    _listener: EventListener,
    _interval: Interval,
}

const SILENT_SECONDS_MAX: u32 = 5;

impl Watchdog {
    fn new(worker: &Worker, on_silence: Callback<()>) -> Watchdog {
        // Counting ticks, not time, avoids a false alarm after the page itself was blocked or asleep.
        let ticks = Rc::new(Cell::new(None));
        let heard = ticks.clone();
        let _listener = browser::on(worker, "message", move |_| heard.set(Some(0)));
        let worker = worker.clone();
        let _interval = Interval::new(1000, move || {
            ticks.set(ticks.get().map(|ticks| ticks + 1));
            // The first tick can come right after a report.
            if ticks.get() > Some(SILENT_SECONDS_MAX) {
                ticks.set(None);
                worker.terminate();
                on_silence.emit(());
            }
        });
        Watchdog { _listener, _interval }
    }
}

/// A job that is tried once more on the main thread if its worker cannot start.
pub struct Supervised<J: Job> {
    /// What is needed for that second try, until there is no reason for one.
    retry: Option<(J, Hear<J>)>,
    running: Option<Running<J>>,
    pub has_crashed: bool,
}

impl<J: Job + Clone> Supervised<J> {
    pub fn start(job: J, hear: Hear<J>) -> Supervised<J> {
        let running = Some(Running::start(job.clone(), hear.clone(), true));
        Supervised { retry: Some((job, hear)), running, has_crashed: false }
    }

    /// Passes on a report unless the job has been stopped. `None` means that the job failed. A job that has already
    /// reported is not tried again, because it would crash the page too.
    pub fn hear<R>(&mut self, report: Option<R>) -> Option<R> {
        self.running.as_ref()?;
        let retry = self.retry.take();
        if report.is_none() {
            self.running = retry.map(|(job, hear)| Running::start(job, hear, false));
            self.has_crashed = self.running.is_none();
        }
        report
    }

    /// Ends the worker and calls `on_silence` if it sends no report for five seconds. The count starts at the first report, because
    /// a download can take longer, so the job must report once before it runs code that can hang. Drop the result when the job is
    /// done. A job on the main thread cannot be watched.
    pub fn watch(&self, on_silence: Callback<()>) -> Option<Watchdog> {
        let (worker, _) = self.running.as_ref()?.worker.as_ref()?;
        Some(Watchdog::new(worker, on_silence))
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
    Uint8Array::from(&*postcard::to_allocvec(value).unwrap_or_default()).into()
}

fn decoded<T: DeserializeOwned>(data: &JsValue) -> Option<T> {
    postcard::from_bytes(&Uint8Array::new(data).to_vec()).ok()
}
