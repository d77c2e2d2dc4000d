//! The recorder, on a concurrent Raft and a harness of our own in `tests/data/go-lab`.

use crate::support::program::{PROGRAM, ended, folder, written};
use serde_json::{Value, json};
use std::fs;
use std::process::Command;

const LAB: &str = "tests/data/go-lab";

/// The exit code, the reports, and the output of the command.
fn record(bug: &str, command: &str) -> (Option<i32>, Vec<Value>, String) {
    let mut program = Command::new(PROGRAM);
    program
        .args(["trace", "--json", "--out"])
        .arg(folder("traces"))
        .arg("--")
        .args(command.split(' '));
    let (code, out, errors) = ended(program.current_dir(LAB).env("BUG", bug));
    (code, out.lines().map(|it| it.parse().unwrap()).collect(), errors)
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn no_run_of_a_concurrent_raft_is_accused() {
    let (code, reports, output) = record("", "go test ./raft -run Many -parallel 16");
    for report in &reports {
        assert_eq!(
            [&report["finding"], &report["skipped"], &report["passed"]],
            [&json!(null), &json!([]), &json!(true)]
        );
    }
    assert_eq!((code, reports.len()), (Some(0), 200), "{output}");
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn a_planted_bug_is_found_and_a_panic_keeps_its_trace() {
    let (code, reports, output) = record("commit", "go test ./raft -run Once");
    assert_eq!(
        (code, &reports[0]["finding"]["rule"]),
        (Some(1), &json!("commit-majority")),
        "{output}"
    );

    let (code, reports, output) = record("panic", "go test ./raft -run Once");
    assert!(output.contains("panic: planted") && reports[0]["calls"].as_u64() > Some(2));
    assert_eq!((code, &reports[0]["passed"]), (Some(1), &json!(false)));
    assert_eq!(record("", "go test ./raft -run Nothing").0, Some(3));
}

#[cfg(unix)]
#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn an_interrupted_test_keeps_its_trace_and_has_not_failed() {
    use std::os::unix::process::CommandExt;
    use std::process::Stdio;
    use std::time::Duration;

    let traces = folder("interrupted");
    let mut program = Command::new(PROGRAM);
    program.args(["trace", "--out"]).arg(&traces).current_dir(LAB).env("BUG", "hang");
    program.args("-- go test ./raft -run Once".split(' ')).stdout(Stdio::piped());
    let mut child = program.process_group(0).spawn().unwrap();

    let has_calls = |file: fs::DirEntry| file.metadata().unwrap().len() > 1000;
    while !fs::read_dir(&traces).unwrap().flatten().any(has_calls) {
        assert_eq!(child.try_wait().unwrap(), None);
        std::thread::sleep(Duration::from_millis(20));
    }

    // A terminal sends Ctrl+C to the whole process group.
    Command::new("sh").arg("-c").arg(format!("kill -INT -{}", child.id())).status().unwrap();
    let output = child.wait_with_output().unwrap();
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(report.contains("TestOnce3C has no recorded result"), "{report}");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn the_go_code_passes_gofmt_and_vet() {
    assert_eq!(
        ended(Command::new("gofmt").args(["-l", LAB, "src/cli/trace"])),
        (Some(0), String::new(), String::new())
    );

    // The recorder compiles only as a part of the network's package.
    let package = folder("labrpc");
    let read = |path: &str| fs::read_to_string(path).unwrap();
    written(&package, "go.mod", read(&format!("{LAB}/go.mod")));
    written(
        &package,
        "labrpc.go",
        read(&format!("{LAB}/labrpc/labrpc.go")).replace(") Call(", ") untracedCall("),
    );
    written(&package, "recorder.go", read("src/cli/trace/recorder.go"));
    for module in [package, LAB.into()] {
        let (code, _, errors) =
            ended(Command::new("go").args(["vet", "./..."]).current_dir(module));
        assert_eq!(code, Some(0), "{errors}");
    }
}

#[test]
fn an_unknown_layout_says_what_was_looked_for() {
    let lab = folder("lab");
    for (missing, then_added) in [
        ("labrpc/labrpc.go", "labrpc/labrpc.go"),
        ("neither raft/config.go nor", "raft/config.go"),
        ("no line has `*ClientEnd) Call(`", "raft/raft.go"),
    ] {
        let (code, _, errors) =
            ended(Command::new(PROGRAM).args(["trace", "--", "go", "test"]).current_dir(&lab));
        assert!(
            code == Some(2)
                && errors.contains(missing)
                && errors.contains("write the trace yourself"),
            "{errors}"
        );

        let package = lab.join(then_added.split('/').next().unwrap());
        fs::create_dir_all(&package).unwrap();
        written(&package, then_added, "package other");
    }
}
