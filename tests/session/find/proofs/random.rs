//! Neither random continuations nor the model checker reach a condition that has a proof.

use super::STALE_READ;
use super::states::{attempt, set_up, step};
use crate::support::dice::Dice;
use crate::support::sweep;
use quorarium_core::scenario::condition::Condition;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::can_this_happen::plan::Plan;
use quorarium_core::tools::can_this_happen::proof;
use quorarium_core::tools::can_this_happen::question::Question;
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::find_bug::reach::{Bounds, Ending, Query, Reach};
use quorarium_engine::protocol::cluster::NodeSet;

/// Conditions that no listed question has. Each protocol takes those that it can read.
const TYPED: [&str; 12] = [
    "any.status = committed",
    "any.decision = abort",
    "any.records contains abort",
    "any.status = aborted",
    "chosen != none",
    "any.learned = jam",
    "leader = A",
    "any.commitIndex >= 2",
    "A.log.terms[1] = none",
    "B.history.terms[1] = none",
    "any.decided[1] = jam",
    "count(role = leader and log.terms[2] != 1) > 0",
];

/// A normal run, after which a log has committed entries.
const WARM_UP: [&str; 7] = [
    "timers auto",
    "network auto",
    "run 400ms",
    "request x=1",
    "run 20ms",
    "timers manual",
    "network manual",
];

/// A random state, and the nodes that stay down in it.
fn state(dice: &mut Dice, protocol: &str) -> Option<(Session, NodeSet)> {
    let mut session = open_scenario(&set_up(dice, protocol)).ok()?.session;
    if dice.below(4) == 0 {
        WARM_UP.iter().for_each(|line| attempt(&mut session, line));
    }

    let calm = dice.pick(&[30, 100]);
    for _ in 0..dice.pick(&[0, 0, 10, 30, 80, 200]) {
        step(dice, &mut session, NodeSet::EMPTY, calm);
    }
    attempt(&mut session, "heal");

    let cluster = session.world().cluster().clone();
    let has_premise = dice.below(4) == 0;
    let down: NodeSet = cluster.nodes().filter(|_| has_premise && dice.below(2) == 0).collect();
    for name in down.iter().map(|it| cluster.name(it)) {
        attempt(&mut session, &format!("crash {name}"));
        attempt(&mut session, &format!("isolate {name}"));
    }
    Some((session, down))
}

/// The conditions that have a proof. `not safe` stands for the single invariants.
fn proved(session: &Session, down: NodeSet) -> Vec<Condition> {
    let topics = Topics::of(session.world());
    let questions = Question::all(&topics).into_iter().filter(|it| !it.is_list());
    let listed = questions.flat_map(|it| Plan::of(&it, &topics, session.world()).goals);
    let texts =
        listed.map(|(_, it)| it).filter(|it| !it.contains("holds(")).chain(TYPED.map(String::from));

    let conditions: Vec<Condition> = texts.filter_map(|it| session.read_goal(&it).ok()).collect();
    let proofs = proof::of(session, &conditions, down);
    conditions.into_iter().zip(proofs).filter_map(|(it, proof)| proof.and(Some(it))).collect()
}

fn continue_at_random(dice: &mut Dice, scenario: &str, down: NodeSet, conditions: &[Condition]) {
    let mut session = open_scenario(scenario).unwrap().session;
    let is_linearizable = super::prove(&session, STALE_READ).is_some();

    // The next leader is counted from the step at which a `never` line names it.
    session.perform(&parse_statement("never nextLeader != nextLeader").unwrap()).unwrap();
    let start = session.position();
    let calm = dice.pick(&[25, 60, 150]);
    for _ in 0..150 {
        step(dice, &mut session, down, calm);
        if let Some(reached) = conditions.iter().find(|it| it.holds(session.facts()) == Ok(true)) {
            let breaches = session.world().breaches();
            panic!(
                "{reached} had a proof at step {start}: {breaches:?}\n{}",
                session.to_scenario()
            );
        }
    }

    let is_stale = is_linearizable && session.facts().holds("Linearizability") == Ok(false);
    assert!(!is_stale, "{}", session.to_scenario());
}

fn search(session: &Session, condition: &Condition) {
    let query = Query {
        scenario: session.to_scenario(),
        fingerprint: session.fingerprint(),
        conditions: vec![condition.to_string()],
        bounds: Bounds::of([12, 3, 1, 1, 1, 0]),
    };
    let mut reach = Reach::new(&query).unwrap();
    reach.limits.situations = 2_000;
    while reach.step().ending.is_none() {}

    let is_refuted = matches!(reach.report.ending, Some(Ending::Found | Ending::Failed(_)));
    assert!(!is_refuted, "{condition}: {:?} after\n{}", reach.report, query.scenario);
}

/// Checks random states that have a proof. On average, each must have at least `floor` of them.
fn check(protocol: &str, floor: f64) {
    let counts = sweep::each_usable(15, |seed| {
        let dice = &mut Dice::new(seed);
        let (session, down) = state(dice, protocol)?;
        let conditions = proved(&session, down);
        if conditions.is_empty() {
            return None;
        }

        for _ in 0..3 {
            continue_at_random(dice, &session.to_scenario(), down, &conditions);
        }
        search(&session, &dice.pick(&conditions));
        Some(conditions.len())
    });

    let proofs: usize = counts.iter().sum();
    println!("{protocol}: {proofs} proofs in {} states", counts.len());
    assert!(proofs as f64 >= floor * counts.len() as f64);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_raft_hold() {
    check("raft", 4.0);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_paxos_hold() {
    check("paxos", 1.5);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_multi_paxos_hold() {
    check("multi-paxos", 1.5);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_zab_hold() {
    check("zab", 2.0);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_two_phase_commit_hold() {
    check("two-phase-commit", 1.3);
    check("two-phase-commit-raft", 1.3);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_pbft_hold() {
    check("pbft", 1.0);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_proofs_of_the_registers_hold() {
    check("quorum-register", 1.0);
    check("register", 1.0);
}
