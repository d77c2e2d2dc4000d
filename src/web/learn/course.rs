//! The lists that describe each lesson: a third-party course, and a path through any course.

use super::ending::ending;
use super::{onward, paths, storage};
use crate::web::icons;
use crate::web::storage::progress;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::course::{ABOUT, Listed, Outline, lessons};
use quorarium_core::lesson::path::{LearningPath, minutes};
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::progress::onward::Onward;
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::site::reference_pages::{REFERENCE, REFERENCE_PAGES, ReferencePage};
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// Stands for the built-in course where any of its lessons will do.
pub(super) const OURS: LessonSource = LessonSource::Ours(String::new());

/// The built-in lessons with their descriptions.
fn described() -> Vec<Listed> {
    lessons().zip(ABOUT).map(|(entry, about)| entry.listed(about)).collect()
}

/// Draws each lesson as a numbered item of a list, and marks the `next` one. The links follow `path`, if there is one.
fn items(
    course: &LessonSource,
    all: &[Listed],
    (path, next): (Option<&LearningPath>, Option<Onward>),
    progress: &Progress,
) -> Vec<Html> {
    let item = |(number, lesson): (usize, &Listed)| {
        let next = next.filter(|it| it.lesson.id == lesson.id);
        let (class, dot, says) = match (progress.has_completed(lesson), next) {
            (true, _) => ("done", icon(icons::TICK), tr!(", done")),
            (false, Some(_)) => ("now", Html::default(), tr!(", next")),
            (false, None) => ("", Html::default(), ""),
        };
        let href = next.unwrap_or_else(|| Onward::at(lesson, path, progress)).address(course);
        let count = progress.completed(lesson);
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
                    <a class="name" {href} lang={lang.clone()}>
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
    let (progress, all) = (progress::load_progress(course), &outline.lessons);
    let last = storage::load_last_part(course);
    let begun = Onward::in_course(all, paths, &progress, last.as_ref());
    let next = begun.or_else(|| Onward::first(all, None, &progress));
    html! {
        <div class="home learnlist">
            <div>
                <h1 lang={all.first().map(|it| it.lang.clone())}>{ &outline.title }</h1>
                <p class="length">{ paths::length(all.len(), minutes(all)) }</p>
            </div>
            if let Some(begun) = begun { { onward::card(course, &begun, "btn pri lg") } }
            if !paths.is_empty() {
                <section aria-labelledby="paths">
                    <h2 id="paths">{ tr!("Paths through the course") }</h2>
                    { paths::cards(course, paths, &progress) }
                </section>
            }
            <section><ol class="lessons">{ for items(course, all, (None, next), &progress) }</ol></section>
        </div>
    }
}

/// Draws the lessons of a path under the headings of its sections.
fn sections(
    course: &LessonSource,
    path: &LearningPath,
    (all, next): (&[Listed], Option<Onward>),
    progress: &Progress,
) -> Html {
    let mut items = items(course, all, (Some(path), next), progress).into_iter();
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
    let (progress, is_ours) = (progress::load_progress(course), *course == OURS);
    let ours = if is_ours { described() } else { Vec::new() };
    let with_about =
        |lesson: &Listed| ours.iter().find(|it| it.id == lesson.id).unwrap_or(lesson).clone();
    let all: Vec<Listed> = path.lessons.iter().map(with_about).collect();
    let done = all.iter().filter(|it| progress.has_completed(it)).count();
    let next = Onward::on_path(path, &progress, storage::load_last_part(course).as_ref());
    let label = |next: &Onward| match next.is_resumed || paths::is_begun(path, &progress) {
        true => tr!("Continue: {title}", title = lookup(&next.lesson.title)),
        false => tr!("Start lesson 1 of {all}", all = all.len()),
    };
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
            { sections(course, path, (&all, next), &progress) }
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
                    if let Some(next) = &next {
                        <a class={if is_at_end { "btn lg" } else { "btn pri lg" }} href={next.address(course)}>{ label(next) }</a>
                    }
                    { paths::bar(path, &progress) }
                    <span class="mid">{ tr!("You have completed {done} of {all}.", done, all = all.len()) }</span>
                </p>
            </div>
            { for body }
        </div>
    }
}
