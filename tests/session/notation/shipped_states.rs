//! No `given` state that we ship gets a warning, or leads to a violation with every rule on.

use super::random_runs::violation;
use crate::support::files::files_below;
use crate::support::scenarios::open;
use crate::support::sweep;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::Session;
use quorarium_core::tools::compare::Comparison;
use quorarium_core::tools::find_bug::reach::{Answer, Bounds, Query, Reach};
use quorarium_core::tools::practice::families;
use std::collections::BTreeSet;
use std::fs;

/// The lines that decide the state of each cluster that a scenario starts with `given` lines.
fn starts(scenario: &str) -> Vec<String> {
    let has = |word: &str| scenario.lines().any(|line| line.starts_with(word));
    if has("compare ") && scenario.contains(" given ") {
        let runs = Comparison::open(scenario).unwrap().runs;
        return runs.iter().flat_map(|run| starts(run.session.set_up())).collect();
    }
    if !has("given ") {
        return Vec::new();
    }

    // The examples in the reference leave out their cluster.
    let cluster = if has("cluster ") { "" } else { "cluster raft 3\n" };
    let mut text = format!("{cluster}{scenario}");

    // An exercise's state is tried on the built-in Raft, with one entry for a series such as 1*259.
    if has("cluster custom-raft") {
        let lines =
            scenario.lines().filter(|it| it.starts_with("cluster ") || it.starts_with("given "));
        text = lines.map(|line| line.replace("custom-", "").replace('*', ":n=") + "\n").collect();
    }

    let parsed = parse(&text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
    let session = Session::open(&parsed).unwrap_or_else(|error| panic!("{text}\n{error}"));

    // With an oracle, a random run would elect no leader.
    let matters = |line: &&str| {
        ["cluster ", "set ", "given "].iter().any(|word| line.starts_with(word))
            && *line != "set election oracle"
    };
    vec![session.set_up().lines().filter(matters).map(|line| format!("{line}\n")).collect()]
}

/// The fenced and the indented blocks of a Markdown text.
fn code_blocks(text: &str) -> Vec<String> {
    let fenced = text.split("\n```").skip(1).step_by(2);
    let fenced = fenced.filter_map(|block| Some(block.split_once('\n')?.1.to_string()));
    let indented = text.split("\n\n").filter_map(|block| block.strip_prefix("    "));
    fenced.chain(indented.map(|block| block.replace("\n    ", "\n"))).collect()
}

/// True if a search that is long enough for one election finds a violation.
fn search_finds_violation(session: &Session) -> bool {
    let usual = Bounds::usual(session.world());
    let steps = 1 + session.world().cluster().founders().len().clamp(4, 6) as u8;
    let query = Query {
        scenario: session.to_scenario(),
        fingerprint: session.fingerprint(),
        conditions: vec!["not safe".to_string()],
        bounds: Bounds { steps, timeouts: 1, heartbeats: 0, ..usual },
    };

    let mut reach = Reach::new(&query).unwrap();
    reach.limits.situations = 1_000;
    while reach.step().ending.is_none() {}
    match reach.report.answer(0) {
        Answer::No | Answer::NotFound => false,
        Answer::Yes(_) | Answer::AlreadyTrue => true,
        other => panic!("{other:?}\n{}", query.scenario),
    }
}

fn assert_possible(starts: &BTreeSet<String>, runs: u64) {
    let fault = |text: &String| {
        let session = open(text);
        let warning = session.impossible_start().map(|it| format!("# {it}\n{text}"));
        warning
            .or_else(|| violation(&session, runs))
            .or_else(|| search_finds_violation(&session).then(|| format!("# Not safe.\n{text}")))
    };

    let faults: Vec<String> = starts.iter().filter_map(fault).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_runs_and_the_search_both_notice_a_term_that_can_be_won_twice() {
    let given = "A log=[1:x=1]; B currentTerm=0; C currentTerm=0";
    let session = open(&super::scenario("raft 3", given));

    assert!(violation(&session, 10).is_some());
    assert!(search_finds_violation(&session));
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_state_in_a_file_is_possible() {
    let read = |folder, extension| {
        files_below(folder, extension).into_iter().map(|it| fs::read_to_string(it).unwrap())
    };
    let pages = ["content", "lessons", "docs"].into_iter().flat_map(|it| read(it, "md"));
    let scenarios = read("content", "scenario").chain(pages.flat_map(|it| code_blocks(&it)));

    let all: BTreeSet<String> = scenarios.flat_map(|it| starts(&it)).collect();
    println!("{} states", all.len());
    assert!(all.len() >= 30);
    assert_possible(&all, sweep::scaled(4).into());
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_state_of_a_practice_problem_is_possible() {
    let mut topics = 0;
    for family in families() {
        let seeds = (sweep::seed()..).take(sweep::scaled(3) as usize);
        let parts = seeds.flat_map(|seed| family.problem(seed).unwrap().parts);
        let all: BTreeSet<String> = parts.flat_map(|part| starts(&part.show)).collect();

        println!("{}: {} states", family.id, all.len());
        assert_possible(&all, 3);
        topics += usize::from(!all.is_empty());
    }
    assert!(topics >= 8, "only {topics} topics have a state");
}
