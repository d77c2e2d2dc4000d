//! The statements that let time pass: `step`, `run` and `run until`, for both a single cluster and Multi-Raft.
//!
//! A [`Wait`] runs one event at a time. The lab runs it to completion, and Multi-Raft resumes it in each animation frame.

use super::advance::UNTIL_AT_MOST;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::Facts;
use crate::scenario::statement::Statement;
use quorarium_engine::protocol::time::Micros;

/// A simulation whose events a [`Wait`] can run.
pub(in crate::session) trait EventLoop {
    fn next_due(&self) -> Option<Micros>;
    fn facts(&self) -> &dyn Facts;
    /// Runs the next event, or returns false if there is none.
    fn advance(&mut self) -> Result<bool, Diagnostic>;
    /// Moves the clock to `end`. No event is due until then.
    fn wait_until(&mut self, end: Micros) -> Result<(), Diagnostic>;
    /// Accounts for the cost of evaluating the condition of `run until` once more.
    fn spend_on_condition(&mut self, _condition: &Condition) -> Result<(), Diagnostic> {
        Ok(())
    }
    /// The error of a `step` that ran out of events after `done` of them.
    fn out_of_events(&self, done: u32, count: u32) -> Diagnostic;
    /// Ends a `run until` whose condition is still false after the last event that is due by `end`.
    fn time_out(
        &mut self,
        condition: &Condition,
        limit: Micros,
        end: Micros,
    ) -> Result<(), Diagnostic>;
}

/// A statement that lets time pass, and how far it has come.
pub(crate) enum Wait {
    Steps { done: u32, count: u32 },
    Time { end: Micros },
    Condition { condition: Condition, limit: Micros, end: Micros },
}

impl Wait {
    /// The wait of a statement that begins at `now`, or `None` if the statement does not wait.
    pub fn of(statement: &Statement, now: Micros) -> Option<Wait> {
        match statement {
            Statement::Step(count) => Some(Wait::Steps { done: 0, count: *count }),
            Statement::Run(length) => Some(Wait::Time { end: now + *length }),
            Statement::RunUntil { condition, within } => {
                let limit = within.unwrap_or(UNTIL_AT_MOST);
                Some(Wait::Condition { condition: condition.clone(), limit, end: now + limit })
            }
            _ => None,
        }
    }

    /// Runs at most one event, and returns true if the wait is over.
    pub fn resume(&mut self, events: &mut impl EventLoop) -> Result<bool, Diagnostic> {
        match self {
            Wait::Steps { count: 0, .. } => Ok(true),
            Wait::Steps { done, count } => {
                if !events.advance()? {
                    return Err(events.out_of_events(*done, *count));
                }
                *done += 1;
                Ok(done == count)
            }
            Wait::Time { end } => {
                if is_due_by(events, *end) && events.advance()? {
                    return Ok(false);
                }
                events.wait_until(*end).map(|()| true)
            }
            Wait::Condition { condition, limit, end } => {
                if condition.holds(events.facts()).map_err(Diagnostic::invalid)? {
                    return Ok(true);
                }
                if is_due_by(events, *end) {
                    events.spend_on_condition(condition)?;
                    if events.advance()? {
                        return Ok(false);
                    }
                }
                events.time_out(condition, *limit, *end).map(|()| true)
            }
        }
    }

    /// Runs events until the wait is over.
    pub fn finish(mut self, events: &mut impl EventLoop) -> Result<(), Diagnostic> {
        while !self.resume(events)? {}
        Ok(())
    }
}

fn is_due_by(events: &impl EventLoop, end: Micros) -> bool {
    events.next_due().is_some_and(|due| due <= end)
}
