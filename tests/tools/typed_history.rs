//! Files that hold a typed history.

use crate::support::program::{file, quorarium};
use serde_json::{Value, json};

const BARS: &str = "tests/data/frozen/history-bars-format1.scenario";
const TIMES: &str = "tests/data/frozen/history-times-format1.scenario";

#[test]
fn run_and_check_print_the_conflict_or_the_order() {
    for command in ["run", "check"] {
        let (code, printed, complaint) = quorarium(&[command, BARS, TIMES]);
        assert_eq!(code, Some(0), "{complaint}");
        assert!(printed.contains("c3's get k → 5, because c2 had already read 6."), "{printed}");
        assert!(printed.contains("3. Alice's x←1 (line 4, from 0, no reply)"), "{printed}");
    }
}

#[test]
fn json_has_the_positions_of_the_calls() {
    let answer = |path| {
        let printed: Value = serde_json::from_str(&quorarium(&["run", "--json", path]).1).unwrap();
        json!(["linearizable", "order", "conflict"].map(|field| &printed["history"][field]))
    };
    assert_eq!(answer(BARS), json!([false, [], [0, 1, 2, 3]]));
    assert_eq!(answer(TIMES), json!([true, [0, 2, 1, 3], []]));
}

#[test]
fn only_a_wrong_expectation_or_a_bad_line_fails() {
    for (line, exit) in [("", 0), ("expect holds(\"Linearizability\")", 1), ("c2: |-Wx1", 2)] {
        let path = file("typed-history.scenario", format!("c1: |-Rx1-|\n{line}"));
        let (code, _, complaint) = quorarium(&["run", &path]);
        assert_eq!(code, Some(exit), "{complaint}");
        assert_eq!(complaint.contains(&format!("2 | {line}")), exit > 0, "{complaint}");
    }
}

#[test]
fn a_request_in_exam_notation_is_an_error_that_points_to_histories() {
    let path = file("exam-request.scenario", "cluster quorum-register 3\nrequest Rx1 as c2 to B");
    let (code, _, complaint) = quorarium(&["run", &path]);
    assert!(code == Some(2) && complaint.contains("`c1: |--Rx1--|`"), "{complaint}");
}
