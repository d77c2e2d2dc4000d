//! The old names in `find`.

/// The old name of [`crate::find::search`].
#[deprecated(note = "use `quorarium::find::search`")]
pub mod hunt {
    use crate::find::search;

    pub use search::{EVENTS_MAX, LIMITS, Progress, Searched, milestones, sizes};

    #[deprecated(note = "use `quorarium::find::search::CounterexampleSearch`")]
    pub type Hunt = search::CounterexampleSearch;

    #[deprecated(note = "use `quorarium::find::search::ExhaustiveSearch`")]
    pub type Census = search::ExhaustiveSearch;
}
