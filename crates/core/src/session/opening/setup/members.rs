//! The nodes that a `cluster` line describes.

use super::MULTI_RAFT;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::{ClusterSpec, Members};
use crate::scenario::word::{Word, unknown};
use quorarium_engine::protocol::cluster::{Cluster, MemberRole};
use quorarium_engine::protocol::erased::AnyProtocol;

/// The nodes that the line names, or as many as it says.
pub(super) fn nodes(protocol: &dyn AnyProtocol, spec: &ClusterSpec) -> Result<Cluster, Diagnostic> {
    let profile = protocol.profile();
    let roles = match &spec.members {
        Members::MultiRaft(rest) => return Err(rest.error(MULTI_RAFT)),
        Members::Size(size) => return Ok(protocol.cluster(*size)),
        Members::Names(_) => {
            let names = spec.members.names();
            return Ok(match profile.combined_role {
                Some(role) => Cluster::of_named_roles(vec![(role, names)]),
                None if profile.member_roles.is_empty() => Cluster::new(names),
                None => {
                    let roles = profile.member_roles.iter().map(|it| format!("{}=…", it.plural));
                    return Err(spec.protocol.error(format!(
                        "the nodes of {} have roles, so name them by role, as in `cluster {0} {}`",
                        spec.protocol,
                        roles.collect::<Vec<_>>().join(" ")
                    )));
                }
            });
        }
        Members::Roles(roles) => {
            roles.iter().map(|(role, count)| (role.clone(), Members::Size(*count))).collect()
        }
        Members::NamedRoles(roles) => roles.clone(),
    };
    if profile.member_roles.is_empty() {
        let size = protocol.refusals().fitting_size(3);
        let names = Members::Size(size).names().join(" ");
        return Err(roles.first().map_or(&spec.protocol, |(role, _)| role).error(format!(
            "{} has no separate roles: write `cluster {1} {size}` or `cluster {1} {names}`",
            profile.title, spec.protocol
        )));
    }
    let cluster = of_roles(profile.member_roles, &roles)?;
    if let Some((role, advice)) =
        protocol.refusals().several.filter(|(it, _)| cluster.with_role(it).count() > 1)
    {
        return Err(spec
            .protocol
            .error(format!("{} has only one {}: {advice}", spec.protocol, role.name)));
    }
    match cluster.nodes().find(|node| cluster.node(cluster.name(*node)) != Some(*node)) {
        Some(twice) if profile.combined_role.is_none() => {
            Err(spec.protocol.error(format!("two nodes are called {}: rename one", cluster.name(twice))))
        }
        Some(twice) => Err(spec.protocol.error(format!(
            "two nodes are called {}: rename one, or write `cluster {} S1 S2 S3` for servers that play every role",
            cluster.name(twice),
            spec.protocol
        ))),
        None => Ok(cluster),
    }
}

/// The nodes of each member role. A role that the line leaves out has its usual number of nodes.
fn of_roles(all: &'static [MemberRole], said: &[(Word, Members)]) -> Result<Cluster, Diagnostic> {
    let known: Vec<&str> = all.iter().map(|role| role.plural).collect();
    if let Some((word, _)) = said.iter().find(|(word, _)| !known.contains(&word.text.as_str())) {
        return Err(word.error(unknown("role", &word.text, &known)));
    }
    let names = |role: &'static MemberRole| match said.iter().find(|it| it.0.text == role.plural) {
        Some((word, Members::Size(count))) if *count < role.least => {
            Err(word.error(format!("too few {}: the minimum is {}", role.plural, role.least)))
        }
        Some((_, Members::Size(count))) => Ok((role, role.names(*count))),
        Some((_, members)) => Ok((role, members.names())),
        None => Ok((role, role.names(role.usual))),
    };
    all.iter().map(names).collect::<Result<_, _>>().map(Cluster::of_named_roles)
}
