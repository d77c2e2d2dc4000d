//! A session as a class.

use crate::values::{JsResult, result_to_js, step, step_or, still_step, text, to_js, to_js_error};
use quorarium_core::session::lint;
use quorarium_core::session::opening::open::OpenedScenario;
use quorarium_core::site::npm::{self, ApiResult, Still, lists};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// A run of one cluster: its recorded steps, the current step, and the branches created by acting at an earlier step. A
/// session lives in WebAssembly memory. It advances only when you call a method, and the same calls produce the same
/// run on every machine.
///
/// Times are in simulated microseconds. Steps are numbered from 1, and step 0 is the initial state. Every return value
/// is a copy. After `free()`, every call throws an `Error`.
#[wasm_bindgen]
pub struct Session {
    session: quorarium_core::session::Session,
    problems: Vec<lists::Problem>,
    warnings: Vec<lint::Warning>,
}

impl Session {
    fn of(reading: ApiResult<OpenedScenario>) -> JsResult<Session> {
        let OpenedScenario { session, problems, warnings, .. } = reading.map_err(to_js_error)?;
        let problems = problems.into_iter().map(lists::Problem::from).collect();
        Ok(Session {
            session,
            problems,
            warnings: warnings.iter().map(lint::Warning::from).collect(),
        })
    }
}

#[wasm_bindgen]
impl Session {
    /// Opens a scenario and runs it to the end, up to a limit of 200,000 steps. Any lines that fail are listed in
    /// `problems`. The single line `cluster raft 5` is a valid scenario, which gives a new cluster at step 0.
    ///
    /// @throws {QuorariumError} `text`, with `line` and `column`, if the scenario cannot be parsed or its setup is
    /// invalid; `text` if the argument is not a string or is longer than 1,000,000 bytes.
    pub fn open(
        #[wasm_bindgen(js_name = text, unchecked_param_type = "string")] scenario: &JsValue,
    ) -> JsResult<Session> {
        Session::of(npm::open(&text(scenario, "a scenario")?))
    }

    /// Opens a built-in scenario by name, such as `raft/figure-8`, and runs it to the end. `scenarios()` lists the
    /// names.
    ///
    /// @throws {QuorariumError} `text` if there is no scenario with this name.
    pub fn named(
        #[wasm_bindgen(unchecked_param_type = "string")] name: &JsValue,
    ) -> JsResult<Session> {
        Session::of(npm::named(&text(name, "the name of a scenario")?))
    }

    /// The errors that occurred when the scenario was opened, in line order: impossible actions and failed
    /// expectations.
    #[wasm_bindgen(getter, unchecked_return_type = "Problem[]")]
    pub fn problems(&self) -> JsResult<JsValue> {
        to_js(&self.problems)
    }

    /// The warnings about an impossible starting state, and about ambiguous commands such as `request x+=1`. The session
    /// plays such a scenario as it is written, whereas `run` rejects it.
    #[wasm_bindgen(getter, unchecked_return_type = "Warning[]")]
    pub fn warnings(&self) -> JsResult<JsValue> {
        to_js(&self.warnings)
    }

    /// The protocol's name in scenarios, such as `multi-paxos`.
    #[wasm_bindgen(getter)]
    pub fn protocol(&self) -> String {
        self.session.protocol().to_string()
    }

    /// The most recent `title` at the current step, or the protocol's display name if there is none.
    #[wasm_bindgen(getter)]
    pub fn title(&self) -> String {
        self.session.heading().unwrap_or(self.session.protocol_title()).to_string()
    }

    /// The most recent `note` at the current step, or `undefined` if there is none.
    #[wasm_bindgen(getter)]
    pub fn caption(&self) -> Option<String> {
        self.session.caption().map(str::to_string)
    }

    /// The current step.
    #[wasm_bindgen(getter)]
    pub fn position(&self) -> f64 {
        self.session.position() as f64
    }

    /// The last recorded step of the current branch.
    #[wasm_bindgen(getter, js_name = lastStep)]
    pub fn last_step(&self) -> f64 {
        self.session.last_step() as f64
    }

    /// The current time, in simulated microseconds.
    #[wasm_bindgen(getter)]
    pub fn now(&self) -> f64 {
        self.session.now().0 as f64
    }

    /// The time of the next step, in simulated microseconds, or `undefined` if no more events are scheduled.
    #[wasm_bindgen(getter, js_name = nextDue)]
    pub fn next_due(&self) -> Option<f64> {
        self.session.next_due().map(|due| due.0 as f64)
    }

    /// A hash of the current state, as 16 hexadecimal digits. Two sessions with the same fingerprint are in the same
    /// state.
    #[wasm_bindgen(getter)]
    pub fn fingerprint(&self) -> String {
        format!("{:016x}", self.session.fingerprint())
    }

    /// Goes one step forward, replaying the next recorded step if there is one. Returns the step, or `null` if no more
    /// events are scheduled.
    ///
    /// Does not throw.
    #[wasm_bindgen(unchecked_return_type = "Step | null")]
    pub fn step(&mut self) -> JsResult<JsValue> {
        to_js(&npm::step(&mut self.session))
    }

    /// Goes one step back. Returns `false` if the session is already at step 0.
    ///
    /// Does not throw.
    pub fn back(&mut self) -> bool {
        npm::back(&mut self.session)
    }

    /// Jumps to a step of the current branch, from 0 to `lastStep`.
    ///
    /// @throws {QuorariumError} `text` if the branch has no such step.
    pub fn seek(
        &mut self,
        #[wasm_bindgen(js_name = step, unchecked_param_type = "number")] to: &JsValue,
    ) -> JsResult<()> {
        npm::seek(&mut self.session, step(to)?).map_err(to_js_error)
    }

