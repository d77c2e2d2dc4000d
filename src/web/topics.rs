//! Groups the long lists of a lab by topic: its scenarios, its options and its rules.

pub mod options;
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

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::catalog;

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
}
