//! The calls of etcd and ZooKeeper as reads and writes of registers, so that their history can be checked.
//!
//! The record has a reply only as the words that the client reported, so this module reads those words. Whatever it cannot
//! be sure of is left out of the check.

use super::etcd::command::{self as etcd, Keys};
use super::recipe;
use super::zookeeper::command::{self as zookeeper, Read};
use super::zookeeper::request_words::Command;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::protocol::value::Value;

/// What a call means for the registers.
pub enum Access {
    /// A write of a key, and whether it is known to have succeeded. If not, it may take effect at any later time.
    Write { key: String, value: String, is_done: bool },
    /// A read of a key, with its result once there is one.
    Read { key: String, result: Option<Option<String>>, may_be_stale: bool },
    /// Any other call, with the keys that it may change.
    Other(Vec<Keys>),
}

const NO_CHANGE: Access = Access::Other(Vec::new());

/// ZooKeeper's replies to a read of a znode that is missing or empty. Both count as a register without a value.
const NO_VALUE: [&str; 2] = ["NoNode", "no data"];

/// The errors after which a ZooKeeper client cannot know whether its write has succeeded.
const UNCERTAIN: [&str; 3] = ["ConnectionLoss", "SessionExpired", "SessionMoved"];

pub fn only(key: &str) -> Keys {
    Keys(key.into(), Some("".into()))
}

pub fn starting_with(prefix: &str) -> Keys {
    Keys(format!("{prefix}*").into(), None)
}

/// Interprets a call to the service with this name.
pub fn access(service: &str, operation: &Operation, reply: Option<&Reply>) -> Access {
    let reply = match reply {
        Some(Reply::Service(words)) => Some(&**words),
        _ => None,
    };
    let path = |key: &str| format!("/{}", key.trim_start_matches('/'));
    match (service, operation) {
        // A recipe sends requests of its own, which are not in the record.
        _ if recipe::Command::of(operation).is_some() => Access::Other(vec![starting_with("")]),
        (_, Operation::Service(it)) if let Some(request) = it.open() => of_etcd(request, reply),
        (_, Operation::Service(it)) if let Some(Command { request, .. }) = it.open() => {
            of_zookeeper(request, reply)
        }
        ("etcd", Operation::Put { key, value }) => etcd_put(key, value, reply),
        ("etcd", Operation::Get { key }) if !key.ends_with('*') => etcd_get(key, false, reply),
        ("zookeeper", Operation::Put { key, value }) => znode_write(&path(key), value, reply),
        ("zookeeper", Operation::Get { key }) => znode_read(&path(key), reply),
        _ => NO_CHANGE,
    }
}

fn of_etcd(request: &etcd::Request, reply: Option<&str>) -> Access {
    use etcd::{Op, Request};
    let changed = |op: &Op| match op {
        Op::Put { key, .. } => Some(only(key)),
        Op::Delete(keys) => Some(keys.clone()),
        Op::Get { .. } => None,
    };
    match request {
        Request::Op(Op::Put { key, value, lease: 0 }) => etcd_put(key, value, reply),
        Request::Op(Op::Get { keys, revision: 0, is_serializable, is_keys_only: false })
            if keys.prefix().is_none() && keys.end().is_none() =>
        {
            etcd_get(&keys.0, *is_serializable, reply)
        }
        Request::Op(op) => Access::Other(changed(op).into_iter().collect()),
        Request::Txn(txn) => {
            Access::Other(txn.then.iter().chain(&txn.otherwise).filter_map(changed).collect())
        }
        _ => NO_CHANGE,
    }
}

fn etcd_put(key: &str, value: &str, reply: Option<&str>) -> Access {
    Access::Write { key: key.to_string(), value: value.to_string(), is_done: reply == Some("ok") }
}

fn etcd_get(key: &str, may_be_stale: bool, reply: Option<&str>) -> Access {
    let value = |words: &str| {
        let (value, _revision) = words.strip_prefix(key)?.strip_prefix('=')?.rsplit_once('@')?;
        Some(value.to_string())
    };
    let result = match reply {
        None => None,
        Some("no key") => Some(None),
        Some(words) if let Some(value) = value(words) => Some(Some(value)),
        // The read has failed, or the value was too long to be reported.
        Some(_) => return NO_CHANGE,
    };
    Access::Read { key: key.to_string(), result, may_be_stale }
}

fn of_zookeeper(request: &zookeeper::Request, reply: Option<&str>) -> Access {
    use zookeeper::{Op, Request};
    let changed = |op: &Op| match op {
        Op::Create { path, is_sequential: true, .. } => Some(starting_with(path)),
        Op::Create { path, .. } | Op::Set { path, .. } | Op::Delete { path, .. } => {
            Some(only(path))
        }
        Op::Check { .. } => None,
    };
    match request {
        Request::Write(Op::Create { path, data, is_ephemeral: false, is_sequential: false }) => {
            if data.is_empty() {
                NO_CHANGE
            } else {
                znode_write(path, data, reply)
            }
        }
        Request::Write(Op::Set { path, data, .. }) => znode_write(path, data, reply),
        Request::Read { read: Read::Get, path, .. } => znode_read(path, reply),
        _ => Access::Other(request.ops().iter().filter_map(changed).collect()),
    }
}

fn is_error(words: &str) -> bool {
    zookeeper::Error::ALL.iter().any(|error| error.text() == words)
}

fn znode_write(path: &str, data: &str, reply: Option<&str>) -> Access {
    // A read reports the data in this spelling.
    let value = Value::from_text(data).to_string();
    if data.is_empty() || NO_VALUE.contains(&&*value) || is_error(&value) {
        return Access::Other(vec![only(path)]);
    }
    match reply.filter(|words| !UNCERTAIN.contains(words)) {
        Some(words) if is_error(words) => NO_CHANGE,
        reply => Access::Write { key: path.to_string(), value, is_done: reply.is_some() },
    }
}

fn znode_read(path: &str, reply: Option<&str>) -> Access {
    let result = match reply {
        Some(words) if NO_VALUE.contains(&words) => Some(None),
        Some(words) if is_error(words) => return NO_CHANGE,
        reply => reply.map(|words| Some(words.to_string())),
    };
    Access::Read { key: path.to_string(), result, may_be_stale: true }
}
