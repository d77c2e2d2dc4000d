//! What has become of the proposals, in a protocol that chooses a single value.

use super::change::Change;
use super::claim::{Because, Cited, Claim, OfCluster, OfElection, OfEntry, OfNode, OfValue};
use super::finding::{Finding, Weight};
use super::progress::{can_decide, stall};
use super::writes::entries;
use crate::explain::stall::WaitSubject;
use crate::explain::stall::wait::Wait;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::inspect::{NodeView, ProposalView};
use quorarium_engine::protocol::outcome::Decision;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::network::Packet;
use quorarium_engine::sim::world::World;

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let world = change.after;
    let mut all = vec![match chosen_value(world) {
        Some(value) => chosen(change, value),
        None => nothing_chosen(change),
    }];

    if can_decide(world) {
        all.extend(
            proposals(world).filter_map(|(node, proposal)| cut_off(change, node, &proposal)),
        );
        all.extend(
            change.touched(EventKind::Restart).iter().filter_map(|node| remembers(change, node)),
        );

        // If the reader's action has changed nothing, the reason for that is the answer, and not what the test has chosen.
        if change.span.probe.is_some() {
            all.splice(0..0, enough_acceptors(change));
        }
    }
    all
}

fn chosen_value(world: &World) -> Option<String> {
    world.global("chosen").filter(|value| *value != Value::None).map(|value| value.to_string())
}

/// The running acceptors that a proposer can exchange messages with.
fn reached(world: &World, proposer: NodeId) -> NodeSet {
    world.reachable_voters(proposer) & world.cluster().voters()
}

/// True if a proposer reaches enough acceptors for both phases.
pub(super) fn has_quorum(world: &World, proposer: NodeId) -> bool {
    let (sizes, all) = (world.cluster().quorums(), world.cluster().acceptors());
    reached(world, proposer).len() >= sizes.election(all).max(sizes.commit(all))
}

/// The latest proposal of each running proposer that has made one.
fn proposals(world: &World) -> impl Iterator<Item = (NodeId, Box<ProposalView>)> {
    world.cluster().nodes().filter_map(|node| Some((node, world.node_view(node)?.proposal?)))
}

fn chosen(change: &Change, value: String) -> Finding {
    let before = &change.before;
    let knows = |view: NodeView| {
        view.log.iter().any(|cell| cell.committed)
            || view.proposal.is_some_and(|proposal| proposal.is_done)
    };
    let is_known =
        change.after.cluster().nodes().filter_map(|node| change.after.node_view(node)).any(knows);

    // Of the proposals that have just finished, one that had to change its value teaches most.
    let was_done = |node: NodeId, now: &ProposalView| {
        proposals(before)
            .any(|(other, earlier)| other == node && earlier.is_done && earlier.epoch == now.epoch)
    };
    let finished = proposals(change.after)
        .filter(|(node, proposal)| proposal.is_done && !was_done(*node, proposal));
    let finished = finished.max_by_key(|(_, proposal)| proposal.own != proposal.value);

    let mut finding = Finding::essential(OfValue::Chosen { value, is_known });
    if let Some((proposer, proposal)) = &finished {
        finding = finding
            .explained(adoption(change, *proposer, proposal))
            .explained(retry(change, *proposer));
    }
    if chosen_value(before).is_some() {
        let step = finding.decided.map(|cited| cited.step).or(finished.map(|_| change.end()));
        let reason = finding.reasons.is_empty().then_some(OfEntry::Final);
        return Finding { step, ..finding.because(reason) };
    }

    // A value is chosen in the step in which the last acceptor of a quorum accepts it, and no node counts anything there.
    let step = change.when(|world| chosen_value(world).is_some());
    let then = change.session.history().world_at(step);
    let acceptor = change.session.record(step).map(|record| NodeId(record.node));
    let accepted =
        Vec::from_iter(entries(&then).filter(|(node, _)| then.cluster().voters().contains(*node)));
    let number =
        accepted.iter().find(|(node, _)| Some(*node) == acceptor).map(|(_, cell)| &cell.number);
    let quorum: NodeSet = accepted
        .iter()
        .filter(|(_, cell)| Some(&cell.number) == number)
        .map(|(node, _)| *node)
        .collect();
    let is_quorum = quorum.len() >= then.cluster().quorums().commit(then.cluster().acceptors());
    finding.because(is_quorum.then_some(OfEntry::Quorum(quorum))).at(step)
}

