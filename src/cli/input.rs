//! The files that a command is given: from the disk, from standard input or built in. Also their limits, and errors that
//! quote them.

use super::{Failure, encoding};
use encoding_rs::Encoding;
use quorarium_core::catalog::words;
use quorarium_core::lesson::collection::File;
use quorarium_core::scenario::diagnostic::{Diagnostic, ErrorKind};
use quorarium_core::scenario::presets;
use quorarium_core::scenario::word::did_you_mean;
use quorarium_core::session::running::multi_raft;
use quorarium_core::tools::compare::COMPARISONS;
use quorarium_core::tools::experiment::EXPERIMENTS;
use std::fs;
use std::io::{self, Read};
use std::path::Path;
use unicode_width::UnicodeWidthChar;

/// How every command reads its input. The limits keep a mistake from using up the machine's memory.
#[derive(clap::Args, Clone, Copy)]
#[command(next_help_heading = "Input")]
pub struct Limits {
    /// The most events in a whole scenario, for run, render, handout, range and explore [default: 10000000, or 100000000 for Multi-Raft].
    #[arg(long, global = true, value_name = "EVENTS")]
    pub max_events: Option<u64>,
    /// The largest input file, in bytes [default: 1000000 for a lesson, 2000000000 for a trace, otherwise 64000000].
    #[arg(long, global = true, value_name = "BYTES")]
    max_file_size: Option<u64>,
    /// The encoding of the files that are not UTF-8, and of such file names in a zip archive, such as windows-1252 or gbk.
    #[arg(long, global = true, value_parser = encoding::named)]
    pub encoding: Option<&'static Encoding>,
}

impl Limits {
    /// The largest trace, after decompression.
    pub fn trace_size(self) -> u64 {
        self.max_file_size.unwrap_or(2_000_000_000)
    }

    /// The largest lesson, in bytes.
    pub fn lesson_size(self) -> u64 {
        self.max_file_size.unwrap_or(1_000_000)
    }

    /// The largest file of any other kind.
    pub fn file_size(self) -> u64 {
        self.max_file_size.unwrap_or(64_000_000)
    }

    /// The text of a file or of standard input, which has at most `most` bytes.
    pub fn text_of(self, path: &Path, most: u64) -> Result<String, String> {
        encoding::decode(&read_bytes(path, most)?, self.encoding)
            .map_err(|why| encoding::explain(why, self.encoding))
    }
}

/// A decoded text, and its name in errors.
pub struct Input {
    pub name: String,
    pub text: String,
}

/// True for the path that stands for standard input.
pub fn is_stdin(path: &Path) -> bool {
    path == Path::new("-")
}

/// The bytes of a file or of standard input.
pub fn read_bytes(path: &Path, most: u64) -> Result<Vec<u8>, String> {
    match is_stdin(path) {
        true => read_at_most(io::stdin(), most),
        false => read_at_most(fs::File::open(path).map_err(|error| error.to_string())?, most),
    }
}

/// Reads to the end, but stops at the limit: a pipe or a zip entry does not reliably tell its size in advance.
pub fn read_at_most(source: impl Read, most: u64) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    source
        .take(most.saturating_add(1))
        .read_to_end(&mut bytes)
        .map_err(|error| error.to_string())?;
    if bytes.len() as u64 > most {
        return Err(format!(
            "the file is too large: the limit is {most} bytes, and --max-file-size raises it"
        ));
    }
    Ok(bytes)
}

/// Every built-in scenario, by a name such as `raft/figure-8`.
pub fn built_in() -> impl Iterator<Item = (String, &'static str)> {
    let labs = presets::all().chain(multi_raft::presets::PRESETS);
    let labs = labs.map(|it| (format!("{}/{}", it.protocol, it.name), it.text));
    let comparisons = COMPARISONS.iter().map(|it| (format!("compare/{}", it.name), it.text));
    labs.chain(comparisons)
        .chain(EXPERIMENTS.iter().map(|(name, text)| (format!("speed/{name}"), *text)))
}

impl Input {
    /// Reads a file or standard input.
    pub fn read(path: &Path, limits: Limits) -> Result<Input, Failure> {
        Input::read_within(path, limits.file_size(), limits)
    }

