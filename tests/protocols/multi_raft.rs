//! Multi-Raft: its scenarios, its rules switched off, its refusals, and what its page says.

mod curves;
mod random;

use quorarium_core::picture::charts::multi_raft::{Moment, still};
use quorarium_core::scenario::diagnostic::ErrorKind;
use quorarium_core::scenario::evaluate::Facts;
use quorarium_core::scenario::parse::{parse, parse_statement};
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::lint::run_multi_raft;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::multi_raft::presets::PRESETS;
use quorarium_engine::multi_raft::rules::RULES;
use quorarium_engine::protocol::rule::Switch;
use quorarium_engine::protocol::time::Micros;
use std::fs;

fn run(text: &str) -> MultiRaftSession {
    let (outcome, warnings) = run_multi_raft(text, None, None);
    assert_eq!(warnings, [], "{text}");
    outcome.unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn does(session: &mut MultiRaftSession, line: &str) {
    session
        .perform(&parse_statement(line).unwrap())
        .unwrap_or_else(|error| panic!("{line}: {error}"));
}

#[test]
fn every_scenario_ends_as_it_says_and_every_rule_is_reached() {
    let (mut names, mut texts) = (String::new(), String::new());
    for file in fs::read_dir("tests/data/fleet/scenarios").unwrap().map(|it| it.unwrap().path()) {
        let text = fs::read_to_string(&file).unwrap();
        let scenario = parse(&text).unwrap();
        assert_eq!(parse(&scenario.to_string()), Ok(scenario));
        run(&text);
        names += &file.to_string_lossy();
        texts += &text.replace("not cited", "");
    }
    (1..=28).for_each(|number| assert!(names.contains(&format!("fl{number:02}")), "FL{number}"));
    RULES
        .iter()
        .for_each(|rule| assert!(texts.contains(&format!("cited {}", rule.id)), "{}", rule.id));
}

#[test]
fn each_rule_that_is_off_does_the_harm_that_it_names_and_no_harm_when_on() {
    for rule in RULES.iter().filter(|it| it.can_be_off()) {
        let text = fs::read_to_string(format!(
            "tests/data/fleet/mutants/{}.scenario",
            &rule.id["fleet.".len()..]
        ))
        .expect(rule.id);
        let session = run(&text);
        match rule.switch {
            Switch::Safety { breaks, .. } => {
                assert_eq!(session.multi_raft().holds(breaks), Ok(false), "{}", rule.id)
            }
            _ => assert_eq!(session.multi_raft().breaches(), [], "{}", rule.id),
        }
        let error =
            MultiRaftSession::run(&text.replace("rule off", "rule on"), None).err().expect(rule.id);
        assert!(
            error.kind == ErrorKind::Unmet && !error.message.contains("was violated. "),
            "{}: {error}",
            rule.id
        );
    }
}

#[test]
fn a_refusal_says_what_would_do_and_changes_nothing() {
    for (numbers, says) in [
        ("ranges=1000000", "write ranges=20000"),
        ("ranges=0", "write ranges=1"),
        ("stores=2", "write replicas=2"),
        ("stores=10", "write stores=9"),
        ("rnges=5", "\"ranges\""),
        ("5", "such as stores=6"),
    ] {
        let error =
            MultiRaftSession::run(&format!("cluster multi-raft {numbers}"), None).err().unwrap();
        assert!(error.message.contains(says), "{numbers}: {error}");
    }
    let mut session = run(
        "cluster multi-raft stores=3 ranges=2\ntimeout s1\nrun 9s\nadd s4\nadd s5\ncrash s4\ntransfer r2 to s2",
    );
    let state = |it: &MultiRaftSession| (it.fingerprint(), it.to_scenario(it.multi_raft().now()));
    let before = state(&session);
    for (line, says) in [
        (
            "split r1 at t",
            "r1 holds the keys before n: choose a key inside that span, such as g, or split r2, which holds t",
        ),
        ("split r2 at n", "choose a key inside that span"),
        ("split r1 at a:b", "letters or digits"),
        ("split r9 at b", "the last range is r2"),
        ("split r1", "split r7 at m"),
        ("move r1 s1->s4", "s4 is down: try s5"),
        ("move r1 s1->s2", "s2 already has a replica of r1: try s5"),
        ("move r1 s5->s4", "try s1 or s2 or s3"),
        ("move r1 s1->s8", "the stores are s1, s2"),
        ("transfer r1 to s5", "try s2 or s3"),
        ("transfer to s2", "transfer r1 to s2"),
        ("merge r2", "merge the previous range instead"),
        ("merge r1", "another change to r2 is in progress"),
        ("add s9", "add s6"),
        ("placer of", "placer on or placer off"),
        ("request noop", "key=value"),
        ("set disk 1ms", "before the first action"),
        ("set keepalve range", "\"keepalive\""),
        ("set split-size 96", "between 1KB and 1000MB"),
        ("wipe s1", "open a range"),
        ("in r1 crash s1", "`in` works only with"),
        ("in r1 drop s1->s2", "no message"),
        ("expect r1.leadr = s1", "\"leader\""),
    ] {
        let error = session.perform(&parse_statement(line).unwrap()).expect_err(line);
        assert!(error.message.contains(says), "{line}: {error}");
        assert_eq!(state(&session), before, "{line}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_run_that_would_fill_the_memory_is_stopped_and_a_long_one_can_be_saved() {
    let text =
        "cluster multi-raft ranges=600\nset election-timeout 1ms..2ms\nset disk 100s\nrun 20s";
    assert!(
        MultiRaftSession::run(text, None)
            .err()
            .unwrap()
            .message
            .contains("reached its memory limit")
    );
    let long = run("cluster multi-raft ranges=1\nset keepalive sleep\nrun 900000s\nrun 900000s");
    assert_eq!(run(&long.to_scenario(long.multi_raft().now())).fingerprint(), long.fingerprint());
}

#[test]
fn a_goal_that_holds_only_in_the_middle_of_a_statement_is_reached() {
    let mut session = run("cluster multi-raft stores=6 ranges=60 replicas=3\nrun 12s\ncrash s4");
    let Ok(Statement::Check(_, goal)) = parse_statement("expect leaderless = 1") else { panic!() };
    session.set_goals(vec![goal]);
    assert_eq!(session.goals_reached(), [false]);
    does(&mut session, "run 12s");
    does(&mut session, "expect leaderless = 0");
    assert_eq!(session.goals_reached(), [true]);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn each_preset_comes_to_the_headline_that_it_is_for() {
    let ends = [
        "2,400 Raft groups, quiesced.",
        "One store down: 1/6 of ranges fail over.",
        "Two stores down: 1/5 of ranges stall.",
        "The allocator rebalances replicas.",
        "A range splits, and no data moves.",
        "10,000 Raft groups, 10,000 leaders.",
    ];
    assert_eq!(PRESETS.len(), ends.len());
    for (preset, end) in PRESETS.iter().zip(ends) {
        let session = run(&format!("{}run 12s", preset.text));
        let mut instants = (0..session.multi_raft().now().0)
            .step_by(500_000)
            .map(|at| Moment::new(&session, Micros(at)));
        let moment = instants.find(|it| it.claim().0 == end).expect(end);
        // A still has a square for every replica.
        let picture = still::picture(&moment, 1_180, "");
        assert!(picture.matches("h-").count() as u32 >= moment.seen.tally.replicas.iter().sum());
        assert!(still::text(&moment).starts_with(end));
    }
}
