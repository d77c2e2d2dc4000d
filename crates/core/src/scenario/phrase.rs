//! The parts that statements are made of: verbs, clusters, links, selectors and given values, and how each prints.

use super::word::{Word, worded};
use std::fmt;

worded! {
    /// What a comparison reports as its result.
    Answer {
        /// When the watched command is committed.
        Commit = "commit",
        /// Whether the watched command is committed.
        YesOrNo = "yes-or-no",
        /// What the watched command costs.
        Cost = "cost",
        /// How long the cluster has no leader after losing one.
        Failover = "failover",
        /// When a leader first steps down.
        StepDown = "step-down",
    }
}

worded! {
    /// The verbs for messages in flight.
    MessageVerb {
        /// They arrive now.
        Deliver = "deliver",
        /// They are lost now.
        Drop = "drop",
        /// A copy of each is put beside it.
        Duplicate = "duplicate",
        /// They stay in flight until they are released.
        Hold = "hold",
        /// They are no longer held.
        Release = "release",
    }
}

worded! {
    /// The verbs for one node.
    NodeVerb {
        /// It stops and forgets what is not on its disk.
        Crash = "crash",
        /// It starts from its disk.
        Restart = "restart",
        /// It starts from an empty disk.
        Wipe = "wipe",
        /// It handles nothing for a while.
        Pause = "pause",
        /// It goes on.
        Resume = "resume",
        /// Its disk finishes what it is writing.
        Sync = "sync",
        /// Its heartbeat timer fires.
        Heartbeat = "heartbeat",
        /// All its links are cut.
        Isolate = "isolate",
        /// It votes from now on.
        Promote = "promote",
        /// It leaves the cluster.
        Remove = "remove",
        /// It compacts its log.
        Snapshot = "snapshot",
        /// It may lie from now on.
        Byzantine = "byzantine",
    }
}

worded! {
    /// The ways in which a server joins, if it is not a learner that is promoted once it has caught up.
    Joins {
        /// It stays a learner.
        Learner = "learner",
        /// It votes at once.
        Voter = "voter",
    }
}

worded! {
    /// The verbs for conditions.
    CheckVerb {
        /// True now.
        Expect = "expect",
        /// True from here on, after every event.
        Always = "always",
        /// False from here on, after every event.
        Never = "never",
    }
}

worded! {
    /// The verbs that make a scenario an experiment.
    ExperimentVerb {
        /// The parameter and its values.
        Vary = "vary",
        /// What each run gives.
        Measure = "measure",
        /// The closed form.
        Curve = "curve",
        /// The same runs with other parameters.
        Series = "series",
    }
}

worded! {
    /// The verbs that only a Multi-Raft cluster has.
    MultiRaftVerb {
        /// A range becomes two.
        Split = "split",
        /// A range takes its right neighbour in.
        Merge = "merge",
        /// Another replica of a range leads.
        Transfer = "transfer",
        /// A replica goes to another store.
        Move = "move",
        /// The allocator looks for work, or not.
        Allocator = "placer",
    }
}

/// What a `cluster` line calls a Multi-Raft cluster.
pub const MULTI_RAFT: &str = "multi-raft";

/// What can be set for one link or one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LocalOption {
    /// `latency A-B`
    Latency(Link),
    /// `disk B`
    Disk(Word),
    /// `region B`
    Region(Word),
    /// `loss A-B`
    Loss(Link),
    /// `election-timeout B`
    ElectionTimeout(Word),
}

impl LocalOption {
    /// The words of it that mean nodes.
    pub(crate) fn nodes_mut(&mut self) -> Vec<&mut Word> {
        match self {
            LocalOption::Latency(link) | LocalOption::Loss(link) => link.nodes_mut().collect(),
            LocalOption::Disk(node)
            | LocalOption::Region(node)
            | LocalOption::ElectionTimeout(node) => vec![node],
        }
    }
}

impl fmt::Display for LocalOption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LocalOption::Latency(link) => write!(f, "latency {link}"),
            LocalOption::Disk(node) => write!(f, "disk {node}"),
            LocalOption::Region(node) => write!(f, "region {node}"),
            LocalOption::Loss(link) => write!(f, "loss {link}"),
            LocalOption::ElectionTimeout(node) => write!(f, "election-timeout {node}"),
        }
    }
}

/// The protocol and its nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterSpec {
    /// The protocol's name.
    pub protocol: Word,
    /// Its nodes.
    pub members: Members,
}

impl fmt::Display for ClusterSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let members = match &self.members {
            Members::Size(size) => size.to_string(),
            Members::Names(names) => spaced(names),
            Members::MultiRaft(rest) => rest.text.clone(),
            Members::Roles(roles) => roles
                .iter()
                .map(|(role, size)| format!("{role}={size}"))
                .collect::<Vec<_>>()
                .join(" "),
            Members::NamedRoles(roles) => {
                let role = |(role, members): &(Word, Members)| match members {
                    Members::Size(size) => format!("{role}={size}"),
                    _ => format!("{role}={}", members.names().join(",")),
                };
                spaced(&roles.iter().map(role).collect::<Vec<_>>())
            }
        };
        write!(f, "{} {members}", self.protocol)
    }
}

