//! Puts an author's names for nodes and clients into generated sentences.
//!
//! Only the values of placeholders are replaced, because a finished sentence cannot tell the node A from the article. Like a
//! translation, a display name is never part of a run.

use super::lookup;
use std::cell::RefCell;
use std::rc::Rc;

/// The name of each node and client in statements, with the name that is displayed.
pub type DisplayNames = Rc<[(String, String)]>;

thread_local! {
    static NAMES: RefCell<Option<DisplayNames>> = const { RefCell::new(None) };
}

/// Keeps some names in use until it is dropped.
#[must_use]
pub struct NameScope(Option<DisplayNames>);

impl NameScope {
    pub fn enter(names: Option<DisplayNames>) -> NameScope {
        NameScope(NAMES.replace(names))
    }
}

impl Drop for NameScope {
    fn drop(&mut self) {
        NAMES.set(self.0.take());
    }
}

/// A name or a list of names as it is displayed. Any other text stays as it is.
pub fn displayed(text: &str) -> String {
    replacement(text).unwrap_or_else(|| text.to_string())
}

pub(super) fn replacement(text: &str) -> Option<String> {
    let names = NAMES.with_borrow(Clone::clone)?;
    let mut replaced = String::new();
    for piece in text.split_inclusive([' ', '、']) {
        let word = piece.trim_end_matches([' ', ',', '、']);
        replaced += match names.iter().find(|(own, _)| own == word) {
            Some((_, name)) => name.as_str(),
            None if word == lookup("and") => word,
            None => return None,
        };
        replaced += &piece[word.len()..];
    }
    Some(replaced)
}
