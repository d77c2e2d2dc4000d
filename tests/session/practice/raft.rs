//! Raft's families, solved from Figure 2 of the paper.

use super::{Examiner, answer, examine, numbers};
use quorarium_core::session::Session;
use quorarium_core::tools::practice::problem::{Figure, LogRow, Problem, Subquestion};
use std::collections::BTreeSet;

fn rows(problem: &Problem) -> &[LogRow] {
    let Figure::Logs { rows, .. } = &problem.figure else { panic!("the figure shows logs") };
    rows
}

/// The terms that a row shows, with 0 for a hole.
fn terms(row: &LogRow) -> Vec<u64> {
    row.cells.iter().map(|cell| cell.as_ref().map_or(0, |it| it.text.parse().unwrap())).collect()
}

fn yes_or_no(is_yes: bool) -> String {
    if is_yes { "Yes" } else { "No" }.to_string()
}

fn value(session: &Session, node: &str, variable: &str) -> String {
    let node = session.facts().names().iter().position(|name| name == node).unwrap();
    session.facts().variable(node, variable).unwrap().to_string()
}

/// The terms of a node's log.
fn log_of(session: &Session, node: &str) -> Vec<u64> {
    value(session, node, "log").split(' ').filter_map(|it| numbers(it).first().copied()).collect()
}

/// §5.4.1: the log with the later last term is more up to date, and if those are equal, the longer log is.
fn would_vote(voter: &[u64], candidate: &[u64]) -> bool {
    (candidate.last(), candidate.len()) >= (voter.last(), voter.len())
}

examine!(
    election,
    Examiner {
        family: "raft-election",
        solve: |problem| {
            let up = || rows(problem).iter().filter(|row| row.note != "crashed");
            let wins = |part: &Subquestion| {
                let candidate = terms(up().find(|row| row.label == part.label).unwrap());
                let votes = up().filter(|voter| would_vote(&terms(voter), &candidate)).count();
                yes_or_no(2 * votes > rows(problem).len())
            };
            problem.parts.iter().map(wins).collect()
        },
        is_shown: |_, part, session| {
            yes_or_no(value(session, &part.label, "role") == "leader") == answer(part)
        },
        digest: 0xe0a2_ff7c_e8d6_bafc,
    }
);

/// Figure 2, leaders: the highest N such that a majority has matchIndex >= N and log[N].term = currentTerm.
fn commit_index(leader: &[u64], matches: &[usize], term: u64, known: usize) -> usize {
    let commits = |n: &usize| {
        2 * matches.iter().filter(|it| *it >= n).count() > matches.len() && leader[n - 1] == term
    };
    (known + 1..=leader.len()).rfind(commits).unwrap_or(known)
}

fn solve_commit(problem: &Problem) -> Vec<String> {
    let [1, term, known, ..] = numbers(&problem.assumptions)[..] else { panic!("S1 leads") };
    let leader = terms(&rows(problem)[0]);
    let shared = |row| terms(row).iter().zip(&leader).take_while(|(a, b)| a == b).count();
    let mut matches: Vec<usize> = rows(problem).iter().map(shared).collect();
    let now = commit_index(&leader, &matches, term, known as usize);
    let [1, index, follower] = numbers(&problem.parts[1].label)[..] else { panic!("S1 sends") };
    matches[follower as usize - 1] = index as usize;
    vec![now.to_string(), yes_or_no(commit_index(&leader, &matches, term, now) > now)]
}

examine!(
    commit,
    Examiner {
        family: "raft-commit",
        solve: solve_commit,
        is_shown: |problem, part, session| {
            let (shown, now) = (value(session, "S1", "commitIndex"), answer(&problem.parts[0]));
            let is_unchanged = |row: &LogRow| log_of(session, &row.label) == terms(row);
            match part == &problem.parts[0] {
                true => shown == now && rows(problem).iter().all(is_unchanged),
                false => yes_or_no(shown != now) == answer(part),
            }
        },
        digest: 0xd7cd_5ba1_799c_8d24,
    }
);

/// Every log that can become a leader's, after any sequence of elections in which each leader replicates any prefixes of
/// its log to any followers.
fn future_leaders(logs: Vec<Vec<u64>>) -> BTreeSet<Vec<u64>> {
    let (mut leaders, mut seen) = (BTreeSet::new(), BTreeSet::new());
    let mut pending = vec![(logs, Vec::new())];
    while let Some((mut logs, leader)) = pending.pop() {
        logs.sort();
        if !seen.insert((logs.clone(), leader.clone())) {
            continue;
        }
        for (server, log) in logs.iter().enumerate() {
            if 2 * logs.iter().filter(|voter| would_vote(voter, log)).count() > logs.len() {
                leaders.insert(log.clone());
                pending.push((logs.clone(), log.clone()));
            }
            // A follower can be brought up to date one entry at a time, so single steps reach every prefix.
            if let Some(last) = (1..=leader.len()).find(|last| !log.starts_with(&leader[..*last])) {
                let mut next = logs.clone();
                next[server] = leader[..last].to_vec();
                pending.push((next, leader.clone()));
            }
        }
    }
    leaders
}

