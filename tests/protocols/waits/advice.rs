//! A remedy gives the reader what they were waiting for: their write, or a leader that lasts.

use super::ends;
use crate::support::dice::Dice;
use crate::support::scenarios::{open_inline, try_open};
use crate::support::sweep;
use quorarium_core::explain::stall::{Outlook, Wait, WaitSubject};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::Session;
use quorarium_engine::protocol::time::Micros;

const NODES: [&str; 5] = ["A", "B", "C", "D", "E"];

/// A cluster in which the write x=1 meets a few random faults.
fn troubled_write(dice: &mut Dice) -> String {
    let protocol = dice.pick(&["raft", "raft", "multi-paxos", "zab"]);
    let size = dice.pick(&[3, 5]);
    let mut lines = vec![format!("cluster {protocol} {size}; seed {}; run 1s", dice.below(1_000))];
    lines.extend((dice.below(2) == 0).then(|| "timers manual".to_string()));
    lines.push("request x=1".to_string());

    for _ in 0..1 + dice.below(4) {
        let node = dice.pick(&NODES[..size]);
        lines.push(match dice.below(8) {
            0 | 1 => "drop all".to_string(),
            2 => format!("crash {node}"),
            3 => format!("pause {node}"),
            4 => format!("isolate {node}"),
            5 => "isolate leader".to_string(),
            6 => format!("timeout {node}"),
            _ => "step".to_string(),
        });
    }
    lines.join("; ")
}

/// Every single action that Why? tries.
fn single_actions(session: &Session) -> Vec<Statement> {
    let mut verbs = vec!["restart", "resume"];
    if session.world().timers_manual() {
        verbs.extend(["timeout", "heartbeat"]);
    }

    let of_nodes = verbs.iter().flat_map(|verb| NODES.map(|node| format!("{verb} {node}")));
    let others = ["heal", "timers auto"].map(String::from);
    of_nodes.chain(others).map(|it| parse_statement(&it).unwrap()).collect()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_remedy_never_loses_a_write_that_another_action_would_commit() {
    let outcomes = sweep::each_usable(100, |seed| {
        let scenario = troubled_write(&mut Dice::new(seed));
        let session = try_open(&scenario.replace("; ", "\n"))?;
        let why =
            session.why_not(WaitSubject::Cluster).filter(|it| it.outlook == Outlook::Stalled)?;
        let remedy = why.remedies.first().filter(|_| matches!(why.wait, Wait::Entry(_)))?;

        let commits = |statements: &[Statement]| {
            let mut session = open_inline(&scenario);
            ends(&mut session, statements, &why.wait, 10);
            session.world().observer().committed().any(|it| it.to_string() == "x=1")
        };
        let is_committed = commits(&remedy.statements);
        if !is_committed {
            let better =
                single_actions(&session).into_iter().find(|it| commits(std::slice::from_ref(it)));
            assert_eq!(better, None, "{scenario}\n{why}");
        }
        Some(is_committed)
    });

    let committed = outcomes.iter().filter(|it| **it).count();
    println!("{committed} of {} remedies commit the write", outcomes.len());
}

/// A cluster with one or two random settings or cuts that can depose a leader.
fn restless_cluster(dice: &mut Dice) -> String {
    let protocol = dice.pick(&["raft", "raft", "multi-paxos", "zab", "etcd", "zookeeper"]);
    let size = dice.pick(&[3, 5]);
    let mut lines = vec![format!("cluster {protocol} {size}; seed {}", dice.below(1_000))];

    for _ in 0..1 + dice.below(2) {
        let (node, other) = (dice.pick(&NODES[..size]), dice.pick(&NODES[..size]));
        let time = 20 + dice.below(500);
        lines.push(match dice.below(11) {
            0 => format!("set heartbeat {time}ms"),
            1 => format!("set election-timeout {}ms..{}ms", time / 10, time / 6),
            2 => format!("set latency {}ms..{time}ms", time / 20),
            3 => format!("set loss {}%", 30 + time / 10),
            4 => format!("set disk {time}ms"),
            5 => format!("set election-timeout {node} {}ms", time / 10),
            6 => format!("set clock {node} {}x", 3 + time / 100),
            7 => format!("set sync-limit {}ms; set finalize-wait 20ms", time / 8),
            8 => format!("set latency {node}-{other} {time}ms"),
            9 => format!("cut {node}-{other}"),
            _ => format!("cut *->{node}"),
        });
    }
    lines.join("; ") + "; run 3s"
}

fn elections_in_two_seconds(session: &Session) -> usize {
    let since = session.now().saturating_sub(Micros::from_millis(2_000));
    session.records().concat().iter().filter(|it| it.elected && it.time >= since).count()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn most_clusters_whose_leader_keeps_changing_get_a_cause_and_a_remedy() {
    let misses = sweep::each_usable(20, |seed| {
        let scenario = restless_cluster(&mut Dice::new(seed));
        let mut session = try_open(&scenario.replace("; ", "\n"))?;
        if elections_in_two_seconds(&session) <= 5 {
            return None;
        }

        let why = session.why_not(WaitSubject::Headline).filter(|it| it.wait == Wait::StableLeader);
        let Some((why, remedy)) = why.as_ref().and_then(|it| Some((it, it.remedies.first()?)))
        else {
            return Some(Some(format!("{scenario}: no remedy")));
        };
        println!("{scenario}\n  {} {}", why.answer.join(" "), remedy.label());

        remedy.statements.iter().for_each(|it| session.perform(it).unwrap());
        session.perform(&Statement::Run(Micros::from_millis(5_000))).unwrap();
        let has_cause = why.answer.join(" ").contains("times out");
        let is_calm = elections_in_two_seconds(&session) == 0 && session.world().leader().is_some();
        Some((!has_cause || !is_calm).then(|| format!("{scenario}: {why}")))
    });

    let missed: Vec<&String> = misses.iter().flatten().collect();
    println!(
        "{} of {} get a cause and a remedy\n{missed:#?}",
        misses.len() - missed.len(),
        misses.len()
    );
    assert!(missed.len() * 10 <= misses.len().max(30), "{missed:#?}");
}
