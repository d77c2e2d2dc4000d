//! The browser's storage for the learner's code.

use super::draft::Storage;
use crate::web::browser::files;
use litemap::LiteMap;
use std::cell::RefCell;

thread_local! {
    /// The entries that could not be stored. They last for this visit, so that moving between exercises loses nothing.
    static UNSTORED: RefCell<LiteMap<String, String>> = const { RefCell::new(LiteMap::new()) };
}

pub struct LocalStorage;

impl Storage for LocalStorage {
    fn read(&self, key: &str) -> String {
        UNSTORED.with_borrow(|all| all.get(key).cloned()).unwrap_or_else(|| files::stored(key))
    }

    fn write(&self, key: &str, text: &str) -> bool {
        let is_stored = files::try_store(key, text);
        UNSTORED.with_borrow_mut(|all| match is_stored {
            true => all.remove(key),
            false => all.insert(key.to_string(), text.to_string()),
        });
        is_stored
    }
}
