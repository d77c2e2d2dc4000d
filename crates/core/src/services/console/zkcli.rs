//! zkCli's syntax and output, for the console.

use crate::services::console::{Call, Line, LineKind, Plan, Syntax, Terminal, Tool, not_simulated};
use crate::services::transcript::Transcript;
use crate::services::words::LITERAL;
use crate::services::zookeeper::ZooKeeper;
use crate::services::zookeeper::client::{Client, Output};
use crate::services::zookeeper::command::{Error, Op, Outcome, Read, Request};
use crate::services::zookeeper::handle::State;
use crate::services::zookeeper::request_words::{Command, Extra, from_operation, is_keyword};
use crate::services::zookeeper::spelling::{deleted_subtree, is_below, spell};
use crate::services::zookeeper::tree::{Tree, Znode, name_of};
use crate::services::zookeeper::watches::Event;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::translation::tr;
use std::any::Any;

static SYNTAX: Syntax = Syntax {
    names: &["zkCli.sh", "zkCli", "zkcli"],
    has_own_prompt: true,
    forms: &[
        ("create", "[-s] [-e] PATH [DATA]"),
        ("get", "[-s] [-w] PATH"),
        ("ls", "[-w] [-R] PATH"),
        ("stat", "[-w] PATH"),
        ("set", "[-v VERSION] PATH DATA"),
        ("delete", "[-v VERSION] PATH"),
        ("deleteall", "PATH"),
        ("multi", "create|set|delete|check PATH … ; …"),
        ("sync", "[PATH]"),
        ("close", ""),
        (
            "recipe",
            "lock|read-lock|write-lock|simple-lock|election|controller|register|discover|config|barrier|take|use|release [PATH] …",
        ),
    ],
    aliases: &[],
    server_flag: "-server ",
    global_flags: "-waitforconnection",
    ineffective_flags: "-timeout= -client-configuration=",
    equivalents: &[
        ("addWatch", "get"),
        ("ls -s", "stat"),
        ("ls2", "ls"),
        ("rmr", "deleteall"),
        ("quit", "close"),
        ("lock", "recipe"),
        ("create PATH DATA ACL", "create"),
        ("get PATH WATCH", "get"),
        ("ls PATH WATCH", "ls"),
        ("stat PATH WATCH", "stat"),
        ("set PATH DATA VERSION", "set"),
        ("delete PATH VERSION", "delete"),
    ],
    unsimulated: "addauth,config,connect,delquota,exit,getAcl,getAllChildrenNumber,getEphemerals,history,listquota,\
        printwatches,reconfig,redo,removewatches,setAcl,setquota,version,whoami",
};

/// The subtree in which a real server keeps its configuration and quotas.
const RESERVED: &str = "/zookeeper";

pub(crate) struct ZkCli;

