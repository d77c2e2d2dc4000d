//! The list of search results, and the example questions that stand in for an empty list.

use super::perform::{is_possible, perform, perform_there};
use crate::web::browser::lazy::lazy;
use crate::web::browser::{files, location};
use crate::web::player::{Playable, Remote};
use crate::web::search::actions::ACTIONS;
use crate::web::search::documents::{Document, Downloads, EXAMPLES, Kind};
use crate::web::search::passages;
use crate::web::search::ranking::{Found, Index};
use crate::web::widgets::memo::{Memo, memo};
use crate::web::{language, site};
use quorarium_core::assets::live::style_sheets;
use quorarium_core::lesson::course::headword;
use quorarium_core::text::language::ENGLISH;
use quorarium_engine::translation::{is_translating, lookup, tr};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use yew::prelude::*;

lazy!(CODE: fn(&str, Option<Host>) -> Html, search, style_sheets!("search.css"), draw);

/// The page that Search is open on, and its player.
type Host<'a> = (&'a dyn Playable, &'a Remote);

thread_local! {
    /// The index, and whether it was built while the page was translated.
    static INDEX: RefCell<Option<(bool, Index)>> = RefCell::default();
    /// Search's own data, or `None` before its download has begun.
    static DOWNLOADS: Cell<Option<Downloads>> = const { Cell::new(None) };
    /// The passages of each lesson that a result has led to. They are empty until they have arrived.
    static PASSAGES: RefCell<BTreeMap<String, &'static str>> = RefCell::default();
}

/// Draws the results of a query. Without a host, nothing is downloaded, and every action is a link.
pub fn draw(query: &str, host: Option<Host>) -> Html {
    let (page, remote) = (host.map(|it| it.0), host.map(|it| it.1.clone()));
    if let Some(remote) =
        remote.as_ref().filter(|_| DOWNLOADS.get().is_none() && location::has_manual())
    {
        DOWNLOADS.set(Some(Downloads::default()));
        yew::platform::spawn_local(download(remote.clone()));
    }
    let possible =
        ACTIONS.iter().map(|it| page.is_some_and(|page| is_possible(it, page))).collect();
    let downloads = DOWNLOADS.get().unwrap_or_default();
    let passages = PASSAGES.with_borrow(|all| all.values().map(|it| it.len()).sum());
    memo(Results { passages, query: query.trim().to_string(), possible, downloads, remote })
}

/// Adds the answers and the manual to the index, both at once so that it is rebuilt only once.
async fn download(remote: Remote) {
    let answers = fetch("answers.txt").await;
    let manual = fetch("search.txt").await;

    DOWNLOADS.set(Some(Downloads { manual, answers }));
    INDEX.take();
    remote.redraw();
}

/// A list is empty if its download fails, and the search then works without it.
async fn fetch(name: &str) -> &'static str {
    files::fetch_text(&site::manual(name)).await.unwrap_or_default().leak()
}

/// The passages of a lesson. The first call starts their download.
fn passages_of(lesson: &str, remote: &Remote) -> &'static str {
    if let Some(list) = PASSAGES.with_borrow(|all| all.get(lesson).copied()) {
        return list;
    }
    let lesson = lesson.to_string();
    let remote = remote.clone();
    PASSAGES.with_borrow_mut(|all| all.insert(lesson.clone(), ""));
    yew::platform::spawn_local(async move {
        let Ok(list) = files::fetch_text(&format!("./learn/{lesson}/passages.txt")).await else {
            // The next query tries again.
            PASSAGES.with_borrow_mut(|all| all.remove(&lesson));
            return;
        };
        PASSAGES.with_borrow_mut(|all| all.insert(lesson, list.leak()));
        remote.redraw();
    });
    ""
}

/// The results of a query. They are drawn again only when something that they depend on changes.
struct Results {
    query: String,
    /// For each action, whether the current page can carry it out.
    possible: Vec<bool>,
    downloads: Downloads,
    /// The size of the passages that have arrived.
    passages: usize,
    remote: Option<Remote>,
}

impl PartialEq for Results {
    fn eq(&self, other: &Results) -> bool {
        let size =
            |it: &Results| it.downloads.manual.len() + it.downloads.answers.len() + it.passages;
        (&self.query, &self.possible, size(self)) == (&other.query, &other.possible, size(other))
    }
}

impl Memo for Results {
    fn draw(&self) -> Html {
        INDEX.with_borrow_mut(|index| {
            index.take_if(|(was_translating, _)| *was_translating != is_translating());
            let build = || (is_translating(), Index::new(&language::present(), self.downloads));
            let (_, index) = index.get_or_insert_with(build);
            list(self, index)
        })
    }
}

