//! The lists of lessons: the built-in course, a third-party course, and a path through either.

use super::ending::ending;
use super::paths::{self, is_done};
use super::storage;
use crate::web::browser;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::{lookup, tr};
use quorarium_core::lesson::course::{ABOUT, COURSE, CoursePart, Listed, Outline, lessons};
use quorarium_core::lesson::path::{LearningPath, minutes};
use quorarium_core::lesson::progress::Progress;
use quorarium_core::link::lesson_source::{LessonSource, along};
use quorarium_core::reference_pages::{REFERENCE, REFERENCE_PAGES, ReferencePage};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Stands for the built-in course where any of its lessons will do.
pub(super) const OURS: LessonSource = LessonSource::Ours(String::new());

/// Draws the link to the reader's next lesson.
pub fn continue_link() -> Html {
    let progress = storage::load_progress();
    let all: Vec<Listed> = lessons().map(|it| it.listed("")).collect();
    match start(&OURS, &all, &progress) {
        Some((address, says)) => html! { <a class="btn lg" href={address}>{ says }</a> },
        None => html! { <a class="btn lg" href="#/learn">{ tr!("All lessons") }</a> },
    }
}

/// The address and the label of the link to the first of these lessons that the reader has not completed.
fn start(course: &LessonSource, all: &[Listed], progress: &Progress) -> Option<(String, String)> {
    let next = present(all, progress)?;
    let says = match all.iter().all(|it| progress.count(&it.id) == 0) {
        true => tr!("Start lesson 1 of {all}", all = all.len()),
        false => tr!("Continue: {title}", title = lookup(&next.title)),
    };
    Some((address(course, next, progress), says))
}

/// Returns the CSS class, icon and screen reader text for a lesson's progress.
pub(super) fn sign(
    lesson: &Listed,
    progress: &Progress,
    present: Option<&Listed>,
) -> (&'static str, Html, &'static str) {
    match (is_done(lesson, progress), present.is_some_and(|it| it.id == lesson.id)) {
        (true, _) => ("done", icon(icon::TICK), tr!(", done")),
        (false, true) => ("now", Html::default(), tr!(", next")),
        (false, false) => ("", Html::default(), ""),
    }
}

/// The first lesson that the reader has not completed.
pub(super) fn present<'a>(all: &'a [Listed], progress: &Progress) -> Option<&'a Listed> {
    all.iter().find(|lesson| !is_done(lesson, progress))
}

/// The URL of a lesson's first incomplete part. Part 1 gets the lesson's own URL, so that review questions come first.
pub(super) fn address(course: &LessonSource, lesson: &Listed, progress: &Progress) -> String {
    let part = (0..lesson.parts).find(|part| !progress.has(&lesson.id, *part));
    match (part, course.sibling(&lesson.id)) {
        (Some(part @ 1..), Some(source)) => source.address(part),
        _ => course.in_course(Some(&lesson.id)),
    }
}

/// The built-in lessons with their descriptions.
fn described() -> Vec<Listed> {
    lessons().zip(ABOUT).map(|(entry, about)| entry.listed(about)).collect()
}

/// Draws each lesson as a numbered item of a list. The links follow `path`, if there is one.
fn items(
    course: &LessonSource,
    all: &[Listed],
    path: Option<&str>,
    progress: &Progress,
) -> Vec<Html> {
    let present = present(all, progress);
    let item = |(number, lesson): (usize, &Listed)| {
        let (class, dot, says) = sign(lesson, progress, present);
        let count = progress.count(&lesson.id).min(lesson.parts);
        let (title, about, lang) = match course {
            LessonSource::Ours(_) => {
                (lookup(&lesson.title), with_code(lookup(&lesson.about)), None)
            }
            _ => (&*lesson.title, html! { &lesson.about }, Some(lesson.lang.clone())),
        };
        html! {
            <li {class}>
                <span class="dot">{ dot }</span>
                <div>
                    <a class="name" href={along(address(course, lesson, progress), path)} lang={lang.clone()}>
                        { format!("{number}. {title}") }<span class="sr">{ says }</span>
                    </a>
                    <p {lang}>{ about }</p>
                    <p class="dim">
                        { tr!("{minutes} minutes, {count} of {parts} parts completed", minutes = lesson.minutes, count, parts = lesson.parts) }
                    </p>
                </div>
            </li>
        }
    };
    (1..).zip(all).map(item).collect()
}

