//! Runs a learner's JavaScript in QuickJS, where it can reach nothing of the host: a string goes in and a string comes out.
//!
//! The scripts in `quickjs/` are the harness, which is the same on every platform. `native.rs` and `page.rs` each provide an
//! `Interpreter` that runs the harness and enforces the limits.

#[cfg(not(target_arch = "wasm32"))]
mod native;
#[cfg(target_arch = "wasm32")]
mod page;

#[cfg(not(target_arch = "wasm32"))]
use native as platform;
#[cfg(target_arch = "wasm32")]
use page as platform;

use platform::Interpreter;
use quorarium_engine::protocol::code::{Code, Fault};
use serde_json::Value;
use std::cell::RefCell;
use std::rc::Rc;

/// A script whose value is the harness's function `respond`.
const HARNESS: &str = concat!(
    "(() => { 'use strict';",
    include_str!("quickjs/realm.js"),
    include_str!("quickjs/values.js"),
    include_str!("quickjs/logs.js"),
    include_str!("quickjs/lines.js"),
    include_str!("quickjs/advice.js"),
    include_str!("quickjs/node.js"),
    include_str!("quickjs/harness.js"),
    "return respond; })()"
);

const SOURCE_BYTES_MAX: usize = 64 * 1024;
const MEMORY_BYTES_MAX: u32 = 32 * 1024 * 1024;

/// How often QuickJS may poll for an interrupt during one step. It polls once in 10,000 calls and branches, and an iteration of a
/// loop has two branches. So this allows a million iterations, and leaves room for the harness.
const POLLS_MAX: u32 = 250;

/// The same limit for finding the line of a fault, which runs the step twice, and once with extra calls.
const POLLS_FOR_LINE: u32 = 8 * POLLS_MAX;

/// The same limit for an interpreter that has already run other steps. A step that exceeds it gets a second try in a new one.
const POLLS_WHEN_USED: u32 = 10;

/// The limit on the wall clock. It ends a loop around a slow built-in function, which reaches [`POLLS_MAX`] too slowly.
const MILLISECONDS_MAX: u32 = 2000;

/// Why a call ended without a reply. The interpreter is not used again afterward.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stop {
    Polls,
    Clock,
    /// Several slow steps in a row have kept the page from responding.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    Busy,
    Memory,
    Stack,
    /// The code left a promise's job in the queue.
    Job,
}

/// A [`Stop`] and the learner's line at which it happened.
type Stopped = (Stop, Option<u32>);

impl Stop {
    /// False if the limit is one on the wall clock.
    fn is_repeatable(self) -> bool {
        !matches!(self, Stop::Clock | Stop::Busy)
    }

    fn fault(self, line: Option<u32>) -> Fault {
        let message = match self {
            Stop::Polls => "This step ran for too long. Check for an endless loop.",
            Stop::Clock => {
                "This step did not finish within 2 seconds. Check for a loop around a slow built-in function."
            }
            Stop::Busy => {
                "This run was stopped because its slow steps took 4 seconds in all. Check for a long loop, or for a built-in function that works on a huge array or string."
            }
            Stop::Memory => {
                "This step needed more than 32 MB of memory, which is the limit. Check for an array or a string that keeps growing."
            }
            Stop::Stack => "This step overflowed the stack. Check for endless recursion.",
            Stop::Job => {
                "This step used await or a promise, but a handler must finish in one step. To continue later, call node.setTimer or wait for a message."
            }
        };
        let is_repeatable = self.is_repeatable();
        // The position that QuickJS reports for an interrupt can be outside the loop, and a slow loop is too costly to run again.
        Fault { message: message.into(), line: line.filter(|_| is_repeatable), is_repeatable }
    }
}

/// The innermost of the learner's lines in a stack trace.
fn line_in(stack: &str) -> Option<u32> {
    stack.lines().find_map(|frame| frame.rsplit_once("<input>:")?.1.split(':').next()?.parse().ok())
}

/// Passes a text to the harness. The outer error means that the interpreter must be replaced.
fn ask(
    interpreter: &mut Interpreter,
    text: &str,
    polls: u32,
) -> Result<Result<String, Fault>, Stopped> {
    let reply = interpreter.call(text, polls)?;
    let Some(fault) = reply.strip_prefix('!') else { return Ok(Ok(reply)) };
    let fault: Value = serde_json::from_str(fault).unwrap_or_default();
    let line = fault["line"].as_u64().and_then(|line| u32::try_from(line).ok());
    match fault["limit"].as_str() {
        Some("memory") => Err((Stop::Memory, line)),
        // The step may have tried to change a log entry that the harness had frozen, which it does not do again.
        Some("frozen") => ask(interpreter, text, polls),
        Some(_) => Err((Stop::Stack, line)),
        None => Ok(Err(Fault::new(fault["message"].as_str().unwrap_or_default(), line))),
    }
}