fn list(results: &Results, index: &Index) -> Html {
    let found = index.search(&results.query);
    let status = match found.len() {
        _ if results.query.is_empty() => String::new(),
        0 => tr!("No page, lesson, term or scenario matches these words.").to_string(),
        1 => tr!("1 result").to_string(),
        count => tr!("{count} results", count),
    };
    let example = |(question, address): &(&'static str, &'static str)| {
        html! { <li><a href={*address} data-do="close"><b>{ lookup(question) }</b></a></li> }
    };
    html! {
        <div class={classes!("results", (!found.is_empty()).then_some("matched"))}>
            <p class={if found.is_empty() { "mid" } else { "sr" }} role="status">{ status }</p>
            if found.is_empty() {
                <h3>{ tr!("Try one of these questions") }</h3>
                <ul class="links">{ for EXAMPLES.iter().map(example) }</ul>
            } else {
                <ol class="links">{ for found.iter().map(|it| result(results, index, it)) }</ol>
            }
        </div>
    }
}

fn result(results: &Results, index: &Index, found: &Found) -> Html {
    let kind = &found.document.kind;
    let mut href = found.document.address.clone();
    let mut words = words(found);
    if let Some((lesson, part)) = passages::place(found.document) {
        let list = results.remote.as_ref().map_or("", |it| passages_of(lesson, it));
        href = format!("./learn/{lesson}/#part-{part}");
        if let Some(passage) = index.passage(found, &results.query, list) {
            href = format!("./learn/{lesson}/#{}", passage.id);
            words = html! { <>{ words }if *kind == Kind::Part { <q lang={ENGLISH}>{ passage.text }</q> }</> };
        }
    }

    let target = (!href.starts_with('#')).then_some("_blank");
    let control = match *kind {
        Kind::Action(index)
            if let Some(remote) = results.remote.clone().filter(|_| results.possible[index]) =>
        {
            html! { <button type="button" onclick={move |_| perform(&ACTIONS[index], &remote)}>{ words }</button> }
        }
        Kind::Action(index) if ACTIONS[index].follows_link() => {
            let leave = move |event: MouseEvent| {
                // With one of these keys, the link opens in another tab.
                if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                    perform_there(&ACTIONS[index]);
                }
            };
            html! { <a {href} data-do="close" onclick={leave}>{ words }</a> }
        }
        _ => {
            html! { <a {href} {target} data-do="close">{ words }</a> }
        }
    };
    html! { <li class={matches!(kind, Kind::Term | Kind::ErrorMessage).then_some("defined")}>{ control }</li> }
}

/// The title of a result, its kind and its description.
fn words(found: &Found) -> Html {
    let Document { kind, description, subject, .. } = found.document;
    let title = found.title;
    let label = match kind {
        Kind::Page => tr!("Page"),
        Kind::Lesson | Kind::Part => tr!("Lesson"),
        Kind::ErrorMessage => tr!("Error message"),
        Kind::Path => tr!("Path"),
        Kind::Term => tr!("Glossary"),
        Kind::Scenario => tr!("Scenario"),
        Kind::Lecture => tr!("Lecture"),
        Kind::Comparison => tr!("Compare"),
        Kind::Experiment => tr!("Experiments"),
        Kind::Problem => tr!("Practice"),
        Kind::Exercise => tr!("Write a node"),
        Kind::Rule => tr!("Find a bug"),
        Kind::Action(_) => tr!("Action"),
        Kind::Manual | Kind::Reference => tr!("Manual"),
    };
    // The title of a part's lesson is too long for the label, and is in the description.
    let label = if subject.is_empty() || passages::place(found.document).is_some() {
        label.to_string()
    } else {
        format!("{label} · {}", lookup(subject))
    };
    // The results include pages that have not been translated.
    let lang = |text: &str| (is_translating() && lookup(text) == text).then_some(ENGLISH);
    let name =
        if *kind == Kind::Term { headword(lookup(title)) } else { lookup(title).to_string() };
    let is_the_answer =
        matches!(kind, Kind::Term | Kind::Action(_) | Kind::Reference | Kind::ErrorMessage);
    let has_description = !description.is_empty() && (is_the_answer || lang(description).is_none());
    html! {
        <>
            <b lang={lang(title)}>{ name }</b><small>{ label }</small>
            if has_description { <span lang={lang(description)}>{ lookup(description) }</span> }
        </>
    }
}
