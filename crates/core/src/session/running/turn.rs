//! Plays a turn, which is what a cluster does by itself between two moves of a reader.

use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::Statement;
use crate::session::Session;
use quorarium_engine::sim::history::HistoryPoint;

/// The most steps of one turn. The reader watches it after every move, so a longer one is as bad as an endless one.
const STEPS_MAX: u64 = 5_000;

impl Session {
    /// Performs those of a turn's numbered lines that are possible, and returns the ones that had an effect. Afterward, `cited`
    /// refers to the whole turn and to the statement before it.
    pub(crate) fn play_turn(
        &mut self,
        turn: &[(u32, Statement)],
    ) -> Result<Vec<Statement>, Diagnostic> {
        let (mut cited, mut performed) = (self.context.cited.clone(), Vec::new());

        self.limit(Some(STEPS_MAX));
        let endless = turn.iter().find(|(_, statement)| {
            let before = HistoryPoint::of(self.world());
            let is_done = self.perform(statement).is_ok();
            cited.extend(&self.context.cited);
            if is_done && HistoryPoint::of(self.world()) != before {
                performed.push(statement.clone());
            }

            let has_no_limit = matches!(statement, Statement::RunUntil { within: None, .. });
            self.is_spent() || (!is_done && has_no_limit && self.next_due().is_some())
        });
        self.limit(None);
        self.context.cited = cited;

        match endless {
            Some((line, statement)) => Err(Diagnostic::of_line(
                *line,
                format!(
                    "the turn never ends, because the cluster is still busy with `{statement}`: use `timers manual`, or wait for a short time, as in `run 50ms`"
                ),
            )),
            None => Ok(performed),
        }
    }
}
