//! Plays a reader's own action on Multi-Raft to its outcome, and takes it back.

use super::MultiRaftSession;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::Facts;
use crate::scenario::statement::Statement;
use crate::session::running::simulation::Simulation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;

/// The time between two looks at the cluster.
const SLICE: Micros = Micros::from_millis(500);
/// Rates are measured over whole seconds, so an action takes up to two to show in them.
const SHORTEST: Micros = Micros::from_millis(2_000);
/// By this time, a split or a move that cannot finish has been abandoned.
const LONGEST: Micros = Micros::from_millis(16_000);
/// The page does not draw meanwhile, so a very large cluster is stopped early.
const EVENTS_MAX: u64 = 300_000;

impl MultiRaftSession {
    /// Performs an action, and runs until every range with a quorum has a leader and no change is in progress.
    pub fn try_out(&mut self, action: &Statement) -> Result<(), Diagnostic> {
        let (start, events) = (self.multi_raft.now(), self.multi_raft.counts().events);
        self.perform_within(action, EVENTS_MAX)?;

        loop {
            let (passed, tally) = (self.multi_raft.now() - start, self.multi_raft.tally());
            let is_settled = tally.leaderless == tally.unavailable
                && self.multi_raft.global("operators") == Some(Value::Number(0));
            let is_spent =
                passed >= LONGEST || self.multi_raft.counts().events >= events + EVENTS_MAX;
            if is_spent || (is_settled && passed >= SHORTEST) {
                return Ok(());
            }
            self.perform(&Statement::Run(SLICE))?;
        }
    }

    /// The latest action or setting, with its time.
    pub fn last_move(&self) -> Option<(Micros, &Statement)> {
        self.moves.last().map(|(at, statement)| (at.time, statement))
    }

    /// Returns to the state before that move.
    pub fn undo(&mut self) -> Result<(), Diagnostic> {
        let Some((time, _)) = self.last_move() else { return Ok(()) };
        let mut point = self.point();
        (point.at.step, point.at.actions) = (time.0, point.at.actions - 1);
        self.return_to(&point)
    }
}
