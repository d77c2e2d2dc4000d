//! Recovery in two-phase commit, solved again from the rules in chapter 7 of Bernstein, Hadzilacos and Goodman.

use super::{Examiner, answer, examine, numbers};
use quorarium_core::session::Session;
use quorarium_core::tools::practice::find_family;
use quorarium_core::tools::practice::problem::{Figure, Problem, Subquestion};
use quorarium_core::tools::practice::worksheet::topics;
use std::collections::BTreeSet;

examine!(
    recovery,
    Examiner { family: "commit-recovery", solve, is_shown, digest: 0x543d_653f_8cae_8cba },
    30
);

/// The records of C1, P1, P2 and P3 in the run that a part is about, and the participants that the part names.
fn case<'p>(problem: &'p Problem, part: &Subquestion) -> (&'p [String], Vec<usize>) {
    let Figure::Table { rows, .. } = &problem.figure else { panic!("{problem:#?}") };
    let row = rows.iter().find(|row| part.label.starts_with(&row[0])).unwrap();
    let named = part.label.split(" P").skip(1).map(|rest| numbers(rest)[0] as usize);
    (&row[1..], named.collect())
}

fn solve(problem: &Problem) -> Vec<String> {
    let solve = |part: &Subquestion| {
        let (disks, named) = case(problem, part);
        let last = |node: usize| disks[node].rsplit(", ").next().unwrap();
        let answer = if part.label.contains("C1 crashes and restarts") {
            match last(0) {
                "start" => "Decide to abort",
                "commit" => "Resend Commit",
                "abort" => "Resend Abort",
                _ => "Do nothing",
            }
        } else if part.label.contains("restarts") {
            match last(named[0]) {
                "commit" => "Commit its part",
                "prepare" => "Only ask and wait",
                _ => "Abort its part",
            }
        } else if part.label.contains("Without cooperative") {
            return (1..=3).filter(|node| last(*node) == "prepare").count().to_string();
        } else {
            let down = named.split_last().unwrap().1;
            let mut up = (1..=3).filter(|node| !down.contains(node)).map(last);
            match up.find(|record| *record != "prepare") {
                Some("commit") => "It commits",
                Some(_) => "It aborts",
                None => "It is blocked",
            }
        };
        answer.to_string()
    };
    problem.parts.iter().map(solve).collect()
}

fn is_shown(problem: &Problem, part: &Subquestion, session: &Session) -> bool {
    let (world, (disks, named)) = (session.world(), case(problem, part));
    let nodes: Vec<_> = world.cluster().nodes().collect();
    let value = |node: usize, name| world.variable(nodes[node], name).unwrap().to_string();
    let has_its_records = |node: usize| {
        let shown = disks[node].replace(',', "").replace("none", "");
        value(node, "records").starts_with(&format!("[{shown}"))
    };
    let sent = |kind| world.in_flight().iter().filter(|it| it.body.kind() == kind).count();
    let me = named.last().copied().unwrap_or_default();
    let is_right = match answer(part) {
        "Decide to abort" | "Resend Abort" => sent("Abort") == 3,
        "Resend Commit" => sent("Commit") == 3,
        "Do nothing" => world.in_flight().is_empty(),
        "Commit its part" | "It commits" => value(me, "status") == "committed",
        "Abort its part" | "It aborts" => value(me, "status") == "aborted",
        "Only ask and wait" => value(me, "locked") == "true" && sent("DecisionRequest") == 1,
        "It is blocked" => value(me, "blocked") == "true",
        count => (1..=3).filter(|it| value(*it, "locked") == "true").count().to_string() == count,
    };
    is_right && (0..=3).all(has_its_records)
}

#[test]
fn a_restart_is_asked_about_with_every_combination_of_records() {
    let family = find_family("commit-recovery").unwrap();
    let (mut coordinator, mut participant) = (BTreeSet::new(), BTreeSet::new());
    for seed in 1..=200 {
        let problem = family.problem(seed).unwrap();
        coordinator.insert(case(&problem, &problem.parts[0]).0[0].clone());
        let (disks, named) = case(&problem, &problem.parts[1]);
        participant.insert(disks[named[0]].clone());
        if (coordinator.len(), participant.len()) == (8, 5) {
            break;
        }
    }
    assert_eq!(
        Vec::from_iter(coordinator).join(" | "),
        "abort | abort, end | none | start | start, abort | start, abort, end | start, commit | start, commit, end"
    );
    assert_eq!(
        Vec::from_iter(participant).join(" | "),
        "abort | none | prepare | prepare, abort | prepare, commit"
    );
}

/// A teacher reprints the key to a sheet from its seed, which works only with the same topics.
#[test]
fn the_released_groups_and_the_default_keep_their_topics() {
    let count = |ids: &[&str]| topics(ids).unwrap().len();
    assert_eq!((count(&[]), count(&["foundations", "paxos", "raft", "zab"])), (12, 12));
}
