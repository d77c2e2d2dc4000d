//! Two-phase commit starts from given records, and accepts exactly those that its runs reach.

use super::{assert_verdict, attempt, open_if_possible, scenario};
use crate::support::scenarios::open;
use quorarium_core::session::Session;
use rand::SeedableRng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeSet;

const NODES: [&str; 3] = ["C1", "P1", "P2"];
const VARIANTS: [&str; 3] = ["", "set cooperative on", "set presumed-abort on"];

fn logs(session: &Session) -> [String; 3] {
    [0, 1, 2].map(|node| session.facts().variable(node, "records").unwrap().to_string())
}

/// The logs that random runs pass through.
fn reached(head: &str) -> BTreeSet<[String; 3]> {
    let faults = ["propose @ abort", "timeout @", "crash @; restart @", "drop C1->@"];
    let faults = faults.iter().flat_map(|it| NODES.map(|node| it.replace('@', node)));
    let usual = ["propose C1 commit", "step", "step", "step"].repeat(4);
    let moves = Vec::from_iter(faults.chain(usual.into_iter().map(String::from)));

    let mut reached = BTreeSet::new();
    for seed in 0..1_500 {
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        let mut session = open(&format!("{head}seed {seed}"));
        for _ in 0..25 {
            reached.insert(logs(&session));
            let lines = moves.choose(&mut random).unwrap();
            lines.split("; ").for_each(|line| attempt(&mut session, line));
        }
    }
    reached
}

/// Every combination of these logs, in which `None` is a log that is left out.
fn typed_states() -> Vec<[Option<String>; 3]> {
    let all = |logs: &str| {
        Vec::from_iter(logs.split(',').map(|it| Some(format!("[{it}]"))).chain([None]))
    };
    let coordinator = all(
        ",start,start commit,start commit end,start abort,start abort end,abort,abort end,commit,commit end,start end,start commit abort",
    );
    let participant = all(",prepare,prepare commit,prepare abort,abort,commit,abort prepare");

    let mut states = Vec::new();
    for own in &coordinator {
        for first in &participant {
            states.extend(participant.iter().map(|second| [own, first, second].map(Clone::clone)));
        }
    }
    states
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn exactly_the_reachable_records_are_accepted_and_recover_to_one_decision() {
    for variant in VARIANTS {
        let head = format!("cluster two-phase-commit 2\n{variant}\n");
        let reached = reached(&head);

        for state in typed_states().into_iter().filter(|it| it.iter().any(Option::is_some)) {
            let line =
                |at: usize| Some(format!("given {} records={}\n", NODES[at], state[at].as_ref()?));
            let text = head.clone() + &String::from_iter((0..3).filter_map(line));
            let fits = |logs: &[String; 3]| {
                state.iter().zip(logs).all(|(typed, log)| typed.as_ref().is_none_or(|it| it == log))
            };

            let session = open_if_possible(&text);
            assert_eq!(session.is_some(), reached.iter().any(fits), "{text}");
            let Some(completed) = session.as_ref().map(logs) else { continue };
            assert!(reached.contains(&completed), "{text}");

            let outcome = if completed[0].contains("commit") { "committed" } else { "aborted" };
            assert_verdict(&format!("{text}run 1s\nexpect count(status = {outcome}) = 2"), "");
        }
    }
}

#[test]
fn a_node_recovers_before_it_handles_anything_else() {
    let given = scenario("2pc 1", "P1 records=[]");
    let run = "timers manual\npropose C1 commit\nsettle\nexpect all.decision = abort";
    assert_verdict(&(given + run), "");
}

#[test]
fn the_names_of_textbooks_are_read() {
    for given in [
        "C1: START–2PC, Global_Commit; P1: READY",
        "coordinator: start commit",
        "C1 records=start commit",
        "coordinator Records = [begin,\tcommit]\r; P1 log=yes",
    ] {
        let session = open(&scenario("2pc 2", given));
        assert_eq!(logs(&session), ["[start commit]", "[prepare]", "[prepare]"], "{given}");
    }
}

#[test]
fn an_error_shows_an_accepted_form() {
    for (given, says) in [
        ("P1: prepar", "as in records=[prepare commit]"),
        ("P1: commit", "as in records=[prepare commit]"),
        ("C1: prepare", "as in records=[start commit]"),
        ("P1 status=prepared", "`given P1 records=[prepare commit]`"),
    ] {
        assert_verdict(&scenario("2pc 2", given), says);
    }
}
