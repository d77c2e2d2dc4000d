//! The headlines, in order of priority. During an election, Raft's headlines are shown instead.

use super::Etcd;
use super::kubernetes::object::Kind;
use super::kubernetes::status::ClusterStatus;
use super::kubernetes::{CONTROLLERS, Kubectl};
use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::headline::Claim;
use crate::services::contract::{self, Headline, Text};

type Moment<'w> = contract::Moment<'w, Etcd>;

/// The headline that consists of the summary of the pods.
pub(crate) const POD_COUNT: &str = "{count}.";

pub const HEADLINES: &[Headline<Etcd>] = &[
    ("etcd has no quorum; pods keep running.", |now| {
        now.claim(now.with_quorum.is_empty() && status(now).running() > 0, &[])
    }),
    ("No API server, but pods keep running.", lacks_api_server),
    ("{managers} claim to be leader.", several_lead),
    ("kubectl is waiting for a reply.", |now| {
        let kubectl = kubectl(now)?;
        now.claim(kubectl.last.is_some() && kubectl.printed.is_none(), &[])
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
    ("No pods are desired or running.", |now| {
        let status = kubectl(now).map(|_| status(now))?;
        now.claim(status.desired() + status.running() == 0, &[])
    }),
    (POD_COUNT, |now| {
        let status = kubectl(now).map(|_| status(now))?;
        now.claim(true, facts![count = status.summary()])
    }),
    ("The resource rejected {client}'s write.", |now| now.ghost.locks.wrote_late(false, now)),
    ("{client}'s stale write was accepted.", |now| now.ghost.locks.wrote_late(true, now)),
    ("{several} clients claim to hold the lock.", |now| now.ghost.locks.several_believe(now)),
    ("{holder} holds the lock.", |now| now.ghost.locks.holder(now)),
    ("{client}'s watch has fallen behind.", is_silent),
    ("Revision {revision} is committed.", is_committed),
];

fn status(now: &Moment) -> ClusterStatus {
    ClusterStatus::new(&now.ghost.store.listed(), &now.nodes)
}

/// The nodes whose processes match a predicate.
fn those(now: &Moment, are: &dyn Fn(NodeId, &Etcd) -> bool) -> NodeSet {
    now.nodes
        .all()
        .iter()
        .filter(|(node, process)| are(*node, process))
        .map(|(node, _)| *node)
        .collect()
}

/// kubectl, if Kubernetes runs on an etcd that has a leader.
fn kubectl<'w>(now: &Moment<'w>) -> Option<&'w Kubectl> {
    match now.nodes.get(now.nodes.witness.cluster().client(ClientId::KUBECTL)?)? {
        Etcd::Kubectl(kubectl) if now.is_led => Some(kubectl),
        _ => None,
    }
}

fn lacks_api_server(now: &Moment) -> Option<Claim> {
    now.claim(
        those(now, &|_, it| matches!(it, Etcd::ApiServer(_))).is_empty()
            && status(now).running() > 0,
        &[],
    )
}

fn acting_managers(now: &Moment) -> NodeSet {
    now.nodes.witness.cluster().running(Some(&CONTROLLERS))
        & those(now, &|_, it| matches!(it, Etcd::Component(it) if it.leads() == Some(true)))
}

fn is_holder(now: &Moment, node: NodeId) -> bool {
    status(now).objects.of(Kind::Lease).iter().any(|lease| *lease.owner == *now.nodes.name(node))
}

fn several_lead(now: &Moment) -> Option<Claim> {
    let managers = acting_managers(now);
    now.claim(managers.len() > 1, facts![managers])
}

/// kubectl has printed `created`, and a deployment has no replica set yet.
fn is_only_committed(now: &Moment) -> Option<Claim> {
    let (printed, objects) = (kubectl(now)?.printed.as_ref()?, status(now).objects);
    now.claim(
        printed.text == "created"
            && objects.of(Kind::Deployment).len() > objects.of(Kind::ReplicaSet).len(),
        &[],
    )
}

fn is_given_up(now: &Moment) -> Option<Claim> {
    let status = kubectl(now).map(|_| status(now))?;
    let is_unknown =
        |node: &str| status.objects.get(&Kind::Node.named(node)).is_some_and(|it| !it.is_ready);
    let pod = status.containers.items.iter().find(|pod| is_unknown(&pod.node))?;
    now.claim(status.running() == status.desired(), facts![node = Text(&pod.node)])
}

/// A member without a quorum has a watch whose keys have changed elsewhere.
fn is_silent(now: &Moment) -> Option<Claim> {
    now.nodes.all().iter().find_map(|(member, process)| {
        let Etcd::Server(server) = process else { return None };
        let mut watches = server.watchers.0.iter();
        let (call, _) =
            watches.find(|(_, it)| !now.ghost.store.next_events(&it.keys, it.from).is_empty())?;
        now.claim(now.is_led && !now.with_quorum.contains(*member), facts![client = call.client])
    })
}

/// While a client waits, Raft's headline shows the progress of its entry.
fn is_committed(now: &Moment) -> Option<Claim> {
    let waiting = those(
        now,
        &|_, it| matches!(it, Etcd::Client(it) if it.last.is_some() && it.heard.is_none()),
    );
    let revision = now.ghost.store.revision();
    now.claim(now.is_led && waiting.is_empty() && revision > 1, facts![revision])
}
