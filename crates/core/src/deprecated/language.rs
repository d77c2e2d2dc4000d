//! The old names in `language`, from the time when the page translated finished sentences.

use crate::language::table;
use std::cell::Cell;

/// Translates finished English sentences by matching them against patterns.
#[deprecated(note = "the page no longer uses it, because it cannot tell names from words")]
pub type Table = table::Table;

/// A part of a text that a `Table` has translated.
#[deprecated(note = "only the deprecated `Table` produces it")]
pub type Piece = table::Piece;

/// Translates a whole text, or returns `None`.
#[deprecated(note = "only the deprecated `TRANSLATE` uses it")]
pub type Translate = fn(&str) -> Option<String>;

thread_local! {
    /// The hook through which pictures used to translate a finished sentence. Nothing reads it now.
    pub static TRANSLATE: Cell<fn(&str) -> Option<String>> = const { Cell::new(|_| None) };
}
