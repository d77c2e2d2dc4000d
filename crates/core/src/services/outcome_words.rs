//! The sentences for what a service's users see. Most have one form for news, and one for what is still so.

use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::protocol::headline::{capitalised, in_words};
use quorarium_engine::protocol::outcome::{
    Component, Freshness, LockHolders, LockKind, Pods, Topic, Trouble,
};
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

pub(crate) fn of_lock(lock: LockHolders, is_news: bool, cluster: &Cluster) -> String {
    let holder = &cluster.translated_list(lock.holders.iter());
    match (lock.kind, lock.holders.len(), is_news) {
        (LockKind::Lock, 0, _) => tr!("The lock is free.").into(),
        (LockKind::Lock, 1, true) => tr!("{holder} holds the lock.", holder),
        (LockKind::Lock, 1, false) => tr!("{holder} still holds the lock.", holder),
        (LockKind::Lock, ..) => tr!("{holders} share the lock.", holders = holder),
        (_, 0, _) => tr!("No client is elected.").into(),
        (LockKind::Controller, _, true) => tr!("{holder} is the controller.", holder),
        (LockKind::Controller, _, false) => tr!("{holder} is still the controller.", holder),
        (LockKind::Election, _, true) => tr!("{holder} wins the clients' election.", holder),
        (LockKind::Election, _, false) => tr!("{holder} still leads the clients.", holder),
    }
}

pub(crate) fn of_key(key: &str, value: &str, is_news: bool) -> String {
    let is_empty = value.is_empty();

    // A value such as "old" would otherwise read as part of the sentence.
    let value =
        if value.chars().all(char::is_lowercase) { in_sentence(value) } else { value.into() };
    match (is_empty, is_news) {
        (true, true) => tr!("{key} exists.", key),
        (true, false) => tr!("{key} still exists.", key),
        (_, true) => tr!("The value of {key} is {value}.", key, value),
        (_, false) => tr!("The value of {key} is still {value}.", key, value),
    }
}

pub(crate) fn of_knowledge(
    client: &str,
    topic: Topic,
    known: &[String],
    freshness: Freshness,
    is_news: bool,
) -> String {
    let is_empty = known.is_empty();
    let known = and_list(known);
    match (freshness, topic, is_news) {
        _ if is_empty => tr!("{client} finds no instance of the service.", client),
        (Freshness::Disconnected, ..) => {
            tr!(
                "{client} is disconnected, and has only the result of an earlier read: {known}.",
                client,
                known
            )
        }
        (Freshness::Outdated, ..) => {
            tr!("{client} has only a stale result: {known}.", client, known)
        }
        (_, Topic::Instances, true) => tr!("{client} finds the service at {known}.", client, known),
        (_, Topic::Instances, false) => {
            tr!("{client} still finds the service at {known}.", client, known)
        }
        (_, Topic::Configuration, _) => {
            tr!("{client} has the configuration {known}.", client, known)
        }
    }
}

pub(crate) fn of_pods(
    Pods { running, desired, hosts, .. }: Pods,
    is_news: bool,
    cluster: &Cluster,
) -> String {
    let (nodes, count) = (&cluster.translated_list(hosts.iter()), &in_words(running));
    match (running, is_news) {
        (0, _) => tr!("etcd has stored the Deployment, but no pod is running.").into(),
        _ if running < desired => {
            tr!("Too few pods are running: {running} of {desired}.", running, desired)
        }
        _ if running > desired => tr!(
            "{count} pods are running, but the desired number is {desired}.",
            count = capitalised(count),
            desired = in_words(desired)
        ),
        (1, true) => tr!("The pod runs on {nodes}.", nodes),
        (1, false) => tr!("The pod keeps running.").into(),
        (2, true) => tr!("Both pods run on {nodes}.", nodes),
        (2, false) => tr!("Both pods keep running.").into(),
        (_, true) => tr!("All {count} pods run on {nodes}.", count, nodes),
        (_, false) => tr!("All {count} pods keep running.", count),
    }
}

pub(crate) fn of_trouble(trouble: Trouble, cluster: &Cluster) -> String {
    let names = |client: NodeId, server: NodeId| (cluster.name(client), cluster.name(server));
    match trouble {
        Trouble::StarvedWatch { client, server, is_behind } => {
            let (client, member) = names(client, server);
            if is_behind {
                return tr!(
                    "{client}'s watch has fallen behind, because {member} cannot reach a majority.",
                    client,
                    member
                );
            }
            tr!(
                "{client}'s watch gets no more events, because {member} cannot reach a majority.",
                client,
                member
            )
        }
        Trouble::AwaitsEviction(time) => tr!(
            "Kubernetes gives a failed node {time} to come back, and only then replaces its pods.",
            time = time.in_prose()
        ),
        Trouble::Halted(component) => match component {
            Component::Store => {
                tr!("Kubelets work without etcd, but no pod can be created or replaced.")
            }
            Component::ApiServer => {
                tr!("No API server reaches etcd, so kubectl no longer works, and no pod can be created or replaced.")
            }
            Component::Controllers => {
                tr!("No controller manager is working, so no further pod can be created.")
            }
            Component::Scheduler => tr!("No scheduler is working, so a new pod gets no node."),
            Component::Kubelet => {
                tr!("No kubelet reaches the API server, so no node can start a pod.")
            }
        }
        .into(),
    }
}
