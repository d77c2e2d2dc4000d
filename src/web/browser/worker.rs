//! Where long work runs: in a worker, which is this same program without a document. Where none starts, as in a page that is
//! opened from a disk, it runs in the page, with pauses.

use crate::web::browser;
use gloo_events::EventListener;
use js_sys::{Reflect, Uint8Array};
use serde::{Serialize, de::DeserializeOwned};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::Callback;

/// Work that reports as it goes.
pub trait Job: Serialize + DeserializeOwned + 'static {
    /// The name of its worker, by which that knows which chunk to fetch.
    const WORKER: &str;

    /// News of it.
    type Report: Serialize + DeserializeOwned + 'static;

    /// Does the work for as long as `tell` says that somebody listens. In the page it has to pause now and then.
    async fn run(self, tell: &dyn Fn(Self::Report) -> bool, pauses: bool);
}

/// Hears a report; or none, if the worker did not start or broke down.
pub type Hear<J> = Callback<Option<<J as Job>::Report>>;

/// A job under way; dropping it stops it.
pub struct Running<J: Job> {
    worker: Option<(Worker, [EventListener; 2])>,
    /// A job in the page goes on for as long as this is there.
    _hear: Rc<Hear<J>>,
}

impl<J: Job> Running<J> {
    /// Starts a job: in a worker if that is to be tried and there can be one, otherwise in the page.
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

/// In a worker: its name.
pub fn name() -> String {
    scope().name()
}

/// In a worker: does the job that its script has left.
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
