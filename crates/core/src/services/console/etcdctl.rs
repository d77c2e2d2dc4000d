//! etcdctl's syntax and output, for the console.

mod cluster;

use crate::services::console::{
    Call, Line, LineKind, Plan, Syntax, Terminal, Tool, not_simulated, seconds, table,
};
use crate::services::etcd::Etcd;
use crate::services::etcd::client::{Client, Output};
use crate::services::etcd::command::{Error, Keys, Op, Outcome, Request, Watch};
use crate::services::etcd::request_words::{is_plain_end, words_of};
use crate::services::etcd::server::Server;
use crate::services::etcd::spelling::{SECOND, request_in, spell, ttl_text, with_keys};
use crate::services::etcd::view::View;
use crate::services::shell::quoted;
use crate::services::transcript::Transcript;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::any::Any;

static SYNTAX: Syntax = Syntax {
    names: &["etcdctl", "etcdutl"],
    has_own_prompt: false,
    forms: &[
        ("put", "KEY VALUE [--lease=ID]"),
        ("get", "KEY [END] [--prefix] [--rev=N] [--keys-only] [--consistency=l|s]"),
        ("del", "KEY [END] [--prefix]"),
        ("watch", "KEY [END] [--prefix] [--rev=N]"),
        ("unwatch", ""),
        ("txn", "if KEY create|mod|version|lease|value = VALUE then OP… [else OP…]"),
        ("compaction", "REVISION"),
        ("lease grant", "SECONDS"),
        ("lease keep-alive", "ID [--once]"),
        ("lease timetolive", "ID [--keys]"),
        ("lease revoke", "ID"),
        ("lease list", ""),
        ("lock", "PATH"),
        ("recipe", "use|release|lock …"),
        ("member list", "[-w table]"),
        ("member add", "NAME [--learner]"),
        ("member promote", "MEMBER"),
        ("member remove", "MEMBER"),
        ("move-leader", "MEMBER"),
        ("snapshot save", "[FILE]"),
        ("snapshot restore", "[FILE] [--bump-revision=N] [--mark-compacted]"),
        ("force-new-cluster", "MEMBER"),
        ("endpoint status", "[--cluster] [-w table]"),
        ("endpoint health", "[--cluster] [-w table]"),
    ],
    aliases: &[("--write-out", "-w"), ("compact", "compaction"), ("delete", "del")],
    server_flag: "--endpoints=",
    global_flags: "-w= --cacert= --cert= --key= --insecure-skip-tls-verify --insecure-transport --insecure-discovery \
        --dial-timeout= --keepalive-time= --keepalive-timeout= --debug --peer-urls= --data-dir= --wal-dir= --name= \
        --initial-advertise-peer-urls= --initial-cluster-token= --skip-hash-check",
    ineffective_flags: "--user= --password= --command-timeout= --discovery-srv= --discovery-srv-name= -d= --initial-cluster=",
    equivalents: &[
        ("elect", "lock"),
        ("unlock", "recipe"),
        ("set", "put"),
        ("ls", "get"),
        ("rm", "del"),
        ("cluster-health", "endpoint health"),
        ("etcd --force-new-cluster", "force-new-cluster"),
        ("restart --force-new-cluster", "force-new-cluster"),
        ("backup", "snapshot save"),
        ("restore", "snapshot restore"),
        ("lock PATH COMMAND", "lock"),
        ("watch KEY END COMMAND", "watch"),
    ],
    unsimulated: "alarm,auth,check,completion,defrag,downgrade,endpoint hashkv,etcd,exec-watch,hashkv,make-mirror,\
        member update,migrate,mk,mkdir,rmdir,role,setdir,snapshot status,update,updatedir,user,version",
};

pub(crate) struct Etcdctl;

