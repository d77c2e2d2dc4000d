//! What has become of the proposals, in a protocol that chooses a single value.

use super::change::Change;
use super::finding::{Finding, Weight};
use super::progress::{can_decide, stalled};
use crate::explain::stall::WaitSubject;
use crate::explain::stall::cause::names;
use crate::explain::stall::wait::Wait;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::protocol::headline::{capitalised, in_words};
use quorarium_engine::protocol::inspect::{NodeView, ProposalView};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::network::Packet;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let world = change.after;
    let mut all = Vec::from_iter(match chosen_value(world) {
        Some(value) => Some(chosen(change, &value)),
        None => nothing_chosen(change),
    });

    if can_decide(world) {
        all.extend(
            proposals(world).filter_map(|(node, proposal)| cut_off(change, node, &proposal)),
        );
        all.extend(
            change.touched(EventKind::Restart).iter().filter_map(|node| remembers(change, node)),
        );

        // If the reader's action has changed nothing, the reason for that is the answer, and not what the test has chosen.
        let place = if change.span.probe.is_some() { 0 } else { all.len() };
        all.splice(place..place, enough_acceptors(change));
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

fn chosen(change: &Change, label: &str) -> Finding {
    let (before, value) = (&change.before, &in_sentence(label));
    let is_new = chosen_value(before).is_none();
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

    let says = match (is_new, is_known) {
        (true, true) => tr!("{value} is chosen.", value),
        (true, false) => tr!("{value} is chosen, but no node knows it.", value),
        (false, _) => tr!("{value} stays chosen.", value),
    };
    let reason = finished.as_ref().map(|(node, proposal)| how_it_finished(change, *node, proposal));
    let finding = Finding::new(says, Weight::Essential).because(match reason {
        None if is_new => {
            tr!("Enough acceptors have accepted it, although its proposer has not heard so.")
                .to_string()
        }
        reason => reason.unwrap_or_default(),
    });

    match finished {
        Some((node, proposal)) if proposal.own != proposal.value => {
            finding.at(change.when(|world| {
                proposals(world).any(|(other, past)| other == node && past.value == proposal.value)
            }))
        }
        _ if is_new => finding.at(change.when(|world| chosen_value(world).is_some())),
        Some(_) => finding.at(change.after.steps()),
        None => finding,
    }
}

fn how_it_finished(change: &Change, node: NodeId, proposal: &ProposalView) -> String {
    let proposer = change.name(node);
    if let (Some(own), Some(value)) = (&proposal.own, &proposal.value)
        && own != value
    {
        let (own, value) = (in_sentence(own), in_sentence(value));
        return tr!(
            "{proposer} wanted {own}, but a promise reported {value}, so it had to adopt that value.",
            proposer,
            own,
            value
        );
    }

    let has_retried = change.records().any(|(_, record)| {
        record.kind == EventKind::Timer && record.node == node.0 && record.changed
    });
    if !has_retried {
        return String::new();
    }

    // A story may have delayed messages, without which the reader's action alone would have done no harm.
    let before = &change.before;
    let timeout = before.host(node).timers.iter().flatten().map(|timer| timer.due).min();
    let is_late = |packet: &&Packet| {
        packet.from.node() == Some(node) && timeout.is_some_and(|due| packet.due > due)
    };
    let slow: NodeSet =
        before.in_flight().iter().filter(is_late).filter_map(|packet| packet.to.node()).collect();
    match slow.is_empty() {
        true => tr!("{proposer} timed out, and succeeded with a higher proposal number.", proposer),
        false => tr!(
            "The messages to {nodes} were slow, so {proposer} timed out, and succeeded with a higher proposal number.",
            nodes = names(before, slow),
            proposer
        ),
    }
}

fn nothing_chosen(change: &Change) -> Option<Finding> {
    let world = change.after;
    let says = tr!("No value is chosen.").to_string();
    let is_able = |(node, proposal): (NodeId, Box<ProposalView>)| {
        proposal.is_running && has_quorum(world, node)
    };
    if proposals(world).any(is_able) {
        return Some(stalled(change, says, &Wait::Task(world.task()?, None)));
    }

    let has_accepted = |node: &NodeId| {
        let view = world.node_view(*node).or_else(|| world.disk_view(*node));
        view.is_some_and(|view| !view.log.is_empty())
    };
    let holders: NodeSet = world.cluster().voters().iter().filter(has_accepted).collect();
    let mut reason = String::new();
    // In a challenge, the reader knows that they have yet to propose.
    if can_decide(world) && !world.timers_manual() {
        reason += tr!("No running proposer has a proposal that can succeed.");
    }
    if !holders.is_empty() {
        reason += " ";
        reason += &tr!(
            "A later proposer may still adopt a value from {nodes}.",
            nodes = names(world, holders)
        );
    }
    Some(Finding::new(says, Weight::Essential).because(reason.trim()).waiting(WaitSubject::Cluster))
}

/// A proposer that is stuck, although another one could succeed.
fn cut_off(change: &Change, node: NodeId, proposal: &ProposalView) -> Option<Finding> {
    if !proposal.is_running || has_quorum(change.after, node) {
        return None;
    }
    let says = tr!(
        "{proposer} cannot reach {quorum}, so its proposal cannot finish.",
        proposer = change.name(node),
        quorum = change.quorum()
    );
    Some(Finding::new(says, Weight::Essential).waiting(WaitSubject::Node(node.index())))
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
    let says = tr!(
        "{node} still has {value}, which it had stored on its disk.",
        node = change.name(node),
        value = in_sentence(&kept.label)
    );
    Some(Finding::new(says, Weight::Background).at(change.span.from + 1))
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

    let (count, all) = (capitalised(&in_words(left.len())), in_words(all.len()));
    let says =
        tr!("{count} of {all} acceptors are still {quorum}.", count, all, quorum = change.quorum());
    Some(Finding::new(says, Weight::Background))
}
