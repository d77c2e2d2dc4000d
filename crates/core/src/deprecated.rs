//! The names that earlier releases had for items that have since moved, kept as deprecated aliases.
//!
//! Each module here holds the aliases of one public module, which re-exports it with a glob. `#[deprecated]` has no effect
//! on `pub use`, so the aliases are type aliases, wrapper functions and modules. The engine has a file like this one.

pub mod compare;
pub mod contract;
pub mod count;
pub mod find;
pub mod kubernetes;
pub mod language;
pub mod message;
pub mod render;
pub mod root;
pub mod scenario;
pub mod session;
pub mod watching;

use crate::scenario::diagnostic::Diagnostic;
use crate::session::Session;
use crate::session::opening::open::OpenedScenario;

/// An [`OpenedScenario`] with its old field names. It is defined outside the deprecated modules because two of them use it.
pub struct Reading {
    /// The session after the scenario.
    pub session: Session,
    /// The errors of the statements that failed.
    pub problems: Vec<Diagnostic>,
    /// True if the run stopped at the step limit.
    pub is_cut: bool,
}

impl Reading {
    fn new(OpenedScenario { session, problems, is_truncated, .. }: OpenedScenario) -> Reading {
        Reading { session, problems, is_cut: is_truncated }
    }
}
