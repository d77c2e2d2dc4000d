//! Writes a command as it is typed into zkCli, for the console and for sentences.

use super::command::{Op, Read, Request};
use super::request_words::{Command, from_operation};
use crate::services::shell::{quoted, quoted_for_zkcli};
use quorarium_engine::protocol::command::Operation;

/// The line for a command, if zkCli has one.
pub(crate) fn spell(operation: &Operation) -> Option<String> {
    let Command { needs: None, request, extra } = from_operation(operation)? else {
        return None;
    };
    let flag = |is_set: bool, flag: &'static str| if is_set { flag } else { "" };
    let version = |version: &Option<u64>| {
        version.map_or_else(String::new, |version| format!(" -v {version}"))
    };
    Some(match &request {
        Request::Write(Op::Create { path, data, is_ephemeral, is_sequential }) => {
            let command = ["create", flag(*is_sequential, " -s"), flag(*is_ephemeral, " -e")];
            line(command.concat(), &[&**path, data][..1 + usize::from(!data.is_empty())])
        }
        Request::Write(Op::Set { path, data, version: it }) => {
            line(format!("set{}", version(it)), &[path, data])
        }
        Request::Write(Op::Delete { path, version: it }) => {
            line(format!("delete{}", version(it)), &[path])
        }
        Request::Read { read, path, watch } => {
            let verb = ["get", "stat", "ls"][*read as usize];
            let extra = flag(extra.is_some(), if *read == Read::Get { " -s" } else { " -R" });
            line([verb, extra, flag(*watch, " -w")].concat(), &[path])
        }
        Request::Multi(ops) => line("deleteall".to_string(), &[deleted_subtree(ops)?]),
        Request::Sync => "sync /".to_string(),
        _ => return None,
    })
}

pub(crate) fn is_below(path: &str, root: &str) -> bool {
    path.strip_prefix(root).is_some_and(|rest| rest.starts_with('/'))
}

/// The root of the subtree that these operations delete, if that is all they do.
pub(crate) fn deleted_subtree(ops: &[Op]) -> Option<&str> {
    let (Op::Delete { path: root, version: None }, rest) = ops.split_last()? else { return None };
    let is_part =
        |op: &Op| matches!(op, Op::Delete { path, version: None } if is_below(path, root));
    rest.iter().all(is_part).then_some(root)
}

/// Writes a command for zkCli's prompt or, if an argument cannot be quoted there, for a shell.
fn line(mut command: String, arguments: &[&str]) -> String {
    if arguments.iter().any(|argument| argument.starts_with('-')) {
        command += " --";
    }
    match arguments.iter().copied().map(quoted_for_zkcli).collect::<Option<Vec<_>>>() {
        Some(words) => format!("{command} {}", words.join(" ")),
        None => {
            let words: Vec<_> = arguments.iter().copied().map(quoted).collect();
            format!("zkCli.sh {command} {}", words.join(" "))
        }
    }
}
