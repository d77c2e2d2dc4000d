//! The calls for programs outside the page: plain functions, checked arguments, and values that JavaScript can hold.
//!
//! The npm package (`src/npm/`) puts classes above these functions and documents each for JavaScript.

pub mod lists;

use crate::link::TEXT_MAX;
use crate::presets;
use crate::render::still;
use crate::render::stylesheet::{Theme, stylesheet};
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::vocabulary::Vocabulary;
use crate::scenario::word::did_you_mean;
use crate::session::json::{self, State, Step};
use crate::session::open::{self, OpenedScenario, STEPS_MAX};
use crate::session::{Session, runner};
use serde::Serialize;
use serde_json::Value as Json;

/// The result of a call, or its error. Nothing has happened then, except with a statement that goes on for long, of which
/// the events before the error have happened.
pub type ApiResult<T> = Result<T, Diagnostic>;

/// The text, if it is short enough to be opened here.
fn measured(text: &str) -> ApiResult<&str> {
    match text.len() > TEXT_MAX {
        true => Err(too_long()),
        false => Ok(text),
    }
}

/// The error about a longer one.
pub fn too_long() -> Diagnostic {
    Diagnostic::at(0, format!("the text is too long: the limit is {TEXT_MAX} bytes"))
}

/// Carries a scenario out as far as it can be; the errors on the way are listed.
pub fn open(text: &str) -> ApiResult<OpenedScenario> {
    open::open_within(measured(text)?, Some(STEPS_MAX))
}

/// The same with a named scenario, such as `raft/figure-8`.
pub fn named(name: &str) -> ApiResult<OpenedScenario> {
    let found = measured(name)?
        .split_once('/')
        .and_then(|(protocol, name)| presets::named(&protocol.to_ascii_lowercase(), name));
    match found {
        Some(preset) => open(preset.text),
        None => {
            let names = presets::PRESETS.iter().map(|it| format!("{}/{}", it.protocol, it.name));
            let meant = did_you_mean(name, names);
            Err(Diagnostic::at(0, format!("unknown scenario \"{name}\"{meant}")))
        }
    }
}

/// One step forward, in words; none if nothing is left to happen by itself.
pub fn step(session: &mut Session) -> Option<Step> {
    session.step_traced().map(|line| json::step(session, &line))
}

/// One step back. False at the start.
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

/// Carries out one statement.
pub fn perform(session: &mut Session, statement: &str) -> ApiResult<()> {
    let statements = session.read_line(measured(statement)?)?;
    session.limit(Some(STEPS_MAX));
    let outcome = statements.iter().try_for_each(|statement| session.perform(statement));
    session.limit(None);
    outcome
}

/// The answer to a condition, with the actual values in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    /// True if it holds.
    pub holds: bool,
    /// The values that it asks for, in words; empty if there are none.
    pub because: String,
}

/// Checks a condition against the present state.
pub fn check(session: &Session, condition: &str) -> ApiResult<Check> {
    let condition: Condition = measured(condition)?.parse()?;
    let checked = Vocabulary::new(session.facts(), None).check(&condition);
    let holds = checked
        .and_then(|()| condition.holds(session.facts()))
        .map_err(|message| Diagnostic::at(0, message))?;
    Ok(Check { holds, because: condition.explain(session.facts()) })
}

/// The steps `from..=to` of the current branch in words.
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

/// A state with no whole number beyond those that JavaScript tells apart: it reads the same from JSON.
fn rounded(mut state: State) -> State {
    let fields = state.in_flight.iter_mut().map(|message| &mut message.fields);
    fields.chain([&mut state.nodes]).flat_map(|table| table.values_mut()).for_each(round);
    state
}

fn round(value: &mut Json) {
    const SAFE: u64 = (1 << 53) - 1;
    match value {
        Json::Array(items) => items.iter_mut().for_each(round),
        Json::Object(table) => table.values_mut().for_each(round),
        Json::Number(number) => match number.as_i64() {
            Some(whole) if whole.unsigned_abs() > SAFE => *value = Json::from(whole as f64),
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

/// A still of a step; without one, of the present step.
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

/// The outcome of a whole scenario, as the command line's `run --json` has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// 0: every expectation held. 1: one did not, a move was impossible, or an invariant broke. 2: the text is wrong.
    pub code: u8,
    /// The errors, one a line; empty if the code is 0.
    pub complaint: String,
    /// The steps up to the end of the run.
    pub steps: Vec<Step>,
    /// The state there; none if the text is wrong from the start.
    pub end: Option<State>,
}

/// Runs a scenario with its expectations.
pub fn run(text: &str) -> ApiResult<Verdict> {
    let outcome = runner::run_within(measured(text)?, "scenario", STEPS_MAX);
    let runner::Outcome { code, complaint, steps, end } = outcome;
    Ok(Verdict { code, complaint, steps, end: end.map(|state| rounded(*state)) })
}
