//! Actions: everything that can be done to a world, as values.

use super::local::Local;
use crate::protocol::Given;
use crate::protocol::cluster::{ClientId, Cluster, NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::protocol::erased::{AnyMessage, AnyProtocol};
use crate::protocol::membership::AdminRequest;
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;

/// An action on a world. Names are resolved: a history replays its actions without looking anything up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A message arrives now.
    Deliver(u64),
    /// A message is lost now.
    Drop(u64),
    /// A second copy of a message is in flight.
    Duplicate(u64),
    /// A message arrives later than it would have.
    Delay(u64, Micros),
    /// A timer fires now: the node, and the timer's position among the protocol's timers.
    Fire(NodeId, usize),
    /// A sync in progress completes now.
    Sync(NodeId),
    /// A node stops: all that is not durable is lost.
    Crash(NodeId),
    /// A crashed node starts from its disk.
    Restart(NodeId),
    /// A node starts from an empty disk.
    Wipe(NodeId),
    /// A process pauses: it loses nothing and handles nothing.
    Pause(NodeId),
    /// A paused process resumes.
    Resume(NodeId),
    /// Link directions are cut.
    Cut(Vec<(NodeId, NodeId)>),
    /// Link directions are healed.
    Heal(Vec<(NodeId, NodeId)>),
    /// A client sends a new command to a node.
    Request {
        /// The client.
        client: ClientId,
        /// The command.
        operation: Operation,
        /// The node.
        to: NodeId,
    },
    /// A node is told to propose a value.
    Propose {
        /// The node.
        proposer: NodeId,
        /// The value.
        value: Operation,
        /// The round of its proposal number. If it is `None`, the node chooses the round.
        round: Option<u64>,
    },
    /// The oracle names the leader.
    Elect {
        /// The leader.
        leader: NodeId,
        /// The other nodes that the oracle tells.
        followers: Vec<NodeId>,
    },
    /// An operator sends a request to the leader.
    Admin {
        /// The request.
        request: AdminRequest,
        /// The leader.
        to: NodeId,
        /// The names of the servers that are started for the request. They become the next nodes in order.
        started: Vec<String>,
    },
    /// A node replaces the applied part of its log with a snapshot.
    Snapshot(NodeId),
    /// A client sends its last command again to a node, with the same number.
    Retry {
        /// The client.
        client: ClientId,
        /// The node.
        to: NodeId,
    },
    /// An option is set. This is not an event.
    Set {
        /// The option's name.
        option: String,
        /// Its value, as text.
        value: String,
    },
    /// An option is set for one link or one node. This is not an event.
    SetLocal(Local),
    /// A node's clock rate is set, in thousandths of normal speed. This is not an event.
    Clock(NodeId, u32),
    /// A rule is switched on or off. This is not an event.
    Rule(&'static Rule, bool),
    /// Timers are switched to manual or automatic. This is not an event.
    TimersManual(bool),
    /// Message delivery is switched to manual or automatic. This is not an event.
    NetworkManual(bool),
    /// The clock advances to an instant before the next event. This is not an event.
    Wait(Micros),
    /// An operator or a fault acts on disks.
    Disk(DiskAction),
    /// A node receives a message that no node sent.
    Tell(Box<Told>),
    /// An operator saves or restores a backup.
    Backup(Box<BackupAction>),
    /// A node becomes Byzantine for the rest of the run.
    Byzantine(NodeId),
    /// A Byzantine node changes one of its messages in flight.
    Change(u64, Box<Lie>),
    /// A message stays in flight until it is released, or is delivered by hand.
    Hold(u64),
    /// A held message can arrive again.
    Release(u64),
}

/// A change to a message. It is kept as text, because only the protocol knows its own messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lie {
    /// The field.
    pub field: String,
    /// Its new value.
    pub value: String,
}

/// A message that a scenario makes up. It is kept as text, because only the protocol knows its own messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    /// The receiver.
    pub to: NodeId,
    /// The node that it appears to come from.
    pub from: NodeId,
    /// Its type.
    pub kind: String,
    /// Its fields and their values.
    pub fields: Vec<(String, FieldValue)>,
}

/// The value of a field of a [`Told`] message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FieldValue {
    /// One word.
    Word(String),
    /// Words in square brackets.
    List(Vec<String>),
}

