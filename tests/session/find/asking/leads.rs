//! A search without a verdict says where to look next, and no rule can be turned off without a
//! trace.

use super::ask_within;
use crate::support::scenarios::open_inline;
use quorarium_core::catalog::{self, about, own_rules};
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::can_this_happen::search::Search;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::{self, ByHand, SwarmOptions};
use quorarium_engine::sim::world::{Setup, World};

/// Asks within one step, so that the search ends at once without a verdict.
fn ask_briefly(statements: &str, text: &str) -> Search {
    ask_within(&open_inline(statements), text, [1, 0, 0, 0, 0, 0].map(Some), false)
}

#[test]
fn a_condition_that_restates_a_theorem_gets_the_question_that_has_its_answer() {
    const WRITTEN: &str = "cluster raft 3; timers manual; timeout A; settle; request x=1; settle";

    for (statements, condition, id) in [
        ("cluster raft 3", "count(role = leader and currentTerm = 1) >= 2", "leaders-in-one-term"),
        ("cluster raft 3", "A.commitIndex > A.log.length", "be-violated:Commit Within Log"),
        (WRITTEN, "not committed contains x=1", "be-lost-committed"),
        (
            "cluster two-phase-commit 3",
            "P1.status = committed and P2.status = aborted",
            "commit-and-abort",
        ),
        ("cluster paxos 3", "A1.promised < A1.accepted", "be-violated:Promise Monotonic"),
    ] {
        let related = ask_briefly(statements, condition).related;
        assert_eq!((&*related[0].id, related[0].answer), (id, Some("No, that is impossible")));
    }
}

#[test]
fn an_answer_names_the_setting_that_a_rule_needs_and_its_counterexample() {
    for (rule, statement) in [
        ("raft.sync-before-reply", "set disk 10ms"),
        ("raft.read-confirms-leader", "set reads read-index"),
        ("raft.snapshot-keeps-suffix", "set snapshot-after 2"),
    ] {
        let off = format!("cluster raft 3; rule off {rule}");
        let search = ask_briefly(&off, "apply-different");
        assert_eq!(search.dormant_rules()[0].statements(), [statement]);
        assert_eq!(search.known_bugs()[0].rule.id, rule);

        let met = ask_briefly(&format!("{off}; {statement}"), "apply-different");
        assert_eq!(met.dormant_rules(), []);
    }
}

#[test]
fn a_run_warns_about_a_rule_that_its_settings_never_use() {
    let warnings = |more: &str| {
        let text = format!("cluster raft 3\n{}", more.replace("; ", "\n"));
        let warnings = run_scenario(&text, "test", false).warnings;
        warnings.iter().map(|it| format!("{}: {}", it.line, it.message)).collect::<String>()
    };

    let warning = warnings("rule off raft.sync-before-reply; run 1s");
    assert!(warning.starts_with("2: ") && warning.contains("`set disk 10ms`"), "{warning}");
    for used in [
        "rule off raft.sync-before-reply; run 1s; set disk B 5ms; run 1s; set disk B 0ms",
        "rule off raft.snapshot-has-sessions; timeout A; settle; snapshot A",
        "rule off raft.refuse-log; run 1s",
    ] {
        assert_eq!(warnings(used), "", "{used}");
    }
}

/// True if the same turns lead to different states with a rule off and on, under the default settings.
fn makes_a_difference(protocol: &'static dyn AnyProtocol, rule: &'static Rule, seed: u32) -> bool {
    let is_service = protocol.service().is_some();
    let size = quorarium_core::catalog::find_protocol(protocol.profile().name).unwrap().lab_size();
    let by_hand =
        (!is_service && !seed.is_multiple_of(4)).then_some(ByHand { size, has_operator: false });
    let options = SwarmOptions {
        events: if is_service { 3_000 } else { 500 },
        rule_off: Some(rule),
        by_hand,
        liars: Some(0),
        ..SwarmOptions::default()
    };
    let (mut setup, turns) = swarm::turns(protocol, seed, &options);
    setup.options.clear();

    let with_rule = Setup { rules_off: Vec::new(), ..setup.clone() };
    let mut worlds = [setup, with_rule].map(|it| World::new(&it).unwrap());
    let is_usual = |it: &&Option<Action>| {
        !matches!(
            it,
            Some(
                Action::Admin { .. }
                    | Action::Snapshot(_)
                    | Action::Set { .. }
                    | Action::SetLocal(_)
            )
        )
    };
    turns.iter().filter(is_usual).any(|turn| {
        let [off, on] = worlds.each_mut().map(|world| {
            let event = match turn {
                Some(action) => world.perform(action, false).ok().flatten(),
                None => world.advance(false),
            };
            let node = event.and_then(|it| it.node);
            let view = node.and_then(|it| world.node_view(it));
            let stored = node.and_then(|it| world.variable(it, "state"));
            let heard: Vec<_> = world.clients().iter().map(|(_, it)| it.heard.clone()).collect();
            (view, stored, heard, world.in_flight().len(), world.breaches().len(), world.next_due())
        });
        off != on
    })
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_rule_makes_a_difference_by_default_or_says_what_it_needs() {
    let mut idle = Vec::new();
    for protocol in catalog::loaded() {
        for rule in own_rules(protocol).into_iter().filter(|it| it.can_be_off()) {
            let has_needs = about::rule(rule.id).is_some_and(|row| !row.needs.is_empty());
            // One run that shows a difference is proof enough, so the seeds never change.
            if !has_needs && !(1..=400).any(|seed| makes_a_difference(protocol, rule, seed)) {
                idle.push(rule.id);
            }
        }
    }
    assert_eq!(idle, [""; 0]);
}
