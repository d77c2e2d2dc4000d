//! Runs long jobs in a web worker, which is this same program without a document. If no worker can start, for example on a
//! page opened from disk, the job runs on the main thread and yields regularly.

use crate::web::browser;
use gloo_events::EventListener;
use js_sys::{Reflect, Uint8Array};
use serde::{Serialize, de::DeserializeOwned};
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
