//! What is assumed about a protocol that does not declare a fact in its [`Profile`].
//!
//! These are guesses from names and from the number of roles, and no other shared code makes such
//! guesses. Protocols written for earlier releases and a learner's own code rely on them, so they
//! must not change. No built-in protocol uses them.

use super::domain::Domain;
use super::leadership::{Direction, Leadership, Pointers, Votes};
use super::profile::{Messages, Picture, Profile, Workload};
use super::timers::{TimerKind, TimerSpec};
use super::variables::{Contents, ProposalVariables, Variables};
use super::words::Words;
use crate::translation::msg;

pub(super) const ELECTED_ROLE: Option<&str> = Some("leading");

pub(super) const fn direction(profile: &Profile) -> Direction {
    match profile.roles.len() {
        0 => Direction::Unknown,
        1 => Direction::Leaderless,
        _ => Direction::Led,
    }
}

pub(super) fn leadership(profile: &Profile) -> Leadership {
    let domain = |name| profile.domains.iter().find(|(variable, _)| *variable == name);
    let is_leader = |role: &&str| ["leader", "leading", "primary"].contains(role);
    let has_leader = match domain("role") {
        Some((_, Domain::Word(roles))) => roles.iter().any(is_leader),
        _ => profile.roles.iter().any(|(_, role)| is_leader(role)),
    };

    Leadership {
        direction: direction(profile),
        has_leader,
        elected_role: ELECTED_ROLE,
        other_roles: &["follower", "following", "candidate", "looking"],
        shares_epochs: domain("votedFor").is_some(),
        votes: Some(Votes { variable: "votedFor", candidate: "candidate" }),
        pointers: domain("votedFor").map(|_| Pointers::new("matchIndex", "nextIndex")),
        recent_log: None,
        majority_rule: Some("raft.majority"),
    }
}

pub(super) const WORDS: Words = Words { leader_as_object: None, ..Words::USUAL };

pub(super) fn leader_as_object(role: &str) -> &'static str {
    if role == "primary" { msg!("primary {name}") } else { msg!("leader {name}") }
}

pub(super) fn has_log(profile: &Profile) -> bool {
    profile.vocabulary.place != "version"
}

pub(super) const fn picture(profile: &Profile) -> Picture {
    match profile.workload {
        _ if profile.member_roles.is_empty() => Picture::Ring,
        Workload::Transaction(_) => Picture::Transaction,
        Workload::Requests | Workload::Proposals(_) => Picture::Ballots,
    }
}

pub(super) fn timer(name: &'static str) -> TimerSpec {
    let known = TIMERS.iter().find(|timer| timer.name == name);
    known.copied().unwrap_or(TimerSpec::timeout(name))
}

