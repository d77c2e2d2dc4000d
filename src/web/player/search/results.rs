//! The list of search results, and the example questions that stand in for an empty list.

use crate::language::{ENGLISH, is_translating, lookup, tr};
use crate::lesson::course::headword;
use crate::live::style_sheets;
use crate::web::browser::lazy::lazy;
use crate::web::language;
use crate::web::search::documents::{Document, EXAMPLES, Kind};
use crate::web::search::ranking::Index;
use crate::web::widgets::memo::{Memo, memo};
use std::cell::RefCell;
use yew::prelude::*;

lazy!(CODE: fn(&str) -> Html, search, style_sheets!("search.css"), draw);

pub fn draw(query: &str) -> Html {
    memo(Results(query.to_string()))
}

thread_local! {
    /// The index, and whether it was built while the page was translated.
    static INDEX: RefCell<Option<(bool, Index)>> = RefCell::default();
}

/// The results of a query. They are drawn again only when the query changes.
#[derive(PartialEq)]
struct Results(String);

impl Memo for Results {
    fn draw(&self) -> Html {
        INDEX.with_borrow_mut(|index| {
            index.take_if(|(was_translating, _)| *was_translating != is_translating());
            let (_, index) =
                index.get_or_insert_with(|| (is_translating(), Index::new(&language::present())));
            results(&self.0, &index.search(&self.0))
        })
    }
}

fn results(query: &str, found: &[&Document]) -> Html {
    let status = match found.len() {
        _ if query.is_empty() => String::new(),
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
                <ol class="links">{ for found.iter().map(|it| result(it)) }</ol>
            }
        </div>
    }
}

fn result(document: &Document) -> Html {
    let Document { kind, address, title, description, subject, .. } = document;
    let label = match kind {
        Kind::Page => tr!("Page"),
        Kind::Lesson => tr!("Lesson"),
        Kind::Path => tr!("Path"),
        Kind::Term => tr!("Glossary"),
        Kind::Scenario => tr!("Scenario"),
        Kind::Comparison => tr!("Compare"),
        Kind::Experiment => tr!("Performance"),
        Kind::Problem => tr!("Practice"),
        Kind::Exercise => tr!("Write a node"),
        Kind::Rule => tr!("Find a bug"),
    };
    let label = if subject.is_empty() {
        label.to_string()
    } else {
        format!("{label} · {}", lookup(subject))
    };
    // The results include pages that have not been translated.
    let lang = |text: &str| (is_translating() && lookup(text) == text).then_some(ENGLISH);
    let name =
        if *kind == Kind::Term { headword(lookup(title)) } else { lookup(title).to_string() };
    let has_description =
        !description.is_empty() && (*kind == Kind::Term || lang(description).is_none());
    html! {
        <li class={(*kind == Kind::Term).then_some("defined")}>
            <a href={address.clone()} data-do="close">
                <b lang={lang(title)}>{ name }</b><small>{ label }</small>
                if has_description { <span lang={lang(description)}>{ lookup(description) }</span> }
            </a>
        </li>
    }
}
