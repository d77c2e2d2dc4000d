//! What a session says if no run can lead to the state that it started from.

use crate::scenario::diagnostic::Diagnostic;
use crate::session::Session;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::translation::tr;

impl Session {
    /// The reason why no run can lead to the state that the `given` lines describe.
    pub fn impossible_start(&self) -> Option<&Diagnostic> {
        self.impossible_start.as_ref()
    }

    /// The same, unless it has already been reported as an error.
    pub(crate) fn start_warning(&self) -> Option<Diagnostic> {
        self.impossible_start.clone().filter(Diagnostic::is_misleading)
    }

    /// The sentence that blames a violation on the starting state. There is none if a learner's
    /// code, a rule that is off or a lost disk may be the cause.
    pub fn blame(&self) -> Option<&'static str> {
        let world = self.world();
        self.impossible_start.as_ref()?;

        let mut records = (1..=self.position()).filter_map(|step| self.history().record(step));
        let has_lost_data = records.any(|it| it.kind.is_on_disk() && it.kind != EventKind::Backup);

        (world.is_sound() && !world.has_code() && !has_lost_data)
            .then(|| tr!("The cause is the impossible starting state, not the protocol."))
    }

    /// The description of a violation, followed by [`Session::blame`].
    pub(crate) fn with_blame(&self, violation: &str) -> String {
        match self.blame() {
            Some(blame) => format!("{violation} {blame}").trim_start().to_string(),
            None => violation.to_string(),
        }
    }
}
