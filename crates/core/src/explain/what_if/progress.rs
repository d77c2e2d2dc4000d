//! Whether the cluster still keeps its guarantees, and whether it can still decide anything.

use super::change::Change;
use super::claim::{Because, Claim, OfCluster, OfElection, OfNode, OfService, Write, WriteFate};
use super::elections::{self, Election};
use super::finding::{Finding, Weight};
use super::{nodes, proposals};
use crate::explain::stall::answer::can_elect;
use crate::explain::stall::retries::Retries;
use crate::explain::stall::wait::{Wait, has_leaders, lacks_leader, working_leader};
use crate::explain::stall::{WaitSubject, cause, remedy};
use crate::explain::why;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::invariant::in_plain_words;
use quorarium_engine::protocol::outcome::Decision;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::world::{Breach, World};

/// The worst thing that has gone wrong since the reader acted.
pub(super) fn broken_guarantee(change: &Change) -> Option<Finding> {
    for noticed in change.consequences() {
        let finding = match &*noticed.what {
            Consequence::Overwritten(lost) if lost.was_committed => {
                let Some(entry) = lost.entries.iter().find(|entry| !entry.command.is_internal())
                else {
                    continue;
                };
                let write = Write {
                    label: entry.command.operation().to_string(),
                    call: entry.command.call(),
                };
                let election = Election::until(change, noticed.step);
                let reason = election.and_then(|election| {
                    election.dropped(change, &|cell| cell.label == write.label)
                });
                let fate = WriteFate::Overwritten { node: lost.node, was_confirmed: true };
                Finding::essential(Claim::Writes(vec![write], fate)).explained(reason)
            }
            Consequence::StaleRead(read) => {
                let replies = change.decisions(Decision::Reply, noticed.step).take(1);
                Finding::essential(Claim::StaleRead(read.client.clone()))
                    .explained(change.reason_among(replies, Because::Rule))
            }
            _ => continue,
        };
        return Some(finding.because(assumption(change, noticed.step)).at(noticed.step));
    }

    let breach = plainest(change.after.breaches().get(change.before.breaches().len()..)?)?;
    let finding = Finding::essential(OfCluster::Violated(breach.invariant));
    let forgotten =
        Election::since_move(change, breach.step).and_then(|election| election.forgotten());
    Some(
        finding
            .because(forgotten.or(Some(Because::Breach(breach.step))))
            .because(assumption(change, breach.step))
            .at(breach.step),
    )
}

/// A violation that is older than the reader's action, and that nothing can undo.
pub(super) fn earlier_violation(change: &Change) -> Option<Finding> {
    let breach = plainest(change.before.breaches())?;
    Some(
        Finding::new(OfCluster::Violated(breach.invariant), Weight::Subject)
            .because(Some(Because::Breach(breach.step)))
            .because(assumption(change, breach.step)),
    )
}

/// One fault often violates several invariants, and a reader learns most from the one that a user would notice.
fn plainest(breaches: &[Breach]) -> Option<&Breach> {
    breaches.iter().rfind(|breach| in_plain_words(breach.invariant).is_some()).or(breaches.first())
}

fn assumption(change: &Change, step: u64) -> Option<Because> {
    why::broken_assumptions(change.session.history(), step)
        .map(|says| Because::Assumption { step, says })
}

/// False if no quorum is left. A protocol without quorums can always go on.
pub(super) fn can_decide(world: &World) -> bool {
    if has_leaders(world) {
        // With flexible quorums, a node may win elections and still reach too few nodes to commit.
        let could_commit = |node| world.reaches_quorum(node, QuorumKind::Commit);
        return working_leader(world).is_some()
            || (can_elect(world) && world.best_candidate().is_some_and(could_commit));
    }
    let Workload::Proposals(role) = world.protocol().profile().workload else { return true };

    // If no proposer is running, the acceptors would still serve one that restarts.
    let proposers: NodeSet = world.cluster().with_role(role).collect();
    let awake: NodeSet = proposers.iter().filter(|node| world.host(*node).is_awake()).collect();
    if awake.is_empty() { proposers } else { awake }
        .iter()
        .any(|node| proposals::has_quorum(world, node))
}

