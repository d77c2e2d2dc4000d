//! Steps and rules fit together: every name in a rule's sentences has a value, and every fact of a step is used by a rule
//! that is cited with it.

use crate::played::RUNS;
use quorarium::protocol::fact::names;
use quorarium::protocol::rule::Rule;
use std::collections::{BTreeMap, BTreeSet};

/// True if translations of an earlier wording of the rule's sentences use this fact.
fn is_translated(rule: &Rule, name: &str) -> bool {
    let mut rows = include_str!("../../content/languages/renamed.toml").lines();
    rows.any(|row| {
        let new = row.split_once(" = [").unwrap_or_default().1;
        let is_of_rule = [rule.what, rule.why].iter().any(|it| !it.is_empty() && new.contains(it));
        is_of_rule && names(new).any(|it| it == name)
    })
}

#[test]
fn every_name_has_a_value_and_every_fact_is_used() {
    let mut wrong = BTreeSet::new();
    // A step that cites one of several rules hands all of them the same facts: so facts are told apart by their protocol
    // and by what stands beside them.
    let mut unused: BTreeMap<Vec<&str>, BTreeSet<&str>> = BTreeMap::new();
    for (rule, facts) in RUNS.values().flat_map(|run| &run.citations) {
        let sentences = [rule.what, rule.why, rule.counts.map_or("", |counts| counts.decides)];
        let counted = rule.counts.map(|counts| counts.nodes);
        let used: BTreeSet<&str> = sentences.into_iter().flat_map(names).chain(counted).collect();
        if facts.is_empty() {
            continue;
        }

        let lacking = used.iter().filter(|name| !facts.contains(name));
        wrong.extend(lacking.map(|name| format!("{}: {{{name}}} has no value", rule.id)));

        let protocol = rule.id.split('.').next().unwrap();
        let place = [protocol].into_iter().chain(facts[1..].iter().copied()).collect();
        let left = unused.entry(place).or_insert_with(|| facts[1..].iter().copied().collect());
        left.retain(|name| !used.contains(name) && !is_translated(rule, name));
    }

    for (place, names) in unused {
        wrong.extend(names.iter().map(|name| format!("no rule uses `{name}` of {place:?}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.into_iter().collect::<Vec<_>>().join("\n"));
}
