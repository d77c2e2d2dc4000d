//! Problems about ideas that belong to no single protocol.

mod history;
mod linearizability;
mod partition;

use super::{Family, Group};
use quorarium_engine::translation::msg;

pub(super) static FAMILIES: &[Family] = &[
    Family {
        id: "partition",
        group: Group::Foundations,
        title: msg!("Quorums and partitions"),
        lesson: "quorums",
        protocols: &["raft"],
        generate: partition::generate,
        is_advanced: Some(partition::is_advanced),
    },
    Family {
        id: "linearizability",
        group: Group::Foundations,
        title: msg!("Linearizability"),
        lesson: "linearizability",
        protocols: &["register"],
        generate: linearizability::generate,
        is_advanced: None,
    },
];