impl Told {
    /// Builds the protocol's message, or returns the reason why the protocol has no such message.
    pub fn message(
        &self,
        protocol: &dyn AnyProtocol,
        cluster: &Cluster,
    ) -> Result<AnyMessage, String> {
        let lists: Vec<Vec<&str>> = self.fields.iter().map(|(_, value)| value.items()).collect();
        let fields = self.fields.iter().zip(&lists).map(|((name, value), items)| match value {
            FieldValue::Word(word) => (name.as_str(), Given::Word(word)),
            FieldValue::List(_) => (name.as_str(), Given::List(items)),
        });
        protocol.message(&self.kind, &fields.collect::<Vec<_>>(), cluster)
    }
}

impl FieldValue {
    fn items(&self) -> Vec<&str> {
        match self {
            FieldValue::Word(_) => Vec::new(),
            FieldValue::List(items) => items.iter().map(String::as_str).collect(),
        }
    }
}

/// An action on disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskAction {
    /// A node restarts as the only member of a new cluster.
    ForceNewCluster(NodeId),
    /// A node's state machine is saved: short for [`BackupAction::Save`] without a name.
    Backup(NodeId),
    /// The whole cluster restarts from the latest backup: short for [`BackupAction::Restore`] without options.
    Restore,
    /// A crashed node's disk loses the end of its log.
    Corrupt {
        /// The node.
        node: NodeId,
        /// The index of the first entry that is lost.
        from: u64,
    },
}

impl DiskAction {
    /// The node that it names, if any.
    pub(crate) fn node(self) -> Option<NodeId> {
        match self {
            DiskAction::ForceNewCluster(node)
            | DiskAction::Backup(node)
            | DiskAction::Corrupt { node, .. } => Some(node),
            DiskAction::Restore => None,
        }
    }
}

/// An action on backups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BackupAction {
    /// A node's state machine is saved. It replaces an earlier backup with the same name.
    Save {
        /// The node.
        node: NodeId,
        /// The name of the backup, if it has one.
        name: Option<String>,
    },
    /// The whole cluster restarts from a backup.
    Restore {
        /// The name of the backup, unless it is the latest one.
        name: Option<String>,
        /// The amount by which a service's revision is raised, or 0. A raised revision is also marked as compacted.
        bump_revision: u64,
    },
}

impl BackupAction {
    /// The node that it names, if any.
    pub(crate) fn node(&self) -> Option<NodeId> {
        if let BackupAction::Save { node, .. } = self { Some(*node) } else { None }
    }
}

impl Action {
    /// The nodes that it names.
    pub fn nodes(&self) -> NodeSet {
        match self {
            Action::Fire(node, _) | Action::Clock(node, _) => (*node).into(),
            Action::Sync(node)
            | Action::Crash(node)
            | Action::Restart(node)
            | Action::Wipe(node)
            | Action::Pause(node)
            | Action::Resume(node)
            | Action::Byzantine(node)
            | Action::Snapshot(node) => (*node).into(),
            Action::Request { to, .. } | Action::Retry { to, .. } => (*to).into(),
            Action::Propose { proposer, .. } => (*proposer).into(),
            Action::Cut(links) | Action::Heal(links) => {
                links.iter().flat_map(|(from, to)| [*from, *to]).collect()
            }
            Action::Elect { leader, followers } => {
                followers.iter().chain([leader]).copied().collect()
            }
            Action::Admin { request, to, .. } => request.servers() | (*to).into(),
            Action::Disk(action) => action.node().into_iter().collect(),
            Action::Backup(action) => action.node().into_iter().collect(),
            Action::Tell(told) => [told.to, told.from].into_iter().collect(),
            _ => NodeSet::EMPTY,
        }
    }

    /// True if it is an event of its own, and so a step.
    pub fn is_event(&self) -> bool {
        !matches!(
            self,
            Action::Set { .. }
                | Action::SetLocal(_)
                | Action::Clock(..)
                | Action::Rule(..)
                | Action::TimersManual(_)
                | Action::NetworkManual(_)
                | Action::Wait(_)
        )
    }
}

/// The nodes that the oracle tells: the leader, and then the others, each once.
pub fn oracle_recipients(leader: NodeId, followers: &[NodeId]) -> Vec<NodeId> {
    let mut named = vec![leader];
    for node in followers {
        if !named.contains(node) {
            named.push(*node);
        }
    }
    named
}
