//! Reads the words of a command. What is no command is refused here, before any server sees it.

use super::command::{Op, Path, Read, Request};
use super::tree::parent_of;
use crate::services::words::{Parsed, Words};
use quorarium_engine::protocol::command::Operation;

/// The forms of the commands but the first, which is for `multi` only. The first four are operations.
const FORMS: &[&str] = &[
    "check PATH version=N",
    "create PATH [DATA] [ephemeral] [sequential] [parents]",
    "set PATH DATA [version=N]",
    "delete PATH [version=N]",
    "multi OP ; OP",
    "get PATH [watch] [stat]",
    "exists PATH [watch]",
    "children PATH [watch|recursive]",
    "sync",
    "close",
];

const FLAGS: [&str; 3] = ["ephemeral", "sequential", "parents"];

/// A request, and a node that the client creates before it, with all its parents, if it is missing.
#[derive(Clone)]
pub struct Command {
    pub needs: Option<Path>,
    pub request: Request,
    pub extra: Option<Extra>,
}

/// What a client does with the reply to a read, beyond reporting it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Extra {
    /// The console prints the znode's metadata after its data.
    Stat,
    /// The client goes on to list all descendants.
    Descendants,
}

impl From<Request> for Command {
    fn from(request: Request) -> Command {
        Command { needs: None, request, extra: None }
    }
}

impl Request {
    /// This request, once a node is there.
    pub(crate) fn needing(self, path: &str) -> Command {
        Command { needs: (path != "/").then(|| path.into()), request: self, extra: None }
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
        "sync" => {
            // ZooKeeper takes a path here, and ignores it.
            words.option("/");
            Request::Sync.into()
        }
        "close" => Request::CloseSession.into(),
        verb => op(verb, words)?,
    };
    words.finish()?;
    Ok(command)
}

fn read(read: Read, words: &mut Words) -> Parsed<Command> {
    let (path, watch) = (words.path()?, words.take("watch"));
    let extra = match read {
        Read::Get if words.take("stat") => Some(Extra::Stat),
        Read::Children if !watch && words.take("recursive") => Some(Extra::Descendants),
        _ => None,
    };
    Ok(Command { needs: None, request: Request::Read { read, path, watch }, extra })
}

fn multi(words: &mut Words) -> Parsed<Request> {
    let mut ops = Vec::new();
    while ops.is_empty() || words.take(";") {
        let Command { needs: None, request, .. } =
            op(words.form("operation", &FORMS[..4])?, words)?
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
        "set" => Op::Set {
            path,
            data: data(verb, words).ok_or_else(|| words.wanted("the data"))?.into(),
            version: words.numbered("version=")?,
        },
        "delete" => Op::Delete { path, version: words.numbered("version=")? },
        _ => Op::Check { path, version: words.numbered("version=")? },
    };
    Ok(Request::Write(op).into())
}

/// True for a word that `create` or `set` reads as data only if it is marked as literal.
pub fn is_keyword(verb: &str, word: &str) -> bool {
    if verb == "set" { word.starts_with("version=") } else { word == ";" || FLAGS.contains(&word) }
}

fn data<'a>(verb: &str, words: &mut Words<'a>) -> Option<&'a str> {
    match words.literal() {
        None if !is_keyword(verb, words.peek()?) => words.option(""),
        literal => literal,
    }
}

fn create(words: &mut Words) -> Parsed<Command> {
    // Only a sequential znode's path may end in a slash, so the path is checked again after the flags.
    let mut at_path = words.clone();
    words.path_before("0")?;
    let data = data("create", words).unwrap_or_default().into();
    let mut flags = [false; 3];
    while words.peek().is_some_and(|next| next != ";") {
        flags[words.one_of("flag", &FLAGS)?] = true;
    }
    let [is_ephemeral, is_sequential, has_parents] = flags;
    let path = &at_path.path_before(if is_sequential { "0" } else { "" })?;
    let request =
        Request::Write(Op::Create { path: path.clone(), data, is_ephemeral, is_sequential });
    Ok(if has_parents { request.needing(parent_of(path)) } else { request.into() })
}
