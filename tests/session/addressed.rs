//! An operator's request for a chosen node: it reaches that node, and an exported run sends it there again.

use crate::support::scenarios::open;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;

/// A is a stale leader with the learner F, and B leads a later term.
const TWO_LEADERS: &str = "cluster raft 5\ntimers manual\ntimeout A\nsettle\nadd F learner\nsettle\n\
    isolate A\ntimeout B\nsettle\n";

#[test]
fn every_request_reaches_the_named_leader_and_replays() {
    for (request, word) in [
        ("add G", "to"),
        ("add G learner", "to"),
        ("add G voter", "to"),
        ("promote F", "to"),
        ("remove C", "to"),
        ("reconfigure A B G", "to"),
        ("transfer to C", "from"),
    ] {
        let fingerprint = |session: &Session| session.world().fingerprint();
        let usual = open(&format!("{TWO_LEADERS}{request}\n"));
        let current = open(&format!("{TWO_LEADERS}{request} {word} B\n"));
        assert_eq!(fingerprint(&current), fingerprint(&usual), "{request}");
        assert!(current.to_scenario().ends_with(&format!("{request}\n")), "{request}");

        let line = format!("{request} {word} A\n");
        let stale = open(&format!("{TWO_LEADERS}{line}"));
        assert_ne!(fingerprint(&stale), fingerprint(&usual), "{line}");
        assert!(stale.to_scenario().ends_with(&line), "{}", stale.to_scenario());
        assert_eq!(fingerprint(&open(&stale.to_scenario())), fingerprint(&stale), "{line}");
    }
}

#[test]
fn a_node_that_cannot_take_the_request_is_an_error() {
    for (lines, reason) in [
        (
            "remove D to C",
            "C is not the leader, and only a leader takes this request: send it to B",
        ),
        ("crash A B\ntransfer to D from C", "send it to a node that has won an election"),
        ("crash A\nremove D to A", "A is down"),
        ("pause A\nadd G to A", "A is paused"),
        ("add G to G", "unknown node \"G\""),
        ("remove D to", "expected a node"),
        ("remove D to A B", "unexpected \"B\""),
    ] {
        let error = open_scenario(&format!("{TWO_LEADERS}{lines}\n"))
            .map_or_else(|error| error, |mut opened| opened.problems.remove(0));
        assert!(error.message.contains(reason), "{lines}: {error}");
    }
}
