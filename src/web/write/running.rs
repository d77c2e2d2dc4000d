//! Runs code in the lab, and keeps the editor's marks on the lines of the lab's current step.

use super::address::Shared;
use super::desk::{Desk, GuestKind};
use super::lines;
use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use crate::web::widgets::editor::{Annotated, GoTo, Mark, MarkKind, Problem};
use quorarium_core::catalog::own_node::{NodeCode, Ran, fault_of};
use quorarium_core::picture::parts::target::Target;
use quorarium_core::tools::exercise::failed::Failed;
use quorarium_core::tools::exercise::script::{self, Ending};
use quorarium_engine::protocol::code::Fault;
use quorarium_engine::sim::swarm::LINEARIZABILITY;
use quorarium_engine::translation::tr;
use std::rc::Rc;
use yew::AttrValue;

/// The run that was last opened in the lab.
pub struct Opened {
    pub code: Rc<str>,
    pub schedule: String,
    pub last_step: u64,
}

/// The step, its fingerprint and the selected message.
type Position = (u64, u64, Option<u64>);

#[derive(Default)]
pub struct Runs {
    /// This is `None` while the lab is waiting for a click, and shows nothing.
    pub opened: Option<Opened>,
    /// The schedule and the step of a link whose code has not run yet.
    pub linked: Option<(String, Option<u64>)>,
    /// All branches of the run before a reload, as long as they wait for their code.
    pub earlier: Option<String>,
    /// The failure that the page opened with, and its code.
    pub first_failure: Option<(Rc<str>, Failed)>,
    /// What the run has shown, if the lab does not say it.
    pub outcome: String,
    /// True if the run fails a test. It may do so although every invariant holds.
    pub has_failed: bool,
    pub marks: Annotated<Mark>,
    /// The error that stopped a node in the current step.
    pub fault: Annotated<Problem>,
    pub reveal: Option<GoTo>,
    /// True if the next marks must not scroll the editor, because the learner did not ask for this run.
    pub keeps_editor_still: bool,
    marked: Option<Position>,
    requests: u32,
}

impl Runs {
    /// A new request to go to a line.
    pub fn request(&mut self, line: u32) -> GoTo {
        self.requests = self.requests.wrapping_add(1);
        GoTo { line, serial: self.requests }
    }

    pub(crate) fn reveal_again(&mut self) {
        self.marked = None;
    }

    /// The schedule of the lab's current branch. An unchanged run keeps its own text, which also has its expectations.
    pub fn schedule(&self, state: &mut LabState) -> Option<String> {
        let (opened, last) = (self.opened.as_ref()?, state.run.shown.last_step);
        let session = state.run.session_mut();
        let is_unchanged = session.branches().len() == 1 && opened.last_step == last;
        Some(match is_unchanged {
            true => opened.schedule.clone(),
            false => session.at_step(last, |session| session.to_scenario_without_code()),
        })
    }

    /// Marks the lines of the current step, or the line that sent the message that has just been selected.
    pub fn follow(&mut self, state: &LabState) {
        let Some(opened) = &self.opened else { return };
        let (session, step) = (state.run.session(), state.run.step());
        let message = match state.view_options.selected {
            Some(Target::Message(number)) => Some(number),
            _ => None,
        };
        // Marks that jump several times a second cannot be read.
        if state.playback.is_playing {
            self.marks.items.clear();
            self.fault.items.clear();
            return self.reveal_again();
        }
        let position = (step, state.run.shown.fingerprint, message);
        let before = self.marked.replace(position);
        if before == Some(position) {
            return;
        }
        let selected = message.filter(|_| before.is_none_or(|before| before.2 != message));
        let (items, line) = match selected.and_then(|number| lines::sender(session, number)) {
            Some(sender) => {
                let label =
                    tr!("Sent this {kind} in step {step}", kind = sender.kind, step = sender.step);
                let first = sender.lines.first().copied();
                (call_marks(&sender.lines, first, &label), first)
            }
            None => {
                let mut ran = state
                    .run
                    .shown
                    .line()
                    .map(|it| Ran::of(&it.event.citations))
                    .unwrap_or_default();
                if step == 0 {
                    ran.fault = fault_of(session.world()).and_then(|fault| fault.line);
                }
                (step_marks(&ran, step, &opened.code), lines::focus(&ran).map(|(first, _)| first))
            }
        };
        let is_marked =
            |line| items.iter().any(|it| it.kind == MarkKind::Fault && Some(it.first) == line);
        let fault = fault_of(session.world()).filter(|fault| is_marked(fault.line));
        let text = AttrValue::from(opened.code.clone());
        self.fault = Annotated { text: text.clone(), items: fault.iter().map(problem).collect() };
        self.marks = Annotated { text, items };
        let is_still = std::mem::take(&mut self.keeps_editor_still);
        self.reveal = line.filter(|_| !is_still).map(|line| self.request(line)).or(self.reveal);
    }
}