impl Tool for Etcdctl {
    fn syntax(&self) -> &'static Syntax {
        &SYNTAX
    }

    fn transcript<'w>(&self, terminal: &Terminal<'w>) -> Option<&'w Transcript> {
        client(terminal).map(|it| &it.transcript)
    }

    fn check_global_flags(&self, call: &Call) -> Result<(), String> {
        match call.value("-w") {
            None | Some("simple") => Ok(()),
            Some("table") if call.name == "member list" || call.name.starts_with("endpoint") => {
                Ok(())
            }
            Some(format) => Err(not_simulated(format!("{} -w {format}", call.name).trim_start())),
        }
    }

    fn plan(&self, call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
        let verb = match call.name {
            "put" | "get" | "del" | "watch" => return on_keys(call, terminal),
            "compaction" => "compact",
            "lock" => "recipe lock",
            "lease grant" => {
                let ttl = seconds(call.only()?)?;
                call.arguments = vec![free_lease_id(terminal).to_string(), format!("ttl={ttl}")];
                "grant"
            }
            "lease keep-alive" => {
                if !call.has("--once") {
                    call.remark(tr!(
                        "This renews the lease once. The real command keeps renewing it."
                    ));
                }
                lease_id(call.only()?).and(Ok("keepalive"))?
            }
            "lease revoke" => lease_id(call.only()?).and(Ok("revoke"))?,
            "lease list" => return Ok(Plan::print(leases(terminal))),
            "lease timetolive" => return Ok(Plan::print(vec![time_to_live(call, terminal)?])),
            "txn" if call.arguments.is_empty() => return Err(not_simulated("txn --interactive")),
            "txn" | "recipe" | "unwatch" => call.name,
            _ => return cluster::plan(call, terminal),
        };
        call.request(&call.words(verb), &[], terminal)
    }

    fn spell(&self, operation: &Operation) -> Option<String> {
        Some(format!("etcdctl {}", spell(operation)?))
    }

    fn print(&self, output: &dyn Any, terminal: &Terminal) -> Vec<Line> {
        let remark = |text: String| vec![LineKind::Remark.line(text)];
        match output.downcast_ref() {
            Some(Output::Reply(operation, answer)) => {
                let Some(command) = request_in(operation) else { return Vec::new() };
                let mut lines = reply(Request::of(&command), &answer.outcome, answer.revision);
                if let Some(first) = lines.first_mut().filter(|it| it.kind == LineKind::Output) {
                    first.detail = format!("rev {}", answer.revision);
                }
                lines
            }
            Some(Output::Event(event)) => {
                let text = match event.version {
                    0 => format!("DELETE {}", event.key),
                    _ => format!("PUT {} {}", event.key, event.value),
                };
                vec![Line {
                    detail: format!("rev {}", event.modified),
                    ..LineKind::Event.line(text)
                }]
            }
            Some(Output::WatchLost(member)) => remark(tr!(
                "The watch lost its connection to {member}.",
                member = terminal.name_of(*member)
            )),
            Some(Output::WatchResumed(member, revision)) => remark(tr!(
                "The watch resumed on {member} from revision {revision}.",
                member = terminal.name_of(*member),
                revision
            )),
            None => Vec::new(),
        }
    }

    fn values(&self, placeholder: &str, _: &[String], terminal: &Terminal) -> Vec<String> {
        let Some(Server { store, .. }) = newest(terminal) else { return Vec::new() };
        match placeholder {
            "KEY" | "END" => store.with_prefix("").map(|it| it.key.to_string()).collect(),
            "ID" => store.leases.iter().map(|it| it.id.to_string()).collect(),
            "N" | "REVISION" => vec![store.revision().to_string()],
            _ => Vec::new(),
        }
    }

    fn suggest(&self, terminal: &Terminal) -> Vec<String> {
        let (Some(client), Some(Server { store, .. })) = (client(terminal), newest(terminal))
        else {
            return Vec::new();
        };
        if terminal.runs_recipe() {
            return vec!["recipe use".to_string(), "recipe release".to_string()];
        }
        let mut others = Terminal::all(terminal.world).into_iter().filter(Terminal::runs_recipe);
        if let Some(lock) = others.find_map(|it| self::client(&it)?.mutex.belief.recipe.as_ref()) {
            return vec![lock.to_string(), format!("get {}/ --prefix", quoted(&lock.path))];
        }
        let mut all: Vec<String> = resumption(client, terminal).into_iter().collect();
        let last = store.history.last().and_then(|it| store.get(&it.after.key));
        let last = last.filter(|it| !it.key.starts_with("/registry/"));
        let key = last.map_or("foo".to_string(), |it| quoted(&it.key));
        let is_watched = last
            .is_some_and(|last| client.watches.all().any(|(it, _)| it.keys.contains(&last.key)));
        let watch = (!is_watched).then(|| format!("watch {key}"));
        match store.leases.last() {
            Some(lease) if lease.keys.is_empty() => {
                all.push(format!("put {key} bar --lease={}", lease.id));
                all.push(format!("lease revoke {}", lease.id));
            }
            Some(lease) => {
                let left = remaining(lease.id, terminal).unwrap_or(lease.ttl);
                all.extend(watch);
                all.push(format!("sleep {}", (left.0 / SECOND + 1).min(120)));
                all.push(format!("lease keep-alive {}", lease.id));
            }
            None => {
                let value = last.map_or("bar".to_string(), |it| format!("v{}", it.version + 1));
                all.extend([format!("put {key} {value}"), "lease grant 2".to_string()]);
                all.extend(watch);
            }
        }
        all.push(format!("get {key}"));
        all
    }
}

fn client<'w>(terminal: &Terminal<'w>) -> Option<&'w Client> {
    if let Etcd::Client(it) = terminal.process(terminal.node)? { Some(it) } else { None }
}

