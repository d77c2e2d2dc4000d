//! What the simulator and the lab know about PBFT without running it.

use super::design_choices::DESIGN_CHOICES;
use super::options::{CHECKPOINT_INTERVAL, STATUS_INTERVAL, VIEW_CHANGE_TIMEOUT};
use super::rules::RULES;
use crate::protocol::domain::Domain;
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::leadership::Leadership;
use crate::protocol::profile::{Messages, Picture, Profile};
use crate::protocol::refusals::Refusals;
use crate::protocol::timers::TimerSpec;
use crate::protocol::variables::Variables;
use crate::translation::msg;

pub(super) const PROFILE: Profile = Profile {
    name: "pbft",
    title: "PBFT",
    description: "Four replicas agree on the order of requests, even if one of them lies. Every replica checks with every other.",
    vocabulary: Vocabulary {
        epoch: "view",
        letter: "V",
        sample: "3",
        place: "sequence number",
        decided: "committed",
    },
    roles: &[(Glyph::Hexagon, "primary"), (Glyph::Diamond, "changing"), (Glyph::Circle, "backup")],
    domains: &[("primary", Domain::Node), ("viewChanges", Domain::Nodes)],
    rules: RULES,
    options: &[&VIEW_CHANGE_TIMEOUT, &CHECKPOINT_INTERVAL, &STATUS_INTERVAL],
    stances: DESIGN_CHOICES,
    runs_with: &[("client-network", "on"), ("client-retry", "200ms")],
    has_log: Some(true),
    picture: Some(Picture::Certificates),
    leadership: Some(Leadership { other_roles: &["backup", "changing"], ..Leadership::LEADER }),
    timers: &[
        TimerSpec::timeout("view-change"),
        TimerSpec::timeout("status").labeled(msg!("Send status")),
    ],
    variables: Some(Variables::NONE),
    messages: Some(Messages::NONE),
    ..Profile::PLAIN
};

pub(super) const REFUSALS: Refusals = Refusals {
    options: &[
        ("election-quorum commit-quorum", "its quorums always have 2f + 1 replicas"),
        (
            "clients rate entry-cost",
            "the load generator trusts a single reply. Use `request` instead",
        ),
    ],
    sizes: Some((
        &[4, 7, 3],
        "it needs 3f + 1 replicas: choose 4 or 7, or 3 to see why three are not enough",
    )),
    ..Refusals::NONE
};
