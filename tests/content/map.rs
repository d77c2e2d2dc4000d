//! Checks `content/map.toml`: it leaves nothing without a lesson, and names only what exists.

use quorarium_core::catalog;
use quorarium_core::lesson::course::{CHALLENGES, FILES, lessons};
use quorarium_core::lesson::map::{self, Taught};
use quorarium_core::scenario::presets::{self, Preset};
use quorarium_core::tools::compare::COMPARISONS;
use quorarium_engine::protocol::rule::{Rule, Switch};

/// The protocols whose switchable rules all need a lesson. Other rules may fall back on the lesson of their lab.
const CONSENSUS: [&str; 4] = ["raft", "paxos", "multi-paxos", "zab"];

fn rules_of(name: &str) -> Vec<&'static Rule> {
    catalog::own_rules(catalog::find_protocol(name).unwrap().protocol().unwrap())
}

/// Asserts that every `required` name has a lesson, and that the map has each of its names once, and among the `known` ones.
fn check(taught: Taught, required: &[String], known: &[String]) {
    let missing = Vec::from_iter(required.iter().filter(|name| taught.lesson(name).is_none()));
    assert!(missing.is_empty(), "add these to content/map.toml: {missing:?}");

    for (name, lesson) in taught.all() {
        assert!(lessons().any(|entry| entry.id == lesson), "there is no lesson {lesson}");
        assert!(known.iter().any(|known| known == name), "[{lesson}] names the unknown {name}");
        let rows = taught.all().filter(|(other, _)| *other == name).count();
        assert_eq!(rows, 1, "{name} has several lessons");
    }
}

#[test]
fn every_lab_has_a_lesson() {
    let labs = Vec::from_iter(catalog::entries().map(|entry| entry.name.to_string()));
    check(map::LABS, &labs, &labs);
}

#[test]
fn every_switchable_rule_of_a_consensus_protocol_has_a_lesson() {
    let id = |rule: &Rule| rule.id.to_string();
    let switchable =
        CONSENSUS.into_iter().flat_map(rules_of).filter(|rule| rule.switch != Switch::Fixed);
    let all = catalog::entries().flat_map(|entry| rules_of(entry.name));
    check(map::RULES, &Vec::from_iter(switchable.map(id)), &Vec::from_iter(all.map(id)));
}

#[test]
fn every_scenario_has_a_lesson() {
    let name = |preset: &Preset| format!("{}/{}", preset.protocol, preset.name);
    let all = Vec::from_iter(presets::all().map(name));
    check(map::SCENARIOS, &all, &all);
}

#[test]
fn every_comparison_has_a_lesson() {
    let all = Vec::from_iter(COMPARISONS.iter().map(|comparison| comparison.name.to_string()));
    check(map::COMPARISONS, &all, &all);
}

#[test]
fn every_listed_goal_has_its_rule_off() {
    for (rule, lesson, part) in map::GOALS {
        let file = FILES.iter().find(|(name, _)| *name == format!("{lesson}.md"));
        let text = file.and_then(|(_, text)| text.split("\n## ").nth(*part)).unwrap_or_default();
        let setup = text.split_once("\ngoal = ").map_or("", |(setup, _)| setup);
        let is_off = setup.lines().any(|line| line.strip_prefix("rule off ") == Some(rule));
        assert!(is_off, "part {part} of {lesson} has no goal that turns {rule} off");
    }
}

#[test]
fn a_rule_leads_to_its_challenge_or_else_to_a_goal_of_the_course() {
    let challenge =
        CHALLENGES.iter().find(|challenge| challenge.rule_off == Some("raft.refuse-log"));
    assert_eq!(map::goal_without("raft.refuse-log"), Some(challenge.unwrap().address()));
    assert_eq!(map::goal_without("raft.persist-vote").unwrap(), "#/learn/raft-on-disk/3");
    assert_eq!(map::goal_without("raft.refuse-voted"), None);
}
