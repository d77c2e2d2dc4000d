//! Spellings from courses and papers, each of which does the same as ours.

use crate::support::scenarios::run_inline;
use quorarium_core::session::reporting::runner::run_scenario;

#[test]
fn a_courses_spelling_leads_to_the_same_run() {
    let register = "cluster quorum-register 5; set read-quorum 2; set write-quorum 4";
    let paxos = "cluster paxos proposers=1 acceptors=3; network manual; propose P1 tea";
    for (theirs, ours) in [
        ("cluster quorum-register N=5 R=2 W=4", register),
        ("cluster quorum-register N = 5, R = 2, W = 4", register),
        ("cluster quorum-register 5; set R=2 W=4", register),
        ("cluster quorum-register 5; R=2, W=4", register),
        ("cluster raft 5; set commit-quorum all", "cluster raft 5; set commit-quorum 5"),
        (&format!("{paxos}; deliver Prepare all"), &format!("{paxos}; deliver *->* Prepare all")),
    ] {
        assert_eq!(run_inline(theirs).to_scenario(), run_inline(ours).to_scenario());
    }

    let capitals =
        "cluster raft 3\ntimeout A\nsettle\nrequest x=1 as C1\nsettle\nexpect C1.heard = done";
    let outcome = run_scenario(capitals, "f", false);
    assert_eq!((outcome.code, outcome.warnings), (0, Vec::new()));
}

#[test]
fn zookeepers_calls_have_the_names_of_its_paper() {
    let run = |call: &str| {
        run_inline(&format!("cluster zookeeper 3; run 1s; request {call} as c2")).to_scenario()
    };
    for (theirs, ours) in [
        ("getData /a", "get /a"),
        ("getData(/a, true)", "get /a watch"),
        ("exists(\"/a\", watch=false)", "exists /a"),
        ("getChildren /a watch", "children /a watch"),
        ("setData(/a, v, 3)", "set /a v version=3"),
        ("delete(/a, -1)", "delete /a"),
        ("create(/a, \"\", EPHEMERAL|SEQUENTIAL)", "create /a ephemeral sequential"),
        ("create(/a, v, ephemeral=true)", "create /a v ephemeral"),
        ("sync(/a)", "sync /a"),
    ] {
        assert_eq!(run(theirs), run(ours));
    }
}
