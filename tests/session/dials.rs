//! The dials: their positions, and what they do to five nodes.

use crate::support::scenarios::open_inline;
use quorarium_core::catalog::entries;
use quorarium_core::explain::stall::{Failures, StallWatch, WaitSubject};
use quorarium_core::session::Session;
use quorarium_engine::protocol::dials::Dial;
use quorarium_engine::protocol::time::Micros;

const WITH_LEADERS: [&str; 3] = ["raft", "multi-paxos", "zab"];

fn dials(session: &Session) -> &'static [Dial] {
    session.world().protocol().profile().dials
}

fn perform(session: &mut Session, line: &str) {
    for statement in session.read_line(line).expect(line) {
        session.perform(&statement).expect(line);
    }
}

/// Drags the dial with this name to the first position whose label starts like this.
fn drag(session: &mut Session, name: &str, label: &str) {
    let dial = dials(session).iter().find(|dial| dial.name == name).expect(name);
    let position = dial.positions.iter().position(|(text, _)| text.starts_with(label));
    dial.statements(position.expect(label)).iter().for_each(|line| perform(session, line));
}

/// A cluster that has a leader or a proposal, just after these drags.
fn dragged(protocol: &str, seed: u32, drags: &[(&str, &str)]) -> Session {
    let mut session = open_inline(&format!("cluster {protocol} 5; seed {seed}"));
    if protocol != "paxos" {
        perform(&mut session, "run until leader != none");
    }
    drags.iter().for_each(|(name, label)| drag(&mut session, name, label));
    if protocol == "paxos" {
        perform(&mut session, "propose P1 X");
    }
    session
}

/// Runs for 5 s, and returns the number of elections that were won.
fn run(session: &mut Session) -> usize {
    let start = session.position();
    perform(session, "run 5s");
    (start + 1..=session.position()).filter(|step| session.record(*step).unwrap().elected).count()
}

fn has_leader(session: &Session) -> bool {
    session.world().leader().is_some()
}

/// The number of runs, out of ten, that pass a check 5 s after the drags. It gets the number of elections that were won.
fn count(protocol: &str, drags: &[(&str, &str)], check: fn(&mut Session, usize) -> bool) -> usize {
    let passes = |seed: &u32| {
        let mut session = dragged(protocol, *seed, drags);
        let won = run(&mut session);
        check(&mut session, won)
    };
    (1..=10).filter(passes).count()
}

#[test]
fn only_four_labs_have_dials_and_each_position_reads_as_itself() {
    let mut labs = Vec::new();
    for entry in entries().filter(|lab| !lab.protocol().unwrap().profile().dials.is_empty()) {
        labs.push(entry.name);
        let mut session = open_inline(&format!("cluster {} 5", entry.name));
        for dial in dials(&session) {
            let read = |session: &Session| dial.read(session.world().settings()).unwrap();
            let home = read(&session);
            assert!(home.is_default && home.position == home.home, "{dial:?}");

            for (position, (label, _)) in dial.positions.iter().enumerate() {
                drag(&mut session, dial.name, label);
                let reading = read(&session);
                assert_eq!((reading.position, &*reading.label), (position, *label));
                assert_eq!(reading.is_default, position == home.home);
            }
        }
    }
    labs.sort_unstable();
    assert_eq!(labs, ["multi-paxos", "paxos", "raft", "zab"]);
}

