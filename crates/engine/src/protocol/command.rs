//! Commands to the replicated state machine, and its replies.

use super::cluster::{ClientId, NodeId};
use super::digest::Digest;
use super::membership::Configuration;
use super::service::Payload;
use crate::translation::tr;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::str::FromStr;
use std::sync::Arc;

/// An operation on the replicated state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// `key=value`: sets a key.
    Put {
        /// The key.
        key: String,
        /// Its new value.
        value: String,
    },
    /// `get key`: reads a key, in the order of the log.
    Get {
        /// The key.
        key: String,
    },
    /// A bare word: the machine's only value, under the key `value`.
    Word(String),
    /// A no-op, which a new leader appends or which fills a gap.
    Noop,
    /// `config(A,B,C)`: the members of the cluster.
    Config(Configuration),
    /// A command of a service, for its own machine.
    Service(Payload),
    /// `range:split:m`: a change to the span of keys that a Multi-Raft range holds. Its words are separated by colons.
    Range(String),
    /// The command of an entry that a scenario gives by its term alone. Applying it changes nothing.
    Unstated,
}

impl Operation {
    /// Its short name in sentences and logs, which is empty if the command is unstated.
    pub fn brief(&self) -> String {
        match self {
            Operation::Service(command) => command.brief().to_string(),
            Operation::Range(words) => words.split(':').take(2).collect::<Vec<_>>().join(" "),
            Operation::Unstated => String::new(),
            _ => self.to_string(),
        }
    }

    /// Its kind, for pictures.
    pub fn kind(&self) -> CommandKind {
        match self {
            Operation::Put { .. } => CommandKind::Put,
            Operation::Service(command) => command.kind().clone(),
            Operation::Config(_) => CommandKind::Configuration,
            _ => CommandKind::Other,
        }
    }

    /// True if it only reads.
    pub fn is_read(&self) -> bool {
        matches!(self, Operation::Get { .. })
    }
}

/// What a picture needs to know about a command besides its label. Unlike the command, it can be sent to another thread.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandKind {
    /// A write of one key, labeled `key=value`.
    Put,
    /// A service's transaction, labeled with its whole text.
    Transaction,
    /// A program's conditional write of this key, labeled with what the program means by it.
    ConditionalWrite(Arc<str>),
    /// Any other command.
    Other,
    /// A new configuration, labeled with its voters.
    Configuration,
}

/// The text of [`Operation::Noop`].
pub(super) const NOOP: &str = "noop";

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operation::Put { key, value } => write!(f, "{key}={value}"),
            Operation::Get { key } => write!(f, "get {key}"),
            Operation::Word(word) => f.write_str(word),
            Operation::Noop => f.write_str(NOOP),
            Operation::Config(config) => write!(f, "config({config})"),
            Operation::Service(command) => command.fmt(f),
            Operation::Range(words) => write!(f, "range:{words}"),
            Operation::Unstated => f.write_str("?"),
        }
    }
}

/// `key=value`, also as papers write it, `key←value`; `get key`, `noop`, or a bare word.
impl FromStr for Operation {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let is_word = |word: &str| !word.is_empty() && !word.contains(char::is_whitespace);
        // The first `=` ends the key. An arrow does so only if it is the one sign between a key and a value.
        let arrow = text
            .split_once('←')
            .filter(|(key, value)| !key.is_empty() && !value.is_empty() && !value.contains('←'));
        let operation = match (text.strip_prefix("get "), text.split_once('=').or(arrow)) {
            (Some(key), _) if is_word(key) => Operation::Get { key: key.to_string() },
            (None, Some((key, value))) if is_word(key) && is_word(value) => {
                Operation::Put { key: key.to_string(), value: value.to_string() }
            }
            (None, None) if text == NOOP => Operation::Noop,
            (None, None) if is_word(text) && text != "get" => match text.strip_prefix("range:") {
                Some(words) => Operation::Range(words.to_string()),
                None => Operation::Word(text.to_string()),
            },
            _ => {
                return Err(format!(
                    "\"{text}\" is not a command: write key=value, get key, noop or a single word"
                ));
            }
        };
        Ok(operation)
    }
}

