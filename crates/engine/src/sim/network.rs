//! The network: the options for its faults, packets, cut links, and connections that break as a whole.

use super::load;
use crate::protocol::cluster::{ClientId, NodeId};
use crate::protocol::command::{Operation, Reply};
use crate::protocol::digest::Digest;
use crate::protocol::erased::AnyMessage;
use crate::protocol::options::{MIN_TIMER, OptionKind, OptionSpec, Settings};
use crate::protocol::profile::Profile;
use crate::protocol::time::Micros;
use litemap::LiteMap;
use std::hash::Hash;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// One-way message delay.
pub static LATENCY: OptionSpec = OptionSpec {
    name: "latency",
    kind: OptionKind::Range { least: Micros::ZERO },
    default: "0.5ms..1.5ms",
    description: "One-way message latency. Each message gets a random delay from this range.",
};
/// Share of messages lost.
pub static LOSS: OptionSpec = OptionSpec {
    name: "loss",
    kind: OptionKind::Share,
    default: "0%",
    description: "The percentage of messages that are lost.",
};
/// Share of messages doubled.
pub(crate) static DUPLICATE: OptionSpec = OptionSpec {
    name: "duplicate",
    kind: OptionKind::Share,
    default: "0%",
    description: "The percentage of messages that are delivered twice.",
};
/// The order in which messages arrive.
pub(crate) static ORDER: OptionSpec = OptionSpec {
    name: "order",
    kind: OptionKind::Word(&["random", "fifo"]),
    default: "random",
    description: "Whether messages on the same link can be reordered.",
};
/// The duration of a disk sync.
pub static DISK: OptionSpec = OptionSpec {
    name: "disk",
    kind: OptionKind::Length { least: Micros::ZERO },
    default: "0ms",
    description: "How long an fsync takes to make a write durable.",
};
/// Requests and replies of clients that travel as messages.
pub static CLIENT_NETWORK: OptionSpec = OptionSpec {
    name: "client-network",
    kind: OptionKind::Switch,
    default: "off",
    description: "Whether client requests and replies cross the network like other messages. If this option is off, they arrive instantly.",
};
/// The time after which a client retries by itself.
pub(crate) static CLIENT_RETRY: OptionSpec = OptionSpec {
    name: "client-retry",
    kind: OptionKind::LengthOrOff { least: MIN_TIMER },
    default: "off",
    description: "How long a client waits for a reply before it resends its command to the node that it believes is the leader.",
};

/// The world's own options, in the order in which they are shown.
pub static OPTIONS: &[&OptionSpec] =
    &[&LATENCY, &LOSS, &DUPLICATE, &ORDER, &DISK, &CLIENT_NETWORK, &CLIENT_RETRY];

/// Every option of a cluster of this protocol, at its default.
pub fn settings(profile: &'static Profile) -> Settings {
    let of_load = if load::suits(profile) { load::OPTIONS } else { &[] };
    Settings::new(OPTIONS.iter().chain(of_load).copied().chain(profile.all_options()))
}

/// The world's options, read once when one of them is set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkOptions {
    /// One-way delay of a message.
    pub latency: RangeInclusive<Micros>,
    /// Share of messages lost, in tenths of a percent.
    pub loss: u16,
    /// Share of messages doubled, in tenths of a percent.
    pub duplicate: u16,
    /// True if messages of one link direction arrive in the order in which they left.
    pub fifo: bool,
    /// The duration of a sync.
    pub disk: Micros,
    /// True if requests and replies travel as messages.
    pub client_network: bool,
    /// The time after which a client retries by itself.
    pub client_retry: Option<Micros>,
}

impl NetworkOptions {
    /// The options as they are set now.
    pub fn new(settings: &Settings) -> Self {
        NetworkOptions {
            latency: settings.range(&LATENCY),
            loss: settings.share(&LOSS),
            duplicate: settings.share(&DUPLICATE),
            fifo: settings.word(&ORDER) == "fifo",
            disk: settings.length(&DISK).unwrap_or_default(),
            client_network: settings.is_on(&CLIENT_NETWORK),
            client_retry: settings.length(&CLIENT_RETRY),
        }
    }
}

/// The sender or the receiver of a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Endpoint {
    /// A node.
    Node(NodeId),
    /// A client.
    Client(ClientId),
}

impl Endpoint {
    /// The node, if it is one.
    pub fn node(self) -> Option<NodeId> {
        match self {
            Endpoint::Node(node) => Some(node),
            Endpoint::Client(_) => None,
        }
    }

    /// A number that no other endpoint has, for the random streams.
    pub fn number(self) -> u16 {
        match self {
            Endpoint::Node(node) => u16::from(node.0),
            Endpoint::Client(client) => client.0.saturating_add(256),
        }
    }
}

/// The content of a packet.
#[derive(Clone, Debug)]
pub enum Body {
    /// A message between nodes.
    Protocol(AnyMessage),
    /// A client's command.
    Request {
        /// The client's number for the call.
        sequence: u64,
        /// The command.
        operation: Operation,
        /// The number of commands applied by the node that last replied to the client.
        seen: u64,
    },
    /// A reply to a client.
    Reply {
        /// The client's number for the call.
        sequence: u64,
        /// The reply.
        reply: Reply,
        /// The number of commands that the replying node has applied.
        seen: u64,
    },
}

/// The kinds of messages that clients and nodes exchange, with `set client-network on`.
pub const CLIENT_KINDS: &[&str] = &["Request", "Reply"];

