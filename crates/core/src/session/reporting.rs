//! Runs a whole scenario, and reports its outcome as text or as JSON.

pub mod json;
pub mod runner;
