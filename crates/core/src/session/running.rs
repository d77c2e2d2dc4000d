//! Performs statements and lets time pass, within limits.

pub(crate) mod advance;
pub mod branch_name;
pub(super) mod budget;
pub mod capacity;
pub(super) mod checks;
pub(crate) mod explore;
pub mod multi_raft;
mod perform;
mod rehearsal;
pub(crate) mod rejections;
pub mod simulation;
mod turn;
mod wait;
