//! Writes a command as it is typed after `etcdctl`, for the console and for sentences.

use super::command::{Keys, Op, Request, Watch};
use super::request_words::from_operation;
use crate::services::shell::quoted;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;

pub(crate) const SECOND: u64 = 1_000_000;

/// The words of a command, if etcdctl has it.
pub(crate) fn spell(operation: &Operation) -> Option<String> {
    let flag = |name: &str, value: u64| match value {
        0 => String::new(),
        _ => format!(" --{name}={value}"),
    };
    let command = match Request::of(&request_in(operation)?) {
        Request::Op(Op::Put { key, value, lease }) => {
            let (pair, lease) =
                (format!("{} {}", quoted(key), quoted(value)), flag("lease", *lease));
            match key.starts_with('-') || value.starts_with('-') {
                true => format!("put{lease} -- {pair}"),
                false => format!("put {pair}{lease}"),
            }
        }
        Request::Op(Op::Get { keys, revision, is_serializable, is_keys_only }) => {
            let keys_only = if *is_keys_only { " --keys-only" } else { "" };
            let consistency = if *is_serializable { " --consistency=s" } else { "" };
            with_keys("get", keys, &format!("{}{keys_only}{consistency}", flag("rev", *revision)))
        }
        Request::Op(Op::Delete(keys)) => with_keys("del", keys, ""),
        Request::Grant(_, ttl) => format!("lease grant {}", ttl_text(*ttl)),
        Request::KeepAlive(id) => format!("lease keep-alive --once {id}"),
        Request::Revoke(id) => format!("lease revoke {id}"),
        Request::Compact(revision) => format!("compaction {revision}"),
        Request::Watch(Watch { keys, from, requires_leader: false }) if !has_dash(keys) => {
            with_keys("watch", keys, &flag("rev", *from))
        }
        Request::Watch(_) | Request::Txn(_) | Request::Unwatch => return None,
    };
    Some(command)
}

/// The request in a client's command, unless the command is for a recipe.
pub(crate) fn request_in(operation: &Operation) -> Option<Payload> {
    from_operation(operation).filter(|command| command.open::<Request>().is_some())
}

/// Writes a command with its keys and its flags.
pub(crate) fn with_keys(command: &str, keys: &Keys, flags: &str) -> String {
    let first = quoted(keys.prefix().unwrap_or(&keys.0));
    let end = keys.end().map_or_else(String::new, |key| format!(" {}", quoted(key)));
    let prefix = if keys.prefix().is_some() { " --prefix" } else { "" };
    match has_dash(keys) {
        true => format!("{command}{prefix}{flags} -- {first}{end}"),
        false => format!("{command} {first}{end}{prefix}{flags}"),
    }
}

fn has_dash(keys: &Keys) -> bool {
    keys.0.starts_with('-') || keys.end().is_some_and(|end| end.starts_with('-'))
}

/// etcdctl has only whole seconds, so any other TTL keeps its unit.
pub(crate) fn ttl_text(ttl: Micros) -> String {
    if ttl.0.is_multiple_of(SECOND) { (ttl.0 / SECOND).to_string() } else { ttl.to_string() }
}
