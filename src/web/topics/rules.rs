//! The topics of the rules that can be turned off.

use super::Topic;
use quorarium_core::catalog::about;
use quorarium_engine::protocol::rule::{Rule, Switch};
use quorarium_engine::translation::msg;

/// The English heading of the topic that begins with this rule.
pub fn topic_at(rule: &str) -> Option<&'static str> {
    about::rule(rule)?.topic
}

/// The English heading that sets a safety rule apart from those of another protocol.
fn heading_by_id(rule: &Rule) -> Option<&'static str> {
    let (prefix, _) = rule.id.split_once('.')?;
    about::rule_headings().rows().find(|(known, _)| *known == prefix).map(|(_, heading)| *heading)
}

/// Groups the rules that can be turned off, in the order of "Find a bug". Each comes with its short
/// English name, or with its id if no `about.rs` lists it.
pub fn group(rules: &[&'static Rule]) -> Vec<Topic<(&'static Rule, &'static str)>> {
    let find = |id: &str| rules.iter().copied().find(|rule| rule.id == id);
    let listed = about::rules().rows().filter_map(|row| Some((find(row.rule)?, row.title)));
    let unlisted = rules.iter().filter(|rule| rule.can_be_off() && about::rule(rule.id).is_none());
    let (safety, others): (Vec<_>, Vec<_>) = listed
        .chain(unlisted.map(|rule| (*rule, rule.id)))
        .partition(|(rule, _)| matches!(rule.switch, Switch::Safety { .. }));

    let mut topics: Vec<Topic<_>> = Vec::new();
    for (rule, name) in safety {
        let current = topics.last().map(|(heading, _)| *heading);
        let heading = topic_at(rule.id).or(heading_by_id(rule)).or(current);
        match topics.last_mut() {
            Some((_, rules)) if heading == current => rules.push((rule, name)),
            _ => topics.push((heading.unwrap_or(msg!("Safety rules")), vec![(rule, name)])),
        }
    }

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

    #[test]
    fn a_rule_without_a_row_is_listed_by_its_id() {
        use quorarium_engine::protocol::rule::{rules, safety};
        rules! { "other"; UNLISTED = "unlisted", "", safety(&[], "Agreement"), "Agree.", []; }
        assert_eq!(group(RULES), [("Safety rules", vec![(&UNLISTED, "other.unlisted")])]);
    }
}
