//! Checks the `name` and `group` lines of a scenario against its cluster.

use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::drawing::Naming;
use crate::scenario::statement::{Scenario, Statement};
use crate::session::resolving::resolve::client_of;
use quorarium_engine::protocol::cluster::Cluster;

/// Reads the names and the groups. They may mention servers that the scenario adds later.
pub(super) fn read(scenario: &Scenario, cluster: &Cluster) -> Result<Naming, Diagnostic> {
    let mut nodes = cluster.names().to_vec();
    for (_, statement) in scenario.statements() {
        add_started(statement, &mut nodes);
    }

    let mut naming = Naming::default();
    for (line, statement) in scenario.statements() {
        naming.read(statement).map_err(|error| error.on_line(line))?;
        if naming.is_empty() {
            continue;
        }

        // The earlier lines have been checked already, and there can be thousands of them.
        let mut added = Naming::default();
        added.read(statement)?;
        let problem =
            mismatch(&added, &nodes, cluster).or_else(|| misuse(&naming, &nodes, statement));
        if let Some(message) = problem {
            return Err(Diagnostic::of_line(line, message));
        }
    }
    Ok(naming)
}

fn add_started(statement: &Statement, nodes: &mut Vec<String>) {
    let servers = match statement {
        Statement::Add { server, .. } => std::slice::from_ref(server),
        Statement::Reconfigure(servers) => servers,
        Statement::Addressed { request, .. } => return add_started(request, nodes),
        _ => return,
    };
    for server in servers {
        if !nodes.contains(&server.text) {
            nodes.push(server.text.clone());
        }
    }
}

fn mismatch(naming: &Naming, nodes: &[String], cluster: &Cluster) -> Option<String> {
    let is_program =
        |name: &String| cluster.node(name).is_some_and(|it| cluster.program(it).is_some());
    let members = Vec::from_iter(nodes.iter().filter(|it| !is_program(it)).cloned());
    let listed = members.join(", ");

    let exists = |name: &String| nodes.contains(name) || client_of(name).is_some();
    for (own, name) in &naming.names {
        if !exists(own) {
            return Some(format!(
                "there is no node or client {own}: use {listed}, or c1, c2 and so on"
            ));
        }
        if own != name && exists(name) {
            return Some(format!(
                "{name} already stands for a node or client: choose another name for {own}"
            ));
        }
    }

    let mut grouped = naming.groups.iter().flat_map(|(_, nodes)| nodes);
    let stranger = grouped.find(|it| !members.contains(it))?;
    Some(format!(
        "{stranger} is not a member of the cluster: use {listed}, and put a label with spaces in quotes"
    ))
}

/// The advice for a statement in which a display name or a label looks like a node's name.
fn misuse(naming: &Naming, nodes: &[String], statement: &Statement) -> Option<String> {
    // A role such as `primary` counts too, because it would silently stand for another node.
    let is_alias = |name: &String| !nodes.contains(name) && naming.is_name_or_label(name);
    if !statement.clone().nodes_mut().iter().any(|it| is_alias(&it.text)) {
        return None;
    }
    naming.correct(&statement.to_string()).map(|(advice, _)| advice)
}
