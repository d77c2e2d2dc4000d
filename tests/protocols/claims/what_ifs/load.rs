//! Under load, or in a lesson that shows the latency, the answer says what became of the throughput or the latency.

use super::{Stop, truth};

const CLUSTER: &str = "cluster raft 3; set latency 0.5ms; set disk 1ms; set batch 20; timers manual; timeout A; settle";

/// The longest that playback may take to come to the answer.
const WATCHED_MS_MAX: u32 = 20_000;

/// Checks that the answer is true, contains these phrases, and comes soon.
#[track_caller]
fn check(stop: &Stop, line: &str, phrases: &[&str]) {
    let played = stop.what_if(line).unwrap();
    let text = played.text();
    assert_eq!(truth::faults(&played), [""; 0], "{text}");
    assert!(phrases.iter().all(|phrase| text.contains(phrase)), "{line}: {text}");

    let watched = played.watch();
    assert!(watched <= WATCHED_MS_MAX, "{line}: {watched} ms");
}

#[test]
fn a_closed_loop_keeps_its_throughput_until_it_needs_a_slow_follower_or_has_no_majority() {
    let stop = Stop::of_scenario(&format!("{CLUSTER}; set disk B 3ms; set clients 80; run 21ms"));
    check(
        &stop,
        "crash B",
        &["The throughput is 10,000 writes per second.", "8 ms, as it would have anyway"],
    );
    check(&stop, "crash C", &["Now 5,000 writes per second instead of 10,000.", "16 ms"]);
    check(&stop, "crash B; crash C", &["Nothing new can be decided", "The throughput is 0."]);
}

#[test]
fn an_election_interrupts_the_load() {
    let stop = Stop::of_lesson("batch-and-pipeline", 2, "");
    check(&stop, "crash A", &["10,000 writes per second", "Nothing was committed for"]);
}

#[test]
fn a_queue_that_was_growing_anyway_is_not_blamed_on_a_crash() {
    let stop = Stop::of_lesson("batch-and-pipeline", 6, "Writes arrive 20% faster");
    check(&stop, "crash C", &["as it would have anyway", "faster than the cluster can commit"]);
}

#[test]
fn a_single_write_waits_for_the_fastest_remaining_majority() {
    let stop = Stop::of_lesson("where-3-ms-go", 3, "without waiting for B");
    check(&stop, "crash B", &["A write takes 3 ms, as it would have anyway."]);

    let stop = Stop::of_lesson("how-many-nodes", 4, "");
    check(&stop, "crash E", &["A write takes 46 ms, as it would have anyway."]);
    check(&stop, "crash C", &["A write now takes 118 ms instead of 46 ms."]);

    let elsewhere = Stop::of_lesson("raft-reads", 1, "").what_if("crash B").unwrap().text();
    assert!(!elsewhere.contains("takes"), "{elsewhere}");
}