    /// The same for a kind of file that has a limit of its own.
    pub fn read_within(path: &Path, most: u64, limits: Limits) -> Result<Input, Failure> {
        let name =
            if is_stdin(path) { File::STDIN.to_string() } else { path.display().to_string() };
        match limits.text_of(path, most) {
            Ok(text) => Ok(Input { name, text }),
            Err(why) => Err(Failure::invalid(format!("{name}: {why}"))),
        }
    }

    /// Reads a scenario. If there is no such file, the path may name a built-in scenario.
    pub fn scenario(path: &Path, limits: Limits) -> Result<Input, Failure> {
        if is_stdin(path) || path.exists() {
            return Input::read(path, limits);
        }
        let typed = path.display().to_string();
        let standard = match typed.split_once('/') {
            Some((protocol, name)) => format!("{}/{name}", words::protocol(protocol)),
            None => typed.clone(),
        };
        match built_in().find(|(name, _)| name.eq_ignore_ascii_case(&standard)) {
            Some((name, text)) => Ok(Input { name, text: text.to_string() }),
            None => {
                let longer = built_in()
                    .map(|(name, _)| name)
                    .find(|name| name.ends_with(&format!("/{typed}")));
                let meant = longer.map(|name| format!(", did you mean \"{name}\"?"));
                let meant =
                    meant.unwrap_or_else(|| did_you_mean(&typed, built_in().map(|(name, _)| name)));
                Err(Failure::invalid(format!("{typed}: no such file or built-in scenario{meant}")))
            }
        }
    }

    /// Errors in this text as a failure with the given exit code.
    pub fn failure(&self, code: u8, errors: &[Diagnostic]) -> Failure {
        let quoted: Vec<String> =
            errors.iter().map(|error| quote(&self.name, &self.text, error)).collect();
        Failure { code, message: quoted.join("\n") }
    }

    /// The failure of a run: 2 if the text is wrong, and otherwise 1.
    pub fn failed_run(&self, error: Diagnostic) -> Failure {
        self.failure(if error.kind == ErrorKind::Invalid { 2 } else { 1 }, &[error])
    }
}

/// Like [`quote`], with the lines of a reason below.
pub fn quote_with_reason(name: &str, text: &str, error: &Diagnostic, reason: &str) -> String {
    let mut lines = vec![quote(name, text, error)];
    lines.extend(reason.lines().map(|line| format!("  {}", line.replace(char::is_control, " "))));
    lines.join("\n")
}

/// An error as `file:line:column: message`, followed by the line with a marker under the word that is wrong.
pub fn quote(name: &str, text: &str, error: &Diagnostic) -> String {
    /// How many characters of a long line are shown on each side of the marker.
    const AROUND: usize = 80;
    let head = error.in_file(name).replace(char::is_control, " ");
    let line = (error.line as usize).checked_sub(1).and_then(|at| text.lines().nth(at));
    let Some(line) = line.filter(|line| !line.trim().is_empty()) else { return head };
    // Without a column, the error points at the word that its message quotes, or else at the whole line.
    let quoted = error.message.split('"').nth(1).filter(|word| word.len() > 1);
    let found = quoted
        .and_then(|word| Some((line[..line.find(word)?].chars().count(), word.chars().count())));
    let (start, length) = match (error.column as usize).checked_sub(1) {
        Some(0) if found.is_some() => found.unwrap_or_default(),
        Some(start) => (start, line.chars().skip(start).take_while(|c| !c.is_whitespace()).count()),
        None => found.unwrap_or((
            line.chars().take_while(|c| c.is_whitespace()).count(),
            line.trim().chars().count(),
        )),
    };
    let skipped = start.saturating_sub(AROUND);
    let shown = line.chars().skip(skipped).take(2 * AROUND);
    let shown: Vec<char> = shown.map(|c| if c.is_control() { ' ' } else { c }).collect();
    let width = |from: usize, count: usize| {
        shown.iter().skip(from).take(count).filter_map(|c| c.width()).sum::<usize>()
    };
    let (indent, marker) =
        (" ".repeat(width(0, start - skipped)), "^".repeat(width(start - skipped, length).max(1)));
    let (number, shown) = (error.line.to_string(), String::from_iter(&shown));
    format!(
        "{head}\n  {number} | {}\n  {} | {indent}{marker}",
        shown.trim_end(),
        " ".repeat(number.len())
    )
}
