//! The kinds of awkward sentence that a program can recognize, in every step of the built-in scenarios.

use quorarium_core::catalog;
use quorarium_core::explain::sources::source_name;
use quorarium_core::scenario::presets::{LECTURES, PRESETS};
use quorarium_core::scene::consequences::rules_off_label;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::invariant::title;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::trace::TraceLine;
use std::collections::BTreeSet;

fn lines(scenario: &str) -> Vec<TraceLine> {
    let session = open_scenario(scenario).unwrap().session;
    session.tell(1, session.last_step())
}

/// True if the sentence's subject is the next node that it names, as in "C counts C's ACK". A list may include the subject.
fn names_its_subject_again(sentence: &str, nodes: &[String]) -> bool {
    let words: Vec<&str> = sentence.trim_end_matches('.').split(' ').collect();
    let node = |word: &str| nodes.iter().find(|it| *it == word.trim_end_matches("'s"));
    let Some(subject) = node(words[0]).filter(|it| *it == words[0]) else { return false };
    let next = (1..words.len()).find(|at| node(words[*at].trim_end_matches(',')).is_some());
    next.is_some_and(|at| {
        let is_object = matches!(words[at - 1], "counts" | "for" | "with" | "that" | "promises");
        node(words[at]) == Some(subject) && is_object && words.get(at + 1) != Some(&"and")
    })
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_step_has_a_known_kind_of_awkward_sentence() {
    let mut wrong = BTreeSet::new();
    for preset in PRESETS.iter().chain(LECTURES) {
        let session = open_scenario(preset.text).unwrap().session;
        let nodes = session.facts().names();
        for line in session.tell(1, session.last_step()) {
            let text = line.text();
            let is_exact = |word: &str| word.ends_with("ms.") && word.matches('.').count() > 1;
            let faults = [
                (text.split(". ").any(|it| names_its_subject_again(it, &nodes)), "names itself"),
                (text.contains("You "), "blames the reader"),
                (text.contains("raises its matchIndex") && !line.event.changed, "changes nothing"),
                (text.contains(" none.") || text.contains("none)"), "prints an empty variable"),
                (text.split(' ').any(is_exact), "has an unrounded duration"),
                (text.contains(['{', '\0']), "has a placeholder"),
                (
                    line.event.stepped_down.is_some() && line.step_down().is_none(),
                    "hides a step-down",
                ),
            ];
            wrong.extend(faults.iter().filter(|it| it.0).map(|it| format!("{}: {text}", it.1)));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_node_uses_a_pronoun_for_itself_but_not_for_a_value_with_its_name() {
    let text = |scenario| lines(scenario).iter().map(TraceLine::text).collect::<String>();
    let split = text("cluster raft 3\ntimers manual\ntimeout A\ntimeout B\nsettle");
    assert!(split.contains("B has already voted for itself in term 1."), "{split}");
    let zab = text("cluster zab 3\nrun until leader != none\nrequest x=1\nrun 50ms");
    assert!(zab.contains("counts its own ACK"), "{zab}");
    let value = text("cluster multi-paxos 3\ntimeout A\nrun 50ms\nrequest A");
    assert!(value.contains("A proposes \"A\" in slot 1."), "{value}");
}

#[test]
fn a_sentence_without_its_value_is_left_out() {
    let sentence = "{me} waits. It needs {other|}. It has time.";
    let filled = |other| fill(sentence, &[("me", Value::Word("A".into())), ("other", other)]);
    assert_eq!(filled(Value::None), "A waits. It has time.");
    assert_eq!(filled(Value::Word("B".into())), "A waits. It needs B. It has time.");
}

#[test]
fn a_step_down_is_the_main_sentence_in_every_protocol() {
    for protocol in ["raft", "multi-paxos", "zab", "etcd", "zookeeper"] {
        let lines = lines(&format!(
            "cluster {protocol} 5\nrun until leader != none\nrun 50ms\nisolate leader\nrun 3s\nheal\nrun 500ms"
        ));
        let line = lines.iter().find(|it| it.event.stepped_down.is_some()).expect(protocol);
        let says = line.brief().0;
        assert!(says.ends_with("steps down.") || says.ends_with("becomes a follower."), "{says}");
    }
}

#[test]
fn a_late_reply_of_raft_does_not_explain_a_headline_about_pods() {
    let text = quorarium_core::scenario::presets::named("etcd", "kubectl-apply").unwrap().text;
    let mut session = open_scenario(text).unwrap().session;
    session.seek(197);
    assert!(session.is_late_reply(&session.tell(197, 197)[0]));
    let cause = session.cause_of_headline();
    assert!(session.tell(cause, cause)[0].says.starts_with("cm1 learns that"));
}

#[test]
fn a_partition_is_told_by_its_sides() {
    let says = |actions: &str| lines(&format!("cluster raft 5\n{actions}")).pop().unwrap().says;
    assert_eq!(says("partition A B C | D E"), "D and E can no longer reach A, B and C.");
    assert_eq!(says("isolate B\nheal"), "B can reach A, C, D and E again.");
    assert_eq!(says("cut A-B C-D"), "The network is cut at A-B and C-D.");
    assert_eq!(says("cut A->B"), "The network is cut at A->B.");
}

#[test]
fn no_internal_name_is_shown_for_a_source_an_invariant_or_a_rule() {
    for protocol in catalog::loaded() {
        let (rules, invariants) = (protocol.profile().rules, protocol.invariants());
        let sections =
            rules.iter().map(|it| it.section).chain(invariants.iter().map(|it| it.section));
        for name in
            sections.chain(protocol.profile().stances.iter().map(|it| it.section)).map(source_name)
        {
            let internal = ["PMS", "PMMC", "DSLabs", ".go", ".java", ".tla", ".scala", ", after"];
            assert!(!internal.iter().any(|it| name.contains(it)), "{name}");
        }
        let titles: BTreeSet<&str> = invariants.iter().map(|it| title(it.name)).collect();
        assert_eq!(titles.len(), invariants.len(), "{titles:?}");
        let is_a_clause =
            |it: &&str| it.split(' ').any(|word| ["a", "an", "Is", "Are", "Never"].contains(&word));
        assert_eq!(titles.into_iter().find(is_a_clause), None);
        for rule in rules.iter().filter(|rule| rule.can_be_off()) {
            let label = rules_off_label(&[rule.id]).unwrap();
            assert!(
                label.strip_prefix("Rule off: ").is_some_and(|it| it.contains(' ')),
                "{}",
                rule.id
            );
        }
    }
    assert_eq!(source_name("PMS §2.2, P2c"), "Paxos Made Simple §2.2, P2c");
    assert_eq!(source_name("Zab, Phase 2, step f.2.1"), "Zab, Phase 2, step f.2.1");
    assert_eq!(title("Election Safety"), "Election Safety");
}
