//! kubectl's real syntax and output, for the console.

use super::api::{Change, Selector, Status, Verb};
use super::kubectl::{Command, Output, Then};
use super::object::{Kind, Object, Objects, REPLICAS_MAX};
use crate::console::{Call, Line, LineKind, Plan, Syntax, Terminal, Tool, table};
use crate::language::tr;
use crate::protocol::command::Operation;
use crate::scenario::word::unknown;
use crate::services::etcd::Etcd;
use crate::services::etcd::etcdctl::newest;
use crate::services::transcript::Transcript;
use std::any::Any;

static SYNTAX: Syntax = Syntax {
    names: &["kubectl", "k"],
    forms: &[
        ("apply", "-f FILE"),
        ("get", "pods|deployments|replicasets|nodes|leases [-o wide]"),
        ("scale", "deployment NAME --replicas=N"),
        ("create", "deployment NAME [--image=IMAGE] [--replicas=N]"),
        ("delete", "pod|deployment NAME [-f FILE]"),
        ("cat", "FILE"),
    ],
    flags: &[
        ("-f", "file="),
        ("-o", "output="),
        ("--replicas", "replicas="),
        ("--image", "image="),
    ],
    server_flag: "--server=",
    equivalents: &[
        ("run", "create"),
        ("describe", "get"),
        ("rollout", "get"),
        ("edit", "scale"),
        ("patch", "scale"),
        ("apply --replicas", "scale"),
        ("get -w", "sleep"),
        ("get --watch", "sleep"),
        ("drain", "crash"),
    ],
};

/// The plural and the short name of each kind, in the order of [`Kind::ALL`].
const KINDS: [(&str, &str); 5] = [
    ("deployments", "deploy"),
    ("replicasets", "rs"),
    ("pods", "po"),
    ("nodes", "no"),
    ("leases", "lease"),
];

/// The replicas in a manifest that the run has not applied yet.
const DEFAULT_REPLICAS: u64 = 2;

pub(crate) struct KubectlLine;

impl Tool for KubectlLine {
    fn syntax(&self) -> &'static Syntax {
        &SYNTAX
    }

    fn transcript<'w>(&self, terminal: &Terminal<'w>) -> Option<&'w Transcript> {
        let Etcd::Kubectl(kubectl) = terminal.process(terminal.node)? else { return None };
        Some(&kubectl.transcript)
    }

    fn plan(&self, mut call: Call, terminal: &Terminal) -> Result<Plan, String> {
        call.flags.retain(|it| !it.starts_with("image=") && it != "output=wide");
        if let Some(format) = call.take_flag("output=") {
            return Err(unknown("output format", &format, &["wide"]));
        }
        if call.name == "cat" {
            return Ok(Plan::Print(manifest(deployment_in(call.only()?)?, terminal)));
        }
        if let Some(file) = call.take_flag("file=") {
            let name = deployment_in(&file)?;
            call.arguments.insert(0, name.to_string());
            if call.name == "apply" && call.arguments.len() == 1 {
                call.flags.push(format!("replicas={}", replicas_in_manifest(name, terminal)));
            }
        } else if call.name == "apply" && call.arguments.len() < 2 {
            return Err(tr!("{flag} needs a value", flag = "-f"));
        }
        // `deployment/web` is another way to write `deployment web`.
        if let Some((kind, name)) = call.arguments.first().and_then(|it| it.split_once('/')) {
            let words = [kind.to_string(), name.to_string()];
            call.arguments.splice(..1, words);
        }
        match (call.name, call.arguments.first().and_then(|it| kind_named(it))) {
            ("get", Some(kind)) => call.arguments[0] = KINDS[kind as usize].0.to_string(),
            ("delete", Some(_)) if call.arguments.len() == 1 => {
                return Err(tr!("the name is missing").to_string());
            }
            ("delete", Some(kind)) => call.arguments[0] = kind.name().to_ascii_lowercase(),
            ("scale" | "create", Some(Kind::Deployment)) => drop(call.arguments.remove(0)),
            _ => {}
        }
        if call.name == "create" && call.arguments.len() == 1 && call.flags.is_empty() {
            call.flags.push("replicas=1".to_string());
        }
        let verb = call.name;
        call.request(verb, terminal)
    }

    fn spell(&self, operation: &Operation) -> Option<String> {
        let command = match command_in(operation)? {
            Command(Verb::Get(id), Then::Apply(replicas)) => {
                format!("apply -f {}.yaml # replicas: {replicas}", id.name)
            }
            Command(Verb::Create(Object { id, replicas, .. }), _) => {
                format!("create deployment {} --replicas={replicas}", id.name)
            }
            Command(Verb::Update(id, Change::Scale(replicas), _), Then::Print("scaled")) => {
                format!("scale deployment {} --replicas={replicas}", id.name)
            }
            Command(Verb::Update(id, Change::Delete, _), _) => {
                format!("delete {} {}", id.kind.name().to_ascii_lowercase(), id.name)
            }
            _ => operation.to_string(),
        };
        Some(format!("kubectl {command}"))
    }

    fn print(&self, output: &dyn Any, _: &Terminal) -> Vec<Line> {
        let Some(Output { verb, response, text }) = output.downcast_ref() else {
            return Vec::new();
        };
        let line = match (verb, response) {
            (_, Err(Status::Unanswered(error))) => {
                LineKind::Error.line(format!("Unable to connect to the server: {}", error.text()))
            }
            (_, Err(_)) => LineKind::Error.line(format!("Error from server: {text}")),
            (
                Verb::List(Selector::Kind(kind)) | Verb::ListCached(Selector::Kind(kind)),
                Ok(found),
            ) if !found.items.is_empty() => {
                return listing(*kind, found);
            }
            _ => LineKind::Output.line(match verb.words() {
                ("delete", Some(id)) if id.kind == Kind::Pod => {
                    format!("pod \"{}\" {text}", id.name)
                }
                ("delete", Some(id)) => format!("deployment.apps \"{}\" {text}", id.name),
                (_, Some(id)) => format!("deployment.apps/{} {text}", id.name),
                (_, None) => text.clone(),
            }),
        };
        vec![line]
    }

    fn values(&self, placeholder: &str, before: &[String], terminal: &Terminal) -> Vec<String> {
        let names = |kind| objects(terminal).of(kind).into_iter().map(|it| it.id.name.to_string());
        match (placeholder, before.first().and_then(|it| kind_named(it))) {
            ("NAME", Some(kind)) => names(kind).collect(),
            ("FILE", _) => {
                let all = ["web".to_string()].into_iter().chain(names(Kind::Deployment));
                all.map(|name| name + ".yaml").collect()
            }
            _ => Vec::new(),
        }
    }

    fn suggest(&self, terminal: &Terminal) -> Vec<String> {
        let objects = objects(terminal);
        let Some(deployment) = objects.of(Kind::Deployment).pop() else {
            return vec!["apply -f web.yaml".to_string(), "get nodes".to_string()];
        };
        let (name, replicas) = (&deployment.id.name, deployment.replicas % REPLICAS_MAX + 1);
        let pod = objects.pods(&|it| !it.is_deleting).pop();
        let all =
            ["get pods".to_string(), format!("scale deployment {name} --replicas={replicas}")];
        all.into_iter().chain(pod.map(|it| format!("delete pod {}", it.id.name))).collect()
    }
}

