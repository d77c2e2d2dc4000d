//! What the names in a learner's code mean. That code declares no facts, so the usual names of the papers stand for them.

use quorarium_engine::protocol::leadership::{Leadership, Votes};
use quorarium_engine::protocol::profile::Messages;
use quorarium_engine::protocol::timers::{TimerKind, TimerSpec};
use quorarium_engine::protocol::variables::{Contents, Variables};
use quorarium_engine::translation::msg;

pub(super) const LEADERSHIP: Leadership = Leadership {
    elected_role: Some("leading"),
    other_roles: &["follower", "following", "candidate", "looking"],
    votes: Some(Votes { variable: "votedFor", candidate: "candidate" }),
    majority_rule: Some("raft.majority"),
    ..Leadership::LEADER
};

pub(super) const TIMERS: &[TimerSpec] = &[
    TimerSpec::HEARTBEAT,
    TimerSpec::ELECTION,
    TimerSpec::new("lease", TimerKind::Lease).labeled(msg!("Expire lease")),
    TimerSpec::new("ping", TimerKind::KeepAlive).labeled(msg!("Send ping")),
    TimerSpec::new("check-quorum", TimerKind::KeepAlive).labeled(msg!("Run CheckQuorum")),
    TimerSpec::new("renew", TimerKind::KeepAlive).labeled(msg!("Renew lease")),
    TimerSpec::new("connection", TimerKind::KeepAlive).labeled(msg!("Time out connection")),
    TimerSpec::timeout("silence").labeled(msg!("Time out connection")),
    TimerSpec::timeout("expiry").labeled(msg!("Check for expiry")),
    TimerSpec::timeout("connect").labeled(msg!("Try next server")),
    TimerSpec::timeout("finalize").labeled(msg!("Finalize election")),
    TimerSpec::timeout("recipe").labeled(msg!("Restart recipe")),
    TimerSpec::timeout("resume").labeled(msg!("Resume watch")),
    TimerSpec::timeout("work").labeled(msg!("Finish work")),
    TimerSpec::timeout("retire").labeled(msg!("Step down")),
    TimerSpec::timeout("resend").labeled(msg!("Resend now")),
    TimerSpec::timeout("status").labeled(msg!("Send status")),
    TimerSpec::timeout("stop").labeled(msg!("Shut down")),
];

pub(super) const MESSAGES: Messages = Messages {
    electing: &["RequestVoteReply", "Promise"],
    acknowledging: &["Accepted", "ACK"],
    synchronizing: &["DIFF", "TRUNC", "SNAP"],
    progress_field: Some("lastZxid"),
};

pub(super) const VARIABLES: Variables = Variables {
    logs: &["history", "log"],
    compacted: Some(("log", "snapshotIndex")),
    always_set: &["log", "history", "currentTerm", "acceptedEpoch", "currentEpoch"],
    numbered: &["log", "history", "n", "ballot", "promised", "accepted", "reported"],
    given_volatile: &["role", "commitIndex"],
    contents: &[
        ("value", Contents::Command),
        ("learned", Contents::Command),
        ("nextSlot", Contents::Number),
        ("electionTimeout", Contents::Duration),
    ],
    ..Variables::NONE
};
