//! Runs a student's tests with the recorder compiled in.

use super::go_reports;
use super::overlay::Overlay;
use crate::cli::Failure;
use crate::cli::output::{warn, write};
use serde_json::{Map, json};
use signal_hook::consts::SIGINT;
use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::path::{self, Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use std::{env, fs, io, thread};
use tempfile::TempDir;

/// The program that runs a server in the lab of 2026.
const DAEMON: &str = "main/raft1d";

const NOTHING_RECORDED: &str = "nothing was recorded: check that the command builds and runs at least one test of the Raft package. \
    If Go reports an error in the folder quorarium-overlay, your labrpc or test harness differs from MIT's, so restore it";

const COVERAGE: &str = "with -cover, Go leaves the recorder out of the packages that it measures: run the tests without it";

/// The servers count as ended once the traces have not grown for this long. The wait is repeated at most `WAITS_MAX` times.
const QUIET: Duration = Duration::from_millis(100);
const WAITS_MAX: usize = 20;

type Variables = Vec<(&'static str, OsString)>;

/// Runs the command. Returns the traces in the order of their tests, and true if it has succeeded without a data race.
pub fn record(
    program: &OsStr,
    arguments: &[OsString],
    out: Option<&Path>,
    keeps_stdout: bool,
) -> Result<(Vec<PathBuf>, bool), Failure> {
    let here = env::current_dir().map_err(|error| Failure::of_path(Path::new("."), error))?;
    let overlay = Overlay::of(&here).map_err(Failure::invalid)?;
    let scratch = temporary_folder("overlay")?;
    let mut variables = install(&overlay, scratch.path())?;

    // The terminal sends Ctrl+C to the tests too. This program outlives the first one, to check what they have recorded.
    let is_interrupted = Arc::default();
    let _ = signal_hook::flag::register_conditional_default(SIGINT, Arc::clone(&is_interrupted));
    let _ = signal_hook::flag::register(SIGINT, Arc::clone(&is_interrupted));

    if overlay.has_daemons {
        let daemon = scratch.path().join("raft1d");
        let mut build = Command::new("go");
        build.arg("build").args(detects_races(&overlay, arguments).then_some("-race"));
        build.arg("-o").arg(&daemon).arg(format!("{DAEMON}.go"));
        if !succeeds(&mut build, &overlay.root, &variables)? {
            return Ok((Vec::new(), false));
        }
        variables.push(("QUORARIUM_TRACE_DAEMON", daemon.into()));
    }

    let folder = match out {
        Some(out) => fs::create_dir_all(out)
            .and_then(|()| path::absolute(out))
            .map_err(|error| Failure::of_path(out, error))?,
        None => temporary_folder("traces")?.keep(),
    };
    variables.push(("QUORARIUM_TRACE_FOLDER", folder.clone().into()));
    variables.extend(go_reports::variables(scratch.path()));
    let earlier = traces_in(&folder);
    let mut tests = Command::new(program);
    if keeps_stdout {
        tests.stdout(io::stderr());
    }
    let has_succeeded = succeeds(tests.args(arguments), &here, &variables)?;

    let mut traces = Vec::from_iter(traces_in(&folder).difference(&earlier).cloned());
    traces.sort_by_cached_key(|it| it.metadata().and_then(|it| it.modified()).ok());
    if overlay.has_daemons {
        await_servers(&traces);
    }

    let races = go_reports::withheld_races(scratch.path());
    if !keeps_stdout {
        write(&races);
    } else if !races.is_empty() {
        warn(races.trim_end());
    }
    if let Err(error) =
        go_reports::complete_traces(scratch.path(), is_interrupted.load(Ordering::SeqCst))
    {
        warn(format!("a trace in {} may lack its result: {error}", folder.display()));
    }

    let has_coverage = has_flag(arguments, "cover");
    let message = if has_coverage { COVERAGE } else { NOTHING_RECORDED };
    if traces.is_empty() && has_succeeded && races.is_empty() {
        return Err(Failure { code: 3, message: message.to_string() });
    }
    if traces.is_empty() || has_coverage {
        warn(message);
    }
    Ok((traces, has_succeeded && races.is_empty()))
}

/// A server ends itself as soon as its test has, but may still write a line or two.
fn await_servers(traces: &[PathBuf]) {
    let size = || traces.iter().flat_map(fs::metadata).map(|file| file.len()).sum::<u64>();
    for _ in 0..WAITS_MAX {
        let before = size();
        thread::sleep(QUIET);
        if size() == before {
            return;
        }
    }
}

/// True if a flag begins with this name, also inside an argument such as the script of `sh -c`.
fn has_flag(arguments: &[OsString], name: &str) -> bool {
    let command = arguments.join(" ".as_ref());
    let is_flag =
        |word: &str| word.starts_with('-') && word.trim_start_matches('-').starts_with(name);
    command.to_string_lossy().split([' ', '=']).any(is_flag)
}

/// True if the command asks for the race detector, or if the student's own build of the servers' program has it.
fn detects_races(overlay: &Overlay, arguments: &[OsString]) -> bool {
    let settings =
        Command::new("go").args(["version", "-m"]).arg(overlay.root.join(DAEMON)).output();
    has_flag(arguments, "race")
        || settings.is_ok_and(|shown| String::from_utf8_lossy(&shown.stdout).contains("-race=true"))
}

/// Writes the overlay's files, and returns the variables with which Go uses them, even if a script or `make` starts it.
fn install(overlay: &Overlay, folder: &Path) -> Result<Variables, Failure> {
    let write = |name: &str, text: &str| {
        let path = folder.join(name);
        fs::write(&path, text).map_err(|error| Failure::of_path(&path, error))?;
        Ok(path.display().to_string())
    };
    let mut replaced = Map::new();
    for (index, (original, text)) in overlay.files.iter().enumerate() {
        replaced
            .insert(original.display().to_string(), write(&format!("{index}.go"), text)?.into());
    }
    let list = write("overlay.json", &json!({ "Replace": replaced }).to_string())?;

    let own = Command::new("go").args(["env", "GOFLAGS"]).output();
    let own = own.map_err(|error| {
        Failure::invalid(format!("could not start `go` ({error}): install Go 1.16 or later"))
    })?;
    let quote = if list.contains(' ') { "\"" } else { "" };
    // Any -count turns the test cache off. In older releases of Go, vet cannot see a file that only the overlay has.
    let flags = format!(
        "-count=1 -vet=off {} {quote}-overlay={list}{quote}",
        String::from_utf8_lossy(&own.stdout).trim()
    );
    check_flags(&flags, folder)?;

    let mut variables = vec![("GOFLAGS", flags.into())];
    if overlay.has_relative_imports {
        variables.push(("GO111MODULE", "off".into()));
    }
    Ok(variables)
}

/// Fails if this release of Go rejects our flags, because its own message would seem to be about the student's command.
fn check_flags(flags: &str, folder: &Path) -> Result<(), Failure> {
    let mut probe = Command::new("go");
    let errors = probe.args(["list", "unsafe"]).env("GOFLAGS", flags).current_dir(folder).output();
    let errors = errors.map(|ended| ended.stderr).unwrap_or_default();

    match String::from_utf8_lossy(&errors).lines().find(|line| line.contains("GOFLAGS")) {
        Some(error) => Err(Failure::invalid(format!(
            "Go rejects the recorder's flags ({error}): install a newer Go. The oldest that works is 1.16, if the temporary folder (TMPDIR) has no space in its path"
        ))),
        None => Ok(()),
    }
}

fn succeeds(command: &mut Command, folder: &Path, variables: &Variables) -> Result<bool, Failure> {
    // Go takes its folder from PWD, and would miss the overlay's paths behind a symbolic link.
    let status =
        command.current_dir(folder).env("PWD", folder).envs(variables.iter().cloned()).status();
    let failed = |error| {
        Failure::invalid(format!("could not start `{}`: {error}", command.get_program().display()))
    };
    Ok(status.map_err(failed)?.success())
}

fn temporary_folder(purpose: &str) -> Result<TempDir, Failure> {
    TempDir::with_prefix(format!("quorarium-{purpose}-"))
        .map_err(|error| Failure::of_path(&env::temp_dir(), error))
}

fn traces_in(folder: &Path) -> BTreeSet<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path());
    paths.filter(|it| it.extension() == Some("jsonl".as_ref())).collect()
}