/// Draws the links to some reference pages.
fn summaries<'a>(pages: impl Iterator<Item = &'a ReferencePage>) -> Html {
    let links: Vec<Html> = pages
        .map(|it| html! { <a class="btn" href={it.address()}>{ lookup(it.title) }</a> })
        .collect();
    html! {
        if !links.is_empty() {
            <section aria-labelledby="reference">
                <h2 id="reference">{ lookup(REFERENCE) }</h2>
                <div class="reference-links">{ for links }</div>
            </section>
        }
    }
}

fn path_cards(course: &LessonSource, all: &[LearningPath], progress: &Progress) -> Html {
    html! {
        if !all.is_empty() {
            <section aria-labelledby="paths">
                <h2 id="paths">{ tr!("Paths through the course") }</h2>
                { paths::cards(course, all, progress, true) }
            </section>
        }
    }
}

/// The page of all lessons.
#[function_component]
pub fn List() -> Html {
    let progress = use_state(storage::load_progress);
    let said = use_state(|| "");
    let take = {
        let (progress, said) = (progress.clone(), said.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let field =
                browser::find("#code").and_then(|it| it.dyn_into::<HtmlInputElement>().ok());
            let code = field.map(|field| field.value()).unwrap_or_default();
            match code.parse::<Progress>() {
                Ok(other) => {
                    storage::save_progress(&other);
                    progress.set(storage::load_progress());
                    said.set(tr!("Progress imported."));
                }
                Err(problem) => said.set(problem),
            }
        })
    };
    let all = described();
    let mut items = items(&OURS, &all, None, &progress).into_iter();
    let part = |part: &CoursePart| {
        html! {
            <section aria-label={lookup(part.title)}>
                <h2>{ lookup(part.title) }<span class="dim">{ lookup(part.says) }</span></h2>
                <ol class="lessons">{ for items.by_ref().take(part.lessons.len()) }</ol>
            </section>
        }
    };
    html! {
        <div class="home learnlist">
            <div>
                <h1>{ tr!("Lessons") }</h1>
                <p class="mid">
                    { tr!("Each lesson runs a live cluster next to its text. You predict what the nodes will do, and then run the cluster to find out. You can start with any lesson.") }
                    // index.html has this link only if the static pages are next to it.
                    if browser::find("link[rel=index]").is_some() {
                        { " " }<a class="web" href="./learn/">{ tr!("Read or print the lessons as plain pages") }</a>
                    }
                </p>
                <p class="length">{ paths::length(all.len(), minutes(&all)) }</p>
            </div>
            { path_cards(&OURS, &LearningPath::built_in(), &progress) }
            { summaries(REFERENCE_PAGES.iter()) }
            { for COURSE.iter().map(part) }
            <section aria-labelledby="progress">
                <h2 id="progress">{ tr!("Your progress") }</h2>
                <p class="mid">{ tr!("Your progress is stored only in this browser. To continue in another browser, copy this code.") }</p>
                <label class="coderow">
                    <span>{ tr!("Your progress code") }</span>
                    <input class="field mono" readonly=true value={progress.to_string()} />
                </label>
                <form class="coderow" onsubmit={take}>
                    <label for="code">{ tr!("Code from another browser") }</label>
                    <input id="code" class="field mono" placeholder="1~quorums.1.2" />
                    <button type="submit" class="btn">{ tr!("Import progress") }</button>
                    <span role="status" class="mid">{ *said }</span>
                </form>
            </section>
        </div>
    }
}

/// Draws a built-in lesson's description, in which backticks enclose code.
fn with_code(text: &str) -> Html {
    let piece = |(place, piece): (usize, &str)| match place % 2 {
        0 => html! { piece },
        _ => html! { <code class="mono">{ piece }</code> },
    };
    text.split('`').enumerate().map(piece).collect()
}

