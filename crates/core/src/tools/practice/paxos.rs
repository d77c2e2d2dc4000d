//! Problems about Paxos.

mod acceptor;
mod chosen;
mod propose;
mod run;

use super::{Family, Group};
use quorarium_engine::translation::msg;

pub(super) static FAMILIES: &[Family] = &[
    Family {
        id: "paxos-acceptor",
        group: Group::Paxos,
        title: msg!("An acceptor's replies"),
        lesson: "paxos-two-phases",
        protocols: &["paxos"],
        generate: acceptor::generate,
        is_advanced: None,
    },
    Family {
        id: "paxos-propose",
        group: Group::Paxos,
        title: msg!("Choosing a value in Phase 2"),
        lesson: "paxos-keep-the-value",
        protocols: &["paxos"],
        generate: propose::generate,
        is_advanced: None,
    },
    Family {
        id: "paxos-chosen",
        group: Group::Paxos,
        title: msg!("When a value is chosen"),
        lesson: "paxos-learning",
        protocols: &["paxos"],
        generate: chosen::generate,
        is_advanced: None,
    },
];
