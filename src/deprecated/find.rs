//! The old names in `find`.

use crate::find::counterexample::Counterexample;
use crate::sim::trace::Sentence;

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

/// The old name of [`crate::find::counterexample`].
#[deprecated(note = "use `quorarium::find::counterexample`")]
pub mod road {
    use crate::find::counterexample;

    pub use counterexample::{Figure, failure_step as harm_step};

    #[deprecated(note = "use `quorarium::find::counterexample::Counterexample`")]
    pub type Road = counterexample::Counterexample;

    #[deprecated(note = "use `quorarium::find::counterexample::TraceStep`")]
    pub type Stop = counterexample::TraceStep;
}

impl Counterexample {
    #[deprecated(note = "use `Counterexample::at_divergence`")]
    pub fn at_parting(&self, is_on: bool) -> Option<&Sentence> {
        self.at_divergence(is_on)
    }
}
