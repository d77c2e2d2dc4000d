//! Draws the built-in course as folded chapters, with one line for each lesson.

use super::course::OURS;
use crate::web::browser::{self, location};
use crate::web::icons;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::course::{COURSE, CoursePart, Entry, is_core};
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::progress::onward::Onward;
use quorarium_core::link::lesson_source::CHAPTER;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// Draws all chapters. The one that the address names starts open, or else the one of the `next` lesson.
pub(super) fn chapters(named: Option<&str>, next: Option<Onward>, progress: &Progress) -> Html {
    let named = COURSE.iter().find(|it| Some(&*it.id()) == named);
    let has_next = |chapter: &&CoursePart| {
        next.is_some_and(|next| chapter.lessons.iter().any(|it| it.id == next.lesson.id))
    };
    let open = named.or_else(|| COURSE.iter().find(has_next)).map(|it| it.title);

    let draw = |it: &CoursePart| chapter(it, open == Some(it.title), next, progress);
    html! { <div class="chapters">{ for COURSE.iter().map(draw) }</div> }
}

fn chapter(chapter: &CoursePart, open: bool, next: Option<Onward>, progress: &Progress) -> Html {
    let all = chapter.lessons.len();
    let core = chapter.lessons.iter().filter(|it| is_core(it.id)).count();
    let done = chapter.lessons.iter().filter(|it| progress.has_completed(&it.listed(""))).count();
    let count = match done {
        0 => tr!("{count} lessons", count = all),
        _ => tr!("{done} of {all} done", done, all),
    };

    // The address follows, so that a link, a reload and the Back button return to this chapter.
    let id = chapter.id();
    let onclick = move |_| {
        let address = match browser::find(&format!("#chapter-{id}[open]")) {
            Some(_) => "#/learn".to_string(),
            None => format!("#/learn?{CHAPTER}={id}"),
        };
        location::set_address(&address, false);
    };

    html! {
        <details id={format!("chapter-{}", chapter.id())} {open}>
            <summary {onclick}>
                { icon(icons::MORE) }
                <h2>{ lookup(chapter.title) }</h2>
                <span class="says">{ lookup(chapter.says) }</span>
                if core > 0 { <span class="core">{ tr!("{count} core", count = core) }</span> }
                <span class="count">{ count }</span>
            </summary>
            <ol>{ for chapter.lessons.iter().map(|it| lesson(chapter, it, next, progress)) }</ol>
        </details>
    }
}

fn lesson(chapter: &CoursePart, entry: &Entry, next: Option<Onward>, progress: &Progress) -> Html {
    let listed = entry.listed("");
    let next = next.filter(|it| it.lesson.id == entry.id);
    let href = next.unwrap_or_else(|| Onward::at(&listed, None, progress)).address(&OURS);

    let parts = listed.parts;
    let count = progress.completed(&listed);
    let status = match count {
        0 => String::new(),
        _ => tr!(", {count} of {parts} parts completed", count, parts),
    };

    // The chapter's heading already names the protocol.
    let title = lookup(entry.title);
    let topic = title.strip_prefix(lookup(chapter.title)).and_then(|it| it.strip_prefix(": "));
    let title = topic.map_or_else(|| title.to_string(), capitalised);

    html! {
        <li class={(count == parts).then_some("done")}>
            <a {href} aria-current={next.map(|_| "step")}>
                { pie(count, parts) }
                <span class="name">{ title }{ " " }if is_core(entry.id) { { core_mark() } }</span>
                <span class="count">{ tr!("{minutes} min", minutes = entry.minutes) }</span>
                <span class="sr">{ status }</span>
            </a>
        </li>
    }
}

/// Draws the mark of a core lesson.
pub(super) fn core_mark() -> Html {
    html! { <span class="core">{ tr!("core") }</span> }
}

/// Draws a circle that fills up with the completed parts, and gets a tick at the end.
fn pie(count: usize, parts: usize) -> Html {
    html! {
        <svg class="pie" viewBox="0 0 16 16" aria-hidden="true">
            <circle class="rim" cx="8" cy="8" r="7" />
            if count == parts {
                <path d="M4.8 8.2 7 10.4l4.2-4.6" />
            } else if count > 0 {
                <circle class="share" cx="8" cy="8" r="3.5" transform="rotate(-90 8 8)"
                    pathLength={parts.to_string()} stroke-dasharray={format!("{count} {parts}")} />
            }
        </svg>
    }
}
