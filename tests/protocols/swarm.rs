//! The swarm, for as long as a test may take: what it must not find, and what it must.

use crate::support::sweep;
use quorarium_core::catalog;
use quorarium_core::catalog::find_protocol;
use quorarium_core::session::exporting::swarm_export;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::rule::{Rule, Switch};
use quorarium_engine::protocols::ProtocolEntry;
use quorarium_engine::sim::swarm::shrink::shortest;
use quorarium_engine::sim::swarm::{self, Failure, Finding, Report, SwarmOptions};

/// The number of seeds that CI tries. `quorarium swarm raft` tries 2,000.
const SEEDS: u32 = 50;

/// An early seed that finds each rule missing, by `quorarium swarm PROTOCOL --seeds 200000 --rule-off ID`. That of a recipe
/// has one on each service.
const FIRST_SEEDS: &[(&str, u32)] = &[
    ("raft.persist-term", 2),
    ("raft.persist-vote", 2),
    ("raft.sync-before-reply", 1),
    ("raft.refuse-voted", 2),
    ("raft.refuse-log", 2),
    ("raft.term-before-length", 4),
    ("raft.votes-of-this-term", 145),
    ("raft.majority", 1),
    ("raft.refuse-old-term", 55),
    ("raft.consistency-check", 2),
    ("raft.truncate-conflict", 2),
    ("raft.match-what-was-sent", 1),
    ("raft.ignore-stale-refusal", 10),
    ("raft.commit-current-term", 10),
    ("raft.follower-commit", 134),
    ("raft.commit-within-log", 4),
    ("raft.commit-never-falls", 2),
    ("raft.sessions", 368),
    ("raft.hold-to-leader", 62589),
    ("raft.one-change-at-a-time", 76),
    ("raft.config-needs-term-commit", 96139),
    ("raft.joint-for-several", 13),
    ("raft.removed-counts-nowhere", 48),
    ("raft.snapshot-has-sessions", 877),
    ("raft.snapshot-keeps-suffix", 180),
    ("raft.read-after-own-entry", 29),
    ("raft.read-confirms-leader", 174),
    ("raft.transfer-ends-lease", 57475),
    ("paxos.own-numbers", 58),
    ("paxos.fresh-number", 2),
    ("paxos.a-value-to-propose", 118),
    ("paxos.refuse-prepare", 1),
    ("paxos.report-accepted", 1),
    ("paxos.distinct-promises", 1),
    ("paxos.promises-of-this-number", 1),
    ("paxos.majority-of-promises", 1),
    ("paxos.adopt-reported", 1),
    ("paxos.highest-numbered", 202),
    ("paxos.refuse-accept", 1),
    ("paxos.raise-on-accept", 1),
    ("paxos.count-one-number", 123),
    ("paxos.majority-of-accepts", 14),
    ("paxos.persist-number", 42120),
    ("paxos.persist-promise", 2),
    ("paxos.persist-accepted", 4),
    ("paxos.sync-before-reply", 8),
    ("multi-paxos.persist-promise", 2),
    ("multi-paxos.persist-accept", 4),
    ("multi-paxos.sync-before-reply", 1),
    ("multi-paxos.fresh-ballot", 4608),
    ("multi-paxos.highest-ballot-value", 2),
    ("multi-paxos.phase-1-quorum", 2),
    ("multi-paxos.adopt-reported", 2),
    ("multi-paxos.refuse-accept", 2),
    ("multi-paxos.votes-of-this-ballot", 1894),
    ("multi-paxos.phase-2-quorum", 1),
    ("multi-paxos.commit-same-ballot", 33),
    ("multi-paxos.contiguous", 2),
    ("multi-paxos.sessions", 306),
    ("register.newest-wins", 1),
    ("quorum-register.write-back", 42),
    ("quorum-register.query-before-write", 4),
    ("quorum-register.keep-newer", 4),
    ("quorum-register.persist-before-ack", 463),
    ("two-phase-commit.unanimity", 2),
    ("two-phase-commit.persist-prepare", 14),
    ("two-phase-commit.persist-decision", 1),
    ("two-phase-commit.no-abort-after-yes", 14),
    ("two-phase-commit.no-commit-on-timeout", 2),
    ("two-phase-commit-raft.commit-before-announcing", 195),
    ("two-phase-commit-raft.recover-from-log", 33),
    ("pbft.commit-quorum", 5),
    ("pbft.prepare-quorum", 1),
    ("pbft.quorum-size", 1),
    ("pbft.matching-votes", 1),
    ("pbft.report-prepared", 9),
    ("pbft.check-certificates", 10),
    ("pbft.exactly-once", 7),
    ("pbft.check-new-view", 64),
    ("pbft.one-pre-prepare", 58),
    ("pbft.commit-phase", 3),
    ("pbft.matching-replies", 1),
    ("pbft.highest-view", 416),
    ("pbft.view-change-quorum", 1623),
    ("zab.persist-accepted-epoch", 2),
    ("zab.log-before-ack", 5),
    ("zab.majority", 1),
    ("zab.promise-once", 11165),
    ("zab.adopt-history", 2),
    ("zab.epoch-before-zxid", 153),
    ("zab.drop-unknown", 13),
    ("zab.persist-before-ack-leader", 22),
    ("zab.history-before-epoch", 73),
    ("zab.activate", 3),
    ("zab.propose-after-activation", 4),
    ("zab.propose-to-all-sent", 20),
    ("zab.fifo", 2),
    ("zab.reload", 1),
    ("zab.serve-after-activation", 3),
    ("zab.refuse-behind", 428),
    ("zab.sessions", 108),
    ("etcd.compare-when-applied", 1),
    ("etcd.confirm-reads", 184),
    ("etcd.expire-through-log", 3),
    ("etcd.extend-leases", 3),
    ("etcd.keep-create", 2),
    ("etcd.leave-lease", 2052),
    ("etcd.one-revision", 19),
    ("etcd.refuse-compacted", 44),
    ("kubernetes.answer-after-commit", 2),
    ("kubernetes.compare-version", 2),
    ("kubernetes.resume-from-last", 36),
    ("recipe.look-before-taking on etcd", 225),
    ("recipe.stop-when-disconnected on etcd", 17),
    ("recipe.fence on etcd", 11796),
    ("zookeeper.prepare-on-proposed", 9),
    ("zookeeper.read-behind-own-writes", 2),
    ("zookeeper.event-before-data", 36),
    ("zookeeper.rewatch-from-last", 49),
    ("zookeeper.close-through-log", 1),
    ("zookeeper.extend-sessions", 13),
    ("zookeeper.refuse-behind", 442),
    ("recipe.look-before-taking on zookeeper", 856),
    ("recipe.stop-when-disconnected on zookeeper", 356),
    ("recipe.fence on zookeeper", 12146),
    ("recipe.find-own-node on zookeeper", 44),
    ("recipe.ask-again on zookeeper", 49),
    ("recipe.earlier-writers on zookeeper", 507),
];

