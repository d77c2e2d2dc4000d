//! Steps and rules fit together: every name in a rule's sentences has a value, and every fact of a step is used by a rule
//! that is cited with it.

use crate::protocols::played::RUNS;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::protocol::fact::{fill, names};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::value::Value;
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
#[ignore = "takes long: cargo xtask test --only slow"]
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
        // `Citation::what` uses `duplicate` for every rule that counts replies.
        left.retain(|name| {
            *name != "duplicate" && !used.contains(name) && !is_translated(rule, name)
        });
    }

    for (place, names) in unused {
        wrong.extend(names.iter().map(|name| format!("no rule uses `{name}` of {place:?}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.into_iter().collect::<Vec<_>>().join("\n"));
}

/// The explanations of all steps of a scenario, whose statements semicolons may separate.
fn explained(scenario: &str) -> String {
    let session = open_scenario(&scenario.replace("; ", "\n")).unwrap().session;
    session.tell(0, session.last_step()).iter().map(|line| line.text() + "\n").collect()
}

#[test]
fn sentences_fit_a_cluster_of_one() {
    let write = "run 2s; request x=1 to A";
    let runs = [
        ("paxos", "propose P1 tea", "P1 has the one promise that it needs."),
        ("multi-paxos", write, "A has the one reply that it needs."),
        ("zab", write, "with the ACKs of A (1 of 1 server)"),
        ("raft", write, "there is nothing to do"),
        ("register", write, "timestamp"),
        ("quorum-register", write, "A picks timestamp 1.A for c1's write of x←1."),
        ("two-phase-commit", "given P1 vote=no; propose C1 commit", "Its abort record is durable."),
    ];
    let wrong = [" to no ", "pings no", "other replicas", "1 nodes", "1 servers", "1 acceptors"];

    for (protocol, actions, expected) in runs {
        let text = explained(&format!("cluster {protocol} 1; {actions}; run 200ms"));
        assert!(text.contains(expected), "{text}");
        assert!(!wrong.iter().any(|words| text.contains(words)), "{text}");
    }
}

#[test]
fn only_a_count_of_one_takes_the_singular() {
    let filled = |template, name, number| fill(template, &[(name, Value::Number(number))]);
    assert_eq!(filled("It needs {needed} votes.", "needed", 1), "It needs 1 vote.");
    assert_eq!(filled("It needs {needed} votes.", "needed", 11), "It needs 11 votes.");
    assert_eq!(filled("Entry {index} records it.", "index", 1), "Entry 1 records it.");
}

#[test]
fn a_read_of_one_replica_says_why_it_waits_for_all() {
    let text = explained(
        "cluster quorum-register 3; set read-quorum 1; set write-quorum 3
        request x=1 to A; settle; crash C; request get x as c2 to A; run 2s",
    );
    assert!(text.contains("In ABD, a read also waits for a write quorum of 3"), "{text}");
    assert!(!text.contains("c2 receives"), "{text}");
}

#[test]
fn a_proposer_says_that_it_timed_out_and_what_it_lacked() {
    let scenario = "cluster paxos 3\ncrash A2 A3\npropose P1 tea\nrun until cited paxos.retry";
    let session = open_scenario(scenario).unwrap().session;
    let line = &session.tell(session.last_step(), session.last_step())[0];

    let (says, why, _) = line.brief();
    assert_eq!(says, "P1 times out waiting for replies to proposal 1.P1, and retries.");
    assert_eq!(why, "P1 had only 1 of the 2 promises that it needed.");
}

#[test]
fn an_acceptor_names_the_proposal_that_it_replaces() {
    let text = explained("cluster paxos 3; given A1 accepted=1.P1:tea; propose P2 coffee; settle");
    assert!(text.contains("This replaces 1.P1 (\"tea\"), which A1 had accepted before."), "{text}");
}

#[test]
fn a_read_of_an_unwritten_key_says_that_it_is_empty() {
    let text = explained("cluster quorum-register 3; request get x to A; settle");
    assert!(text.contains("A ends c1's read, which has found x empty."), "{text}");
}

#[test]
fn a_step_says_where_it_differs_from_what_a_course_teaches() {
    for (scenario, difference) in [
        ("raft 3; timeout A; settle", "has no such entry"),
        ("raft 3; timeout A; timeout B; timeout C; settle", "waits for its timeout"),
        (
            "raft 3; given A log=[1 1 1] currentTerm=1; timeout A; settle",
            "decrements nextIndex by 1",
        ),
        ("raft 3; timeout A; settle; add D", "would not list D yet"),
        ("paxos 3; propose P2 tea; settle; propose P1 coffee; settle", "makes Nacks optional"),
        ("multi-paxos 3; timeout A; settle; timeout B; settle", "Some variants retry at once"),
        (
            "multi-paxos 3; timeout A; settle; request x=1; drop A->C Accept; settle",
            "does not carry the value",
        ),
        ("zab 3; run 2s; request x=1 to A", "would forward the write to C"),
        ("two-phase-commit 3; propose C1 commit; settle", "leave out the acknowledgments"),
        ("quorum-register 3; request x=1 to A", "the client queries the replicas"),
        ("quorum-register 3; request get x to A", "the client queries the replicas"),
        ("pbft 4; crash A; request x=1 to B; run 10s", "first replica has view 0"),
        ("pbft 4; request x=1; settle; crash B; restart B", "one of the f faults"),
    ] {
        let text = explained(&format!("cluster {scenario}"));
        assert!(text.contains(difference), "{scenario}: {text}");
    }
}

#[test]
fn only_the_wait_for_the_start_record_mentions_presumed_abort() {
    let text = explained("cluster two-phase-commit 3; set disk 10ms; propose C1 commit; run 1s");
    assert!(text.contains("there is no start record to wait for"), "{text}");
    assert_eq!(text.matches("presumed abort").count(), 1, "{text}");
}

#[test]
fn a_read_that_waits_for_its_write_back_names_abd() {
    let reason = |request: &str| {
        let text = format!(
            "cluster quorum-register 3; set write-quorum 3; set read-quorum 1; request x=1 to A; settle
            crash C; request {request} as c2 to A; run 2s"
        );
        open_scenario(&text.replace("; ", "\n")).unwrap().session.reason_for_waiting().unwrap()
    };

    assert!(reason("get x").contains("In ABD, a read writes its value back"));
    assert!(!reason("x=2").contains("In ABD"));
}
