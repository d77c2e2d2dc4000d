//! The checker against our own Raft: it accuses no correct run, and catches the runs with a rule off.

use super::simulated::Writer;
use super::{read, report};
use crate::support::files::files_below;
use crate::support::noise::Noise;
use crate::support::{generated, sweep};
use quorarium_core::catalog;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::{self, SwarmOptions};
use quorarium_engine::sim::world::World;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;

/// A random run with fixed members and majority quorums, as in the lab.
fn random_trace(seed: u32, rule_off: &str) -> String {
    let raft = catalog::loaded().find(|it| it.profile().name == "raft").unwrap();
    let rule_off = raft.profile().rules.iter().copied().find(|it| it.is_named(rule_off));
    let (mut setup, turns) = swarm::turns(
        raft,
        seed,
        &SwarmOptions { events: 1_000, rule_off, ..SwarmOptions::default() },
    );
    setup.options.retain(|(name, _)| !["election-quorum", "commit-quorum"].contains(&&**name));
    for (bit, option) in ["pipeline", "pre-vote"].into_iter().enumerate() {
        if seed >> bit & 1 == 1 {
            setup.options.push((option.into(), "on".into()));
        }
    }

    let mut world = World::new(&setup).unwrap();
    let mut writer = Writer::new(&world);
    for turn in turns {
        let event = match turn {
            Some(Action::Admin { .. }) => None,
            Some(action) => world.perform(&action, false).ok().flatten(),
            None => world.advance(false),
        };
        event.iter().for_each(|it| writer.step(&world, it));
    }
    writer.text
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_run_of_the_correct_raft_is_accused() {
    let features = ["\"crash\"", "InstallSnapshot", "\"PreVote\":true", "noop", "\"skipped\":[]"];
    let runs = sweep::each(400, |seed| {
        let text = random_trace(seed, "");
        let report = read(&text).check().json();
        assert!(report["finding"].is_null(), "{:#}", report["finding"]);
        features.map(|it| text.contains(it) || report.to_string().contains(it))
    });
    for (index, feature) in features.iter().enumerate() {
        let count = runs.iter().filter(|it| it[index]).count();
        println!("{count} of {} runs have {feature}", runs.len());
        assert!(count > 0, "no run has {feature}");
    }
}

/// The trace of a scenario's whole run. Like one whose last line is cut off, it has no result.
fn trace_of(scenario: &str) -> String {
    let session = open_scenario(scenario).unwrap().session;
    let mut writer = Writer::new(session.world());
    session.history().visit(1, session.last_step(), &mut |world, event| {
        event.iter().for_each(|event| writer.step(world, event))
    });
    writer.text
}

/// Twelve seconds of writes with losses, crashes, cuts and snapshots, as in the lab's tests. The last fault stays.
fn long_trace(seed: u32) -> String {
    let mut noise = Noise::new(seed.into());
    let mut text = format!("cluster raft 5\nseed {seed}\nset snapshot-after 5\nset loss 10%\n");
    let mut repair = String::new();
    for round in 0..6 {
        let node = noise.of(&["A", "B", "C", "D", "E"]);
        let (fault, undo) = match noise.below(2) {
            0 => ("crash", format!("restart {node}")),
            _ => ("isolate", "heal".to_string()),
        };
        text += &format!("{repair}\n{fault} {node}\nrun 1s\n");
        text.extend((1..=4).map(|client| format!("request x={round} as c{client}\nrun 250ms\n")));
        repair = undo;
    }
    trace_of(&text)
}

/// True if some server applies a command in the last second of a trace.
fn makes_progress(text: &str) -> bool {
    let time = |line: &str| line.parse::<Value>().unwrap()["us"].as_u64();
    let applied = text.lines().rfind(|line| line.contains("\"apply\"")).and_then(time);
    applied.map(|us| us + 1_000_000) >= text.lines().next_back().and_then(time)
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn at_most_one_in_twenty_correct_runs_that_make_progress_is_called_stalled() {
    let stalls = sweep::each_usable(100, |seed| {
        let text = if seed % 2 == 0 { long_trace(seed) } else { random_trace(seed, "") };
        let report = read(&text).check().json();
        assert!(report["finding"].is_null(), "{:#}", report["finding"]);
        makes_progress(&text).then(|| report["observations"][0]["says"].as_str().map(String::from))
    });

    let explained = Vec::from_iter(stalls.iter().flatten());
    println!("{} of {} runs get an explanation: {explained:#?}", explained.len(), stalls.len());
    assert!(20 * explained.len() <= stalls.len());
}

fn applies_different_commands(text: &str) -> bool {
    let mut commands = BTreeMap::new();
    let mut applies =
        text.lines().filter(|it| it.contains("\"apply\"")).map(|it| it.parse::<Value>().unwrap());
    applies.any(|it| {
        *commands.entry(it["index"].as_u64()).or_insert(it["command"].clone()) != it["command"]
    })
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_run_that_applies_different_commands_is_caught() {
    let rules = [
        "raft.no_prev_check",
        "raft.no_uptodate_check",
        "raft.accept_stale_term_append",
        "raft.vote_twice",
    ];
    sweep::each_usable(5, |seed| {
        let text = random_trace(seed, rules[seed as usize % rules.len()]);
        applies_different_commands(&text).then(|| assert!(report(&text)["finding"].is_object()))
    });
}

#[test]
fn the_counterexamples_are_caught_as_listed() {
    let mut table = String::new();
    for path in files_below("tests/data/scenarios/mutants/raft", "scenario") {
        let text = fs::read_to_string(&path).unwrap();
        let has =
            |words: &[&str]| text.lines().any(|line| words.iter().any(|it| line.starts_with(it)));
        let outcome = if has(&["add ", "remove ", "reconfigure ", "given "]) {
            "no trace, because it changes members or starts from a given state".to_string()
        } else {
            // A counterexample ends at its violation, which the next messages reveal.
            let trace =
                trace_of(&format!("{text}\nnetwork auto\ntimers auto\nrequest z=9 as c9\nrun 1s"));
            let report = report(&trace);
            assert!(report["finding"].is_object() || !applies_different_commands(&trace));
            report["finding"]["rule"].as_str().unwrap_or("not caught").to_string()
        };
        table += &format!("{}: {outcome}\n", path.file_stem().unwrap().display());
    }
    generated::check("tests/data/traced-counterexamples.txt", &table);
}
