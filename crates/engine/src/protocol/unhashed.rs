//! What a node remembers only so that the picture can show it.

use std::hash::{Hash, Hasher};

/// A value that no step of a protocol may depend on. It is left out of comparisons and fingerprints,
/// so it changes neither a link nor the states that the model checker tells apart.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Unhashed<T>(pub T);

impl<T> PartialEq for Unhashed<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Unhashed<T> {}

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