fn server<'w>(member: NodeId, terminal: &Terminal<'w>) -> Option<&'w Server> {
    if let Etcd::Server(it) = terminal.process(member)? { Some(it) } else { None }
}

/// The running member that has applied the most entries.
pub(super) fn newest<'w>(terminal: &Terminal<'w>) -> Option<&'w Server> {
    let members = terminal.world.cluster().running(None);
    members.iter().filter_map(|it| server(it, terminal)).max_by_key(|it| it.applied)
}

/// An ID that neither an existing lease nor a recent grant uses. Real etcd generates lease IDs on the server.
fn free_lease_id(terminal: &Terminal) -> u64 {
    let existing = newest(terminal).map_or(&[][..], |it| &it.store.leases);
    let mut used: Vec<u64> = existing.iter().map(|it| it.id).collect();
    for command in Terminal::all(terminal.world).iter().flat_map(Terminal::operations) {
        if let Some(&Request::Grant(id, _)) = request_in(command).as_ref().map(Request::of) {
            used.push(id);
        }
    }
    (1..).find(|id| !used.contains(id)).unwrap_or_default()
}

/// Translates `put`, `get`, `del` or `watch`. Their keys are literal, whereas a scenario gives some words a meaning.
fn on_keys(call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
    let (verb, is_put) =
        (if call.name == "del" { "delete" } else { call.name }, call.name == "put");
    let Some((key, second)) = call.arguments.split_first() else {
        return call.request(&[verb], &[], terminal);
    };
    let second = second.first().map(String::as_str);
    let end = second.filter(|it| !is_put && !it.is_empty());
    let keys = match (call.has("--prefix"), second) {
        (true, Some(_)) => return Err(tr!("--prefix takes one key, not a range").to_string()),
        (true, None) => Keys(format!("{key}*").into(), None),
        (false, _) => Keys(key.as_str().into(), Some(end.unwrap_or_default().into())),
    };
    if verb == "watch" && call.has("--") {
        return Err(not_simulated("watch KEY -- COMMAND"));
    }
    let consistency = match call.value("--consistency") {
        None | Some("l") => "",
        Some("s") => "serializable",
        Some(_) => return Err(tr!("the consistency must be l or s").to_string()),
    };
    call.value("--lease").map(lease_id).transpose()?;
    let mut words = [vec![verb], words_of(&keys)].concat();
    if is_put {
        words.truncate(if key.ends_with('*') { 3 } else { 2 });
        words.push(second.ok_or("a value is missing")?);
    }
    let revision = call.option("--rev", if verb == "watch" { "from" } else { "rev" });
    let lease = call.option("--lease", "lease");
    let options = [&*revision, &lease, consistency, call.switch("--keys-only", "keys-only")];
    let plan = call.request(&words, &options, terminal);
    if let Some(end) = end.filter(|it| !is_plain_end(it)) {
        call.remark(tr!("etcdctl reads \"{end}\" as the end of a range of keys.", end));
    } else if !is_put && key.ends_with('*') {
        call.remark(tr!(
            "etcdctl reads * as part of the key. To select keys by their start, use --prefix."
        ));
    }
    plan
}

fn lease_id(id: &str) -> Result<u64, String> {
    id.parse().map_err(|_| {
        tr!("\"{id}\" is not a lease ID: the simulation uses small decimal numbers, which `lease list` shows", id)
    })
}

fn reply(request: &Request, outcome: &Outcome, revision: u64) -> Vec<Line> {
    let text = match (request, outcome) {
        (_, Outcome::Error(error)) => return failure(request, *error),
        (_, Outcome::Found(keys)) if keys.is_empty() => {
            return vec![LineKind::Remark.line(tr!("No keys."))];
        }
        (_, Outcome::Found(keys)) => {
            let is_keys_only = matches!(request, Request::Op(Op::Get { is_keys_only: true, .. }));
            let texts = keys
                .iter()
                .flat_map(|it| [&it.key, &it.value])
                .step_by(1 + usize::from(is_keys_only));
            return texts.map(|it| LineKind::Output.line(&**it)).collect();
        }
        (_, Outcome::Txn(has_succeeded, outcomes)) => {
            let verdict = LineKind::Output.line(if *has_succeeded { "SUCCESS" } else { "FAILURE" });
            let results = outcomes.iter().flat_map(|it| reply(request, it, revision));
            return [verdict].into_iter().chain(results).collect();
        }
        (Request::Watch(watch), _) => {
            let revision = if watch.from == 0 { revision + 1 } else { watch.from };
            return vec![
                LineKind::Remark.line(tr!("Watching from revision {revision}.", revision)),
            ];
        }
        (Request::Grant(id, _), Outcome::Ttl(ttl)) => format!("lease {id} granted with TTL({ttl})"),
        (Request::KeepAlive(id), Outcome::Ttl(ttl)) => {
            format!("lease {id} keepalived with TTL({})", ttl_text(*ttl))
        }
        (Request::Revoke(id), _) => format!("lease {id} revoked"),
        (Request::Compact(revision), _) => format!("compacted revision {revision}"),
        (_, Outcome::Deleted(count)) => count.to_string(),
        _ => "OK".to_string(),
    };
    vec![LineKind::Output.line(text)]
}

