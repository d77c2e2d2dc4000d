//! A failed `expect` or `run until` says what the cluster is waiting for.

use crate::support::program::{file, quorarium};
use serde_json::Value;

/// Only A and C have y=7 on disk, so it cannot be committed.
const STUCK: &str = "cluster raft 5
seed 3
set disk 5ms
set client-network on
timeout C
run until all.commitIndex = 1 and inFlight = 0
crash D
isolate E
request y=7 to C
run until B.log.length = 2
crash B
run until C.matchIndex[A] = 2 and inFlight = 0
";

const ANSWER: &str = "y←7 is on only two nodes.";

fn stuck(ending: &str) -> String {
    file("stuck.scenario", format!("{STUCK}{ending}\n"))
}

fn final_object(path: &str) -> Value {
    let (_, printed, _) = quorarium(&["run", "--json", path]);
    serde_json::from_str(printed.lines().next_back().unwrap()).unwrap()
}

#[test]
fn a_failed_expectation_gives_the_reason_at_its_own_line() {
    let path = stuck("expect C.commitIndex = 2\nrestart B\nrun 1s");
    let first = format!("{path}:13: expected C.commitIndex = 2; C.commitIndex is 1\n");

    for (command, exit) in [("run", 1), ("render", 1), ("check", 1), ("explore", 2)] {
        let (code, _, complaint) = quorarium(&[command, &path]);
        assert_eq!(code, Some(exit), "{command}: {complaint}");
        assert!(complaint.starts_with(&first), "{command}: {complaint}");
        for words in [ANSWER, "B received it, but crashed before it was on disk.", "`restart B`"] {
            assert!(complaint.contains(words), "{command}: {complaint}");
        }
    }
}

#[test]
fn a_timeout_gives_the_reason_in_the_error_and_in_json() {
    let path = stuck("run until C.commitIndex = 2 within 1s");
    let (code, _, complaint) = quorarium(&["run", &path]);
    assert_eq!(code, Some(1));
    assert!(complaint.contains(ANSWER), "{complaint}");

    let end = final_object(&path);
    assert_eq!(end["nodes"]["C"]["commitIndex"], 1);
    assert!(end["reason"].as_str().is_some_and(|it| it.contains(ANSWER)), "{end}");
}

#[test]
fn a_comparison_gives_the_reason_of_the_column_that_failed() {
    let text = "compare raft 5\ncompare raft 3\ntimeout A\nrun 20ms\ncrash B C\nrequest y=7 to A\nrun 20ms\nexpect A.commitIndex = 2\n";
    let (code, _, complaint) = quorarium(&["compare", &file("columns.scenario", text)]);
    assert_eq!(code, Some(2));
    assert!(complaint.contains("y←7"), "{complaint}");
}

#[test]
fn there_is_no_reason_without_both_a_wait_and_a_false_condition() {
    for ending in ["expect safe", "crash B", "restart B D\nrun 1s\nheal\nrun 5s\nexpect not safe"] {
        assert_eq!(final_object(&stuck(ending)).get("reason"), None, "{ending}");
    }
}
