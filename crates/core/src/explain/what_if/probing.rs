//! The request that a what-if sends if nothing else shows the effect of the reader's action.

use super::change::Change;
use super::finding::{Finding, Weight};
use crate::explain::stall::client::is_committed;
use quorarium_engine::protocol::command::{CallId, Reply, in_sentence};
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// Tells the reader about that request, and about its result.
pub(super) fn finding(change: &Change) -> Option<Finding> {
    let (world, step) = (change.after, change.span.probe?);
    let record = change.session.record(step)?;
    if record.kind == EventKind::Propose {
        let node = world.cluster().nodes().nth(record.node.into())?;
        let value = in_sentence(&world.node_view(node)?.proposal?.own?);
        let says = tr!(
            "To test the cluster, {proposer} proposes {value}.",
            proposer = change.name(node),
            value
        );
        return Some(Finding::new(says, Weight::Probe));
    }

    let call = world.clients().calls().into_iter().find(|call| call.invoked == step)?;
    let (client, label) = (call.client, call.operation.to_string());
    let is_confirmed = |world: &World| {
        world.clients().get(client).is_some_and(|state| {
            state.sequence == call.sequence && state.heard == Some(Reply::Done)
        })
    };
    // In Multi-Paxos, a value can be chosen before any node knows it.
    let has_succeeded = |world: &World| {
        is_confirmed(world)
            || is_committed(world, CallId { client, sequence: call.sequence })
            || world.decided().iter().any(|cell| cell.label == label && !cell.committed)
    };

    let (command, decided) = (in_sentence(&call.operation.brief()), change.decided());
    if !has_succeeded(world) {
        let says = tr!(
            "To test the cluster, {client} sends {command}, which is not {decided}.",
            client,
            command,
            decided
        );
        return Some(Finding::new(says, Weight::Probe));
    }
    let says = tr!(
        "To test the cluster, {client} sends {command}, which is {decided}.",
        client,
        command,
        decided
    );
    Some(Finding::new(says, Weight::Probe).at(change.when(has_succeeded)))
}
