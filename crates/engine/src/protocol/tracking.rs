//! Tracks the step that last changed each variable of a node.

use super::inspect::{Inspect, LargeVariable, Variable};
use litemap::LiteMap;
use std::fmt;
use std::rc::Rc;

/// The variables of a node as they were after its last event, in the order of inspection.
#[derive(Clone, Default)]
pub struct Tracker {
    variables: Vec<Tracked>,
    /// The version of each corrected variable and the step that last changed it, by position.
    corrected: LiteMap<usize, (u64, u64)>,
    /// The position of the next variable in the current inspection.
    position: usize,
    step: u64,
    /// The last step that changed any variable.
    changed_in: u64,
}

#[derive(Clone)]
struct Tracked {
    last: Last,
    written_in: u64,
}

#[derive(Clone)]
enum Last {
    Small {
        version: u64,
        digest: u64,
    },
    /// A copy, whose digest is computed only for a fingerprint.
    Large(Rc<dyn LargeVariable>),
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
        match self.corrected.get(&position) {
            Some((_, step)) => *step,
            None => self.variables.get(position).map_or(0, |variable| variable.written_in),
        }
    }

    /// The digest of each variable, with the step that last changed it.
    pub(crate) fn digests(&self) -> impl Iterator<Item = (u64, u64)> {
        self.variables.iter().map(|Tracked { last, written_in }| match last {
            Last::Small { digest, .. } => (*digest, *written_in),
            Last::Large(copy) => (copy.digest(), *written_in),
        })
    }

    fn last(&self) -> Option<&Last> {
        self.variables.get(self.position).map(|variable| &variable.last)
    }

    #[inline(never)]
    fn record(&mut self, last: Last) {
        let changed = Tracked { last, written_in: self.step };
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
        let version = value.version();
        if !matches!(self.last(), Some(Last::Small { version: last, .. }) if *last == version) {
            self.record(Last::Small { version, digest: value.digest() });
        }
        self.position += 1;
    }

    fn corrected(&mut self, name: &'static str, value: &dyn Variable, earlier: &dyn Variable) {
        let version = value.version();
        if self.corrected.get(&self.position).is_none_or(|(last, _)| *last != version) {
            self.corrected.insert(self.position, (version, self.step));
            self.changed_in = self.step;
        }

        self.variable(name, earlier);
    }

    fn large_variable(&mut self, _name: &'static str, value: &dyn LargeVariable) {
        if !matches!(self.last(), Some(Last::Large(last)) if value.equals(&**last)) {
            self.record(Last::Large(value.copy()));
        }
        self.position += 1;
    }
}

impl fmt::Debug for Tracker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "variables as of step {}", self.changed_in)
    }
}
