//! The commands of etcdctl for operators: members, endpoints and backups.

use super::{as_printed, client, error_text, server};
use crate::scenario::recovery::DiskStatement;
use crate::scenario::statement::LEADER;
use crate::scenario::word::{Word, unknown};
use crate::services::console::{Call, Line, LineKind, Plan, Terminal, table};
use crate::services::etcd::command::{Error, Outcome};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::translation::tr;

/// The most steps that one health check may take, because the page is unresponsive in the meantime.
const PROBE_STEPS_MAX: usize = 10_000;

pub(super) fn plan(call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
    Ok(match call.name {
        "member list" => Plan::print(member_list(terminal)),
        "endpoint status" => Plan::print(status(call, terminal)),
        "endpoint health" => Plan::print(health(call, terminal)?),
        "snapshot save" if call.servers.len() > 1 => {
            return Err(
                tr!("a snapshot comes from one member, so name only one endpoint").to_string()
            );
        }
        "snapshot save" => save(call, terminal),
        "snapshot restore" => restore(call)?,
        "force-new-cluster" => Plan::statement(&["restart", member(call, terminal)?, call.name]),
        _ => change_members(call, terminal)?,
    })
}

/// The member that the argument names. Real etcd uses hexadecimal IDs instead.
fn member<'c>(call: &'c Call, terminal: &Terminal) -> Result<&'c str, String> {
    let names: Vec<&str> = terminal.servers().iter().map(|it| terminal.name_of(*it)).collect();
    match call.only()? {
        name if name == LEADER || names.contains(&name) => Ok(name),
        other => Err(unknown("member", other, &names)),
    }
}

fn change_members(call: &mut Call, terminal: &Terminal) -> Result<Plan, String> {
    if call.server(terminal).is_some_and(|it| Some(it) != terminal.world.leader()) {
        call.remark(tr!("In the simulation, this command always goes to the leader."));
    }
    Ok(match call.name {
        "member add" => {
            let name = call.only()?;
            call.remark(match terminal.world.cluster().node(name) {
                Some(_) => tr!("{name} can join only with an empty disk. If it still has its old data, use `wipe {name}`.", name),
                None => tr!("The new member starts by itself. With real etcd, you have to start it.").to_string(),
            });
            let words = ["add", call.only()?, "learner"];
            Plan::statement(&words[..2 + usize::from(call.has("--learner"))])
        }
        "member promote" => Plan::statement(&["promote", member(call, terminal)?]),
        "member remove" => Plan::statement(&["remove", member(call, terminal)?]),
        _ => Plan {
            statement: format!("transfer to {}", member(call, terminal)?),
            ..Plan::default()
        },
    })
}

/// The name of the backup, which stands for a file in the current directory.
fn file(call: &Call) -> Option<Word> {
    call.arguments.first().map(|it| Word::new(it.trim_start_matches("./")))
}

fn save(call: &Call, terminal: &Terminal) -> Plan {
    let member = call.server(terminal).or(terminal.world.usual_server(terminal.client));
    let member = Word::new(terminal.name_of(member.unwrap_or_default()));
    let at = call.arguments.first().map_or_else(String::new, |file| format!(" at {file}"));
    let statement = match file(call) {
        Some(name) => DiskStatement::BackupAs(member, name),
        None => DiskStatement::Backup(member),
    };
    Plan {
        statement: statement.to_string(),
        ..Plan::print(vec![LineKind::Output.line(format!("Snapshot saved{at}"))])
    }
}

fn restore(call: &mut Call) -> Result<Plan, String> {
    let (bump, mark_compacted) =
        (call.value("--bump-revision").unwrap_or("0"), call.has("--mark-compacted"));
    let bump_revision =
        bump.parse().map_err(|_| tr!("\"{bump}\" is not a number of revisions", bump))?;
    if (bump_revision > 0) != mark_compacted {
        return Err(tr!("--bump-revision and --mark-compacted work only together").to_string());
    }
    call.remark(tr!(
        "Every member has restarted from the backup. With real etcd, you stop all members, run this command for each one, and start them again."
    ));
    let statement = DiskStatement::RestoreWith { name: file(call), bump_revision, mark_compacted };
    Ok(Plan { statement: statement.to_string(), ..Plan::default() })
}

