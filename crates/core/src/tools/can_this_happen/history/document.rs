//! Reads the whole text of a history, and rejects lines that are unclear when taken together.

use super::operation::{Access, Values};
use super::row::{Call, FORMS, Notation, Ruler};
use super::surroundings::{self, resembles_call};
use super::{events, layout, skipped};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::grammar::is_statement;
use crate::scenario::parse::{first_word, parse_line};
use crate::scenario::pasted::plain;
use crate::scenario::statement::Statement;
use quorarium_engine::protocol::sort::sort_by_number;

/// The results that more likely report a failed read than a value.
const FAILURES: [&str; 5] = ["timeout", "error", "fail", "failed", "undefined"];

/// The version of the notation, which a heading may state: `history 1`.
const FORMAT: u32 = 1;

/// Checking can take exponential time, and the page checks after every key.
const CALLS_MAX: usize = 100;
const BYTES_MAX: usize = 100_000;

#[derive(Default)]
pub(super) struct Document {
    /// The initial values, and then the calls in the order in which they begin.
    pub calls: Vec<Call>,
    /// Each `expect` line, and whether it expects a valid order.
    pub expectations: Vec<(u32, bool)>,
    /// The lines that were taken for headings, questions, time axes or borders.
    pub skipped: Vec<u32>,
    /// The calls whose labels have not been read yet.
    labeled: Vec<Call<String>>,
}

impl Document {
    pub fn read(text: &str, ruler: Ruler) -> Result<Document, Diagnostic> {
        if text.len() > BYTES_MAX {
            let message = format!(
                "the history is too long: the limit is {CALLS_MAX} calls in {BYTES_MAX} bytes"
            );
            return Err(Diagnostic::at(0, message));
        }

        let mut document = Document::default();
        events::read(text, CALLS_MAX)?.into_iter().for_each(|call| document.add_call(call));
        for (line, text) in (1..).zip(text.lines()) {
            let text = text.split('#').next().unwrap_or_default();
            if !document.labeled.iter().any(|call| call.is_on(line)) {
                document.add(line, text, ruler).map_err(|error| error.on_line(line))?;
            }
            if document.calls.len() + document.labeled.len() > CALLS_MAX {
                let message = format!(
                    "the history is too long: the limit is {CALLS_MAX} calls, so check each key by itself"
                );
                return Err(Diagnostic::of_line(line, message));
            }
        }

        let values = Values::of(document.labeled.iter().map(|it| &*it.access));
        for call in std::mem::take(&mut document.labeled) {
            document.calls.push(call.understood(values)?);
        }

        document.check_notation()?;
        layout::check(&document, text)?;
        skipped::check(&document, text)?;
        document.check_initial_values()?;
        document
            .calls
            .retain(|it| it.notation != Notation::Initial || it.access.content().is_some());
        sort_by_number(&mut document.calls, |it| {
            it.start.saturating_add((it.notation != Notation::Initial).into())
        });
        document.check_clients()?;
        Ok(document)
    }

    fn add(&mut self, line: u32, text: &str, ruler: Ruler) -> Result<(), Diagnostic> {
        if text.contains(|it: char| it.is_control() && !it.is_whitespace()) {
            let message =
                "this line has a control character, such as a terminal's color code: remove it";
            return Err(Diagnostic::at(0, message));
        }

        let lowercase = plain(text).to_lowercase();
        let (word, rest) = first_word(&lowercase);

        match word.strip_suffix([':', ',']).unwrap_or(&word) {
            _ if word.is_empty() || word.starts_with("```") => {}
            "title" | "note" => {}
            "history" if rest.starts_with(char::is_alphabetic) && !resembles_call(rest) => {
                self.skipped.push(line)
            }
            "history" => heading(rest)?,
            "expect" => self.expectations.push((line, expectation(rest)?)),
            "initially" => self.calls.extend(initial_values(line, rest)?),
            _ if is_statement(&word) && !lowercase.contains([':', '|']) && is_action(text) => {
                let message =
                    format!("a history runs no cluster, so it cannot have `{word}`: {FORMS}");
                return Err(Diagnostic::at(0, message));
            }
            _ => {
                let calls = surroundings::calls(line, text, ruler)?;
                if calls.is_empty() {
                    self.skipped.push(line);
                }
                calls.into_iter().for_each(|call| self.add_call(call));
            }
        }
        Ok(())
    }

    /// Adds a call under its client's first spelling.
    fn add_call(&mut self, mut call: Call<String>) {
        let name = call.client.to_lowercase();
        if let Some(known) = self.labeled.iter().find(|it| it.client.to_lowercase() == name) {
            call.client.clone_from(&known.client);
        }
        self.labeled.push(call);
    }

