//! What the simulator and the lab know about ZAB without running it.

use super::design_choices::DESIGN_CHOICES;
use super::options::*;
use super::rules::*;
use crate::protocol::domain::{Domain, Numbering};
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::profile::{Guarantee, Profile, Transport};

pub(super) const PROFILE: Profile = Profile {
    name: "zab",
    title: "ZAB",
    description: "ZooKeeper's atomic broadcast: a new leader first synchronizes with a quorum, and each leader's writes are delivered in order.",
    vocabulary: Vocabulary {
        epoch: "epoch",
        letter: "e",
        sample: "3",
        place: "index",
        decided: "committed",
    },
    roles: &[
        (Glyph::Hexagon, "leading"),
        (Glyph::Diamond, "looking"),
        (Glyph::Circle, "following"),
    ],
    transport: Transport::Connection,
    fifo: Some(&FIFO),
    guarantee: Guarantee::LinearizableWrites,
    awaits_next_epoch: true,
    rules: RULES,
    options: OPTIONS,
    domains: &[
        ("phase", Domain::Word(&["election", "discovery", "synchronization", "broadcast"])),
        ("history", Domain::Entries(Numbering::Zxid)),
        ("lastZxid", Domain::Number(Numbering::Zxid)),
        ("lastCommitted", Domain::Number(Numbering::Zxid)),
        ("vote", Domain::Node),
        ("cepochs", Domain::Nodes),
        ("ackEpochs", Domain::Nodes),
        ("ackLeaders", Domain::Nodes),
    ],
    stances: DESIGN_CHOICES,
    ..Profile::PLAIN
};
