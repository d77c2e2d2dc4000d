//! `explore --ask` takes the lab's questions by their names, and gives the lab's answers.

use crate::support::answers::{ANSWERS, FORGETFUL, LECTURE};
use crate::support::program::{Ended, file, quorarium};
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::find_bug::reach::Bounds;
use serde_json::Value;

fn explore(name: &str, scenario: &str, flags: &[&str]) -> Ended {
    quorarium(&[&["explore", &file(&format!("{name}.scenario"), scenario)], flags].concat())
}

fn objects(said: &str) -> Vec<Value> {
    said.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn bounds(object: &Value) -> String {
    serde_json::from_value::<Bounds>(object["bounds"].clone()).unwrap().print()
}

#[test]
fn a_question_gets_the_answer_and_the_bounds_of_the_lab() {
    for (scenario, name, headline, lab_bounds) in ANSWERS {
        let (code, said, error) = explore("named", scenario, &["--ask", name, "--json"]);
        let [object] = &objects(&said)[..] else { panic!("{name}: {said}{error}") };

        assert!(object["says"].as_str().unwrap().starts_with(headline), "{object}");
        assert_eq!(bounds(object), lab_bounds, "{name}");
        assert_eq!(code, Some(if headline.starts_with("No") { 0 } else { 1 }), "{name}");

        // Each run replays, and ends in a state in which its condition holds. `nextLeader` counts
        // from the step of a question, and a violation fails a scenario, so those are left out.
        for answer in object["answers"].as_array().unwrap() {
            let condition = answer["condition"].as_str().unwrap();
            let is_plain = !condition.contains("nextLeader") && !condition.contains("holds(");
            if let Some(run) = answer["scenario"].as_str().filter(|_| is_plain) {
                let outcome = run_scenario(&format!("{run}expect {condition}\n"), "f", false);
                assert_eq!(outcome.complaint, "", "{name}");
            }
        }
    }
}

#[test]
fn the_text_has_the_sentences_of_the_lab_and_a_run() {
    let (code, said, _) = explore("sentences", LECTURE, &["--ask", "next-leader"]);
    let (answer, run) = said.split_once("\n\n").unwrap();

    assert_eq!(code, Some(1));
    for line in [
        "Who can win the next election? S2 and S3\n",
        "\n  S1: cannot win. ",
        "\n  S2: can win. S2 is elected in term 9.\n",
        "election restriction",
    ] {
        assert!(answer.contains(line), "{answer}");
    }
    assert_eq!(run_scenario(&format!("{run}expect leader = S2\n"), "f", false).complaint, "");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn stated_bounds_are_not_widened() {
    let flags = ["--ask", "leaders-in-one-term", "--json", "--crashes", "0", "--depth", "7"];
    let (code, said, _) = explore("stated", FORGETFUL, &flags);
    let object = &objects(&said)[0];
    assert!(code == Some(0) && object["answers"][0]["answer"] == "not-found", "{said}");
    assert!(object["bounds"]["steps"] == 7 && object["bounds"]["crashes"] == 0, "{said}");
    assert!(object["omits"].as_str().unwrap().contains("Not tried: crashes, lies"), "{said}");

    let (code, _, error) = explore("stated", LECTURE, &["--ask", "be-lost", "--timeouts", "10"]);
    assert!(code == Some(2) && error.contains("at most 9"), "{error}");
}

#[test]
fn conditions_keep_their_own_bounds_beside_a_question() {
    let flags = ["--json", "--ask", "nextLeader = S1", "--ask", "ever-leader:S2"];
    let (code, said, _) = explore("mixed", LECTURE, &flags);
    let [condition, question] = &objects(&said)[..] else { panic!("{said}") };

    assert_eq!(code, Some(1));
    assert!(condition["question"].is_null() && condition["answers"][0]["answer"] == "impossible");
    assert_eq!([bounds(condition), bounds(question)], ["8.2.0.0.0.0", "16.3.0.0.0.0"]);

    // The lab allows a crash here too.
    let flags = ["--json", "--ask", "safe"];
    let (_, said, _) = explore("mixed", "cluster two-phase-commit 2\n", &flags);
    assert_eq!(objects(&said)[0]["bounds"]["crashes"], 1);
}

#[test]
fn an_unknown_name_gets_the_list_of_questions() {
    for name in ["next-leadr", "ever-leader:S9", "next-leader~S9", "be-chosen", "whoever"] {
        let (code, said, error) = explore("unknown", LECTURE, &["--ask", name]);
        assert!(code == Some(2) && said.is_empty(), "{name}: {said}");
        assert!(
            error.contains("\n  be-lost:3:7 ") && error.contains("Can S2 ever become"),
            "{error}"
        );
    }

    let (_, _, error) = explore("unknown", LECTURE, &["--ask", "nextLeader = S9"]);
    assert!(error.contains("S9") && !error.contains("be-lost"), "{error}");
}

#[test]
fn plain_explore_says_what_it_leaves_out() {
    let scenario = "cluster quorum-register 3\nset read-quorum 1\nset write-quorum 1\n";
    let (code, said, _) = explore("plain", scenario, &["--requests", "1", "--timeouts", "0"]);

    assert_eq!(code, Some(0));
    assert!(
        said.contains("not tried: reads") && said.contains("to check linearizability"),
        "{said}"
    );
}
