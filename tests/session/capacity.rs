//! A lab can reopen every run that it lets a reader make.

use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_with_capacity;
use quorarium_core::session::running::capacity::full_notice;

const CAPACITY: u64 = 1_000;

fn opened(text: &str) -> Session {
    let opened = open_with_capacity(text, CAPACITY).unwrap();
    assert_eq!(opened.problems, [], "{text}");
    opened.session
}

fn perform(session: &mut Session, line: &str) -> Result<(), String> {
    session.perform(&parse_statement(line).unwrap()).map_err(|error| error.message)
}

#[test]
fn a_run_that_has_played_until_it_is_full_reopens_with_its_last_stop() {
    let code = std::fs::read_to_string("content/exercises/raft.js").unwrap();
    for text in [
        "cluster raft 3\n",
        "cluster raft 3\ntimeout A\nsettle\nrequest x=1\nsettle\nalways safe and A.up\n",
        "cluster raft 3\nstep 400\nbranch other at 20\nstep 100\nswitch main\n",
        "cluster raft 3\ntimeout A\nsettle\nset clients 8\n",
        &format!("cluster custom-raft 3\ncode\n{code}"),
    ] {
        let mut session = opened(text);
        let written = session.written_as(text);
        assert!((0..=CAPACITY).any(|_| !session.step()), "{text}");
        assert_eq!(perform(&mut session, "crash B").unwrap_err(), full_notice());
        perform(&mut session, "note The end.").unwrap();

        for text in [session.to_whole_scenario(), session.to_script(Some(&written))] {
            let copy = opened(&text);
            assert_eq!(copy.fingerprint(), session.fingerprint(), "{text}");
            assert_eq!(copy.caption(), Some("The end."));
        }

        session.seek(3);
        assert!(session.step(), "the recorded steps still play");
    }
}

#[test]
fn the_part_of_a_longer_text_that_was_opened_reopens_in_full() {
    let part = open_with_capacity("cluster raft 3\nstep 4000000000", CAPACITY).unwrap();
    assert!(part.is_truncated);
    assert_eq!(opened(&part.session.to_whole_scenario()).last_step(), CAPACITY);
}

#[test]
fn a_branch_that_is_named_after_a_command_with_wide_letters_reopens() {
    let mut session = opened("cluster raft 3\nstep 20");
    for _ in 0..2 {
        perform(&mut session, "switch main at 10").unwrap();
        perform(&mut session, &format!("request x={} to A", "語".repeat(50))).unwrap();
    }
    assert_eq!(opened(&session.to_whole_scenario()).branches().len(), 3);
}
