//! What can be asked of etcd, and what it answers.

use super::store::KeyValue;
use crate::services::contract::list;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A request. As in etcd, 0 stands for no lease and for the present revision.
#[derive(Clone)]
pub enum Request {
    /// One operation on keys.
    Op(Op),
    /// Comparisons, and operations for either outcome.
    Txn(Box<Txn>),
    /// A lease with this id and this ttl.
    Grant(u64, Micros),
    /// A lease gets its whole ttl again.
    KeepAlive(u64),
    /// A lease ends, and its keys go.
    Revoke(u64),
    /// The past before this revision is given up.
    Compact(u64),
    /// Changes are to be sent as they are applied.
    Watch(Watch),
    /// The client's watches end.
    Unwatch,
}

/// An operation on keys.
#[derive(Clone)]
pub enum Op {
    /// Sets a key.
    Put { key: Rc<str>, value: Rc<str>, lease: u64 },
    /// Reads keys.
    Get { keys: Keys, revision: u64, is_serializable: bool, is_keys_only: bool },
    /// Deletes keys.
    Delete(Keys),
}

/// One key, a prefix or a range.
///
/// The second field is etcd's `range_end`: the range stops before it, and an empty one selects only the first key. Without
/// that field, a key that ends in `*` is a prefix.
#[derive(Clone, PartialEq, Eq)]
pub struct Keys(pub Rc<str>, pub Option<Rc<str>>);

impl Keys {
    /// True if a key is among them.
    pub fn contains(&self, key: &str) -> bool {
        match (self.prefix(), self.end()) {
            (Some(prefix), _) => key.starts_with(prefix),
            (_, Some(end)) => (&*self.0..end).contains(&key),
            _ => *self.0 == *key,
        }
    }

    /// The prefix, if the keys are selected by one.
    pub(crate) fn prefix(&self) -> Option<&str> {
        self.0.strip_suffix('*').filter(|_| self.1.is_none())
    }

    /// The first key after the range, if the keys are a range.
    pub(crate) fn end(&self) -> Option<&str> {
        self.1.as_deref().filter(|end| !end.is_empty())
    }
}

/// An absent end adds nothing to the hash, because links store fingerprints that depend on it.
impl Hash for Keys {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.hash(state);
        self.1.iter().for_each(|end| end.hash(state));
    }
}

/// A range is shown as `a..c`.
impl fmt::Display for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)?;
        self.end().map_or(Ok(()), |end| write!(f, "..{end}"))
    }
}

/// A transaction.
#[derive(Clone, Default)]
pub struct Txn {
    /// What has to hold.
    pub compares: Vec<Compare>,
    /// What is done if all of it does.
    pub then: Vec<Op>,
    /// What is done if not.
    pub otherwise: Vec<Op>,
    /// The outcome of the comparisons, if a leader has made them before the log, against the rule.
    pub decided: Option<bool>,
}

/// A comparison of one field of a key.
#[derive(Clone)]
pub struct Compare {
    /// The key.
    pub key: Rc<str>,
    /// The field, with what it is compared to.
    pub field: Field,
    /// The order that is asked for; none for `!=`.
    pub order: Option<Ordering>,
}

/// A field of a key, with a value.
#[derive(Clone)]
pub enum Field {
    Create(u64),
    Mod(u64),
    Version(u64),
    Lease(u64),
    Value(Rc<str>),
}

/// A watch.
#[derive(Clone, Hash)]
pub struct Watch {
    /// The keys.
    pub keys: Keys,
    /// The first revision that has yet to be sent.
    pub from: u64,
    /// True if it ends when its member has no leader.
    pub requires_leader: bool,
}

impl Request {
    /// The request in a command that [`super::request_words`] has made.
    pub fn of(command: &Payload) -> &Request {
        command.open().unwrap_or_else(|| unreachable!("etcd was sent a command of another service"))
    }

    fn has_only(&self, is: fn(&Op) -> bool) -> bool {
        match self {
            Request::Op(op) => is(op),
            Request::Txn(txn) => txn.then.iter().chain(&txn.otherwise).all(is),
            _ => false,
        }
    }

    /// True if it only reads keys.
    pub fn is_read(&self) -> bool {
        self.has_only(|op| matches!(op, Op::Get { .. }))
    }

    /// True if it only reads, and an old answer will do.
    pub(crate) fn is_serializable(&self) -> bool {
        self.has_only(|op| matches!(op, Op::Get { is_serializable: true, .. }))
    }

    /// A learner serves a serializable read, but not a transaction of such reads.
    pub(super) fn is_served_by_learner(&self) -> bool {
        matches!(self, Request::Op(Op::Get { is_serializable: true, .. }))
    }

    /// True if it goes through the log.
    pub(crate) fn is_logged(&self) -> bool {
        !self.is_read()
            && !matches!(self, Request::KeepAlive(_) | Request::Watch(_) | Request::Unwatch)
    }

