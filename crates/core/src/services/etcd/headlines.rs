//! The headlines, in order of priority. During an election, Raft's headlines are shown instead.

use super::Etcd;
use super::kubernetes::moments::{self as kubernetes, running_pods, status};
use super::kubernetes::object::Kind;
use super::kubernetes::{CONTROLLERS, Kubectl};
use crate::services::contract::{self, Headline, Said, Text};
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::headline::{About, Count, HeadlineFacts, asserting, in_words};
use quorarium_engine::protocol::waiting::Task;
use quorarium_engine::translation::{msg, tr};

type Present<'w> = contract::Present<'w, Etcd>;

pub const HEADLINES: &[Headline<Etcd>] = &[
    ("etcd has no quorum; pods keep running.", |now| {
        now.claim(now.with_quorum.is_empty() && status(now).running() > 0, &[])
    }),
    ("No API server, but pods keep running.", lacks_api_server),
    ("{managers} claim to be leader.", several_lead),
    ("kubectl is waiting for a reply.", |now| {
        let kubectl = kubectl(now)?;
        About::Request.of(now.claim(kubectl.last.is_some() && kubectl.printed.is_none(), &[]))
    }),
    ("The Deployment is committed in etcd.", is_only_committed),
    ("{node} is Unknown, but its pods still run.", is_given_up),
    ("{manager} holds the Lease.", |now| {
        let has_rival = now.nodes.witness.cluster().running(Some(&CONTROLLERS)).len() > 1;
        let manager = acting_managers(now)
            .iter()
            .next()
            .filter(|it| has_rival && now.is_led && is_holder(now, *it))?;
        now.claim(status(now).desired() == 0, facts![manager])
    }),
    ("Kubernetes is starting.", |now| {
        let status = kubectl(now).map(|_| status(now))?;
        now.claim(status.objects.items.is_empty() && status.running() == 0, &[])
    }),
    ("No pods are desired or running.", |now| {
        let status = kubectl(now).map(|_| status(now))?;
        now.claim(status.desired() + status.running() == 0, &[])
    }),
    ("{count}.", about_pods),
    ("The resource rejected {client}'s write.", |now| now.ghost.locks.wrote_late(false, now)),
    ("{client}'s stale write was accepted.", |now| now.ghost.locks.wrote_late(true, now)),
    ("{several} clients claim to hold the lock.", |now| now.ghost.locks.several_believe(now)),
    ("{holder} holds the lock.", |now| now.ghost.locks.holder(now)),
    ("{client}'s watch has fallen behind.", is_silent),
    ("Revision {revision} is committed.", |now| About::Data.of(is_committed(now))),
];

/// Gives a headline the count of the request that Raft is working on. Without Kubernetes, Raft's
/// own headline says more about a request in progress than the last revision does.
pub fn with_raft(now: &Present, (says, claim): Said, raft: &dyn Fn() -> Said) -> Said {
    // The components of Kubernetes write all the time, and their writes are not counted.
    if claim.about != About::Request && kubernetes::kubectl(now).is_some() {
        return (says, claim);
    }

    let (raft_says, raft_claim) = raft();
    let is_revision = claim.about == About::Data;
    let is_in_progress = |count: &Count| count.is_pending || count.known.len() < count.needed();
    let revision_index = now.ghost.commits.last().map(|(index, _)| *index);
    match &raft_claim.count {
        Some(count) if is_revision && is_in_progress(count) => (raft_says, raft_claim),
        None if is_revision && has_waiting_client(now) => (raft_says, raft_claim),
        Some(count) if is_in_progress(count) || (is_revision && count.entry == revision_index) => {
            (says, HeadlineFacts { count: raft_claim.count, ..claim })
        }
        _ => (says, claim),
    }
}

/// Compares the running pods with the desired ones. The numbers on the way there are the tally's.
fn about_pods(now: &Present) -> Option<HeadlineFacts> {
    let status = kubectl(now).map(|_| status(now))?;
    let desired = status.desired();
    let count = running_pods(now, &status);

    let is_unreported = count.as_ref().is_some_and(|it| it.known.len() < desired);
    let (words, asserts) = match desired {
        _ if status.running() > desired => {
            (tr!("More pods are running than desired").to_string(), claims![not running(desired)])
        }
        _ if status.running() < desired => {
            (tr!("Not every desired pod is running").to_string(), claims![not running(desired)])
        }
        _ if is_unreported => (
            tr!("The kubelets have yet to report their pods").to_string(),
            claims![is running(desired)],
        ),
        1 => (tr!("The pod is running").to_string(), claims![is running(desired)]),
        2 => (tr!("Both pods are running").to_string(), claims![is running(desired)]),
        _ => (
            tr!("All {all} pods are running", all = in_words(desired)),
            claims![is running(desired)],
        ),
    };
    Some(HeadlineFacts { count, asserts, ..now.claim(true, facts![count = words, desired])? })
}

