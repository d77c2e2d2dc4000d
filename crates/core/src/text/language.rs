//! Other languages. The code is written in English, and each language has a file that translates its templates.
//!
//! `tr!` looks a template up and then fills it in, so names and values are never translated. `msg!` marks English text in a table,
//! and `lookup` translates it where it is shown. Nothing is translated until the page calls [`translate_if_covered`], so the
//! command line and the npm package always produce English. See `docs/languages.md`.

#[cfg(not(target_arch = "wasm32"))]
mod coverage;
#[cfg(not(target_arch = "wasm32"))]
pub mod file;
#[cfg(not(target_arch = "wasm32"))]
mod renamed;
#[cfg(not(target_arch = "wasm32"))]
mod table;

use quorarium_engine::translation::{FIND, Find, is_translating};

use std::cell::Cell;

/// The language of the code.
pub const ENGLISH: &str = "en";

/// The tag and the name of each language of the page: English, and the files of `content/languages/`.
pub const LANGUAGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lists/languages.rs"));

/// The tag of each language whose file has an `offer`, with that line. The start page shows it without fetching the file.
pub const OFFERS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lists/offers.rs"));

/// The key under which a compiled language lists the subjects that it covers, separated by spaces.
const COVERED: &str = "[covered]";

/// The subject that every page needs.
const INTERFACE: &str = "interface";

thread_local! {
    /// The rows of the installed language, sorted by their English text.
    static ROWS: Cell<&'static [(&'static str, &'static str)]> = const { Cell::new(&[]) };
    /// Searches those rows, whether or not the current page is translated.
    pub static INSTALLED: Cell<Find> = const { Cell::new(|_| None) };
}

/// True for a tag such as `de` or `pt-BR`.
pub fn is_tag(text: &str) -> bool {
    text.split('-').all(|part| {
        (2..=8).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphanumeric())
    })
}

/// Loads a compiled language file for this thread, and returns false if the bytes are not one.
///
/// The rows are never freed, because translations are `&'static str` like the literals that they replace.
pub fn install(compiled: &[u8]) -> bool {
    let Ok(rows) = postcard::from_bytes::<Vec<_>>(compiled.to_vec().leak()) else { return false };
    ROWS.set(rows.leak());
    INSTALLED.set(|english| {
        let rows = ROWS.get();
        Some(rows[rows.binary_search_by_key(&english, |row| row.0).ok()?].1)
    });
    true
}

/// Turns translation on if the installed language covers the interface and all these subjects, and otherwise turns it off.
/// A subject is the name of a protocol or a service, or the section of a page such as `compare-page`.
pub fn translate_if_covered(subjects: &[&str]) -> bool {
    let find = INSTALLED.get();
    let covers =
        |subject: &&str| find(COVERED).is_some_and(|all| all.split(' ').any(|it| it == *subject));
    FIND.set((covers(&INTERFACE) && subjects.iter().all(covers)).then_some(find));
    is_translating()
}

/// Turns the installed language off until the next call of [`translate_if_covered`].
#[cfg(target_arch = "wasm32")]
pub fn stop_translating() {
    FIND.set(None);
}
