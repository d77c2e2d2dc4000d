//! What the simulator and the lab know about two-phase commit without running it.

use super::design_choices::DESIGN_CHOICES;
use super::host::{COORDINATORS, PARTICIPANTS};
use super::inspect::DOMAINS;
use super::options::*;
use super::rules::RULES;
use crate::protocol::headline::CountKind;
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::leadership::Leadership;
use crate::protocol::phases::MessagePhase;
use crate::protocol::profile::{Guarantee, LabPicture, Profile, Workload};
use crate::protocol::refusals::Refusals;
use crate::protocol::timers::TimerSpec;
use crate::protocol::transaction::PRESUMED_ABORT;
use crate::protocol::variables::Variables;
use crate::protocol::words::Words;
use crate::translation::msg;

pub(super) const PROFILE: Profile = Profile {
    name: "two-phase-commit",
    title: "Two-phase commit",
    description: "A transaction commits on every participant or on none. If the coordinator crashes at the wrong moment, they are blocked.",
    vocabulary: Vocabulary {
        epoch: "",
        letter: "",
        sample: "",
        place: "record",
        decided: "logged",
    },
    roles: &[(Glyph::Pentagon, COORDINATORS.name), (Glyph::Square, PARTICIPANTS.name)],
    member_roles: &[COORDINATORS, PARTICIPANTS],
    workload: Workload::Transaction(&COORDINATORS),
    guarantee: Guarantee::Atomicity,
    domains: DOMAINS,
    rules: RULES,
    options: &[&COOPERATIVE, &VOTE_TIMEOUT, &DECISION_TIMEOUT, &IDLE_TIMEOUT],
    extensions: &[&PRESUMED_ABORT],
    stances: DESIGN_CHOICES,
    picture: LabPicture::Transaction,
    leadership: Leadership::FIXED_ROLES,
    timers: &[
        TimerSpec::timeout("vote"),
        TimerSpec::timeout("resend").labeled(msg!("Resend now")),
        TimerSpec::timeout("decision"),
        TimerSpec::timeout("idle"),
        TimerSpec::timeout("recovery").labeled(msg!("Recover now")),
    ],
    variables: Variables { given_at_crash: &["records"], ..Variables::NONE },
    phases: PHASES,
    words: Words::USUAL,
    ..Profile::PLAIN
};

const PHASES: &[MessagePhase] = &[
    MessagePhase::new(msg!("Prepare"), msg!("Can every participant commit?"), &["Prepare"]),
    MessagePhase::new(msg!("Vote"), msg!("A yes vote is binding"), &["Vote"])
        .deciding(CountKind::YesVotes, msg!("all voted yes")),
    MessagePhase::new(
        msg!("Decision"),
        msg!("{sender} announces the outcome"),
        &["Commit", "Abort"],
    ),
    MessagePhase::new(msg!("Acknowledge"), msg!("Participants confirm it"), &["Ack"]),
    MessagePhase::new(msg!("Inquire"), msg!("What was the decision?"), &["DecisionRequest"]),
];

pub(super) const REFUSALS: Refusals = Refusals {
    options: &[
        NO_CLIENT_RETRY,
        NO_PRESUMED_COMMIT,
        (
            "election-quorum commit-quorum read-quorum write-quorum",
            "it has no quorums: a commit needs the vote of every participant",
        ),
    ],
    several: Some((&COORDINATORS, "use `cluster two-phase-commit-raft` to replicate it")),
    ..Refusals::NONE
};