const TIMERS: &[TimerSpec] = &[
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
    given_at_crash: &[],
    proposals: Some(ProposalVariables {
        number: None,
        promised: "promised",
        accepted: "accepted",
        learned: "learned",
    }),
    contents: &[
        ("stored", Contents::ValuesByKey),
        ("register", Contents::CommandsByKey),
        ("keys", Contents::RecordsByKey),
        ("znodes", Contents::RecordsByKey),
        ("leases", Contents::RecordsByKey),
        ("nodes", Contents::DomainByNode),
        ("own", Contents::Command),
        ("value", Contents::Command),
        ("learned", Contents::Command),
        ("reported", Contents::Proposal),
        ("events", Contents::Events),
        ("holder", Contents::Client),
        ("holders", Contents::Clients),
        ("connections", Contents::Clients),
        ("server", Contents::Node),
        ("compacted", Contents::Number),
        ("compactRevision", Contents::Number),
        ("cache", Contents::Number),
        ("nextSlot", Contents::Number),
        ("replicas", Contents::Number),
        ("electionTimeout", Contents::Duration),
        ("accepts", Contents::Anything),
        ("asked", Contents::Anything),
        ("token", Contents::Anything),
        ("knows", Contents::Anything),
        ("running", Contents::Anything),
        ("watches", Contents::Anything),
    ],
    global_contents: &[
        ("replicas", Contents::CountsByName),
        ("pods", Contents::CountsByName),
        ("running", Contents::CountsByName),
    ],
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::NodeStatus;
    use crate::protocol::epoch::Epoch;
    use crate::protocol::inspect::{Glyph, Vocabulary};
    use crate::protocols::all_protocols;

    const UNDECLARED: Profile = Profile {
        roles: &[(Glyph::Hexagon, "primary"), (Glyph::Circle, "backup")],
        domains: &[("votedFor", Domain::Node)],
        ..Profile::PLAIN
    };

    fn status(role: &'static str) -> NodeStatus {
        NodeStatus { role, epoch: Epoch::default(), leads: false }
    }

    #[test]
    fn the_roles_of_an_undeclared_protocol_decide_whether_it_has_a_leader() {
        let leadership = UNDECLARED.leadership();
        assert!(UNDECLARED.is_led() && leadership.has_leader && leadership.shares_epochs);
        assert!(UNDECLARED.is_elected(status("leading")));
        assert!(!UNDECLARED.is_elected(status("backup")));
        assert_eq!(UNDECLARED.words.name_leader("primary", "A"), "primary A");
        assert_eq!(UNDECLARED.words.name_leader("chief", "A"), "leader A");

        let alike = Profile { roles: &[(Glyph::Circle, "node")], ..Profile::PLAIN };
        assert!(alike.is_leaderless() && !alike.is_led());
        assert!(!alike.leadership().has_leader && !alike.leadership().shares_epochs);

        assert!(!Profile::PLAIN.is_leaderless() && !Profile::PLAIN.is_led());
    }

    #[test]
    fn the_names_of_an_undeclared_protocol_decide_what_they_mean() {
        assert_eq!(UNDECLARED.timer("election").kind, TimerKind::Election);
        assert_eq!(UNDECLARED.timer("heartbeat").kind, TimerKind::Heartbeat);
        assert_eq!(UNDECLARED.timer("ping").label, Some("Send ping"));
        assert_eq!(UNDECLARED.timer("tick"), TimerSpec::timeout("tick"));

        assert!(UNDECLARED.variables().numbered.contains(&"log"));
        assert_eq!(UNDECLARED.variables().contents_of("value", false), Some(Contents::Command));
        assert!(UNDECLARED.messages().electing.contains(&"Promise"));

        let vocabulary = Vocabulary { place: "version", ..UNDECLARED.vocabulary };
        assert!(UNDECLARED.has_log() && !Profile { vocabulary, ..UNDECLARED }.has_log());
    }

    #[test]
    fn a_declared_fact_overrides_the_guess() {
        const DECLARED: Profile = Profile {
            leadership: Some(Leadership::LEADERLESS),
            timers: &[TimerSpec::timeout("heartbeat")],
            variables: Some(Variables::NONE),
            has_log: Some(false),
            ..UNDECLARED
        };

        assert!(DECLARED.is_leaderless() && !DECLARED.is_elected(status("leading")));
        assert_eq!(DECLARED.timer("heartbeat").kind, TimerKind::Timeout);
        assert_eq!(DECLARED.variables().contents_of("value", false), None);
        assert!(!DECLARED.has_log());
    }

    #[test]
    fn no_built_in_protocol_relies_on_a_guess() {
        for protocol in all_protocols() {
            let profile = protocol.profile();
            let is_declared = profile.leadership.is_some()
                && profile.variables.is_some()
                && profile.messages.is_some()
                && profile.has_log.is_some()
                && profile.picture.is_some()
                && profile.words.leader_as_object.is_some();
            assert!(is_declared, "{}", profile.name);

            let timers = (0..protocol.timer_count()).map(|index| protocol.timer(index).name);
            let declared = profile.timers.iter().map(|timer| timer.name);
            assert_eq!(Vec::from_iter(timers), Vec::from_iter(declared), "{}", profile.name);
        }
    }
}
