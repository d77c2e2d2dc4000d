//! The request that a what-if sends if nothing else shows the effect of the reader's action.

use super::change::Change;
use super::claim::{Claim, OfValue, Write, WriteFate};
use super::finding::{Finding, Weight};
use super::{progress, writes};
use crate::explain::stall::WaitSubject;
use crate::explain::stall::wait::{Wait, has_leaders};
use quorarium_engine::protocol::command::CallId;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

/// Tells the reader about that request, and about its result.
pub(super) fn finding(change: &Change) -> Option<Finding> {
    let (world, step) = (change.after, change.span.probe?);
    let record = change.session.record(step)?;
    if record.kind == EventKind::Propose {
        let proposer = world.cluster().nodes().nth(record.node.into())?;
        let value = world.node_view(proposer)?.proposal?.own?;
        return Some(Finding::new(OfValue::Probe { proposer, value }, Weight::Probe));
    }

    let call = world.clients().calls().into_iter().find(|call| call.invoked == step)?;
    let write = Write {
        label: call.operation.to_string(),
        call: Some(CallId { client: call.client, sequence: call.sequence }),
    };
    let is_committed = |world: &World| matches!(write.fate(world), WriteFate::Committed { .. });
    let fate = WriteFate::Probe { is_committed: is_committed(world) };

    let finding = Finding::new(Claim::Writes(vec![write.clone()], fate), Weight::Probe);
    if !is_committed(world) {
        // Where there is a leader, the obstacle has a finding of its own.
        let wait = write.call.filter(|_| !has_leaders(world)).map(Wait::Client);
        let reason = wait.and_then(|wait| progress::stall(change, wait));
        return Some(finding.because(reason).waiting(WaitSubject::Client(call.client)));
    }
    let step = change.when(is_committed);
    Some(finding.explained(writes::why_committed(change, &write, step)).at(step))
}