impl Body {
    /// Its name in the paper, or the name of a client's message.
    pub fn kind(&self) -> &'static str {
        match self {
            Body::Protocol(letter) => letter.kind(),
            Body::Request { .. } => CLIENT_KINDS[0],
            Body::Reply { .. } => CLIENT_KINDS[1],
        }
    }

    /// True if it is a reply.
    pub fn is_reply(&self) -> bool {
        match self {
            Body::Protocol(letter) => letter.is_reply(),
            Body::Request { .. } => false,
            Body::Reply { .. } => true,
        }
    }

    /// Adds all of it to a digest.
    pub fn feed(&self, digest: &mut Digest) {
        std::mem::discriminant(self).hash(digest);
        match self {
            Body::Protocol(letter) => letter.feed(digest),
            Body::Request { sequence, operation, seen } => (sequence, operation, seen).hash(digest),
            Body::Reply { sequence, reply, seen } => (sequence, reply, seen).hash(digest),
        }
    }
}

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Packet {
    /// Its number, from 1, in the order in which messages are sent.
    pub number: u64,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// The content.
    pub body: Body,
    /// The time at which it was sent.
    pub sent: Micros,
    /// The time at which it arrives.
    pub due: Micros,
    /// The order in which it was scheduled, which breaks ties in time.
    pub order: u64,
    /// The step in which its sender created it.
    pub made_in: u64,
    /// The step in which it was sent, which is later than `made_in` if it waited for an fsync.
    pub sent_in: u64,
    /// True if the network will lose it.
    pub doomed: bool,
    /// True if its sender is Byzantine, and has changed it.
    pub is_changed: bool,
    /// The content before its first change, if it has been changed.
    pub honest: Option<Rc<Body>>,
}

impl Packet {
    /// True if it travels between these two nodes, in either direction.
    pub fn is_between(&self, pair: (NodeId, NodeId)) -> bool {
        match (self.from.node(), self.to.node()) {
            (Some(from), Some(to)) => (from, to) == pair || (to, from) == pair,
            _ => false,
        }
    }
}

/// The link directions that are cut, and the connections that are broken.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Links {
    cut: LiteMap<(NodeId, NodeId), ()>,
    broken: LiteMap<(NodeId, NodeId), ()>,
    noticed: LiteMap<(NodeId, NodeId), ()>,
}

impl Links {
    /// True if nothing passes in this direction.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        !self.cut.is_empty() && self.cut.contains_key(&(from, to))
    }

    /// All cut directions, in order.
    pub fn cuts(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.cut.keys().copied()
    }

    /// Cuts a direction, and returns false if it was already cut.
    pub fn cut(&mut self, from: NodeId, to: NodeId) -> bool {
        self.cut.insert((from, to), ()).is_none()
    }

    /// Heals a direction; false if it was not cut.
    pub fn heal(&mut self, from: NodeId, to: NodeId) -> bool {
        self.cut.remove(&(from, to)).is_some()
    }

    /// True if the connection between these nodes is broken and has not been reopened.
    pub fn is_broken(&self, a: NodeId, b: NodeId) -> bool {
        self.broken.contains_key(&pair(a, b))
    }

    /// Breaks the connection of these two.
    pub(crate) fn break_connection(&mut self, a: NodeId, b: NodeId) {
        self.broken.insert(pair(a, b), ());
    }

    /// Records that `me` has noticed the loss of its connection to `peer`. Returns false if it already knew.
    pub fn notice(&mut self, me: NodeId, peer: NodeId) -> bool {
        self.break_connection(me, peer);
        self.noticed.insert((me, peer), ()).is_none()
    }

    /// `me` has tried the broken connection to `peer` again, and has yet to notice that this failed too.
    pub fn try_again(&mut self, me: NodeId, peer: NodeId) {
        self.noticed.remove(&(me, peer));
    }

    /// The endpoints that have not noticed that their connection is broken, although their link is not cut. Each comes with
    /// its peer.
    pub(crate) fn unaware(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let ends = self.broken.keys().flat_map(|(a, b)| [(*a, *b), (*b, *a)]);
        ends.filter(|(me, peer)| {
            !self.noticed.contains_key(&(*me, *peer)) && self.is_whole(*me, *peer)
        })
    }

    /// True if some connection is broken.
    pub(crate) fn has_broken(&self) -> bool {
        !self.broken.is_empty()
    }

    /// True if messages pass in both directions.
    pub fn is_whole(&self, a: NodeId, b: NodeId) -> bool {
        !self.is_cut(a, b) && !self.is_cut(b, a)
    }

    /// Reopens and returns the broken connections that both ends have noticed and whose link is not cut.
    pub fn reopen(&mut self, is_up: impl Fn(NodeId) -> bool) -> Vec<(NodeId, NodeId)> {
        let ready = |(a, b): &(NodeId, NodeId)| {
            let noticed =
                self.noticed.contains_key(&(*a, *b)) && self.noticed.contains_key(&(*b, *a));
            noticed && self.is_whole(*a, *b) && is_up(*a) && is_up(*b)
        };
        let opened: Vec<_> = self.broken.keys().copied().filter(ready).collect();
        for (a, b) in &opened {
            self.broken.remove(&(*a, *b));
            self.noticed.remove(&(*a, *b));
            self.noticed.remove(&(*b, *a));
        }
        opened
    }
}

/// The two ends of a connection, the lower one first.
pub fn pair(a: NodeId, b: NodeId) -> (NodeId, NodeId) {
    (a.min(b), a.max(b))
}