/// The promise that has made a proposer give up its own value.
fn adoption(
    change: &Change,
    proposer: NodeId,
    proposal: &ProposalView,
) -> Option<(Cited, OfEntry)> {
    let own = proposal.own.clone().filter(|_| proposal.own != proposal.value)?;
    let cited = change
        .decisions(Decision::Adoption, change.end())
        .find(|cited| cited.node == Some(proposer))?;
    let (_, promised) = change.quorum_in(cited.step)?;
    let then = change.session.history().world_at(cited.step);

    let (from, _) = entries(&then).find(|(node, cell)| {
        promised.contains(*node) && Some(&cell.label) == proposal.value.as_ref()
    })?;
    Some((cited, OfEntry::Adopted { proposer, own, from }))
}

fn retry(change: &Change, proposer: NodeId) -> Option<(Cited, OfElection)> {
    let cited = change
        .new_decisions(Decision::Retry, change.end())
        .find(|cited| cited.node == Some(proposer))?;

    // A story may have delayed messages, without which the reader's action alone would have done no harm.
    let before = &change.before;
    let timeout = before.host(proposer).timers.iter().flatten().map(|timer| timer.due).min();
    let is_late = |packet: &&Packet| {
        packet.from.node() == Some(proposer) && timeout.is_some_and(|due| packet.due > due)
    };
    let slow =
        before.in_flight().iter().filter(is_late).filter_map(|packet| packet.to.node()).collect();
    Some((cited, OfElection::Retried { proposer, slow }))
}

fn nothing_chosen(change: &Change) -> Finding {
    let world = change.after;
    let holders =
        entries(world).map(|(node, _)| node).collect::<NodeSet>() & world.cluster().voters();
    let finding =
        Finding::essential(OfValue::NothingChosen { holders }).waiting(WaitSubject::Cluster);

    // A lost quorum has a finding of its own. In a challenge, the reader knows that they have yet to propose.
    let is_able = |(node, proposal): (NodeId, Box<ProposalView>)| {
        proposal.is_running && has_quorum(world, node)
    };
    if !can_decide(world) || (world.timers_manual() && !proposals(world).any(is_able)) {
        return finding;
    }
    finding.because(world.task().and_then(|task| stall(change, Wait::Task(task, None))))
}

/// A proposer that is stuck, although another one could succeed.
fn cut_off(change: &Change, node: NodeId, proposal: &ProposalView) -> Option<Finding> {
    let world = change.after;
    if !proposal.is_running || has_quorum(world, node) || !world.host(node).is_awake() {
        return None;
    }
    let reason =
        Because::Unreachable { node, missing: world.cluster().voters() - reached(world, node) };
    let finding = Finding::new(Claim::Node(node, OfNode::Defeated), Weight::Subject);
    Some(finding.because(Some(reason)).waiting(WaitSubject::Node(node.index())))
}

/// An acceptor that has restarted with the value that it had accepted.
fn remembers(change: &Change, node: NodeId) -> Option<Finding> {
    let stored = change
        .before
        .disk_view(node)?
        .log
        .pop()
        .filter(|_| change.after.cluster().voters().contains(node))?;
    let kept = change.after.node_view(node)?.log.pop().filter(|cell| cell.label == stored.label)?;
    Some(
        Finding::background(Claim::Node(node, OfNode::Remembers(kept.label)))
            .at(change.span.from + 1),
    )
}

/// Says why the loss of an acceptor does no harm.
fn enough_acceptors(change: &Change) -> Option<Finding> {
    let (before, world) = (&change.before, change.after);
    let (node, _) = proposals(world)
        .filter(|(_, proposal)| proposal.is_done)
        .max_by_key(|(_, proposal)| proposal.epoch)?;
    let (left, all) = (reached(world, node), world.cluster().voters());
    if (reached(before, node) - left).is_empty() || !has_quorum(world, node) {
        return None;
    }

    Some(Finding::background(OfCluster::StillQuorum {
        center: node,
        reached: left,
        all: all.len(),
    }))
}
