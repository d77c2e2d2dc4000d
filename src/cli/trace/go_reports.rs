//! Completes the traces with what only Go knows: why a process ended, and which data races it had.
//!
//! Go writes both to files, one for each process. A pipe on the tests' output would not say which server a line comes from.

use super::overlay::is_students_package;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::{env, iter};

/// The names, in the folder for notes, of the recorder's list of processes and of the race detector's files.
const PROCESSES: &str = "processes";
const RACES: &str = "races";

const RACE_TITLE: &str = "WARNING: DATA RACE";
const TIMEOUT: &str = "panic: test timed out";

/// The frame through which `labrpc` calls every handler.
const DISPATCH: &str = "reflect.Value.Call(";

/// A process that took part in a test, as the recorder has listed it.
#[derive(Deserialize)]
struct Process {
    trace: PathBuf,
    /// `None` for the process of the test itself, which before 2026 also runs the servers.
    server: Option<usize>,
    life: Option<u64>,
    /// No other process has this path.
    crash: PathBuf,
    races: PathBuf,
    /// Where this test's part of `races` begins.
    #[serde(default)]
    offset: usize,
}

/// The variables with which Go and the recorder write into a folder for notes. A student's own `GORACE` settings stay.
pub fn variables(notes: &Path) -> [(&'static str, OsString); 3] {
    let mut settings = env::var("GORACE").unwrap_or_default();
    let races = match own_log_path(&settings) {
        Some(own) => PathBuf::from(own),
        None => {
            settings += &format!(" log_path=\"{}\"", notes.join(RACES).display());
            notes.join(RACES)
        }
    };
    [
        ("GORACE", settings.into()),
        ("QUORARIUM_TRACE_NOTES", notes.into()),
        ("QUORARIUM_TRACE_RACES", races.into()),
    ]
}

fn own_log_path(settings: &str) -> Option<&str> {
    let (_, value) = settings.rsplit_once("log_path=")?;
    let path = match value.strip_prefix(['"', '\'']) {
        Some(quoted) => quoted.split(['"', '\'']).next(),
        None => value.split([' ', ',', ':']).next(),
    };
    path.filter(|path| !["", "stdout", "stderr"].contains(path))
}

/// The race detector's reports that would have gone to the terminal.
pub fn withheld_races(notes: &Path) -> String {
    let files = fs::read_dir(notes).into_iter().flatten().flatten().map(|entry| entry.path());
    let files = files.filter(|path| path.file_stem() == Some(RACES.as_ref()));
    files.map(|path| text_of(&path)).collect()
}

/// Appends each trace's races and crashes, and the result of a test whose process has ended before it did.
pub fn complete_traces(notes: &Path, is_interrupted: bool) -> io::Result<()> {
    let list = text_of(&notes.join(PROCESSES));
    let processes: Vec<Process> = list.lines().flat_map(serde_json::from_str).collect();

    // One process can run many tests in turn, so a test's races end where those of the next test begin.
    let mut unclaimed = BTreeMap::new();
    let mut tests = BTreeMap::<&Path, Vec<&Path>>::new();
    for process in processes.iter().rev() {
        let reports = unclaimed.entry(&process.races).or_insert_with(|| text_of(&process.races));
        let own = reports.split_off(reports.floor_char_boundary(process.offset));
        let mut events = Vec::from_iter(own.split(RACE_TITLE).skip(1).map(race));

        match process.server {
            Some(_) => events.extend(crash(&text_of(&process.crash))),
            None => tests.entry(&process.crash).or_default().push(&process.trace),
        }
        for event in &mut events {
            event["server"] = json!(process.server);
            event["life"] = json!(process.life);
        }
        append(&process.trace, &events)?;
    }
    tests.iter().try_for_each(|(crash, traces)| finish(traces, &text_of(crash), is_interrupted))
}

/// Says how the process of some tests has ended, given their traces from the last to the first.
fn finish(traces: &[&Path], output: &str, is_interrupted: bool) -> io::Result<()> {
    let results = traces.iter().map(|trace| Ok(scan(trace)?.0)).collect::<io::Result<Vec<_>>>()?;
    let unfinished = iter::zip(traces, &results).filter(|(_, result)| result.is_none());
    let unfinished = Vec::from_iter(unfinished.map(|(trace, _)| trace));

    // A test that panics in its own goroutine still runs its cleanup, which writes the result.
    if unfinished.is_empty() && results[0] == Some(false) {
        return append(traces[0], crash(output).as_slice());
    }
    let has_crashed = output.starts_with(TIMEOUT) || crash(output).is_some();
    if is_interrupted && !has_crashed {
        return Ok(());
    }

    let mut events = Vec::from_iter(crash(output));
    if !has_crashed {
        events.push(json!({ "event": "exit" }));
    }
    // Of several tests that ran in parallel, any one may be the one that failed.
    if unfinished.len() == 1 {
        events.push(json!({ "event": "end", "result": "fail" }));
    }
    unfinished.iter().try_for_each(|trace| append(trace, &events))
}

/// The event for what Go has printed at a crash. A timeout or a signal is no fault of the code that was running.
fn crash(output: &str) -> Option<Value> {
    if output.starts_with(TIMEOUT) || output.starts_with("SIG") {
        return None;
    }
    let (_, stacks) = output.split_once("\ngoroutine ")?;
    let stack = stacks.split("\n\n").next()?;
    let mut event = json!({
        "event": "exit", "cause": "fatal", "place": own_place(stack), "in_handler": stack.contains(DISPATCH),
    });

    // The file lacks the first line of a fatal error, such as that of an unlocked mutex.
    if let Some(message) = output.lines().next()?.strip_prefix("panic: ") {
        event["cause"] = json!("panic");
        event["message"] = json!(message.split(" [recovered").next());
    }
    Some(event)
}

/// The event for one report of the race detector, which begins with the stacks of the two accesses.
fn race(report: &str) -> Value {
    let place = |stack| own_place(stack).or_else(|| frames(stack).next().map(|(_, place)| place));
    let places = Vec::from_iter(report.split("\n\n").take(2).filter_map(place));
    json!({ "event": "race", "places": places })
}

/// The innermost frame in the student's package, such as `raft.go:12`. `GORACE` can strip the folder off.
fn own_place(stack: &str) -> Option<&str> {
    frames(stack)
        .find(|(folder, _)| folder.is_empty() || is_students_package(folder))
        .map(|(_, place)| place)
}

/// The name of each frame's folder, and its file with its line.
fn frames(stack: &str) -> impl Iterator<Item = (&str, &str)> {
    stack.lines().filter(|line| line.contains(".go:")).filter_map(|line| {
        let mut parts = line.trim().rsplit('/');
        let place = parts.next()?.split(' ').next()?;
        Some((parts.next().unwrap_or_default(), place))
    })
}

/// Whether a trace's test has passed, if it has ended, and the length of the trace's complete lines.
fn scan(trace: &Path) -> io::Result<(Option<bool>, u64)> {
    let mut source = BufReader::new(File::open(trace)?);
    let (mut passed, mut length, mut line) = (None, 0, Vec::new());
    while source.read_until(b'\n', &mut line)? > 0 && line.ends_with(b"\n") {
        if line.starts_with(br#"{"event":"end""#) {
            passed = Some(String::from_utf8_lossy(&line).contains("pass"));
        }
        length += line.len() as u64;
        line.clear();
    }
    Ok((passed, length))
}

fn append(trace: &Path, events: &[Value]) -> io::Result<()> {
    if events.is_empty() {
        return Ok(());
    }

    // A process that was killed can leave half a line, which is harmless only as the last one.
    File::options().write(true).open(trace)?.set_len(scan(trace)?.1)?;
    let mut file = File::options().append(true).open(trace)?;
    events.iter().try_for_each(|event| file.write_all(format!("{event}\n").as_bytes()))
}

/// A file that Go had no reason to write is empty.
fn text_of(path: &Path) -> String {
    String::from_utf8_lossy_owned(fs::read(path).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_stack_that_crashed_says_whether_a_handler_did() {
        let applier =
            "goroutine 7 [running]:\nlab/raft.(*Raft).run(0x1)\n\t/lab/raft/raft.go:112 +0x1d\n";
        let handler = "goroutine 9 [running]:\nlab/raft.(*Raft).AppendEntries(0x1)\n\t/lab/raft/raft.go:224 +0x2b\n\
            reflect.Value.Call({0x1?, 0x2?}, {0x3?, 0x4?})\n\t/go/src/reflect/value.go:369 +0xb9\n";

        assert_eq!(
            crash(&format!("panic: boom\n\n{handler}")).unwrap(),
            json!({ "event": "exit", "cause": "panic", "message": "boom", "place": "raft.go:224", "in_handler": true })
        );
        assert_eq!(
            crash(&format!("\n{applier}\n{handler}")).unwrap(),
            json!({ "event": "exit", "cause": "fatal", "place": "raft.go:112", "in_handler": false })
        );
    }
}
