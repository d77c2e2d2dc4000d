//! Loads the exercise that an address names, together with the interpreter, and opens it.

use super::address::{Place, Shared, read_link};
use super::desk::Desk;
use super::draft::{last_opened, remember_opened};
use super::embedding::STILLS;
use super::exercise::ExercisePage;
use super::job::{Tests, load_runtime};
use crate::web::action::UiAction;
use crate::web::browser::lazy::lazy;
use crate::web::browser::{self, deployment, files, location, worker};
use crate::web::embed::mailbox;
use crate::web::lab::state::LabState;
use crate::web::player::address::unpack;
use crate::web::player::page::{Mode, Page};
use crate::web::player::player;
use crate::web::storage::LocalStorage;
use crate::web::widgets::loader::{OUTDATED, Show, loader};
use crate::web::widgets::shell::{failed, loading};
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::catalog::custom::is_custom;
use quorarium_core::catalog::find_protocol;
use quorarium_core::lesson::exercise::Exercise;
use quorarium_core::lesson::{DecodeError, Lesson};
use quorarium_core::link::{Link, Query, quotable};
use quorarium_core::session::typed_line::SEED;
use quorarium_core::site::chunks::include_parser;
use quorarium_core::tools::exercise::catalog::{EXERCISE_LESSONS, find_exercise_lesson};
use quorarium_engine::protocols::ProtocolEntry;
use quorarium_engine::translation::{in_english, lookup, tr};
use std::rc::Rc;
use yew::prelude::*;

const STYLE: &str = style_sheets!("editor.css", "write.css");

/// The entry points of this chunk.
#[derive(Clone, Copy)]
pub struct Code {
    pub page: fn(&Page, &str, &str) -> Html,
    /// Runs the tests in a worker.
    pub work: fn(),
}

lazy!(CODE: Code, write, STYLE, Code { page, work: worker::work::<Tests> });

fn page(page: &Page, name: &str, query: &str) -> Html {
    include_parser();
    let failed = |problem: &str, retry| {
        let links = [("#/write", tr!("Go to the exercises")), ("#/", tr!("Go to the start page"))];
        failed(tr!("Couldn't open this exercise"), problem, retry, &links)
    };
    let address = (page.clone(), name.to_string(), query.to_string());
    loader(page.visit, loading(tr!("Loading the exercise…")), failed, move || {
        download(address.clone())
    })
}

enum Found {
    Exercise(Box<Loaded>),
    /// A part of a lecturer's lesson that has no exercise, and so belongs on the lesson page.
    Ordinary(Place),
}

/// Everything that the address of an exercise refers to.
struct Loaded {
    place: Place,
    lesson: Rc<Lesson>,
    exercise: Exercise,
    shared: Option<Shared>,
    link: Link,
    /// What is wrong with the link.
    problems: Vec<String>,
}

/// The exercise at which the learner left off, or else the first one.
fn default_place() -> Option<Place> {
    let last = last_opened(&LocalStorage)
        .and_then(|name| Place::parse(&name, &mut Query::default()).ok()?);
    let exists = |place: &Place| {
        find_exercise_lesson(&place.lesson).is_some_and(|it| place.part < it.parts.len())
    };
    let first =
        || Some(Place { lesson: EXERCISE_LESSONS.first()?.id.to_string(), part: 0, file: None });
    last.filter(exists).or_else(first)
}

/// Returns `None` for a lecturer's lesson in another format. The lesson page opens those, or explains why it cannot.
async fn fetch_lesson(place: &Place) -> Result<Option<Lesson>, String> {
    let built_in = || find_exercise_lesson(&place.lesson).map(|it| deployment::content(&it.file()));
    let unknown =
        || tr!("There are no exercises named \"{name}\".", name = quotable(&place.lesson));
    let address = place.file.clone().or_else(built_in).ok_or_else(unknown)?;
    let failed = |why| tr!("Couldn't load {address}: {why}.", address = quotable(&address), why);
    match Lesson::from_bytes(&files::fetch(&address).await.map_err(failed)?) {
        Err(DecodeError::OtherVersion(_)) if place.file.is_some() => Ok(None),
        Err(DecodeError::OtherVersion(_)) => Err(lookup(OUTDATED).to_string()),
        decoded => decoded.map(Some).map_err(|it| it.to_string()),
    }
}

