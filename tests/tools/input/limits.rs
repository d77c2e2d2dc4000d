//! Input just past a limit is rejected before anything runs, and a run stops at its limit with a message.

use super::CASES;
use crate::support::program::{file, quorarium};
use std::fs;

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_lesson_may_be_as_large_as_its_limit_and_a_flag_raises_that() {
    let lesson = fs::read_to_string(format!("{CASES}/lessons/clean/mine.md")).unwrap();
    let of_size =
        |bytes: usize| file("1-mine.md", lesson.clone() + &"\n".repeat(bytes - lesson.len()));
    assert_eq!(quorarium(&["check", &of_size(1_000_000)]).0, Some(0));
    let (code, _, error) = quorarium(&["check", &of_size(1_000_001)]);
    assert!(code == Some(2) && error.contains("the limit is 1000000 bytes"), "{error}");
    assert_eq!(quorarium(&["check", &of_size(1_000_001), "--max-file-size", "2000000"]).0, Some(0));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_scenario_past_a_size_limit_does_not_begin() {
    for (rest, says) in [
        ("\n".repeat(99_999), "the limit is 100000 lines"),
        (format!("note {}", "x".repeat(3_996)), "the limit is 4000 characters"),
        (format!("expect {}safe", "not ".repeat(65)), "the limit is 64 levels"),
        ("set clients 10001".to_string(), "from 0 to 10000"),
        (" ".repeat(64_000_000), "the limit is 64000000 bytes"),
    ] {
        let path = file("large.scenario", format!("cluster raft 3\nstep\n{rest}"));
        let (code, steps, error) = quorarium(&["run", "--json", &path]);
        assert!(code == Some(2) && steps.is_empty() && error.contains(says), "{error}");
        fs::remove_file(path).unwrap();
    }
}

#[test]
fn the_events_of_all_statements_count_together() {
    for cluster in ["raft 3", "multi-raft stores=3 ranges=30"] {
        let path = file("events.scenario", format!("cluster {cluster}\n{}", "step 20\n".repeat(5)));
        assert_eq!(quorarium(&["run", &path, "--max-events", "100"]).0, Some(0), "{cluster}");
        let (code, _, error) = quorarium(&["run", &path, "--max-events", "99"]);
        assert!(
            code == Some(1)
                && error.contains(":6: stopped at")
                && error.contains("at most 99 events"),
            "{error}"
        );
    }
}

#[test]
fn the_flag_also_raises_the_limit_of_one_statement() {
    let watched = format!("never A.log.terms = [{}]", "1 ".repeat(1_000));
    let path = file("statement.scenario", format!("cluster raft 3\n{watched}\nstep 1100"));
    assert!(quorarium(&["run", &path]).2.contains("one statement can run at most 1000000 events"));
    assert_eq!(quorarium(&["run", &path, "--max-events", "2000000"]).0, Some(0));
}

/// The JSON of these steps is larger than the memory that the program may use.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn json_is_streamed() {
    use crate::support::program::{PROGRAM, ended};
    let path = file("streamed.scenario", "cluster raft 3\nstep 120000");
    let script = "ulimit -d 30000; \"$0\" run --json \"$1\" | wc -lc";
    let (_, counts, error) =
        ended(std::process::Command::new("sh").args(["-c", script, PROGRAM, &path]));
    let counts: Vec<u64> = counts.split_whitespace().map(|it| it.parse().unwrap()).collect();
    assert!(counts[0] == 120_001 && counts[1] > 30_000 * 1_024, "{counts:?} {error}");
}
