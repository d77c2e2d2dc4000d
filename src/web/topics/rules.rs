//! The topics of the rules that can be turned off.

use super::Topic;
use quorarium_core::find::listed_rules;
use quorarium_core::language::msg;
use quorarium_core::protocol::rule::Rule;
use quorarium_core::session::rule_titles::LIVENESS_AND_EFFICIENCY;

/// The rules that begin a topic, with its heading. Only Raft has enough rules to need several topics.
const TOPICS: [(&str, &str); 7] = [
    ("raft.refuse-log", msg!("Leader election")),
    ("raft.persist-term", msg!("Persistent state")),
    ("raft.refuse-old-term", msg!("Log replication")),
    ("raft.commit-current-term", msg!("Committing and applying")),
    ("raft.one-change-at-a-time", msg!("Membership changes")),
    ("raft.snapshot-has-sessions", msg!("Snapshots")),
    ("raft.read-after-own-entry", msg!("Reads and leases")),
];

/// The headings of the safety rules that a lab lists next to those of another protocol, by the start of their ids.
const LAYERS: [(&str, &str); 5] = [
    ("two-phase-commit", msg!("Two-phase commit")),
    ("etcd.", "etcd"),
    ("kubernetes.", "Kubernetes"),
    ("zookeeper.", "ZooKeeper"),
    ("recipe.", msg!("Recipes")),
];

/// The English heading of the topic that begins with this rule.
pub fn topic_at(rule: &str) -> Option<&'static str> {
    TOPICS.iter().find(|(first, _)| *first == rule).map(|(_, heading)| *heading)
}

/// Groups the rules that can be turned off, in the order of "Find a bug". Each comes with its short English name.
pub fn group(rules: &[&'static Rule]) -> Vec<Topic<(&'static Rule, &'static str)>> {
    let find = |id: &str| rules.iter().copied().find(|rule| rule.id == id);
    let mut topics: Vec<Topic<_>> = Vec::new();
    for (rule, name) in listed_rules().filter_map(|(_, row)| Some((find(row.rule)?, row.title))) {
        let layer = LAYERS.iter().find(|(start, _)| rule.id.starts_with(start));
        let current = topics.last().map(|(heading, _)| *heading);
        let heading = topic_at(rule.id).or(layer.map(|it| it.1)).or(current);
        match topics.last_mut() {
            Some((_, rules)) if heading == current => rules.push((rule, name)),
            _ => topics.push((heading.unwrap_or(msg!("Safety rules")), vec![(rule, name)])),
        }
    }
    let others: Vec<_> =
        LIVENESS_AND_EFFICIENCY.iter().filter_map(|(id, name)| Some((find(id)?, *name))).collect();
    topics.extend((!others.is_empty()).then_some((msg!("Liveness and efficiency"), others)));
    topics
}

#[cfg(test)]
mod tests {
    use super::group;
    use quorarium_core::catalog;

    #[test]
    fn every_rule_that_can_be_turned_off_is_listed_once() {
        for protocol in catalog::loaded() {
            let rules = protocol.profile().rules;
            let mut listed: Vec<&str> =
                group(rules).iter().flat_map(|it| &it.1).map(|(rule, _)| rule.id).collect();
            let mut expected: Vec<&str> =
                rules.iter().filter(|rule| rule.can_be_off()).map(|rule| rule.id).collect();
            listed.sort_unstable();
            expected.sort_unstable();
            assert_eq!(listed, expected);
        }
    }
}
