//! The random search in a learner's code: it finds bugs, leaves correct code alone, and reports runs that replay.

use crate::session::bugs::{LIVENESS, bugs};
use quorarium_core::catalog::own_node::{self, NodeCode};
use quorarium_core::scenario::diagnostic::ErrorKind;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::Session;
use quorarium_core::session::opening::setup::after_setup;
use quorarium_core::tools::exercise::failed::Failed;
use quorarium_core::tools::exercise::search::FaultKind::{self, *};
use quorarium_core::tools::exercise::search::{Search, SearchPlan};
use quorarium_engine::protocol::code::{Code, Fault};
use std::cell::Cell;
use std::rc::Rc;

const RAFT: &str = include_str!("../../../content/exercises/raft.js");
const CORRECT: [&str; 3] = [
    RAFT,
    include_str!("../../data/custom/raft-one-entry.js"),
    include_str!("../../data/custom/raft-pipelined.js"),
];
const ALL_FAULTS: &[FaultKind] = &[Loss, Delay, Duplicate, Partition, Crash, DifferentLogs];

/// A fixed primary without roles or timers. It is correct as long as messages arrive once and in order.
const PRIMARY_BACKUP: &str = r#"
const messages = ["Copy"];
const timers = [];
function start(node) { node.state = {}; }
function onTimer() {}
function onMessage(node, from, message) { node.apply(message.command); }
function onRequest(node, command) {
  if (node.id !== "B") return;
  for (const peer of node.peers) node.send(peer, { type: "Copy", command });
  node.apply(command, { answer: true });
}"#;

fn edited(source: &str, old: &str, new: &str) -> String {
    assert_eq!(source.matches(old).count(), 1, "{old}");
    source.replace(old, new)
}

fn plan(faults: &[FaultKind], events: u64) -> SearchPlan {
    SearchPlan {
        protocol: own_node::RAFT.to_string(),
        sizes: vec![3, 5],
        faults: faults.to_vec(),
        requests: true,
        events,
        setup: Vec::new(),
    }
}

fn without_roles(faults: &[FaultKind]) -> SearchPlan {
    SearchPlan { protocol: own_node::ANY.to_string(), ..plan(faults, 600) }
}

fn finished(plan: &SearchPlan, source: &str, seed: u32) -> Search {
    let mut search = Search::new(plan, &NodeCode::compile(source).unwrap(), seed);
    while search.step() {}
    assert_eq!(search.error(), None);
    search
}

/// Plays a scenario up to its first error.
fn replay(text: &str, source: &str) -> (Session, Option<ErrorKind>) {
    let scenario = parse(text).unwrap();
    let mut session = Session::open_with(&scenario, &NodeCode::compile(source).unwrap()).unwrap();
    let error = after_setup(&scenario).find_map(|(_, line)| session.perform(line).err());
    (session, error.map(|error| error.kind))
}

/// The failure that a search finds, after checking that its scenario ends in that failure.
fn failure(plan: &SearchPlan, source: &str, seed: u32) -> Failed {
    let failed = finished(plan, source, seed).failure().expect("the search should fail");
    let (session, error) = replay(&failed.scenario, source);
    assert_eq!(session.position(), failed.steps, "{failed:#?}");
    match session.world().breaches().iter().find(|it| it.invariant == failed.property) {
        Some(it) => {
            assert_eq!((it.step, &it.because, error), (failed.steps, &failed.sentence, None))
        }
        None => assert_eq!(error, Some(ErrorKind::Unmet), "{failed:#?}"),
    }
    failed
}

fn assert_passes(plan: &SearchPlan, source: &str) {
    let search = finished(plan, source, 1);
    assert_eq!(search.failure(), None);
    assert!(search.tried().events >= plan.events);
}

#[test]
fn a_bug_is_shrunk_to_a_few_steps_of_three_nodes_and_the_same_seed_finds_the_same_run() {
    let (plan, source) = (plan(ALL_FAULTS, 5_000), bugs().remove(0).1.starter);
    let failed = failure(&plan, &source, 1);
    assert!(failed.steps <= 6, "{failed:#?}");
    assert!(failed.scenario.starts_with("cluster custom-raft 3\ntimers manual\n"));
    assert_eq!(finished(&plan, &source, 1).failure().as_ref(), Some(&failed));
    assert!(replay(&failed.scenario, RAFT).0.world().breaches().is_empty());
}

#[test]
fn correct_rafts_pass() {
    for source in CORRECT {
        assert_passes(&plan(ALL_FAULTS, 700), source);
    }
    assert_passes(&SearchPlan { requests: false, ..plan(&[Loss, Partition], 300) }, RAFT);
}

