//! What the simulator and the lab know about the quorum register without running it.

use super::design_choices::DESIGN_CHOICES;
use super::node::*;
use super::rules::RULES;
use crate::protocol::domain::Domain;
use crate::protocol::headline::CountKind;
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::leadership::Leadership;
use crate::protocol::phases::MessagePhase;
use crate::protocol::profile::{MainAction, Profile};
use crate::protocol::quorum_sizes::{READ_QUORUM, WRITE_QUORUM};
use crate::protocol::refusals::Refusals;
use crate::protocol::timers::TimerSpec;
use crate::protocol::variables::{Contents, Variables};
use crate::protocol::words::Words;
use crate::translation::msg;

const NO_RETRIES: &str =
    "a retried write would get a second timestamp, and so could take effect twice";

pub(super) const PROFILE: Profile = Profile {
    name: "quorum-register",
    title: "Quorum register",
    description: "Any replica serves a read or a write by contacting a quorum (ABD). That is linearizable, but it is not consensus.",
    vocabulary: Vocabulary {
        epoch: "timestamp",
        letter: "",
        sample: "3.A",
        place: "version",
        decided: "stored",
    },
    roles: &[(Glyph::Circle, "replica")],
    domains: &[("phase", Domain::Word(&["idle", "query", "store"])), ("replied", Domain::Nodes)],
    rules: RULES,
    options: &[&READ_QUORUM, &WRITE_QUORUM, &RESEND_AFTER],
    stances: DESIGN_CHOICES,
    has_log: false,
    leadership: Leadership::LEADERLESS,
    timers: &[TimerSpec::timeout("resend").labeled(msg!("Resend now"))],
    variables: Variables {
        numbered: &["timestamp"],
        contents: &[("stored", Contents::ValuesByKey)],
        ..Variables::NONE
    },
    phases: PHASES,
    words: Words::USUAL,
    main_action: Some(MainAction::Read),
    ..Profile::PLAIN
};

const PHASES: &[MessagePhase] = &[
    MessagePhase::new(msg!("Query"), msg!("{sender} asks for timestamps"), &["Query"]),
    MessagePhase::new(msg!("Report"), msg!("Which version is the newest?"), &["QueryReply"])
        .deciding(CountKind::Replies, msg!("quorum")),
    MessagePhase::new(msg!("Store"), msg!("{sender} sends the newest version"), &["Store"]),
    MessagePhase::new(msg!("Acknowledge"), msg!("Replicas keep the newer one"), &["StoreReply"])
        .deciding(CountKind::Acknowledgments, msg!("complete")),
];

pub(super) const REFUSALS: Refusals = Refusals {
    options: &[
        ("client-retry", NO_RETRIES),
        (
            "election-quorum commit-quorum",
            "it has no leader and no log. Set read-quorum and write-quorum instead",
        ),
    ],
    retried_writes: Some(NO_RETRIES),
    ..Refusals::NONE
};
