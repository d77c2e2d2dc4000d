//! A node in any language: a process that speaks the line protocol of `docs/write.md`.

use super::pipe::{LINE_BYTES_MAX, NoReply, PATIENCE, Pipe};
use super::{answers, printable};
use quorarium_engine::protocol::code::{Code, Fault};
use serde_json::{Value as Json, json};
use std::cell::{Cell, RefCell};
use std::ffi::OsString;

/// The version of the line protocol.
const VERSION: u64 = 1;

/// The first question to every process.
const DECLARE: &str = r#"{"input":{"kind":"declare"}}"#;

/// One in this many questions is asked again in a second process.
const CHECK_EVERY: u64 = 50;

/// The limit on a step's effects, which notes count toward.
const EFFECTS_MAX: usize = 1_000;

/// How many lines of standard error are shown, in an error or in a step.
const STDERR_LINES_MAX: usize = 10;

/// How many characters of a question or an answer are quoted.
const QUOTED_MAX: usize = 2000;

/// The same for an error's message.
const MESSAGE_MAX: usize = 500;

pub struct Process {
    program: OsString,
    arguments: Vec<OsString>,
    first: RefCell<Option<Peer>>,
    /// The process that is asked again, to check that the answers are deterministic.
    second: RefCell<Option<Peer>>,
    asked: Cell<u64>,
    is_recording: Cell<bool>,
    /// Why the process is of no more use, as a complete error message.
    breakdown: RefCell<Option<String>>,
}

impl Process {
    /// The process starts with the first question.
    pub fn new(program: &OsString, arguments: &[OsString]) -> Process {
        Process {
            program: program.clone(),
            arguments: arguments.to_vec(),
            first: RefCell::default(),
            second: RefCell::default(),
            asked: Cell::new(0),
            is_recording: Cell::new(false),
            breakdown: RefCell::default(),
        }
    }

    /// The command, for error messages.
    pub fn name(&self) -> String {
        let words = [&self.program].into_iter().chain(&self.arguments);
        shortened(&words.map(|it| it.to_string_lossy()).collect::<Vec<_>>().join(" "), 100)
    }

    /// From now on, every answer is checked, and includes what the process wrote to standard error.
    pub fn begin_recording(&self) {
        self.is_recording.set(true);
    }

    pub fn breakdown(&self) -> Option<String> {
        self.breakdown.borrow().clone()
    }

    /// Ends both processes. A session may hold on to its code for longer than they should run.
    pub fn end(&self) {
        self.first.take();
        self.second.take();
    }

    /// Asks one of the two processes, and starts it if it is not running.
    fn ask(&self, slot: &RefCell<Option<Peer>>, question: &str) -> Result<(Json, String), String> {
        let mut peer = match slot.take() {
            Some(peer) => peer,
            None => Peer::start(&self.program, &self.arguments)?,
        };
        let is_recording = self.is_recording.get();
        if is_recording {
            peer.pipe.take_stderr();
        }
        let answer = peer.ask(question)?;
        let stderr = if is_recording { peer.pipe.take_stderr() } else { String::new() };
        slot.replace(Some(peer));
        Ok((answer, stderr))
    }

    fn checked_answer(&self, question: &str) -> Result<Json, String> {
        let (mut answer, stderr) = self.ask(&self.first, question)?;
        let asked = self.asked.get() + 1;
        self.asked.set(asked);
        let is_due = asked.is_multiple_of(CHECK_EVERY);
        // Two processes often order a small hash table alike by chance, so the second is replaced at growing intervals.
        if is_due && (asked / CHECK_EVERY).is_power_of_two() {
            self.second.take();
        }
        if is_due || self.is_recording.get() {
            let (again, _) = self.ask(&self.second, question)?;
            if again != answer {
                return Err(not_deterministic(question, &answer, &again));
            }
        }
        attach(&last_lines(&stderr), &mut answer);
        Ok(answer)
    }
}

impl Code for Process {
    fn step(&self, question: &str) -> Result<String, Fault> {
        let broken = |message| Fault { message, line: None, is_repeatable: false };
        if let Some(message) = self.breakdown() {
            return Err(broken(message));
        }
        let answer = self.checked_answer(question).map_err(|why| {
            let message = format!("{}: {why}", self.name());
            self.breakdown.replace(Some(message.clone()));
            broken(message)
        })?;
        let Some(message) = answer["error"]["message"].as_str() else {
            return Ok(answer.to_string());
        };
        let line = answer["error"]["line"].as_u64().and_then(|it| u32::try_from(it).ok());
        Err(Fault::new(shortened(message, MESSAGE_MAX), line.filter(|it| *it > 0)))
    }
}

