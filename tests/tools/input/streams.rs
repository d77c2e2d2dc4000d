//! The command line among other programs: pipes, full disks, standard input and shell completions.

use super::CASES;
use crate::support::program::{PROGRAM, ended, file, quorarium};
use std::fs::File;
use std::io::pipe;
use std::process::Command;

/// A call of every command that prints.
fn calls() -> Vec<Vec<String>> {
    let (lesson, solution) =
        (format!("{CASES}/lessons/clean"), format!("{CASES}/solutions/clean.scenario"));
    let calls: [&[&str]; 11] = [
        &["--help"],
        &["run", "--json", "raft/split-vote"],
        &["render", "raft/split-vote"],
        &["compare", "compare/one-command"],
        &["measure", "speed/disk", "--run", "1"],
        &["swarm", "Raft", "--seeds", "1", "--events", "20"],
        &["explore", "raft/split-vote", "--depth", "1"],
        &["check", "--answers", &lesson],
        &["grade", &solution],
        &["reference"],
        &["completions", "bash"],
    ];
    calls.iter().map(|call| call.iter().map(|word| word.to_string()).collect()).collect()
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_closed_pipe_ends_every_command_quietly() {
    for call in calls() {
        let (_, writer) = pipe().unwrap();
        let (code, _, error) = ended(Command::new(PROGRAM).args(&call).stdout(writer));
        let is_incomplete = call[0] == "explore" && code == Some(3);
        assert!(
            (code == Some(0) || is_incomplete) && error.is_empty(),
            "{call:?}: {code:?} {error}"
        );
    }
    let (_, writer) = pipe().unwrap();
    let wrong = file("piped.scenario", "cluster raft 3\ncrsh A");
    assert_eq!(ended(Command::new(PROGRAM).args(["run", &wrong]).stderr(writer)).0, Some(2));
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_full_disk_is_an_error_for_every_command() {
    for call in calls() {
        let (code, _, error) =
            ended(Command::new(PROGRAM).args(&call).stdout(File::create("/dev/full").unwrap()));
        assert!(
            code == Some(2) && error.starts_with("cannot write to standard output"),
            "{call:?}: {error}"
        );
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_dash_reads_standard_input() {
    let piped = |command: &str, path: &str| {
        ended(Command::new(PROGRAM).args([command, "-"]).stdin(File::open(path).unwrap()))
    };
    assert_eq!(
        piped("run", &format!("{CASES}/scenarios/encoding-utf16.scenario")).1,
        "<stdin>: ok\n"
    );
    assert_eq!(piped("check", &format!("{CASES}/lessons/bom/mine.md")).0, Some(0));
    assert_eq!(piped("grade", &format!("{CASES}/solutions/clean.scenario")).0, Some(0));
}

#[test]
fn a_built_in_name_stands_for_its_file() {
    let text = |name: &str| quorarium(&["render", "--format", "text", name]);
    assert_eq!(text("raft/figure-8"), text("content/scenarios/raft/figure-8.scenario"));
    for typed in ["raft/figure8", "figure-8"] {
        assert!(text(typed).2.ends_with("did you mean \"raft/figure-8\"?\n"), "{typed}");
    }
}

#[test]
fn an_error_marks_its_place_in_the_line() {
    let path = file("marked.scenario", "cluster raft 3\nnever any.role = canidate\n");
    let (_, _, error) = quorarium(&["run", &path]);
    assert!(
        error.contains("\n  2 | never any.role = canidate\n    |                  ^^^^^^^^\n"),
        "{error}"
    );
}

#[test]
fn completions_know_the_commands_and_their_options() {
    for shell in ["bash", "zsh", "fish", "PowerShell"] {
        let (code, script, _) = quorarium(&["completions", shell]);
        assert!(
            code == Some(0) && script.contains("new-lesson") && script.contains("rule-off"),
            "{shell}"
        );
    }
}

#[cfg(unix)]
#[test]
fn a_failed_write_keeps_the_old_file_also_behind_a_link() {
    use crate::support::program::{folder, written};
    use std::fs::{self, Permissions};
    use std::os::unix::fs::{PermissionsExt, symlink};

    let lesson = format!("{CASES}/lessons/bom/mine.md");
    let calls: [(&[&str], &str); 2] =
        [(&["render", "raft/split-vote"], "picture.svg"), (&["compile", &lesson], "")];
    for (call, name) in calls {
        let (out, elsewhere) = (folder("out"), folder("elsewhere"));
        let run = |limit: &str| {
            let script = format!("ulimit -f {limit}; exec \"$@\"");
            let mut shell = Command::new("sh");
            ended(
                shell
                    .args(["-c", &script, "sh", PROGRAM])
                    .args(call)
                    .arg("--out")
                    .arg(out.join(name)),
            )
            .0
        };
        let first_in = |folder: &std::path::Path| {
            fs::read_dir(folder).unwrap().next().unwrap().unwrap().path()
        };

        assert_eq!(run("unlimited"), Some(0), "{call:?}");
        let first = first_in(&out);
        let link = if first.is_dir() { first_in(&first) } else { first };
        let new = fs::read(&link).unwrap();
        assert_eq!((run("0"), fs::read(&link).unwrap()), (Some(2), new.clone()), "{call:?}");

        let target = written(&elsewhere, "target", "old");
        fs::set_permissions(&target, Permissions::from_mode(0o600)).unwrap();
        fs::remove_file(&link).unwrap();
        symlink(&target, &link).unwrap();
        assert_eq!((run("0"), fs::read(&target).unwrap()), (Some(2), b"old".to_vec()), "{call:?}");
        assert_eq!(fs::read_dir(&elsewhere).unwrap().count(), 1, "a partial file is left");

        assert_eq!((run("unlimited"), fs::read(&target).unwrap()), (Some(0), new), "{call:?}");
        assert!(link.is_symlink());
        assert_eq!(fs::metadata(&target).unwrap().permissions().mode() & 0o777, 0o600);
    }
}
