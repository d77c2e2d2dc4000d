//! The answer about a typed history, as data, as text and as a picture.

use super::document::Document;
use super::judgment::Judgment;
use super::operation::Verb;
use super::row::{Call, Notation, printed};
use super::timing::{self, Ties};
use crate::picture::charts::client_history::{Account, Drawn, draw_all};
use crate::scenario::diagnostic::Diagnostic;
use crate::session::past::client_history::ClientHistory;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;
use serde::Serialize;
use std::fmt;

/// A valid order, or the calls that conflict and why. `quorarium run --json` prints the public fields.
#[derive(Serialize)]
pub struct Answer {
    /// `None` if the checker gave up.
    pub linearizable: Option<bool>,
    pub verdict: String,
    /// The initial values, and then the calls in the order in which they begin.
    pub calls: Vec<NamedCall>,
    /// One valid order, as positions in `calls`.
    pub order: Vec<usize>,
    /// The positions of calls that have no valid order even by themselves.
    pub conflict: Vec<usize>,
    /// The sentences that explain the verdict.
    pub explanation: Vec<String>,
    /// The answer to each `Rx?`.
    pub possible: Vec<PossibleValues>,
    /// The lines that were taken for headings, questions, time axes or borders.
    pub skipped: Vec<u32>,
    /// The signs that copying has changed the text.
    #[serde(skip)]
    pub warnings: Vec<Diagnostic>,
    #[serde(skip)]
    expectations: Vec<(u32, bool)>,
    #[serde(skip)]
    history: ClientHistory,
    #[serde(skip)]
    account: Account,
}

#[derive(Serialize)]
pub struct NamedCall {
    /// A name that no other call has.
    pub name: String,
    pub line: u32,
    /// The line with the columns or the times, in words.
    pub place: String,
}

/// The values that a read returns in some valid order.
#[derive(Serialize)]
pub struct PossibleValues {
    /// The read's position in `calls`.
    pub call: usize,
    /// The values. `None` stands for a key without a value.
    pub values: Vec<Option<String>>,
}

impl Answer {
    pub(super) fn new(document: &Document, ties: Ties) -> Answer {
        let history = timing::history(document, ties);
        let Judgment { linearizable, verdict, account, possible } =
            Judgment::new(&document.calls, &history);
        let named = |(at, call): (usize, &Call)| NamedCall {
            name: history.name(at),
            line: call.line,
            place: place(call),
        };
        let calls: Vec<NamedCall> = document.calls.iter().enumerate().map(named).collect();
        let conflicts = |call: &usize| {
            account.lacks_reason
                || account.culprit == Some(*call)
                || account.evidence.contains(call)
        };

        let mut explanation = account.steps.clone();
        explanation.extend(account.culprit.and_then(|it| assumption(document, it)));
        if linearizable == Some(true) && account.order.len() < calls.len() {
            explanation.push(tr!("A call without a reply need not take effect, so it is left out unless a read saw its value.").to_string());
        }
        let skipped: Vec<String> = document.skipped.iter().map(u32::to_string).collect();
        explanation.extend(match &skipped[..] {
            [] => None,
            [line] => Some(tr!("Line {line} was skipped, because it has no call.", line)),
            lines => Some(tr!(
                "Lines {lines} were skipped, because they have no calls.",
                lines = and_list(lines)
            )),
        });

        Answer {
            linearizable,
            verdict,
            order: account.order.clone(),
            conflict: (0..calls.len()).filter(conflicts).collect(),
            calls,
            explanation,
            possible,
            skipped: document.skipped.clone(),
            warnings: Vec::new(),
            expectations: document.expectations.clone(),
            history,
            account,
        }
    }

    /// True if another reading of the same text has the same verdict, and the same values for each `Rx?`.
    pub(super) fn agrees_with(&self, other: &Answer) -> bool {
        let is_shared = |own: &PossibleValues| {
            let name = &self.calls[own.call].name;
            other
                .possible
                .iter()
                .any(|it| other.calls[it.call].name == *name && it.values == own.values)
        };
        self.linearizable == other.linearizable && self.possible.iter().all(is_shared)
    }

    /// The calls of the order or of the conflict, and their heading.
    pub fn listed(&self) -> Option<(&'static str, Vec<&NamedCall>)> {
        let (heading, positions) = match self.linearizable? {
            true => (tr!("One valid order"), &self.order),
            false => (tr!("The calls that conflict"), &self.conflict),
        };
        Some((heading, positions.iter().map(|at| &self.calls[*at]).collect()))
    }

    /// The error of the first `expect` line that the verdict contradicts.
    pub fn unmet(&self) -> Option<Diagnostic> {
        let is_linearizable = self.linearizable?;
        let (line, _) = self.expectations.iter().find(|it| it.1 != is_linearizable)?;
        let message = match is_linearizable {
            true => "expected a violation, but the history is linearizable",
            false => "expected a valid order, but the history is not linearizable",
        };
        Some(Diagnostic::unmet(message).on_line(*line))
    }

    /// The bars with the order or the conflict marked, at least this wide.
    pub fn picture(&self, width: u32) -> Drawn {
        draw_all(&self.history, &self.account, width)
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.verdict)?;
        if let Some((heading, calls)) = self.listed() {
            writeln!(f, "{heading}:")?;
            for (number, NamedCall { name, place, .. }) in (1..).zip(calls) {
                let marker =
                    if self.order.is_empty() { "-".to_string() } else { format!("{number}.") };
                writeln!(f, "  {marker} {name} ({place})")?;
            }
        }
        self.explanation.iter().try_for_each(|sentence| writeln!(f, "{sentence}"))
    }
}

fn place(call: &Call) -> String {
    let line = call.line;
    let start = printed(call.start);
    match (call.notation, call.end.map(printed)) {
        (Notation::Initial, _) => tr!("line {line}", line),
        (Notation::Bar, Some(end)) => {
            tr!("line {line}, columns {start} to {end}", line, start, end)
        }
        (Notation::Bar, None) => tr!("line {line}, from column {start}, no reply", line, start),
        (Notation::Lines, Some(end)) => tr!("lines {line} to {end}", line, end),
        (Notation::Lines, None) => tr!("line {line}, no reply", line),
        (Notation::Times, Some(end)) => tr!("line {line}, from {start} to {end}", line, start, end),
        (Notation::Times, None) => tr!("line {line}, from {start}, no reply", line, start),
    }
}

/// Says how a key was taken to start, if the read that failed came early enough to have seen an initial value.
fn assumption(document: &Document, culprit: usize) -> Option<String> {
    let read = &document.calls[culprit];
    let key = read.access.key();
    let value = read.access.compared()?;

    let is_earlier =
        |it: &Call| it.notation == Notation::Initial || it.end.is_some_and(|end| end <= read.start);
    let was_written =
        document.calls.iter().filter(|it| it.access.key() == key).any(|it| {
            it.access.verb == Verb::Append || it.access.verb != Verb::Read && is_earlier(it)
        });
    (!was_written).then(|| {
        tr!("This assumes that {key} starts without a value. Otherwise, add a line such as \"initially {key}={value}\".", key, value)
    })
}
