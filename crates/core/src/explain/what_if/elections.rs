//! Why a leader was replaced, and what its election has meant for an entry.

use super::change::Change;
use super::claim::{Because, Cited, OfElection, OfEntry};
use super::writes::entries;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::CommandKind;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::outcome::Decision;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

/// The step in which a quorum has made a node its leader.
pub(super) struct Election {
    pub cited: Cited,
    pub leader: NodeId,
    electors: NodeSet,
    /// The state just before that step.
    before: World,
}

impl Election {
    /// The latest election up to a step.
    pub fn until(change: &Change, step: u64) -> Option<Election> {
        let cited = change.decisions(Decision::Election, step).next()?;
        let before = change.session.history().world_at(cited.step - 1);
        Some(Election { cited, leader: cited.node?, electors: change.counted(cited)?, before })
    }

    /// The same, unless it is older than the reader's actions.
    pub fn since_move(change: &Change, step: u64) -> Option<Election> {
        Election::until(change, step).filter(|election| election.cited.step > change.span.from)
    }

    /// The last committed write that none of the electors has, as may be so once a rule or an assumption is broken.
    pub fn forgotten(&self) -> Option<Because> {
        let is_forgotten = |write: &LogCell| {
            !write.is_noop()
                && write.kind != CommandKind::Configuration
                && (self.holders(&|cell| cell.label == write.label) & self.electors).is_empty()
        };
        let label = self.before.decided().into_iter().rfind(is_forgotten)?.label;
        Some(Because::Forgotten {
            step: self.cited.step,
            leader: self.leader,
            electors: self.electors,
            label,
        })
    }

    fn holders(&self, is_entry: &dyn Fn(&LogCell) -> bool) -> NodeSet {
        entries(&self.before).filter(|(_, cell)| is_entry(cell)).map(|(node, _)| node).collect()
    }

    /// A rule of this kind in the same step, or else the rule that has counted the electors.
    fn rule(&self, change: &Change, kind: Decision) -> Cited {
        change
            .decisions(kind, self.cited.step)
            .next()
            .filter(|cited| cited.step == self.cited.step)
            .unwrap_or(self.cited)
    }

    /// How the new leader has come by an entry that is older than its election.
    pub fn kept(
        &self,
        change: &Change,
        is_entry: &dyn Fn(&LogCell) -> bool,
    ) -> Option<(Cited, OfEntry)> {
        let (leader, holders) = (self.leader, self.holders(is_entry));
        if holders.contains(leader) {
            // A committed entry is no longer on a quorum if a node has lost its disk.
            let is_on_quorum = self.before.membership().has_quorum(QuorumKind::Commit, holders);
            let is_committed = self.before.decided().iter().any(is_entry);
            let is_forced = self.before.is_sound() && is_committed && is_on_quorum;
            return Some((self.cited, OfEntry::LeaderHad { leader, is_forced }));
        }

        // Otherwise the client may also have sent it again.
        let node = (holders & self.electors).iter().next()?;
        let elected = change.session.history().world_at(self.cited.step);
        let adoption = self.rule(change, Decision::Adoption);
        let is_adopted =
            entries(&elected).any(|(holder, cell)| holder == leader && is_entry(&cell));
        is_adopted.then_some((adoption, OfEntry::Reported { node, leader }))
    }

    /// Why the new leader does not have an entry.
    pub fn dropped(
        &self,
        change: &Change,
        is_entry: &dyn Fn(&LogCell) -> bool,
    ) -> Option<(Cited, OfEntry)> {
        let elected = change.session.history().world_at(self.cited.step);
        if entries(&elected).any(|(holder, cell)| holder == self.leader && is_entry(&cell)) {
            return None;
        }

        // With a rule off, or with a liar, a voter can also have elected a leader whose log is behind its own.
        let holder = (self.holders(is_entry) & self.electors).iter().next();
        let latest = |nodes: NodeSet| {
            entries(&self.before)
                .filter(|(node, _)| nodes.contains(*node))
                .map(|(_, cell)| cell.epoch)
                .max()
        };
        let is_outranked =
            holder.is_some_and(|holder| latest(self.electors) > latest(holder.into()));
        if holder == Some(self.leader) && !is_outranked {
            return None;
        }

        let reason = OfEntry::ElectedWithout {
            leader: self.leader,
            electors: self.electors,
            holder,
            is_outranked,
        };
        Some((self.rule(change, Decision::Gap), reason))
    }
}

