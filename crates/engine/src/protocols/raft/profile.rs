//! What the simulator and the lab know about Raft without running it.

use super::design_choices::DESIGN_CHOICES;
use super::options::*;
use super::rules::*;
use crate::protocol::domain::{Domain, Numbering};
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::profile::{Profile, Transport};

pub(super) const PROFILE: Profile = Profile {
    name: "raft",
    title: "Raft",
    description: "An elected leader replicates its log to the followers, and a committed entry is never lost.",
    vocabulary: Vocabulary {
        epoch: "term",
        letter: "T",
        sample: "3",
        place: "index",
        decided: "committed",
    },
    roles: &[
        (Glyph::Hexagon, "leader"),
        (Glyph::Diamond, "candidate"),
        (Glyph::Circle, "follower"),
    ],
    transport: Transport::Datagram,
    is_administered: true,
    after_changes: &[("pre-vote", "on"), ("check-quorum", "on"), ("no-op", "on")],
    rules: RULES,
    options: OPTIONS,
    extensions: EXTENSIONS,
    domains: &[
        ("role", Domain::Word(&["leader", "candidate", "pre-candidate", "follower", "learner"])),
        ("votedFor", Domain::Node),
        ("log", Domain::Entries(Numbering::Term)),
        ("config", Domain::Nodes),
        ("oldConfig", Domain::Nodes),
        ("learners", Domain::Nodes),
        ("votesGranted", Domain::Nodes),
        ("nextIndex", Domain::ByNode),
        ("matchIndex", Domain::ByNode),
    ],
    stances: DESIGN_CHOICES,
    ..Profile::PLAIN
};
