//! The search of "Can this happen?" as a worker's job.

use crate::web::browser::lazy::load_protocols;
use crate::web::browser::worker::{Job, News, Supervised, run_slices};
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::ask::commands;
use quorarium_core::tools::find_bug::inquiry::{Inquiry, Task};
use quorarium_core::tools::find_bug::reach::Report;
use quorarium_engine::translation::tr;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

impl Job for Task {
    const WORKER: &str = "ask";
    type Report = Report;

    async fn run(self, tell: &dyn Fn(Report) -> bool, pauses: bool) {
        let mut inquiry =
            match load_protocols(&self.query.scenario).await.and_then(|()| Inquiry::new(&self)) {
                Ok(inquiry) => inquiry,
                Err(reason) => {
                    tell(Report::failed(reason));
                    return;
                }
            };
        let slice = |is_due| {
            let is_done = inquiry.step().ending.is_some();
            let is_wanted = !(is_due || is_done) || tell(inquiry.report.clone());
            is_wanted && !is_done
        };
        run_slices(slice, pauses).await;
    }
}

/// A running search, and the reports that the lab has not read yet.
pub struct Searching {
    /// The number of the search.
    number: u32,
    job: Supervised<Task>,
    inbox: Rc<RefCell<Vec<News<Report>>>>,
}

impl Searching {
    pub fn warning(&self) -> Option<&'static str> {
        self.job.warning()
    }
}

/// Runs the panel's commands, and starts, follows or ends the job of the latest search.
pub fn update(
    LiveLab { state, handle, appearance, .. }: &mut LiveLab,
    searching: &mut Option<Searching>,
) {
    let mut reports = Vec::new();
    if let Some(Searching { job, inbox, .. }) = searching {
        reports.extend(inbox.take().into_iter().filter_map(|news| job.hear(news)));
        reports.extend(job.has_crashed.then(|| Report::failed(tr!("The search crashed.").into())));
    }
    if !state.ask.is_stale {
        reports.into_iter().for_each(|report| state.hear_report(report));
    }

    commands::update(state);
    appearance.base = state.answer_emphasis();

    let number = state.ask.count;
    let running = state.ask.search.as_ref().filter(|it| it.is_running);
    searching.take_if(|it| running.is_none() || it.number != number);

    if let Some(search) = running.filter(|_| searching.is_none()) {
        let inbox = Rc::<RefCell<Vec<_>>>::default();
        let outbox = Rc::clone(&inbox);
        let lab = handle.clone();
        let hear = Callback::from(move |news| {
            outbox.borrow_mut().push(news);
            lab.redraw();
        });
        let job = Supervised::start(search.task.clone(), hear);
        *searching = Some(Searching { number, job, inbox });
    }
}
