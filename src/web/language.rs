//! The language of the page: which one the reader chose, and whether it covers the page that is shown.

use super::browser::{deployment, files};
use crate::web::browser::lazy::lazy;
use gloo_utils::{document_element, window};
use quorarium_core::text::language::{
    ENGLISH, INSTALLED, LANGUAGES, OFFERS, install, stop_translating, translate_if_covered,
};
use quorarium_engine::translation::{is_translating, msg};
use std::cell::Cell;
use yew::prelude::*;

thread_local! {
    /// The tag of the language whose file has been loaded.
    static LOADED: Cell<&'static str> = const { Cell::new(ENGLISH) };
}

lazy!(CODE: fn(&[u8]) -> bool, language, "", install);

/// The tag of the reader's language, even if the current page is shown in English.
pub fn present() -> String {
    LOADED.get().to_string()
}

/// The tag of the language in which the current page is shown.
fn shown() -> &'static str {
    if is_translating() { LOADED.get() } else { ENGLISH }
}

/// Shows the current page in the reader's language if that covers these subjects, and otherwise wholly in English.
pub fn show(subjects: &[&str]) {
    translate_if_covered(subjects);
    let _ = document_element().set_attribute("lang", shown());
}

/// Shows the current page in English, because its own text has not been translated.
pub fn show_english() {
    stop_translating();
    let _ = document_element().set_attribute("lang", ENGLISH);
}

/// The notice, in the reader's language, for a page that this language does not cover.
pub fn notice() -> Option<&'static str> {
    let english = msg!("Only in English");
    (shown() != LOADED.get()).then(|| INSTALLED.get()(english).unwrap_or(english))
}

/// The language that the address or an earlier visit asks for, as the boot script recorded it.
pub fn chosen() -> Option<String> {
    document_element().get_attribute("data-lang")
}

/// The tag and the name of a language, or of its base language if the tag names a variant.
fn find(wanted: &str) -> Option<(&'static str, &'static str)> {
    let known = |tag: &str| LANGUAGES.iter().copied().find(|(known, _)| *known == tag);
    known(wanted).or_else(|| known(wanted.split('-').next()?))
}

/// The tag of the file for a language, unless that is English or has been loaded.
fn to_load(wanted: &str) -> Option<&'static str> {
    find(wanted).map(|(tag, _)| tag).filter(|tag| *tag != ENGLISH && *tag != LOADED.get())
}

/// The tag of the browser's first language that the page has, and a line that offers it. A reader who has chosen gets no offer.
pub fn offer() -> Option<(&'static str, &'static str)> {
    let preferred = window().navigator().languages();
    let (tag, name) = preferred.iter().find_map(|wanted| find(&wanted.as_string()?))?;
    let tag = to_load(tag).filter(|_| chosen().is_none())?;
    let line = OFFERS.iter().find(|(known, _)| *known == tag);
    Some(line.copied().unwrap_or((tag, name)))
}

/// True if the download of the chosen language has failed.
pub fn is_missing() -> bool {
    chosen().is_some_and(|wanted| to_load(&wanted).is_some())
}

/// Loads a language. If the download fails, the page keeps its language.
pub async fn speak(wanted: &str) {
    let Some(tag) = to_load(wanted) else { return };
    let table = files::fetch(&deployment::content(&format!("languages/{tag}.bin"))).await;
    if let (Ok(translator), Ok(table)) = ((CODE.load)().await, table)
        && (translator.code)(&table)
    {
        LOADED.set(tag);
        show(&[]);
    }
}

/// The name of the language that the reader chose.
pub fn name() -> &'static str {
    find(&chosen().unwrap_or_else(present)).unwrap_or(LANGUAGES[0]).1
}

/// Marks an author's text with its language, if that could be mistaken.
pub fn authored(lang: &str, words: Html) -> Html {
    match lang == ENGLISH && shown() == ENGLISH {
        true => words,
        false => html! { <bdi lang={lang.to_string()}>{ words }</bdi> },
    }
}
