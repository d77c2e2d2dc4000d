//! Learn: the page that shows the whole built-in course on one screen.

use super::chapters::{chapters, core_mark};
use super::course::OURS;
use super::{onward, paths, storage};
use crate::web::storage::progress;
use crate::web::widgets::icon::icon;
use crate::web::{browser, icons};
use quorarium_core::lesson::course::{CHALLENGES, Challenge, Listed, Overview, listed};
use quorarium_core::lesson::path::LearningPath;
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::progress::onward::Onward;
use quorarium_core::lesson::progress::record::Record;
use quorarium_core::site::reference_pages::REFERENCE_PAGES;
use quorarium_engine::translation::{lookup, tr};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The id of the chapter that the address names.
    pub chapter: Option<String>,
}

#[function_component]
pub fn List(Props { chapter }: &Props) -> Html {
    let outcome = use_state(|| "");
    use_effect_with(chapter.is_some(), |is_named| {
        if *is_named {
            browser::scroll_to(".chapters [open]");
        }
    });

    let (lessons, paths) = (listed(), LearningPath::built_in());
    let (progress, last) = (progress::load_progress(&OURS), storage::load_last_part(&OURS));
    let begun = Onward::in_course(&lessons, &paths, &progress, last.as_ref());
    let first = lessons.iter().find(|it| it.id == Overview::FIRST.id);
    let first = first.filter(|it| !progress.has_completed(it)).map(|lesson| {
        let path = paths.iter().find(|it| Some(&*it.id) == Overview::FIRST.path);
        Onward::at(lesson, path, &progress)
    });

    let (own, companions): (Vec<_>, Vec<_>) =
        paths.iter().partition(|it| it.guide.follows.is_empty());
    html! {
        <div class="contents">
            <div class="first">
                <h1>{ tr!("Learn") }</h1>
                { introduction() }
                { card(begun, first.is_some()) }
                <h2>{ tr!("Five-minute overviews") }</h2>
                { overviews(&lessons, &progress) }
            </div>
            { chapters(chapter.as_deref(), begun.or(first), &progress) }
            <div class="further">
                <h2>{ tr!("Paths") }</h2>
                { path_links(&own, &progress) }
                { fold(tr!("Follow a course or a book"), path_links(&companions, &progress)) }
                { fold(tr!("Summaries, glossary and printable pages"), reference_links()) }
                { fold(tr!("Move your progress to another browser"), transfer(&outcome)) }
            </div>
        </div>
    }
}

fn introduction() -> Html {
    let sentence = tr!(
        "Start anywhere. The lessons marked {core} cover the main ideas in one evening.",
        core = "|"
    );
    let (before, after) = sentence.split_once('|').unwrap_or((&sentence, ""));
    html! { <p class="mid">{ before }{ core_mark() }{ after }</p> }
}

/// Draws what the reader should do next: continue, start, or practice after the last lesson.
fn card(begun: Option<Onward>, is_new: bool) -> Html {
    const BUTTON: &str = "btn pri lg";
    match begun {
        Some(begun) => onward::card(&OURS, &begun, BUTTON),
        None if is_new => {
            let title = lookup(Overview::FIRST.title());
            let words = [title, tr!("You need no earlier lessons."), tr!("Start")];
            onward::offer(words, Overview::FIRST.address(), BUTTON)
        }
        None => {
            let words =
                [tr!("Exam problems"), tr!("You have completed every lesson."), tr!("Practice")];
            onward::offer(words, "#/practice".to_string(), BUTTON)
        }
    }
}

fn overviews(lessons: &[Listed], progress: &Progress) -> Html {
    let link = |overview: &Overview| {
        let is_done = lessons.iter().any(|it| it.id == overview.id && progress.has_completed(it));
        html! {
            <a class="btn" href={overview.address()}>
                if is_done { { icon(icons::TICK) } }
                { overview.protocol }
                if is_done { <span class="sr">{ tr!(", done") }</span> }
            </a>
        }
    };
    html! { <p class="overviews">{ for Overview::ALL.iter().map(link) }</p> }
}

/// Draws a line for each path, with its length until the reader has completed one of its lessons.
fn path_links(all: &[&LearningPath], progress: &Progress) -> Html {
    let line = |path: &&LearningPath| {
        let title = if path.guide.follows.is_empty() { &path.title } else { &path.guide.follows };
        let count = match path.lessons.iter().filter(|it| progress.has_completed(it)).count() {
            0 => tr!("{minutes} min", minutes = path.minutes()),
            done => tr!("{done} of {all} done", done, all = path.lessons.len()),
        };
        html! {
            <li><a href={paths::address(&OURS, path)}>{ lookup(title) }</a><span class="count">{ count }</span></li>
        }
    };
    html! { <ul>{ for all.iter().map(line) }</ul> }
}

fn reference_links() -> Html {
    html! {
        <ul>
            { for REFERENCE_PAGES.iter().map(|it| html! { <li><a href={it.address()}>{ lookup(it.title) }</a></li> }) }
            // index.html has this link only if the static pages are next to it.
            if browser::find("link[rel=index]").is_some() {
                <li><a href="./learn/">{ tr!("Read or print the lessons as plain pages") }</a></li>
            }
        </ul>
    }
}

fn fold(title: &str, content: Html) -> Html {
    html! { <details><summary>{ icon(icons::MORE) }{ title }</summary>{ content }</details> }
}

/// Merges a code into this browser's progress, and says what came of that.
fn import(code: &str) -> Result<&'static str, &'static str> {
    let other: Record = code.parse()?;
    progress::update_record(|all| all.merge(&other));

    let ours = other.of("");
    let is_solved = |challenge: &Challenge| ours.has(challenge.lesson, challenge.part - 1);
    if listed().iter().any(|lesson| ours.completed(lesson) > 0) || CHALLENGES.iter().any(is_solved)
    {
        Ok(tr!("Progress imported."))
    } else {
        Ok(tr!(
            "This code completes no part of these lessons. It is kept, because it may be for another course."
        ))
    }
}

/// Draws the progress code, and the form that imports one. Setting the `outcome` draws the page again.
fn transfer(outcome: &UseStateHandle<&'static str>) -> Html {
    let report = outcome.setter();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let field = browser::find("#code").and_then(|it| it.dyn_into::<HtmlInputElement>().ok());
        let code = field.map(|field| field.value()).unwrap_or_default();
        report.set(import(&code).unwrap_or_else(|why| why));
    };

    html! {
        <div class="transfer">
            <p class="mid">{ tr!("Your progress is stored only in this browser. To continue in another browser, copy this code.") }{ " " }
                { tr!("Safari may delete your progress after a week without a visit, so keep a copy of the code.") }</p>
            <label class="coderow">
                <span>{ tr!("Your progress code") }</span>
                <input class="field mono" readonly=true value={progress::load_record().to_string()} />
            </label>
            <form class="coderow" {onsubmit}>
                <label for="code">{ tr!("Code from another browser") }</label>
                <input id="code" class="field mono" placeholder="2~quorums.1.2" />
                <button type="submit" class="btn">{ tr!("Import progress") }</button>
                <span role="status" class="mid">{ **outcome }</span>
            </form>
        </div>
    }
}
