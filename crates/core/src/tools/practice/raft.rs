//! Problems about Raft.

mod append;
mod commit;
mod election;
mod history;
mod logs;
mod overwrite;
mod possible;

use super::{Family, Group};
use quorarium_engine::translation::msg;

pub(super) static FAMILIES: &[Family] = &[
    Family {
        id: "raft-append",
        group: Group::Raft,
        title: msg!("Handling AppendEntries"),
        lesson: "raft-log-repair",
        protocols: &["raft"],
        generate: append::generate,
        is_advanced: None,
    },
    Family {
        id: "raft-possible-logs",
        group: Group::Raft,
        title: msg!("Possible logs"),
        lesson: "raft-log-repair",
        protocols: &["raft"],
        generate: possible::generate,
        is_advanced: None,
    },
    Family {
        id: "raft-election",
        group: Group::Raft,
        title: msg!("Election restriction"),
        lesson: "raft-who-may-lead",
        protocols: &["raft"],
        generate: election::generate,
        is_advanced: None,
    },
    Family {
        id: "raft-commit",
        group: Group::Raft,
        title: msg!("Commit rule"),
        lesson: "raft-figure-8",
        protocols: &["raft"],
        generate: commit::generate,
        is_advanced: None,
    },
    Family {
        id: "raft-overwrite",
        group: Group::Raft,
        title: msg!("Overwritten entries"),
        lesson: "raft-figure-8",
        protocols: &["raft"],
        generate: overwrite::generate,
        is_advanced: None,
    },
];
