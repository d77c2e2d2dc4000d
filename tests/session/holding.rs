//! A held message stays in flight until it is released.

use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;

fn played(text: &str) -> Session {
    end_of_scenario(text, "test").expect("its expectations hold")
}

fn held(session: &Session) -> Vec<u64> {
    session.scene().messages.iter().filter(|it| it.is_held).map(|it| it.number).collect()
}

#[test]
fn later_messages_overtake_a_held_one_and_an_export_keeps_it() {
    let session = played("cluster raft 3\ntimeout A\nhold A->B\nrun 1s\nexpect B.commitIndex = 1");
    let reopened = played(&session.to_scenario());

    assert_eq!((held(&session), held(&reopened)), (vec![1], vec![1]));
    assert_eq!(reopened.fingerprint(), session.fingerprint());
}

#[test]
fn a_fifo_link_waits_until_its_held_message_is_gone() {
    let start = "cluster raft 3\nset order fifo\ntimeout A\nhold #1\nrun 60ms\nsettle\nexpect B.currentTerm = 0";
    let queue = held(&played(start));
    assert!(queue.len() > 1, "{queue:?}");

    for end in ["release #1", &format!("release #{}", queue[1]), "deliver #1", "drop #1"] {
        let vote = if end == "drop #1" { "none" } else { "A" };
        let check = format!("expect B.log.length = 1 and B.votedFor = {vote}");
        assert!(held(&played(&format!("{start}\n{end}\nrun 5ms\n{check}"))).is_empty(), "{end}");
    }
}

#[test]
fn a_link_selects_the_oldest_message_that_the_verb_applies_to() {
    let mut session = played(
        "cluster raft 5\ntimeout A\nhold A->*\nhold A->*\nhold A->*\nrelease A->*\nrelease A->*",
    );
    assert_eq!(held(&session), [3]);

    for (line, error) in [("hold #3", "#3 is already held"), ("release A->B", "#1 is not held")] {
        let refusal = session.perform(&parse_statement(line).unwrap()).unwrap_err();
        assert!(refusal.message.contains(error), "{}", refusal.message);
    }
}

#[test]
fn hold_all_holds_each_message_of_a_fifo_link_so_that_one_release_frees_one() {
    let start = "cluster raft 3\nset order fifo\ntimers manual\ntimeout A\ntimeout A\nhold all";
    assert_eq!(held(&played(&format!("{start}\nrelease A->B"))), [2, 3, 4]);
    played(&format!("{start}\nrelease A->B\nsettle\nexpect B.currentTerm = 1"));
}

#[test]
fn the_delay_of_an_overdue_message_counts_from_now() {
    for (stop, go_on) in [("hold #1", "release #1"), ("pause B", "resume B")] {
        played(&format!(
            "cluster raft 2\ntimers manual\ntimeout A\n{stop}\nrun 100ms\ndelay #1 by 20ms\n{go_on}\n\
             run 19ms\nexpect B.currentTerm = 0\nrun 2ms\nexpect B.currentTerm = 1"
        ));
    }
}
