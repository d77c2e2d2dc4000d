//! A replica's durable state: its view, its log, its stable checkpoint, and the requests that it has executed.

use super::certificate::{Assignment, Certificate, CheckpointProof, Phase};
use super::message::NewView;
use crate::protocol::command::Command;
use crate::protocol::shared_map::SharedMap;
use crate::protocol::shared_vec::SharedVec;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Persistent {
    pub(super) view: u64,
    /// True from the moment that it asks for `view` until it enters that view.
    pub(super) is_changing: bool,
    /// The NewView of the last view that it entered, which it passes on to replicas that missed it.
    pub(super) new_view: Option<Rc<NewView>>,
    /// The sequence numbers above the stable checkpoint.
    pub(super) log: SharedMap<u64, Slot>,
    pub(super) checkpoint: CheckpointProof,
    /// The executed requests, from sequence number 1. They stand for the state of the service.
    pub(super) executed: SharedVec<Execution>,
}

impl Default for Persistent {
    fn default() -> Self {
        Persistent {
            view: 1,
            is_changing: false,
            new_view: None,
            log: SharedMap::default(),
            checkpoint: CheckpointProof::default(),
            executed: SharedVec::new(),
        }
    }
}

/// What a replica knows about one sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The PrePrepare that it has sent or accepted in the last view that it entered.
    pub accepted: Option<Assignment>,
    /// The certificate from the highest view in which it prepared a request.
    pub prepared: Option<Certificate>,
    pub committed: Option<Certificate>,
}

impl Slot {
    /// The assignment to show: the committed one, or else the accepted or the prepared one.
    pub fn assignment(&self) -> Option<&Assignment> {
        let prepared = self.prepared.as_ref().map(|it| &it.assignment);
        let committed = self.committed.as_ref().map(|it| &it.assignment);
        committed.or(self.accepted.as_ref()).or(prepared)
    }

    /// True if the replica has prepared the assignment that it accepted.
    pub(crate) fn is_prepared(&self) -> bool {
        self.prepared.as_ref().is_some_and(|it| Some(&it.assignment) == self.accepted.as_ref())
    }

    /// True if the replica needs no more votes in this phase.
    pub fn has_completed(&self, phase: Phase) -> bool {
        match phase {
            Phase::Prepare => self.is_prepared(),
            Phase::Commit => self.committed.is_some(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Execution {
    pub request: Command,
    /// True if the request had no effect, because its client's timestamp was not new.
    pub is_repeat: bool,
}

impl Persistent {
    /// The sequence number of the last executed request.
    pub(super) fn last_executed(&self) -> u64 {
        self.executed.len() as u64
    }

    /// The request that was executed with a sequence number.
    pub(super) fn executed_at(&self, sequence: u64) -> Option<&Command> {
        Some(&self.executed.get(sequence.checked_sub(1)? as usize)?.request)
    }

    /// True if the request was executed with the sequence number that an assignment gives it.
    pub(super) fn has_executed(&self, assignment: &Assignment) -> bool {
        self.executed_at(assignment.sequence) == Some(&assignment.request)
    }

    pub(super) fn slot(&mut self, sequence: u64) -> &mut Slot {
        self.log.get_or_insert_with(sequence, Slot::default)
    }

    /// The assignments that it has accepted in the last view that it entered, in order.
    pub(super) fn accepted(&self) -> impl DoubleEndedIterator<Item = &Assignment> {
        self.log.iter().filter_map(|(_, slot)| slot.accepted.as_ref())
    }

    pub(super) fn accepted_at(&self, sequence: u64) -> Option<&Assignment> {
        self.log.get(&sequence)?.accepted.as_ref()
    }
}
