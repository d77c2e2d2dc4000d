//! Consequences: the outcomes that a reader must not miss, such as an overwritten entry or a stale read.
//!
//! An outside observer notices them. No node can read them, and they are not part of a world's fingerprint.

use super::assertion::claims;
use super::cluster::{Cluster, NodeId};
use super::command::{Command, Origin};
use super::epoch::Epoch;
use super::headline::HeadlineFacts;
use super::invariant::title;
use super::recovery::DURABILITY;
use super::rule::Rule;
use super::value::Value;
use crate::translation::msg;

/// The maximum total length of a lease's ID and its key in a headline.
const SHORT: usize = 10;

/// Something that happened in one step, and that takes the headline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Consequence {
    /// A node removed entries from its log.
    Overwritten(Overwrite),
    /// A client read a value that had already been replaced.
    StaleRead(StaleRead),
    /// A lease expired, and its keys were deleted.
    LeaseExpired {
        /// The lease's ID.
        lease: u64,
        /// The keys that were attached to it.
        keys: Vec<String>,
    },
    /// A session expired, and its ephemeral znodes were deleted.
    SessionExpired {
        /// The name of the session's client.
        client: String,
        /// The paths of the ephemeral znodes.
        znodes: Vec<String>,
    },
    /// An invariant was violated.
    Violated {
        /// The invariant's name.
        invariant: &'static str,
        /// The node that took the step, if any.
        node: Option<NodeId>,
    },
}

/// The entries that a node removed from its log in one step, to match a leader's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Overwrite {
    /// The node.
    pub node: NodeId,
    /// The leader whose log replaced the entries.
    pub leader: NodeId,
    /// The rule that removed them.
    pub rule: &'static Rule,
    /// The entries, in the order of the log.
    pub entries: Vec<LostEntry>,
    /// True if the node cut off its log, and false if it put the leader's entry in place of its own.
    pub is_truncation: bool,
    /// True if the first entry was committed, which is possible only with a rule off or a wiped disk.
    pub was_committed: bool,
}

/// An entry that a node removed from its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostEntry {
    /// Its index or slot.
    pub index: u64,
    /// The term, ballot or epoch under which the node had accepted it.
    pub epoch: Epoch,
    /// The broadcast from which it came.
    pub origin: Origin,
    /// Its command.
    pub command: Command,
}

/// A read that returned an outdated result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaleRead {
    /// The name of the client.
    pub client: String,
    /// The key or the path, or `None` if the values are revisions of the whole store.
    pub key: Option<String>,
    /// The value that the client received, or `None` if the key had no value.
    pub read: Option<String>,
    /// The newer value, or `None` if the key has been deleted.
    pub current: Option<String>,
}

impl Overwrite {
    /// Describes entries that the leader's entries replace.
    pub fn new(node: NodeId, leader: NodeId, rule: &'static Rule, entries: Vec<LostEntry>) -> Self {
        Overwrite { node, leader, rule, entries, is_truncation: false, was_committed: false }
    }
}

impl Consequence {
    /// The headline's template and its facts.
    pub fn headline(&self, cluster: &Cluster) -> (&'static str, HeadlineFacts) {
        let word = |name, text: &dyn ToString| (name, Value::Word(text.to_string()));
        let (says, facts) = match self {
            Consequence::Overwritten(it) => {
                let says = match (it.was_committed, it.is_truncation, it.entries.len()) {
                    (true, false, _) => msg!("{node}'s committed entry is overwritten."),
                    (true, true, _) => msg!("{node}'s committed entry is truncated."),
                    (false, false, 1) => msg!("{node}'s uncommitted entry is overwritten."),
                    (false, true, 1) => msg!("{node}'s uncommitted entry is truncated."),
                    (false, false, _) => msg!("{node}'s last {count} entries are overwritten."),
                    (false, true, _) => msg!("{node}'s last {count} entries are truncated."),
                };
                (says, vec![word("node", &cluster.name(it.node)), word("count", &it.entries.len())])
            }
            Consequence::StaleRead(StaleRead { client, .. }) => {
                (msg!("{client} read a stale value."), vec![word("client", client)])
            }
            Consequence::LeaseExpired { lease, keys } => match &keys[..] {
                [key] if key.chars().count() + lease.to_string().len() <= SHORT => (
                    msg!("Lease {lease} expired: {key} is deleted."),
                    vec![word("lease", lease), word("key", key)],
                ),
                _ => (msg!("Lease {lease} expired."), vec![word("lease", lease)]),
            },
            Consequence::SessionExpired { client, .. } => {
                (msg!("{client}'s session expired."), vec![word("client", client)])
            }
            Consequence::Violated { invariant, .. } if *invariant == DURABILITY.name => {
                (msg!("Committed data is lost."), Vec::new())
            }
            Consequence::Violated { invariant, .. } => {
                (msg!("{invariant} is violated."), vec![word("invariant", &title(invariant))])
            }
        };
        let asserts = match self {
            Consequence::Overwritten(it) if it.was_committed => claims![is committed(removed)],
            Consequence::Overwritten(_) => claims![not committed(removed)],
            Consequence::Violated { invariant, .. } if *invariant == DURABILITY.name => {
                claims![is lost(data)]
            }
            _ => &[],
        };
        (says, HeadlineFacts { asserts, ..HeadlineFacts::of(facts) })
    }
}
