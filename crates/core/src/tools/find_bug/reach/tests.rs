//! The answers of "Can this happen?", checked by replay and against a search that reduces nothing.

use super::*;

/// Three servers of which S2 can still be elected, and S3 cannot.
const THREE: &str = "cluster raft S1 S2 S3
given S1 log=[1:a 2:b 3:c]
given S2 log=[1:a 2:b] currentTerm=2
given S3 log=[1:a] currentTerm=3 votedFor=S1
";

fn bounds([steps, timeouts, heartbeats, requests, crashes, duplicates]: [u8; 6]) -> Bounds {
    Bounds { steps, timeouts, heartbeats, requests, crashes, duplicates }
}

fn open(scenario: &str) -> Session {
    let opened = open_scenario(scenario).unwrap();
    assert_eq!(opened.problems, [], "{scenario}");
    opened.session
}

fn reach(scenario: &str, conditions: &[&str], bounds: Bounds) -> Result<Reach, String> {
    let session = open(scenario);
    let (scenario, fingerprint) = (session.to_scenario(), session.fingerprint());
    let conditions = conditions.iter().map(|it| it.to_string()).collect();
    Reach::new(&Query { scenario, fingerprint, conditions, bounds })
}

fn finish(mut reach: Reach) -> Report {
    while reach.step().ending.is_none() {}
    reach.report
}

/// The length of each condition's schedule, after checking that the schedule replays and makes the condition true.
fn lengths(scenario: &str, conditions: &[&str], report: &Report) -> Vec<Option<u64>> {
    let length = |(index, condition): (usize, &&str)| match report.answer(index) {
        Answer::Yes(Schedule { lines, steps, fingerprint, is_shortest: true }) => {
            let end = open(&format!("{scenario}\n{}\nexpect {condition}\n", lines.join("\n")));
            assert_eq!(end.position() - open(scenario).position(), *steps, "{condition}");
            assert_eq!(end.fingerprint(), *fingerprint, "{condition}");
            Some(*steps)
        }
        Answer::AlreadyTrue => Some(0),
        Answer::No => None,
        other => panic!("{condition}: {other:?}"),
    };
    conditions.iter().enumerate().map(length).collect()
}

/// Checks the answers against a search that copies worlds, together and then one by one. Each condition is also searched
/// with no step to spare, where the most states are dropped, and with one step too few.
fn check(scenario: &str, most: [u8; 6], expected: &[(&str, Option<u64>)]) {
    let (conditions, expected): (Vec<&str>, Vec<Option<u64>>) = expected.iter().copied().unzip();
    let (session, bounds) = (open(scenario), bounds(most));
    let read = conditions.iter().map(|it| session.read_goal(it).unwrap()).collect();
    let plain = finish(Reach::start(&session, read, bounds, None).unwrap());
    assert_eq!(lengths(scenario, &conditions, &plain), expected, "{scenario}");
    let search = |conditions: &[&str], steps: u64| {
        let bounds = Bounds { steps: steps as u8, ..bounds };
        lengths(scenario, conditions, &finish(reach(scenario, conditions, bounds).unwrap()))
    };
    assert_eq!(search(&conditions, bounds.steps.into()), expected, "{scenario}");
    for (condition, length) in conditions.into_iter().zip(expected) {
        let steps = length.unwrap_or(bounds.steps.into());
        assert_eq!(search(&[condition], steps), [length], "{scenario}{condition}");
        if length > Some(0) {
            assert_eq!(search(&[condition], steps - 1), [None], "{scenario}{condition}");
        }
    }
}

#[test]
fn conditions_on_raft_get_the_answers_of_the_unreduced_search() {
    let expected = [
        ("S1.role = follower", Some(0)),
        ("leader = S2", Some(4)),
        ("S2.role = leader", Some(4)),
        ("S3.role = leader", None),
        ("S1.log.terms[3] != 3", Some(5)),
        ("any.log.length = 4", Some(3)),
        ("not all.currentTerm < 5", Some(2)),
        ("all.currentTerm = 4", Some(3)),
        ("count(role = candidate) >= 2", Some(2)),
        ("count(votedFor = S1 and currentTerm = 4) > 2", Some(3)),
        ("S2.votedFor = S1 and S3.currentTerm = 4", Some(3)),
        ("not S2.up", None),
    ];
    check(THREE, [5, 2, 0, 0, 0, 0], &expected);
}

#[test]
fn a_condition_that_names_a_node_is_not_confused_with_its_mirror_image() {
    let expected = [("C.role = leader and B.votedFor = C and A.votedFor = none", Some(3))];
    check("cluster raft 3\n", [4, 1, 0, 0, 0, 0], &expected);
}

