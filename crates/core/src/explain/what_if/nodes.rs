//! What has become of the leader, and of the nodes that the reader has touched.

use super::change::Change;
use super::claim::{Because, Cited, Claim, OfElection, OfEntry, OfNode, Repair};
use super::elections::{self, Election};
use super::finding::{Finding, Weight};
use crate::explain::stall::answer;
use crate::explain::stall::wait::{has_leaders, working_leader};
use crate::explain::stall::{Fate, WaitSubject};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::outcome::Decision;
use quorarium_engine::protocol::quorum_sizes::QuorumKind::Commit;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

/// If the cluster never `settles`, its present leader is not worth naming.
pub(super) fn findings(change: &Change, settles: bool) -> Vec<Finding> {
    let world = change.after;
    let Some(leader) = working_leader(world).filter(|_| has_leaders(world)) else {
        return Vec::new();
    };

    // An election that a node's return has made possible, or has caused, is the greater news.
    let mut all = Vec::new();
    if settles {
        all.extend(election(change, leader));
        all.extend(former_leader(change, leader));
    }

    // The former leaders share a sentence, so that all of them are named. While the leader keeps changing, a node that was
    // running is in touch with some leaders and not with others, which is no return.
    let servers = world.cluster().running(None).iter();
    let (former, others): (Vec<_>, Vec<_>) = servers
        .filter(|node| {
            if settles {
                has_returned(change, *node, leader) || is_deposed(change, *node, leader)
            } else {
                has_returned(change, *node, leader) && !change.before.host(*node).is_awake()
            }
        })
        .partition(|node| has_returned(change, *node, leader) && has_led(change, *node));
    if let Some((first, rest)) = former.split_first() {
        let finding = returning(change, *first, leader, rest.iter().copied().collect());
        all.push(Finding { weight: Weight::Essential, ..finding });
    }
    all.extend(others.into_iter().map(|node| returning(change, node, leader, NodeSet::default())));
    all
}

fn election(change: &Change, leader: NodeId) -> Option<Finding> {
    let (step, _) = change.records().rfind(|(_, record)| record.elected)?;
    let former = change.before.leader();

    // A leader may also repeat Phase 1 for each command, although no node has timed out.
    let has_timed_out =
        change.records().any(|(_, record)| record.kind == EventKind::Timer && record.changed);
    if former == Some(leader) && !has_timed_out && change.step_down(leader).is_none() {
        return None;
    }
    let claim = Claim::Node(leader, OfNode::Elected { former });
    Some(Finding::background(claim).explained(elections::why_elected(change)).at(step))
}

/// A former leader that is running, but does not follow the new one. A crash needs no words.
fn former_leader(change: &Change, leader: NodeId) -> Option<Finding> {
    let former = change.before.leader().filter(|former| *former != leader)?;
    let (step, _) = change.records().rfind(|(_, record)| record.elected)?;
    if change.after.status(former)?.leads {
        let finding = Finding::background(Claim::Node(former, OfNode::StaleLeader));
        return Some(finding.because(change.unreachable(former)).at(step));
    }

    let (cited, reason) = (change.step_down(former)?, change.unreachable(former)?);
    Some(
        Finding::background(Claim::Node(former, OfNode::SteppedDown))
            .explained(Some((cited, reason)))
            .at(cited.step),
    )
}

/// The nodes that the reader has timed out, and that have not become the leader.
pub(super) fn defeats(change: &Change) -> Vec<Finding> {
    // If the timers run by themselves, a cluster without a leader has a greater problem than one defeat.
    let (world, leader) = (change.after, working_leader(change.after));
    if leader.is_none() && !(world.timers_manual() && has_leaders(world)) {
        return Vec::new();
    }

    // A leader's timer is its heartbeat.
    let is_defeated = |node: &NodeId| {
        let has_led = change.before.status(*node).is_some_and(|status| status.leads);
        let has_won = change.records().any(|(_, record)| record.elected && record.leader == node.0);
        Some(*node) != leader && !has_led && !has_won && world.voters().contains(*node)
    };
    change
        .touched(EventKind::Timer)
        .iter()
        .filter(is_defeated)
        .map(|node| defeat(change, node))
        .collect()
}

fn defeat(change: &Change, node: NodeId) -> Finding {
    let finding = Finding::essential(Claim::Node(node, OfNode::Defeated));
    let finding = finding.at(change.span.from + 1).waiting(WaitSubject::Node(node.index()));
    match change.unreachable(node) {
        Some(reason) => finding.because(Some(reason)),
        None => finding.explained(denial(change, node)),
    }
}

