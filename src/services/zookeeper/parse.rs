//! Reads the words of a command. What is no command is refused here, before any server sees it.

use super::command::{Op, Path, Read, Request};
use super::tree::parent_of;
use crate::protocol::command::Operation;
use crate::services::words::{Parsed, Words};

/// The forms of the commands but the first, which is for `multi` only. The first four are operations.
const FORMS: &[&str] = &[
    "check PATH version=N",
    "create PATH [DATA] [ephemeral] [sequential] [parents]",
    "set PATH DATA [version=N]",
    "delete PATH [version=N]",
    "multi OP ; OP",
    "get PATH [watch]",
    "exists PATH [watch]",
    "children PATH [watch]",
    "sync",
    "close",
];

pub const FLAGS: [&str; 3] = ["ephemeral", "sequential", "parents"];

/// A request, and a node that the client creates before it, with all its parents, if it is missing.
#[derive(Clone)]
pub struct Command {
    pub needs: Option<Path>,
    pub request: Request,
}

impl From<Request> for Command {
    fn from(request: Request) -> Command {
        Command { needs: None, request }
    }
}

impl Request {
    /// This request, once a node is there.
    pub fn needing(self, path: &str) -> Command {
        Command { needs: (path != "/").then(|| path.into()), request: self }
    }
}

/// A command. As on the map, `x=1` sets `/x` whether it is there or not, and `get x` reads it.
pub fn command(words: &[&str]) -> Parsed<Command> {
    let rooted = |key: &str| Words::new(&[&format!("/{}", key.trim_start_matches('/'))]).path();
    match words {
        [pair] if let Ok(Operation::Put { key, value }) = pair.parse() => {
            let path = rooted(&key)?;
            Ok(Request::Write(Op::Set { path: path.clone(), data: value.into(), version: None })
                .needing(&path))
        }
        ["get", key]
            if !key.contains('/')
                && let Ok(path) = rooted(key) =>
        {
            Ok(Read::Get.of(&path).into())
        }
        _ => in_full(&mut Words::new(words)),
    }
}

/// The command in an operation.
pub fn from_operation(operation: &Operation) -> Option<Command> {
    match operation {
        Operation::Service(payload) => payload.open().cloned(),
        _ => command(&operation.to_string().split(' ').collect::<Vec<_>>()).ok(),
    }
}

fn in_full(words: &mut Words) -> Parsed<Command> {
    let command = match words.form("command", &FORMS[1..])? {
        "multi" => multi(words)?.into(),
        "get" => read(Read::Get, words)?,
        "exists" => read(Read::Exists, words)?,
        "children" => read(Read::Children, words)?,
        "sync" => Request::Sync.into(),
        "close" => Request::CloseSession.into(),
        verb => op(verb, words)?,
    };
    words.finish()?;
    Ok(command)
}

fn read(read: Read, words: &mut Words) -> Parsed<Command> {
    Ok(Request::Read { read, path: words.path()?, watch: words.take("watch") }.into())
}

fn multi(words: &mut Words) -> Parsed<Request> {
    let mut ops = Vec::new();
    while ops.is_empty() || words.take(";") {
        let Command { needs: None, request } = op(words.form("operation", &FORMS[..4])?, words)?
        else {
            return Err(words.wrong(
                "a multi cannot create missing parents: add a create operation for each parent"
                    .to_string(),
            ));
        };
        ops.extend_from_slice(request.ops());
    }
    Ok(Request::Multi(ops))
}

fn op(verb: &str, words: &mut Words) -> Parsed<Command> {
    if verb == "create" {
        return create(words);
    }
    let path = words.path()?;
    let op = match verb {
        "set" if words.peek().is_some_and(|it| it.starts_with("version=")) => {
            return Err(words.wanted("the data"));
        }
        "set" => Op::Set {
            path,
            data: words.word("the data")?.into(),
            version: words.numbered("version=")?,
        },
        "delete" => Op::Delete { path, version: words.numbered("version=")? },
        _ => Op::Check { path, version: words.numbered("version=")? },
    };
    Ok(Request::Write(op).into())
}

fn create(words: &mut Words) -> Parsed<Command> {
    let path = &words.path_before(if words.has_ahead("sequential") { "0" } else { "" })?;
    let has_data = words.peek().is_some_and(|next| next != ";" && !FLAGS.contains(&next));
    let data = if has_data { words.word("the data")? } else { "" }.into();
    let mut flags = [false; 3];
    while words.peek().is_some_and(|next| next != ";") {
        flags[words.one_of("flag", &FLAGS)?] = true;
    }
    let [is_ephemeral, is_sequential, has_parents] = flags;
    let request =
        Request::Write(Op::Create { path: path.clone(), data, is_ephemeral, is_sequential });
    Ok(if has_parents { request.needing(parent_of(path)) } else { request.into() })
}
