//! Problems about two-phase commit.

mod recovery;
mod run;

use super::{Family, Group};
use quorarium_engine::translation::msg;

pub(super) static FAMILIES: &[Family] = &[Family {
    id: "commit-recovery",
    group: Group::Transactions,
    title: msg!("Recovery in two-phase commit"),
    lesson: "two-phase-commit-blocking",
    protocols: &["two-phase-commit"],
    generate: recovery::generate,
    is_advanced: None,
}];
