//! Sessions whose nodes answer from a recording, and the making of such a recording.
//!
//! A node that finds no answer would stop with an error, and that would look like a bug in the recorded program. Each new step
//! is therefore tried on a copy of the world first, and rejected if the recording does not cover it.

use super::setup::after_setup;
use crate::catalog::own_node::NodeCode;
use crate::catalog::own_node::recording::{Recorder, Unanswered};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse;
use crate::scenario::section;
use crate::scenario::statement::Statement;
use crate::session::Session;
use quorarium_engine::protocol::code::{Code, Fault};
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use std::rc::Rc;

/// The limit on the run that is recorded, as [`Session::limit`] counts it. The tests of an exercise have the same limit.
const STEPS_MAX: u64 = 500_000;

/// The state of a session that was opened from a recording.
#[derive(Clone)]
pub(in crate::session) struct Replay {
    unanswered: Unanswered,
    /// True once the whole scenario has been played. From then on, the session only moves within its history.
    is_read_only: bool,
}

impl Replay {
    /// Starts to watch a session that has just been created. `line` is the line of its cluster.
    pub fn begin(unanswered: Unanswered, line: u32) -> Result<Replay, Diagnostic> {
        match unanswered.take() {
            Some(input) => Err(no_answer(0, &input).on_line(line)),
            None => Ok(Replay { unanswered, is_read_only: false }),
        }
    }
}

/// Plays a scenario on this code, and returns the scenario with a recording in place of the code. Lines that fail are skipped,
/// as they are in the lab.
pub fn record(text: &str, code: Rc<dyn Code>) -> Result<String, Diagnostic> {
    let failed = |fault: Fault| Diagnostic::at(0, fault.message);
    let scenario = parse(text).map_err(|mut errors| errors.remove(0))?;
    let recorder = Recorder::new(code);
    let code = NodeCode::new(recorder.clone()).map_err(failed)?;
    let mut session = Session::open_with(&scenario, &code)?;
    session.limit(Some(STEPS_MAX));
    for (_, statement) in after_setup(&scenario) {
        session.perform_regardless(statement);
    }
    for branch in session.branches() {
        session.context.history.switch(&branch.name, Some(0)).map_err(Diagnostic::impossible)?;
        for step in 0..=branch.last_step {
            session.seek(step);
            ask_about_disks(session.world());
            // Playback runs a copy of the world ahead, to choose its speed.
            session.telling_flights();
        }
    }
    match code.unrepeatable() {
        Some(fault) => Err(failed(fault)),
        None => Ok(section::join(section::split(text).0, &recorder.section())),
    }
}

/// Asks what drawing a world asks: how a node would start from its disk, and which variables a crashed node would have.
fn ask_about_disks(world: &World) {
    for node in world.cluster().nodes() {
        world.disk_view(node);
        if world.host(node).process.is_none() {
            world.variables(node);
        }
    }
}

fn no_answer(step: u64, input: &str) -> Diagnostic {
    let message = format!(
        "the recording has no answer for step {step}, which needs to know what happens when {input}. It covers only the run that it was made from: undo your changes to the scenario, or run `quorarium test` again"
    );
    Diagnostic::at(0, message)
}

impl Session {
    /// True if the nodes answer from a recording, so that no code runs.
    pub fn is_recording(&self) -> bool {
        self.replay.is_some()
    }

    /// Ends the history of a recording where it is now. Any other session stays as it is.
    pub(in crate::session) fn finish_recording(&mut self) {
        self.replay.iter_mut().for_each(|replay| replay.is_read_only = true);
    }

    fn is_read_only(&self) -> bool {
        self.replay.as_ref().is_some_and(|replay| replay.is_read_only)
    }

    /// Rejects a statement that could change a finished recording.
    pub(in crate::session) fn check_writable(
        &self,
        statement: &Statement,
    ) -> Result<(), Diagnostic> {
        match statement {
            Statement::Switch { .. } | Statement::Check(..) => Ok(()),
            _ if self.is_read_only() => Err(Diagnostic::impossible(
                "a recording is read-only, because its program is not running here",
            )),
            _ => Ok(()),
        }
    }

    /// True at the last step of a finished recording.
    pub(in crate::session) fn is_at_end_of_recording(&self) -> bool {
        self.is_read_only() && !self.context.history.is_in_the_past()
    }

    /// True if the next step may be taken.
    pub(in crate::session) fn may_step(&self) -> bool {
        !self.is_at_end_of_recording() && self.check_answered(None).is_ok()
    }

    /// Checks that the recording, if there is one, covers this action or else the next event.
    pub(in crate::session) fn check_answered(
        &self,
        action: Option<&Action>,
    ) -> Result<(), Diagnostic> {
        let is_new = action.is_some() || !self.context.history.is_in_the_past();
        let Some(Replay { unanswered, .. }) = self.replay.as_ref().filter(|_| is_new) else {
            return Ok(());
        };
        let mut world = self.world().clone();
        unanswered.take();
        match action {
            Some(action) => drop(world.perform(action, false)),
            None => drop(world.advance(false)),
        }
        let input = unanswered.take().or_else(|| {
            ask_about_disks(&world);
            unanswered.take()
        });
        input.map_or(Ok(()), |input| Err(no_answer(world.steps(), &input)))
    }
}
