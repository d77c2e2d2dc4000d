//! The old names in `find`.

use crate::find::counterexample::Counterexample;
use crate::find::undecided::{Moment, Undecided};
use crate::find::{Case, describe_violation};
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

#[deprecated(note = "use `quorarium::find::describe_violation`")]
pub fn harm(protocol: &str, theorem: &str) -> Option<&'static str> {
    describe_violation(protocol, theorem)
}

impl Case {
    #[deprecated(note = "use `Case::description`")]
    pub fn harm(&self) -> &'static str {
        self.description()
    }
}

impl Moment {
    #[deprecated(note = "use `Moment::steps_to`")]
    pub fn short_of(&self, value: &str) -> Option<usize> {
        self.steps_to(value)
    }
}

impl Undecided {
    #[deprecated(note = "use `Undecided::continue_randomly`")]
    pub fn let_go(&mut self, step: usize) {
        self.continue_randomly(step);
    }

    #[deprecated(note = "use `Undecided::resume_adversary`")]
    pub fn hold_on(&mut self, step: usize) {
        self.resume_adversary(step);
    }
}