impl Tool for ZkCli {
    fn syntax(&self) -> &'static Syntax {
        &SYNTAX
    }

    fn transcript<'w>(&self, terminal: &Terminal<'w>) -> Option<&'w Transcript> {
        client(terminal).map(|it| &it.transcript)
    }

    fn plan(&self, call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
        let path = call.arguments.first().cloned().unwrap_or_default();
        if path == RESERVED || is_below(&path, RESERVED) {
            return Err(not_simulated(RESERVED));
        }
        let verb = match call.name {
            "ls" if call.has("-R") && call.has("-w") => return Err(not_simulated("ls -R -w")),
            "ls" => "children",
            "stat" => "exists",
            // A scenario would supply the slash.
            "get" if !path.starts_with('/') => {
                return Err("Path must start with / character".to_string());
            }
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
            same => same,
        };
        let has_keyword = matches!(verb, "create" | "set")
            && call.arguments.get(1).is_some_and(|data| is_keyword(verb, data));
        // Version -1 matches any version.
        let version = if call.value("-v") == Some("-1") {
            String::new()
        } else {
            call.option("-v", "version")
        };
        let options = [
            if has_keyword { LITERAL } else { "" },
            &version,
            call.switch("-w", "watch"),
            call.switch("-R", "recursive"),
            call.switch("-e", "ephemeral"),
            call.switch("-s", if verb == "get" { "stat" } else { "sequential" }),
        ];
        call.request(&call.words(verb), &options, terminal)
    }

    fn spell(&self, operation: &Operation) -> Option<String> {
        spell(operation)
    }

    fn print(&self, output: &dyn Any, terminal: &Terminal) -> Vec<Line> {
        let event = |text: String| LineKind::Event.line(format!("WatchedEvent {text}"));
        match output.downcast_ref() {
            Some(Output::Reply(operation, outcome)) => {
                from_operation(operation).map_or_else(Vec::new, |it| reply(&it, outcome))
            }
            Some(Output::Event(Event(kind, path))) => {
                let kinds =
                    ["NodeCreated", "NodeDataChanged", "NodeDeleted", "NodeChildrenChanged"];
                vec![event(format!(
                    "state:SyncConnected type:{} path:{path}",
                    kinds[*kind as usize]
                ))]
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

fn reply(Command { request, extra, .. }: &Command, outcome: &Outcome) -> Vec<Line> {
    let output = |text: &str| vec![LineKind::Output.line(text)];
    let mut lines = match outcome {
        Outcome::Error(error) => return vec![LineKind::Error.line(error_text(*error, request))],
        Outcome::Exists(node) => stat(node),
        Outcome::Created(node) => output(&format!("Created {}", node.path)),
        Outcome::Data(node) => output(if node.data.is_empty() { "null" } else { &node.data }),
        Outcome::Children(paths) => output(&format!(
            "[{}]",
            paths.iter().map(|it| name_of(it)).collect::<Vec<_>>().join(", ")
        )),
        Outcome::Subtree(paths) => paths.iter().flat_map(|it| output(it)).collect(),
        Outcome::Ok if *request == Request::Sync => output("Sync is OK"),
        // Without a line, it would look as if no reply had arrived.
        Outcome::Ok | Outcome::Changed(_) | Outcome::Multi(_) => {
            vec![LineKind::Remark.line(tr!("Done. zkCli prints nothing here."))]
        }
    };
    if let (Some(Extra::Stat), Some(node)) = (extra, outcome.stat()) {
        lines.append(&mut stat(node));
    }
    if matches!(request, Request::Read { read: Read::Children, path, .. } if &**path == "/") {
        lines.push(LineKind::Remark.line(tr!("A real server also has the znode /zookeeper.")));
    }
    lines
}

fn stat(node: &Znode) -> Vec<Line> {
    let (Znode { czxid, mzxid, pzxid, version, owner, .. }, length) = (node, node.data.len());
    let owner = owner.map_or("0x0".to_string(), |it| it.client.to_string());
    let text = format!(
        "cZxid = {czxid}\nmZxid = {mzxid}\npZxid = {pzxid}\ndataVersion = {version}\nephemeralOwner = {owner}\ndataLength = {length}"
    );
    text.lines().map(|it| LineKind::Output.line(it)).collect()
}

fn error_text(error: Error, request: &Request) -> String {
    let path: &str = match request {
        Request::Read { path, .. }
        | Request::Write(
            Op::Create { path, .. } | Op::Set { path, .. } | Op::Delete { path, .. },
        ) => path,
        Request::Multi(ops) if let Some(root) = deleted_subtree(ops) => root,
        _ => return format!("KeeperErrorCode = {error:?}"),
    };
    match error {
        Error::NoNode => format!("Node does not exist: {path}"),
        Error::NodeExists => format!("Node already exists: {path}"),
        Error::NotEmpty => format!("Node not empty: {path}"),
        Error::BadVersion => format!("version No is not valid : {path}"),
        Error::BadArguments => format!("Arguments are not valid : {path}"),
        Error::NoChildrenForEphemerals => format!("Ephemerals cannot have children: {path}"),
        _ => format!("KeeperErrorCode = {error:?} for {path}"),
    }
}
