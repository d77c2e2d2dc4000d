//! A value means the same in `change` as it does in `given` and in conditions.

use super::{error_of, warnings_of};
use quorarium_core::session::reporting::runner::end_of_scenario;

const PROMISE: &str = "cluster paxos proposers=2 acceptors=3 learners=1\nnetwork manual\n\
    timers manual\nbyzantine A1 A2\npropose P2 coffee n=5\ndeliver P2->* Prepare all\nchange A1->P2";
const ACCEPT: &str = "cluster paxos 3\nnetwork manual\nbyzantine P1\npropose P1 x=1\n\
    deliver P1->* Prepare all\ndeliver *->P1 Promise all\nchange P1->A1";
const APPEND: &str = "cluster raft 3\ntimeout A\nsettle\nbyzantine A\nrequest x=1\nchange A->B";
const VOTE: &str = "cluster raft 3\nbyzantine B\ntimeout A\ndeliver A->B\nchange B->A";
const REPLY: &str = "cluster raft 3\nset client-network on\ntimeout A\nsettle\nbyzantine A\n\
    request get x\ndeliver c1->A\ndeliver A->B\ndeliver B->A\nchange A->c1";
const VIEW_CHANGE: &str = "cluster pbft 4\ntimers manual\nnetwork manual\nbyzantine C\nrequest x=1\n\
    settle\ncrash A\nrequest y=2 to C\nsettle\ntimeout C\nchange C->B ViewChange";

#[test]
fn a_claimed_proposal_has_the_number_that_was_typed() {
    for (claim, chosen) in [
        ("1.P1:tea", "tea"),
        ("10:X", "X"),
        ("1.P1:tea\nchange A2->P2 accepted=2.P1:milk", "milk"),
        ("3.P1:tea\nchange A2->P2 accepted=2.P1:milk", "tea"),
        ("tea\nchange A2->P2 accepted=4.P1:milk", "tea"),
    ] {
        let text = format!("{PROMISE} accepted={claim}\nsettle\nexpect chosen = {chosen}");
        assert_eq!(warnings_of(&text), "");
    }
}

#[test]
fn every_spelling_of_a_value_tells_the_same_lie() {
    for (start, spellings) in [
        (PROMISE, "accepted=3:X|accepted=(3, X)|Accepted = 3:X|n_a=3 v_a=X|accepted=“3:X”"),
        (PROMISE, "accepted=none|accepted=nil|accepted=⊥|accepted=-|accepted=0|accepted=[]"),
        (APPEND, "command=x=9|command=x:=9|command=x<-9|command=x←9|command=[x:=9]"),
        (APPEND, "leaderCommit=2|leader_commit=2"),
        (VOTE, "voteGranted=false|voteGranted=False"),
        (VIEW_CHANGE, "prepared=none|prepared=[]|prepared=null"),
        (VIEW_CHANGE, "signers=\"A C\"|signers=[A C]|signers=[A, C]|signers=A,C"),
    ] {
        let states = Vec::from_iter(spellings.split('|').map(|spelling| {
            let text = format!("{start} {spelling}\nsettle");
            assert_eq!(warnings_of(&text), "");

            let export = end_of_scenario(&text, "f").unwrap().to_scenario();
            end_of_scenario(&export, "f").unwrap().fingerprint()
        }));
        assert!(states.iter().all(|it| *it == states[0]), "{spellings}: {states:?}");
    }
}

#[test]
fn a_value_with_an_equals_sign_is_the_value_that_was_proposed() {
    let text = format!("{ACCEPT} value=x=1\ndrop P1->A3\nsettle\nexpect safe and chosen = x=1");
    assert_eq!(warnings_of(&text), "");
}

#[test]
fn the_notation_of_another_field_is_an_error() {
    for (start, change, says) in [
        (PROMISE, "accepted=1.P1", "NUMBER:VALUE"),
        (PROMISE, "accepted=7pm:dinner", "NUMBER:VALUE"),
        (PROMISE, "accepted=1.P9:tea", "NUMBER:VALUE"),
        (PROMISE, "accepted=0:tea", "NUMBER:VALUE"),
        (PROMISE, "accepted=tea@1", "NUMBER:VALUE"),
        (ACCEPT, "value=1.P1:tea", "write only tea"),
        (ACCEPT, "value=none", "cannot be empty"),
        (APPEND, "command=1:x=9", "write only x=9"),
        (APPEND, "command=x+=1", "arithmetic"),
        (APPEND, "command=\"config(A,B)\"", "configuration"),
        (REPLY, "reply=null", "none for a missing key"),
        (REPLY, "reply=x=9", "only that value"),
    ] {
        let error = error_of(&format!("{start} {change}"));
        assert!(error.contains(says), "{change}: {error}");
    }
}
