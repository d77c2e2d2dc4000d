//! Invariants: theorems that are stated outside the nodes and checked after every event.

mod titles;

pub use titles::in_plain_words;
pub use titles::title;

use super::Protocol;
use super::cluster::{Cluster, NodeId};
use super::command::Replies;

/// A theorem of the paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Invariant {
    /// Its name in scenarios and JSON, which is the paper's name if it has one. People read its [`title`].
    pub name: &'static str,
    /// Paper and section.
    pub section: &'static str,
    /// The theorem in our words.
    pub description: &'static str,
}

/// The check of an invariant for the node that just changed; a breach comes with what was seen, as a sentence.
///
/// The ghost still holds what was known before this event.
pub type Check<P> = fn(&<P as Protocol>::Ghost, &dyn Witness<P>) -> Result<(), String>;

/// Receives the name of each violated invariant, with a sentence that describes the violation.
pub type Report<'r> = &'r mut dyn FnMut(&'static str, String);

/// Declares the invariants of a protocol, each with its name, paper and section, description and check.
///
/// A check takes a `Change`, which holds what several checks need to know about one event. The protocol defines that type,
/// with a function `of(ghost, witness)` that returns `None` if there is nothing to check. The macro defines `INVARIANTS`,
/// whose checks can be called one by one, and `check`, which computes the `Change` once for all of them.
macro_rules! invariants {
    ($protocol:ty; $($name:literal, $section:literal, $says:literal, $check:expr;)*) => {
        /// All invariants.
        pub static INVARIANTS: &[($crate::protocol::invariant::Invariant, $crate::protocol::invariant::Check<$protocol>)] = &[
            $((
                $crate::protocol::invariant::Invariant { name: $name, section: $section, description: $says },
                |ghost, witness| check_one(ghost, witness, $check),
            )),*
        ];

        #[inline(never)]
        fn check_one(
            ghost: &Ghost,
            witness: &dyn $crate::protocol::invariant::Witness<$protocol>,
            check: fn(&Change) -> Result<(), String>,
        ) -> Result<(), String> {
            Change::of(ghost, witness).map_or(Ok(()), |change| check(&change))
        }

        /// Checks all invariants, in order.
        pub(super) fn check(
            ghost: &Ghost,
            witness: &dyn $crate::protocol::invariant::Witness<$protocol>,
            report: $crate::protocol::invariant::Report,
        ) {
            if let Some(change) = Change::of(ghost, witness) {
                check_change(&change, report);
            }
        }

        fn check_change(change: &Change, report: $crate::protocol::invariant::Report) {
            $(if let Err(seen) = $check(change) {
                report($name, seen);
            })*
        }
    };
}
pub(crate) use invariants;

/// Everything that an invariant may look at: all nodes and disks at one instant, and the node that just changed.
pub trait Witness<P: Protocol> {
    /// The cluster.
    fn cluster(&self) -> &Cluster;
    /// The node that handled the last event.
    fn changed(&self) -> NodeId;
    /// A node that is up.
    fn node(&self, node: NodeId) -> Option<&P>;
    /// A node's durable state on its disk.
    fn disk(&self, node: NodeId) -> &P::Stable;
    /// The rules that are switched off.
    fn rules_off(&self) -> &[&'static super::rule::Rule] {
        &[]
    }
    /// True unless a rule is switched off.
    fn enforces(&self, rule: &'static super::rule::Rule) -> bool {
        !self.rules_off().contains(&rule)
    }
    /// The replies that each client has counted last, if clients wait for matching ones.
    fn replies(&self) -> &[Replies] {
        &[]
    }
}