async fn load(name: &str, query: &str) -> Result<Found, String> {
    let mut query = Query::parse(query);
    let place = Place::parse(name, &mut query)?.or_else(default_place);
    let mut place = place.ok_or(tr!("This copy of Quorarium has no exercises."))?;
    let Some(lesson) = fetch_lesson(&place).await? else { return Ok(Found::Ordinary(place)) };
    place.lesson.clone_from(&lesson.id);
    let part = lesson.parts.get(place.part);
    if place.file.is_some() && part.is_some_and(|part| part.exercise().is_none()) {
        return Ok(Found::Ordinary(place));
    }
    let exercise = part.and_then(|part| part.exercise());
    let exercise =
        exercise.filter(|it| is_custom(&it.plan.search.protocol)).cloned().ok_or_else(|| {
            tr!(
                "\"{title}\" has no exercise in part {part}.",
                title = lesson.title,
                part = place.part.saturating_add(1)
            )
        })?;
    load_runtime(&exercise.plan.search.protocol).await?;
    let (packed, mut link, mut problems) = read_link(&query);
    let mut shared = None;
    if let Some(bytes) = packed {
        match unpack(&bytes).await {
            Ok(text) => shared = Some(Shared::read(&text)),
            Err(problem) => {
                problems.push(problem);
                link.step = None;
            }
        }
    }
    if shared.is_none() && query.get("s").is_some() {
        problems.push(
            tr!("Its code and its run could not be read, so the exercise opens without them.")
                .to_string(),
        );
    }
    Ok(Found::Exercise(Box::new(Loaded {
        place,
        lesson: Rc::new(lesson),
        exercise,
        shared,
        link,
        problems,
    })))
}

/// Creates the page's state and the lab's. Until code may run, the lab holds a cluster whose nodes do nothing.
fn open(
    Loaded { place, lesson, exercise, shared, link, mut problems }: Loaded,
) -> Result<(Desk, LabState), String> {
    let protocol = find_protocol(&exercise.plan.search.protocol).and_then(ProtocolEntry::protocol);
    let mut state =
        LabState::fresh(protocol.ok_or(tr!("Couldn't load the simulator."))?, SEED, &[])?;
    let mut desk = Desk::new(place, lesson, exercise);
    match shared {
        Some(shared) => desk.take_shared(shared, link.step),
        None => desk.runs.linked = link.step.map(|step| (String::new(), Some(step))),
    }
    desk.screen.is_task_expanded = desk.has_long_task() && desk.runs.linked.is_none();
    desk.open_unasked(&mut state);
    problems.push(state.sharing.notice.clone());
    state.notify(problems.join(" ").trim().to_string());
    link.view.into_iter().for_each(|view| state.apply(UiAction::View(view)));
    link.is_dark.into_iter().for_each(|is_dark| browser::set_theme(Some(is_dark)));
    Ok((desk, state))
}

async fn download((page, name, query): (Page, String, String)) -> Show {
    let found = load(&name, &query).await;
    if let Mode::Still(done) = &page.mode {
        done.emit(stills(found).await);
        return Box::new(|_| Ok(Html::default()));
    }
    Box::new(move |_| {
        let shown = found.and_then(|found| show(&page, &name, &query, found));
        shown.inspect_err(|problem| {
            if page.embedding().is_some() {
                mailbox::give_up(problem);
            }
        })
    })
}

/// Draws the first run of an exercise, if it may run without a click.
async fn stills(found: Result<Found, String>) -> Option<Stills> {
    let Ok(Found::Exercise(loaded)) = found else { return None };
    let draw = (STILLS.load)().await.ok()?.code;
    let (desk, state) = in_english(|| open(*loaded)).ok()?;
    desk.runs.opened.map(|_| draw(&state))
}

fn show(page: &Page, name: &str, query: &str, found: Found) -> Result<Html, String> {
    let (mut desk, state) = match found {
        Found::Exercise(loaded) => open(*loaded)?,
        Found::Ordinary(place) => {
            location::replace(&page.lesson_address(&place.source(), place.part));
            return Ok(loading(tr!("Loading the lesson…")));
        }
    };
    desk.is_embedded = page.embedding().is_some();
    gloo_utils::document().set_title(&format!("{} | Quorarium", desk.title()));
    if !desk.is_embedded {
        remember_opened(&LocalStorage, &desk.place);
        if name != desk.place.name() {
            let mut query = Query::parse(query);
            query.take(&|parameter| parameter.name() == "file");
            location::set_address(&desk.place.address_with(query), false);
        }
    }
    Ok(player(page, query, |remote, _| Box::new(ExercisePage::new(remote, desk, state))))
}
