//! The language of the page. Every component hands what it has drawn to [`translated`], which does nothing until a
//! table has come; the code that uses one is fetched with it.

mod translator;

pub use translator::{Install, install};

use super::browser::files;
use crate::language::{ENGLISH, LANGUAGES};
use crate::web::browser::lazy::lazy;
use gloo_utils::document_element;
use std::cell::Cell;
use yew::prelude::*;

thread_local! {
    static TRANSLATE: Cell<fn(&mut Html)> = const { Cell::new(|_| ()) };
}

lazy!(CODE: Install, language, "", install);

/// A view in the language of the page.
pub fn translated(mut view: Html) -> Html {
    TRANSLATE.get()(&mut view);
    view
}

/// The tag of the language of the page.
pub fn present() -> String {
    document_element().get_attribute("lang").unwrap_or_default()
}

/// The language that the address or an earlier visit asks for; the boot script has noted it.
pub fn chosen() -> Option<String> {
    document_element().get_attribute("data-lang")
}

/// Makes the page speak a language from now on, or the language of which it is a variety. Without its table it stays as it is.
pub async fn speak(wanted: &str) {
    let known = |tag: &str| LANGUAGES.iter().map(|(known, _)| *known).find(|known| *known == tag);
    let tag = known(wanted).or_else(|| known(wanted.split('-').next()?));
    let Some(tag) = tag.filter(|tag| *tag != ENGLISH && *tag != present()) else { return };
    let table = files::fetch(&format!("languages/{tag}.bin")).await;
    if let (Ok(translator), Ok(table)) = ((CODE.load)().await, table)
        && (translator.code)(&table)
    {
        let _ = document_element().set_attribute("lang", tag);
    }
}

/// The name of the language that the reader chose.
pub fn name() -> &'static str {
    let tag = chosen().unwrap_or_else(present);
    let base = tag.split('-').next().unwrap_or_default();
    let known = |wanted: &str| LANGUAGES.iter().find(|(tag, _)| *tag == wanted);
    known(&tag).or_else(|| known(base)).unwrap_or(&LANGUAGES[0]).1
}

/// Words of an author: they are not translated, and their language is told where it could be mistaken.
pub fn authored(lang: &str, words: Html) -> Html {
    match lang == ENGLISH && present() == ENGLISH {
        true => words,
        false => html! { <bdi lang={lang.to_string()}>{ words }</bdi> },
    }
}
