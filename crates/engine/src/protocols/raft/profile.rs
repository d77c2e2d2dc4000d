//! What the simulator and the lab know about Raft without running it.

use super::design_choices::DESIGN_CHOICES;
use super::options::*;
use super::rules::*;
use crate::protocol::domain::{Domain, Numbering};
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::leadership::{Leadership, Votes};
use crate::protocol::profile::{Messages, Picture, Profile, Transport};
use crate::protocol::timers::{TimerKind, TimerSpec};
use crate::protocol::variables::{Contents, Variables};
use crate::protocol::words::Words;
use crate::translation::msg;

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
    has_log: Some(true),
    picture: Some(Picture::Ring),
    leadership: Some(Leadership {
        other_roles: &["follower", "candidate"],
        shares_epochs: true,
        votes: Some(Votes { variable: "votedFor", candidate: "candidate" }),
        majority_rule: Some(MAJORITY.id),
        ..Leadership::LEADER
    }),
    timers: &[
        TimerSpec::ELECTION,
        TimerSpec::HEARTBEAT,
        TimerSpec::new("check-quorum", TimerKind::KeepAlive).labeled(msg!("Run CheckQuorum")),
        TimerSpec::new("lease", TimerKind::Lease).labeled(msg!("Expire lease")),
        TimerSpec::timeout("transfer"),
        TimerSpec::timeout("catch-up"),
        TimerSpec::timeout("snapshot"),
        TimerSpec::timeout("retire").labeled(msg!("Step down")),
    ],
    variables: Some(Variables {
        logs: &["log"],
        compacted: Some(("log", "snapshotIndex")),
        always_set: &["log", "currentTerm"],
        numbered: &["log"],
        given_volatile: &["role", "commitIndex"],
        contents: &[("electionTimeout", Contents::Duration)],
        ..Variables::NONE
    }),
    messages: Some(Messages { electing: &["RequestVoteReply"], ..Messages::NONE }),
    words: Words::USUAL,
    ..Profile::PLAIN
};
