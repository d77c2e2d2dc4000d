//! Writes a run as the text of a scenario.

pub mod export;
pub mod swarm_export;
