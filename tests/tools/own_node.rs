//! `quorarium test`: its layers, its exit codes, and the failing run that it saves.

use crate::support::program::{Ended, file, quorarium};
use std::fs;

const RAFT: &str = include_str!("../../content/exercises/raft.js");

fn test(name: &str, source: &str, arguments: &[&str]) -> (Ended, String) {
    let (node, out) = (file(&format!("{name}.js"), source), file(&format!("{name}.scenario"), ""));
    (quorarium(&[&["test", &node, "--out", &out], arguments].concat()), out)
}

#[test]
fn a_pass_says_what_was_tried() {
    let ((code, text, _), _) =
        test("correct", RAFT, &["--exercise", "elections", "--events", "500"]);
    let layers: Vec<_> =
        text.lines().map(|line| line.split_whitespace().take(2).collect::<Vec<_>>()).collect();
    assert_eq!(
        layers,
        [["Rules", "Passed:"], ["Stories", "Passed:"], ["Search", "Passed:"]],
        "{text}"
    );
    assert!(text.contains("random run"), "{text}");
    assert_eq!(code, Some(0));
}

#[test]
fn a_failure_stops_the_tests_and_is_saved_as_a_scenario_that_fails_too() {
    let source = RAFT.replace("s.votedFor === null || s.votedFor === from", "true");
    let ((code, text, _), out) = test("votes-twice", &source, &[]);
    assert_eq!(code, Some(1), "{text}");
    assert!(text.starts_with("Rules    Failed:") && text.contains("Stories  Not run."), "{text}");
    assert!(fs::read_to_string(&out).unwrap().ends_with(&format!("\ncode\n{source}")));
    assert_eq!(quorarium(&["run", &out]).0, Some(1));
}

#[test]
fn code_that_cannot_run_is_invalid_input() {
    let ((code, _, complaint), _) = test("syntax", &format!("\n\nlet = = 1;\n{RAFT}"), &[]);
    assert!(code == Some(2) && complaint.contains("syntax.js:3: SyntaxError"), "{complaint}");
    let ((code, _, complaint), _) = test("unknown", RAFT, &["--exercise", "crash"]);
    assert!(code == Some(2) && complaint.contains("crashes"), "{complaint}");
}

#[test]
fn a_failure_names_a_top_level_variable_that_the_code_relies_on() {
    let arguments = ["--exercise", "elections", "--layer", "stories"];
    let counting = format!("let votes = 0;\n{}", RAFT.replace("s.votes.length", "++votes"));
    let ((code, text, _), _) = test("top-level", &counting, &arguments);
    assert_eq!(code, Some(1), "{text}");
    assert!(text.contains("votes is reset in every step") && text.contains("node.state"), "{text}");

    let harmless =
        format!("let steps = 0;\n{}", RAFT.replace("persist(node);", "persist(node, ++steps);"));
    let ((code, text, _), _) = test("harmless", &harmless, &arguments);
    assert!(code == Some(0) && !text.contains("top-level"), "{text}");
}

#[test]
fn syntax_that_the_page_lacks_gets_a_warning() {
    let newer = "/(?i:a)b/;\n/(?<a>x)|(?<a>y)/;\n/[[a-z]&&[b]]/v;\n{ using x = null; }\n";
    let older = "/(?:a)(?<=b)(?<=c)/; // using x = 1\nlet using = 4 / 2 / 1 && 1; using = 2;\n";
    let arguments = ["--exercise", "elections", "--layer", "rules"];
    let ((code, _, complaint), _) = test("newer", &format!("{newer}{older}{RAFT}"), &arguments);
    assert_eq!((code, complaint.lines().count()), (Some(0), 4), "{complaint}");
    for (number, line) in (1..).zip(complaint.lines()) {
        assert!(line.contains(&format!("newer.js:{number}: warning: the web page")), "{line}");
    }
}

#[test]
fn an_error_message_cannot_write_on_the_terminal() {
    let source = RAFT.replace("  s.role = \"candidate\";", "  throw new Error('\\x1b[2Jgone');");
    let ((code, text, _), _) = test("escape", &source, &[]);
    assert!(code == Some(1) && text.contains("gone") && !text.contains('\x1b'), "{text:?}");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_slow_built_in_function_cannot_hang_the_tests() {
    let ((code, text, _), _) = test("slow", &format!("Array(2**32-1).join('');\n{RAFT}"), &[]);
    assert!(code == Some(3) && text.starts_with("Not finished:"), "{text}");
}