#[test]
fn a_search_uses_only_the_faults_of_its_plan() {
    assert_passes(&without_roles(&[]), PRIMARY_BACKUP);
    let failed = failure(&without_roles(&[Partition]), PRIMARY_BACKUP, 1);
    assert!(failed.scenario.contains("\ncut "), "{failed:#?}");
    for word in ["manual", "deliver", "timeout", "loss", "duplicate", "crash"] {
        assert!(!failed.scenario.contains(word), "{failed:#?}");
    }
}

#[test]
fn a_stale_read_is_not_linearizable() {
    let reads_locally =
        r#"if (command.startsWith("get")) return node.apply(command, { answer: true });"#;
    let source = edited(PRIMARY_BACKUP, "if (node.id", &format!("{reads_locally} if (node.id"));
    let failed = failure(&SearchPlan { events: 5_000, ..without_roles(&[]) }, &source, 1);
    assert_eq!(failed.property, "Linearizability");
}

#[test]
fn an_exception_comes_with_its_line() {
    let source = edited(PRIMARY_BACKUP, "node.apply(message.command);", "message.entry.command;");
    let failed = failure(&without_roles(&[]), &source, 1);
    assert_eq!((&*failed.property, failed.line), (own_node::RUNS_WITHOUT_ERROR, Some(6)));
    assert_eq!(failed.steps, 2);
    let source = edited(PRIMARY_BACKUP, "node.state = {};", "node.state = missing;");
    assert_eq!(failure(&without_roles(&[]), &source, 1).steps, 0);
}

#[test]
fn a_cluster_that_never_answers_fails_and_its_run_passes_once_the_code_is_fixed() {
    let source = edited(RAFT, r#"answer: s.role === "leader""#, "answer: false");
    let failed = failure(&plan(&[], 1_000), &source, 1);
    assert_eq!(failed.property, "Liveness");
    assert_eq!(replay(&failed.scenario, RAFT).1, None);
    let slow = edited(RAFT, "150, 300", "15000, 30000");
    assert_eq!(replay(&failed.scenario, &slow).1, Some(ErrorKind::Impossible));
}

#[test]
fn a_cluster_has_to_keep_its_leader() {
    let source = edited(RAFT, r#"node.setTimer("heartbeat", 50);"#, "");
    let failed = failure(&SearchPlan { requests: false, ..plan(&[], 1_000) }, &source, 1);
    assert!(failed.sentence.contains("no stable leader"), "{failed:#?}");
    assert_eq!(replay(&failed.scenario, RAFT).1, None);
}

#[test]
fn a_fault_that_cannot_be_repeated_ends_the_search_without_a_failure() {
    struct Stalls(Rc<dyn Code>, Cell<u32>);
    impl Code for Stalls {
        fn step(&self, question: &str) -> Result<String, Fault> {
            match self.1.replace(self.1.get() + 1) {
                ..30 => self.0.step(question),
                _ => Err(Fault { is_repeatable: false, ..Fault::new("Too slow.", None) }),
            }
        }
    }
    let code = Stalls(NodeCode::compile(RAFT).unwrap().shared().0, Cell::new(0));
    let code = NodeCode::new(Rc::new(code)).unwrap();
    let mut search = Search::new(&plan(ALL_FAULTS, 150_000), &code, 1);
    while search.step() {}
    assert!(code.unrepeatable().is_some() && search.tried().events < 200);
    assert_eq!(search.failure(), None);
}

#[test]
fn a_mistake_in_the_plan_is_an_error() {
    let misspelled = SearchPlan { setup: vec!["set chek-disks on".into()], ..plan(&[], 100) };
    let sizeless = SearchPlan { sizes: Vec::new(), ..plan(&[], 100) };
    for (plan, reason) in [(misspelled, "chek-disks"), (sizeless, "cluster size")] {
        let mut search = Search::new(&plan, &NodeCode::compile(RAFT).unwrap(), 1);
        assert!(!search.step());
        assert!(search.error().is_some_and(|error| error.contains(reason)), "{:?}", search.error());
    }
}

/// A timer that restarts too often only delays an election, which no invariant forbids. A test of that rule catches it.
#[test]
#[ignore = "takes a minute if it is optimized: cargo xtask test --only find"]
fn every_bug_that_violates_safety_is_found_and_shrunk() {
    let setup = vec!["set check-disks on".to_string()];
    let plan = SearchPlan { setup, ..plan(ALL_FAULTS, 150_000) };
    for (title, bug) in bugs().iter().filter(|(title, _)| title != LIVENESS) {
        for seed in [1, 10_001, 20_001] {
            let failed = failure(&plan, &bug.starter, seed);
            assert!(failed.steps <= 25, "{title}: {failed:#?}");
        }
    }
}
