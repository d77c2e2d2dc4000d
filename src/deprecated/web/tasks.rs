//! A lab's asynchronous work as a chain of tasks. The lab now leaves that work to the player.

use crate::web::browser::lazy::missing_protocols;
use crate::web::browser::{files, location};
use crate::web::lab::live::links::{self, Ready};
use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::branch_edits::UNDO_MS;
use crate::web::lab::state::sharing::{BrowserEffect, ScenarioText};
use crate::web::player::SAVE_INSTEAD;
use crate::web::player::address::{packed, read_file};
use gloo_timers::future::TimeoutFuture;
use quorarium_core::language::tr;
use quorarium_core::link::route::Route;
use quorarium_core::link::{Link, Query};
use std::pin::Pin;
use web_sys::File;

pub use links::text_of;

pub enum Task {
    /// A task in the text form that buttons use.
    Words(String),
    /// The URL changed. The fields are the new fragment and the setup of a new lab.
    Visit(String, String),
    /// A file was dropped on the page.
    Dropped(File),
    /// The position that the URL should point to has changed.
    MomentChanged,
    /// The reader has paused, so the URL should be updated unless this revision is out of date.
    MakeAddress(u64),
    /// Compressing the link for this revision succeeded or failed.
    Packed(u64, Result<Link, &'static str>),
    /// Loading a link's scenario succeeded or failed.
    Came(Link, Vec<String>, Result<ScenarioText, String>),
    /// The text of a file or a text passed to the lab, or the error from reading it.
    Read(Result<ScenarioText, String>),
    /// The time to undo the deletion of this branch has run out.
    Forget(String),
    /// The outcome of an action in a sheet.
    Done(&'static str),
    /// The search should process its next batch.
    GoOn,
    /// The code of the protocol with this display name failed to load.
    Failed(&'static str),
}

/// A future that resolves to the next task.
pub type Next = Pin<Box<dyn Future<Output = Task>>>;

fn then(next: impl Future<Output = Task> + 'static) -> Option<Next> {
    Some(Box::pin(next))
}

fn after(ms: u32, next: Task) -> Option<Next> {
    then(async move {
        TimeoutFuture::new(ms).await;
        next
    })
}

/// Runs a task and returns the next one, if any.
pub fn run(state: &mut LabState, task: Task) -> Option<Next> {
    let revision = state.sharing.address.revision;
    let effect = match task {
        Task::Words(words) => state.run_task(&words),
        Task::GoOn => state.sharing.search.go_on(&state.run),
        Task::Dropped(file) => return read(file),
        Task::Visit(fragment, set_up) => {
            let Route::Lab { protocol, query } = Route::parse(&fragment) else { return None };
            set_up.strip_prefix(&format!("cluster {protocol} "))?;
            return open_when(links::visit(state, &protocol, Query::parse(&query), &set_up)?);
        }
        Task::Came(link, problems, text) => {
            return open(
                state,
                Ready {
                    link: Some(link),
                    problems,
                    text,
                    stop: None,
                    what_if: None,
                    is_in_lab: false,
                },
            );
        }
        Task::Read(text) => {
            return open(
                state,
                Ready {
                    link: None,
                    problems: Vec::new(),
                    text,
                    stop: None,
                    what_if: None,
                    is_in_lab: false,
                },
            );
        }
        Task::MomentChanged => {
            return after(if state.wants_address() { 0 } else { 500 }, Task::MakeAddress(revision));
        }
        Task::MakeAddress(of) | Task::Packed(of, _) if of != revision => return None,
        Task::MakeAddress(_) => {
            let (link, text) = state.link();
            let Some(text) = text else { return run(state, Task::Packed(revision, Ok(link))) };
            return then(async move { Task::Packed(revision, packed(&text, link).await) });
        }
        Task::Packed(_, link) => {
            let entry =
                state.addressed(&location::page(), link).filter(|_| !state.sharing.is_embedded);
            entry.iter().for_each(|(is_new, fragment)| location::set_address(fragment, *is_new));
            state.sharing.address.is_awaited.then(|| state.copy_link())?
        }
        Task::Forget(name) => {
            state.sharing.branches.forget_deleted(&name);
            return None;
        }
        Task::Done(outcome) => {
            state.sharing.outcome = outcome.to_string();
            return None;
        }
        Task::Failed(title) => {
            return run(state, Task::Read(Err(tr!("Couldn't load {title}. Try again.", title))));
        }
    };
    match effect {
        BrowserEffect::Nothing => None,
        BrowserEffect::Copy(text) => {
            let copied = files::copy(&text);
            then(async {
                Task::Done(if copied.await {
                    tr!("Copied.")
                } else {
                    quorarium_core::language::lookup(SAVE_INSTEAD)
                })
            })
        }
        BrowserEffect::Save(name, text) => {
            files::save(&name, &text);
            None
        }
        BrowserEffect::Read => read(files::chosen()?),
        BrowserEffect::Forget => {
            after(UNDO_MS, Task::Forget(state.sharing.branches.deleted.clone()?))
        }
        BrowserEffect::GoOn => after(0, Task::GoOn),
    }
}

/// Opens a text, or first downloads the protocols that it uses.
fn open(state: &mut LabState, ready: Ready) -> Option<Next> {
    if ready.text.as_ref().is_ok_and(|text| !missing_protocols(text.words()).is_empty()) {
        return open_when(links::ready(ready.link, ready.problems, ready.text));
    }
    ready.open(state);
    None
}

fn open_when(ready: impl Future<Output = Ready> + 'static) -> Option<Next> {
    then(async {
        match ready.await {
            Ready { link: Some(link), problems, text, .. } => Task::Came(link, problems, text),
            Ready { text, .. } => Task::Read(text),
        }
    })
}

fn read(file: File) -> Option<Next> {
    then(async move {
        Task::Read(read_file(&file).await.map(|text| ScenarioText::File(file.name(), text)))
    })
}
