//! Problems about ZAB.

mod election;
mod ensemble;
mod sync;

use super::{Family, Group};
use quorarium_engine::translation::msg;

pub(super) static FAMILIES: &[Family] = &[
    Family {
        id: "zab-election",
        group: Group::Zab,
        title: msg!("Fast Leader Election"),
        lesson: "zab-discovery",
        protocols: &["zab"],
        generate: election::generate,
        is_advanced: None,
    },
    Family {
        id: "zab-sync",
        group: Group::Zab,
        title: msg!("DIFF, TRUNC or SNAP"),
        lesson: "zab-sync",
        protocols: &["zab"],
        generate: sync::generate,
        is_advanced: None,
    },
];
