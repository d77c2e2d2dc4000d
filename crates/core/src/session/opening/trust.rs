//! The code that the reader has agreed to run.
//!
//! Scenarios reach the page from links, embeds, lessons and stored drafts, and many parts of it open them in the background.
//! So the page refuses to compile a scenario's code unless it is listed here, whichever part asks. The list lasts until the
//! page is reloaded.

use crate::scenario::section::{self, SectionKind};
use crate::text::normalize;
use std::cell::RefCell;

thread_local! {
    static TRUSTED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Allows this source to run. Call it only for code that the reader wrote, or chose to run.
pub fn grant(source: &str) {
    if !is_granted(source) {
        TRUSTED.with_borrow_mut(|trusted| trusted.push(source.to_string()));
    }
}

/// Does the same for the code of a scenario, if it has any, even if its statements have errors.
pub fn grant_scenario(text: &str) {
    code_of(text).iter().for_each(|source| grant(source));
}

pub(crate) fn is_granted(source: &str) -> bool {
    TRUSTED.with_borrow(|trusted| trusted.iter().any(|known| known == source))
}

/// The code of a scenario, if it has code that is not allowed to run yet.
pub fn withheld(text: &str) -> Option<String> {
    code_of(text).filter(|source| !is_granted(source))
}

fn code_of(text: &str) -> Option<String> {
    let section = section::read(&normalize(text))?;
    (section.kind == SectionKind::Code).then_some(section.text)
}
