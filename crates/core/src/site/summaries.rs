//! The reference pages: a one-page summary of each protocol, a table that compares three of them, and the glossary.
//!
//! Each page is one piece of HTML whose links are addresses of the web app. The web app inserts it as it is, and the static
//! page only adjusts its links, so the two cannot differ. The summaries and the comparison are built from
//! `content/summaries/` by running scenarios, so the web app downloads them as files.

#[cfg(not(target_arch = "wasm32"))]
mod built;
#[cfg(not(target_arch = "wasm32"))]
mod comparison;
pub mod glossary;
#[cfg(not(target_arch = "wasm32"))]
mod steps;
#[cfg(not(target_arch = "wasm32"))]
mod summary;

#[cfg(not(target_arch = "wasm32"))]
pub use built::{Built, build};
#[cfg(not(target_arch = "wasm32"))]
pub use steps::Evidence;

use crate::text::escaped;

/// The start of every page's HTML.
pub const OPENING: &str = "<article class=\"reference ";

/// A page's HTML. `introduction` and `body` are HTML too.
fn article(class: &str, title: &str, introduction: &str, body: &str) -> String {
    format!(
        "{OPENING}{class}\"><div class=\"reference-title\"><h1>{}</h1>\n<p>{introduction}</p></div>\n{body}</article>\n",
        escaped(title)
    )
}

/// The sentences of a paragraph.
fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(". ").map(str::trim_end)
}