thread_local! {
    /// The thread's only interpreter, with the source that it has loaded. Keeping one bounds the memory however often the code is
    /// edited.
    static CURRENT: RefCell<Option<(Rc<str>, Interpreter)>> = const { RefCell::new(None) };
}

/// A learner's source, which has no syntax errors.
struct Script(Rc<str>);

impl Script {
    fn new_interpreter(&self) -> Result<Interpreter, Fault> {
        let mut interpreter = Interpreter::new().map_err(|message| Fault {
            message,
            line: None,
            is_repeatable: false,
        })?;
        let request = format!("{{\"source\":{}}}", Value::from(&*self.0));
        ask(&mut interpreter, &request, POLLS_MAX).map_err(|(stop, line)| stop.fault(line))??;
        Ok(interpreter)
    }

    /// Asks an interpreter, and keeps it for the next step unless it hit a limit.
    fn ask_and_keep(
        &self,
        mut interpreter: Interpreter,
        question: &str,
        polls: u32,
    ) -> Result<Result<String, Fault>, Stopped> {
        let answer = ask(&mut interpreter, question, polls)?;
        CURRENT.set(Some((self.0.clone(), interpreter)));
        Ok(answer)
    }

    /// Moves a line that is past the end of the source, where the harness's own text begins, to the last line.
    fn within_source(&self, fault: Fault) -> Fault {
        let last = u32::try_from(self.0.trim_end().lines().count()).unwrap_or(u32::MAX);
        Fault { line: fault.line.map(|line| line.min(last).max(1)), ..fault }
    }

    fn used_interpreter(&self) -> Option<Interpreter> {
        CURRENT.take().filter(|(source, _)| Rc::ptr_eq(source, &self.0)).map(|(_, it)| it)
    }

    /// Where a used interpreter hits a limit depends on the garbage and the poll counter that earlier steps left behind. So only
    /// a new interpreter decides that a step exceeds a limit, and the same question always gets the same fault.
    fn answer(&self, question: &str) -> Result<String, Fault> {
        let used =
            self.used_interpreter().map(|it| self.ask_and_keep(it, question, POLLS_WHEN_USED));
        let outcome = match used {
            Some(Ok(answer)) => Ok(answer),
            Some(Err((stop, line))) if !stop.is_repeatable() => Err((stop, line)),
            _ => self.ask_and_keep(self.new_interpreter()?, question, POLLS_MAX),
        };
        let answer =
            outcome.map_err(|(stop, line)| stop.fault(self.line_of(stop, question).or(line)))?;
        answer.map_err(|fault| {
            let again = self.rerun("findLine", question, POLLS_FOR_LINE);
            again.filter(|it| it.message == fault.message).unwrap_or(fault)
        })
    }

    /// Has the harness run a failed step again, to find out more about its fault.
    fn rerun(&self, request: &str, question: &str, polls: u32) -> Option<Fault> {
        let interpreter = self.used_interpreter().or_else(|| self.new_interpreter().ok())?;
        self.ask_and_keep(interpreter, &format!("{{\"{request}\":{question}}}"), polls).ok()?.err()
    }

    /// A better line than the one at which the interpreter happened to stop.
    fn line_of(&self, stop: Stop, question: &str) -> Option<u32> {
        match stop {
            Stop::Polls => self.rerun("findLoop", question, POLLS_MAX)?.line,
            Stop::Job => {
                let waits =
                    |line: &str| ["await ", "import(", ".then("].iter().any(|it| line.contains(it));
                (1..).zip(self.0.lines()).find_map(|(number, line)| waits(line).then_some(number))
            }
            Stop::Clock | Stop::Busy | Stop::Memory | Stop::Stack => None,
        }
    }
}

impl Code for Script {
    fn step(&self, question: &str) -> Result<String, Fault> {
        self.answer(question).map_err(|fault| self.within_source(fault))
    }
}

/// Checks the size and the syntax of a learner's source. In a browser, [`load`] must have succeeded first.
pub fn compile(source: &str) -> Result<Rc<dyn Code>, Fault> {
    if source.len() > SOURCE_BYTES_MAX {
        let size = source.len().div_ceil(1024);
        return Err(Fault::new(
            format!("The code is {size} KB long, but the limit is 64 KB."),
            None,
        ));
    }
    // Editors treat a lone carriage return as a line break, but QuickJS does not always count it.
    let script = Script(source.replace("\r\n", "\n").replace('\r', "\n").into());
    CURRENT.take();
    let interpreter = script.new_interpreter().map_err(|fault| script.within_source(fault))?;
    CURRENT.set(Some((script.0.clone(), interpreter)));
    Ok(Rc::new(script))
}

/// Downloads the interpreter, unless it is already here. The error is a message for the reader.
pub async fn load() -> Result<(), String> {
    platform::load().await
}

/// True if this build has no interpreter, so that trying again cannot help. Both [`load`] and [`compile`] then say why.
pub(crate) fn is_absent() -> bool {
    platform::absence().is_some()
}