/// Draws the lesson list of a third-party course.
pub fn outline(course: &LessonSource, outline: &Outline, paths: &[LearningPath]) -> Html {
    let (progress, all) = (storage::load_progress(), &outline.lessons);
    html! {
        <div class="home learnlist">
            <div>
                <h1 lang={all.first().map(|it| it.lang.clone())}>{ &outline.title }</h1>
                <p class="length">{ paths::length(all.len(), minutes(all)) }</p>
            </div>
            { path_cards(course, paths, &progress) }
            <section><ol class="lessons">{ for items(course, all, None, &progress) }</ol></section>
        </div>
    }
}

/// Draws the lessons of a path under the headings of its sections.
fn sections(
    course: &LessonSource,
    path: &LearningPath,
    all: &[Listed],
    progress: &Progress,
) -> Html {
    let mut items = items(course, all, Some(&path.id), progress).into_iter();
    let opened_by = |lesson: &Listed| path.guide.sections.iter().find(|it| it.first == lesson.id);
    let section = |lessons: &[Listed]| {
        let (title, about) = opened_by(&lessons[0])
            .map_or((tr!("Lessons"), ""), |it| (lookup(&it.title), lookup(&it.about)));
        html! {
            <section>
                <h2>{ title }</h2>
                if !about.is_empty() { <p class="mid">{ about }</p> }
                <ol class="lessons">{ for items.by_ref().take(lessons.len()) }</ol>
            </section>
        }
    };
    all.chunk_by(|_, next| opened_by(next).is_none()).map(section).collect()
}

/// Draws the page of a path. The ending follows the lessons, except for a reader who comes from the last one.
pub fn path(course: &LessonSource, path: &LearningPath, is_at_end: bool) -> Html {
    let (progress, is_ours) = (storage::load_progress(), *course == OURS);
    let ours = if is_ours { described() } else { Vec::new() };
    let with_about =
        |lesson: &Listed| ours.iter().find(|it| it.id == lesson.id).unwrap_or(lesson).clone();
    let all: Vec<Listed> = path.lessons.iter().map(with_about).collect();
    let done = all.iter().filter(|it| is_done(it, &progress)).count();
    let follows = |page: &&ReferencePage| {
        is_ours
            && all
                .iter()
                .filter_map(|it| ReferencePage::after_lesson(&it.id))
                .any(|it| it.name == page.name)
    };
    let about =
        if is_at_end { tr!("You have reached the end of this path.") } else { lookup(&path.about) };
    let note = |it: &String| html! { <p>{ lookup(it) }</p> };
    let lessons = html! {
        <>
            if !path.guide.notes.is_empty() {
                <div class="path-notes">{ for path.guide.notes.iter().map(note) }</div>
            }
            { sections(course, path, &all, &progress) }
        </>
    };
    let ending = html! {
        <>
            { ending(course, &path.guide, is_at_end || done == all.len()) }
            { summaries(REFERENCE_PAGES.iter().filter(follows)) }
        </>
    };
    let body = if is_at_end { [ending, lessons] } else { [lessons, ending] };
    html! {
        <div class="home learnlist path-page">
            <div>
                <h1>{ lookup(&path.title) }</h1>
                <p class="mid">{ about }{ " " }<a class="web" href={course.in_course(None)}>{ tr!("See all lessons") }</a></p>
                if !is_at_end { <p class="length">{ paths::length(all.len(), path.minutes()) }</p> }
                <p class="onward">
                    if let Some((address, says)) = start(course, &all, &progress) {
                        <a class={if is_at_end { "btn lg" } else { "btn pri lg" }} href={along(address, Some(&path.id))}>{ says }</a>
                    }
                    { paths::bar(path, &progress) }
                    <span class="mid">{ tr!("You have completed {done} of {all}.", done, all = all.len()) }</span>
                </p>
            </div>
            { for body }
        </div>
    }
}
