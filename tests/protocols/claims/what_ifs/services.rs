//! Judges what is said about locks, sessions, watches, keys, pods and transactions, by the variables that the inspector shows.

use super::Played;
use super::reading::*;
use quorarium_core::explain::what_if::Finding;
use quorarium_core::explain::what_if::claim::{Claim, OfClients, OfService};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};

use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::outcome::{
    Component, Decision, Freshness, Outcome, Tenure, Trouble,
};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

pub fn lock_holders(world: &World) -> NodeSet {
    let Some(Value::List(names)) = world.global("holders") else { return NodeSet::default() };
    names.iter().filter_map(|name| world.cluster().node(&name.to_string())).collect()
}

pub fn believers(world: &World) -> NodeSet {
    those_with(world, "lock", "held")
}

fn with_role(world: &World, role: &str) -> NodeSet {
    world
        .cluster()
        .nodes()
        .filter(|node| world.cluster().program(*node).is_some_and(|program| program.role == role))
        .collect()
}

/// The value of a key in each running server's copy, starting with the server that has applied the most.
fn copies(world: &World, key: &str) -> Vec<(NodeId, Option<String>)> {
    let mut servers = Vec::from_iter(
        world.cluster().running(None).iter().filter(|node| world.status(*node).is_some()),
    );
    servers.sort_by_key(|node| std::cmp::Reverse(world.last_committed(*node)));
    let value = |node| match world.variable(node, "state") {
        Some(Value::Map(state)) => state.get(key).map(Value::to_string),
        _ => None,
    };
    servers.into_iter().map(|node| (node, value(node))).collect()
}

/// True if a server has an open watch of a client.
fn serves_watch(world: &World, server: NodeId, client: NodeId) -> bool {
    let own = format!("{}:", world.cluster().name(client));
    items(world, server, "watchers").iter().any(|watch| watch.starts_with(&own))
}

/// The step since which a client has had the session or the lease that it has now, if it has one.
fn session_opened(played: &Played, client: NodeId) -> Option<u64> {
    let mut opened = None;
    played.session.history().visit(1, played.session.position(), &mut |_, event| {
        let Some(event) = event else { return };
        let me = ("me", Value::from_text(played.world().cluster().name(client)));
        let is_opening = |id: &str| ["zookeeper.open-session", "etcd.grant-for-lock"].contains(&id);
        if event
            .citations
            .iter()
            .any(|citation| is_opening(citation.rule.id) && citation.facts.contains(&me))
        {
            opened = Some(event.step);
        }
    });
    opened
}

/// True if an outcome that is called unchanged was there before. The others are said in the same words either way.
pub fn was_seen(before: &World, outcome: &Outcome) -> bool {
    match outcome {
        Outcome::Lock(lock) => lock.holders == lock_holders(before),
        Outcome::Key { .. } | Outcome::Pods(_) | Outcome::Knows { .. } => is_seen(before, outcome),
        Outcome::Transaction { commits } => {
            before.outcomes().contains(&Outcome::Transaction { commits: *commits })
        }
        Outcome::LockedWrite { .. } | Outcome::Session { .. } => false,
        Outcome::StaleCopies(_)
        | Outcome::Watch { .. }
        | Outcome::Blocked(_)
        | Outcome::Uninformed(_)
        | Outcome::Trouble(_) => true,
    }
}