fn has_entry(log: &[u64], part: &Subquestion) -> bool {
    let [index, term] = numbers(&part.label)[..] else { panic!("the label names an entry") };
    log.get(index as usize - 1) == Some(&term)
}

examine!(
    overwrite,
    Examiner {
        family: "raft-overwrite",
        solve: |problem| {
            let leaders = future_leaders(rows(problem).iter().map(terms).collect());
            let is_lost = |part| yes_or_no(leaders.iter().any(|log| !has_entry(log, part)));
            problem.parts.iter().map(is_lost).collect()
        },
        is_shown: |problem, part, session| {
            let is_kept =
                rows(problem).iter().any(|it| has_entry(&log_of(session, &it.label), part));
            yes_or_no(!is_kept) == answer(part) && session.world().leader().is_none() == is_kept
        },
        digest: 0x6605_c7a5_8325_f535,
    }
);

/// Figure 2, AppendEntries, receiver implementation.
fn solve_append(problem: &Problem) -> Vec<String> {
    let [2, current, mut commit] = numbers(&problem.assumptions)[..] else { panic!("S2 follows") };
    let fields = &problem.message.as_ref().unwrap().fields;
    let field = |name: &str| numbers(&fields.iter().find(|it| it.0 == name).unwrap().1);
    let (mut log, prev, entries) =
        (terms(&rows(problem)[0]), field("prevLogIndex")[0], field("entries"));
    let mut reply = "Rejects it";
    if field("term")[0] >= current && log.get(prev as usize - 1) == field("prevLogTerm").first() {
        reply = "Accepts it and deletes nothing";
        for (at, term) in (prev as usize..).zip(&entries) {
            if log.get(at).is_some_and(|own| own != term) {
                reply = "Accepts it and deletes entries";
                log.truncate(at);
            }
            if log.len() == at {
                log.push(*term);
            }
        }
        if field("leaderCommit")[0] > commit {
            commit = field("leaderCommit")[0].min(prev + entries.len() as u64);
        }
    }
    vec![reply.to_string(), format!("{log:?}").replace(',', ""), commit.to_string()]
}

examine!(
    append,
    Examiner {
        family: "raft-append",
        solve: solve_append,
        is_shown: |problem, _, session| {
            let reply = session.scene().messages.remove(0).fields;
            let success = reply.iter().find(|it| it.0 == "success").unwrap().1.to_string();
            success == answer(&problem.parts[0]).starts_with("Accepts").to_string()
                && log_of(session, "S2") == numbers(answer(&problem.parts[1]))
                && value(session, "S2", "commitIndex") == answer(&problem.parts[2])
        },
        digest: 0xea13_6076_8fcc_ffad,
    }
);

#[test]
fn append_problems_cover_every_case_and_usually_change_the_follower() {
    let family = quorarium_core::tools::practice::find_family("raft-append").unwrap();
    let parts: Vec<Subquestion> =
        (1..=200).flat_map(|seed| family.problem(seed).unwrap().parts).collect();
    for unchanged in ["The log stays", "commitIndex stays"] {
        let count = parts.iter().filter(|part| part.verdict.starts_with(unchanged)).count();
        assert!((40..100).contains(&count), "\"{unchanged}\" is right in {count} of 200 problems");
    }
    let texts: String = parts.into_iter().map(|part| part.explanation).collect();
    for case in [
        "stale leader",
        "no entry at prevLogIndex",
        "but prevLogTerm is",
        "deletes that entry",
        "A heartbeat",
        "also keeps what follows",
        "a second time",
        "appends the new entries, starting",
        "only the rest",
        "never decreases",
    ] {
        assert!(texts.contains(case), "no explanation says \"{case}\"");
    }
}

/// §5.3: each term has one leader, which only appends, so each log up to its last entry of a term is a prefix of that
/// leader's log. Two such prefixes must therefore be prefixes of one another.
fn can_coexist(leader: &[u64], term: u64, log: &[u64]) -> bool {
    let through =
        |log: &[u64], term| Some(log[..=log.iter().rposition(|it| *it == term)?].to_vec());
    let agree = |term| match (through(leader, term), through(log, term)) {
        (Some(one), Some(other)) => one.starts_with(&other) || other.starts_with(&one),
        _ => true,
    };
    log.is_sorted() && log.iter().all(|it| (1..term).contains(it)) && (1..term).all(agree)
}

examine!(
    possible_logs,
    Examiner {
        family: "raft-possible-logs",
        solve: |problem| {
            let (leader, term) = (terms(&rows(problem)[0]), numbers(&problem.assumptions)[0]);
            let log = |part: &Subquestion| {
                terms(rows(problem).iter().find(|it| it.label == part.label).unwrap())
            };
            problem.parts.iter().map(|it| yes_or_no(can_coexist(&leader, term, &log(it)))).collect()
        },
        is_shown: |problem, part, session| {
            let is_reached = log_of(session, "F") == terms(&rows(problem)[part.row.unwrap()])
                && log_of(session, "L") == terms(&rows(problem)[0])
                && value(session, "L", "role") == "leader"
                && numbers(&value(session, "L", "currentTerm"))[0]
                    == numbers(&problem.assumptions)[0];
            yes_or_no(is_reached) == answer(part) && !part.show.contains("rule off")
        },
        digest: 0x8831_3404_3390_90bb,
    }
);
