//! What the simulator and the lab know about ZooKeeper without running it.

use super::client::CLIENT;
use super::command::Error;
use super::{RENEW_SESSION, RESOURCE, SESSION_TIMEOUT, TICK, design_choices};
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
    name: "zookeeper",
    title: "ZooKeeper",
    description: "A tree of znodes with sessions and watches, built on ZAB and used for locks, leader election and service discovery.",
    options: &[&SESSION_TIMEOUT, &RENEW_SESSION, &TICK, &FENCING, &WORK],
    domains: &[
        ("server", Domain::Node),
        ("lock", Domain::Word(&["waiting", "held", "suspended", "lost"])),
        ("holder", Domain::Node),
        ("holders", Domain::Nodes),
        (
            "session",
            Domain::Word(&["connecting", "connected", "disconnected", "expired", "closed"]),
        ),
        ("sessions", Domain::Clients),
        ("connections", Domain::Nodes),
    ],
    stances: design_choices::DESIGN_CHOICES,
    programs: &[&CLIENT, &RESOURCE],
    runs_with: &[
        ("mode", "zookeeper"),
        ("election", "fle"),
        ("reads", "local"),
        ("client-network", "on"),
        ("counter-limit", "4294967295"),
    ],
    needs: &["mode", "election", "reads", "client-network"],
    later_defaults: &[("renew-session", "on")],
    logs_results: true,
    picture: LabPicture::Recipes,
    timers: &[
        TimerSpec::timeout("expiry").labeled(msg!("Check for expiry")),
        TimerSpec::new("ping", TimerKind::KeepAlive).labeled(msg!("Send ping")),
        TimerSpec::timeout("silence").labeled(msg!("Time out connection")),
        TimerSpec::timeout("connect").labeled(msg!("Try next server")),
        TimerSpec::timeout("recipe").labeled(msg!("Restart recipe")),
        TimerSpec::timeout("work").labeled(msg!("Finish work")),
    ],
    variables: VARIABLES,
    phases: PHASES,
    words: WORDS,
    ..Profile::PLAIN
};

const PHASES: &[MessagePhase] = &[
    MessagePhase::new(msg!("Connect"), msg!("{sender} asks for a session"), &["Connect"]),
    MessagePhase::new(msg!("Session"), msg!("Is the session valid?"), &["ConnectReply"]),
    MessagePhase::new(msg!("Keep alive"), msg!("The session must not expire"), &["Ping", "Touch"]),
    MessagePhase::new(msg!("Ping reply"), msg!("The server is still there"), &["PingReply"]),
    MessagePhase::new(
        msg!("Forward"),
        msg!("{sender} asks the leader"),
        &["Forward", "Revalidate"],
    ),
    MessagePhase::new(
        msg!("Forward reply"),
        msg!("The leader replies"),
        &["SyncReply", "RevalidateReply"],
    ),
    MessagePhase::new(msg!("Watch"), msg!("A watch fires once"), &["Event"]),
    MessagePhase::new(msg!("Write"), msg!("{sender} uses the resource"), &["Write"]),
];

const VARIABLES: Variables = Variables {
    contents: &[
        ("znodes", Contents::RecordsByKey),
        ("connections", Contents::Clients),
        ("server", Contents::Node),
        ("events", Contents::Events),
        ("holder", Contents::Client),
        ("holders", Contents::Clients),
        ("asked", Contents::Anything),
        ("token", Contents::Anything),
        ("knows", Contents::Anything),
        ("watches", Contents::Anything),
    ],
    ..Variables::NONE
};

const WORDS: Words = Words {
    truncated: msg!("discarded"),
    default_server: msg!("the client's server"),
    ..Words::USUAL
};

pub(crate) static DIALECT: Dialect = Dialect {
    service: PROFILE.name,
    has_paths: true,
    has_revisions: false,
    errors: || Error::ALL.map(|it| it.text()).to_vec(),
    successes: &["ok", "exists"],
    event_kinds: &["created:", "changed:", "deleted:", "children:"],
    event_form: "one of the forms created:PATH, changed:PATH, deleted:PATH, children:PATH",
};
