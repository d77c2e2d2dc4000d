//! Byzantine nodes: their statements, their menus, and what their lies do to the honest nodes.

use crate::support::scenarios::run;
use quorarium_core::picture::Frame;
use quorarium_core::picture::layouts::stage;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::session::reporting::json;
use quorarium_core::session::reporting::runner::end_of_scenario;

const MANUAL: &str = "timers manual\nnetwork manual";

fn error(text: &str) -> String {
    end_of_scenario(text, "test").err().expect("the scenario should fail").complaint
}

/// A leads, is Byzantine, and has just sent x = 1 to B and C.
fn lying_leader(rest: &str) -> String {
    format!("cluster raft 3\n{MANUAL}\ntimeout A\nsettle\nbyzantine A\nrequest x=1\n{rest}")
}

#[test]
fn a_lying_leader_makes_two_honest_followers_apply_different_commands() {
    run(&lying_leader(
        "change A->B AppendEntries command=x=9\nsettle\nheartbeat A\nsettle\n\
         expect B.state[x] = 9 and C.state[x] = 1\n\
         expect broken = [\"Log Matching\" \"State Machine Safety\"]",
    ));
}

#[test]
fn the_invariants_ignore_the_state_of_the_liar() {
    run(&lying_leader(
        "change A->* all command=x=9\nsettle\nheartbeat A\nsettle\n\
         expect A.state[x] = 1 and B.state[x] = 9 and C.state[x] = 9\n\
         expect safe and committed = [x=9] and holds(\"Agreement\")",
    ));
}

#[test]
fn a_double_vote_elects_two_leaders_among_three_nodes_but_not_among_four() {
    let election = |size: u8, end: &str| {
        run(&format!(
            "cluster raft {size}\n{MANUAL}\nbyzantine C\ntimeout A\ntimeout B\n\
             deliver A->C B->C RequestVote\nchange C->B voteGranted=true\nsettle\nexpect {end}"
        ))
    };
    election(3, "violated = \"Election Safety\"");
    election(4, "safe and count(role = leader) = 1");
}

#[test]
fn an_acceptor_that_hides_its_vote_lets_a_second_value_be_chosen() {
    let second_proposal = |lie: &str, end: &str| {
        run(&format!(
            "cluster paxos proposers=2 acceptors=3 learners=1\n{MANUAL}\nbyzantine A2\n\
             cut P1-A3 P2-A1\npropose P1 tea\nsettle\npropose P2 coffee\ndeliver P2->A2\n\
             {lie}\nsettle\nexpect {end}"
        ))
    };
    second_proposal("", "safe and chosen = tea");
    second_proposal("change A2->P2 Promise accepted=none", "broken contains Agreement");
}

#[test]
fn a_liar_can_give_a_client_a_value_that_was_never_written() {
    run(&format!(
        "cluster raft 3\nset client-network on\n{MANUAL}\ntimeout A\nsettle\nbyzantine A\n\
         request get x\ndeliver c1->A\ndeliver A->B\ndeliver B->A\nchange A->c1 reply=9\nsettle\n\
         expect c1.heard = 9 and not holds(\"Linearizability\")"
    ));
}

#[test]
fn an_impossible_lie_gets_an_error_that_says_what_to_do() {
    for (rest, expected) in [
        ("deliver A->B\nchange B->A term=5", "use `byzantine B` first"),
        ("change A->B voteGranted=true", "choose from command, leaderCommit, term"),
        ("change A->* all voteGranted=true", "choose from command, leaderCommit, term"),
        ("change A->B term=soon", "term must be a whole number"),
        ("change A->B term=99999999999999999999", "term must be a whole number"),
        ("change A->B AppendEntries", "FIELD=VALUE"),
        ("change A->B term=2 leaderCommit=2", "one `change` line for each field"),
        ("byzantine A", "A is already Byzantine"),
    ] {
        let complaint = error(&lying_leader(rest));
        assert!(complaint.contains(expected), "{rest}: {complaint}");
    }
    assert!(error("cluster zab 3\nbyzantine A").contains("try Raft"));
}

#[test]
fn lies_survive_an_export_and_are_undone_by_rewinding() {
    let mut session = run(&lying_leader("Change A → B  command=“get y”\nsettle"));
    let copy = run(&session.to_scenario());
    assert_eq!(copy.world().fingerprint(), session.world().fingerprint());
    assert_eq!(copy.scene().nodes[1].view.as_ref().unwrap().log[1].label, "get y");
    session.seek(1);
    assert!(session.world().cluster().byzantine().is_empty());
}

#[test]
fn the_picture_marks_the_liar_and_only_the_changed_message() {
    let session = run(&lying_leader("change A->B command=x=9"));
    let scene = session.shown_scene();
    let frame = Frame { width: 1_056, height: 440 };
    let look = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    let shapes = stage::of(&scene).picture(&scene, Seen::default(), look);
    let labels = || shapes.iter().filter_map(|shape| Some(&shape.label.as_ref()?.text));
    assert_eq!(labels().filter(|it| it.starts_with("A, ") && it.contains("Byzantine")).count(), 1);
    assert_eq!(labels().filter(|it| it.contains("changed, in flight from A to B")).count(), 1);
    assert_eq!(shapes.iter().filter(|shape| shape.class.ends_with(" lie")).count(), 1);
    assert_eq!(scene.consequences.warning().as_deref(), Some("No guarantees with a liar"));

    let state = json::state(&session);
    assert_eq!(Vec::from_iter(state.cluster.iter().map(|it| it.byzantine)), [true, false, false]);
    assert_eq!(Vec::from_iter(state.in_flight.iter().map(|it| it.changed)), [true, false]);
}

#[test]
fn the_headline_ignores_a_second_sequence_number_of_an_executed_request() {
    let session = run(&format!(
        "cluster pbft 4\n{MANUAL}\nbyzantine A\nrequest x=1\ndeliver c1->A\n\
         change A->D PrePrepare sequence=2\nsettle\nexpect D.prePrepared[2] = x=1"
    ));
    assert_eq!(session.headline().1, "c1 trusts the result: two replies match.");
}

#[test]
fn a_new_view_is_the_news_of_its_step_and_old_certificates_keep_their_view() {
    let session = run(&format!(
        "cluster pbft 4\n{MANUAL}\nrequest x=1\nsettle\ncrash A\nrequest y=2 to B\nretry c1\nsettle\n\
         timeout C\ntimeout D\ndeliver C->B ViewChange\ndeliver D->B ViewChange"
    ));
    assert_eq!(session.headline().1, "View 2 begins: it is B's turn.");
    let line = session.tell(session.position(), session.position()).remove(0);
    let says = line.brief().0;
    assert_eq!(says, "B becomes the primary of view 2. It multicasts a NewView.");
    let scene = session.scene();
    let rows = |node: usize| {
        let rows = scene.nodes[node].view.as_ref().unwrap().certificates.as_ref().unwrap();
        Vec::from_iter(rows.iter().map(|it| (it.title, it.number, it.epoch.number)))
    };
    assert!(rows(1).contains(&("Prepare", 2, 2)), "{:?}", rows(1));
    assert_eq!(rows(2), [("Prepare", 1, 1), ("Commit", 1, 1), ("ViewChange", 2, 2)]);
}
