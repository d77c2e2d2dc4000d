//! Every rule that can be switched off is caught when it is: its scenario breaks what the rule protects, and the same
//! moves with the rule on, up to the first that is not possible, end safe.

use quorarium_core::catalog;
use quorarium_core::scenario::parse::{parse, parse_statement};
use quorarium_core::scenario::statement::{Scenario, Statement};
use quorarium_core::session::Session;
use quorarium_core::session::opening::setup;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::profile::Guarantee;
use quorarium_engine::protocol::rule::{Rule, Switch};
use quorarium_engine::protocol::value::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

struct Mutant {
    file: String,
    scenario: Scenario,
    rule: &'static Rule,
}

fn mutants(kind: &dyn AnyProtocol) -> Vec<Mutant> {
    let folder = Path::new("tests/data/scenarios/mutants").join(kind.profile().name);
    let Ok(entries) = fs::read_dir(&folder) else { return Vec::new() };
    let mut files: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let read = |path: std::path::PathBuf| {
        let file = path.display().to_string();
        let scenario = parse(&fs::read_to_string(&path).unwrap())
            .unwrap_or_else(|errors| panic!("{file}: {errors:?}"));
        let off = scenario.statements().find_map(|(_, statement)| match statement {
            Statement::Rule(_, word) => Some(word.text.clone()),
            _ => None,
        });
        let name = off.unwrap_or_else(|| panic!("{file} switches no rule off"));
        let rule = kind.profile().rules.iter().find(|rule| rule.is_named(&name));
        Mutant { rule: rule.unwrap_or_else(|| panic!("{file}: no rule {name}")), file, scenario }
    };
    files.into_iter().map(read).collect()
}

/// The scenario's moves, with the rule on or off and without its expectations, up to the first move that is not possible.
fn play(mutant: &Mutant, rule_on: bool) -> Session {
    let mut scenario = mutant.scenario.clone();
    scenario.lines.retain(|line| match &line.statement {
        Some(Statement::Rule(..)) => !rule_on,
        Some(Statement::Check(..)) => false,
        _ => true,
    });
    let mut session =
        Session::open(&scenario).unwrap_or_else(|error| panic!("{}: {error:?}", mutant.file));
    for (_, statement) in setup::after_setup(&scenario) {
        if session.perform(statement).is_err() {
            assert!(rule_on, "{}: {statement} is not possible", mutant.file);
            break;
        }
    }
    session
}

fn broken(kind: &dyn AnyProtocol, mut session: Session) -> BTreeSet<&'static str> {
    let mut names: BTreeSet<&'static str> = session
        .invariants()
        .iter()
        .filter(|line| line.broken.is_some())
        .map(|line| line.name)
        .collect();
    let promised: &[&str] = match kind.profile().guarantee {
        Guarantee::LinearizableWrites => &["Linearizable Writes", "Single System Image"],
        Guarantee::Linearizable | Guarantee::Nothing => &["Linearizability"],
        Guarantee::Atomicity => &[],
    };
    let mut is_kept = |property: &&&str| {
        let expectation = parse_statement(&format!("expect holds(\"{property}\")"));
        session.perform(&expectation.unwrap()).is_ok()
    };
    names.extend(promised.iter().filter(|property| !is_kept(property)));
    names
}

#[test]
fn every_safety_rule_switched_off_breaks_what_it_protects() {
    for kind in catalog::loaded() {
        let mutants = mutants(kind);
        for rule in catalog::own_rules(kind) {
            let Switch::Safety { breaks, .. } = rule.switch else { continue };
            let caught = mutants.iter().filter(|mutant| std::ptr::eq(mutant.rule, rule));
            let caught =
                caught.filter(|mutant| broken(kind, play(mutant, false)).contains(breaks)).count();
            assert!(
                caught > 0,
                "no scenario under tests/data/scenarios/mutants breaks {breaks} without {}",
                rule.id
            );
        }
    }
}

#[test]
fn the_same_moves_with_the_rule_on_end_safe() {
    for kind in catalog::loaded() {
        for mutant in mutants(kind) {
            let session = play(&mutant, true);
            assert_eq!(broken(kind, session), BTreeSet::new(), "{}", mutant.file);
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_invariant_is_broken_by_some_mutant() {
    for kind in catalog::loaded() {
        let mutants = mutants(kind);
        let seen: BTreeSet<&str> =
            mutants.iter().flat_map(|mutant| broken(kind, play(mutant, false))).collect();
        let Some(first) = mutants.first() else { panic!("{} has no mutants", kind.profile().name) };
        // Two-phase commit over Raft has the invariants of the plain protocol, whose mutants break them.
        if kind.profile().name == "two-phase-commit-raft" {
            continue;
        }
        // Those of the protocol below a service are broken by that protocol's mutants.
        let below = catalog::find_protocol(kind.profile().name)
            .and_then(|it| catalog::find_protocol(it.on?)?.protocol());
        let invariants = play(first, false).invariants();
        for invariant in
            &invariants[..invariants.len() - below.map_or(0, |it| it.invariants().len())]
        {
            assert!(
                seen.contains(invariant.name),
                "{}: no mutant breaks {}",
                kind.profile().name,
                invariant.name
            );
        }
    }
}

/// Without a liveness rule the same moves decide less: they elect no leader, choose nothing, commit fewer
/// commands, or answer fewer.
#[test]
fn liveness_rules_decide_less_when_off() {
    for kind in catalog::loaded() {
        let mutants = mutants(kind);
        for rule in catalog::own_rules(kind) {
            let Switch::Liveness { .. } = rule.switch else { continue };
            let mutant = mutants.iter().find(|mutant| std::ptr::eq(mutant.rule, rule));
            let mutant = mutant.unwrap_or_else(|| panic!("no scenario switches {} off", rule.id));
            let decided = |session: Session| {
                let facts = session.facts();
                let committed = match facts.global("committed") {
                    Some(Value::List(commands)) => commands.len(),
                    other => panic!("committed is {other:?}"),
                };
                let is_chosen = facts.global("chosen").is_some_and(|value| value != Value::None);
                let answered = session.costs().iter().filter(|cost| cost.heard.is_some()).count();
                (facts.leader().is_some() || is_chosen, committed, answered)
            };
            let (off, on) = (decided(play(mutant, false)), decided(play(mutant, true)));
            assert!(off < on, "{}: {off:?} without the rule, {on:?} with it", mutant.file);
        }
    }
}

/// Without a rule of efficiency no invariant breaks. Its scenario says what happens, and with the rule that does not.
#[test]
fn efficiency_rules_prevent_what_their_scenarios_show() {
    for kind in catalog::loaded() {
        let mutants = mutants(kind);
        for rule in catalog::own_rules(kind) {
            let Switch::Efficiency { .. } = rule.switch else { continue };
            let mutant = mutants.iter().find(|mutant| mutant.rule == rule).expect(rule.id);
            let with_rule = mutant.scenario.to_string().replace("rule off", "rule on");
            assert_eq!(run_scenario(&with_rule, &mutant.file, false).code, 1, "{}", mutant.file);
        }
    }
}
