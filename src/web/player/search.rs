//! The search for pages, lessons, scenarios and terms.

use crate::language::{is_translating, lookup, tr};
use crate::lesson::course::{ABOUT, ASKED, TERMS, headword, lessons};
use crate::presets::PRESETS;
use crate::web::action::CommonTask;
use crate::web::site;
use yew::prelude::*;

/// True if every word of a query begins some word of the text. A plural also finds its singular.
fn finds(query: &str, text: &str) -> bool {
    let words = |text: &str| -> Vec<String> {
        let text = text.to_lowercase();
        text.split(|c: char| !c.is_alphanumeric()).map(str::to_string).collect()
    };
    let text = words(text);
    let has = |word: &String| {
        let stem = if word.len() > 3 { word.trim_end_matches('s') } else { word };
        text.iter().any(|it| it.starts_with(stem))
    };
    words(query).iter().all(has)
}

/// The search field and its results. `events` lists the matches in the current run, if the page has one.
pub fn search(query: &str, events: Option<Html>) -> Html {
    html! {
        <>
            <label class="find">
                <span class="sr">{ tr!("Search lessons, labs, scenarios, terms and events") }</span>
                <input type="search" class="field" placeholder={tr!("For example: leader dies")} autocomplete="off"
                    data-do={CommonTask::Search("{}".to_string())} />
            </label>
            if !query.trim().is_empty() { { results(query.trim(), events) } }
        </>
    }
}

/// True if the page is in another language, which lacks this text. The search also lists what belongs to other pages.
fn is_untranslated(text: &str) -> bool {
    is_translating() && lookup(text) == text
}

fn results(query: &str, events: Option<Html>) -> Html {
    let link = |address: String, name: &str, description: &str| {
        html! { <li><a href={address} data-do="close"><b>{ name }</b><span>{ description }</span></a></li> }
    };
    let lessons = lessons().zip(ABOUT).zip(ASKED);
    let lessons: Vec<Html> = lessons
        .filter(|((entry, about), asked)| finds(query, &format!("{} {about} {asked}", entry.title)))
        .map(|((entry, about), _)| {
            let about = if is_untranslated(about) { "" } else { lookup(about) };
            link(format!("#/learn/{}", entry.id), lookup(entry.title), about)
        })
        .collect();
    let pages = [site::labs(), site::tools(), site::teaching()].into_iter().flatten();
    let pages = pages.filter(|page| finds(query, &format!("{} {}", page.title, page.keywords)));
    let presets = PRESETS.iter().filter(|preset| finds(query, preset.text)).map(|preset| {
        let address = format!("#/lab/{}?scenario={}", preset.protocol, preset.name);
        link(address, lookup(&preset.title()), lookup(&preset.about()))
    });
    let pages: Vec<Html> =
        pages.map(|page| link(page.address, page.title, page.description)).chain(presets).collect();
    let terms: Vec<_> = TERMS.iter().filter(|(name, _)| finds(query, name)).collect();
    let is_empty = lessons.is_empty() && terms.is_empty() && pages.is_empty();
    html! {
        <>
            if !lessons.is_empty() {
                <h3>{ tr!("Lessons") }</h3>
                <ul class="links">{ for lessons }</ul>
            }
            if !terms.is_empty() {
                <h3>{ tr!("Glossary") }</h3>
                if terms.iter().any(|(_, definition)| is_untranslated(definition)) { <p class="dim">{ tr!("Only in English") }</p> }
                <dl class="terms">
                    { for terms.iter().map(|(name, definition)| html! { <><dt>{ headword(lookup(name)) }</dt><dd>{ lookup(definition) }</dd></> }) }
                </dl>
            }
            if !pages.is_empty() {
                <h3>{ tr!("Labs and scenarios") }</h3>
                <ul class="links">{ for pages }</ul>
            }
            if is_empty && events.is_none() { <p class="dim" role="status">{ tr!("Nothing matches these words.") }</p> }
            { events }
        </>
    }
}
