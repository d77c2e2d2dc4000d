//! The recorder, on a concurrent Raft and a harness of our own in `tests/data/go-lab`.

use crate::support::files::files_below;
use crate::support::program::{PROGRAM, ended, folder, written};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// It has the layouts of 2020 and of 2026, and the current folder chooses between them.
const LAB: &str = "tests/data/go-lab";
const OF_2020: &str = "tests/data/go-lab/raft";

/// The exit code, the reports, and the output of the command.
fn record(place: impl AsRef<Path>, bug: &str, command: &str) -> (Option<i32>, Vec<Value>, String) {
    let mut program = Command::new(PROGRAM);
    program
        .args(["trace", "--json", "--out"])
        .arg(folder("traces"))
        .arg("--")
        .args(command.split(' '));
    let (code, out, errors) = ended(program.current_dir(place).env("BUG", bug));
    (code, out.lines().map(|it| it.parse().unwrap()).collect(), errors)
}

fn assert_clean(report: &Value) {
    assert_eq!(
        [&report["finding"], &report["skipped"], &report["passed"]],
        [&json!(null), &json!([]), &json!(true)]
    );
}

/// A copy of the lab in which commands may build programs. Only that of 2026 starts its servers as processes.
fn lab_of(year: u32) -> PathBuf {
    let copy = folder(&year.to_string());
    let mut files = files_below(LAB, "go");
    files.retain(|file| year >= 2026 || !file.ends_with("daemonclnt.go"));
    files.extend(["go.mod", "Makefile"].map(|name| Path::new(LAB).join(name)));

    for file in files {
        let target = copy.join(file.strip_prefix(LAB).unwrap());
        fs::create_dir_all(target.parent().unwrap()).unwrap();
        fs::copy(&file, target).unwrap();
    }
    copy
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn no_run_of_a_concurrent_raft_is_accused() {
    let (code, reports, output) = record(OF_2020, "", "go test -run Many -parallel 16");
    reports.iter().for_each(assert_clean);
    assert_eq!((code, reports.len()), (Some(0), 200), "{output}");
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn a_planted_bug_is_found_and_a_panic_keeps_its_trace() {
    let (code, reports, output) = record(OF_2020, "commit", "go test -run Once");
    assert_eq!(
        (code, &reports[0]["finding"]["rule"]),
        (Some(1), &json!("commit-majority")),
        "{output}"
    );

    let (code, reports, output) = record(OF_2020, "panic", "go test -run Once");
    assert!(output.contains("panic: planted") && reports[0]["calls"].as_u64() > Some(2));
    assert_eq!((code, &reports[0]["passed"]), (Some(1), &json!(false)));
    assert_eq!(record(OF_2020, "", "go test -run Nothing").0, Some(3));
}

#[cfg(unix)]
#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn the_layouts_of_2025_and_2026_are_recorded() {
    for year in [2025, 2026] {
        let package = lab_of(year).join("raft1");
        let (code, reports, output) = record(&package, "", "go test");
        assert_eq!((code, reports.len()), (Some(0), 1), "{year}: {output}");
        assert_clean(&reports[0]);

        let trace = fs::read_to_string(reports[0]["file"].as_str().unwrap()).unwrap();
        for words in ["\"crash\"", "\"life\":1", "\"reply\"", "\"apply\""] {
            assert!(trace.contains(words), "{year}: {words}");
        }
    }
}

#[cfg(unix)]
#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn the_servers_keep_the_race_detector() {
    let lab = lab_of(2026);
    let package = lab.join("raft1");
    let finds_race = |place: &Path, command: &str| {
        let (code, reports, output) = record(place, "race", command);
        let is_found = reports.first().expect(&output)["finding"]["rule"] == "data-race";
        assert_eq!(
            (code == Some(1), output.contains("DATA RACE")),
            (is_found, is_found),
            "{output}"
        );
        is_found
    };
    assert!(!finds_race(&package, "go test -v"));
    assert!(finds_race(&package, "go test -v -race"));
    assert!(finds_race(&lab, "make raft1"));

    // Without the recorder, this command would run the servers that make has built.
    assert!(finds_race(&package, "go test -v"));
}

/// The place of a statement in our Raft, as Go's stack traces name it.
fn place_of(statement: &str) -> String {
    let source = fs::read_to_string(format!("{OF_2020}/raft.go")).unwrap();
    format!("raft.go:{}", source.lines().position(|line| line.contains(statement)).unwrap() + 1)
}

