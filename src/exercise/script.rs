//! Plays a scenario on a learner's code as a test, and stops at the first thing that goes wrong.

use super::failed::Failed;
use crate::custom::{NodeCode, RUNS_WITHOUT_ERROR, fault_of};
use crate::scenario::diagnostic::{Diagnostic, ErrorKind};
use crate::scenario::parse::{first_word, parse};
use crate::scenario::statement::{AnnotationKind, Statement};
use crate::session::Session;
use crate::session::setup::after_setup;
use crate::sim::linearize::Verdict;
use crate::sim::swarm::{BUDGET, LINEARIZABILITY};

/// This allows 50,000 events. A test stays far below that, unless the code's timers or messages never let it rest.
const BUDGET_MAX: u64 = 500_000;

/// A scenario that has been played as far as it goes.
pub struct Played {
    /// The run, at its end or at the failing step.
    pub session: Session,
    /// The scenario's `title`, which is the test's name.
    pub title: String,
    pub ending: Ending,
}

pub enum Ending {
    Passed,
    /// An invariant or linearizability was violated, which no schedule excuses.
    Violated(Failed),
    /// The run did not do what the scenario expects.
    Unmet(Failed),
    /// A line could not be played, for example because the message that it delivers was never sent.
    Impossible(Failed),
}

impl Ending {
    pub fn failed(self) -> Option<Failed> {
        match self {
            Ending::Passed => None,
            Ending::Violated(it) | Ending::Unmet(it) | Ending::Impossible(it) => Some(it),
        }
    }
}

/// A scenario with further setup lines after its `cluster` line.
pub fn with_setup(text: &str, setup: &[String]) -> String {
    let lines = text.lines().flat_map(|line| {
        let added = if first_word(line).0 == "cluster" { setup } else { &[] };
        [line].into_iter().chain(added.iter().map(String::as_str))
    });
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// Plays a scenario that has no code of its own. An error means that the scenario is wrong, or does not fit the declaration.
pub fn play(text: &str, code: &NodeCode) -> Result<Played, Diagnostic> {
    let scenario = parse(text).map_err(|mut errors| errors.remove(0))?;
    let title = scenario.statements().find_map(|(_, it)| it.annotation(AnnotationKind::Title));
    let title = title.unwrap_or_default().to_string();
    let mut session = Session::open_with(&scenario, code)?;
    session.limit(Some(BUDGET_MAX));
    let mut error = None;
    for (line, statement) in after_setup(&scenario) {
        if error.is_some() || !session.world().breaches().is_empty() {
            break;
        }
        let is_wait = matches!(statement, Statement::RunUntil { .. });
        error = session.perform(statement).err().map(|it| match it.kind {
            ErrorKind::Impossible if is_wait => Diagnostic::unmet(it.message).on_line(line),
            _ => it.on_line(line),
        });
    }
    session.limit(None);
    let ending = match (violation(&mut session), error) {
        (Some(failed), _) => Ending::Violated(failed),
        (None, Some(error)) => stopped(&session, text, &title, &error),
        (None, None) => Ending::Passed,
    };
    Ok(Played { session, title, ending })
}

/// The first violation, to whose step the session goes back.
fn violation(session: &mut Session) -> Option<Failed> {
    let (property, sentence) = match session.world().breaches().first().cloned() {
        Some(first) => {
            session.seek(first.step);
            (first.invariant, first.because)
        }
        None => match session.linearizable(BUDGET) {
            Verdict::Broken { because, .. } => (LINEARIZABILITY, because),
            _ => return None,
        },
    };
    let fault = fault_of(session.world()).filter(|_| property == RUNS_WITHOUT_ERROR);
    Some(Failed {
        property: property.to_string(),
        sentence,
        scenario: session.to_scenario_without_code(),
        steps: session.position(),
        line: fault.and_then(|it| it.line),
    })
}

/// The failure of a line. The caption before it says in words what was expected.
fn stopped(session: &Session, text: &str, title: &str, error: &Diagnostic) -> Ending {
    let problem = Diagnostic { line: 0, column: 0, ..error.clone() }.sentence();
    let failed = |sentence| Failed {
        property: title.to_string(),
        sentence,
        scenario: text.lines().take(error.line as usize).flat_map(|line| [line, "\n"]).collect(),
        steps: session.position(),
        line: None,
    };
    match (error.kind, session.caption()) {
        (ErrorKind::Unmet, caption) => {
            Ending::Unmet(failed(caption.map_or(problem, str::to_string)))
        }
        (_, Some(caption)) => Ending::Impossible(failed(format!("{caption} {problem}"))),
        (_, None) => Ending::Impossible(failed(problem)),
    }
}