/// What keeps the whole cluster from making progress, or has done so until now.
pub(super) fn obstacle(change: &Change, settles: bool) -> Option<Finding> {
    let world = change.after;
    if !can_decide(world) {
        return Some(no_quorum(change).waiting(WaitSubject::Cluster));
    }
    if !has_leaders(world) && world.cluster().nodes().all(|node| world.status(node).is_none()) {
        return Some(Finding::essential(OfCluster::AllDown).at(change.span.from + 1));
    }
    if !settles {
        return Some(churn(change));
    }
    if !lacks_leader(world) {
        let is_back = !can_decide(&change.before);
        return is_back
            .then(|| Finding::background(OfCluster::QuorumBack).at(change.span.from + 1));
    }

    // With a rule off, several nodes may lead, each with a quorum of its own.
    let works = |node| {
        world.status(node).is_some_and(|status| status.leads)
            && world.host(node).is_awake()
            && world.reaches_quorum(node, QuorumKind::Commit)
    };
    if !world.is_sound() && world.cluster().nodes().any(works) {
        return None;
    }

    let finding = Finding::essential(OfCluster::NoLeader).waiting(WaitSubject::Cluster);
    if !world.timers_manual() {
        return Some(finding.because(stall(change, Wait::Leader)));
    }

    // In a challenge, the cluster only waits for the reader, unless the reader's candidate has just lost. While a leader is
    // left, the fate of its writes matters more than that advice.
    let advice = world.leader().is_none().then_some(OfElection::ManualTimers);
    nodes::defeats(change).is_empty().then(|| finding.because(advice))
}

/// The cause that Why? would give for a wait that lasts.
pub(super) fn stall(change: &Change, wait: Wait) -> Option<Because> {
    let history = change.session.history();
    let retries = Retries::read(history, &wait);
    let remedies = remedy::find(change.after, &wait, &retries);
    let says = cause::of(history, &wait, &retries, &remedies);
    let remedy = remedies.into_iter().next().map(|remedy| remedy.actions).unwrap_or_default();
    (!says.is_empty()).then_some(Because::Stall { wait, remedy, says })
}

fn no_quorum(change: &Change) -> Finding {
    let world = change.after;
    let members = world.membership();
    let voters = if has_leaders(world) { members.voters } else { world.cluster().voters() };
    let up = voters.iter().filter(|node| world.status(*node).is_some()).count();
    let [to_elect, to_commit] =
        [QuorumKind::Election, QuorumKind::Commit].map(|kind| members.needed(kind, voters));
    let (needed, all) = (to_elect.max(to_commit), voters.len());

    let is_count_enough = up == 0 || (up < needed && all - up > 1 && !members.is_joint());
    let is_large = needed > all / 2 + 1 || world.has_wary_clients();
    let reason =
        is_large.then_some(Because::LargeQuorum { needed, all, is_election: to_elect > to_commit });
    Finding::essential(OfCluster::NoQuorum { down: is_count_enough.then_some(all - up) })
        .because(reason)
}

fn churn(change: &Change) -> Finding {
    let mut elections = change.records().filter(|(_, record)| record.elected);
    let first = elections.next();
    let finding = Finding::essential(OfCluster::Churn).waiting(WaitSubject::Cluster);

    let first_leader = first.map(|(step, record)| (NodeId(record.leader), step));
    let starts = change
        .before
        .leader()
        .map(|leader| (leader, change.span.from))
        .into_iter()
        .chain(first_leader);
    let is_lasting =
        |reason: &OfElection| matches!(reason, OfElection::Deaf { .. } | OfElection::Removed(_));
    let reason = starts
        .filter_map(|(leader, since)| elections::why_deposed(change, leader, since))
        .find(is_lasting);
    let reason = reason.map(Because::from).or_else(|| stall(change, Wait::StableLeader));
    finding.because(reason).at(first.map_or(change.end(), |(step, _)| step))
}

/// The quorum that the leader still reaches. If it reaches every node, that is reported only if there `is_nothing_else` to say.
pub(super) fn majority(change: &Change, is_nothing_else: bool) -> Option<Finding> {
    let (before, world) = (&change.before, change.after);
    let leader = working_leader(world).filter(|leader| before.leader() == Some(*leader))?;
    let (reached, all) = (world.reachable_voters(leader), world.membership_at(leader).all_voters());

    let reached_before = working_leader(before).map(|leader| before.reachable_voters(leader));
    let has_lost_node = reached_before.is_some_and(|nodes| !(nodes - reached).is_empty());
    let claim = OfCluster::StillQuorum { center: leader, reached, all: all.len() };
    (is_nothing_else || (reached != all && has_lost_node)).then(|| Finding::background(claim))
}

/// True if a finding reports more than what has become of a follower, or of its clients' connections.
pub(super) fn is_change(finding: &Finding) -> bool {
    let is_aside = matches!(
        finding.claim,
        Claim::Node(_, OfNode::LeftBehind { .. })
            | Claim::Service(OfService::Reconnected(_))
            | Claim::Speed(_)
    );
    finding.is_news() && !is_aside
}
