//! The numbered list of lessons on the start page.

use super::course::{address, is_done, present, sign};
use super::storage;
use crate::language::{lookup, tr};
use crate::lesson::course::{COURSE, CoursePart, Entry, lessons};
use crate::link::route::GLOSSARY;
use crate::web::browser;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// Draws the lessons by group. On a phone, the groups start collapsed.
pub fn syllabus() -> Html {
    let progress = storage::load_progress();
    let (all, done) = (lessons().count(), lessons().filter(|it| is_done(it, &progress)).count());
    let next = present(&progress);
    let number = |entry: &Entry| lessons().take_while(|it| it.id != entry.id).count() + 1;
    let lesson = |entry: &Entry| {
        let (class, tick, status) = sign(entry, &progress, next.filter(|_| done > 0));
        html! {
            <li {class}>
                <a href={address(entry, &progress)}>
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
    let minutes = (lessons().map(|it| usize::from(it.minutes)).sum::<usize>() + all / 2) / all;
    let says = match done {
        0 => tr!("Each takes about {minutes} minutes. Start anywhere.", minutes),
        _ => tr!("You have completed {done} of {all}.", done, all),
    };
    html! {
        <>
            <div class="lead">
                <h2 id="lessons">{ tr!("Lessons") }</h2>
                <p>{ says }</p>
                <a class="aside" href={GLOSSARY}>{ tr!("Glossary") }</a>
            </div>
            <div class="groups">{ for COURSE.iter().map(group) }</div>
        </>
    }
}