pub fn is_seen(world: &World, outcome: &Outcome) -> bool {
    match *outcome {
        Outcome::Lock(lock) => lock.holders == lock_holders(world),
        Outcome::Key { ref key, ref value } => {
            let is_committed =
                |cell: &LogCell| cell.label.contains(&**key) && cell.label.contains(&**value);
            let has_value = copies(world, key).iter().any(|(_, own)| {
                own.as_deref()
                    .is_some_and(|own| value.is_empty() || own.trim_matches('"') == &**value)
            });

            // If no running server has the value, it has to be the last one that was committed.
            has_value
                || world
                    .decided()
                    .iter()
                    .rfind(|cell| cell.label.contains(&**key))
                    .is_some_and(is_committed)
        }
        Outcome::StaleCopies(servers) => {
            let latest = world.decided().last().map(|cell| cell.index);
            servers.iter().all(|server| {
                world.status(server).is_some()
                    && (Some(1)..latest).contains(&world.last_committed(server))
            })
        }
        Outcome::Watch { client, server, .. } => {
            let is_served = serves_watch(world, server, client)
                || shown(world, client, "server") == world.cluster().name(server);
            is_served
                && world.host(server).process.is_some()
                && !world.links().is_cut(server, client)
        }
        Outcome::Knows { client, ref known, freshness, .. } => {
            let is_connected = shown(world, client, "session") == "connected";
            items(world, client, "knows") == *known
                && is_connected == (freshness != Freshness::Disconnected)
        }
        Outcome::Pods(pods) => {
            let containers = |node| items(world, node, "running").len();
            let machines = with_role(world, "kubelet");
            let Some(Value::Map(replicas)) = world.global("replicas") else { return false };
            let desired: usize =
                replicas.values().map(|count| count.to_string().parse::<usize>().unwrap()).sum();
            let hosts: NodeSet = machines.iter().filter(|node| containers(*node) > 0).collect();
            (pods.running, pods.desired, pods.hosts)
                == (machines.iter().map(containers).sum(), desired, hosts)
        }
        Outcome::Transaction { commits } => {
            those_with(world, "status", if commits { "aborted" } else { "committed" }).is_empty()
        }
        Outcome::Blocked(nodes) => is_within(nodes, those_with(world, "status", "prepared")),
        Outcome::Uninformed(nodes) => (nodes
            & (those_with(world, "status", "committed") | those_with(world, "status", "aborted")))
        .is_empty(),
        Outcome::Trouble(Trouble::StarvedWatch { client, server, .. }) => {
            serves_watch(world, server, client)
                && !(is_up(world, server) && has_quorum(world, server))
        }
        Outcome::Trouble(Trouble::AwaitsEviction(_)) => with_role(world, "kubelet")
            .iter()
            .any(|node| !is_up(world, node) || world.links().cuts().any(|(from, _)| from == node)),
        Outcome::Trouble(Trouble::Halted(component)) => {
            let working = |role, servers: NodeSet| -> NodeSet {
                with_role(world, role)
                    .iter()
                    .filter(|node| {
                        is_up(world, *node)
                            && servers.iter().any(|server| can_talk(world, *node, server))
                    })
                    .collect()
            };
            let members = world
                .voters()
                .iter()
                .filter(|node| is_up(world, *node) && has_quorum(world, *node))
                .collect();
            let apis = working("api-server", members);
            match component {
                Component::Store => members,
                Component::ApiServer => apis,
                Component::Controllers => working("controllers", apis),
                Component::Scheduler => working("scheduler", apis),
                Component::Kubelet => working("kubelet", apis),
            }
            .is_empty()
        }
        // These only serve other findings.
        Outcome::LockedWrite { .. } | Outcome::Session { .. } => false,
    }
}

pub fn is_true(played: &Played, finding: &Finding, claim: &OfService) -> bool {
    let (before, world) = (&played.before, played.world());
    let step = finding.step.unwrap_or_default();
    match *claim {
        OfService::Deleted(ref key) => {
            copies(before, key).iter().any(|(_, value)| value.is_some())
                && copies(world, key)[0].1.is_none()
        }
        OfService::SeveralHolders { clients, time } => {
            let mut times = Vec::new();
            played.session.history().skim(step, world.steps(), &mut |past, _| {
                times.push((past.now(), believers(past) == clients))
            });
            let end = times[1..].iter().find(|(_, all_believe)| !all_believe);
            clients.len() == 2
                && times[1].1
                && end.is_some_and(|(end, _)| *end - times[1].0 == time)
        }
        OfService::Herd(clients) => clients.iter().all(|client| {
            let name = world.cluster().name(client);
            let tells = |step| {
                played.event(step).citations.iter().any(|citation| {
                    citation.rule.decides == Some(Decision::Watch)
                        && citation
                            .facts
                            .iter()
                            .any(|(fact, value)| *fact == "client" && value.to_string() == name)
                })
            };
            shown(world, client, "lock") == "waiting" && (played.span.from + 1..=step).any(tells)
        }),
        OfService::Unaware(client) => (believers(world) - lock_holders(world)).contains(client),
        OfService::StopsUsing(client) => {
            (believers(before) - believers(world)).contains(client) && is_up(world, client)
        }
        OfService::LateWrite { client, is_accepted } => {
            let (earlier, then) = (played.world_at(step - 1), played.world_at(step));
            let resource = world.cluster().node("resource").unwrap();
            let writes = |world: &World| {
                items(world, resource, if is_accepted { "writes" } else { "refused" })
            };
            let has_arrived = writes(&then).len() > writes(&earlier).len()
                && writes(&then).last().unwrap() == world.cluster().name(client);
            let is_fenced_off = !is_accepted
                && ["BadVersion", "SessionExpired"].contains(&&*shown(&then, client, "heard"));
            !lock_holders(&then).contains(client) && (has_arrived || is_fenced_off)
        }
        OfService::Expired { client, tenure } => has_expired(played, finding, Some(client), tenure),
        OfService::NewSession { client, queues, .. } => {
            let is_first = shown(before, client, "lock") == "none"
                && shown(before, client, "session") == "none";
            let was_open = shown(before, client, "session") == "connected"
                && !played.ever(|past| shown(past, client, "session") != "connected");
            session_opened(played, client).is_some()
                && !is_first
                && !was_open
                && queues == (shown(world, client, "lock") == "waiting")
        }
        OfService::Reconnected(clients) => clients.iter().all(|client| {
            shown(world, client, "server") != shown(before, client, "server")
                && session_opened(played, client).is_some_and(|step| step <= played.span.from)
        }),
        OfService::WatchFired { client, were_overdue } => {
            let has_missed = before.decided().len() as u64
                > before
                    .voters()
                    .iter()
                    .filter_map(|server| before.last_committed(server))
                    .min()
                    .unwrap_or(0);
            items(world, client, "events").len() > items(before, client, "events").len()
                && (!were_overdue || has_missed)
        }
        OfService::WatchEnded { client, is_cancelled } => {
            let is_served =
                |server| serves_watch(world, server, client) && can_talk(world, client, server);
            !world.voters().iter().any(is_served)
                && shown(world, client, "session") != "connected"
                && is_cancelled == played.cites(step, &["refuse-compacted", "require-leader"])
        }
    }
}

