//! Tries statements on a copy of a session, which leaves the reader's run as it is.

use super::wait::Wait;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::resolving::facts::Context;

impl Session {
    /// A copy of the run at its present position, without goals or watchers.
    pub fn copy(&self) -> Session {
        Session {
            context: Context::new(self.context.history.clone()),
            checks: Default::default(),
            used: Vec::new(),
            handled: 0,
            branch_name: String::new(),
            failed_checks: None,
            budget: Default::default(),
            capacity: Default::default(),
            set_up: self.set_up.clone(),
            section: self.section.clone(),
            replay: self.replay.clone(),
            impossible_start: None,
            naming: self.naming.clone(),
        }
    }

    /// Performs as much of a statement as is possible. A wait ends early after `events` events, or once `is_over` is true.
    /// Returns a statement that has the same effect, if there was any.
    pub(crate) fn rehearse(
        &mut self,
        statement: &Statement,
        events: u32,
        is_over: &dyn Fn(&Session) -> bool,
    ) -> Option<Statement> {
        let Some(mut wait) = Wait::of(statement, self.now()) else {
            let before = self.world().actions();
            let is_done = self.perform(statement).is_ok();
            return (is_done || self.world().actions() > before).then(|| statement.clone());
        };

        let start = self.position();
        for _ in 0..events {
            match wait.resume(self) {
                Ok(true) => return Some(statement.clone()),
                Ok(false) if !is_over(self) => {}
                _ => break,
            }
        }

        let steps = u32::try_from(self.position() - start).ok()?;
        (steps > 0).then_some(Statement::Step(steps))
    }
}
