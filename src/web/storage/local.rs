//! The browser's local storage. What it rejects is kept for the visit, and the browser asks before the reader leaves.

use super::Storage;
use super::saved::{PREFIX, SavedWork};
use std::cell::RefCell;

mod script {
    use wasm_bindgen::prelude::*;

    #[wasm_bindgen(module = "/src/web/storage/local.js")]
    extern "C" {
        pub fn read(name: &str) -> String;
        pub fn write(name: &str, text: &str) -> bool;
        pub fn names() -> Vec<String>;
        #[wasm_bindgen(js_name = unstoredNames)]
        pub(crate) fn unstored_names() -> Vec<String>;
        pub fn resume() -> String;
    }
}

thread_local! {
    /// The id of this tab, which survives a reload.
    static TAB: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Continues where the last page of this tab left off. It has to be called before the address is read.
pub fn resume() {
    TAB.set(script::resume());
}

pub struct LocalStorage;

impl LocalStorage {
    /// Tries again to store the texts that were rejected, after the reader has made room.
    pub(crate) fn retry_texts(&self) {
        for name in unstored_texts() {
            self.write(&name, &self.read(&name));
        }
    }
}

impl Storage for LocalStorage {
    fn read(&self, name: &str) -> String {
        script::read(name)
    }

    fn write(&self, name: &str, text: &str) -> bool {
        script::write(name, text)
    }

    fn names(&self) -> Vec<String> {
        script::names()
    }
}

/// The reader's saved texts, as this tab sees them now.
pub fn saved_work() -> SavedWork<'static> {
    SavedWork {
        storage: &LocalStorage,
        tab: TAB.with_borrow(String::clone),
        now: js_sys::Date::now() as u64,
    }
}

/// True if a text that the reader has typed will be gone after this visit.
pub fn is_losing_texts() -> bool {
    unstored_texts().next().is_some()
}

fn unstored_texts() -> impl Iterator<Item = String> {
    script::unstored_names().into_iter().filter(|name| name.starts_with(PREFIX))
}
