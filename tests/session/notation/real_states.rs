//! States from real runs, written as an exercise would print them, get no warning and stay safe.
//! A state that is pieced together from different times gets a warning, or else stays safe too.

use super::random_runs::{disturb, violation};
use crate::support::scenarios::open;
use crate::support::sweep;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::can_this_happen::start::Start;
use quorarium_engine::protocol::value::Value;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const RAFT: &[&str] = &["votedFor", "log", "role", "commitIndex", "currentTerm"];
const RAFT_DISK: &[&str] = &["votedFor", "log", "currentTerm"];
const PAXOS: &[&str] = &["n", "promised", "accepted"];
const MULTI_PAXOS: &[&str] = &["promised", "log"];
const ZAB: &[&str] = &["acceptedEpoch", "currentEpoch", "history"];

/// Each cluster, with the variables that can be given.
const CLUSTERS: [(&str, &[&str]); 12] = [
    ("raft 3", RAFT),
    ("raft 5", RAFT),
    ("raft 4\nset no-op off", RAFT_DISK),
    ("raft 3\nset disk 5ms\nset parallel-disk on", RAFT_DISK),
    ("raft 5\nset election-quorum 4\nset commit-quorum 2", RAFT_DISK),
    ("paxos S1 S2 S3", PAXOS),
    ("paxos S1 S2 S3 S4 S5", PAXOS),
    ("multi-paxos 3\nset disk 5ms", MULTI_PAXOS),
    ("multi-paxos 5", MULTI_PAXOS),
    ("zab 3", ZAB),
    ("zab 5", ZAB),
    ("zab 3\nset mode zookeeper\nset disk 5ms", ZAB),
];

/// For each node, the `given` lines for some of its variables.
fn given_lines(session: &Session, variables: &[&str], random: &mut ChaCha8Rng) -> Vec<String> {
    let share = if random.random_bool(0.3) { 1.0 } else { 0.7 };
    let lines = |(node, name): (usize, &String)| {
        let value = |variable: &str| session.facts().variable(node, variable);

        // With a given leader, a missing term would mean that the server is in no later one.
        let mut given = variables.to_vec();
        given.retain(|it| random.random_bool(share) || (variables == RAFT && *it == "currentTerm"));
        // An index means nothing without its log, and a candidate cannot be given.
        let has_log = given.contains(&"log");
        given.retain(|variable| *variable != "commitIndex" || has_log);
        given.retain(|variable| value(variable) != Some(Value::from_text("candidate")));

        let mut text = String::new();
        for variable in given {
            let Some(mut value) = value(variable) else { continue };
            if let Value::List(entries) = &mut value {
                let omits_commands = variables != MULTI_PAXOS && random.random_bool(0.5);
                entries.iter_mut().for_each(|entry| *entry = typed(entry, omits_commands));
            }
            text += &format!("given {name} {variable}={value}\n");
        }
        text
    };
    session.facts().names().iter().enumerate().map(lines).collect()
}

/// An entry as an exercise prints it.
fn typed(entry: &Value, omits_command: bool) -> Value {
    match entry {
        Value::None => Value::from_text("-"),
        _ if omits_command => Value::from_text(entry.to_string().split(':').next().unwrap()),
        _ => entry.clone(),
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn any_part_of_a_real_state_is_accepted_and_stays_safe() {
    for (cluster, variables) in CLUSTERS {
        let count = if variables == RAFT || variables == PAXOS { 40 } else { 12 };
        sweep::each(count, |seed| {
            let mut random = ChaCha8Rng::seed_from_u64(seed.into());
            let head = format!("cluster {cluster}\nseed {seed}\n");
            let mut first = open(&head);
            for _ in 0..=seed % 3 {
                disturb(&mut first, &mut random);
            }
            assert_eq!(first.world().breaches(), [], "{}", first.to_scenario());

            let text = head + &given_lines(&first, variables, &mut random).concat();
            let second = open(&text);
            assert_eq!(second.impossible_start(), None, "{text}");
            assert_eq!(violation(&second, 1), None);
        });
    }
}

/// The `given` lines for every assumed value. What the list leaves unsaid is typed as empty, as its last line says.
fn assumed_lines(session: &Session, text: &str, variables: &[&str]) -> String {
    let Some(start) = Start::of(session) else { return String::new() };
    let mut lines = String::new();
    for name in session.facts().names() {
        let listed = start.assumed.iter().find(|alike| alike.nodes.contains(&name));
        for value in listed.iter().flat_map(|alike| &alike.values) {
            lines += &format!("given {name} {value}\n");
        }

        for variable in
            variables.iter().filter(|variable| !["n", "role", "commitIndex"].contains(variable))
        {
            let given = format!("given {name} {variable}=");
            if !text.contains(&given) && !lines.contains(&given) {
                let empty = if ["log", "history"].contains(variable) { "[]" } else { "none" };
                lines += &format!("{given}{empty}\n");
            }
        }
    }
    lines
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_assumed_values_of_a_possible_state_can_be_typed_back_in() {
    for (cluster, variables) in CLUSTERS {
        sweep::each(if variables == PAXOS { 40 } else { 20 }, |seed| {
            let mut random = ChaCha8Rng::seed_from_u64(seed.into());
            let head = format!("cluster {cluster}\nseed {seed}\n");
            let mut run = open(&head);
            for _ in 0..=seed % 3 {
                disturb(&mut run, &mut random);
            }

            // An exercise leaves out more than a random choice of variables does, above all the promises.
            let given = given_lines(&run, variables, &mut random).concat();
            let is_kept = |line: &&str| {
                seed % 2 == 0
                    || ["log=", "accepted=", "history="].iter().any(|name| line.contains(name))
            };
            let text = given.lines().filter(is_kept).fold(head, |text, line| text + line + "\n");

            let whole = text.clone() + &assumed_lines(&open(&text), &text, variables);
            assert_eq!(open(&whole).impossible_start(), None, "{text}\n{whole}");
        });
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_mix_of_disks_from_different_times_gets_a_warning_or_stays_safe() {
    let mut warnings = 0;
    for (cluster, variables) in CLUSTERS {
        sweep::each(15, |seed| {
            let mut random = ChaCha8Rng::seed_from_u64(seed.into());
            let mut text = format!("cluster {cluster}\nseed {seed}\n");
            let mut run = open(&text);
            let times = [(); 3].map(|()| {
                disturb(&mut run, &mut random);
                given_lines(&run, variables, &mut random)
            });
            let nodes = 0..times[0].len();
            text.extend(nodes.map(|node| &*times[random.random_range(0..times.len())][node]));

            let Ok(opened) = open_scenario(&text) else { return };
            match opened.session.impossible_start() {
                Some(_) => warnings += 1,
                None => assert_eq!(violation(&opened.session, 2), None),
            }
        });
    }
    assert!(warnings >= 10, "only {warnings} states got a warning");
}

#[test]
fn a_vote_that_is_impossible_in_the_latest_term_is_assumed_to_be_older() {
    let text = "cluster raft 4\ngiven A log=[10] currentTerm=10\ngiven B log=[10] currentTerm=10\n\
        given B votedFor=B\ngiven C votedFor=B\ngiven D votedFor=C\n";
    let assumed = assumed_lines(&open(text), text, &["log", "votedFor"]);
    assert!(assumed.contains("given D currentTerm=9"), "{assumed}");
    assert_eq!(open(&(text.to_owned() + &assumed)).impossible_start(), None, "{assumed}");
}