/// A fault without a line, such as a missing handler, is shown on the first line.
fn problem(fault: &Fault) -> Problem {
    Problem {
        line: fault.line.unwrap_or(1),
        column: 0,
        message: fault.message.clone(),
        is_error: true,
    }
}

fn call_marks(lines: &[u32], labeled: Option<u32>, label: &str) -> Vec<Mark> {
    let mark = |line: &u32| {
        let label = if labeled == Some(*line) { label.to_string() } else { String::new() };
        Mark { first: *line, last: *line, kind: MarkKind::Call, label }
    };
    lines.iter().map(mark).collect()
}

fn step_marks(ran: &Ran, step: u64, source: &str) -> Vec<Mark> {
    let (label, called) = (tr!("Called node in step {step}", step), lines::called(ran));
    let mut marks = call_marks(&called, lines::focus(ran).map(|(first, _)| first), &label);
    let handler = |(first, last), label| Mark { first, last, kind: MarkKind::Handler, label };
    let label = if called.is_empty() { tr!("Ran in step {step}", step) } else { String::new() };
    marks.extend(ran.handler.map(|lines| handler(lines, label)));
    // The conditions that decided the step call nothing, so the whole function around the calls is marked faintly.
    let around = lines::focus(ran).and_then(|(first, _)| lines::function_around(source, first));
    marks.extend(around.filter(|it| Some(*it) != ran.handler).map(|it| handler(it, String::new())));
    marks.extend(ran.fault.map(|line| {
        let label = tr!("Error in step {step}", step);
        Mark { first: line, last: line, kind: MarkKind::Fault, label }
    }));
    marks
}

impl Desk {
    /// Compiles code for this exercise, or marks the error in the editor.
    pub fn compile(&mut self, source: &Rc<str>) -> Option<NodeCode> {
        self.draft.retry();
        let compiled = NodeCode::compile(source)
            .and_then(|code| code.protocol(&self.exercise.plan.search.protocol).map(|_| code));
        let items = compiled.as_ref().err().into_iter().map(problem).collect();
        self.problems = Annotated { text: source.clone().into(), items };
        compiled.ok()
    }

    /// Compiles the code in the editor because the learner has asked to run it, and goes to its error if it has one.
    pub(crate) fn compile_shown(&mut self) -> Option<NodeCode> {
        self.is_trusted = true;
        let code = self.compile(&self.code());
        if let Some(line) = self.problem().map(|problem| problem.line) {
            self.go_to(line);
        }
        code
    }

    /// Plays a schedule, and shows it in the lab at its end or at its failure. If it cannot start, the last run stays.
    pub fn open(
        &mut self,
        state: &mut LabState,
        code: &NodeCode,
        schedule: &str,
    ) -> Option<Ending> {
        let played = match script::play(schedule, code) {
            Ok(played) => played,
            Err(error) => {
                state.not_opened(tr!("Couldn't play this run: {why}", why = error.sentence()));
                return None;
            }
        };
        let (code, last_step) =
            (code.source().unwrap_or_default().into(), played.session.last_step());
        self.runs.opened = Some(Opened { code, schedule: schedule.to_string(), last_step });
        // The lab announces a violated invariant itself, but does not check the clients' history.
        self.runs.outcome = match &played.ending {
            Ending::Violated(failed) if failed.property == LINEARIZABILITY => {
                tr!(
                    "This run is not linearizable: {why}.",
                    why = failed.sentence.trim_end_matches('.')
                )
            }
            _ => String::new(),
        };
        self.runs.has_failed = !matches!(played.ending, Ending::Passed);
        self.runs.reveal_again();
        state.open_run(played.session);
        Some(played.ending)
    }