/// One running process.
struct Peer {
    pipe: Pipe,
    declaration: Json,
}

impl Peer {
    fn start(program: &OsString, arguments: &[OsString]) -> Result<Peer, String> {
        let mut pipe = Pipe::start(program, arguments)
            .map_err(|error| format!("the process cannot start: {error}"))?;
        let declaration = answer_of(&mut pipe, DECLARE)?;
        match declaration.get("version").filter(|it| !it.is_null() && **it != VERSION) {
            Some(other) => Err(format!(
                "the process speaks version {} of the line protocol, but this program speaks version {VERSION}.",
                shortened(&other.to_string(), 20)
            )),
            None => Ok(Peer { pipe, declaration }),
        }
    }

    fn ask(&mut self, question: &str) -> Result<Json, String> {
        match question {
            DECLARE => Ok(self.declaration.clone()),
            _ => answer_of(&mut self.pipe, question),
        }
    }
}

fn answer_of(pipe: &mut Pipe, question: &str) -> Result<Json, String> {
    let (what, printed) = match pipe.ask(question) {
        Ok(line) => match answers::read(&line, question == DECLARE) {
            Ok(answer) => return Ok(answer),
            Err(why) => (
                format!("printed a line that is not an answer: {why}."),
                row("Printed", String::from_utf8_lossy(&line).trim_end()),
            ),
        },
        Err(why) => (why_no_reply(pipe, &why), String::new()),
    };
    let stderr = last_lines(&pipe.take_stderr());
    let stderr = match stderr.is_empty() {
        true => "It wrote nothing to stderr.".to_string(),
        false => format!("The end of its stderr:\n  {}", stderr.join("\n  ")),
    };
    Err(format!("the process {what}{}{printed}\n{stderr}", row("Question", question)))
}

fn why_no_reply(pipe: &mut Pipe, why: &NoReply) -> String {
    match why {
        NoReply::Ended => match pipe.close() {
            Some(status) => format!("ended without answering ({status})."),
            None => "closed its standard output without answering.".to_string(),
        },
        NoReply::TooLong => format!(
            "printed {} MB without a line break. End each answer with one.",
            LINE_BYTES_MAX >> 20
        ),
        NoReply::Silent => format!(
            "did not answer within {} seconds. Check for an endless loop, and flush standard output after each line.",
            PATIENCE.as_secs()
        ),
    }
}

/// Adds lines of standard error to an answer as notes, or to the message of an error.
fn attach(stderr: &[String], answer: &mut Json) {
    if stderr.is_empty() {
        return;
    }
    if let Some(Json::String(message)) = answer.pointer_mut("/error/message") {
        *message = format!("{message} (stderr: {})", stderr.join(" | "));
    } else if let Some(Json::Array(effects)) = answer.get_mut("effects") {
        let room = EFFECTS_MAX.saturating_sub(effects.len());
        let note = |line: &String| json!({ "do": "note", "text": format!("stderr: {line}") });
        effects.extend(stderr.iter().take(room).map(note));
    }
}

fn last_lines(text: &str) -> Vec<String> {
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let last = &lines[lines.len().saturating_sub(STDERR_LINES_MAX)..];
    last.iter().map(|line| shortened(line, 300)).collect()
}

fn not_deterministic(question: &str, one: &Json, other: &Json) -> String {
    format!(
        "the process is not deterministic: a second process gave another answer to the same question. They differ at answer{}. \
         An answer must depend only on its question, so check for random numbers, clocks, global variables, and loops over a set or a hash map.{}{}{}",
        shortened(&first_difference(one, other), 100),
        row("Question", question),
        row("Answer 1", &one.to_string()),
        row("Answer 2", &other.to_string())
    )
}

/// The path to the first difference between two values, such as `.effects[2].to`.
fn first_difference(one: &Json, other: &Json) -> String {
    let found = match (one, other) {
        (Json::Object(ones), Json::Object(_)) => ones
            .iter()
            .find(|(name, it)| other[name.as_str()] != **it)
            .map(|(name, it)| format!(".{name}{}", first_difference(it, &other[name.as_str()]))),
        (Json::Array(ones), Json::Array(others)) => ones
            .iter()
            .zip(others)
            .position(|(one, other)| one != other)
            .map(|at| format!("[{at}]{}", first_difference(&ones[at], &others[at]))),
        _ => None,
    };
    found.unwrap_or_default()
}

fn row(label: &str, text: &str) -> String {
    format!("\n{label}: {}", shortened(text, QUOTED_MAX))
}

pub(super) fn shortened(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => printable(&text[..end]) + "…",
        None => printable(text),
    }
}
