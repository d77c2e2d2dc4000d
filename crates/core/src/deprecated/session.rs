//! The old names in `session`.

use crate::protocol::design_choice::DesignChoice;
use crate::scenario::diagnostic::{Diagnostic, ErrorKind};
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::showing::scene::Scene;
use crate::sim::trace::TraceLine;

#[deprecated(note = "use `quorarium::scenario::diagnostic::Diagnostic`")]
pub type Refusal = Diagnostic;

#[deprecated(note = "use `quorarium::scenario::diagnostic::ErrorKind`")]
pub type RefusalKind = ErrorKind;

impl Diagnostic {
    #[deprecated(note = "use `Diagnostic::at`")]
    pub fn text(at: &Word, message: impl Into<String>) -> Diagnostic {
        Diagnostic::at(at.column.max(1), message)
    }

    #[deprecated(note = "use `Diagnostic::invalid`")]
    pub fn whole(message: impl Into<String>) -> Diagnostic {
        Diagnostic::invalid(message)
    }
}

#[expect(non_upper_case_globals, reason = "only a constant can be the alias of a variant")]
impl ErrorKind {
    #[deprecated(note = "use `ErrorKind::Invalid`")]
    pub const Text: ErrorKind = ErrorKind::Invalid;
    #[deprecated(note = "use `ErrorKind::Impossible`")]
    pub const Move: ErrorKind = ErrorKind::Impossible;
    #[deprecated(note = "use `ErrorKind::Unmet`")]
    pub const Expectation: ErrorKind = ErrorKind::Unmet;
}

impl Session {
    #[deprecated(note = "use `Session::design_choices`")]
    pub fn stances(&self) -> &'static [DesignChoice] {
        self.design_choices()
    }

    #[deprecated(note = "use `Session::restarted`")]
    pub fn anew(&self) -> Result<Session, String> {
        self.restarted()
    }

    #[deprecated(note = "use `Session::previous_scene`")]
    pub fn before(&self) -> Option<Scene> {
        self.previous_scene()
    }

    #[deprecated(note = "use `Session::at_step`")]
    pub fn seen_at<T>(&mut self, step: u64, look: impl FnOnce(&Session) -> T) -> T {
        self.at_step(step, look)
    }

    #[deprecated(note = "use `Session::step_traced`")]
    pub fn step_aloud(&mut self) -> Option<TraceLine> {
        self.step_traced()
    }

    #[deprecated(note = "use `Session::protocol_title`")]
    pub fn title(&self) -> &'static str {
        self.protocol_title()
    }
}

/// The old name of [`crate::session::reporting::runner`].
#[deprecated(note = "use `quorarium::session::runner`")]
pub mod story {
    use crate::session::Session;
    use crate::session::reporting::runner;

    pub type Outcome = runner::Outcome;

    pub fn run_scenario(text: &str, file: &str, wants_json: bool) -> Outcome {
        runner::run_scenario(text, file, wants_json)
    }

    pub fn run_within(text: &str, file: &str, steps: u64) -> Outcome {
        runner::run_within(text, file, steps)
    }

    pub fn end_of_scenario(text: &str, file: &str) -> Result<Session, Outcome> {
        runner::end_of_scenario(text, file)
    }
}

/// The old name of [`crate::session::opening::open`].
#[deprecated(note = "use `quorarium::session::open`")]
pub mod reading {
    use crate::deprecated;
    use crate::scenario::diagnostic::Diagnostic;
    use crate::session::opening::open;

    #[deprecated(
        note = "use `quorarium::session::open::OpenedScenario`, where `is_cut` is `is_truncated`"
    )]
    pub type Reading = deprecated::Reading;

    pub const STEPS_MAX: u64 = open::STEPS_MAX;

    #[deprecated(note = "use `quorarium::session::open::open_scenario`")]
    pub fn open(text: &str) -> Result<deprecated::Reading, Diagnostic> {
        open::open_scenario(text).map(deprecated::Reading::new)
    }

    pub fn open_within(text: &str, steps: Option<u64>) -> Result<deprecated::Reading, Diagnostic> {
        open::open_within(text, steps).map(deprecated::Reading::new)
    }
}