/// The error as etcdctl prints it, with the cause that it does not print.
fn failure(request: &Request, error: Error) -> Vec<Line> {
    let text = error_text(as_printed(error));
    let text = match request {
        Request::Grant(..) => format!("Error: failed to grant lease ({text})"),
        Request::Revoke(_) => format!("Error: failed to revoke lease ({text})"),
        _ => format!("Error: {text}"),
    };
    let cause = match error {
        Error::TimedOut => Some(tr!("The member could not complete the request in time.")),
        Error::ConnectionLost => Some(tr!("The connection to the member failed.")),
        _ => None,
    };

    let cause = cause.map(|cause| LineKind::Remark.line(cause));
    [LineKind::Error.line(text)].into_iter().chain(cause).collect()
}

/// etcdctl keeps trying to connect until its deadline of 5 s, which also comes before a member's own timeout of 7 s.
fn as_printed(error: Error) -> Error {
    match error {
        Error::TimedOut | Error::ConnectionLost => Error::DeadlineExceeded,
        other => other,
    }
}

pub(super) fn error_text(error: Error) -> String {
    let (source, text) = match error {
        Error::Compacted(_) => ("etcdserver: mvcc: ", "required revision has been compacted"),
        Error::FutureRevision => ("etcdserver: mvcc: ", "required revision is a future revision"),
        Error::DeadlineExceeded => ("context ", error.text()),
        Error::ConnectionLost | Error::ProposalDropped => ("", error.text()),
        _ => ("etcdserver: ", error.text()),
    };
    format!("{source}{text}")
}

/// The command that resumes a watch, if etcd has cancelled it or its member is lagging.
fn resumption(client: &Client, terminal: &Terminal) -> Option<String> {
    let (store, leader) = (&newest(terminal)?.store, terminal.world.leader()?);
    let cuts: Vec<_> = terminal.world.links().cuts().collect();
    let is_cut_off = |member: NodeId| {
        terminal.world.host(member).paused
            || [(leader, member), (member, terminal.node)].iter().any(|it| cuts.contains(it))
    };
    let is_served = |keys: &Keys| {
        client.watches.all().any(|(it, member)| it.keys == *keys && !member.is_some_and(is_cut_off))
    };
    let has_missed = |watch: &&Watch| !store.next_events(&watch.keys, watch.from).is_empty();
    let lagging = client.watches.all().map(|(watch, _)| watch).filter(has_missed);
    let has_failed = matches!(
        terminal.last_output()?.downcast_ref(),
        Some(Output::Reply(_, answer)) if matches!(answer.outcome, Outcome::Error(_))
    );
    let cancelled = client.watches.cancelled.iter().filter(|_| has_failed);
    let watch = lagging.chain(cancelled).find(|it| !is_served(&it.keys))?;
    let (from, leader) = (watch.from.max(store.compacted), terminal.name_of(leader));
    Some(with_keys("watch", &watch.keys, &format!(" --rev={from} --endpoints={leader}")))
}

/// The time until the leader lets a lease expire.
fn remaining(lease: u64, terminal: &Terminal) -> Option<Micros> {
    let (view, leader) = (terminal.world.service_view()?, terminal.world.leader()?);
    let mut all = view.open::<View>()?.leases.iter();
    all.find(|it| (it.0, it.1) == (leader, lease)).map(|(.., left)| *left)
}

fn leases(terminal: &Terminal) -> Vec<Line> {
    let mut lines = Etcdctl.values("ID", &[], terminal);
    lines.insert(0, format!("found {} leases", lines.len()));
    table(&lines)
}

fn time_to_live(call: &Call, terminal: &Terminal) -> Result<Line, String> {
    let id = lease_id(call.only()?)?;
    let Some(lease) = newest(terminal).and_then(|it| it.store.lease(id)) else {
        return Ok(LineKind::Output.line(format!("lease {id} already expired")));
    };
    let mut text = format!("lease {id} granted with TTL({})", lease.ttl);
    if let Some(left) = remaining(id, terminal) {
        text += &format!(", remaining({}s)", left.0 / SECOND);
    }
    if call.has("--keys") {
        text += &format!(", attached keys([{}])", lease.keys.join(" "));
    }
    Ok(LineKind::Output.line(text))
}
