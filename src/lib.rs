//! # Quorarium
//!
//! Real consensus protocols on a simulated network, with an explanation of every step.
//!
//! To run a scenario, start with [`session::runner`]. To step through a run, use [`session::Session`]. [`scenario`] defines the
//! language that both accept, [`render`] draws the result, and [`protocol`] is what a new protocol implements.
//!
//! **The three examples below are the API:** the items, methods and fields that they use stay compatible. Everything else is
//! internal and may change in any release, including the contents of [`protocol`] and the crates `quorarium-core` and
//! `quorarium-engine`. `docs/architecture.md` in the repository describes those.
//!
//! ## Check a scenario
//!
//! A scenario says what happens to a cluster, and what you expect as a result.
//!
//! ```
//! use quorarium::session::runner::run_scenario;
//!
//! let text = "
//!     cluster raft A B C
//!     timeout A
//!     settle
//!     crash B
//!     restart B
//!     expect B.votedFor = A
//! ";
//! let outcome = run_scenario(text, "vote.scenario", false);
//! assert_eq!(outcome.code, 0, "{}", outcome.complaint);
//!
//! // A server that does not persist its vote forgets the vote in a crash.
//! let forgetful = text.replace("timeout A", "rule off raft.persist-vote\ntimeout A");
//! assert_eq!(run_scenario(&forgetful, "vote.scenario", false).code, 1);
//! ```
//!
//! ## Step through a run, and rewind it
//!
//! ```
//! use quorarium::scenario::parse::parse_statement;
//! use quorarium::session::open::open_scenario;
//!
//! let mut session = open_scenario("cluster raft 3")?.session;
//! while session.world().leader().is_none() {
//!     let step = session.step_traced().expect("an election timer is running");
//!     println!("{} ({})", step.says, step.section);
//! }
//! let elected = session.position();
//!
//! session.perform(&parse_statement("crash leader")?)?;
//! assert!(session.world().leader().is_none());
//!
//! session.seek(elected);
//! assert!(session.world().leader().is_some());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! ## Draw a step as SVG
//!
//! ```
//! use quorarium::presets;
//! use quorarium::render::still;
//! use quorarium::render::stylesheet::{Theme, stylesheet};
//! use quorarium::session::open::open_scenario;
//!
//! let figure = presets::named("raft", "figure-8").expect("a built-in scenario");
//! let mut session = open_scenario(figure.text)?.session;
//! session.seek(56);
//!
//! let svg = still::picture(&session, 960, &stylesheet(Theme::Light));
//! assert!(svg.starts_with("<svg") && svg.contains("x←2"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
#![forbid(unsafe_code)]

#[cfg(any(feature = "early-pictures", not(feature = "generator")))]
#[doc(hidden)]
pub mod web;

#[cfg(test)]
#[path = "../tests/support/sweep.rs"]
mod sweep;

#[doc(hidden)]
pub mod class_list;

pub use quorarium_engine::protocol;

/// Runs scenarios, and steps through a run.
pub mod session {
    pub use quorarium_core::session::Session;

    /// Opens a scenario as a session.
    pub mod open {
        pub use quorarium_core::session::opening::open::{OpenedScenario, open_scenario};
    }

    /// Runs a whole scenario, and checks its expectations.
    pub mod runner {
        pub use quorarium_core::session::reporting::runner::{Outcome, run_scenario};
    }
}

/// The scenario language.
pub mod scenario {
    /// Reads statements.
    pub mod parse {
        pub use quorarium_core::scenario::parse::parse_statement;
    }

    /// The errors of statements and scenarios.
    pub mod diagnostic {
        pub use quorarium_core::scenario::diagnostic::Diagnostic;
    }
}

/// The built-in scenarios.
pub mod presets {
    pub use quorarium_core::scenario::presets::{Preset, named};
}

/// Draws a run.
pub mod render {
    /// Draws one step as SVG.
    pub mod still {
        pub use quorarium_core::picture::stills::still::picture;
    }

    /// The styles of a picture that has no page around it.
    pub mod stylesheet {
        pub use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
    }
}