/// Reading the output to its end would hang if a server outlived the command, as it would in a pipeline.
#[cfg(unix)]
#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn a_death_or_a_race_is_named_and_the_saved_trace_says_the_same() {
    let version =
        ended(Command::new("go").args(["list", "-f", "{{context.ReleaseTags}}", "unsafe"])).1;
    let has_crash_output = version.contains("go1.23");

    for (year, process) in [(2025, "The test's process"), (2026, "S1")] {
        let package = lab_of(year).join("raft1");
        let ended_silently =
            if year == 2026 { "S1's process ended" } else { "The test's process ended" };
        let crashed = |how: &str, statement: &str| match has_crash_output {
            true => format!("{process} {how} at {}", place_of(statement)),
            false => ended_silently.to_string(),
        };
        for (bug, flag, words) in [
            ("index", "-timeout=10s", crashed("panicked", "[]int{}")),
            ("unlock", "-timeout=10s", crashed("ended with a fatal error", "new(sync.Mutex)")),
            ("exit", "-timeout=10s", ended_silently.to_string()),
            ("race", "-race", place_of("unguarded++")),
        ] {
            let traces = folder("traces");
            let mut program = Command::new(PROGRAM);
            program.args(["trace", "--out"]).arg(&traces).args(["--", "go", "test", flag]);
            let (code, printed, _) = ended(program.current_dir(&package).env("BUG", bug));

            let saved = traces.join("TestRestart3C.jsonl");
            let (_, again, _) = ended(Command::new(PROGRAM).arg("trace").arg(saved));
            assert!(code == Some(1) && printed.ends_with(&again), "{printed}\n{again}");
            assert!(again.lines().nth(1).unwrap().contains(&words), "{year}, {words}: {again}");
            assert!(bug == "race" || again.starts_with("TestRestart3C failed"), "{again}");
            assert!(year == 2025 || !again.contains("Also observed"), "{again}");
            assert!(!again.contains("handler returned"), "{again}");
        }
    }
}

#[cfg(unix)]
#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn a_students_own_settings_for_the_race_detector_apply() {
    let (package, logs) = (lab_of(2026).join("raft1"), folder("logs"));
    let mut program = Command::new(PROGRAM);
    program.args(["trace", "--out"]).arg(folder("traces")).args(["--", "go", "test", "-race"]);
    program.current_dir(&package).env("BUG", "race");
    let settings = format!("log_path={}/own strip_path_prefix=/raft/", logs.display());
    let (code, printed, _) = ended(program.env("GORACE", settings));

    assert!(code == Some(1) && printed.contains("Go found a data race"), "{printed}");
    assert!(!printed.contains("DATA RACE"), "{printed}");
    let own = fs::read_dir(&logs).unwrap().map(|file| fs::read_to_string(file.unwrap().path()));
    assert!(String::from_iter(own.flatten()).contains("  raft.go:"));
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn only_the_traces_of_clean_tests_are_deleted() {
    for (bug, words, kept) in [("", "1 test passed without a finding", 0), ("panic", "== ", 1)] {
        let temporary = folder("temporary");
        let mut program = Command::new(PROGRAM);
        program.args("trace -- go test -run Once".split(' ')).current_dir(OF_2020);
        let (_, printed, _) = ended(program.env("BUG", bug).env("TMPDIR", &temporary));

        assert!(printed.contains(words), "{printed}");
        let names = fs::read_dir(&temporary).unwrap().map(|entry| entry.unwrap().file_name());
        assert_eq!(names.filter(|name| name.to_string_lossy().contains("quorarium")).count(), kept);
    }
}

#[test]
#[ignore = "needs Go: cargo xtask test --only slow"]
fn coverage_gets_a_warning() {
    let (_, _, output) = record(OF_2020, "", "go test -cover -run Nothing");
    assert!(output.contains("with -cover"), "{output}");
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
    program.args(["trace", "--out"]).arg(&traces).current_dir(OF_2020).env("BUG", "hang");
    program.args("-- go test -run Once".split(' ')).stdout(Stdio::piped());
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
    written(&package, "sockets.go", read(&format!("{LAB}/labrpc/sockets.go")));
    for name in ["events.go", "crashes.go", "processes.go"] {
        written(&package, name, read(&format!("src/cli/trace/recorder/{name}")));
    }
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