/// The step of the roll call in which a voter has turned a candidate down.
fn denial(change: &Change, candidate: NodeId) -> Option<(Cited, Because)> {
    let why = change.session.why_not(WaitSubject::Node(candidate.index()));
    let why = why.or_else(|| answer::lost_election(change.session.history(), candidate))?;
    let mut rows = why.roll_call?.rows.into_iter();
    let row = rows.find(|row| {
        matches!(row.fate, Fate::Rejected | Fate::Received) && row.step > Some(change.span.from)
    })?;

    let line = change.line(row.step?)?;
    let (step, node) = (line.event.step, line.event.node);
    let rules =
        line.event.citations.iter().rev().map(|citation| Cited { step, node, rule: citation.rule });
    change.reason_among(rules, Because::Step)
}

fn is_in_touch(world: &World, node: NodeId, leader: NodeId) -> bool {
    node.index() < world.cluster().size()
        && world.host(node).is_awake()
        && (node == leader || world.links().is_whole(node, leader))
}

/// True if a node follows the leader now, but was down, out of touch or a stale leader.
fn has_returned(change: &Change, node: NodeId, leader: NodeId) -> bool {
    let (before, world) = (&change.before, change.after);
    let is_new = node.index() >= before.cluster().size();
    let follows =
        is_in_touch(world, node, leader) && world.status(node).is_some_and(|status| !status.leads);
    // Under an oracle, a node joins a leader only in an election.
    let awaits_oracle = world.protocol().has_oracle(world.settings())
        && !change.records().any(|(_, record)| record.elected);
    if is_new || !follows || awaits_oracle || !world.voters().contains(node) {
        return false;
    }

    let was_stale =
        before.status(node).is_some_and(|status| status.leads) && before.leader() != Some(node);
    let was_in_touch = match working_leader(before) {
        Some(former) => is_in_touch(before, node, former),
        // Of two nodes that could not hear each other, the one that reached fewer others is the one that returns.
        None => {
            let reach = |node| before.reachable_voters(node).len();
            before.host(node).is_awake()
                && (before.links().is_whole(node, leader) || reach(node) > reach(leader))
        }
    };
    was_stale || !was_in_touch || change.touched(EventKind::Restart).contains(node)
}

/// True if a node led when the reader acted, and follows another leader now. After a timeout, the election says so.
fn is_deposed(change: &Change, node: NodeId, leader: NodeId) -> bool {
    let world = change.after;
    change.before.leader() == Some(node)
        && change.touched(EventKind::Timer).is_empty()
        && is_in_touch(world, node, leader)
        && world.reaches_quorum(node, Commit)
        && world.voters().contains(node)
        && world.status(node).is_some_and(|status| !status.leads)
}

fn has_led(change: &Change, node: NodeId) -> bool {
    let mut records =
        change.session.records().into_iter().flatten().take(change.after.steps() as usize);
    records.any(|record| record.leader == node.0)
}

