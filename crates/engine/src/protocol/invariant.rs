//! Invariants: theorems that are stated outside the nodes and checked after every event.

use super::Protocol;
use super::cluster::{Cluster, NodeId};

/// A theorem of the paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Invariant {
    /// Its name in the paper.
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

/// The invariants of a protocol: its type, and for each invariant its name, paper and section, sentence and check. All
/// of them are `INVARIANTS`, in this order.
macro_rules! invariants {
    ($protocol:ty; $($name:literal, $section:literal, $says:literal, $check:expr;)*) => {
        /// All invariants.
        pub static INVARIANTS: &[($crate::protocol::invariant::Invariant, $crate::protocol::invariant::Check<$protocol>)] = &[
            $(($crate::protocol::invariant::Invariant { name: $name, section: $section, description: $says }, $check)),*
        ];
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
}
