//! A whole scenario opened to be looked at: everything that can be done is done, and the errors are listed.

use super::setup;
use crate::scenario::diagnostic::{Cause, Diagnostic};
use crate::scenario::parse::parse;
use crate::scenario::statement::{Scenario, Statement};
use crate::scenario::unquoted;
use crate::scenario::vocabulary::check_scenario;
use crate::session::Session;
use quorarium_engine::protocol::sort::sort_by_number;

/// A scenario that was carried out as far as it can be.
#[non_exhaustive]
pub struct OpenedScenario {
    /// The session at the scenario's end.
    pub session: Session,
    /// The errors, in the order of the lines: impossible moves, and expectations that did not hold.
    pub problems: Vec<Diagnostic>,
    /// The warning about an impossible starting state, and then those about ambiguous commands.
    pub warnings: Vec<Diagnostic>,
    /// True if the limit was reached, and the rest of the text was left out; the last problem says so.
    pub is_truncated: bool,
}

/// The most steps of a text from somewhere else, as [`Session::limit`] counts them. They take a few seconds on a slow
/// computer.
pub const STEPS_MAX: u64 = 200_000;

/// Opens a text. It fails only if the text is no scenario or its set-up is wrong, with the error of the first bad line.
pub fn open_scenario(text: &str) -> Result<OpenedScenario, Diagnostic> {
    open_within(text, None)
}

/// The same, with a limit to the steps: where it is reached, the history stands as far as it came.
pub fn open_within(text: &str, steps: Option<u64>) -> Result<OpenedScenario, Diagnostic> {
    open_observed(text, steps, &mut |_, _, _| {})
}

/// Like [`open_within`], for the text of a link. Earlier releases accepted more `given` lines, and the reader of a link cannot
/// correct them, so an error in them is only the first problem.
pub fn open_shared(text: &str, steps: Option<u64>) -> Result<OpenedScenario, Diagnostic> {
    open_leniently(text, steps, u64::MAX)
}

/// Like [`open_shared`], for a session with this capacity. The statements and their conditions get
/// a further allowance, so that the text of a full run opens too.
pub fn open_with_capacity(text: &str, capacity: u64) -> Result<OpenedScenario, Diagnostic> {
    open_leniently(text, Some(capacity + STEPS_MAX), capacity)
}

fn open_leniently(
    text: &str,
    steps: Option<u64>,
    capacity: u64,
) -> Result<OpenedScenario, Diagnostic> {
    let scenario = parse(text).map_err(|mut errors| errors.remove(0))?;
    let (mut session, problems) = match Session::open(&scenario) {
        Ok(session) => (session, Vec::new()),
        Err(error) => match Session::open_unchecked(&scenario) {
            Some(session) => {
                let is_impossible = error.cause == Some(Cause::ImpossibleState);
                let impossible_start = is_impossible.then(|| error.clone());
                (Session { impossible_start, ..session }, vec![error])
            }
            None => return Err(error),
        },
    };
    session.set_capacity(capacity);
    Ok(carry_out(text, &scenario, (session, problems), steps, &mut |_, _, _| {}))
}

/// Is called after each statement, with the number of its line.
pub(in crate::session) type Observer<'a> = &'a mut dyn FnMut(u32, &Statement, &Session);

/// Like [`open_within`], with an observer.
pub(crate) fn open_observed(
    text: &str,
    steps: Option<u64>,
    observe: Observer,
) -> Result<OpenedScenario, Diagnostic> {
    let scenario = parse(text).map_err(|mut errors| errors.remove(0))?;
    Ok(carry_out(text, &scenario, (Session::open(&scenario)?, Vec::new()), steps, observe))
}

fn carry_out(
    text: &str,
    scenario: &Scenario,
    (mut session, mut problems): (Session, Vec<Diagnostic>),
    steps: Option<u64>,
    observe: Observer,
) -> OpenedScenario {
    problems.extend(check_scenario(scenario, session.facts()));
    let by_line = |problem: &Diagnostic| u64::from(problem.line);
    sort_by_number(&mut problems, by_line);
    let misspelled: Vec<u32> = problems.iter().map(|problem| problem.line).collect();
    setup::set_up(scenario).for_each(|(line, statement)| observe(line, statement, &session));
    session.limit(steps);
    for (line, statement) in setup::after_setup(scenario) {
        // A misspelled `run until` is still carried out, so that a link to such a scenario opens at the same state as ever.
        let mut errors = session.perform_regardless(statement);
        errors.retain(|_| misspelled.binary_search(&line).is_err());
        problems.extend(errors.into_iter().map(|error| error.on_line(line)));
        observe(line, statement, &session);
        if session.is_spent() {
            break;
        }
    }
    let is_truncated = session.is_spent();
    session.limit(None);
    session.finish_recording();
    sort_by_number(&mut problems, by_line);
    let warnings =
        session.start_warning().into_iter().chain(session.command_warnings(text)).collect();
    OpenedScenario { session, problems, warnings, is_truncated }
}

impl Session {
    /// The warnings about the ambiguous commands in a text that is carried out on this session.
    pub(crate) fn command_warnings(&self, text: &str) -> Vec<Diagnostic> {
        unquoted::warnings(text, self.world().protocol().service().is_some())
    }
}
