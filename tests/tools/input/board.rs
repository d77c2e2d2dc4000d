//! States as lectures and exams write them: logs without keywords, plain proposal numbers, zxids, and numbers for nodes.

use super::all_end_with;
use crate::support::files::files_below;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::run_scenario;
use std::fs;

fn lines(text: &str) -> String {
    text.replace("; ", "\n")
}

/// Checks that each scenario passes, without a warning, and that its export leads to the same state.
fn all_pass(cases: &[&str]) {
    for text in cases.iter().map(|case| lines(case)) {
        let outcome = run_scenario(&text, "f", false);
        assert!(outcome.code == 0 && outcome.complaint.is_empty(), "{text}\n{outcome:?}");
        let session = open_scenario(&text).unwrap().session;
        let warnings = session.search_warnings(&text);
        assert!(warnings.is_empty(), "{text}\n{warnings:?}");
        let exported = open_scenario(&session.to_scenario()).unwrap().session;
        assert_eq!(exported.fingerprint(), session.fingerprint(), "{text}");
    }
}

fn all_are_rejected(cases: &[(&str, &str)]) {
    all_end_with(2, &Vec::from_iter(cases.iter().map(|(text, says)| (lines(text), *says))));
}

#[test]
fn scenarios_from_courses_and_bug_reports_run() {
    let files = files_below("tests/data/reported", "scenario");
    assert!(files.len() >= 7);
    all_end_with(0, &Vec::from_iter(files.iter().map(|it| (fs::read_to_string(it).unwrap(), ""))));
}

#[test]
fn a_line_from_the_board_is_read_as_the_standard_one() {
    for (typed, standard) in [
        ("S1: 5 6 7", "given S1 log=[5 6 7]"),
        ("S1:5,6,7", "given S1 log=[5 6 7]"),
        ("a : [1, 1] term=2", "given a log=[1 1] term=2"),
        ("2: 1 1 2 term=3", "given S2 log=[1 1 2] term=3"),
        ("S3:", "given S3 log=[]"),
        ("S1: 0x100000001 1.2:x=1", "given S1 log=[0x100000001 1.2:x=1]"),
        ("given S1 5 6 7", "given S1 log=[5 6 7]"),
        ("given alice 1:x=1 - 2:y=2", "given alice log=[1:x=1 - 2:y=2]"),
        ("given S2, S3: 5 8", "given S2 log=[5 8]; given S3 log=[5 8]"),
        ("given S1 log=5 6 7 term=7", "given S1 log=[5 6 7] term=7"),
        ("given S1 history = 1.1, 1.2", "given S1 history=[1.1 1.2]"),
        ("given 2 3 log=[5 8]", "given S2 log=[5 8]; given S3 log=[5 8]"),
        ("given 1 [5 8]", "given S1 log=[5 8]"),
        ("given S1 accepted=(10, X)", "given S1 accepted=10:X"),
        ("given A1 accepted=(1.P1,x) promised=2", "given A1 accepted=1.P1:x promised=2"),
        ("S1: v_a=X n_p=12 n_a=10", "given S1 accepted=10:X n_p=12"),
        ("cluster zab 3, 10, 1", "cluster zab S1 S3 S10"),
        ("cluster raft 3", "cluster raft 3"),
        ("compare raft 0 1 2 with no-op=off", "compare raft S0 S1 S2 with no-op=off"),
        ("reboot 2 3", "restart S2; restart S3"),
        ("partition 1 2 | 3", "partition S1 S2 | S3"),
        ("request x=1 to 2", "request x=1 to S2"),
        ("set latency 1-2 5 ms", "set latency S1-S2 5ms"),
        ("set latency 1-2 ms", "set latency 1ms..2ms"),
        ("set election-timeout 2 150ms", "set election-timeout S2 150ms"),
        ("delay 1-2 by 5ms", "delay S1-S2 by 5ms"),
        ("deliver 1 -> 2", "deliver S1->S2"),
        ("deliver S1->S1,S2 Prepare", "deliver S1->S1 Prepare; deliver S1->S2 Prepare"),
        ("drop A1, A2 → P1", "drop A1->P1; drop A2->P1"),
        ("cut A-B,C, D->E", "cut A-B A-C D->E"),
        ("deliver A->B M1", "deliver A->B M1"),
        ("deliver A->B, Ping", "deliver A->B Ping"),
    ] {
        let read = parse(typed).unwrap_or_else(|errors| panic!("{typed}: {errors:?}"));
        assert_eq!(read.to_string().trim_end(), lines(standard), "{typed}");
    }
}