/// The members of the cluster, and whether each is a learner.
fn members(terminal: &Terminal) -> Vec<(NodeId, bool)> {
    let members = terminal.world.membership();
    let all = members.all_voters() | members.learners;
    all.iter().map(|node| (node, members.learners.contains(node))).collect()
}

/// The members that an `endpoint` command asks.
fn endpoints(call: &Call, terminal: &Terminal) -> Vec<NodeId> {
    match call.servers.is_empty() || call.has("--cluster") {
        true => members(terminal).iter().map(|(member, _)| *member).collect(),
        false => call.servers.clone(),
    }
}

fn member_list(terminal: &Terminal) -> Vec<Line> {
    let mut rows = vec!["NAME\tIS LEARNER".to_string()];
    for (member, is_learner) in members(terminal) {
        rows.push(format!("{}\t{is_learner}", terminal.name_of(member)));
    }
    table(&rows)
}

/// The members as an observer sees them, so no message is sent.
fn status(call: &Call, terminal: &Terminal) -> Vec<Line> {
    let (world, mut rows) = (terminal.world, vec!["NAME\tROLE\tTERM\tINDEX\tREV".to_string()]);
    for member in endpoints(call, terminal) {
        let name = terminal.name_of(member);
        rows.push(match world.status(member).zip(server(member, terminal)) {
            Some((status, it)) if !world.host(member).paused => {
                let (role, term, revision) =
                    (status.role, status.epoch.number, it.store.revision());
                format!("{name}\t{role}\t{term}\t{}\t{revision}", it.applied)
            }
            _ => format!("{name}\tno reply"),
        });
    }
    table(&rows)
}

fn health(call: &Call, terminal: &Terminal) -> Result<Vec<Line>, String> {
    let (mut lines, mut rows) = (Vec::new(), vec!["ENDPOINT\tHEALTH\tTOOK\tERROR".to_string()]);
    let mut is_healthy = true;
    for member in endpoints(call, terminal) {
        let (name, (took, error)) = (terminal.name_of(member), probe(member, terminal)?);
        let why = error.map(error_text).unwrap_or_default();
        rows.push(format!("{name}\t{}\t{took}\t{why}", error.is_none()));
        lines.push(match error {
            None => LineKind::Output
                .line(format!("{name} is healthy: successfully committed proposal: took = {took}")),
            Some(_) => LineKind::Error
                .line(format!("{name} is unhealthy: failed to commit proposal: {why}")),
        });
        is_healthy &= error.is_none();
    }
    if call.value("-w") == Some("table") {
        lines = table(&rows);
    }
    lines.extend((!is_healthy).then(|| LineKind::Error.line("Error: unhealthy cluster")));
    Ok(lines)
}

/// Checks a member as etcdctl does, with a linearizable read, and returns the read's duration and its error. The read runs
/// in a copy of the simulation, so the run itself does not change.
fn probe(member: NodeId, terminal: &Terminal) -> Result<(Micros, Option<Error>), String> {
    let (mut copy, operation) =
        (terminal.world.clone(), Operation::Get { key: "health".to_string() });
    let request = Action::Request { client: terminal.client, operation, to: member };
    for action in [Action::TimersManual(false), Action::NetworkManual(false), request] {
        copy.perform(&action, false)?;
    }
    for _ in 0..PROBE_STEPS_MAX {
        if !terminal.in_world(&copy).is_waiting() || copy.advance(false).is_none() {
            break;
        }
    }
    let heard = client(&terminal.in_world(&copy)).and_then(|it| it.heard.as_ref());
    let error = match heard.map(|it| &it.outcome) {
        Some(Outcome::Found(_)) => None,
        Some(Outcome::Error(error)) => Some(as_printed(*error)),
        _ => Some(Error::DeadlineExceeded),
    };
    Ok((copy.now().saturating_sub(terminal.world.now()), error))
}