/// No seed among 200,000 is seen to miss the first of these, and none among 30,000 the second.
/// `tests/protocols/mutants.rs` shows what each one protects.
const NOT_MISSED: &[&str] = &["raft.lease-outlives-restart", "kubernetes.bind-once"];

/// Options with their values.
type Set = &'static [(&'static str, &'static str)];

/// Rules that are missed only, or sooner, where these options are set.
const OPTIONS: &[(&str, Set)] = &[
    ("zab.promise-once", &[("election", "oracle"), ("mode", "paper")]),
    ("raft.hold-to-leader", LEASES),
    ("raft.transfer-ends-lease", LEASES),
    ("recipe.fence on etcd", &[("fencing", "on"), ("work", "2s")]),
    (
        "recipe.fence on zookeeper",
        &[
            ("fencing", "on"),
            ("work", "2s"),
            ("loss", "0%"),
            ("latency", "1ms"),
            ("session-timeout", "400ms"),
        ],
    ),
    ("zookeeper.refuse-behind", &[("sync-limit", "3s")]),
];

/// Reads that rely on clocks.
const LEASES: Set = &[("reads", "lease"), ("client-network", "off")];

/// True if a line of these lists is about this rule on this protocol.
fn means(id: &str, kind: &dyn AnyProtocol, rule: &Rule) -> bool {
    id == rule.id || id == format!("{} on {}", rule.id, kind.profile().name)
}