/// A column of a comparison: the cluster that runs the script, and its options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnSpec {
    /// The protocol and its nodes.
    pub cluster: ClusterSpec,
    /// Options that differ from those of the other columns, with their values; none named twice.
    pub options: Vec<(Word, Word)>,
}

impl fmt::Display for ColumnSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.cluster)?;
        let lead = |index| if index == 0 { " with" } else { "" };
        let mut options = self.options.iter().enumerate();
        options.try_for_each(|(index, (name, value))| write!(f, "{} {name}={value}", lead(index)))
    }
}

/// The most nodes that a cluster, or one role of it, has.
pub const NODES_MAX: u8 = 9;

/// The nodes of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Members {
    /// So many, from 1 to [`NODES_MAX`], called `A`, `B`, `C` and so on.
    Size(u8),
    /// These, at least one and at most [`NODES_MAX`].
    Names(Vec<Word>),
    /// So many of each role, as Basic Paxos has them; the protocol knows which roles there are.
    Roles(Vec<(Word, u8)>),
    /// The stores and ranges of a Multi-Raft cluster, which [`crate::session::running::multi_raft`] reads.
    MultiRaft(Word),
    /// The nodes of each role, as a [`Members::Size`] or as [`Members::Names`]. At least one role has names.
    NamedRoles(Vec<(Word, Members)>),
}

impl Members {
    /// The names of a cluster without roles.
    pub fn names(&self) -> Vec<String> {
        match self {
            Members::Size(size) => (b'A'..)
                .take(usize::from(*size))
                .map(|letter| char::from(letter).to_string())
                .collect(),
            Members::Names(names) => names.iter().map(|name| name.text.clone()).collect(),
            Members::Roles(_) | Members::NamedRoles(_) | Members::MultiRaft(_) => Vec::new(),
        }
    }
}

/// The value of a variable on a disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GivenValue {
    /// `currentTerm=3`
    Word(Word),
    /// `log=[1:x=1 2:noop]`
    List(Vec<Word>),
}

impl GivenValue {
    /// Its one word, or the elements of its list.
    pub fn words(&self) -> &[Word] {
        match self {
            GivenValue::Word(word) => std::slice::from_ref(word),
            GivenValue::List(words) => words,
        }
    }
}

impl fmt::Display for GivenValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            GivenValue::Word(word) => f.write_str(&word.shown()),
            GivenValue::List(words) => {
                let words: Vec<String> = words.iter().map(Word::shown).collect();
                write!(f, "[{}]", words.join(" "))
            }
        }
    }
}

/// One end of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkEnd {
    /// `*`
    Any,
    /// This node.
    Node(Word),
}

impl fmt::Display for LinkEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LinkEnd::Any => f.write_str("*"),
            LinkEnd::Node(node) => write!(f, "{node}"),
        }
    }
}

/// `A->B`, one direction, or `A-B`, both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The sender's end.
    pub from: LinkEnd,
    /// The receiver's end.
    pub to: LinkEnd,
    /// True if the other direction is meant too.
    pub both_ways: bool,
}

impl Link {
    /// The ends that name a node.
    pub(super) fn nodes_mut(&mut self) -> impl Iterator<Item = &mut Word> {
        [&mut self.from, &mut self.to].into_iter().filter_map(|end| match end {
            LinkEnd::Node(node) => Some(node),
            LinkEnd::Any => None,
        })
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arrow = if self.both_ways { "-" } else { "->" };
        write!(f, "{}{arrow}{}", self.from, self.to)
    }
}

/// The messages that a statement means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selector {
    /// `all`: everything in flight.
    All,
    /// `#41`: the message with this number.
    Number(u64),
    /// `A->B AppendEntries`, the oldest one, or with `all` every one.
    Link {
        /// Its sender and receiver.
        link: Link,
        /// Of this kind only.
        kind: Option<Word>,
        /// Every one that matches, and none is fine.
        all: bool,
    },
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Selector::All => f.write_str("all"),
            Selector::Number(number) => write!(f, "#{number}"),
            Selector::Link { link, kind, all } => {
                write!(
                    f,
                    "{link}{}{}",
                    optional(" ", kind.as_ref()),
                    if *all { " all" } else { "" }
                )
            }
        }
    }
}

/// Items with spaces between.
pub(super) fn spaced<T: fmt::Display>(items: &[T]) -> String {
    items.iter().map(T::to_string).collect::<Vec<_>>().join(" ")
}

/// Nothing, or the item after the words that lead to it.
pub(super) fn optional<T: fmt::Display>(lead: &str, item: Option<&T>) -> String {
    item.map(|item| format!("{lead}{item}")).unwrap_or_default()
}