fn returning(change: &Change, node: NodeId, leader: NodeId, others: NodeSet) -> Finding {
    let (before, world) = (&change.before, change.after);
    let overwrite = change.consequences().find_map(|noticed| match &*noticed.what {
        // The loss of a committed entry is a broken guarantee, which has a finding of its own.
        Consequence::Overwritten(lost) if lost.node == node && !lost.was_committed => {
            Some((noticed.step, lost.entries.first()?, lost.is_truncation))
        }
        _ => None,
    });

    let has_crashed = change.touched(EventKind::Restart).contains(node);
    let steps_down = before.status(node).is_some_and(|status| status.leads) && !has_crashed;
    let view = before.node_view(node).or_else(|| before.disk_view(node));
    let length =
        view.and_then(|view| Some(view.log.last()?.index)).max(before.last_committed(node));
    let committed = world.last_committed(node);
    let missed = before.leader().and_then(|former| before.last_committed(former));
    let log = match overwrite {
        Some((.., is_truncation)) => Repair::Overwritten { is_truncation },
        None if committed > length.or(Some(0)) && committed >= missed => Repair::CaughtUp,
        None => Repair::None,
    };
    let finding = Finding::background(Claim::Node(
        node,
        OfNode::Returned { leader, steps_down, log, others },
    ));

    if let Some((step, entry, _)) = overwrite {
        let election = Election::until(change, step);
        let reason = election.and_then(|election| {
            election.dropped(change, &|cell| (cell.index, cell.epoch) == (entry.index, entry.epoch))
        });
        return finding.explained(reason).at(step);
    }
    if let Some(cited) = change.step_down(node).filter(|_| steps_down) {
        // A leader that steps down by its own timer has its own reason.
        let is_told = change
            .session
            .record(cited.step)
            .is_some_and(|record| record.kind == EventKind::Deliver);
        let epoch = |node| before.status(node).map(|status| status.epoch);
        let later = before
            .leader()
            .filter(|leader| is_told && epoch(*leader) > epoch(node))
            .map(OfElection::LaterLeader);
        let reason = later
            .map(|later| (cited, later.into()))
            .or_else(|| change.reason_among([cited].into_iter(), Because::Rule));
        return finding.explained(reason).at(cited.step);
    }

    let step = change
        .when(|world| is_in_touch(world, node, leader) && world.last_committed(node) >= committed);
    let finding = finding.explained(held_back(change, node, leader)).at(step);
    if log != Repair::CaughtUp {
        return finding;
    }

    let mut snapshots = change
        .decisions(Decision::CatchUp, step)
        .filter(|cited| change.named(*cited, "follower").contains(node));
    let is_installed = |cited: &Cited| {
        cited.step > change.span.from
            || length
                < world.node_view(node).and_then(|view| view.log.first().map(|cell| cell.index - 1))
    };
    match snapshots.next().filter(is_installed) {
        Some(cited) => finding.explained(Some((cited, Because::Step(cited)))),
        None => finding.because(Some(OfEntry::Resent(leader))),
    }
}

/// Why a node that has timed out on its own returns without an election.
fn held_back(change: &Change, node: NodeId, leader: NodeId) -> Option<(Cited, OfElection)> {
    let before = &change.before;
    if before.leader() != Some(leader) {
        return None;
    }

    let epoch = |world: &World, node| world.status(node).map(|status| status.epoch);
    let is_undisturbed = epoch(before, node) == epoch(before, leader)
        && epoch(change.after, leader) == epoch(before, leader);
    let has_timed_out = before.status(node)?.role != change.after.status(node)?.role;

    let cited =
        change.decisions(Decision::PreVote, change.end()).find(|cited| cited.node == Some(node))?;
    (is_undisturbed && has_timed_out && before.links().is_cut(leader, node))
        .then_some((cited, OfElection::HeldBack { node, leader }))
}

/// The servers that have shut themselves down.
pub(super) fn exits(change: &Change) -> Option<Finding> {
    let cited = change.new_decisions(Decision::Exit, change.end()).last()?;
    let is_gone = |node: &NodeId| {
        change.before.status(*node).is_some() && change.after.status(*node).is_none()
    };
    let all = change.before.cluster().running(None).iter().filter(is_gone).collect::<NodeSet>()
        - change.touched(EventKind::Crash);

    let claim = Claim::Node(all.iter().next()?, OfNode::Exits(all));
    Some(
        Finding::essential(claim)
            .explained(change.reason_among([cited].into_iter(), Because::Rule))
            .at(cited.step),
    )
}

/// What becomes of a running voter that the reader has just cut off from the leader.
pub(super) fn left_behind(change: &Change) -> Option<Finding> {
    let (before, world) = (&change.before, change.after);
    let leader = working_leader(world).filter(|leader| working_leader(before) == Some(*leader))?;
    let is_cut_off = |node: &NodeId| {
        node.index() < before.cluster().size()
            && world.host(*node).is_awake()
            && (is_in_touch(before, *node, leader) || !before.host(*node).is_awake())
            && world.links().is_cut(leader, *node)
            && world.status(*node).is_some_and(|status| !status.leads)
    };
    let node = world.voters().iter().find(is_cut_off)?;

    let role = |world: &World| world.status(node).map(|status| status.role);
    let was_down = role(before).is_none();
    let has_timed_out = role(world) != role(before) && !was_down;
    let finding =
        Finding::background(Claim::Node(node, OfNode::LeftBehind { leader, has_timed_out }));
    if has_timed_out {
        return Some(finding.at(change.when(|world| role(world) != role(before))));
    }

    let length = |node| world.node_view(node).and_then(|view| Some(view.log.last()?.index));
    (length(node) < length(leader)).then_some(finding)
}