fn options(kind: &dyn AnyProtocol, rule_off: Option<&'static Rule>) -> SwarmOptions {
    let known = OPTIONS.iter().filter(|(id, _)| rule_off.is_some_and(|rule| means(id, kind, rule)));
    let set = known.flat_map(|(_, set)| *set);
    let set = set.map(|(name, value)| (name.to_string(), value.to_string())).collect();
    SwarmOptions { events: 2000, rule_off, set, ..SwarmOptions::default() }
}

fn run(kind: &'static dyn AnyProtocol, seed: u32, rule_off: Option<&'static Rule>) -> Report {
    swarm::run(kind, seed, &options(kind, rule_off))
}

fn rules() -> impl Iterator<Item = (&'static dyn AnyProtocol, &'static Rule)> {
    catalog::loaded()
        .flat_map(|kind| catalog::own_rules(kind).into_iter().map(move |rule| (kind, rule)))
}

fn safety_rules() -> impl Iterator<Item = (&'static dyn AnyProtocol, &'static Rule)> {
    rules().filter(|(_, rule)| matches!(rule.switch, Switch::Safety { .. }))
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn nothing_breaks_while_all_rules_are_on() {
    let seeds = sweep::scaled(SEEDS);
    for kind in catalog::loaded() {
        let (mut events, mut committed) = (0, 0);
        sweep::each(SEEDS, |seed| {
            let report = run(kind, seed, None);
            if let Some(Finding { failure, step, because, .. }) = report.found {
                panic!("{}, seed {seed}, step {step}: {failure}. {because}", kind.profile().name);
            }
            assert!(
                !report.undecided,
                "{}, seed {seed}: undecided is not passed",
                kind.profile().name
            );
            events += report.events;
            committed += report.committed;
        });
        println!(
            "{}: {seeds} seeds, {events} events, {committed} commands committed",
            kind.profile().name
        );
        // A swarm that strangles every cluster would break nothing either. Where there is one decision, a seed has one.
        let least = match kind.profile().workload {
            Workload::Requests => seeds,
            Workload::Proposals(_) => seeds / 2,
            // Most transactions abort, because almost any fault forces that.
            Workload::Transaction(_) => seeds / 10,
        };
        assert!(
            committed > u64::from(least),
            "{}: hardly anything was decided",
            kind.profile().name
        );
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_seed_is_the_same_run_every_time() {
    for kind in catalog::loaded() {
        let runs = |seed| run(kind, seed, None);
        for seed in [1, 2, 77, u32::MAX] {
            assert_eq!(runs(seed), runs(seed), "{}, seed {seed}", kind.profile().name);
        }
        assert_ne!(runs(1).fingerprint, runs(2).fingerprint);
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_safety_rule_is_missed_when_it_is_off() {
    for (kind, rule) in safety_rules().filter(|(_, rule)| !NOT_MISSED.contains(&rule.id)) {
        let known = FIRST_SEEDS.iter().find(|(id, _)| means(id, kind, rule));
        let (_, seed) = known.unwrap_or_else(|| panic!("{} has no seed in this list", rule.id));
        let report = run(kind, *seed, Some(rule));
        assert!(
            report.found.is_some(),
            "without {} seed {seed} finds nothing now. Look for its first seed again: see FIRST_SEEDS",
            rule.id
        );
        let on = SwarmOptions { rule_off: None, ..options(kind, Some(rule)) };
        let on = swarm::run(kind, *seed, &on);
        assert_eq!(on.found, None, "with {} on, seed {seed} ends safe", rule.id);
    }
}

/// What is told of a seed that fails: the scenario.
fn told(kind: &'static dyn AnyProtocol, seed: u32, options: &SwarmOptions) -> String {
    let failure = swarm::run(kind, seed, options).found.expect("the seed finds something").failure;
    let short = shortest(kind, seed, options, failure).expect("moves by hand lead there");
    swarm_export::scenario(&short, failure)
}

/// Rules whose loss is told in at most so many moves: one of each protocol.
const TOLD: &[(&str, usize)] = &[
    ("raft.refuse-log", 16),
    ("paxos.report-accepted", 16),
    ("multi-paxos.adopt-reported", 16),
    ("register.newest-wins", 16),
    ("two-phase-commit.persist-prepare", 16),
    ("zab.adopt-history", 16),
];

/// What is told leads to the same failure, and no move of it can be left out.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn what_a_seed_finds_is_told_short() {
    for (id, most) in TOLD {
        let (kind, rule) = safety_rules().find(|(_, rule)| rule.id == *id).unwrap();
        let (_, seed) = FIRST_SEEDS.iter().find(|(known, _)| known == id).unwrap();
        let scenario = told(kind, *seed, &options(kind, Some(rule)));
        let code = |text: &str| run_scenario(text, id, false).code;
        assert_eq!(code(&scenario), 0, "{scenario}");
        let lines: Vec<&str> = scenario.lines().collect();
        let begin = lines.iter().position(|line| *line == "network manual").unwrap() + 1;
        let moves = begin..lines.len() - 1;
        assert!((1..=*most).contains(&moves.len()), "{} moves:\n{scenario}", moves.len());
        for place in moves {
            let rest = [&lines[..place], &lines[place + 1..]].concat().join("\n");
            assert_ne!(code(&rest), 0, "{} can be left out:\n{scenario}", lines[place]);
        }
    }
}

/// Rules of liveness without which some cluster does not come back, with the first seed that shows it.
const NEEDED_TO_COME_BACK: &[(&str, u32)] = &[
    ("paxos.accept-promised", 1),
    ("multi-paxos.fill-gaps", 28),
    ("multi-paxos.send-again", 1),
    ("zab.commit-present", 20),
    ("zab.reach-leader", 16),
];

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn without_a_rule_of_liveness_a_cluster_does_not_come_back() {
    for (id, seed) in NEEDED_TO_COME_BACK {
        let (kind, rule) = rules().find(|(_, rule)| rule.id == *id).unwrap();
        std::assert_matches!(rule.switch, Switch::Liveness { .. }, "{id}");
        let failure = run(kind, *seed, Some(rule)).found.map(|found| found.failure);
        std::assert_matches!(failure, Some(Failure::Recovery(_)), "{id}, seed {seed}: {failure:?}");
        assert_eq!(run(kind, *seed, None).found, None, "{id} is on");
    }
}

#[test]
fn events_are_a_limit() {
    let raft = find_protocol("raft").and_then(ProtocolEntry::protocol).unwrap();
    // Without a rule of safety nobody waits for the cluster to come back.
    let (_, rule) = safety_rules().find(|(_, rule)| rule.id == "raft.sessions").unwrap();
    let options = SwarmOptions { events: 100, ..options(raft, Some(rule)) };
    let report = swarm::run(raft, 5, &options);
    assert!((100..105).contains(&report.events), "{} events", report.events);
}

#[test]
fn an_option_that_is_set_is_the_same_in_every_run() {
    let Some(raft) = find_protocol("raft").and_then(ProtocolEntry::protocol) else {
        panic!("there is no raft")
    };
    let set =
        vec![("heartbeat-entries".to_string(), "off".to_string()), ("loss".into(), "3%".into())];
    for seed in 1..=5 {
        let short = SwarmOptions {
            events: 100,
            rule_off: None,
            set: set.clone(),
            ..SwarmOptions::default()
        };
        let failure = Failure::Guarantee("");
        let options = swarm::record(raft, seed, &short, failure).setup.options;
        for wanted in &set {
            let drawn = options.iter().filter(|(name, _)| *name == wanted.0);
            assert_eq!(drawn.collect::<Vec<_>>(), [wanted]);
        }
    }
}
