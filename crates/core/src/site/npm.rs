//! The API for programs outside the page: plain functions that check their arguments and return values that JavaScript can
//! hold.
//!
//! The npm package (`crates/npm/`) wraps these functions in classes, and documents them for JavaScript.

pub mod lists;

use crate::session::lint::Warning;

use crate::link::TEXT_MAX;
use crate::picture::markup::stylesheet::{Theme, stylesheet};
use crate::picture::stills::still;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::CheckVerb;
use crate::scenario::presets;
use crate::scenario::statement::Statement;
use crate::scenario::vocabulary::Vocabulary;
use crate::scenario::word::did_you_mean;
use crate::session::Session;
use crate::session::opening::open::{self, OpenedScenario, STEPS_MAX};
use crate::session::reporting::json::{self, State, Step};
use crate::session::reporting::runner;
use serde::Serialize;
use serde_json::Value as Json;

/// The result of a call. A failed call changes nothing, except that a long-running statement keeps the events that ran
/// before the error.
pub type ApiResult<T> = Result<T, Diagnostic>;

/// The text, if it is short enough to be opened here.
fn measured(text: &str) -> ApiResult<&str> {
    match text.len() > TEXT_MAX {
        true => Err(too_long()),
        false => Ok(text),
    }
}

/// The error for a text that exceeds the size limit.
pub fn too_long() -> Diagnostic {
    Diagnostic::at(0, format!("the text is too long: the limit is {TEXT_MAX} bytes"))
}

/// Runs a scenario as far as possible, and lists the errors that occurred.
pub fn open(text: &str) -> ApiResult<OpenedScenario> {
    open::open_within(measured(text)?, Some(STEPS_MAX))
}

/// Like [`open()`], for a built-in scenario such as `raft/figure-8`.
pub fn named(name: &str) -> ApiResult<OpenedScenario> {
    let found = measured(name)?
        .split_once('/')
        .and_then(|(protocol, name)| presets::named(&protocol.to_ascii_lowercase(), name));
    match found {
        Some(preset) => open(preset.text),
        None => {
            let names = presets::PRESETS.iter().chain(presets::LECTURES);
            let names = names.map(|it| format!("{}/{}", it.protocol, it.name));
            let meant = did_you_mean(name, names);
            Err(Diagnostic::at(0, format!("unknown scenario \"{name}\"{meant}")))
        }
    }
}

/// Takes one step and describes it. Returns `None` if no event is scheduled.
pub fn step(session: &mut Session) -> Option<Step> {
    session.step_traced().map(|line| json::step(session, &line))
}

/// Goes back one step. Returns false at the start.
pub fn back(session: &mut Session) -> bool {
    let before = session.position().checked_sub(1);
    before.inspect(|step| session.seek(*step)).is_some()
}

/// Goes to a step of the current branch.
pub fn seek(session: &mut Session, step: u64) -> ApiResult<()> {
    session.seek(check_step(session, step)?);
    Ok(())
}

/// The step, if the current branch has it.
fn check_step(session: &Session, step: u64) -> ApiResult<u64> {
    match session.last_step() {
        last if step > last => {
            Err(Diagnostic::at(0, format!("there is no step {step}: the run ends at step {last}")))
        }
        _ => Ok(step),
    }
}

/// Performs one statement.
pub fn perform(session: &mut Session, statement: &str) -> ApiResult<()> {
    let statements = session.read_line(measured(statement)?)?;
    if let Some(ambiguous) = session.command_warnings(statement).pop() {
        return Err(ambiguous.on_line(0));
    }
    session.check_meaning(&statements)?;

    session.limit(Some(STEPS_MAX));
    let outcome = statements.iter().try_for_each(|statement| session.perform(statement));
    session.limit(None);
    outcome
}

/// The result of a condition, with the actual values that it read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    /// True if it holds.
    pub holds: bool,
    /// The values that the condition read, as text. It is empty if there are none.
    pub because: String,
}

/// Checks a condition against the present state.
pub fn check(session: &Session, condition: &str) -> ApiResult<Check> {
    let condition: Condition = measured(condition)?.parse()?;
    let checked = Vocabulary::new(session.facts(), None).check(&condition);
    checked.map_err(|error| Diagnostic { column: 0, ..error })?;
    session.check_meaning(&[Statement::Check(CheckVerb::Expect, condition.clone())])?;

    let holds = condition.holds(session.facts()).map_err(|message| Diagnostic::at(0, message))?;
    Ok(Check { holds, because: condition.explain(session.facts()) })
}

/// Describes the steps `from..=to` of the current branch.
pub fn tell(session: &Session, from: u64, to: u64) -> ApiResult<Vec<Step>> {
    let (from, to) = range(session, from, to)?;
    Ok(session.tell(from, to).iter().map(|line| json::step(session, line)).collect())
}

/// The two steps, if the current branch has them and they are in order.
fn range(session: &Session, from: u64, to: u64) -> ApiResult<(u64, u64)> {
    if from > to {
        return Err(Diagnostic::at(0, format!("invalid range: step {from} is after step {to}")));
    }
    Ok((from, check_step(session, to)?))
}

/// The state at the present step.
pub fn state(session: &Session) -> State {
    rounded(json::state(session))
}

/// Rounds the integers that JavaScript cannot represent exactly, so that the state survives a round trip through JSON.
fn rounded(mut state: State) -> State {
    let fields = state.in_flight.iter_mut().map(|message| &mut message.fields);
    fields.chain([&mut state.nodes]).flat_map(|table| table.values_mut()).for_each(round);
    state
}

/// Rounds each integer that JavaScript cannot represent exactly.
fn round(value: &mut Json) {
    const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;
    match value {
        Json::Array(items) => items.iter_mut().for_each(round),
        Json::Object(table) => table.values_mut().for_each(round),
        Json::Number(number) => match number.as_i64() {
            Some(whole) if whole.unsigned_abs() > MAX_SAFE_INTEGER => {
                *value = Json::from(whole as f64)
            }
            _ => {}
        },
        _ => {}
    }
}

/// The forms of a still.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Still {
    /// An SVG picture that needs no style sheet.
    Svg,
    /// Plain text.
    Text,
}

/// Renders a still of a step, which defaults to the current one.
pub fn still(session: &mut Session, form: Still, step: Option<u64>) -> ApiResult<String> {
    let draw = |session: &Session| match form {
        Still::Svg => still::picture(session, still::WIDTH, &stylesheet(Theme::Light)),
        Still::Text => still::text(session),
    };
    match step {
        None => Ok(draw(session)),
        Some(step) => {
            let step = check_step(session, step)?;
            Ok(session.at_step(step, draw))
        }
    }
}

/// The outcome of a whole scenario, as `run --json` reports it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// 0 if every expectation held; 1 if one failed, an action was impossible or an invariant was violated; 2 if the text
    /// is invalid.
    pub code: u8,
    /// The errors, one per line. It is empty if the code is 0.
    pub complaint: String,
    /// The steps up to the end of the run.
    pub steps: Vec<Step>,
    /// The final state, or `None` if the text is invalid from the start.
    pub end: Option<State>,
    /// Advice about the text.
    pub warnings: Vec<Warning>,
}

/// Runs a scenario with its expectations.
pub fn run(text: &str) -> ApiResult<Verdict> {
    let outcome = runner::run_within(measured(text)?, "scenario", STEPS_MAX);
    let runner::Outcome { code, complaint, steps, end, warnings } = outcome;
    let warnings = warnings.iter().map(Warning::from).collect();
    Ok(Verdict { code, complaint, steps, end: end.map(|state| rounded(*state)), warnings })
}
