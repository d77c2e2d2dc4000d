//! The general families, solved again from the definitions of a majority and of linearizability.

use super::{Examiner, answer, examine, numbers};
use quorarium_core::session::Session;
use quorarium_core::tools::practice::problem::{Figure, Operation, Problem, Subquestion};
use quorarium_engine::protocol::command::{Operation as Command, Reply};

examine!(
    partition,
    Examiner {
        family: "partition",
        solve: solve_partition,
        is_shown: shows_progress,
        digest: 0xa01b_7818_f678_8f83
    },
    40
);

fn solve_partition(problem: &Problem) -> Vec<String> {
    let Figure::Network { sides } = &problem.figure else { panic!("{problem:#?}") };
    let solve = |part: &Subquestion| {
        let (mut voters, mut votes) = (0, vec![0; sides.len()]);
        let nodes = sides
            .iter()
            .enumerate()
            .flat_map(|(at, it)| it.nodes.iter().map(move |node| (at, node)));
        for (mut side, node) in nodes {
            let (mut is_voter, mut is_up) = (node.note != "learner", !node.crashed);
            match part.label.strip_prefix(&format!("If {} ", node.name)) {
                None => {}
                Some("crashes") => is_up = false,
                Some("had not crashed") => is_up = true,
                Some(change) if change.contains("promoted") => is_voter = true,
                Some(change) if change.contains("removed") => is_voter = false,
                Some(change) => side = numbers(change)[0] as usize - 1,
            }
            voters += usize::from(is_voter);
            votes[side] += usize::from(is_voter && is_up);
        }
        let winner = votes.iter().position(|votes| votes * 2 > voters);
        winner.map_or("No side".to_string(), |side| sides[side].label.clone())
    };
    problem.parts.iter().map(solve).collect()
}

/// Side n tries to write x = n.
fn shows_progress(_: &Problem, part: &Subquestion, session: &Session) -> bool {
    let committed = session.world().global("committed").unwrap().to_string();
    let writes = committed.split("x=").skip(1).map(|rest| numbers(rest)[0]);
    writes.eq(numbers(answer(part)))
}

examine!(
    linearizability,
    Examiner {
        family: "linearizability",
        solve: solve_history,
        is_shown: shows_history,
        digest: 0x8ea9_b823_1335_ee91
    },
    40
);

/// The operations, each with the value that it writes or returns in this part.
fn history<'p>(problem: &'p Problem, part: &Subquestion) -> Vec<(&'p Operation, u64)> {
    let Figure::History { operations } = &problem.figure else { panic!("{problem:#?}") };
    let value =
        |it: &Operation| numbers(if it.label.ends_with('?') { &part.label } else { &it.label })[0];
    operations.iter().map(|it| (it, value(it))).collect()
}

/// True if this order is a legal sequential history that preserves the order of operations that do not overlap.
fn is_linearization(order: &[(&Operation, u64)]) -> bool {
    order.iter().enumerate().all(|(at, (operation, value))| {
        let is_write = |it: &Operation| it.label.contains("write");
        let latest = order[..=at].iter().rfind(|(it, _)| is_write(it)).map_or(0, |(_, it)| *it);
        latest == *value && order[at..].iter().all(|(later, _)| later.end > Some(operation.start))
    })
}

/// Tries every permutation that keeps the first `fixed` operations in place.
fn has_linearization(order: &mut [(&Operation, u64)], fixed: usize) -> bool {
    if fixed == order.len() {
        return is_linearization(order);
    }
    (fixed..order.len()).any(|next| {
        order.swap(fixed, next);
        let found = has_linearization(order, fixed + 1);
        order.swap(fixed, next);
        found
    })
}

fn solve_history(problem: &Problem) -> Vec<String> {
    let solve = |part| if has_linearization(&mut history(problem, part), 0) { "Yes" } else { "No" };
    problem.parts.iter().map(solve).map(String::from).collect()
}

/// True if the clients' real calls are those of the figure, with the same results and the same overlaps.
fn shows_history(problem: &Problem, part: &Subquestion, session: &Session) -> bool {
    // The first call only writes the initial value.
    let (shown, calls) = (history(problem, part), &session.calls()[1..]);
    let pairs = || shown.iter().zip(calls);
    shown.len() == calls.len()
        && pairs().all(|((operation, value), call)| {
            let (end, reply) = call.answered.clone().unwrap();
            let result = match (&call.operation, reply) {
                (Command::Put { value, .. }, _) => format!("write x = {value}"),
                (_, Reply::Value(Some(value))) => format!("read x = {value}"),
                _ => return false,
            };
            operation.label.replace('?', &value.to_string()).ends_with(&result)
                && call.client.to_string() == operation.client
                && pairs().all(|((other, _), it)| {
                    (operation.end < Some(other.start)) == (end < it.invoked)
                })
        })
}

#[test]
fn four_problems_fit_on_one_sheet_of_paper() {
    // Without a seed, each run has other problems, and four of the tallest need a third page.
    let arguments =
        ["practice", "--seed=1", "--count=4", "--students=12", "--only=sheets", "--format=html"];
    let (_, printed, _) = crate::support::program::quorarium(&arguments);

    let students = Vec::from_iter(printed.split("<article>").skip(1));
    assert_eq!(students.len(), 12);
    for student in students {
        assert_eq!(student.matches("class=\"leaf\"").count(), 2, "{student}");
    }
}