    /// Runs one statement of the scenario language, such as `crash A`, `cut A-B`, `request x=1`, `run 2s`,
    /// `expect leader = A` or `switch main`. Acting at an earlier step creates a new branch and keeps the old one.
    ///
    /// @throws {QuorariumError} `text`, with `column`, if the statement cannot be parsed, names something that does not
    /// exist, is an ambiguous command or can never fail; `move` if the action is impossible in the current state, if `run until` times out, or if the
    /// statement takes more than 200,000 steps; `expectation` if an `expect`, `always` or `never` fails. After an error
    /// the session is unchanged, except that `run`, `step`, `settle` and `… all` keep the events that happened before
    /// the error.
    pub fn perform(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "string")] statement: &JsValue,
    ) -> JsResult<()> {
        let statement = text(statement, "a statement")?;
        npm::perform(&mut self.session, &statement).map_err(to_js_error)
    }

    /// Returns the state at the current step: nodes, messages in flight, cut links and clients. `quorarium run --json`
    /// prints the same state on its last line.
    ///
    /// Does not throw.
    #[wasm_bindgen(unchecked_return_type = "State")]
    pub fn state(&self) -> JsResult<JsValue> {
        to_js(&npm::state(&self.session))
    }

    /// Explains steps `from` to `to` (inclusive) of the current branch: what happened, why, and which rule of which
    /// paper applied. The explanations are generated by replaying the steps, so request only a few at a time.
    ///
    /// @throws {QuorariumError} `text` if `from` is greater than `to`, or if the branch has no step `to`.
    #[wasm_bindgen(unchecked_return_type = "Step[]")]
    pub fn tell(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] from: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] to: &JsValue,
    ) -> JsResult<JsValue> {
        result_to_js(npm::tell(&self.session, step(from)?, step(to)?))
    }

    /// Returns steps `from` to `to` (inclusive) of the current branch without explanations, for drawing a timeline. By
    /// default, it returns all steps.
    ///
    /// @throws {QuorariumError} `text` if `from` is greater than `to`, or if the branch has no step `to`.
    #[wasm_bindgen(unchecked_return_type = "TimelineEvent[]")]
    pub fn events(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] from: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] to: &JsValue,
    ) -> JsResult<JsValue> {
        let (from, to) = (step_or(from, 0)?, step_or(to, self.session.last_step())?);
        result_to_js(lists::events(&self.session, from, to))
    }

    /// Returns all branches of the run, starting with the original branch.
    ///
    /// Does not throw.
    #[wasm_bindgen(unchecked_return_type = "Branch[]")]
    pub fn branches(&self) -> JsResult<JsValue> {
        to_js(&lists::branches(&self.session))
    }

    /// Returns the protocol's invariants, and whether each has been violated up to the current step.
    ///
    /// Does not throw.
    #[wasm_bindgen(unchecked_return_type = "Invariant[]")]
    pub fn invariants(&self) -> JsResult<JsValue> {
        to_js(&lists::invariants(&self.session))
    }

    /// Returns the protocol's rules in the order of the paper, and whether each is turned on.
    ///
    /// Does not throw.
    #[wasm_bindgen(unchecked_return_type = "Rule[]")]
    pub fn rules(&self) -> JsResult<JsValue> {
        to_js(&lists::rules(&self.session))
    }

    /// Returns the network and protocol options with their current values.
    ///
    /// Does not throw.
    #[wasm_bindgen(unchecked_return_type = "Choice[]")]
    pub fn options(&self) -> JsResult<JsValue> {
        to_js(&lists::options(&self.session))
    }

    /// Checks a condition against the current state, such as `leader = A` or `count(role = leader) <= 1`.
    ///
    /// @throws {QuorariumError} `text` if the condition cannot be parsed (with `column`) or refers to something that
    /// does not exist.
    #[wasm_bindgen(unchecked_return_type = "Check")]
    pub fn check(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] condition: &JsValue,
    ) -> JsResult<JsValue> {
        result_to_js(npm::check(&self.session, &text(condition, "a condition")?))
    }

    /// Exports the run up to the current step as a scenario. Replaying it produces the same fingerprint. Later steps
    /// are left out.
    ///
    /// Does not throw.
    pub fn scenario(&self) -> String {
        self.session.to_scenario()
    }

    /// Exports the whole run as a scenario that replays every branch to its end and then returns to the current branch
    /// and step.
    ///
    /// Does not throw.
    #[wasm_bindgen(js_name = wholeScenario)]
    pub fn whole_scenario(&self) -> String {
        self.session.to_whole_scenario()
    }

    /// Renders a step and its explanation as a self-contained SVG image. Defaults to the current step.
    ///
    /// @throws {QuorariumError} `text` if the branch has no such step.
    pub fn svg(
        &mut self,
        #[wasm_bindgen(unchecked_optional_param_type = "StillOptions")] options: JsValue,
    ) -> JsResult<String> {
        self.still(Still::Svg, options)
    }

    /// Renders a step as plain text: the nodes and their logs, messages in flight, cut links, and what happened.
    /// Defaults to the current step.
    ///
    /// @throws {QuorariumError} `text` if the branch has no such step.
    pub fn text(
        &mut self,
        #[wasm_bindgen(unchecked_optional_param_type = "StillOptions")] options: JsValue,
    ) -> JsResult<String> {
        self.still(Still::Text, options)
    }
}

impl Session {
    fn still(&mut self, form: Still, options: JsValue) -> JsResult<String> {
        npm::still(&mut self.session, form, still_step(options)?).map_err(to_js_error)
    }
}
