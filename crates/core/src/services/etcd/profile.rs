//! What the simulator and the lab know about etcd without running it.

use super::client::CLIENT;
use super::command::Error;
use super::kubernetes::api::Status;
use super::{REQUEST_TIMEOUT, RESOURCE, STRICT_RECONFIG_CHECK, design_choices, kubernetes};
use crate::services::dialect::Dialect;
use crate::services::recipe::WORK;
use crate::services::recipe::resource::FENCING;
use quorarium_engine::protocol::domain::Domain;
use quorarium_engine::protocol::phases::MessagePhase;
use quorarium_engine::protocol::profile::{LabPicture, Profile};
use quorarium_engine::protocol::timers::{TimerKind, TimerSpec};
use quorarium_engine::protocol::variables::{Contents, Variables};
use quorarium_engine::protocol::words::Words;
use quorarium_engine::translation::msg;

pub(super) const PROFILE: Profile = Profile {
    name: "etcd",
    title: "etcd",
    description: "A key-value store built on Raft, with revisions, leases and watches. Kubernetes stores all its state in etcd.",
    options: &[&REQUEST_TIMEOUT, &STRICT_RECONFIG_CHECK, &FENCING, &WORK],
    domains: &[
        ("server", Domain::Node),
        ("lock", Domain::Word(&["waiting", "held", "suspended", "lost"])),
        ("holder", Domain::Node),
        ("holders", Domain::Nodes),
        ("branch", Domain::Word(&["then", "else"])),
        ("nodes", Domain::Word(&["Ready", "Unknown"])),
    ],
    stances: design_choices::DESIGN_CHOICES,
    programs: &[&CLIENT, &RESOURCE],
    components: kubernetes::COMPONENTS,
    runs_with: &[
        ("pre-vote", "on"),
        ("check-quorum", "on"),
        ("reads", "read-index"),
        ("no-op", "on"),
        ("config-on", "apply"),
    ],
    needs: &["reads", "no-op"],
    later_defaults: &[("config-on", "apply"), ("strict-reconfig-check", "on")],
    picture: LabPicture::Store,
    timers: &[
        TimerSpec::timeout("request"),
        TimerSpec::timeout("expiry").labeled(msg!("Check for expiry")),
        TimerSpec::timeout("no-leader"),
        TimerSpec::timeout("retry"),
        TimerSpec::timeout("cache"),
        TimerSpec::new("renew", TimerKind::KeepAlive).labeled(msg!("Renew lease")),
        TimerSpec::timeout("deadline"),
        TimerSpec::timeout("work").labeled(msg!("Finish work")),
        TimerSpec::timeout("stop").labeled(msg!("Shut down")),
        TimerSpec::timeout("resume").labeled(msg!("Resume watch")),
    ],
    variables: VARIABLES,
    phases: PHASES,
    words: WORDS,
    ..Profile::PLAIN
};

const PHASES: &[MessagePhase] = &[
    MessagePhase::new(
        msg!("Forward"),
        msg!("{sender} asks the leader"),
        &["Propose", "ReadIndex", "LeaseRenew"],
    ),
    MessagePhase::new(
        msg!("Forward reply"),
        msg!("The leader replies"),
        &["ReadIndexReply", "LeaseRenewReply"],
    ),
    MessagePhase::new(msg!("Watch"), msg!("Watchers receive the change"), &["Event"]),
    MessagePhase::new(msg!("Cancel"), msg!("A watch ends"), &["Cancel"]),
    MessagePhase::new(msg!("Write"), msg!("{sender} uses the resource"), &["Write"]),
    MessagePhase::new(msg!("Removed"), msg!("A member learns of its removal"), &["Removed"]),
];

const VARIABLES: Variables = Variables {
    contents: &[
        ("keys", Contents::RecordsByKey),
        ("leases", Contents::RecordsByKey),
        ("compacted", Contents::Number),
        ("compactRevision", Contents::Number),
        ("cache", Contents::Number),
        ("nodes", Contents::DomainByNode),
        ("server", Contents::Node),
        ("events", Contents::Events),
        ("holder", Contents::Client),
        ("holders", Contents::Clients),
        ("asked", Contents::Anything),
        ("token", Contents::Anything),
        ("running", Contents::Anything),
    ],
    global_contents: &[
        ("replicas", Contents::CountsByName),
        ("pods", Contents::CountsByName),
        ("running", Contents::CountsByName),
    ],
    ..Variables::NONE
};

const WORDS: Words = Words {
    stale_reads: Some(msg!("etcd allows serializable reads to be stale.")),
    ..Words::USUAL
};

pub(crate) static DIALECT: Dialect = Dialect {
    service: PROFILE.name,
    has_paths: false,
    has_revisions: true,
    errors: || {
        // The API server passes each of them on to kubectl.
        let forms = |error: Error| {
            [
                error.text().to_string(),
                Status::Etcd(error).to_string(),
                Status::Unanswered(error).to_string(),
            ]
        };
        Error::ALL.into_iter().flat_map(forms).collect()
    },
    successes: &["ok", "watching"],
    event_kinds: &["PUT:", "DELETE:"],
    event_form: "the form PUT:KEY=VALUE@REVISION or DELETE:KEY@REVISION",
};
