//! Where the writes of a register have ended up. Without a log, nodes can overwrite a confirmed write, or disagree forever.

use super::calls;
use super::change::Change;
use super::claim::{Cited, Claim, OfEntry, OfValue, Write, WriteFate};
use super::finding::{Finding, Weight};
use super::writes::entries;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, Reply};
use quorarium_engine::protocol::profile::Guarantee;
use quorarium_engine::sim::linearize::CallRecord;
use quorarium_engine::sim::world::World;
use quorarium_engine::state_machine::key_value::written_key;

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let mut writes = change.after.clients().calls();
    writes.retain(|call| {
        written_key(&call.operation).is_some() && Some(call.invoked) != change.span.probe
    });

    // With quorums, a read finds the latest write wherever the copies are, so only the results matter.
    let mut all = Vec::new();
    if change.after.protocol().profile().guarantee == Guarantee::Nothing {
        all.extend(writes.iter().find_map(|write| overwritten(change, write, &writes)));
        all.extend(writes.iter().rev().find_map(|write| missing(change, write, &writes)));
    }
    all.extend(calls::results(change, |_| true));

    if all.is_empty()
        && change.span.probe.is_none()
        && let Some(last) = writes.last()
    {
        let (label, holders) = (last.operation.to_string(), holders(change.after, last));
        all.extend(
            (!holders.is_empty())
                .then(|| Finding::new(OfValue::Copies { label, holders }, Weight::Subject)),
        );
    }
    all
}

fn holders(world: &World, write: &CallRecord) -> NodeSet {
    let label = write.operation.to_string();
    entries(world).filter(|(_, cell)| cell.label == label).map(|(node, _)| node).collect()
}

/// The other write to the same key that a node keeps.
fn rival<'c>(
    world: &World,
    node: NodeId,
    write: &CallRecord,
    all: &'c [CallRecord],
) -> Option<&'c CallRecord> {
    let is_rival = |other: &&CallRecord| {
        other.operation != write.operation
            && written_key(&other.operation) == written_key(&write.operation)
    };
    all.iter().filter(is_rival).rfind(|other| holders(world, other).contains(node))
}

/// A confirmed write that has given way to another client's. A client that replaces its own value has lost nothing.
fn overwritten(change: &Change, write: &CallRecord, all: &[CallRecord]) -> Option<Finding> {
    let node = (holders(&change.before, write) - holders(change.after, write)).iter().next()?;
    let step = change.when(|world| !holders(world, write).contains(node));
    let then = change.session.history().world_at(step);
    let winner = rival(&then, node, write, all).filter(|winner| winner.client != write.client)?;
    let rule = change.line(step)?.event.citations.first()?.rule;

    let was_confirmed = matches!(write.answered, Some((_, Reply::Done)));
    let lost = Write {
        label: write.operation.to_string(),
        call: Some(CallId { client: write.client, sequence: write.sequence }),
    };
    let reason = (
        Cited { step, node: Some(node), rule },
        OfEntry::LaterTimestamp(winner.operation.to_string()),
    );
    let claim = Claim::Writes(vec![lost], WriteFate::Overwritten { node, was_confirmed });
    Some(Finding::essential(claim).explained(Some(reason)).at(step))
}

/// A write that some nodes never get.
fn missing(change: &Change, write: &CallRecord, all: &[CallRecord]) -> Option<Finding> {
    let (world, label) = (change.after, write.operation.to_string());
    let holders = holders(world, write);
    let lacking = world.cluster().nodes().collect::<NodeSet>() - holders;
    let (holder, other) = holders.iter().next().zip(lacking.iter().next())?;

    let claim = match rival(world, other, write, all) {
        Some(rival) => {
            let mut kept = [(holder, label), (other, rival.operation.to_string())];
            kept.rotate_left(usize::from(other < holder));
            OfValue::Diverged(kept)
        }
        None => OfValue::Copies { label, holders },
    };

    // A paused node still has the message waiting for it.
    let is_final = lacking.iter().all(|node| !world.host(node).paused);
    let finding = Finding::new(claim, Weight::Subject).because(
        is_final
            .then_some(OfEntry::NotResent { label: write.operation.to_string(), nodes: lacking }),
    );

    // The reader's action has decided it only if some message was still going to bring the nodes together.
    let was_open = write.invoked > change.span.from
        || change
            .before
            .in_flight()
            .iter()
            .any(|packet| packet.to.node().is_some_and(|node| lacking.contains(node)));
    Some(if was_open {
        Finding { weight: Weight::Essential, ..finding.at(change.span.from + 1) }
    } else {
        finding
    })
}