fn command_in(operation: &Operation) -> Option<&Command> {
    if let Operation::Service(payload) = operation { payload.open() } else { None }
}

fn kind_named(word: &str) -> Option<Kind> {
    let word = word.strip_suffix(".apps").unwrap_or(word);
    let is_named = |(plural, short): &(&str, &str)| {
        [*plural, &plural[..plural.len() - 1], *short].contains(&word)
    };
    KINDS.iter().position(is_named).map(|index| Kind::ALL[index])
}

/// The objects in the store of the most up-to-date member.
fn objects(terminal: &Terminal) -> Objects {
    newest(terminal).map_or_else(Objects::default, |it| Objects::decode(0, &it.store.listed().keys))
}

/// There is no file system, so every `NAME.yaml` is the manifest of the Deployment NAME.
fn deployment_in(file: &str) -> Result<&str, String> {
    let name = file.rsplit('/').next().unwrap_or(file);
    let name = name.strip_suffix(".yaml").or(name.strip_suffix(".yml"));
    name.ok_or_else(|| tr!("\"{file}\" is not a manifest, such as web.yaml", file))
}

/// A manifest has the number of replicas that the run most recently applied.
fn replicas_in_manifest(name: &str, terminal: &Terminal) -> u64 {
    let applied = |operation| match command_in(operation)? {
        Command(Verb::Get(id), Then::Apply(replicas)) if *id.name == *name => Some(*replicas),
        _ => None,
    };
    terminal.operations().into_iter().find_map(applied).unwrap_or(DEFAULT_REPLICAS)
}

fn manifest(name: &str, terminal: &Terminal) -> Vec<Line> {
    let replicas = replicas_in_manifest(name, terminal);
    let text =
        format!("kind: Deployment\nmetadata:\n  name: {name}\nspec:\n  replicas: {replicas}");
    text.lines().map(|it| LineKind::Output.line(it)).collect()
}

fn listing(kind: Kind, objects: &Objects) -> Vec<Line> {
    let columns = match kind {
        Kind::Deployment | Kind::ReplicaSet => "DESIRED\tRESOURCEVERSION",
        Kind::Pod => "READY\tSTATUS\tNODE",
        Kind::Node => "STATUS",
        Kind::Lease => "HOLDER",
    };
    let mut rows = vec![format!("NAME\t{columns}")];
    for it in &objects.items {
        let cells = match kind {
            Kind::Deployment | Kind::ReplicaSet => format!("{}\t{}", it.replicas, it.version),
            Kind::Pod => {
                let status = if it.is_deleting { "Terminating" } else { it.phase() };
                let node = if it.node.is_empty() { "<none>" } else { &it.node };
                format!("{}/1\t{status}\t{node}", u8::from(it.is_ready))
            }
            Kind::Node => if it.is_ready { "Ready" } else { "NotReady" }.to_string(),
            Kind::Lease => it.owner.to_string(),
        };
        rows.push(format!("{}\t{cells}", it.id.name));
    }
    table(&rows)
}
