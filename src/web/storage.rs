//! Keeps the reader's work in the browser: scenarios, code and practice records.
//!
//! [`Storage`] is the place, and [`saved`] decides what happens to the texts that the reader types into a scenario editor.
//! `unfinished` uses the same entries for forms, and for what a page was in the middle of.

#[cfg(target_arch = "wasm32")]
mod local;
#[cfg(target_arch = "wasm32")]
pub(crate) mod progress;
pub(crate) mod saved;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod unfinished;

#[cfg(target_arch = "wasm32")]
pub use local::{LocalStorage, is_losing_texts, resume, saved_work};

/// A place that keeps texts between visits, and that other tabs also change.
pub trait Storage {
    /// The text of an entry, which is empty if there is none.
    fn read(&self, name: &str) -> String;
    /// Stores a text, or removes the entry if the text is empty. Returns false if the change will not outlast this visit.
    fn write(&self, name: &str, text: &str) -> bool;
    /// The names of all entries.
    fn names(&self) -> Vec<String>;
}

/// A storage for tests, which rejects new texts while it is full.
#[cfg(all(test, not(target_arch = "wasm32")))]
#[derive(Default)]
pub struct Memory {
    entries: std::cell::RefCell<std::collections::BTreeMap<String, String>>,
    pub is_full: std::cell::Cell<bool>,
}

#[cfg(all(test, not(target_arch = "wasm32")))]
impl Memory {
    /// Everything that a release stored in a browser during one visit.
    pub(crate) fn of_release(commit: &str) -> Memory {
        let text = std::fs::read_to_string(format!("tests/data/frozen/storage-{commit}.json"));
        let mut sample: serde_json::Value = serde_json::from_str(&text.unwrap()).unwrap();
        let entries = serde_json::from_value(sample["localStorage"].take()).unwrap();
        Memory { entries: std::cell::RefCell::new(entries), ..Memory::default() }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
impl Storage for Memory {
    fn read(&self, name: &str) -> String {
        self.entries.borrow().get(name).cloned().unwrap_or_default()
    }

    fn write(&self, name: &str, text: &str) -> bool {
        match text {
            "" => self.entries.borrow_mut().remove(name),
            _ if self.is_full.get() => return false,
            _ => self.entries.borrow_mut().insert(name.to_string(), text.to_string()),
        };
        true
    }

    fn names(&self) -> Vec<String> {
        self.entries.borrow().keys().cloned().collect()
    }
}
