//! What can be asked of ZooKeeper, and what it answers.

use super::tree::{Znode, name_of};
use crate::services::contract::list;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use std::fmt;
use std::rc::Rc;

/// The full name of a node: `/locks/resource_1`.
pub type Path = Rc<str>;

/// A request, as it travels.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Write(Op),
    /// All of them, or none.
    Multi(Vec<Op>),
    Read {
        read: Read,
        path: Path,
        watch: bool,
    },
    Sync,
    Ping,
    /// A session with this timeout begins.
    CreateSession(Micros),
    CloseSession,
}

/// An operation of a write. With a version, it succeeds on that version only.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    Create { path: Path, data: Rc<str>, is_ephemeral: bool, is_sequential: bool },
    Set { path: Path, data: Rc<str>, version: Option<u64> },
    Delete { path: Path, version: Option<u64> },
    Check { path: Path, version: Option<u64> },
}

/// The reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Read {
    Get,
    Exists,
    Children,
}

impl Read {
    /// The request that reads a node so.
    pub fn of(self, path: &str) -> Request {
        Request::Read { read: self, path: path.into(), watch: false }
    }

    /// The same, with a watch.
    pub fn watching(self, path: &str) -> Request {
        Request::Read { read: self, path: path.into(), watch: true }
    }
}

impl Request {
    /// True if it goes through the log.
    pub fn is_write(&self) -> bool {
        !matches!(self, Request::Read { .. } | Request::Sync | Request::Ping)
    }

    /// Its operations on nodes.
    pub fn ops(&self) -> &[Op] {
        match self {
            Request::Write(op) => std::slice::from_ref(op),
            Request::Multi(ops) => ops,
            _ => &[],
        }
    }
}

/// In a word or two, for a sentence.
impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (verb, path) = match self {
            Request::Write(Op::Create { path, is_sequential: true, .. }) => {
                return write!(f, "create {}…", brief(path));
            }
            Request::Write(Op::Create { path, .. }) => ("create", path),
            Request::Write(Op::Set { path, .. }) => ("set", path),
            Request::Write(Op::Delete { path, .. }) => ("delete", path),
            Request::Write(Op::Check { path, .. }) => ("check", path),
            Request::Read { read, path, .. } => (["get", "exists", "ls"][*read as usize], path),
            Request::Multi(_) => return f.write_str("multi"),
            Request::Sync => return f.write_str("sync"),
            Request::Ping => return f.write_str("ping"),
            Request::CreateSession(_) => return f.write_str("createSession"),
            Request::CloseSession => return f.write_str("closeSession"),
        };
        write!(f, "{verb} {}", brief(path))
    }
}

/// What sentences and pictures call a node: a long path by its last name, and a node of a lock without its GUID.
pub fn brief(path: &str) -> &str {
    match name_of(path).strip_prefix("_c").and_then(|name| name.split_once('-')) {
        Some((guid, name))
            if guid.contains('_') && guid.ends_with(|it: char| it.is_ascii_digit()) =>
        {
            name
        }
        _ if path.len() > 24 => name_of(path),
        _ => path,
    }
}

/// What came of a request, or of one operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Ok,
    Created(Rc<Znode>),
    Changed(Rc<Znode>),
    Data(Rc<Znode>),
    Exists(Rc<Znode>),
    /// Their full paths, in order.
    Children(Vec<Path>),
    Multi(Vec<Outcome>),
    Error(Error),
    /// A path and those of its descendants, which the client has collected.
    Subtree(Vec<Path>),
}

/// ZooKeeper's errors, by the names of their exceptions. The last is the client's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Error {
    NoNode,
    NodeExists,
    BadVersion,
    NotEmpty,
    NoChildrenForEphemerals,
    BadArguments,
    SessionExpired,
    SessionMoved,
    ConnectionLoss,
}

impl Error {
    pub(crate) const ALL: [Error; 9] = [
        Error::NoNode,
        Error::NodeExists,
        Error::BadVersion,
        Error::NotEmpty,
        Error::NoChildrenForEphemerals,
        Error::BadArguments,
        Error::SessionExpired,
        Error::SessionMoved,
        Error::ConnectionLoss,
    ];

    /// The name of its exception.
    pub(crate) fn text(self) -> String {
        format!("{self:?}")
    }
}

impl Outcome {
    /// The node that it tells of.
    pub fn stat(&self) -> Option<&Znode> {
        match self {
            Outcome::Created(node)
            | Outcome::Changed(node)
            | Outcome::Data(node)
            | Outcome::Exists(node) => Some(node),
            _ => None,
        }
    }

    /// What a client has heard.
    pub fn value(&self) -> Value {
        match self {
            Outcome::Ok | Outcome::Changed(_) => Value::from_text("ok"),
            Outcome::Created(node) => Value::from_text(&node.path),
            Outcome::Data(node) => Value::from_text(&node.data),
            Outcome::Exists(_) => Value::from_text("exists"),
            Outcome::Children(paths) => list(&mut paths.iter().map(|it| name_of(it).to_string())),
            Outcome::Subtree(paths) => list(&mut paths.iter().map(|it| it.to_string())),
            Outcome::Multi(all) => Value::List(all.iter().map(Outcome::value).collect()),
            Outcome::Error(error) => Value::Word(error.text()),
        }
    }
}

/// In a few words, for a sentence.
impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outcome::Created(node) => write!(f, "created {}", brief(&node.path)),
            Outcome::Changed(node) => write!(f, "version {}", node.version),
            Outcome::Data(node) if node.data.is_empty() => f.write_str("no data"),
            Outcome::Children(paths) if paths.len() == 1 => f.write_str("1 child"),
            Outcome::Children(paths) => write!(f, "{} children", paths.len()),
            Outcome::Subtree(paths) if paths.len() > 1 => write!(f, "{} znodes", paths.len()),
            Outcome::Subtree(_) => f.write_str("1 znode"),
            Outcome::Multi(_) => f.write_str("ok"),
            Outcome::Exists(node) => write!(f, "{} exists", brief(&node.path)),
            _ => self.value().fmt(f),
        }
    }
}
