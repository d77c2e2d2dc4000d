//! Viewstamped Replication, the example of a protocol other than Raft: how it is tested, described and drawn.

use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::picture::stills::still::text;
use quorarium_core::session::Session;
use quorarium_core::tools::exercise::report::Report;
use quorarium_core::tools::exercise::script::play;
use quorarium_core::tools::exercise::suites::Suites;
use quorarium_core::tools::exercise::tester::Tester;

const EXAMPLE: &str = include_str!("../../../content/exercises/viewstamped.js");

/// One-line bugs, each as a text of the example and its replacement.
const BUGS: [(&str, &str); 5] = [
    // State transfer truncates the log before the new state arrives, as it does in the paper.
    (
        "after = node.state.commitNumber;",
        "after = node.state.commitNumber; node.state.log.splice(after);",
    ),
    // State transfer keeps the uncommitted operations of an earlier view.
    ("after = node.state.commitNumber;", "after = node.state.log.length;"),
    // The longest log wins a view change.
    ("if (a.lastNormalView === b.lastNormalView) {", "if (true) {"),
    // A late StartView replaces the log.
    ("if (isNormalIn(node.state, viewNumber)) return;", ""),
    // A backup accepts a Prepare during a view change.
    ("!isNormalIn(s, viewNumber) || opNumber >", "viewNumber !== s.viewNumber || opNumber >"),
];

fn test(source: &str, searches: bool) -> Report {
    let mut plan = Suites::built_in().unwrap().plan("any-log").unwrap();
    if !searches {
        plan.search.events = 0;
    }
    Tester::new(&plan, &NodeCode::compile(source).unwrap(), &[], 1).unwrap().finish()
}

fn played(lines: &str) -> Session {
    let scenario = format!("cluster custom 3\ntimers manual\nnetwork manual\n{lines}");
    let played = play(&scenario, &NodeCode::compile(EXAMPLE).unwrap()).unwrap();
    assert_eq!(played.ending.failed(), None);
    played.session
}

#[test]
fn the_example_passes_the_stories() {
    let report = test(EXAMPLE, false);
    assert!(report.has_passed(), "{report:#?}");
}

#[test]
fn steps_are_told_and_drawn_with_views() {
    let session = played(
        "request x=1 to A\ndeliver A->C Prepare\ntimeout B timeout\n\
         deliver B->C StartViewChange\ndeliver C->B DoViewChange",
    );
    let lines = session.tell(1, 5);
    let says: Vec<&str> = lines.iter().map(|line| line.brief().0).skip(1).collect();
    assert_eq!(
        says,
        [
            "C receives A's Prepare (view 0) and appends x←1 at index 1.",
            "B times out and moves to view 1.",
            "C receives B's StartViewChange (view 1) and moves to view 1.",
            "B receives C's DoViewChange (view 1), becomes primary and appends x←1 at index 1."
        ]
    );
    let drawn = text(&session);
    assert!(drawn.contains("B  primary   view 1   committed 0   log [x=1]"), "{drawn}");
}

#[test]
#[ignore = "it runs six searches: cargo xtask test --only find"]
fn the_search_passes_the_example_and_catches_its_bugs() {
    let report = test(EXAMPLE, true);
    assert!(report.has_passed(), "{report:#?}");
    for (old, new) in BUGS {
        assert_eq!(EXAMPLE.matches(old).count(), 1, "{old}");
        assert!(test(&EXAMPLE.replace(old, new), true).failure().is_some(), "{old} -> {new}");
    }
}