    /// True if one branch puts a key twice, or puts and deletes it.
    pub fn has_duplicate_key(&self) -> bool {
        let writes = |op: &Op, to: &str| match op {
            Op::Put { key, .. } => **key == *to,
            Op::Delete(keys) => keys.contains(to),
            Op::Get { .. } => false,
        };
        let has_one = |ops: &[Op]| {
            let is_twice = |key: &str| ops.iter().filter(|op| writes(op, key)).count() > 1;
            ops.iter().any(|op| matches!(op, Op::Put { key, .. } if is_twice(key)))
        };
        matches!(self, Request::Txn(txn) if has_one(&txn.then) || has_one(&txn.otherwise))
    }
}

/// An answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// The revision of the member when it answered.
    pub revision: u64,
    /// What it says.
    pub outcome: Outcome,
}

/// What came of a request, or of one operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// It is done.
    Ok,
    /// The keys that were read, in order.
    Found(Vec<Rc<KeyValue>>),
    /// So many keys were deleted.
    Deleted(usize),
    /// Whether the comparisons held, and what came of each operation of that branch.
    Txn(bool, Vec<Outcome>),
    /// The ttl of a lease.
    Ttl(Micros),
    /// The watch has begun.
    Watching,
    /// It has failed, or the watch has ended.
    Error(Error),
}

/// The errors of etcd (`rpctypes/error.go`), and two that a caller finds by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Error {
    /// With the first revision that is left.
    Compacted(u64),
    FutureRevision,
    LeaseNotFound,
    LeaseExists,
    DuplicateKey,
    NoLeader,
    ProposalDropped,
    TimedOut,
    ConnectionLost,
    DeadlineExceeded,
    NotSupportedForLearner,
}

impl Error {
    /// One error of each kind.
    pub(crate) const ALL: [Error; 11] = [
        Error::Compacted(0),
        Error::FutureRevision,
        Error::LeaseNotFound,
        Error::LeaseExists,
        Error::DuplicateKey,
        Error::NoLeader,
        Error::ProposalDropped,
        Error::TimedOut,
        Error::ConnectionLost,
        Error::DeadlineExceeded,
        Error::NotSupportedForLearner,
    ];

    /// Its words.
    pub fn text(self) -> &'static str {
        match self {
            Error::Compacted(_) => "compacted",
            Error::FutureRevision => "future revision",
            Error::LeaseNotFound => "requested lease not found",
            Error::LeaseExists => "lease already exists",
            Error::DuplicateKey => "duplicate key given in txn request",
            Error::NoLeader => "no leader",
            Error::ProposalDropped => "raft proposal dropped",
            Error::TimedOut => "request timed out",
            Error::ConnectionLost => "connection lost",
            Error::DeadlineExceeded => "deadline exceeded",
            Error::NotSupportedForLearner => "rpc not supported for learner",
        }
    }
}

impl From<Error> for Answer {
    fn from(error: Error) -> Answer {
        Answer { revision: 0, outcome: Outcome::Error(error) }
    }
}

impl Outcome {
    /// The branch that a transaction took.
    pub fn branch(&self) -> Option<&'static str> {
        match self {
            Outcome::Txn(held, _) => Some(if *held { "then" } else { "else" }),
            _ => None,
        }
    }

    /// What a client has heard: keys are a list, and so is all that came of a transaction.
    pub fn value(&self) -> Value {
        match self {
            Outcome::Ok => Value::from_text("ok"),
            Outcome::Found(keys) => list(&mut keys.iter().map(Rc::to_string)),
            Outcome::Deleted(count) => Value::Word(format!("deleted {count}")),
            Outcome::Txn(_, outcomes) => {
                let mut all = Vec::new();
                for outcome in outcomes {
                    match outcome.value() {
                        Value::List(mut keys) => all.append(&mut keys),
                        other => all.push(other),
                    }
                }
                Value::List(all)
            }
            Outcome::Ttl(ttl) => Value::Duration(*ttl),
            Outcome::Watching => Value::from_text("watching"),
            Outcome::Error(error) => Value::from_text(error.text()),
        }
    }
}

/// In a few words, for a sentence.
impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outcome::Found(keys) => match &keys[..] {
                [] => f.write_str("no key"),
                [only] if only.key.len() + only.value.len() < 24 => only.fmt(f),
                [_] => f.write_str("1 key"),
                _ => write!(f, "{} keys", keys.len()),
            },
            Outcome::Txn(true, _) => f.write_str("succeeded"),
            Outcome::Txn(false, _) => f.write_str("comparison failed"),
            Outcome::Ttl(ttl) => write!(f, "ttl {ttl}"),
            _ => self.value().fmt(f),
        }
    }
}
