//! Groups the long lists of a lab by topic: its scenarios, its options and its rules.

pub(crate) mod options;
pub(crate) mod rules;

use quorarium_core::scenario::presets::{self, Preset, TOPICS};

/// An English heading, and the items below it.
pub type Topic<T> = (&'static str, Vec<T>);

/// True if a scenario belongs to the Kubernetes lab, which runs on etcd.
pub fn is_kubernetes(scenario: &str) -> bool {
    TOPICS.iter().any(|(_, heading, names)| *heading == "Kubernetes" && names.contains(&scenario))
}

/// A protocol's scenarios. A protocol that has only a few gets one topic, with an empty heading.
pub fn scenarios(protocol: &str) -> Vec<Topic<&'static Preset>> {
    let topics = TOPICS.iter().filter(|(lab, ..)| *lab == protocol);
    let mut groups: Vec<Topic<_>> = Vec::new();
    let mut rest: Vec<_> = presets::of(protocol).collect();

    for (_, heading, names) in topics {
        groups.push((heading, rest.extract_if(.., |it| names.contains(&it.name)).collect()));
    }
    groups.push(("", rest));

    groups.retain(|(_, presets)| !presets.is_empty());
    groups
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
    }
}
