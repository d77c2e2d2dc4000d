//! The numbered list of lessons on the start page.

use super::course::{OURS, address, present, sign};
use super::paths::{self, is_done};
use super::storage;
use crate::web::browser;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::{lookup, tr};
use quorarium_core::lesson::course::{COURSE, CoursePart, Entry, Listed, lessons};
use quorarium_core::lesson::path::{LearningPath, minutes};
use quorarium_core::reference_pages::{REFERENCE_PAGES, ReferencePage};
use yew::prelude::*;

/// Draws the lessons by group. On a phone, the groups start collapsed.
pub fn syllabus() -> Html {
    let progress = storage::load_progress();
    let course: Vec<Listed> = lessons().map(|it| it.listed("")).collect();
    let (all, done) = (course.len(), course.iter().filter(|it| is_done(it, &progress)).count());
    let next = present(&course, &progress);
    let number = |entry: &Entry| lessons().take_while(|it| it.id != entry.id).count() + 1;
    let lesson = |entry: &Entry| {
        let listed = &entry.listed("");
        let (class, tick, status) = sign(listed, &progress, next.filter(|_| done > 0));
        html! {
            <li {class}>
                <a href={address(&OURS, listed, &progress)}>
                    <span class="number">{ number(entry) }</span>
                    <span class="name">{ lookup(entry.title) }</span><span class="sr">{ status }</span>{ tick }
                </a>
            </li>
        }
    };
    let group = |part: &CoursePart| {
        let first = part.lessons.first().map_or(0, number);
        html! {
            <details open={!browser::is_narrow()}>
                <summary>
                    <h3>{ lookup(part.title) }</h3>
                    <span class="dim">{ format!("{first}–{}", first + part.lessons.len() - 1) }</span>{ icon(icon::MORE) }
                </summary>
                <ol>{ for part.lessons.iter().map(lesson) }</ol>
            </details>
        }
    };
    let reference = |page: &ReferencePage| html! { <a class="aside" href={page.address()}>{ lookup(page.title) }</a> };
    let total = minutes(&course);
    let says = match done {
        0 => tr!(
            "Each takes about {minutes} minutes. Start anywhere.",
            minutes = (total + all / 2) / all
        ),
        _ => tr!("You have completed {done} of {all}.", done, all),
    };
    html! {
        <>
            <div class="lead">
                <h2 id="lessons">{ tr!("Lessons") }</h2>
                <p>{ says }</p>
                <span class="dim">{ paths::length(all, total) }</span>
            </div>
            { paths::cards(&OURS, &LearningPath::built_in(), &progress, false) }
            <div class="groups">{ for COURSE.iter().map(group) }</div>
            <div class="reference-links">{ for REFERENCE_PAGES.iter().map(reference) }</div>
        </>
    }
}