#[test]
fn a_number_names_a_node_in_values_and_in_conditions() {
    all_pass(&[
        "cluster zab 1 2 3 4 5; crash 5; run until leader != none; expect leader = 4 and 3.vote = 4",
        "cluster raft 1 2 3; given 1 term=2 vote=3 log=1,2; expect 1.votedFor = 3 and 1.log = [1 2]",
        "cluster raft 1 2 3; timeout 2; settle; expect 2.role = leader and 1.log = 2.log and count(votedFor = 2) = 3 and 2.nextIndex[3] = 2",
        "cluster raft 1 2 3; timeout 1; settle; add 4; settle; expect leader.config contains 3; expect not (leader = 2)",
        "cluster raft 1 2 3; given 1 config=[1 2]; expect 1.config = [1 2]",
        "cluster paxos 1 2 3 4 5; given 1 2 accepted=3.1:X; expect 2.promised = 3.1 and S2.accepted = 3.S1:X",
        "cluster raft 1 2 3; timeout 1; settle; request x=2.log; request y=2; settle; expect 1.state[x] = 2.log and 1.state[y] = 2",
    ]);
    let session = open_scenario("cluster raft 1 2 3").unwrap().session;
    let goal = session.read_goal("leader = 3 and 2.up = true").unwrap();
    assert_eq!(goal.to_string(), "leader = S3 and S2.up = true");
}

#[test]
fn plain_proposal_numbers_keep_their_order_and_later_proposals_are_higher() {
    let paxos = "cluster paxos S1 S2 S3; S1: promised=12 accepted=10:X; S2: accepted=11:Y; S3: np=11 na=nil va=nil";
    let multi =
        "cluster multi-paxos 1 2 3; 1: 10:x=1 12:y=1; 2: 11:x=2 promised=12; 3: promised=11";
    all_pass(&[
        &format!(
            "{paxos}; expect S1.promised = 12 and S1.promised > S2.promised and S1.accepted = 10:X and S2.accepted = 11"
        ),
        &format!(
            "{paxos}; crash S3; restart S3; propose S3 Z; settle; expect S3.n = 13.S3 and chosen = Y"
        ),
        &format!(
            "{paxos}; propose S3 Z; settle; expect all.promised = 13 and all.accepted = 13:Y and S1.promised > 12"
        ),
        &format!(
            "{paxos}; timers manual; propose S3 Z n=12; settle; expect S1.promised > S3.n and S1.accepted = 10:X"
        ),
        "cluster paxos 3; given A1 A2 accepted=7:X; given A3 promised=0; expect chosen = X; propose P1 Y; settle; expect P1.n = 8 and L1.learned = X",
        "cluster paxos 3; propose P1 X; settle; expect A1.promised = 1 and A1.promised != 2 and A1.accepted contains X",
        &format!(
            "{multi}; expect 1.log = [10 12] and 1.log.terms = [10 12]; crash 3; timeout 2; settle; expect 2.ballot = 13.2 and 2.log = [13:x=2 13:y=1]"
        ),
        &format!(
            "{multi}; timeout 3; settle; expect leader = 3 and 3.ballot = 13 and 3.log.terms contains 13; run 1s"
        ),
    ]);
    all_are_rejected(&[
        ("cluster paxos 3; A1: accepted=7:X; A2: accepted=7:Y", "both in proposal 7."),
        ("cluster paxos 3; A1: accepted=7", "such as 10:X"),
        ("cluster paxos 3; A1: np=3 promised=4", "promised is given twice"),
    ]);
}