#[test]
fn a_typed_value_keeps_its_label_at_the_nearest_position() {
    let session = open_inline("cluster raft 5; set latency 25ms..50ms");
    let reading = Dial::DELAY.read(session.world().settings()).unwrap();
    assert_eq!((reading.position, &*reading.label, reading.is_default), (3, "25ms–50ms", false));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_long_delay_stops_the_elections_and_either_dial_cures_them() {
    let slow = [("Delay", "200")];
    for protocol in WITH_LEADERS {
        assert_eq!(count(protocol, &[("Delay", "30")], |run, _| has_leader(run)), 10, "{protocol}");
        assert_eq!(count(protocol, &slow, |_, won| won == 0), 10, "{protocol}");

        let longest = if protocol == "zab" { "1 s" } else { "1–2 s" };
        for (name, label) in [("Delay", "1 ms"), ("Timeout", longest)] {
            for seed in 1..=10 {
                let mut session = dragged(protocol, seed, &slow);
                run(&mut session);
                drag(&mut session, name, label);
                assert!(run(&mut session) > 0, "{protocol}, seed {seed}, {name}");
            }
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn loss_costs_the_leader_and_a_short_timeout_keeps_replacing_it() {
    let table = WITH_LEADERS.map(|protocol| {
        let leaderless = ["10", "50", "90"]
            .map(|share| count(protocol, &[("Loss", share)], |run, _| !has_leader(run)));
        let mut won = Vec::from_iter(
            (1..=10).map(|seed| run(&mut dragged(protocol, seed, &[("Timeout", "20")]))),
        );
        won.sort_unstable();
        (leaderless, won[won.len() / 2])
    });
    assert_eq!(table, [([0, 6, 10], 185), ([0, 4, 9], 187), ([5, 10, 10], 19)]);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn no_delay_stops_basic_paxos_unless_backoff_is_off() {
    let chosen = |drags: &[(&str, &str)]| {
        count("paxos", drags, |run, _| run.world().observer().committed_len() > 0)
    };
    let table = [
        chosen(&[("Delay", "200")]),
        chosen(&[("Delay", "30"), ("Backoff", "off")]),
        chosen(&[("Loss", "75")]),
    ];
    assert_eq!(table, [10, 0, 0]);
}

/// Steps until the attempts keep failing, for at most 3 s.
fn first_failures(session: &mut Session) -> Option<Failures> {
    let (mut watch, end) = (StallWatch::default(), session.now() + Micros::from_millis(3_000));
    while session.now() < end && session.step() {
        watch.follow(session);
        if let Some(failures) = watch.failures() {
            return Some(failures.clone());
        }
    }
    None
}

#[test]
fn failed_attempts_get_one_headline_and_their_cause() {
    let (elections, trip) = ("Elections keep failing.", "A round trip takes up to 500 ms.");
    for (protocol, dial, headline, cause) in [
        ("raft", ("Delay", "200"), elections, trip),
        ("zab", ("Delay", "200"), elections, trip),
        ("raft", ("Loss", "75"), elections, "The network loses 75%"),
        ("multi-paxos", ("Loss", "90"), elections, "The network loses 90%"),
        ("paxos", ("Loss", "90"), "Proposals keep failing.", "The network loses 90%"),
        ("raft", ("Timeout", "20"), "No leader lasts.", "The leader sends a heartbeat every"),
    ] {
        let mut session = dragged(protocol, 7, &[dial]);
        assert_eq!(first_failures(&mut session).expect(protocol).headline, headline);
        let why = session.why_not(WaitSubject::Cluster).unwrap().to_string();
        assert!(why.starts_with(cause), "{protocol}, {dial:?}: {why}");
    }
}

#[test]
fn a_failover_a_missing_quorum_and_a_chosen_value_are_not_failed_attempts() {
    for scenario in [
        "cluster raft 5; run 1s; crash leader",
        "cluster zab 5; run 1s; crash leader",
        "cluster raft 5; crash A B C",
        "cluster paxos 5; propose P1 X; settle; set loss 90%; propose P2 Y",
    ] {
        assert_eq!(first_failures(&mut open_inline(scenario)), None, "{scenario}");
    }
}

#[test]
fn loss_alone_is_the_cause_of_a_leader_that_does_not_last() {
    let session =
        open_inline("cluster zab 5; seed 7; run until leader != none; set loss 50%; run 3s");
    let why = session.why_not(WaitSubject::Cluster).unwrap().to_string();
    assert!(why.starts_with("The network loses 50% of the messages. No leader lasts"), "{why}");
}
