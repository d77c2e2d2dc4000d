//! Performs statements and lets time pass, within limits.

pub mod advance;
pub mod branch_name;
pub(super) mod budget;
pub mod capacity;
pub(super) mod checks;
pub mod explore;
pub mod multi_raft;
pub(crate) mod perform;
pub(super) mod rehearsal;
pub(crate) mod rejections;
pub mod simulation;
mod turn;
pub(crate) mod wait;
