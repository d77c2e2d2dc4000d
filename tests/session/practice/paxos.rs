//! The Paxos families, solved again from "Paxos Made Simple" (PMS), §2.2.

use super::{Examiner, answer, examine, numbers};
use quorarium_core::session::Session;
use quorarium_core::tools::practice::problem::{Figure, Problem, Subquestion};
use std::collections::BTreeSet;

/// A round and a proposer.
type Number = (u64, u64);

fn number(text: &str) -> Option<Number> {
    let numbers = numbers(text);
    Some((*numbers.first()?, *numbers.get(1)?))
}

/// The text between two markers.
fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

fn table(problem: &Problem) -> (&[String], &[Vec<String>]) {
    let Figure::Table { columns, rows } = &problem.figure else { panic!("{problem:#?}") };
    (columns, rows)
}

fn variable(session: &Session, node: &str, name: &str) -> String {
    let world = session.world();
    world.variable(world.cluster().node(node).unwrap(), name).unwrap().to_string()
}

examine!(
    propose,
    Examiner {
        family: "paxos-propose",
        solve: solve_propose,
        is_shown: shows_proposal,
        digest: 0x37ab_fa3c_c55c_2961
    },
    20
);

fn solve_propose(problem: &Problem) -> Vec<String> {
    let (_, rows) = table(problem);
    let own = between(&problem.assumptions, "wants to propose ", ",").unwrap();
    let n = number(between(&problem.assumptions, "Prepare(", ")").unwrap());
    let solve = |part: &Subquestion| {
        let reached = rows.iter().filter(|row| part.label.contains(&row[0]));
        let responses: Vec<_> = reached.filter(|row| n > number(&row[1])).collect();
        let reports = responses.iter().filter_map(|row| Some((number(&row[2])?, row[3].as_str())));
        match responses.len() * 2 > rows.len() {
            true => reports.max().map_or(own, |(_, value)| value).to_string(),
            false => "No Accept yet".to_string(),
        }
    };
    problem.parts.iter().map(solve).collect()
}

fn shows_proposal(_: &Problem, part: &Subquestion, session: &Session) -> bool {
    match answer(part) {
        "No Accept yet" => variable(session, "P4", "phase") == "prepare",
        value => variable(session, "P4", "value") == value,
    }
}

examine!(
    chosen,
    Examiner {
        family: "paxos-chosen",
        solve: solve_chosen,
        is_shown: shows_choice,
        digest: 0x5dcf_4be0_9042_42a0
    },
    20
);

/// For each acceptor, the values that it has accepted, by proposal.
type Votes<'t> = Vec<Vec<Option<&'t str>>>;

fn chosen_values<'t>(votes: &Votes<'t>) -> BTreeSet<&'t str> {
    let by_majority = |proposal: usize| {
        let accepted: Vec<&str> = votes.iter().filter_map(|row| row[proposal]).collect();
        (accepted.len() * 2 > votes.len()).then(|| accepted[0])
    };
    (0..votes[0].len()).filter_map(by_majority).collect()
}

/// True if P2c allows the next proposal to have this value.
fn is_allowed(votes: &Votes, value: &str) -> bool {
    let sets = (0..1_u32 << votes.len()).filter(|set| set.count_ones() as usize * 2 > votes.len());
    sets.into_iter().any(|set| {
        let members = || votes.iter().enumerate().filter(|(at, _)| set >> at & 1 == 1);
        let highest = (0..votes[0].len()).rev().find_map(|n| members().find_map(|(_, row)| row[n]));
        highest.is_none_or(|highest| highest == value)
    })
}

fn asked_value(part: &Subquestion) -> &str {
    between(&part.label, "Value ", ",").unwrap()
}

fn solve_chosen(problem: &Problem) -> Vec<String> {
    let (columns, rows) = table(problem);
    assert!(columns[1..].iter().map(|it| number(it)).is_sorted_by(|one, next| one < next));
    let votes_until = |column: usize| -> Votes {
        let cells = rows.iter().map(|row| row[1..=column].iter().map(String::as_str));
        cells.map(|row| row.map(|cell| (cell != "–").then_some(cell)).collect()).collect()
    };
    for column in 2..columns.len() {
        let value = votes_until(column).iter().find_map(|row| row[column - 1]).unwrap();
        assert!(is_allowed(&votes_until(column - 1), value), "unreachable: {problem:#?}");
    }
    let solve = |part: &Subquestion| {
        let column = columns.iter().position(|it| part.label.ends_with(&format!(" {it}"))).unwrap();
        let (votes, value) = (votes_until(column), asked_value(part));
        match (chosen_values(&votes).contains(value), is_allowed(&votes, value)) {
            (true, _) => "Yes",
            (false, true) => "No, but it still could be",
            (false, false) => "No, and it never can be",
        }
    };
    problem.parts.iter().map(solve).map(String::from).collect()
}

fn shows_choice(_: &Problem, part: &Subquestion, session: &Session) -> bool {
    let is_chosen = session.world().global("chosen").unwrap().to_string() == asked_value(part);
    let took_new_proposal = variable(session, "P4", "n") != "none";
    [(true, false), (true, true), (false, true)][part.answer] == (is_chosen, took_new_proposal)
}

examine!(
    acceptor,
    Examiner {
        family: "paxos-acceptor",
        solve: solve_acceptor,
        is_shown: shows_reply,
        digest: 0x5957_2647_2207_235e
    },
    20
);

fn solve_acceptor(problem: &Problem) -> Vec<String> {
    let mut promised = number(between(&problem.assumptions, "has promised ", " ").unwrap());
    let mut accepted = between(&problem.assumptions, "has accepted (", ")");
    let mut replies = Vec::new();
    for row in table(problem).1 {
        let (message, n) = (&row[1], number(&row[1]));
        let is_prepare = message.starts_with("Prepare");
        assert!(!is_prepare || n != promised, "the reply to a repeated Prepare is a design choice");
        replies.push(if n < promised {
            "Nack".to_string()
        } else if is_prepare {
            let report = accepted.map_or("nothing".to_string(), |it| format!("({it})"));
            format!("Promise, reporting {report}")
        } else {
            accepted = between(message, "(", ")");
            "Accepted".to_string()
        });
        promised = promised.max(n);
    }
    replies
}

fn shows_reply(_: &Problem, part: &Subquestion, session: &Session) -> bool {
    let (world, (_, proposer)) = (session.world(), number(&part.label).unwrap());
    world.in_flight().last().is_some_and(|reply| {
        answer(part).starts_with(reply.body.kind())
            && world.endpoint_name(reply.from) == "A1"
            && world.endpoint_name(reply.to) == format!("P{proposer}")
    })
}
