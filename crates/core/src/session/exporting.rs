//! Writes a run as the text of a scenario.

pub(super) mod export;
pub mod swarm_export;