/// True if the deciding step is a leader's timer that ends what this client has had.
fn has_expired(played: &Played, finding: &Finding, client: Option<NodeId>, tenure: Tenure) -> bool {
    let Some(decided) = finding.decided else { return false };
    let (event, cluster) = (played.event(decided.step), played.world().cluster());
    let rule = if tenure == Tenure::Session {
        "zookeeper.close-through-log"
    } else {
        "etcd.expire-through-log"
    };
    let mut facts = event
        .citations
        .iter()
        .filter(|citation| citation.rule.id == rule)
        .flat_map(|citation| &citation.facts);

    let then = played.world_at(decided.step);
    let is_own = |(name, value): &(&str, Value)| match (tenure, client) {
        (Tenure::Session, Some(client)) => {
            *name == "client" && value.to_string() == cluster.name(client)
        }
        (Tenure::Lease, Some(client)) => {
            // A lock's key is named after the lease, and its value is the client.
            let Some(Value::Map(state)) = then.variable(event.node.unwrap(), "state") else {
                return false;
            };
            *name == "lease"
                && state.iter().any(|(key, owner)| {
                    key.ends_with(&format!("/{value}")) && owner.to_string() == cluster.name(client)
                })
        }
        (_, None) => *name == "lease",
    };
    event.kind == EventKind::Timer && facts.any(is_own)
}

pub fn is_reason(played: &Played, finding: &Finding, reason: OfClients) -> bool {
    let world = played.world();
    let step = finding.deciding_step().unwrap_or_default();
    match reason {
        OfClients::Released(client) => {
            played.cites(step, &["release"])
                && lock_holders(&played.world_at(step - 1)).contains(client)
        }
        OfClients::Expired { client, tenure } => has_expired(played, finding, client, tenure),
        OfClients::Extended { leader, .. } => {
            let steps = played.span.from + 1..=world.steps();
            let mut elected = steps.filter(|step| {
                played
                    .session
                    .record(*step)
                    .is_some_and(|record| record.elected && record.leader == leader.0)
            });
            elected.next().is_some()
                && (finding.reasons.len() > 1
                    || played.cites(step, &["extend-leases", "extend-sessions"]))
        }
        OfClients::Rechecked(client) => {
            shown(world, client, "lock") == "waiting" && played.cites(step, &["look-before-taking"])
        }
        OfClients::SharedSession(client) => {
            is_true(played, finding, &OfService::Reconnected(client.into()))
        }
        OfClients::CaughtUp(server) => {
            world.last_committed(server) >= played.before.decided().last().map(|cell| cell.index)
        }
        OfClients::CheckedEarlier(client) => {
            let mut has_worked = false;
            played.session.history().skim(1, step, &mut |past, event| {
                let begins = event.is_some_and(|event| {
                    event.citations.iter().any(|citation| citation.rule.id == "recipe.work")
                });
                has_worked |= begins && believers(past).contains(client);
            });
            has_worked && played.cites(step, &["take-write"])
        }
        OfClients::Superseded(holder) => {
            let Claim::Service(OfService::LateWrite { client, .. }) = finding.claim else {
                return false;
            };
            let then = played.world_at(finding.step.unwrap());
            lock_holders(&then).contains(holder) && shown(&then, client, "heard") == "BadVersion"
        }
        OfClients::Started { were_unbound } => {
            let has_started = |node| {
                items(world, node, "running")
                    .iter()
                    .any(|pod| !items(&played.before, node, "running").contains(pod))
            };
            with_role(world, "kubelet").iter().any(has_started)
                && played.cites(step, &[if were_unbound { "bind" } else { "start-container" }])
        }
        OfClients::Kubelets => with_role(world, "kubelet")
            .iter()
            .all(|node| items(world, node, "running") == items(&played.before, node, "running")),
        OfClients::Untied(client) => !is_up(world, client) && !finding.is_news(),
        OfClients::Evicted { nodes, still_run } => {
            let has_containers = nodes.iter().any(|node| !items(world, node, "running").is_empty());
            let is_away =
                |node| !is_up(world, node) || world.links().cuts().any(|(from, _)| from == node);
            played.cites(step, &["evict"])
                && nodes.iter().all(is_away)
                && still_run == has_containers
        }
    }
}
