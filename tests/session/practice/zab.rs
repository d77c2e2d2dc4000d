//! The ZAB families, solved again from the behavior of ZooKeeper's `FastLeaderElection` and `LearnerHandler`.

use super::{Examiner, answer, examine, numbers};
use quorarium_core::session::Session;
use quorarium_core::tools::practice::problem::{Figure, LogRow, Problem, Subquestion};

fn rows(problem: &Problem) -> &[LogRow] {
    let Figure::Logs { rows, .. } = &problem.figure else { panic!("{problem:#?}") };
    rows
}

/// The zxids in a text, as 64-bit numbers with the epoch in the high half.
fn zxids(text: &str) -> Vec<u64> {
    numbers(text).chunks(2).map(|pair| pair[0] << 32 | pair[1]).collect()
}

fn history(row: &LogRow) -> Vec<u64> {
    row.cells.iter().flatten().flat_map(|cell| zxids(&cell.text)).collect()
}

fn last_zxid(row: &LogRow) -> u64 {
    *history(row).last().unwrap()
}

fn variable(session: &Session, node: &str, name: &str) -> String {
    let world = session.world();
    world.variable(world.cluster().node(node).unwrap(), name).unwrap().to_string()
}

examine!(
    election,
    Examiner {
        family: "zab-election",
        solve: solve_election,
        is_shown: shows_leader,
        digest: 0x4866_a6ee_cf6d_2083
    },
    20
);

fn solve_election(problem: &Problem) -> Vec<String> {
    let solve = |part: &Subquestion| {
        let running: Vec<_> =
            rows(problem).iter().filter(|it| part.label.contains(&it.label)).collect();
        let vote = |row: &&&LogRow| (numbers(&row.note), last_zxid(row), numbers(&row.label));
        match running.len() > rows(problem).len() / 2 {
            true => running.iter().max_by_key(vote).unwrap().label.clone(),
            false => "No leader".to_string(),
        }
    };
    problem.parts.iter().map(solve).collect()
}

/// The run ends with the winner's election, while every history is still as the figure shows it.
fn shows_leader(problem: &Problem, part: &Subquestion, session: &Session) -> bool {
    rows(problem).iter().all(|row @ LogRow { label, .. }| {
        let roles: &[&str] = match answer(part) {
            _ if !part.label.contains(label) => &["none"],
            "No leader" => &["looking"],
            winner if winner == label => &["leading"],
            _ => &["looking", "following"],
        };
        roles.contains(&&*variable(session, label, "role"))
            && zxids(&variable(session, label, "history")) == history(row)
    })
}

examine!(
    sync,
    Examiner {
        family: "zab-sync",
        solve: solve_sync,
        is_shown: shows_sync,
        digest: 0x09cf_d15b_acb5_788f
    },
    20
);

fn leader(problem: &Problem) -> &LogRow {
    rows(problem).iter().find(|row| row.note == "leader").unwrap()
}

fn solve_sync(problem: &Problem) -> Vec<String> {
    let (_, cached) = problem.assumptions.split_once("holds only ").unwrap();
    let committed_log = zxids(cached.split_once(", and it").unwrap().0);
    assert!(history(leader(problem)).ends_with(&committed_log));
    let solve = |part: &Subquestion| {
        let peer = last_zxid(&rows(problem)[part.row.unwrap()]);
        match committed_log.iter().find(|zxid| **zxid >= peer) {
            None => "TRUNC",
            Some(found) if *found == peer => "DIFF",
            Some(next) if peer > committed_log[0] && next >> 32 == peer >> 32 => "TRUNC",
            Some(_) => "SNAP",
        }
    };
    problem.parts.iter().map(solve).map(String::from).collect()
}

/// The run ends with the answer as the only method in flight, and with the follower's history as the figure shows it.
fn shows_sync(problem: &Problem, part: &Subquestion, session: &Session) -> bool {
    let world = session.world();
    let methods =
        world.in_flight().iter().filter(|it| part.choices.contains(&it.body.kind().into()));
    let methods: Vec<_> =
        methods.map(|it| (it.body.kind(), world.endpoint_name(it.to).to_string())).collect();

    let row = &rows(problem)[part.row.unwrap()];
    methods == [(answer(part), part.label.clone())]
        && zxids(&variable(session, &part.label, "history")) == history(row)
}