    /// Opens the run that the exercise begins with: a link's schedule, or else the failing run, or else a new cluster.
    fn open_first(&mut self, state: &mut LabState, code: &NodeCode) {
        let exercise = self.exercise.clone();
        let own = if exercise.failing.is_empty() { &exercise.run } else { &exercise.failing };
        let is_for_link =
            self.guest().is_some() || self.guests.iter().all(|it| it.kind != GuestKind::Link);
        let (schedule, step) = self.runs.linked.take_if(|_| is_for_link).unwrap_or_default();
        let linked = (!schedule.is_empty()).then(|| self.open(state, code, &schedule)).flatten();
        let notice = state.sharing.notice.clone();
        let Some(ending) = linked.or_else(|| self.open(state, code, own)) else { return };
        state.notify(notice);
        let source = code.source().unwrap_or_default();
        self.runs.first_failure = ending.failed().map(|failed| (source.into(), failed));
        step.into_iter().for_each(|step| state.apply(UiAction::Seek(step)));
        self.reopen_earlier(state, code);
    }

    /// Opens the first run without a click, if it is one of a built-in starter.
    pub(crate) fn open_unasked(&mut self, state: &mut LabState) {
        let exercise = self.exercise.clone();
        let has_run = !exercise.failing.is_empty() || self.runs.linked.is_some();
        let is_relevant = has_run || **self.draft.text() == exercise.starter;
        let is_free = self.runs.opened.is_none() && self.guest().is_none();
        if self.is_trusted
            && is_free
            && is_relevant
            && let Ok(code) = NodeCode::compile(&exercise.starter)
        {
            self.open_first(state, &code);
        }
    }

    /// Takes what a link holds. Its code is only shown, until the learner clicks.
    pub(crate) fn take_shared(&mut self, Shared { schedule, code }: Shared, step: Option<u64>) {
        self.runs.linked = Some((schedule, step));
        self.runs.earlier = None;
        if let Some(code) = code {
            (self.runs.opened, self.runs.first_failure) = (None, None);
            (self.runs.marks, self.screen.is_task_expanded) = (Annotated::default(), false);
            self.show_guest(GuestKind::Link, code.into());
        }
    }

    pub fn start(&mut self, state: &mut LabState) {
        if let Some(code) = self.compile_shown() {
            self.open_first(state, &code);
            self.screen.show_lab();
            self.screen.focus = Some(".transport .play");
        }
    }

    pub fn run(&mut self, state: &mut LabState) {
        if self.runs.linked.is_some() && self.guest().is_some_and(|it| it.kind == GuestKind::Link) {
            return self.start(state);
        }
        let (Some(code), exercise) = (self.compile_shown(), self.exercise.clone()) else { return };
        let Some(ending) = self.open(state, &code, &exercise.run) else { return };
        self.screen.show_lab();
        if matches!(ending, Ending::Passed) {
            state.apply(UiAction::Seek(0));
            state.apply(UiAction::TogglePlay);
        }
    }

    pub fn replay(&mut self, state: &mut LabState) {
        let (Some(schedule), Some(code)) = (self.runs.schedule(state), self.compile_shown()) else {
            return;
        };
        let Some(ending) = self.open(state, &code, &schedule) else { return };
        self.runs.has_failed &= !matches!(ending, Ending::Impossible(_));
        self.runs.outcome = match ending {
            Ending::Passed | Ending::Impossible(_)
                if self.has_code_passed() || self.testing.is_running() =>
            {
                tr!("This is the same schedule on the new code, as far as it still applies.")
                    .to_string()
            }
            Ending::Passed => {
                tr!("Nothing goes wrong in this run. Press Test to try other schedules.")
                    .to_string()
            }
            Ending::Violated(failed) | Ending::Unmet(failed) => {
                tr!("This code fails in the same schedule: {why}", why = failed.sentence)
            }
            Ending::Impossible(failed) => tr!(
                "This code behaves differently, so the schedule cannot continue after step {step}. Press Test to try other schedules.",
                step = failed.steps
            ),
        };
    }

    /// Goes to a step and to its lines in the editor.
    pub(crate) fn show_lines(&mut self, state: &mut LabState, step: u64) {
        state.apply(UiAction::Seek(step));
        self.runs.reveal_again();
        let line = lines::focus(&lines::ran_in(state.run.session(), step));
        match line.filter(|_| !self.is_lab_outdated()) {
            Some((first, _)) => self.go_to(first),
            // The lines may have moved, and the editor knows where to.
            None => (self.screen.shows_lab, self.screen.focus) = (false, Some(self.editor())),
        }
    }

    /// True if the lab runs other code than the editor shows.
    pub(crate) fn is_lab_outdated(&self) -> bool {
        self.runs.opened.as_ref().is_some_and(|opened| opened.code != self.code())
    }
}
