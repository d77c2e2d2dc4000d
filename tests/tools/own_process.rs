//! `quorarium test -- COMMAND`: the Python adapter, its Raft, and processes that break the line protocol.

use crate::support::program::{Ended, PROGRAM, ended, folder, quorarium, written};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// The line of the example that begins an election.
const CANDIDATE: &str = "    s[\"role\"] = \"candidate\"\n";

/// Tests the example after one replacement, and returns the path of the failing run too.
fn test_raft(old: &str, new: &str, arguments: &[&str]) -> (Ended, String) {
    let (folder, raft) = (folder("python"), example());
    assert!(raft.contains(old), "{old}");
    written(&folder, "quorarium.py", quorarium(&["test", "--python-adapter"]).1);
    let node = written(&folder, "node.py", raft.replacen(old, new, 1));
    let out = written(&folder, "failure.scenario", "");
    let mut command = Command::new(PROGRAM);
    command.args(["test", "--out", &out]).args(arguments).args(["--", "python3", &node]);
    (ended(command.env_remove("PYTHONHASHSEED")), out)
}

fn example() -> String {
    quorarium(&["test", "--python-example"]).1
}

/// The error of a process that must end the tests with exit code 2.
fn complaint_about(script: &str) -> String {
    let (code, _, complaint) = quorarium(&["test", "--", "python3", "-c", script]);
    assert_eq!(code, Some(2), "{complaint}");
    complaint
}

