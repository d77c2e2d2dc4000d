//! Tracks the step that last changed each variable of a node.

use super::inspect::{Inspect, LargeVariable, Variable};
use std::fmt;
use std::rc::Rc;

/// The variables of a node as they were after its last event, in the order of inspection.
#[derive(Clone, Default)]
pub struct Tracker {
    variables: Vec<Tracked>,
    /// The position of the next variable in the current inspection.
    position: usize,
    step: u64,
    /// The last step that changed any variable.
    changed_in: u64,
}

#[derive(Clone)]
struct Tracked {
    /// It is not used if there is a copy.
    digest: u64,
    /// A copy of a large variable, whose digest is computed only for a fingerprint.
    copy: Option<Rc<dyn LargeVariable>>,
    written_in: u64,
}

impl Tracker {
    /// Prepares for the inspection of the node after a step.
    pub(crate) fn begin(&mut self, step: u64) -> &mut Self {
        (self.position, self.step) = (0, step);
        self
    }

    /// The last step that changed any variable.
    pub(crate) fn changed_in(&self) -> u64 {
        self.changed_in
    }

    /// The step that last changed the variable at a position, or 0.
    pub(crate) fn written_in(&self, position: usize) -> u64 {
        self.variables.get(position).map_or(0, |variable| variable.written_in)
    }

    /// The digest of each variable, with the step that last changed it.
    pub(crate) fn digests(&self) -> impl Iterator<Item = (u64, u64)> {
        let digest = |it: &Tracked| it.copy.as_ref().map_or(it.digest, |copy| copy.digest());
        self.variables.iter().map(move |variable| (digest(variable), variable.written_in))
    }

    #[inline(never)]
    fn compare(&mut self, digest: u64) {
        if self.variables.get(self.position).is_none_or(|last| last.digest != digest) {
            self.record(digest, None);
        }
        self.position += 1;
    }

    #[inline(never)]
    fn record(&mut self, digest: u64, copy: Option<Rc<dyn LargeVariable>>) {
        let changed = Tracked { digest, copy, written_in: self.step };
        match self.variables.get_mut(self.position) {
            Some(variable) => *variable = changed,
            None => self.variables.push(changed),
        }
        self.changed_in = self.step;
    }
}

// Where a node's `inspect` is inlined, these methods are too, and no call has to go through a vtable.
impl Inspect for Tracker {
    #[inline(always)]
    fn group(&mut self, _title: &'static str) {}

    #[inline(always)]
    fn variable(&mut self, _name: &'static str, value: &dyn Variable) {
        self.compare(value.digest());
    }

    fn large_variable(&mut self, _name: &'static str, value: &dyn LargeVariable) {
        let last = self.variables.get(self.position).and_then(|last| last.copy.as_deref());
        if last.is_none_or(|last| !value.equals(last)) {
            self.record(0, Some(value.copy()));
        }
        self.position += 1;
    }
}

impl fmt::Debug for Tracker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "variables as of step {}", self.changed_in)
    }
}
