//! zkCli's syntax and output, for the console.

use super::ZooKeeper;
use super::client::{Client, Output};
use super::command::{Error, Op, Outcome, Request};
use super::handle::State;
use super::parse::{Command, FLAGS, from_operation};
use super::tree::{Tree, Znode, name_of};
use super::watches::Event;
use crate::console::{Call, Line, LineKind, Plan, Syntax, Terminal, Tool, quoted};
use crate::language::tr;
use crate::protocol::command::Operation;
use crate::services::transcript::Transcript;
use std::any::Any;

static SYNTAX: Syntax = Syntax {
    names: &["zkCli.sh", "zkCli", "zkcli"],
    forms: &[
        ("create", "[-s] [-e] PATH [DATA]"),
        ("get", "[-w] PATH"),
        ("ls", "[-w] PATH"),
        ("stat", "[-w] PATH"),
        ("set", "[-v VERSION] PATH DATA"),
        ("delete", "[-v VERSION] PATH"),
        ("deleteall", "PATH"),
        ("multi", "create|set|delete|check PATH … ; …"),
        ("sync", "[PATH]"),
        ("close", ""),
        (
            "recipe",
            "lock|read-lock|write-lock|simple-lock|election|controller|register|discover|config|barrier|take|use|release [PATH] [DATA]",
        ),
    ],
    flags: &[("-s", "sequential"), ("-e", "ephemeral"), ("-w", "watch"), ("-v", "version=")],
    server_flag: "-server ",
    equivalents: &[
        ("addWatch", "get"),
        ("get -s", "stat"),
        ("ls -s", "stat"),
        ("set -s", "stat"),
        ("ls2", "ls"),
        ("rmr", "deleteall"),
        ("quit", "close"),
        ("lock", "recipe"),
    ],
};

pub(crate) struct ZkCli;

impl Tool for ZkCli {
    fn syntax(&self) -> &'static Syntax {
        &SYNTAX
    }

    fn transcript<'w>(&self, terminal: &Terminal<'w>) -> Option<&'w Transcript> {
        client(terminal).map(|it| &it.transcript)
    }

    fn plan(&self, mut call: Call, terminal: &Terminal) -> Result<Plan, String> {
        let verb = match call.name {
            "ls" => "children",
            "stat" => "exists",
            "sync" => {
                call.arguments.clear();
                "sync"
            }
            // Like zkCli, this deletes the subtree from the leaves up in one multi.
            "deleteall" => {
                let root = call.only()?.to_string();
                let below = paths(terminal).into_iter().rev().filter(|it| is_below(it, &root));
                let deletes =
                    below.chain([root.clone()]).flat_map(|it| [";".into(), "delete".into(), it]);
                call.arguments = deletes.skip(1).collect();
                "multi"
            }
            // A scenario would read this data as a flag.
            "create"
                if !call.flags.is_empty()
                    && call.arguments.iter().any(|it| FLAGS[..2].contains(&&**it)) =>
            {
                return Err(tr!("the data cannot be the name of a flag").to_string());
            }
            same => same,
        };
        call.request(verb, terminal)
    }

    fn spell(&self, operation: &Operation) -> Option<String> {
        let Command { needs: None, request } = from_operation(operation)? else { return None };
        let flag = |is_set: bool, flag: &'static str| if is_set { flag } else { "" };
        let version = |it: &Option<u64>| it.map_or_else(String::new, |it| format!(" -v {it}"));
        Some(match &request {
            Request::Write(Op::Create { path, data, is_ephemeral, is_sequential }) => {
                let (sequential, ephemeral) =
                    (flag(*is_sequential, " -s"), flag(*is_ephemeral, " -e"));
                let data =
                    if data.is_empty() { String::new() } else { format!(" {}", quoted(data)) };
                format!("create{sequential}{ephemeral} {}{data}", quoted(path))
            }
            Request::Write(Op::Set { path, data, version: it }) => {
                format!("set{} {} {}", version(it), quoted(path), quoted(data))
            }
            Request::Write(Op::Delete { path, version: it }) => {
                format!("delete{} {}", version(it), quoted(path))
            }
            Request::Read { read, path, watch } => {
                let verb = ["get", "stat", "ls"][*read as usize];
                format!("{verb}{} {}", flag(*watch, " -w"), quoted(path))
            }
            Request::Multi(ops) => format!("deleteall {}", quoted(deleted_subtree(ops)?)),
            _ => return None,
        })
    }

    fn print(&self, output: &dyn Any, terminal: &Terminal) -> Vec<Line> {
        let event = |text: String| LineKind::Event.line(format!("WatchedEvent {text}"));
        match output.downcast_ref() {
            Some(Output::Reply(request, outcome)) => reply(request, outcome),
            Some(Output::Event(Event(kind, path))) => {
                let kinds =
                    ["NodeCreated", "NodeDataChanged", "NodeDeleted", "NodeChildrenChanged"];
                vec![event(format!("type:{} path:{path}", kinds[*kind as usize]))]
            }
            Some(Output::State(State::Connected, server)) => vec![
                LineKind::Remark
                    .line(tr!("Connected to {server}.", server = terminal.name_of(*server))),
            ],
            Some(Output::State(State::Disconnected, _)) => vec![event("state:Disconnected".into())],
            Some(Output::State(State::Expired, _)) => vec![event("state:Expired".into())],
            _ => Vec::new(),
        }
    }

    fn values(&self, placeholder: &str, _: &[String], terminal: &Terminal) -> Vec<String> {
        if placeholder == "PATH" { paths(terminal) } else { Vec::new() }
    }

    fn suggest(&self, terminal: &Terminal) -> Vec<String> {
        let Some(client) = client(terminal) else { return Vec::new() };
        if let Some(recipe) = client.program.recipe() {
            let own = [format!("pause {}", terminal.name()), "recipe use".to_string()];
            let own = own.into_iter().filter(|_| recipe.kind.is_lock());
            return own.chain(["recipe release".to_string()]).collect();
        }
        let others = Terminal::all(terminal.world);
        let mut recipes = others.iter().filter_map(|it| self::client(it)?.program.recipe());
        let contended = recipes.find(|it| it.kind.is_lock()).map(|it| format!("recipe {it}"));
        let mut all: Vec<String> = contended.into_iter().collect();
        let mut watches = client.handle.iter().flat_map(|it| &it.watches.0);
        let is_watched = watches.any(|it| &*it.1 == "/app");
        let child = "create -e -s /app/n-".to_string();
        match newest(terminal).and_then(|it| it.get("/app")) {
            None => all.extend(["create /app v1".to_string(), "ls /".to_string()]),
            Some(_) if !is_watched => {
                all.extend(["ls -w /app".into(), "get -w /app".into(), child])
            }
            Some(it) => all.extend([child, format!("set /app v{}", it.version + 2)]),
        }
        if !all[0].starts_with("recipe") {
            all.push("recipe lock /locks/resource_1".to_string());
        }
        all
    }
}