/// Kubernetes waits for an API server, and then until the running pods are the desired ones.
pub fn task(now: &Present) -> Option<Task> {
    let status = kubernetes::kubectl(now).map(|_| status(now))?;
    if those(now, &|_, it| matches!(it, Etcd::ApiServer(_))).is_empty() {
        return Some(Task::new(
            msg!("Without an API server, no component can read or change the desired state."),
            msg!("An API server is then running."),
        ));
    }

    (status.running() != status.desired()).then_some(Task::new(
        msg!("The number of running pods is not the desired one."),
        msg!("The desired number of pods then runs."),
    ))
}

/// The nodes whose processes match a predicate.
fn those(now: &Present, are: &dyn Fn(NodeId, &Etcd) -> bool) -> NodeSet {
    now.nodes
        .all()
        .iter()
        .filter(|(node, process)| are(*node, process))
        .map(|(node, _)| *node)
        .collect()
}

/// kubectl, if Kubernetes runs on an etcd that has a leader.
fn kubectl<'w>(now: &Present<'w>) -> Option<&'w Kubectl> {
    kubernetes::kubectl(now).filter(|_| now.is_led)
}

fn lacks_api_server(now: &Present) -> Option<HeadlineFacts> {
    now.claim(
        those(now, &|_, it| matches!(it, Etcd::ApiServer(_))).is_empty()
            && status(now).running() > 0,
        &[],
    )
}

fn acting_managers(now: &Present) -> NodeSet {
    now.nodes.witness.cluster().running(Some(&CONTROLLERS))
        & those(now, &|_, it| matches!(it, Etcd::Component(it) if it.leads() == Some(true)))
}

fn is_holder(now: &Present, node: NodeId) -> bool {
    status(now).objects.of(Kind::Lease).iter().any(|lease| *lease.owner == *now.nodes.name(node))
}

fn several_lead(now: &Present) -> Option<HeadlineFacts> {
    let managers = acting_managers(now);
    now.claim(managers.len() > 1, facts![managers])
}

/// kubectl has printed `created`, and a deployment has no replica set yet.
fn is_only_committed(now: &Present) -> Option<HeadlineFacts> {
    let (printed, objects) = (kubectl(now)?.printed.as_ref()?, status(now).objects);
    let is_new = objects.of(Kind::Deployment).len() > objects.of(Kind::ReplicaSet).len();
    let revision = objects.of(Kind::Deployment).iter().map(|it| it.version).max();
    let claim = now.claim(printed.text == "created" && is_new, facts![revision]);
    asserting(claim, claims![is committed(etcd, revision)])
}

fn is_given_up(now: &Present) -> Option<HeadlineFacts> {
    let status = kubectl(now).map(|_| status(now))?;
    let is_unknown =
        |node: &str| status.objects.get(&Kind::Node.named(node)).is_some_and(|it| !it.is_ready);
    let pod = status.containers.items.iter().find(|pod| is_unknown(&pod.node))?;
    now.claim(status.running() == status.desired(), facts![node = Text(&pod.node)])
}

/// A member without a quorum has a watch whose keys have changed elsewhere.
fn is_silent(now: &Present) -> Option<HeadlineFacts> {
    now.nodes.all().iter().find_map(|(member, process)| {
        let Etcd::Server(server) = process else { return None };
        let mut watches = server.watchers.0.iter();
        let (call, _) =
            watches.find(|(_, it)| !now.ghost.store.next_events(&it.keys, it.from).is_empty())?;
        now.claim(now.is_led && !now.with_quorum.contains(*member), facts![client = call.client])
    })
}

fn has_waiting_client(now: &Present) -> bool {
    let is_waiting = |_, process: &Etcd| matches!(process, Etcd::Client(it) if it.last.is_some() && it.heard.is_none());
    !those(now, &is_waiting).is_empty()
}

fn is_committed(now: &Present) -> Option<HeadlineFacts> {
    let revision = now.ghost.store.revision();
    let claim = now.claim(now.is_led && revision > 1, facts![revision]);
    asserting(claim, claims![is committed(etcd, revision)])
}
