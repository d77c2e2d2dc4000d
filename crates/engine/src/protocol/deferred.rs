//! Code that the page's main program can call without containing it.

use std::sync::OnceLock;

/// A value, usually a few functions, that the page downloads later (feature `split`). Everywhere else it is there from the start.
///
/// The splitter moves code into a chunk only if the main program does not name it. The main program therefore calls such code
/// through a static of this type, and the chunk provides the value once it has been downloaded.
pub struct Deferred<T> {
    built_in: Option<T>,
    provided: OnceLock<T>,
}

impl<T: Copy> Deferred<T> {
    pub const fn new(value: T) -> Deferred<T> {
        let built_in = if cfg!(feature = "split") { None } else { Some(value) };
        Deferred { built_in, provided: OnceLock::new() }
    }

    /// The value, unless it has not been downloaded yet.
    pub fn get(&self) -> Option<T> {
        self.built_in.or_else(|| self.provided.get().copied())
    }

    /// The value, for a caller that can only be reached after the download.
    pub fn expect(&self) -> T {
        self.get().expect("this code has not been downloaded")
    }

    pub fn provide(&self, value: T) {
        let _ = self.provided.set(value);
    }
}