fn client<'w>(terminal: &Terminal<'w>) -> Option<&'w Client> {
    if let ZooKeeper::Client(it) = terminal.process(terminal.node)? { Some(it) } else { None }
}

/// The most up-to-date tree on any running server.
fn newest<'w>(terminal: &Terminal<'w>) -> Option<&'w Tree> {
    let tree = |node| match terminal.process(node)? {
        ZooKeeper::Server(server) => Some(&server.tree),
        _ => None,
    };
    terminal.servers().into_iter().filter_map(tree).max_by_key(|it| it.zxid)
}

/// All paths, with every parent before its children.
fn paths(terminal: &Terminal) -> Vec<String> {
    let Some(tree) = newest(terminal) else { return Vec::new() };
    let (mut all, mut next) = (vec!["/".to_string()], 0);
    while let Some(parent) = all.get(next).cloned() {
        all.extend(tree.children(&parent).map(|it| it.path.to_string()));
        next += 1;
    }
    all
}

fn is_below(path: &str, root: &str) -> bool {
    path.strip_prefix(root).is_some_and(|rest| rest.starts_with('/'))
}

/// The root of the subtree that these operations delete, if that is all they do.
fn deleted_subtree(ops: &[Op]) -> Option<&str> {
    let (Op::Delete { path: root, version: None }, rest) = ops.split_last()? else { return None };
    let is_part =
        |op: &Op| matches!(op, Op::Delete { path, version: None } if is_below(path, root));
    rest.iter().all(is_part).then_some(root)
}

fn reply(request: &Request, outcome: &Outcome) -> Vec<Line> {
    let text = match outcome {
        Outcome::Error(error) => return vec![LineKind::Error.line(error_text(*error, request))],
        Outcome::Exists(node) => return stat(node),
        Outcome::Created(node) => format!("Created {}", node.path),
        Outcome::Data(node) if node.data.is_empty() => "null".to_string(),
        Outcome::Data(node) => node.data.to_string(),
        Outcome::Children(paths) => {
            format!("[{}]", paths.iter().map(|it| name_of(it)).collect::<Vec<_>>().join(", "))
        }
        // zkCli prints nothing in these cases, which would look as if no reply had arrived.
        Outcome::Ok | Outcome::Changed(_) | Outcome::Multi(_) => {
            return vec![LineKind::Remark.line(outcome.to_string())];
        }
    };
    vec![LineKind::Output.line(text)]
}

fn stat(node: &Znode) -> Vec<Line> {
    let Znode { czxid, mzxid, pzxid, version, owner, .. } = node;
    let owner = owner.map_or("0x0".to_string(), |it| it.client.to_string());
    let text = format!(
        "cZxid = {czxid}\nmZxid = {mzxid}\npZxid = {pzxid}\ndataVersion = {version}\nephemeralOwner = {owner}"
    );
    text.lines().map(|it| LineKind::Output.line(it)).collect()
}

fn error_text(error: Error, request: &Request) -> String {
    let path = match request {
        Request::Read { path, .. }
        | Request::Write(
            Op::Create { path, .. } | Op::Set { path, .. } | Op::Delete { path, .. },
        ) => path,
        _ => return format!("KeeperErrorCode = {error:?}"),
    };
    match error {
        Error::NoNode => format!("Node does not exist: {path}"),
        Error::NodeExists => format!("Node already exists: {path}"),
        Error::NotEmpty => format!("Node not empty: {path}"),
        _ => format!("KeeperErrorCode = {error:?} for {path}"),
    }
}
