//! The stops of a story. Each `note` is a stop, and the `aside` lines up to the next note belong to it.

use super::Session;
use crate::sim::history::AnnotationKind;

/// A note with its asides. `T` is either their text or the number of their line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop<T> {
    pub step: u64,
    pub note: T,
    pub asides: Vec<T>,
}

/// Groups annotations, each given with its step, into stops. Asides before the first note belong to the first stop.
pub(super) fn group<T>(all: impl Iterator<Item = (u64, AnnotationKind, T)>) -> Vec<Stop<T>> {
    let (mut stops, mut early) = (Vec::<Stop<T>>::new(), Vec::new());
    for (step, kind, it) in all {
        match (kind, stops.last_mut()) {
            (AnnotationKind::Note, _) => {
                stops.push(Stop { step, note: it, asides: std::mem::take(&mut early) });
            }
            (AnnotationKind::Aside, Some(stop)) => stop.asides.push(it),
            (AnnotationKind::Aside, None) => early.push(it),
            _ => {}
        }
    }
    stops
}

impl Session {
    /// The stops of the current branch, in order.
    #[doc(hidden)]
    pub fn stops(&self) -> Vec<Stop<&str>> {
        group(self.annotations().into_iter().map(|(at, kind, text)| (at.step, kind, text)))
    }
}
