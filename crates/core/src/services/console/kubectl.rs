//! kubectl's real syntax and output, for the console.

use crate::services::console::etcdctl::{self, newest};
use crate::services::console::{
    Call, Line, LineKind, Plan, Syntax, Terminal, Tool, not_simulated, table,
};
use crate::services::etcd::Etcd;
use crate::services::etcd::kubernetes::api::{Change, Status, Verb};
use crate::services::etcd::kubernetes::kubectl::{Command, Output, Then};
use crate::services::etcd::kubernetes::object::{Kind, Object, Objects, REPLICAS_MAX};
use crate::services::transcript::Transcript;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::translation::tr;
use std::any::Any;

static SYNTAX: Syntax = Syntax {
    names: &["kubectl", "k"],
    has_own_prompt: false,
    forms: &[
        ("apply", "-f FILE"),
        ("get", "pods|deployments|replicasets|nodes|leases [NAME] [-o wide]"),
        ("scale", "deployment NAME --replicas=N"),
        ("create", "deployment NAME [--image=IMAGE] [--replicas=N]"),
        ("delete", "pod|deployment NAME [-f FILE]"),
        ("cat", "FILE"),
    ],
    aliases: &[("--filename", "-f"), ("--output", "-o"), ("--namespace", "-n"), ("-s", "--server")],
    server_flag: "--server=",
    global_flags: "-n= --kubeconfig= --certificate-authority= --client-certificate= --client-key= --tls-server-name= \
        --insecure-skip-tls-verify",
    ineffective_flags: "--context= --cluster= --user= --token= --request-timeout=",
    equivalents: &[
        ("run", "create"),
        ("describe", "get"),
        ("apply --replicas", "scale"),
        ("get KIND NAME NAME", "get"),
        ("delete KIND NAME NAME", "delete"),
        ("create KIND NAME ARGUMENT", "create"),
    ],
    unsimulated: "annotate,api-resources,api-versions,attach,auth,autoscale,certificate,cluster-info,completion,config,cordon,\
        cp,debug,diff,drain,edit,events,exec,explain,expose,kustomize,label,logs,patch,plugin,port-forward,proxy,replace -f,\
        rollout,set,taint,top,uncordon,version,wait",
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

    fn check_global_flags(&self, call: &Call) -> Result<(), String> {
        match call.value("-n") {
            None | Some("default") => Ok(()),
            Some(other) => Err(tr!(
                "{error}: there is only the namespace default",
                error = not_simulated(&format!("-n {other}"))
            )),
        }
    }

    fn is_scenario_form(&self, call: &Call) -> bool {
        let has_flag = ["-f", "-o", "--replicas"].iter().any(|flag| call.value(flag).is_some());
        !has_flag
            && matches!(call.name, "apply" | "get" | "scale" | "create")
            && call.arguments.iter().any(|it| it.contains('='))
    }

    fn plan(&self, call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
        let verb = call.name;
        if let Some(format) = call.value("-o").filter(|it| *it != "wide") {
            return Err(not_simulated(&format!("get -o {format}")));
        }
        if verb == "cat" {
            return Ok(Plan::print(manifest(deployment_in(call.only()?)?, terminal)));
        }
        if let Some(file) = call.value("-f").map(str::to_string) {
            return with_manifest(&file, call, terminal);
        } else if verb == "apply" {
            return Err(tr!("{flag} needs a value", flag = "-f"));
        }
        let mut arguments = call.words("");
        // `deployment/web` is another way to write `deployment web`.
        if let Some((kind, name)) = arguments.first().and_then(|it| it.split_once('/')) {
            arguments.splice(..1, [kind, name]);
        }
        let Some((word, names)) = arguments.split_first() else {
            return call.request(&[verb], &[], terminal);
        };
        let mut words = match (verb, kind_named(word)) {
            ("get", Some(kind)) => vec![verb, KINDS[kind as usize].0],
            ("delete", Some(Kind::Pod)) => vec![verb, "pod"],
            ("delete", Some(Kind::Deployment)) => vec![verb, "deployment"],
            ("scale" | "create", Some(Kind::Deployment)) => vec![verb],
            _ => return Err(not_simulated(&format!("{verb} {word}"))),
        };
        if names.is_empty() && verb != "get" {
            return Err(tr!("the name is missing").to_string());
        }
        words.extend(names);
        let replicas = match call.value("--replicas") {
            None if verb == "create" => "replicas=1".to_string(),
            None if verb == "scale" => {
                return Err(tr!("{flag} needs a value", flag = "--replicas"));
            }
            _ => call.option("--replicas", "replicas"),
        };
        call.request(&words, &[&replicas], terminal)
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
        let Some(Output { command: Command(verb, then), response, text }) = output.downcast_ref()
        else {
            return Vec::new();
        };
        let text = match (response, then, verb.words()) {
            (Err(status), ..) => return vec![LineKind::Error.line(error_text(*status, verb))],
            (Ok(found), Then::List, _) => match found.items.first() {
                Some(first) => return listing(first.id.kind, found),
                None => format!("{text} in default namespace."),
            },
            (.., ("delete", Some(id))) if id.kind == Kind::Pod => {
                format!("pod \"{}\" {text}", id.name)
            }
            (.., ("delete", Some(id))) => format!("deployment.apps \"{}\" {text}", id.name),
            (.., (_, Some(id))) => format!("deployment.apps/{} {text}", id.name),
            (.., (_, None)) => text.clone(),
        };
        vec![LineKind::Output.line(text)]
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
    let word = word.trim_suffix(".apps");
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

/// Translates `apply -f` or `delete -f`.
fn with_manifest(file: &str, call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
    if call.values("-f").len() > 1 {
        return Err(not_simulated("-f FILE -f FILE"));
    }
    let name = deployment_in(file)?;
    if !KubectlLine.values("FILE", &[], terminal).iter().any(|it| it == file) {
        call.remark(tr!(
            "The simulation has no files, so {file} stands for a Deployment named {name}.",
            file,
            name
        ));
    }
    let replicas = format!("replicas={}", replicas_in_manifest(name, terminal));
    match call.name {
        "apply" => call.request(&["apply", name, &replicas], &[], terminal),
        _ if call.arguments.is_empty() => call.request(&["delete", name], &[], terminal),
        _ => Err(tr!("name either a file or an object").to_string()),
    }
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

fn error_text(status: Status, verb: &Verb) -> String {
    let reason = status.reason().rsplit(' ').next().unwrap_or_default();
    let object = verb.words().1.map_or_else(String::new, |id| {
        let group = ["apps", "apps", "", "", "coordination.k8s.io"][id.kind as usize];
        let dot = if group.is_empty() { "" } else { "." };
        format!("{}{dot}{group} \"{}\"", KINDS[id.kind as usize].0, id.name)
    });
    let full = status.to_string();
    let message = full.split_once(": ").map_or("", |(_, message)| message);
    match status {
        Status::Unanswered(_) => format!("Unable to connect to the server: {message}"),
        Status::Etcd(error) => format!("Error from server: {}", etcdctl::error_text(error)),
        Status::NotFound | Status::AlreadyExists => {
            format!("Error from server ({reason}): {object} {message}")
        }
        Status::Conflict => {
            format!(
                "Error from server ({reason}): Operation cannot be fulfilled on {object}: {message}"
            )
        }
        _ => format!("Error from server ({reason}): {message}"),
    }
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
    let mut lines = table(&rows);
    if matches!(kind, Kind::Deployment | Kind::ReplicaSet) {
        let remark = tr!(
            "Status columns such as READY are not simulated. To see which pods are ready, use `get pods`."
        );
        lines.push(LineKind::Remark.line(remark));
    }
    lines
}
