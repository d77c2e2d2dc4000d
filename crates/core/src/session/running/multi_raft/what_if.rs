//! Plays a reader's own action on Multi-Raft to its outcome.

use super::MultiRaftSession;
use crate::scenario::evaluate::Facts;
use crate::scenario::statement::Statement;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;

/// The time between two looks at the cluster.
const SLICE: Micros = Micros::from_millis(500);
/// Rates are measured over whole seconds, so an action takes up to two to show in them.
const SHORTEST: Micros = Micros::from_millis(2_000);
/// By this time, a split or a move that cannot finish has been abandoned.
const LONGEST: Micros = Micros::from_millis(16_000);
/// The page does not draw meanwhile, so a very large cluster is stopped early.
pub const EVENTS_MAX: u64 = 300_000;

impl MultiRaftSession {
    /// Runs until every range with a quorum has a leader and no change is in progress.
    pub fn play_out(&mut self) {
        let (start, events) = (self.multi_raft.now(), self.multi_raft.counts().events);
        loop {
            let (passed, tally) = (self.multi_raft.now() - start, self.multi_raft.tally());
            let is_settled = tally.leaderless == tally.unavailable
                && self.multi_raft.global("operators") == Some(Value::Number(0));
            let is_spent =
                passed >= LONGEST || self.multi_raft.counts().events >= events + EVENTS_MAX;
            if is_spent
                || (is_settled && passed >= SHORTEST)
                || self.perform(&Statement::Run(SLICE)).is_err()
            {
                return;
            }
        }
    }
}
