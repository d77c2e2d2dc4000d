//! How time passes in a single cluster: its event loop, and `settle`.

use super::budget::weight;
use super::capacity::COMMAND_COST;
use super::checks::actual_values;
use super::wait::EventLoop;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::{Cause, Diagnostic};
use crate::scenario::evaluate::Facts;
use crate::session::Session;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::history::History;

/// The time limit of a `run until` that does not state one.
pub const UNTIL_AT_MOST: Micros = Micros::from_millis(10_000);

/// The maximum number of deliveries in one `settle`.
pub const SETTLE_AT_MOST: u32 = 10_000;

impl EventLoop for Session {
    fn next_due(&self) -> Option<Micros> {
        self.next_due()
    }

    fn facts(&self) -> &dyn Facts {
        self.facts()
    }

    /// In the recorded past, this replays the next recorded step.
    fn advance(&mut self) -> Result<bool, Diagnostic> {
        if !self.context.history.is_in_the_past() {
            self.check_room()?;
        }
        self.spend_on_event()?;
        self.check_answered(None)?;
        let sent = self.world().load().sent;
        let Some(event) = self.step_with(History::step) else { return Ok(false) };
        self.after_event(&event)?;
        // One event of a load can send thousands of commands.
        self.spend((self.world().load().sent - sent) * COMMAND_COST).map(|()| true)
    }

    fn wait_until(&mut self, end: Micros) -> Result<(), Diagnostic> {
        // In the recorded past the clock stays at a recorded step, because waiting would open a branch.
        if self.position() == self.last_step() { self.act(Action::Wait(end)) } else { Ok(()) }
    }

    fn spend_on_condition(&mut self, condition: &Condition) -> Result<(), Diagnostic> {
        self.spend(weight(condition))
    }

    fn out_of_events(&self, done: u32, count: u32) -> Diagnostic {
        let after =
            if done > 0 { format!(" after {done} of {count} steps") } else { String::new() };
        Diagnostic::impossible(format!("no more events are scheduled{after}"))
    }

    fn time_out(
        &mut self,
        condition: &Condition,
        limit: Micros,
        _: Micros,
    ) -> Result<(), Diagnostic> {
        let why = match self.next_due() {
            Some(_) => format!("still false after {limit}"),
            None => "still false, and no more events are scheduled".to_string(),
        };
        let actual = actual_values(condition, self.facts());
        let error = Diagnostic::impossible(format!("run until {condition}: {why}{actual}"));
        Err(error.caused_by(Cause::FalseCondition))
    }
}

impl Session {
    /// Delivers messages and completes disk writes until none are left.
    pub(in crate::session) fn settle(&mut self) -> Result<(), Diagnostic> {
        let mut deliveries = 0;
        while let Some(action) = self.world().next_to_settle() {
            if matches!(action, Action::Deliver(_)) {
                if deliveries == SETTLE_AT_MOST {
                    return Err(Diagnostic::impossible(format!(
                        "messages are still in flight after {SETTLE_AT_MOST} deliveries"
                    )));
                }
                deliveries += 1;
            }
            self.act(action)?;
        }
        Ok(())
    }
}
