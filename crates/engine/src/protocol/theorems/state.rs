//! Everything in a state that can affect its future, as a proof reads it.

use crate::protocol::Protocol;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::erased::{AnyGhost, AnyMessage, AnyNode, AnyStable};
use crate::protocol::options::{OptionSpec, Settings};

/// The facts about a run that are the same for all of its nodes.
#[derive(Clone)]
pub struct Premises<'a> {
    pub cluster: &'a Cluster,
    pub settings: &'a Settings,
    /// The nodes that have crashed, and stay cut off from all others even if they restart.
    pub down: NodeSet,
    /// The options that have been set since the first step.
    pub changed_options: Vec<&'a str>,
    /// True if an operator has ever asked for a membership change.
    pub has_changed_members: bool,
}

impl Premises<'_> {
    /// True if an option may have had another value earlier in the run.
    pub(crate) fn has_changed(&self, option: &OptionSpec) -> bool {
        self.changed_options.contains(&option.name)
    }
}

/// The state of any protocol.
pub struct AnyState<'a> {
    pub premises: Premises<'a>,
    pub(crate) ghost: &'a AnyGhost,
    pub(crate) nodes: Vec<Option<&'a dyn AnyNode>>,
    /// For each node, its durable state, and then its writes that wait for an fsync.
    pub(crate) disks: Vec<Vec<&'a AnyStable>>,
    pub(crate) messages: Vec<(NodeId, NodeId, &'a AnyMessage)>,
}

impl AnyState<'_> {
    pub(crate) fn read<P: Protocol>(&self) -> State<'_, P> {
        State { any: self, ghost: self.ghost.read() }
    }
}

/// A state with its protocol's types.
pub struct State<'a, P: Protocol> {
    any: &'a AnyState<'a>,
    pub(crate) ghost: &'a P::Ghost,
}

impl<'a, P: Protocol> std::ops::Deref for State<'a, P> {
    type Target = Premises<'a>;

    fn deref(&self) -> &Premises<'a> {
        &self.any.premises
    }
}

impl<'a, P: Protocol> State<'a, P> {
    /// A node that is up.
    pub(crate) fn node(&self, node: NodeId) -> Option<&'a P> {
        self.any.nodes[node.index()].map(|it| it.process_as::<P>())
    }

    pub(crate) fn running(&self) -> impl Iterator<Item = &'a P> {
        self.cluster.nodes().filter_map(|it| self.node(it))
    }

    /// The state that would survive a crash now.
    pub(crate) fn disk(&self, node: NodeId) -> &'a P::Stable {
        self.any.disks[node.index()][0].read()
    }

    /// Each persistent state from which a node may continue, depending on whether and when it
    /// crashes.
    pub(crate) fn versions(&self, node: NodeId) -> impl Iterator<Item = &'a P::Stable> {
        let written = self.any.disks[node.index()].iter().map(|it| it.read::<P::Stable>());
        written.chain(self.node(node).map(P::stable))
    }

    /// The messages that may still arrive, each after its sender and its receiver. They include
    /// those that wait for an fsync.
    pub(crate) fn messages(&self) -> impl Iterator<Item = (NodeId, NodeId, &'a P::Message)> {
        self.any.messages.iter().map(|&(from, to, message)| (from, to, message.read()))
    }
}