fn assert_has(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "no {part:?} in:\n{text}"));
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn the_python_raft_passes() {
    let ((code, text, complaint), _) = test_raft("", "", &["--events", "1000"]);
    assert_eq!((code, text.matches("Passed:").count()), (Some(0), 3), "{text}{complaint}");
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn a_node_of_line_protocol_1_gets_the_same_questions_and_its_answers_are_understood() {
    let sample = "tests/data/frozen/line-protocol-format1";
    let (out, exchange) =
        (written(&folder("exchange"), "failure.scenario", ""), format!("{sample}/exchange.txt"));
    let tests =
        ["test", "--tests", sample, "--exercise", "sample", "--layer", "stories", "--out", &out];
    let node = ["--", "python3", "tests/tools/replay_exchange.py", &exchange];
    let (code, text, complaint) = quorarium(&[&tests[..], &node].concat());
    assert!(code == Some(0) && text.contains("Passed: 1 "), "{text}{complaint}");
}

/// A script that declares no timers, and gives the same answer to every step.
fn always(answer: &str) -> String {
    format!(
        "import sys\nfor line in sys.stdin: print('{{\"messages\":null}}' if 'declare' in line else '{answer}', flush=True)"
    )
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn an_empty_list_or_map_may_be_null_or_left_out() {
    let out = written(&folder("empty"), "failure.scenario", "");
    for answer in [
        r#"{"state":null,"effects":null,"handler":null,"error":null}"#,
        r#"{"state":{},"effects":[{"do":"note","text":null,"lines":null,"answer":null}]}"#,
        r#"{"state":{"log":null}}"#,
        "{}",
    ] {
        let tests = ["test", "--exercise", "any-log", "--out", &out, "--", "python3", "-c"];
        let (code, text, complaint) = quorarium(&[&tests[..], &[&always(answer)]].concat());
        // A node that does nothing fails, but not with an error.
        assert!(code == Some(1) && !text.contains("Without Error"), "{answer}: {text}{complaint}");
    }
    let nil_log =
        "    s[\"role\"] = \"candidate\"\n    node.save({**s, \"log\": s[\"log\"] or None})\n";
    let rules = ["--exercise", "elections", "--layer", "rules"];
    let ((code, text, complaint), _) = test_raft(CANDIDATE, nil_log, &rules);
    assert_eq!(code, Some(0), "{text}{complaint}");
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn a_field_of_the_wrong_type_is_named() {
    for (answer, expected) in [
        (r#"{"state":{},"effects":{}}"#, r#""effects" must be a list of objects, but it is {}"#),
        (r#"{"state":{},"Effects":[]}"#, r#"no "effects", but has the unknown field "Effects""#),
        (r#"{"effects":[{"do":"note"},{"to":"B"}]}"#, r#""effects[1]" has no "do""#),
        (r#"{"effects":[{"do":"apply","answer":1}]}"#, r#""effects[0].answer" must be true or"#),
    ] {
        let tests = ["test", "--exercise", "any-log", "--", "python3", "-c", &always(answer)];
        let (code, _, complaint) = quorarium(&tests);
        assert!(code == Some(2) && complaint.contains(expected), "{answer}: {complaint}");
    }
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn a_bug_leaves_a_recording_that_replays_with_what_the_process_printed() {
    let bug = "(print('vote for', sender) or True)";
    for arguments in [["--layer", "rules"], ["--layer", "search"]] {
        let ((code, text, complaint), out) =
            test_raft("s[\"votedFor\"] in (None, sender)", bug, &arguments);
        assert_eq!(code, Some(1), "{text}{complaint}");
        assert_has(&fs::read_to_string(&out).unwrap(), &["\nrecording", "stderr: vote for"]);
        let (code, steps, complaint) = quorarium(&["run", "--json", &out]);
        assert_eq!(code, Some(1), "{complaint}");
        assert_has(&steps, &["stderr: vote for"]);
    }
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn an_error_in_python_is_a_failure_with_its_line() {
    let raft = example();
    let line = raft[..raft.find(CANDIDATE).unwrap()].lines().count() + 1;
    for (bug, message) in [
        ("s['typo']", "KeyError: 'typo'"),
        ("s['seen'] = [{node.id}]", "state[\"seen\"][0] is of type set"),
        ("s['seen'] = {1: 2}", "state[\"seen\"] has the key 1"),
        (
            "node.send('B', {'type': 'RequestVote', 'term': 3 / 2})",
            "message[\"term\"] is of type float",
        ),
        ("node.send('Z', {'type': 'RequestVote'})", "\"Z\" is not a peer"),
    ] {
        let ((code, text, complaint), _) =
            test_raft(CANDIDATE, &format!("    {bug}\n{CANDIDATE}"), &["--layer", "stories"]);
        assert_eq!(code, Some(1), "{text}{complaint}");
        assert_has(&text, &[message, &format!("line {line}")]);
    }
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn a_process_that_is_not_deterministic_is_told_so() {
    for value in ["__import__('random').getrandbits(50)", "list({str(n) for n in range(20)})"] {
        let bug = format!("    s['luck'] = {value}\n{CANDIDATE}");
        let ((code, _, complaint), _) = test_raft(CANDIDATE, &bug, &[]);
        assert_eq!(code, Some(2), "{complaint}");
        let parts = ["not deterministic", "answer.state.luck", "Question: {", "Answer 2: {"];
        assert_has(&complaint, &parts);
    }
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn the_order_of_keys_is_not_part_of_an_answer() {
    let shuffled =
        format!("    s['keys'] = dict.fromkeys({{str(n) for n in range(20)}})\n{CANDIDATE}");
    let ((code, text, complaint), _) =
        test_raft(CANDIDATE, &shuffled, &["--layer", "search", "--events", "1000"]);
    assert_eq!(code, Some(0), "{text}{complaint}");
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn a_process_that_breaks_the_protocol_is_invalid_input() {
    let (code, _, complaint) = quorarium(&["test", "--", "./no-such-node"]);
    assert!(code == Some(2) && complaint.contains("cannot start"), "{complaint}");
    let asked = "Question: {\"input\":{\"kind\":\"declare\"}}";
    for (script, parts) in [
        ("raise SystemExit('last' + ' words')", ["ended without answering", asked, "last words"]),
        ("print('hello')", ["is not JSON", "Printed: hello", "to stderr"]),
        ("print('{}')", ["it has no \"messages\"", asked, "nothing to stderr"]),
        ("while True: print(end='x' * 65536)", ["16 MB without a line break", asked, "stderr"]),
        (
            "print('{\"version\":2,\"messages\":[],\"timers\":[]}')",
            ["version 2", "version 1", "line protocol"],
        ),
    ] {
        assert_has(&complaint_about(script), &parts);
    }
    let ((code, _, complaint), _) = test_raft(CANDIDATE, "    raise SystemExit(7)\n", &[]);
    assert_eq!(code, Some(2), "{complaint}");
    assert_has(&complaint, &["ended without answering", "\"timer\":\"election\""]);
}

#[test]
#[ignore = "needs Python: cargo xtask test --only slow"]
fn a_silent_process_is_ended_together_with_its_children() {
    let script = "import subprocess, sys, time
child = subprocess.Popen([sys.executable, '-c', 'import time; time.sleep(60)'])
print(child.pid, file=sys.stderr, flush=True)
time.sleep(60)";
    let complaint = complaint_about(script);
    assert_has(&complaint, &["did not answer within 5 seconds", "Question: {"]);
    let child: u32 = complaint.lines().last().unwrap().trim().parse().unwrap();
    if cfg!(target_os = "linux") {
        // A process that has ended has no command line, even before it is reaped.
        let path = PathBuf::from(format!("/proc/{child}/cmdline"));
        let has_ended = |_| {
            std::thread::sleep(std::time::Duration::from_millis(10));
            fs::read(&path).unwrap_or_default().is_empty()
        };
        assert!((0..1000).any(has_ended), "process {child} is still running");
    }
}
