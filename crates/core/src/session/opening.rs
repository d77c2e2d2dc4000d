//! Opens a session from a scenario: its cluster, its given state, and any code or recording.

pub mod code;
pub(crate) mod given;
mod impossible_start;
mod naming;
pub mod open;
pub mod recording;
pub mod setup;
pub mod trust;
