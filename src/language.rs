//! Other languages. The code speaks English, and a table for each language says what becomes of its sentences.
//!
//! A sentence is translated when it is finished, just before it is shown: the protocols, their histories and their
//! fingerprints know nothing of languages, and an English reader fetches nothing of this. What no row of the table
//! fits stays English, a whole sentence at a time.

#[cfg(not(target_arch = "wasm32"))]
pub mod file;
#[cfg(not(target_arch = "wasm32"))]
mod renamed;
mod table;
mod text;

pub use table::{Piece, Table};
pub(crate) use text::{fill, has_placeholders, lookup, msg, tr};

use std::cell::Cell;

/// The language of the code.
pub const ENGLISH: &str = "en";

/// The tag and the name of each language of the page: English, and the files of `content/languages/`.
pub const LANGUAGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/languages.rs"));

/// True for a tag such as `de` or `pt-BR`.
pub fn is_tag(text: &str) -> bool {
    text.split('-').all(|part| {
        (2..=8).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphanumeric())
    })
}

/// Translates a whole text, or nothing of it.
pub type Translate = fn(&str) -> Option<String>;

thread_local! {
    /// For pictures, which have to know a sentence before they break it into lines.
    pub static TRANSLATE: Cell<Translate> = const { Cell::new(|_| None) };
}