#[test]
fn a_history_is_given_by_its_zxids_or_by_the_last_one() {
    let zab = |given: &str, then: &str| format!("cluster zab 1 2 3; {given}; {then}; run 1s");
    all_pass(&[
        &zab(
            "1: zxid=9; 2: zxid=8; 3: zxid=0",
            "expect 1.lastZxid = 1.9 and 2.lastZxid = 8 and 3.history = []; crash 3; run until leader != none; expect leader = 1",
        ),
        &zab(
            "1: lastZxid=0x10000000a; 2: zxid=4294967298",
            "expect 1.lastZxid = 0x10000000A and 2.history = [1.1 1.2]",
        ),
        &zab(
            "1: 1.1 1.2; 2: 1.1:x=1",
            "expect 1.history = [1.1:x=1 1.2] and 1.history contains 1.1",
        ),
        &zab("1: zxid=2.1; 2: zxid=1.2; 3: zxid=1.1", "expect 1.history = [1.1 1.2 2.1]"),
        &zab("1: zxid=2.2; 2: zxid=1.3; 3: 1.1 2.1", "expect 1.history = [1.1 2.1 2.2]"),
        &zab("1: zxid=2.1; 2: zxid=1.3; 3: zxid=1.2 epoch=2", "expect 1.history = [1.1 1.2 2.1]"),
        &zab(
            "1: zxid=3.1; 2: zxid=0x200000000; 3: zxid=1.1",
            "expect 1.history = [1.1 3.1] and 2.currentEpoch = 2",
        ),
    ]);
    all_are_rejected(&[
        ("cluster zab 3; A: 1.1 zxid=1.2", "ends at 1.1, but its lastZxid is 1.2"),
        ("cluster zab 3; A: 1.9", "as in lastZxid=1.9"),
        ("cluster zab 3; A: zxid=0x9", "write 1.9"),
        ("cluster zab 3; A: zxid=0x1000fffff", "too many transactions"),
        ("cluster zab 3; A: zxid=0xffffffff00000001", "not a valid epoch"),
        ("cluster zab 3; A: 1:1 2:1", "with a dot"),
        ("cluster zab 3; A: zxid=nine", "is not a zxid"),
    ]);
}

#[test]
fn an_unclear_line_gets_the_line_to_type() {
    all_are_rejected(&[
        ("cluster raft 3; given S1 log=[1]", "write `cluster raft S1 S2 S3`"),
        ("cluster paxos 5; 1: promised=1", "write `cluster paxos S1 S2 S3 S4 S5`"),
        ("cluster zab 3; crash n2", "n1 n2 n3`"),
        ("cluster raft 1 2 3; given 1 5 6 7", "`given 1 log=[5 6 7]`"),
        ("cluster raft 1 2 3; S1 5 6 7", "`given S1: 5 6 7`"),
        ("cluster raft 1 2 3; given S1 log=567", "in brackets"),
        ("cluster raft 1 2 3; given S1 term 2", "write term=2"),
        ("cluster raft 1 2 3; given S1 down", "`crash S1`"),
        ("cluster raft 1 2 3; reconfigure 2", "as in `reconfigure S2`"),
        ("cluster raft 1 2 3; given S1 log: 5 6", "write log=5 6"),
        ("cluster raft 1 2 3; S1 = [5 6]", "`given S1: [5 6]`"),
        ("cluster raft 1 2 3; S1.log = [5 6]", "`given S1 log=VALUE`"),
        ("cluster raft 1 2 3; S1: t1 t2", "\"t1\" is not a log entry"),
        ("cluster raft 1 2 3; expect 1.term = 0", "did you mean \"currentTerm\"?"),
        ("cluster paxos 1 2 3; S1: 10:X", "accepted=10:X"),
        ("cluster raft 1 2 1", "S1 is listed twice"),
        ("cluster raft 3; timeout 150", "looks like a number"),
        ("cluster raft 3; disconnect A", "`isolate A`"),
        ("cluster multi-paxos 3; set q1 3", "did you mean \"election-quorum\"?"),
        ("cluster multi-paxos 3; set phase1-quorum 3", "did you mean \"election-quorum\"?"),
        ("cluster paxos 3; set write-quorum 3", "did you mean \"commit-quorum\"?"),
        ("cluster paxos 3; set quorum 3", "`set election-quorum N` and `set commit-quorum N`"),
        ("cluster zab 3; set q1 3", "always uses majorities"),
    ]);
}
