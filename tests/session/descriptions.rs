//! The text that describes the picture of a quorum register or of a transaction.

use quorarium_core::picture::layouts::stage;
use quorarium_core::session::opening::open::open_scenario;

fn described(text: &str) -> String {
    let scene = open_scenario(text).unwrap().session.shown_scene();
    (stage::of(&scene).describe)(&scene)
}

#[test]
fn a_register_has_values_and_no_log() {
    let text = described("cluster quorum-register 3\nisolate C\nrequest x=1 to A\nrun 20ms\n");
    assert_eq!(text, "Values. A: x=1. B: x=1. C: empty.");
}

#[test]
fn only_a_prepared_participant_keeps_its_lock_while_it_is_down() {
    let start = "cluster two-phase-commit 3\ncrash P1\npropose C1 commit\nrun 20ms\ncrash P2\n";
    let text = described(start);
    assert!(!text.contains("flight is locked"), "{text}");
    assert!(text.contains("hotel is locked") && text.contains("car is locked"), "{text}");
}
