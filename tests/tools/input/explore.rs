//! `explore` checks a scenario's `always` and `never` lines, or says that it cannot.

use super::all_end_with;
use crate::support::program::{Ended, file, quorarium};

/// From MIT 6.824's notes on Raft: S2 and S3 can be elected, and S1 cannot.
const LOGS: &str = "cluster raft S1 S2 S3\ngiven S1 log=[5:a 6:b 7:c]\ngiven S2 log=[5:a 8:d]\ngiven S3 log=[5:a 8:d]\n";

fn explore(name: &str, text: &str) -> Ended {
    quorarium(&[
        "explore",
        &file(name, text),
        "--timeouts",
        "1",
        "--requests",
        "1",
        "--heartbeats",
        "0",
    ])
}

#[test]
fn the_shortest_schedule_that_violates_a_line_is_printed_and_replays() {
    for (start, line, steps) in [
        (LOGS, "never leader = S2", 3),
        (LOGS, "always leader != S3", 3),
        (LOGS, "never cited raft.refuse-vote", 2),
        ("cluster raft 3\n", "never committed contains x←1", 8),
        ("cluster paxos 3\n", "never chosen = tea", 7),
        ("cluster multi-paxos 3\n", "never C.role = leader", 3),
        ("cluster register 2\n", "never B.state[x] = 1", 1),
    ] {
        let (code, said, error) = explore("violated.scenario", &format!("{start}{line}\n"));
        let verdict = format!("`{line}` was violated after {steps} step");
        assert!(
            code == Some(1) && said.contains(&verdict) && said.contains("no shorter"),
            "{line}: {said}{error}"
        );
        let (_, schedule) = said.split_once("\n\n").unwrap();
        assert!(schedule.lines().last().unwrap().starts_with("expect "));
        all_end_with(0, &[(schedule, "")]);
    }
}

#[test]
fn a_line_that_no_schedule_violates_is_named_in_the_result() {
    let (code, said, _) = explore("held.scenario", &format!("{LOGS}never leader = S1\n"));
    assert!(code == Some(0) && said.contains("also checking `never leader = S1`"), "{said}");
}

#[test]
fn a_line_that_cannot_be_evaluated_is_an_error() {
    for (line, says) in [
        ("never time > 1s", "because time depends"),
        ("never sent.RequestVote > 2", "because sent.RequestVote depends"),
        ("never any.electionTimeout > 1s", "because any.electionTimeout depends"),
        ("always holds(\"Linearizability\")", "depends"),
        ("never leader.currentTerm = high", "high is not a number"),
        ("never leader = s1", "did you mean \"S1\"?"),
    ] {
        let (code, _, error) = explore("unknowable.scenario", &format!("{LOGS}{line}\n"));
        assert!(code == Some(2) && error.contains(says), "{line}: {error}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_question_gets_an_answer_and_an_exit_code() {
    let ask =
        |flags: &[&str]| quorarium(&[&["explore", &file("asked.scenario", LOGS)], flags].concat());
    let (code, said, _) = ask(&["--ask", "nextLeader = S1"]);
    assert!(code == Some(0) && said.contains("S1: no, that is impossible"), "{said}");
    let (code, said, _) =
        ask(&["--ask", "S1.role = leader", "--ask", "nextLeader = S3", "--threads", "2"]);
    assert!(
        code == Some(1)
            && said.contains("leader: yes, in 9 steps")
            && said.contains("S3: yes, in 3"),
        "{said}"
    );
    all_end_with(0, &[(&format!("{}expect leader = S1", said.split_once("\n\n").unwrap().1), "")]);
    let (code, said, _) = ask(&["--ask", "S1.currentTerm < 7", "--states", "50"]);
    assert!(code == Some(3) && said.contains("7: the search did not finish"), "{said}");
    for (flags, says) in [
        (&["--ask", "nextLeader = s1"][..], "did you mean \"S1\"?"),
        (&["--ask", "not safe", "--depth", "99"], "from 1 to 40"),
    ] {
        let (code, _, error) = ask(flags);
        assert!(code == Some(2) && error.contains(says), "{error}");
    }
}
