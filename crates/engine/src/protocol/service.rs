//! A service on top of a protocol, as the simulation sees it: a state machine that replaces the key-value map, and programs
//! that use it.
//!
//! A program is a node like any other: it takes steps, crashes, pauses and loses messages. It is not a member, has no
//! durable state, and always uses connections, whatever transport the protocol uses.

use super::cluster::{ClientId, Cluster, NodeId};
use super::command::{CommandKind, Operation};
use super::consequence::Consequence;
use super::erased::{AnyGhost, AnyMessage, AnyNode, Witness};
use super::time::Micros;
use super::value::Value;
use std::any::Any;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A kind of program: a client, an API server.
#[derive(Debug)]
pub struct Program {
    /// Its role in scenarios: `kubelet`.
    pub role: &'static str,
    /// Its name, which is followed by a number if there can be several: `n` for `n1` and `n2`.
    pub name: &'static str,
    /// The word that sets their number in a setup line, such as `nodes`. It is empty if the number cannot be set.
    pub plural: &'static str,
    /// Their number by default.
    pub usual: u8,
    /// Their maximum number.
    pub most: u8,
    /// The kind of program that it connects to, or `None` if it connects to the members.
    pub server: Option<&'static Program>,
    /// Examples of its commands. Random runs fill in `{key}`, `{value}`, `{number}` and `{revision}`.
    pub commands: &'static [&'static str],
    /// Small sets of commands. Half of all random runs use only one set, because with all commands clients would rarely
    /// conflict.
    pub workloads: &'static [&'static [&'static str]],
}

/// Programs are static, so they are compared by address.
impl PartialEq for Program {
    fn eq(&self, other: &Program) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Program {}

impl Hash for Program {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.role.hash(state);
    }
}

/// What the simulation asks of a service, beyond what it asks of every protocol.
pub trait AnyService {
    /// Reads the words of a client's command. An error has the position of the word that is wrong.
    fn parse(&self, client: ClientId, words: &[&str]) -> Result<Operation, (usize, String)>;
    /// Describes the step in which a client is given a command, or returns `None` if the client simply sends it.
    fn told(&self, client: ClientId, operation: &Operation) -> Option<String>;
    /// A command as it is typed into the service's own tool, if that differs from a scenario's words.
    fn as_typed(&self, _: &Operation) -> Option<String> {
        None
    }
    /// Says so if a command cannot do what its client means it to do. Only an observer can know that.
    fn caveat(&self, _: &AnyGhost, _: &Cluster, _: ClientId, _: &Operation) -> Option<String> {
        None
    }
    /// The server that a client stays connected to, if any.
    fn server_of(&self, client: &dyn AnyNode) -> Option<NodeId>;
    /// True for a message of the service, and false for one of the protocol below it.
    fn owns(&self, message: &AnyMessage) -> bool;
    /// True while there is only background activity, such as the renewal of Leases.
    fn is_idle(&self, ghost: &AnyGhost, now: Micros) -> bool;
    /// The last expiry or stale read, with its step.
    fn consequence<'g>(&self, _ghost: &'g AnyGhost) -> Option<&'g (u64, Rc<Consequence>)> {
        None
    }
    /// A backup's state machine as a restored cluster starts from it, or `None` if the service has no restore tool.
    fn restored(&self, _saved: &Payload, _bump_revision: u64) -> Option<Payload> {
        None
    }
    /// The member IDs that a server knows for a node: those that were removed, and then the current or the next one. The
    /// list is empty if the service has no IDs.
    fn member_ids(&self, _server: &dyn AnyNode, _node: NodeId) -> Vec<u64> {
        Vec::new()
    }
    /// False for a server that has started, but does not serve clients yet.
    fn is_ready(&self, _server: &dyn AnyNode) -> bool {
        true
    }
    /// Its global values, by name.
    fn globals(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Vec<(&'static str, Value)>;
    /// The service as its stage draws it; the text says the same in words.
    fn view(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Payload;
}

/// A command that a client is told to send.
#[derive(Clone, Debug)]
pub struct Instruction {
    /// The client.
    pub client: ClientId,
    /// The number under which the call is recorded.
    pub sequence: u64,
    /// The command.
    pub operation: Operation,
    /// The node to send it to.
    pub to: NodeId,
}

/// A service's value, which only that service can downcast. Other code sees only its text. Clones share the value.
#[derive(Clone)]
pub struct Payload(Rc<Content<dyn Any>>);

struct Content<T: ?Sized> {
    text: Box<str>,
    brief: Option<Box<str>>,
    kind: CommandKind,
    value: T,
}

impl Payload {
    /// A value with its text, and with a few words for sentences if the text is too long for them.
    pub fn new(value: impl Any, text: String, brief: Option<String>) -> Payload {
        Payload::of_kind(value, text, brief, CommandKind::Other)
    }

    /// Like [`Payload::new`], for a command that pictures treat in a special way.
    pub fn of_kind(
        value: impl Any,
        text: String,
        brief: Option<String>,
        kind: CommandKind,
    ) -> Payload {
        Payload(Rc::new(Content { text: text.into(), brief: brief.map(Into::into), kind, value }))
    }

    /// The kind that it was created with.
    pub fn kind(&self) -> &CommandKind {
        &self.0.kind
    }

    /// The value, if it has this type.
    pub fn open<T: Any>(&self) -> Option<&T> {
        self.0.value.downcast_ref()
    }

    /// Its short form for sentences.
    pub fn brief(&self) -> &str {
        self.0.brief.as_ref().unwrap_or(&self.0.text)
    }
}

impl PartialEq for Payload {
    fn eq(&self, other: &Payload) -> bool {
        self.0.text == other.0.text
    }
}

impl Eq for Payload {}

impl Hash for Payload {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.text.hash(state);
    }
}

impl fmt::Display for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.text)
    }
}

impl fmt::Debug for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
