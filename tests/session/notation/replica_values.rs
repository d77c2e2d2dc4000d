//! The quorum register starts from given values, and its reads are checked against them.

use super::{assert_verdict, attempt, open_if_possible, scenario};
use crate::support::scenarios::open;
use crate::support::sweep;
use quorarium_core::session::Session;
use quorarium_core::session::past::client_history::ClientHistory;
use quorarium_engine::sim::linearize::{Finding, Verdict};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const NODES: [&str; 3] = ["A", "B", "C"];

/// The verdict of conditions, which the picture of the history must share.
fn is_linearizable(session: &Session) -> bool {
    let holds = session.linearizable(100_000) == Verdict::Linearizable;
    assert_eq!(matches!(ClientHistory::of(session).judge(), Finding::Order(_)), holds);
    holds
}

#[test]
fn a_read_may_miss_a_given_value_only_until_it_is_complete_or_has_been_read() {
    for (given, readers, holds) in [
        ("A x=2 ts=2; B C x=1 ts=1", "B A", true),
        ("A x=2 ts=2; B C x=1 ts=1", "A B", false),
        ("A B x=2 ts=2; C x=1 ts=1", "C", false),
        ("A B x=2 ts=2", "C", false),
        ("A x=2 ts=2", "C A", true),
        ("A x=2 ts=2", "A C", false),
    ] {
        let cluster =
            "abd 3\nset read-quorum 1\nset write-quorum 2\nrule off quorum-register.write-back";
        let reads = readers.split(' ').map(|it| format!("request get x to {it}\nsettle\n"));
        let session = open(&(scenario(cluster, given) + &String::from_iter(reads)));

        assert_eq!(is_linearizable(&session), holds, "{given}: {readers}");
        assert_eq!(
            session.world().consequences().first_stale_read().is_none(),
            holds,
            "{given}: {readers}"
        );
    }
}

/// Reads and writes at random replicas, and loses messages.
fn disturb(session: &mut Session, random: &mut ChaCha8Rng) {
    for client in 1..=8 {
        let node = NODES[random.random_range(0..3)];
        let command = ["get x", "get x", "x=1", "x=4"][random.random_range(0..4)];
        attempt(session, &format!("request {command} as c{client} to {node}"));
        (0..random.random_range(0..12)).for_each(|_| attempt(session, "step"));
        if random.random_bool(0.4) {
            attempt(session, "drop all");
        }
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_state_without_a_warning_stays_linearizable() {
    let mut accepted = 0;
    sweep::each(300, |seed| {
        let mut random = ChaCha8Rng::seed_from_u64(seed.into());
        let read = 1 + seed % 3;
        let mut text = format!("cluster abd 3\nset R {read}\nset W {}\n", 4 - read);
        for node in &NODES[random.random_range(0..2)..] {
            let timestamp = ["0", "1", "2", "1.A", "1.B", "2.A", "2.C"][random.random_range(0..7)];
            text +=
                &format!("given {node} x={} timestamp={timestamp}\n", random.random_range(1..4));
        }

        let Some(mut session) = open_if_possible(&text) else { return };
        accepted += 1;
        disturb(&mut session, &mut random);
        assert!(is_linearizable(&session), "{}", session.to_scenario());
        assert!(session.world().consequences().first_stale_read().is_none(), "{text}");
    });
    assert!(accepted > 100, "{accepted}");
}

#[test]
fn the_replica_that_chose_a_timestamp_has_its_value() {
    let given = scenario("abd 3", "A x=7 Version=2.B; C x=⊥ ts=0");
    assert_verdict(
        &(given
            + "expect B.stored.x = 7 and C.stored[x] = none and B.timestamp.x = 2 and A.timestamp[x] > 1"),
        "",
    );
}

#[test]
fn an_error_shows_an_accepted_form() {
    for (given, says) in [
        ("A x=2", "x has no timestamp"),
        ("A x=2 timestmp=2", "timestmp has no timestamp"),
        ("A x=2 y=3 timestamp=2", "one line for each key"),
        ("A timestamp=2 x=2", "`given A x=7 timestamp=2`"),
        ("A: 2 2", "`given A x=7 timestamp=2`"),
        ("A x=2 timestamp=2.Z", "such as 2.A"),
    ] {
        assert_verdict(&scenario("abd 3", given), says);
    }
}
