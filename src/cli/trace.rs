//! `quorarium trace`: checks traces, or records them from a student's own tests first.

mod go_reports;
mod overlay;
mod recording;
mod summary;

use self::summary::Summary;
use super::input::{Input, Limits, is_stdin, read_at_most};
use super::output::{say, write};
use super::{Failure, encoding, exit_code, folder};
use encoding_rs::Encoding;
use quorarium_core::services::shell::quoted;
use quorarium_core::tools::trace::{self, Names, Report, Trace};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Arguments {
    /// Traces to check, which may be gzipped, or folders that contain them. `-` reads standard input.
    #[arg(required_unless_present = "command", conflicts_with = "command")]
    files: Vec<PathBuf>,
    /// The command that runs your tests, such as `go test -run 3C`.
    #[arg(last = true)]
    command: Vec<OsString>,
    /// The folder for the recorded traces. Without it or --json, those of clean, passing tests are deleted [default: a new temporary folder].
    #[arg(long, value_name = "FOLDER", conflicts_with = "files")]
    out: Option<PathBuf>,
    /// Print one JSON object for each trace. The output of the tests then goes to standard error.
    #[arg(long)]
    json: bool,
    /// List the events around this line instead of checking the trace.
    #[arg(long, value_name = "LINE", conflicts_with_all = ["command", "json"])]
    around: Option<u64>,
    #[command(flatten)]
    fields: Fields,
}

#[derive(clap::Args)]
pub struct Fields {
    /// Say what a field or a method of a trace means, as in Before=prevLogIndex, Sync=AppendEntries or Debug=ignore. Can be repeated.
    #[arg(long, value_name = "YOURS=MEANING")]
    field: Vec<String>,
}

impl Fields {
    fn names(&self) -> Result<Names, Failure> {
        let mut names = Names::default();
        self.field
            .iter()
            .try_for_each(|it| names.add(it))
            .map_err(|why| Failure::invalid(format!("--field: {why}")))?;
        Ok(names)
    }
}

pub fn run(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let names = arguments.fields.names()?;
    let (files, has_succeeded) = match arguments.command.split_first() {
        Some((program, rest)) => {
            recording::record(program, rest, arguments.out.as_deref(), arguments.json)?
        }
        None => (arguments.files.clone(), true),
    };

    let mut summary = Summary::default();
    let mut check =
        |path: &PathBuf| print(arguments, path, &read(path, &names, limits)?, &mut summary);
    let mut codes = vec![u8::from(!has_succeeded)];
    for path in &files {
        match traces_at(path) {
            Ok(traces) => codes.extend(traces.iter().map(|trace| exit_code(check(trace)))),
            Err(failure) => codes.push(exit_code(Err(failure))),
        }
    }
    write(summary.text());

    // One trace can take 68 MB, and students repeat their tests hundreds of times.
    if !arguments.command.is_empty() && arguments.out.is_none() {
        summary.clean_traces().iter().for_each(|path| discard(path));
    }
    Ok([2, 1, 3].into_iter().find(|code| codes.contains(code)).unwrap_or(0))
}

/// Deletes a temporary trace, and its folder if that is then empty.
fn discard(path: &Path) {
    let _ = fs::remove_file(path);
    let _ = path.parent().map(fs::remove_dir);
}

/// The traces below a folder. Any other path stands for itself.
fn traces_at(path: &Path) -> Result<Vec<PathBuf>, Failure> {
    if is_stdin(path) || !path.is_dir() {
        return Ok(vec![path.to_path_buf()]);
    }

    let mut files = folder::files(path).map_err(|error| Failure::of_path(path, error))?;
    files.retain(|file| {
        folder::file_name(file).to_lowercase().trim_end_matches(".gz").ends_with(".jsonl")
    });
    if files.is_empty() {
        let why = "this folder has no traces, whose names end in .jsonl or .jsonl.gz: name the files, or record some with `quorarium trace --out FOLDER -- go test`";
        return Err(Failure::of_path(path, why));
    }
    Ok(files)
}

fn read(path: &Path, names: &Names, limits: Limits) -> Result<Trace, Failure> {
    let most = limits.trace_size();
    let too_large = format!(
        "the trace is larger than the limit of {most} bytes: record a shorter test, or raise --max-file-size"
    );
    if path.metadata().is_ok_and(|it| it.len() > most) {
        return Err(Failure::of_path(path, too_large));
    }

    let mut source: Box<dyn BufRead> = if is_stdin(path) {
        Box::new(io::stdin().lock())
    } else {
        Box::new(BufReader::new(File::open(path).map_err(|error| Failure::of_path(path, error))?))
    };

    // A trace can take gigabytes, so only one in another encoding is held in memory.
    let has_mark = source.fill_buf().is_ok_and(|start| Encoding::for_bom(start).is_some());
    if has_mark || limits.encoding.is_some() {
        let invalid = |why: String| Failure::of_path(path, why);
        let bytes = read_at_most(source, most).map_err(invalid)?;
        let text = encoding::decode(&bytes, limits.encoding)
            .map_err(|why| invalid(encoding::explain(why, limits.encoding)))?;
        source = Box::new(io::Cursor::new(text));
    }
    trace::read(&mut source, names, (most, &too_large)).map_err(|why| Failure::of_path(path, why))
}

/// Prints the report on a trace. If that is text and there may be other traces, it waits in the summary.
fn print(
    arguments: &Arguments,
    path: &Path,
    trace: &Trace,
    summary: &mut Summary,
) -> Result<u8, Failure> {
    if let Some(line) = arguments.around {
        write(trace.around(line).map_err(|why| Failure::of_path(path, why))?);
        return Ok(0);
    }

    let report = trace.check();
    if arguments.json {
        let mut object = report.json();
        object["file"] = path.display().to_string().into();
        say(object);
    } else if arguments.files == [path] {
        write(text(&report, path, &arguments.fields));
    } else {
        summary.add(path, &report, text(&report, path, &arguments.fields));
    }

    if report.has_finding() || report.has_failed() {
        return Ok(1);
    }
    Ok(if report.is_checked() { 0 } else { 3 })
}

/// A report, and the command that shows its story.
fn text(report: &Report, path: &Path, fields: &Fields) -> String {
    if !report.has_news() || is_stdin(path) {
        return report.text();
    }

    let file = shell_word(&path.display().to_string());
    let fields = fields.field.iter().map(|field| format!(" --field {}", shell_word(field)));
    format!("{}\nTo see it: quorarium open {file}{}\n", report.text(), String::from_iter(fields))
}

fn shell_word(word: &str) -> String {
    // Both of Windows's shells read double quotes, which a file's name cannot contain there.
    if cfg!(windows) { format!("\"{word}\"") } else { quoted(word) }
}

/// The story of a trace as a scenario, or `None` if the file is not a trace.
pub fn story(path: &Path, fields: &Fields, limits: Limits) -> Result<Option<Input>, Failure> {
    let begins_as_trace = |source: &mut dyn BufRead| source.fill_buf().is_ok_and(trace::is_trace);
    let is_trace = if is_stdin(path) {
        begins_as_trace(&mut io::stdin().lock())
    } else {
        // A named pipe can be read only once.
        path.is_file() && File::open(path).is_ok_and(|it| begins_as_trace(&mut BufReader::new(it)))
    };
    if !is_trace {
        return Ok(None);
    }

    let text = read(path, &fields.names()?, limits)?
        .check()
        .story()
        .map_err(|why| Failure::of_path(path, why))?;
    Ok(Some(Input { name: path.display().to_string(), text }))
}