    /// The calls of the clients, without the initial values.
    pub fn requests(&self) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(|it| it.notation != Notation::Initial)
    }

    fn check_notation(&self) -> Result<(), Diagnostic> {
        let Some(first) = self.requests().next() else {
            return Err(Diagnostic::at(0, format!("the history has no calls: {FORMS}")));
        };
        if let Some(other) = self.requests().find(|it| it.notation != first.notation) {
            if first.notation == Notation::Lines {
                return Err(other.error(format!("line {} has an invocation, so every call needs an invocation and a response on lines of their own, as in `c1 invokes read(x)` and `c1 returns 1`", first.line)));
            }
            return Err(other.error(format!("columns cannot be compared with times, so use the notation of line {} throughout: {FORMS}", first.line)));
        }

        match self.requests().find(|it| it.access.key.is_none()) {
            Some(call) if self.requests().any(|it| it.access.key.is_some()) => Err(call.error(
                "this call names no key, although others do: add the key, as in Wx1 or Rx1",
            )),
            _ => Ok(()),
        }
    }

    fn check_initial_values(&self) -> Result<(), Diagnostic> {
        let is_initial = |call: &Call| call.notation == Notation::Initial;

        for (at, call) in self.calls.iter().enumerate() {
            let key = call.access.key();
            let has_key = |other: &&Call| other.access.key() == key;
            if is_initial(call) && self.calls[..at].iter().filter(has_key).any(is_initial) {
                return Err(call.error(format!(
                    "{key} already has an initial value: state only one, as in `initially {key}=0`"
                )));
            }

            let is_written = |value| self.calls.iter().any(|it| it.access.stores(value));
            if let Some(word) =
                call.access.content().filter(|it| FAILURES.contains(it) && !is_written(*it))
            {
                return Err(call.error(format!("\"{word}\" is not a value that any call writes: a read without a reply is written `c1: Rx 0 ...`, and one that finds no value is `read(x) -> none`")));
            }

            // Many courses let a register start at 0, and others would call this read a violation.
            let explains_zero = |it: &Call| is_initial(it) || it.access.stores("0");
            if call.access.compared() == Some("0")
                && !self.calls.iter().filter(has_key).any(explains_zero)
            {
                let what = if call.access.is_plain() { "read returns" } else { "call expects" };
                return Err(call.error(format!("this {what} 0, which no call writes, so the verdict depends on how {key} starts: add the line `initially {key}=0` or `initially {key}=none`")));
            }
        }
        Ok(())
    }

    /// A drawing that was wrapped onto further lines shows up as a client with two calls at once.
    fn check_clients(&self) -> Result<(), Diagnostic> {
        for (at, call) in self.calls.iter().enumerate() {
            let overlaps = |it: &&Call| it.client == call.client && it.end > Some(call.start);
            if let Some(earlier) = self.calls[..at].iter().find(overlaps) {
                return Err(call.error(format!(
                    "{} is still waiting for its call on line {}: give concurrent calls different clients, as in `c1:` and `c2:`",
                    call.client, earlier.line
                )));
            }
        }
        Ok(())
    }
}

/// True for a statement of a scenario, but not for a sentence that begins like one, such as "Explain your answer".
fn is_action(text: &str) -> bool {
    !matches!(parse_line(text).as_deref(), Err(_) | Ok([Statement::Annotation(..)]))
}

fn heading(rest: &str) -> Result<(), Diagnostic> {
    let message = match rest.parse::<u32>() {
        _ if rest.is_empty() => return Ok(()),
        Ok(FORMAT) => return Ok(()),
        Ok(format) => format!(
            "this version of Quorarium cannot read histories of format {format}: upgrade it, or write only `history`"
        ),
        Err(_) => "write `history` on a line of its own, and the calls below it".to_string(),
    };
    Err(Diagnostic::at(0, message))
}

fn expectation(condition: &str) -> Result<bool, Diagnostic> {
    let letters = condition.replace(|it: char| it.is_whitespace() || "()\"'“”„‘’".contains(it), "");
    let negated = letters.strip_prefix("not");

    match negated.unwrap_or(&letters) {
        "linearizable" | "holdslinearizability" => Ok(negated.is_none()),
        _ => Err(Diagnostic::at(
            0,
            "a history is checked only for linearizability: write `expect linearizable` or `expect not linearizable`",
        )),
    }
}

/// Reads `x=0 y=0`, `x = 0, y = 0` or `x is 0 and y is 0.`
fn initial_values(line: u32, text: &str) -> Result<Vec<Call>, Diagnostic> {
    let text = text
        .trim_end_matches('.')
        .replace(" is ", "=")
        .replace(" and ", " ")
        .replace("\"\"", "none");
    let tight = text.split('=').map(str::trim).collect::<Vec<_>>().join("=").replace(',', " ");
    let write = |text: &str| {
        let access = Access::assignment(text)?;
        Some(Call {
            client: String::new(),
            access,
            start: 0,
            end: Some(0),
            notation: Notation::Initial,
            line,
            column: 0,
        })
    };

    let writes: Option<Vec<Call>> = tight.split_whitespace().map(write).collect();
    writes.filter(|it| !it.is_empty()).ok_or_else(|| {
        Diagnostic::at(0, "expected keys with their values, as in `initially x=0 y=0`")
    })
}