/// The client call that a command belongs to. A retry has the same ID.
///
/// Source: Ongaro's dissertation, §6.3: a client numbers its commands so that a server can tell a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId {
    /// The client.
    pub client: ClientId,
    /// The client's own number for the call, from 1.
    pub sequence: u64,
}

/// A command as it is stored in a log: shared, immutable, and compared by its digest.
#[derive(Clone)]
pub struct Command(Rc<Body>);

struct Body {
    operation: Operation,
    call: Option<CallId>,
    digest: u64,
}

impl Command {
    /// Creates a command, which may belong to a client's call.
    pub fn new(operation: Operation, call: Option<CallId>) -> Self {
        let digest = Digest::of(&(&operation, call));
        Command(Rc::new(Body { operation, call, digest }))
    }

    /// A no-op, which belongs to no client.
    pub fn noop() -> Self {
        Command::new(Operation::Noop, None)
    }

    /// The operation.
    pub fn operation(&self) -> &Operation {
        &self.0.operation
    }

    /// The client's call, if it comes from one.
    pub fn call(&self) -> Option<CallId> {
        self.0.call
    }

    /// The configuration, if this is a configuration entry.
    pub fn config(&self) -> Option<&Configuration> {
        match &self.0.operation {
            Operation::Config(config) => Some(config),
            _ => None,
        }
    }

    /// True if a scenario gave the entry without its command.
    pub fn is_unstated(&self) -> bool {
        self.0.operation == Operation::Unstated
    }

    /// True if the command concerns only the servers, and does not affect the state machine.
    pub fn is_internal(&self) -> bool {
        matches!(self.0.operation, Operation::Noop | Operation::Config(_))
    }
}

impl PartialEq for Command {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0.digest == other.0.digest
    }
}

impl Eq for Command {}

impl Hash for Command {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.0.digest);
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.operation.fmt(f)
    }
}

impl fmt::Debug for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Formats a command as papers write it: `x←1` for `x=1`, and `no-op`. A service's text, such as `put x 1 lease=7` or
/// `x=1@4`, is unchanged.
pub fn written(command: &str) -> String {
    match command {
        NOOP => "no-op".to_string(),
        _ if command.contains([' ', '@']) => command.to_string(),
        _ => command.replacen('=', "←", 1),
    }
}

/// A command as a sentence names it. Anything but an assignment is quoted, so that its words are not read as English.
pub fn in_sentence(command: &str) -> String {
    let written = written(command);
    match command {
        NOOP => tr!("a no-op").to_string(),
        _ if written.contains('←') && !written.contains(' ') => written,
        _ => format!("\"{written}\""),
    }
}

/// The replies that a client has counted for a call, if it trusts no single node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replies {
    pub call: CallId,
    /// The largest group of nodes whose replies match.
    pub matching: super::cluster::NodeSet,
    /// The nodes that have replied something else.
    pub differing: super::cluster::NodeSet,
    /// The number of matching replies that the client needs.
    pub needed: usize,
    /// The step in which it counted the latest one.
    pub step: u64,
}

/// The reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// The write was applied.
    Done,
    /// The key's value when the read was applied; `None` if it had none.
    Value(Option<String>),
    /// The node is not the leader. It names the leader if it knows one.
    NotLeader(Option<NodeId>),
    /// A service's result or error, in a few words.
    Service(Box<str>),
}

/// The broadcast from which a delivered command comes, so that orders can be compared across protocols.
///
/// In Raft the pair is (term, index), in ZAB the zxid, in Multi-Paxos the ballot as one number and the slot in which a
/// leader first proposed it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Origin {
    /// The term, ballot or epoch of the primary that first sent it.
    pub epoch: u64,
    /// Its position among that primary's broadcasts; greater is later.
    pub counter: u64,
}

/// `2.3`, as a zxid is written.
impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.epoch, self.counter)
    }
}