#[test]
fn the_search_continues_a_run_with_messages_in_flight() {
    let run = "cluster raft 3\ntimers manual\ntimeout A\nrun until leader = A\n";
    let expected = [
        ("A.state[x] = 1", Some(5)),
        ("B.log contains 1:x=2", Some(5)),
        ("B.commitIndex = 1", Some(4)),
    ];
    check(run, [5, 0, 1, 2, 0, 0], &expected);
}

#[test]
fn leaders_with_different_configurations_are_told_apart() {
    let run = "cluster raft 3\ntimeout A\nsettle\nnetwork manual\nremove C\n";
    check(run, [7, 2, 0, 0, 0, 0], &[("B.nextIndex[C] = 3 and B.matchIndex[C] = 0", Some(7))]);
}

#[test]
fn faults_that_are_in_force_limit_the_schedules() {
    let most = [5, 1, 0, 0, 0, 0];
    let both = |a, b| [("A.role = leader", a), ("B.role = leader", b)];
    for (fault, expected) in [
        ("partition A | B C", both(None, Some(3))),
        ("cut B->A C->A", both(None, Some(3))),
        ("crash A", both(Some(4), Some(3))),
        ("pause A", both(None, Some(3))),
        ("set disk 2ms", both(Some(5), Some(5))),
    ] {
        check(&format!("cluster raft 3\n{fault}\n"), most, &expected);
    }
    check(
        "cluster raft 3\n",
        [3, 0, 0, 0, 1, 0],
        &[("not B.up", Some(1)), ("not A.up and not B.up", None)],
    );
}

#[test]
fn a_rule_that_is_off_makes_a_violation_reachable() {
    let most = [6, 2, 0, 0, 0, 0];
    check("cluster raft 3\n", most, &[("not safe", None)]);
    let off = "cluster raft 3\nrule off raft.refuse-voted\n";
    check(off, most, &[("not holds(\"Election Safety\")", Some(6))]);
    // The first violation does not make this condition true, so the search has to look beyond it.
    check(off, most, &[("not safe and A.role = leader and C.role = leader", Some(6))]);
}

#[test]
fn the_other_protocols_get_the_answers_of_the_unreduced_search() {
    let expected =
        [("chosen = tea", Some(7)), ("chosen = coffee", None), ("any.accepted != none", Some(6))];
    check(
        "cluster paxos S1 S2 S3\n",
        [3, 0, 0, 1, 0, 0],
        &[("count(promised = 1.S2) > 1", Some(3))],
    );
    check("cluster paxos 3\n", [7, 0, 0, 1, 0, 0], &expected);
    let expected = [("C.role = leader", Some(3)), ("count(role = leader) > 1", None)];
    check("cluster multi-paxos 3\n", [5, 1, 0, 0, 0, 0], &expected);
    check("cluster zab 3\n", [3, 1, 0, 0, 0, 0], &[("A.vote = C", Some(1)), ("C.vote = A", None)]);
    check("cluster raft 3\n", [3, 2, 0, 0, 0, 0], &[("cited raft.refuse-vote", Some(3))]);
}

#[test]
fn a_search_that_has_not_finished_never_says_no() {
    let begin = || reach(THREE, &["S3.role = leader"], bounds([8, 2, 0, 0, 0, 0])).unwrap();
    let (mut running, mut slices) = (begin(), 0);
    while running.step().ending.is_none() {
        assert_eq!(running.report.answer(0), Answer::Open);
        slices += 1;
    }
    assert!(slices > 1 && running.report.answer(0) == Answer::No);
    for limits in
        [Limits { situations: 500, ..running.limits }, Limits { bytes: 1 << 18, ..running.limits }]
    {
        let report = finish(Reach { limits, ..begin() });
        assert!(report.answer(0) == Answer::NotFound && report.depth < 8, "{report:?}");
    }
}

#[test]
fn a_condition_that_the_search_cannot_decide_is_an_error() {
    for (condition, says) in [
        ("time > 1s", "depends on timing"),
        ("c1.heard = 1", "c1"),
        ("leader = s1", "did you mean \"S1\"?"),
        ("leader =", "expected"),
    ] {
        let error = reach(THREE, &[condition], bounds([4, 1, 0, 0, 0, 0])).err().unwrap();
        assert!(error.contains(says), "{condition}: {error}");
    }
    // This mistake shows only once there is a leader.
    let report = finish(reach(THREE, &["leader.state.x = 1"], bounds([4, 1, 0, 0, 0, 0])).unwrap());
    std::assert_matches!(report.answer(0), Answer::Failed(_), "{report:?}");
}
