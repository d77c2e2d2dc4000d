//! What the simulator and the lab know about PBFT without running it.

use super::design_choices::DESIGN_CHOICES;
use super::options::{CHECKPOINT_INTERVAL, STATUS_INTERVAL, VIEW_CHANGE_TIMEOUT};
use super::rules::{COMMIT_QUORUM, PREPARE_QUORUM, RULES};
use crate::protocol::domain::Domain;
use crate::protocol::headline::CountKind;
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::leadership::Leadership;
use crate::protocol::phases::MessagePhase;
use crate::protocol::profile::{LabPicture, MainAction, Profile};
use crate::protocol::refusals::Refusals;
use crate::protocol::timers::TimerSpec;
use crate::protocol::words::Words;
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
    picture: LabPicture::Certificates,
    leadership: Leadership { other_roles: &["backup", "changing"], ..Leadership::LEADER },
    timers: &[
        TimerSpec::timeout("view-change"),
        TimerSpec::timeout("status").labeled(msg!("Send status")),
    ],
    phases: PHASES,
    words: WORDS,
    main_action: Some(MainAction::Lie),
    main_invariant: Some("SafetyInv"),
    ..Profile::PLAIN
};

const PHASES: &[MessagePhase] = &[
    MessagePhase::new(msg!("Request"), msg!("{sender} asks the primary"), &["Request"]),
    MessagePhase::new(
        msg!("Pre-prepare"),
        msg!("{sender} gives it number {index}"),
        &["PrePrepare"],
    ),
    MessagePhase::new(msg!("Prepare"), msg!("Did we all hear the same?"), &["Prepare"])
        .deciding(CountKind::Accepts, msg!("prepared"))
        .by_rule(&PREPARE_QUORUM, "backups"),
    MessagePhase::new(msg!("Commit"), msg!("Have enough of us prepared?"), &["Commit"])
        .deciding(CountKind::Prepares, msg!("committed"))
        .by_rule(&COMMIT_QUORUM, "signers"),
    MessagePhase::new(msg!("Reply"), msg!("Execute and reply"), &["Reply"]),
    MessagePhase::new(msg!("Forward"), msg!("Backups tell the primary"), &["Forward"]),
    MessagePhase::new(
        msg!("View change"),
        msg!("Replicas report what they prepared"),
        &["ViewChange"],
    )
    .deciding(CountKind::ViewChanges, msg!("new view")),
    MessagePhase::new(msg!("New view"), msg!("{sender} proves that it is primary"), &["NewView"]),
    MessagePhase::new(msg!("Checkpoint"), msg!("Do our states match?"), &["Checkpoint"]),
    MessagePhase::new(msg!("Status"), msg!("What has a replica missed?"), &["Status"]),
    MessagePhase::new(msg!("State transfer"), msg!("A replica catches up"), &["State"]),
];

/// PBFT elects no leader. The number of a view determines its primary.
const WORDS: Words = Words {
    leader: "primary",
    no_leader: msg!("no primary"),
    no_leader_for: msg!("no primary, {length}"),
    election: msg!("view change"),
    lane: msg!("Primary"),
    band: msg!("Primary {name}"),
    leads: msg!("{name} is primary"),
    leads_in: msg!("{name} is primary, {number}"),
    periods: msg!("Primaries: {primaries}"),
    isolate: msg!("Isolate the primary"),
    outnumber: msg!("Primary in the minority"),
    write_target: msg!("A client write sets x at a primary."),
    none_stepped_down: msg!("No primary has stepped down yet"),
    both_led: msg!("{old} and {new} both acted as the primary for {time}."),
    no_successor: msg!("No other node became the primary before then."),
    failover: msg!("{primary} becomes the new primary after "),
    leader_as_object: msg!("primary {name}"),
    default_server: msg!("the primary"),
    ..Words::USUAL
};

pub(super) const REFUSALS: Refusals = Refusals {
    options: &[
        (
            "election-quorum commit-quorum",
            "the number of replicas determines its quorums. To try 2f + 1 with 5 or 6 replicas, write `rule off pbft.quorum-size`",
        ),
        (
            "clients rate entry-cost",
            "the load generator trusts a single reply. Use `request` instead",
        ),
    ],
    // Random runs take the first size that is large enough, so another order would change every seed's run.
    sizes: Some((
        &[4, 7, 3, 5, 6, 8, 9],
        "it needs at least 3f + 1 replicas to tolerate f liars: choose 4 to 9, or 3 to see why three are not enough",
    )),
    ..Refusals::NONE
};
