//! How new servers catch up as learners before they become voters (Ongaro's thesis, §4.2.1).

use super::node::{Progress, Raft, RaftTimer, Role};
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::outbox::Outbox;
use crate::translation::tr;

/// The maximum number of rounds in which new servers must catch up.
const MAX_ROUNDS: u64 = 10;

/// Learners that become voters once they have caught up. In each round they receive the entries
/// that the log had when the round began. Once a round takes less than an election timeout, few
/// entries can still be missing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct CatchUp {
    /// All voters after the change.
    voters: NodeSet,
    round: u64,
    /// The end of the log when the round began.
    end: u64,
    /// True if the round has taken longer than an election timeout.
    is_slow: bool,
    /// The slowest learner's progress when the leader last checked.
    slowest: LearnerProgress,
}

/// How far a learner has come. Values are compared field by field, in this order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct LearnerProgress {
    match_index: u64,
    snapshot_records: u64,
    /// True if the leader is probing its log. A first rejection at least shows that it is up.
    is_probing: bool,
}

impl Progress {
    fn of_learner(&self, learner: NodeId) -> LearnerProgress {
        // A learner whose configuration has not taken effect yet has no entry in these lists.
        let snapshot = self.sent_snapshot.get(learner.index()).and_then(Option::as_ref);
        LearnerProgress {
            match_index: self.match_index.get(learner.index()).copied().unwrap_or_default(),
            snapshot_records: snapshot.map_or(0, |(_, received)| *received),
            is_probing: self.probing.contains(learner),
        }
    }
}

impl Raft {
    /// On the leader, handles an operator's request to make a learner a voter (thesis §4.2.1).
    pub(super) fn promote(&mut self, server: NodeId, out: &mut Outbox<Self>) {
        let Role::Leader(progress) = &self.role else { return };

        // A new voter can raise the size of a majority, but cannot acknowledge a new entry until it
        // has all earlier ones. If it is far behind, commits could stall while it catches up.
        let match_index = progress.match_index[server.index()];
        let commit = self.commit_index;
        if match_index < commit && out.enforces(&CATCH_UP_FIRST) {
            let facts = facts![server, matches = match_index, commit];
            self.reject_admin_request(&CATCH_UP_FIRST, facts, out);
            return;
        }

        self.change_voters(self.config().voters | server.into(), out);
    }

    /// Changes the voters to `voters`, once the new ones among them have caught up.
    pub(super) fn start_catch_up(&mut self, voters: NodeSet, out: &mut Outbox<Self>) {
        let new = voters - self.config().voters;
        if new.is_empty() || !out.enforces(&CATCH_UP_FIRST) {
            self.change_voters(voters, out);
            return;
        }

        // The leader replicates only to members, so the new servers first join as learners.
        let learners = self.config().learners;
        if !(new - learners).is_empty() {
            self.append_members(self.config().voters, learners | new, out);
        }

        // Servers that were already learners may have nothing to catch up on.
        self.begin_catch_up_round(CatchUp { voters, ..CatchUp::default() }, out);
        self.continue_membership_change(out);
    }

    /// On the leader, starts a round of replication to the servers that are to become voters. They
    /// do not vote yet, so that commits do not have to wait for them (thesis §4.2.1).
    fn begin_catch_up_round(&mut self, previous: CatchUp, out: &mut Outbox<Self>) {
        let new = previous.voters - self.config().voters;
        let Role::Leader(progress) = &mut self.role else { return };

        // The log keeps growing, so a learner might never have all of it. The round therefore has a
        // fixed goal: the end of the log as it is now.
        let end = self.stable.log.last_index();
        let round = previous.round + 1;
        progress.catch_up = Some(CatchUp { round, end, is_slow: false, ..previous });
        out.cite(&CATCH_UP_ROUND, facts![new, round, end]);

        // If the round ends within an election timeout, few entries can have been added meanwhile.
        Self::set_min_election_timeout(RaftTimer::CatchUp, out);
    }

    /// On the leader, handles a catch-up round that has not finished within an election timeout
    /// (thesis §4.2.1).
    pub(super) fn on_catch_up_timeout(&mut self, out: &mut Outbox<Self>) {
        let new = self.new_voters();
        let Role::Leader(progress) = &mut self.role else { return };
        let Some(catch_up) = progress.catch_up else { return };

        // All the new servers are promoted together, so the slowest one decides.
        let slowest = new.iter().map(|server| progress.of_learner(server)).min();
        let slowest = slowest.unwrap_or_default();

        // A server that is down, or too slow to ever catch up, would make a poor voter. Waiting for
        // it would also block every other membership change, so the leader gives up.
        let is_stalled = slowest <= catch_up.slowest;
        if is_stalled || catch_up.round >= MAX_ROUNDS {
            let why = if is_stalled {
                tr!("replication made no progress before the timeout")
            } else {
                tr!("10 catch-up rounds were not enough")
            };
            out.cite(&CATCH_UP_FAILS, facts![new, why]);
            progress.catch_up = None;
            return;
        }

        // The servers are making progress, so keep waiting. The log may grow a lot during a slow
        // round, so another round follows if they are still behind when this one ends.
        progress.catch_up = Some(CatchUp { is_slow: true, slowest, ..catch_up });
        out.cite(&CATCH_UP_IS_SLOW, facts![new]);
        Self::set_min_election_timeout(RaftTimer::CatchUp, out);
    }

    /// On the leader, makes the new servers voters if they have caught up (thesis §4.2.1).
    pub(super) fn promote_if_caught_up(&mut self, catch_up: CatchUp, out: &mut Outbox<Self>) {
        // Only a leader calls this, so both tests of the role only unpack its state.
        let Role::Leader(progress) = &self.role else { return };
        let new = self.new_voters();
        let all_have = |index| new.iter().all(|it| progress.match_index[it.index()] >= index);

        // The round is over once they all have the log as it was when the round began. A voter that
        // is far behind cannot acknowledge new entries, so promoting it early could stall commits.
        if !all_have(catch_up.end) {
            return;
        }

        // During a round that took more than an election timeout, the log may have grown a lot.
        if catch_up.is_slow && !all_have(self.stable.log.last_index()) {
            self.begin_catch_up_round(catch_up, out);
            return;
        }

        // They lack at most the entries of one election timeout, so they can count toward quorums.
        out.cite(&CAUGHT_UP, facts![new, end = catch_up.end]);
        out.cancel_timer(RaftTimer::CatchUp);
        if let Role::Leader(progress) = &mut self.role {
            progress.catch_up = None;
        }

        // Adding several voters at once takes joint consensus, unless that rule is off. Without it,
        // an old majority and a new one might not overlap (thesis §4.3).
        self.change_voters(catch_up.voters, out);
    }

    /// The servers that are catching up in order to become voters.
    pub(super) fn new_voters(&self) -> NodeSet {
        let Role::Leader(progress) = &self.role else { return NodeSet::EMPTY };
        let Some(catch_up) = progress.catch_up else { return NodeSet::EMPTY };
        catch_up.voters - self.config().voters
    }
}
