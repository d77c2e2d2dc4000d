//! Compares the check on given Raft logs with an exhaustive search of a small model, written from the paper.
//!
//! The steps of any run can be reordered so that one term ends before the next begins. In each term, the model may elect a
//! leader, which appends some entries and sends each other server some prefix of its log.

use quorarium_core::session::Session;
use quorarium_core::tools::can_this_happen::start::Start;
use std::collections::BTreeSet;

/// The terms of a log's entries.
type Log = Vec<u8>;

/// The logs of all servers. The first one is kept in place, and the others are sorted.
type Logs = Vec<Log>;

fn sorted(mut logs: Logs, from: usize) -> Logs {
    logs[from..].sort();
    logs
}

/// The states that a term with a leader can end in, with the leader's log first.
fn lead(before: &BTreeSet<Logs>, term: u8, longest: usize) -> BTreeSet<Logs> {
    let end = |log: &Log| (log.last().copied(), log.len());
    let mut states = BTreeSet::new();
    for (logs, leader) in before.iter().flat_map(|logs| (0..logs.len()).map(move |at| (logs, at))) {
        let votes = logs.iter().filter(|log| end(log) <= end(&logs[leader])).count();
        for length in (logs[leader].len()..=longest).filter(|_| 2 * votes > logs.len()) {
            let mut logs = logs.clone();
            logs.swap(0, leader);
            logs[0].resize(length, term);
            states.insert(sorted(logs, 1));
        }
    }
    let mut open: Vec<Logs> = states.iter().cloned().collect();
    while let Some(logs) = open.pop() {
        for (follower, length) in
            (1..logs.len()).flat_map(|at| (1..=logs[0].len()).map(move |it| (at, it)))
        {
            // A follower that already has all of these entries changes nothing.
            if !logs[follower].starts_with(&logs[0][..length]) {
                let mut next = logs.clone();
                next[follower] = logs[0][..length].to_vec();
                let next = sorted(next, 1);
                open.extend(states.insert(next.clone()).then_some(next));
            }
        }
    }
    states
}

/// All sorted lists of this many items.
fn choices<T: Clone>(items: &[T], size: usize) -> Vec<Vec<T>> {
    let with_first = |at: usize| {
        choices(&items[at..], size - 1)
            .into_iter()
            .map(move |rest| [&items[at..=at], &rest].concat())
    };
    if size == 0 { vec![Vec::new()] } else { (0..items.len()).flat_map(with_first).collect() }
}

fn open_if_accepted(logs: &Logs, term: u8, has_leader: bool) -> Option<Session> {
    let mut text = format!("cluster raft {}\n", logs.len());
    for (name, log) in ('A'..).zip(logs) {
        let role = if has_leader && name == 'A' { "leader" } else { "follower" };
        text += &format!("given {name} currentTerm={term} role={role} log={log:?}\n");
    }
    super::open_if_possible(&text)
}

/// The impossible states that are accepted, without and with a leader. Fails if a possible state is rejected,
/// or unless exactly the possible states get their elections.
fn missed(servers: usize, terms: u8, longest: usize) -> [Vec<Logs>; 2] {
    let (mut possible, mut led) = (BTreeSet::from([vec![Log::new(); servers]]), BTreeSet::new());
    for term in 1..=terms {
        // An entry that is overwritten later can help to win an election, so the model's logs may be longer.
        led = lead(&possible, term, longest + 1);
        possible.extend(led.iter().map(|logs| sorted(logs.clone(), 0)));
    }
    let all_terms: Log = (1..=terms).collect();
    let mut logs: Logs = (0..=longest).flat_map(|length| choices(&all_terms, length)).collect();
    logs.sort();
    let plain = choices(&logs, servers);
    let followers = choices(&logs, servers - 1);
    let with_leader = |rest| logs.iter().map(move |log| [std::slice::from_ref(log), rest].concat());
    let with_leader = followers.iter().map(Vec::as_slice).flat_map(with_leader).collect();
    [(plain, possible, false), (with_leader, led, true)].map(|(mut all, possible, has_leader)| {
        all.retain(|logs| {
            let session = open_if_accepted(logs, terms, has_leader);
            let is_accepted = session.is_some();
            if let Some(start) = session.as_ref().and_then(Start::of) {
                let needs_leader = has_leader || logs.iter().any(|log| !log.is_empty());
                assert_eq!(
                    !start.elections.is_empty(),
                    needs_leader && possible.contains(logs),
                    "{logs:?} {has_leader}"
                );
            }
            assert!(is_accepted || !possible.contains(logs), "{logs:?} is possible");
            is_accepted && !possible.contains(logs)
        });
        all
    })
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_logs_of_three_servers_are_accepted_exactly_if_they_are_possible() {
    assert_eq!(missed(3, 4, 2), [Vec::<Logs>::new(), Vec::new()]);
}

/// The check does not notice when two different logs can only have been replicated in the same term.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_possible_logs_of_five_servers_are_rejected() {
    let [plain, with_leader] = missed(5, 4, 1);
    assert!(plain.len() <= 2 && with_leader.is_empty(), "{plain:?} {with_leader:?}");
}
