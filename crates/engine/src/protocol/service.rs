//! A service on top of a protocol, as the simulation knows it: another machine in the place of the map, and programs that
//! use it.
//!
//! A program is a node like any other: it steps, crashes, pauses and loses messages. It is no member, has nothing on a disk,
//! and talks over connections, whatever the protocol's own links do.

use super::cluster::{ClientId, NodeId};
use super::command::Operation;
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
    /// Its name, which a number follows unless there is never a second one: `n` for `n1` and `n2`.
    pub name: &'static str,
    /// The word by which a set-up line says how many run: `nodes`. Empty if none can.
    pub plural: &'static str,
    /// Their number by default.
    pub usual: u8,
    /// Their greatest number.
    pub most: u8,
    /// The kind of program that it connects to; none for the members.
    pub server: Option<&'static Program>,
    /// What it can be told, by example. Random runs fill in `{key}`, `{value}`, `{number}` and `{revision}`.
    pub commands: &'static [&'static str],
    /// A few commands each, to which half of all random runs keep: among all of them, clients would seldom meet.
    pub workloads: &'static [&'static [&'static str]],
}

/// Programs stand in tables: two are equal if they are the same.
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
    /// The sentence of the step in which a client is told a command; none if it just sends it.
    fn told(&self, client: ClientId, operation: &Operation) -> Option<String>;
    /// The server that a client stays with, if it does.
    fn server_of(&self, client: &dyn AnyNode) -> Option<NodeId>;
    /// True for a message of the service, and false for one of the protocol below it.
    fn owns(&self, message: &AnyMessage) -> bool;
    /// True while nothing goes on but its upkeep, such as the renewal of Leases.
    fn is_idle(&self, ghost: &AnyGhost, now: Micros) -> bool;
    /// Its values that belong to no node, by name.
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
    /// The node that it asks.
    pub to: NodeId,
}

/// A value of a service, which only that service can open. To all others it is its text. Copies share it.
#[derive(Clone)]
pub struct Payload(Rc<Content<dyn Any>>);

struct Content<T: ?Sized> {
    text: Box<str>,
    brief: Option<Box<str>>,
    value: T,
}

impl Payload {
    /// A value with its text, and with a few words for sentences if the text is too long for them.
    pub fn new(value: impl Any, text: String, brief: Option<String>) -> Payload {
        Payload(Rc::new(Content { text: text.into(), brief: brief.map(Into::into), value }))
    }

    /// The value, if it has this type.
    pub fn open<T: Any>(&self) -> Option<&T> {
        self.0.value.downcast_ref()
    }

    /// What a sentence calls it.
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
