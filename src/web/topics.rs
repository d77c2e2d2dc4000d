//! Groups the long lists of a lab by topic: its scenarios, its options and its rules.

pub mod option_names;
pub mod rules;

use quorarium_core::language::msg;
use quorarium_core::presets::{self, Preset};

/// An English heading, and the items below it.
pub type Topic<T> = (&'static str, Vec<T>);

/// The scenarios that belong to the Kubernetes lab. They run on etcd.
const KUBERNETES: &str = "kubectl-apply control-plane-lost silent-node two-controllers";

pub fn is_kubernetes(scenario: &str) -> bool {
    KUBERNETES.split(' ').any(|name| name == scenario)
}

/// The topics of the protocols that have many scenarios, each with the names of its scenarios.
const SCENARIOS: [(&str, &str, &str); 13] = [
    ("raft", msg!("Leader election"), "split-vote pause one-way-cut"),
    (
        "raft",
        msg!("Log replication"),
        "half-done-write figure-7 figure-8 slow-disk quiz-safe-to-apply quiz-possible-logs",
    ),
    (
        "raft",
        msg!("Network partitions"),
        "isolated-leader partial-partition split-3-and-1 split-2-and-2 flexible-quorums unsafe-quorums",
    ),
    (
        "raft",
        msg!("Membership changes"),
        "new-member-overload quorum-lost-by-adding misconfigured-member learner early-promotion five-at-once \
         joint-consensus removed-server",
    ),
    ("raft", msg!("Byzantine faults"), "lying-leader"),
    ("two-phase-commit", msg!("Without crashes"), "one-no-vote"),
    (
        "two-phase-commit",
        msg!("Crashes and recovery"),
        "blocked recovery cooperative-termination slow-disk",
    ),
    ("pbft", msg!("Without liars"), "normal-case crashed-primary catching-up quorum-lost"),
    ("pbft", msg!("Byzantine faults"), "equivocation lying-new-primary two-liars three-replicas"),
    ("etcd", "Kubernetes", KUBERNETES),
    ("etcd", "etcd", "keys-and-leases lock"),
    ("zookeeper", msg!("Locks"), "five-clients herd paused-holder readers quorum-lost"),
    ("zookeeper", msg!("Coordination"), "kafka-controller service-discovery configuration"),
];

pub const NETWORK: &str = msg!("Network");
pub const TIMERS: &str = msg!("Timers");

/// The topics of the options, each with the names of its options.
const OPTIONS: [(&str, &str); 6] = [
    (NETWORK, "latency loss duplicate order"),
    (
        TIMERS,
        "election-timeout heartbeat retry backoff finalize-wait init-limit sync-limit clock-drift tick resend \
         vote-timeout decision-timeout idle-timeout",
    ),
    (msg!("Disk and snapshots"), "disk parallel-disk disk-log snapshot-after snapshot-records"),
    (
        msg!("Clients and load"),
        "client-network client-retry clients rate entry-cost reads request-timeout session-timeout work fencing",
    ),
    (msg!("Leader election"), "pre-vote check-quorum early-step-down election stable-leader"),
    (msg!("Log replication"), "heartbeat-entries no-op batch pipeline window committed-log"),
];

/// Sorts items into topics by name, keeping their order. Items that no topic lists go under `rest`, and topics without
/// items are left out.
fn group<T>(
    topics: &[(&'static str, &str)],
    rest: &'static str,
    items: impl Iterator<Item = (&'static str, T)>,
) -> Vec<Topic<T>> {
    let headings = topics.iter().map(|(heading, _)| *heading).chain([rest]);
    let mut groups: Vec<Topic<T>> = headings.map(|heading| (heading, Vec::new())).collect();
    for (name, item) in items {
        let index = topics.iter().position(|(_, names)| names.split(' ').any(|it| it == name));
        groups[index.unwrap_or(topics.len())].1.push(item);
    }
    groups.retain(|(_, items)| !items.is_empty());
    groups
}

/// A protocol's scenarios. A protocol that has only a few gets one topic, with an empty heading.
pub fn scenarios(protocol: &str) -> Vec<Topic<&'static Preset>> {
    let topics: Vec<_> =
        SCENARIOS.iter().filter(|it| it.0 == protocol).map(|it| (it.1, it.2)).collect();
    group(&topics, "", presets::of(protocol).map(|preset| (preset.name, preset)))
}

/// Groups options, each of which is given with its name.
pub fn options<T>(options: impl Iterator<Item = (&'static str, T)>) -> Vec<Topic<T>> {
    group(&OPTIONS, msg!("Protocol options"), options)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::catalog;
    use quorarium_core::session::open::open_scenario;

    #[test]
    fn a_long_list_of_scenarios_has_a_heading_above_each_scenario() {
        for entry in catalog::entries() {
            for (heading, presets) in scenarios(entry.name) {
                let is_short =
                    presets.len() == presets::of(entry.name).count() && presets.len() < 5;
                assert!(!heading.is_empty() || is_short, "{}", presets[0].name);
            }
        }
        for (protocol, _, names) in SCENARIOS {
            assert!(names.split(' ').all(|it| presets::named(protocol, it).is_some()), "{names}");
        }
    }

    #[test]
    fn no_group_of_options_is_long_and_every_listed_option_exists() {
        let mut all = Vec::new();
        for entry in catalog::entries() {
            let session = open_scenario(&format!("cluster {} 3", entry.name)).unwrap().session;
            let names: Vec<&str> = session.options().iter().map(|(it, _)| it.name).collect();
            for (heading, names) in options(names.iter().map(|name| (*name, *name))) {
                assert!(names.len() <= 10, "{}, {heading}: {names:?}", entry.name);
            }
            all.extend(names);
        }
        for name in OPTIONS.iter().flat_map(|(_, names)| names.split(' ')) {
            assert!(all.contains(&name), "{name}");
        }
    }
}
