//! The observer's record of [consequences](crate::protocol::consequence), and of the writes that can never be committed.
//!
//! The record is part of a world, so it is the same after seeking, replaying or opening a link.

mod reads;

use crate::protocol::command::{CallId, Origin};
use crate::protocol::consequence::{Consequence, LostEntry};
use crate::protocol::shared_map::SharedMap;
pub(crate) use reads::Reads;
use std::rc::Rc;

/// The maximum number of consequences that are kept. A long run without any user action drops the oldest.
const KEPT: usize = 12;

/// A consequence, with the step in which it happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Noticed {
    /// The step.
    pub step: u64,
    /// What happened.
    pub what: Rc<Consequence>,
    /// True if another node has already lost the same entry since the user last acted.
    pub is_repeat: bool,
}

/// What the observer has noticed.
#[derive(Clone, Debug, Default)]
pub struct Consequences {
    /// The consequences since the user last acted, oldest first.
    recent: Vec<Noticed>,
    /// While the last consequence holds the headline, the template of the headline that it hides.
    pub(super) hides: Option<&'static str>,
    /// The overwritten writes at whose indexes nothing is committed yet.
    undecided: Vec<LostEntry>,
    /// The highest index that any node has applied.
    applied: u64,
    /// For each lost write, the step in which it was lost. A call that was retried maps to `None`, because another copy
    /// of it may still be committed.
    fates: SharedMap<CallId, Option<u64>>,
    pub(crate) reads: Reads,
    /// The first stale read that proved that the clients' history is not linearizable.
    pub(super) first_stale_read: Option<Noticed>,
}

impl Consequences {
    /// The consequences since the user last acted, oldest first.
    pub fn recent(&self) -> &[Noticed] {
        &self.recent
    }

    /// The step from which a client's write can never be committed, if there is one.
    pub fn lost_in(&self, call: CallId) -> Option<u64> {
        *self.fates.get(&call)?
    }

    /// The first stale read that proved that the clients' history is not linearizable.
    pub fn first_stale_read(&self) -> Option<&Noticed> {
        self.first_stale_read.as_ref()
    }

    pub(crate) fn notice(&mut self, step: u64, what: Rc<Consequence>) {
        let first_lost = |what: &Consequence| match what {
            Consequence::Overwritten(it) => it.entries.first().map(|entry| entry.origin),
            _ => None,
        };
        let is_repeat = first_lost(&what)
            .is_some_and(|lost| self.recent.iter().any(|it| first_lost(&it.what) == Some(lost)));
        if self.recent.len() == KEPT {
            self.recent.remove(0);
        }
        self.recent.push(Noticed { step, what, is_repeat });
    }

    /// Forgets the consequences of earlier steps, because the user has moved on.
    pub(super) fn forget_before(&mut self, step: u64) {
        self.recent.retain(|it| it.step >= step);
        self.hides = None;
    }

    /// Starts to track an overwritten write, which a later leader may still commit.
    pub(super) fn track(&mut self, entry: &LostEntry) {
        if self.undecided.iter().all(|it| it.origin != entry.origin) {
            self.undecided.push(entry.clone());
        }
    }

    pub(super) fn note_retry(&mut self, call: CallId) {
        self.fates.insert(call, None);
    }

    /// True if the call was sent more than once.
    pub fn was_retried(&self, call: CallId) -> bool {
        matches!(self.fates.get(&call), Some(None))
    }

    /// In Raft and Multi-Paxos, an origin's counter is its index. In ZAB it is at most the index.
    pub(super) fn note_applied(&mut self, origin: Origin) {
        self.applied = self.applied.max(origin.counter);
    }

    /// Forgets the highest applied index, because a new cluster may reuse indexes.
    pub(super) fn forget_applied(&mut self) {
        self.applied = 0;
    }

    /// Removes and returns the tracked writes at whose indexes an entry is now committed. `commands` is the number of
    /// committed commands.
    pub(super) fn take_decided(&mut self, commands: u64) -> Vec<LostEntry> {
        let committed = self.applied.max(commands);
        self.undecided.extract_if(.., |it| it.index <= committed).collect()
    }

    pub(super) fn is_tracking(&self) -> bool {
        !self.undecided.is_empty()
    }

    pub(super) fn note_lost(&mut self, call: CallId, step: u64) {
        self.fates.get_or_insert_with(call, || Some(step));
    }
}
