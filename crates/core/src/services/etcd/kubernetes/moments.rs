//! The key moments of a `kubectl apply`: the Deployment is stored, its pods are created and
//! scheduled, and they run.

use super::Kubectl;
use super::object::{Id, Kind, Object};
pub(in crate::services::etcd) use super::rules::{CHOOSE_NODE, CREATE_PODS, PASS_EVENT};
use super::status::ClusterStatus;
use crate::services::contract;
use crate::services::etcd::Etcd;
use crate::services::etcd::store::Change;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::headline::{Count, CountKind, Number};
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::translation::{msg, tr};

type Present<'w> = contract::Present<'w, Etcd>;

/// The most pods that a tally has room for.
const PODS_MAX: usize = 24;

/// kubectl, if it runs.
pub fn kubectl<'w>(now: &Present<'w>) -> Option<&'w Kubectl> {
    match now.nodes.get(now.nodes.witness.cluster().client(ClientId::KUBECTL)?)? {
        Etcd::Kubectl(kubectl) => Some(kubectl),
        _ => None,
    }
}

/// The status of the cluster, as only an observer knows it.
pub fn status(now: &Present) -> ClusterStatus {
    ClusterStatus::new(&now.ghost.store.listed(), &now.nodes)
}

/// Tells Raft's commit of an API server's write, unless a component made that write by itself.
pub fn is_committed(now: &Present, change: &Change, raft: KeyMoment) -> Option<KeyMoment> {
    let object = Object::decode(&change.after)?;
    let is_deleted = claims![is committed(index), is deleted(me, key)];
    let is_stored = claims![is committed(index), is stored(me, key, revision)];
    let (says, asserts) = match object.id.kind {
        Kind::Deployment if object.is_gone => (msg!("The Deployment is deleted."), is_deleted),
        Kind::Deployment => (msg!("The Deployment is stored."), is_stored),
        Kind::Pod if !kubectl(now)?.awaits(&object.id) => return None,
        Kind::Pod if object.is_gone => (msg!("The pod is deleted."), is_deleted),
        Kind::Pod if object.is_deleting => (msg!("The pod is marked for deletion."), is_stored),
        _ => return None,
    };

    let caption = msg!("etcd has committed the write as revision {revision}.");
    let key = contract::Text(&change.after.key);
    let moment =
        raft.with_headline(says, asserts).with_facts(now.nodes.witness.cluster(), facts![key]);
    Some(moment.with_caption(caption, claims![is committed(etcd, revision)]))
}

/// The moment of a step of a component or of an API server.
pub fn find(now: &Present, step: &LastStep) -> Option<KeyMoment> {
    creates_pods(now, step).or_else(|| picks_node(step)).or_else(|| pods_run(now, step))
}

/// A controller that retries does not hold playback again.
fn creates_pods(now: &Present, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&CREATE_PODS)?;
    let missing = cited.number("wanted")? - cited.number("seen")?;
    let says = match missing {
        1 => msg!("{me} creates a pod."),
        _ => msg!("{me} creates {missing} pods."),
    };
    let caption = msg!("ReplicaSet {name} asked for {wanted}, and {me} found {seen} in its cache.");
    let is_retry = step.previous.is_some_and(|it| it.rule == &CREATE_PODS);

    let moment = cited.moment(says, &[]).with_caption(caption, &[]).holding(!is_retry);
    Some(moment.with_facts(now.nodes.witness.cluster(), facts![missing = Number(missing as usize)]))
}

/// Only the first pod of a batch holds playback.
fn picks_node(step: &LastStep) -> Option<KeyMoment> {
    let moment = step.cited(&CHOOSE_NODE)?.moment(msg!("{me} picks {node}."), &[]);
    let caption = msg!("{pod} needed a node, and {me} knew of no ready node with fewer pods.");
    let is_first = step.previous.is_none_or(|it| it.rule != &CHOOSE_NODE);
    Some(moment.with_caption(caption, &[]).holding(is_first))
}

/// The API server has received the report that completes the desired state.
fn pods_run(now: &Present, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&PASS_EVENT)?;
    let revision = cited.number("revision")?;
    let change = now.ghost.store.since(revision).next()?;
    Id::of_key(&change.after.key).filter(|id| id.kind == Kind::Pod)?;

    let count = running_pods(now, &status(now)).filter(|it| it.known.len() == it.of)?;
    let is_repeat = step.previous.is_some_and(|it| it.count.as_ref() == Some(&count));
    if count.owner != cited.node("me") || is_repeat {
        return None;
    }

    let says = match count.of {
        1 => msg!("The pod is running."),
        2 => msg!("Both pods are running."),
        _ => msg!("All {all} pods are running."),
    };
    let caption = msg!("The kubelets have started the containers, and {me} has their reports.");
    let facts = facts![all = Number(count.of), desired = count.of];
    let moment = cited.moment(says, claims![is running(desired)]).with_caption(caption, &[]);
    Some(moment.with_facts(now.nodes.witness.cluster(), facts).with_count(count))
}

/// The desired pods that the first API server knows to be running. If it believes in a container
/// that has stopped, or has no cache, the count is the observer's.
pub fn running_pods(now: &Present, status: &ClusterStatus) -> Option<Count> {
    let desired = status.desired();
    if !(1..=PODS_MAX).contains(&desired) || status.running() > desired {
        return None;
    }

    let cache = now.nodes.all().into_iter().find_map(|(node, process)| match process {
        Etcd::ApiServer(server) => Some((node, server.cached()?.pods(&|pod| pod.is_running))),
        _ => None,
    });
    let cache =
        cache.filter(|(_, pods)| pods.iter().all(|it| status.containers.get(&it.id).is_some()));
    let running = cache.as_ref().map_or(status.running(), |(_, pods)| pods.len());

    Some(Count {
        kind: CountKind::Pods,
        owner: cache.as_ref().map(|(node, _)| *node),
        is_observed: cache.is_none(),
        known: (0..).map(NodeId).take(running).collect::<NodeSet>(),
        of: desired,
        quorum: Some(desired),
        enough: tr!("{desired} desired.", desired),
        ..Count::default()
    })
}