/// How a leader that was elected after the reader's actions has come by the write that a step commits.
pub(super) fn inherited(change: &Change, step: u64) -> Option<(Cited, OfEntry)> {
    let election = Election::since_move(change, step)?;
    let history = change.session.history();
    let known = history.world_at(step - 1).decided().len();
    let write =
        history.world_at(step).decided().into_iter().skip(known).find(|cell| !cell.is_noop())?;
    election.kept(change, &|cell| (cell.index, cell.epoch) == (write.index, write.epoch))
}

/// Why the latest election has taken place, and has had this winner.
pub(super) fn why_elected(change: &Change) -> Option<(Cited, Because)> {
    let Some(Election { cited, leader, electors, before }) = Election::until(change, change.end())
    else {
        // A protocol that names no electors has its own words for them.
        return change
            .reason_among(change.new_decisions(Decision::Election, change.end()), Because::Step);
    };
    if cited.step <= change.span.from {
        return None;
    }

    let former = change.before.leader();
    if let Some(former) = former
        && let Some(deposed) = change.step_down(former)
        && let Some(reason) = why_deposed(change, former, change.span.from)
        && !matches!(reason, OfElection::Removed(_))
    {
        return Some((deposed, reason.into()));
    }

    let is_silent = |former: &NodeId| {
        *former != leader
            && (!before.host(*former).is_awake() || before.links().is_cut(*former, leader))
    };
    let silent = former.filter(is_silent);
    Some((cited, OfElection::Votes { leader, electors, silent }.into()))
}

/// Why some node has left a working leader's epoch, in which that leader was at the step `since`.
pub(super) fn why_deposed(change: &Change, deposed: NodeId, since: u64) -> Option<OfElection> {
    let start = change.session.history().world_at(since);
    let epoch = |world: &World, node| world.status(node).map(|status| status.epoch);
    let led = epoch(&start, deposed)?;
    let is_removed = |node: NodeId| {
        !(change.after.voters() | change.after.membership().all_voters()).contains(node)
    };

    let was_away =
        |node: NodeId| !start.host(node).is_awake() || !start.links().is_whole(node, deposed);
    let has_run_ahead = |node: &NodeId| {
        epoch(&start, *node) > Some(led)
            && was_away(*node)
            && change.after.links().is_whole(*node, deposed)
            && change.after.host(*node).is_awake()
    };
    if let Some(node) = start.voters().iter().find(has_run_ahead) {
        return Some(OfElection::RanAhead { node, deposed });
    }

    // The first node to time out for the leader's sake has begun the election. Others may have been on their own for a while.
    let down = change.step_down(deposed).map_or(change.end(), |cited| cited.step);
    let is_heard = |node| {
        change.after.voters().iter().any(|peer| {
            peer != node
                && change.after.host(peer).is_awake()
                && !change.after.links().is_cut(node, peer)
        })
    };
    let (_, timeout) = change.records().find(|(step, record)| {
        let node = NodeId(record.node);
        let is_timeout = record.kind == EventKind::Timer && record.changed && node != deposed;
        is_timeout
            && (since + 1..=down.max(since + 1)).contains(step)
            && is_heard(node)
            && (record.by_hand || is_removed(node) || change.after.links().is_cut(deposed, node))
            && change.after.cluster().program(node).is_none()
    })?;

    let node = NodeId(timeout.node);
    if timeout.by_hand {
        Some(OfElection::Timeout { node, deposed })
    } else if is_removed(node) {
        Some(OfElection::Removed(node))
    } else {
        // A leader that has lost its whole quorum has simply fallen silent.
        change.unreachable(deposed).is_none().then_some(OfElection::Deaf { node, leader: deposed })
    }
}
