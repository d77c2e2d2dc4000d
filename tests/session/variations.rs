//! The built-in suites on the variations of our Raft in `tests/data/custom/variations.toml`, and the failures that they report.

use crate::session::suites::without_search;
use crate::support::sweep;
use quorarium_core::catalog::own_node::{NodeCode, RUNS_WITHOUT_ERROR};
use quorarium_core::tools::exercise::failed::Failed;
use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::report::Report;
use quorarium_core::tools::exercise::script::{Ending, play};
use quorarium_core::tools::exercise::suites::Suites;
use quorarium_core::tools::exercise::tester::Tester;
use serde::Deserialize;
use std::fs;

const RAFT: &str = include_str!("../../content/exercises/raft.js");

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Variations {
    correct: Vec<Variation>,
    unsupported: Vec<Variation>,
    wrong: Vec<Variation>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Variation {
    name: String,
    /// The correct variations whose edits come first.
    #[serde(default)]
    with: Vec<String>,
    #[serde(default)]
    edits: Vec<(String, String)>,
    /// A part of the title of the test that it fails.
    #[serde(default)]
    fails: String,
    /// A part of that failure's explanation.
    #[serde(default)]
    says: String,
    /// True if only a large sweep tests it.
    #[serde(default)]
    slow: bool,
}

impl Variations {
    fn read() -> Variations {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/custom/variations.toml");
        toml::from_str(&fs::read_to_string(path).unwrap()).unwrap()
    }

    /// The source of a variation before its own edits.
    fn base(&self, variation: &Variation) -> String {
        variation.with.iter().fold(RAFT.to_string(), |source, name| {
            self.correct.iter().find(|it| it.name == *name).expect(name).edit(&source)
        })
    }

    fn source(&self, variation: &Variation) -> String {
        variation.edit(&self.base(variation))
    }

    fn named(&self, name: &str) -> String {
        let mut all = self.correct.iter().chain(&self.wrong);
        self.source(all.find(|it| it.name == name).expect(name))
    }
}

impl Variation {
    fn is_tested(&self) -> bool {
        sweep::is_large() || !self.slow
    }

    fn edit(&self, source: &str) -> String {
        self.edits.iter().fold(source.to_string(), |source, (old, new)| edited(&source, old, new))
    }
}

fn edited(source: &str, old: &str, new: &str) -> String {
    assert_eq!(source.matches(old).count(), 1, "{old}");
    source.replace(old, new)
}

/// The rules and stories of the last suite that pass a filter.
fn scripted(is_wanted: impl Fn(&str) -> bool) -> Plan {
    let mut plan = Suites::built_in().unwrap().plan("crashes").unwrap();
    plan.rules.retain(|it| is_wanted(it));
    plan.stories.retain(|it| is_wanted(it));
    plan.search.events = 0;
    plan
}

fn titled(part: &str) -> Plan {
    let plan = scripted(|text| text.lines().any(|it| it.starts_with("title") && it.contains(part)));
    assert_eq!(plan.rules.len() + plan.stories.len(), 1, "{part}");
    plan
}

fn test(source: &str, plan: &Plan) -> Report {
    Tester::new(plan, &NodeCode::compile(source).unwrap(), &[], 1).unwrap().finish()
}

/// The failure, and the line of the report that states it.
fn failure(source: &str, plan: &Plan) -> Option<(Failed, String)> {
    let report = test(source, plan);
    let summaries: Vec<_> = report.layers.iter().map(|it| report.summary(it)).collect();
    Some((report.failure()?.clone(), summaries.into_iter().find(|it| it.starts_with("Failed"))?))
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn correct_variations_pass() {
    let (all, plan) = (Variations::read(), without_search("crashes"));
    for variation in all.correct.iter().filter(|it| it.is_tested()) {
        let report = test(&all.source(variation), &plan);
        assert!(report.has_passed(), "{}: {report:#?}", variation.name);
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_design_that_the_tests_do_not_allow_is_told_the_rule() {
    let all = Variations::read();
    for variation @ Variation { name, fails, says, .. } in
        all.unsupported.iter().filter(|it| it.is_tested())
    {
        let plan = if sweep::is_large() { scripted(|_| true) } else { titled(fails) };
        let (_, summary) = failure(&all.source(variation), &plan).expect(name);
        assert!(!says.is_empty() && summary.contains(says), "{name}: {summary}");
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn each_bug_is_caught_by_the_test_for_its_kind() {
    let all = Variations::read();
    for variation @ Variation { name, fails, .. } in &all.wrong {
        let plan = titled(fails);
        let (failed, summary) = failure(&all.source(variation), &plan).expect(name);
        assert!(failed.line.is_none() && !summary.contains("built-in tests"), "{name}: {summary}");
        assert!(!sweep::is_large() || test(&all.base(variation), &plan).has_passed(), "{name}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_wait_that_times_out_ends_at_its_last_change_and_names_what_is_false() {
    let silent = edited(RAFT, r#"answer: s.role === "leader""#, "answer: false");
    let counting = edited(
        &silent,
        "function sendHeartbeats(node) {",
        "function sendHeartbeats(node) { node.state.beats = (node.state.beats ?? 0) + 1;",
    );
    let fixed_timeout = edited(RAFT, "150, 300", "150");
    let unanswered = r#"After 10s, "answered = 2" is still false: answered is 0."#;
    let leaderless = r#"After 20s, "leader != none" is still false: leader is none."#;
    for (source, title, ending) in [
        (&silent, "resends entries", unanswered),
        (&counting, "resends entries", unanswered),
        (&fixed_timeout, "split vote", leaderless),
    ] {
        let (failed, _) = failure(source, &titled(title)).unwrap();
        assert!(failed.sentence.ends_with(ending) && failed.steps < 50, "{failed:#?}");
        let code = NodeCode::compile(source).unwrap();
        for text in [failed.run(), &failed.scenario] {
            let played = play(text, &code).unwrap();
            assert!(matches!(played.ending, Ending::Unmet(_)), "{text}");
            assert_eq!(played.session.last_step(), failed.steps);
            assert!(played.session.record(failed.steps).unwrap().changed);
        }
        let fixed = play(&failed.scenario, &NodeCode::compile(RAFT).unwrap()).unwrap();
        assert!(matches!(fixed.ending, Ending::Passed));
    }
}

#[test]
fn an_error_in_a_story_keeps_the_title_and_the_note() {
    let source = edited(
        RAFT,
        "function stepDown(node, term) {",
        "function stepDown(node, term) { if (term === 5 && node.id === 'A') oops();",
    );
    let (failed, summary) = failure(&source, &titled("A leader learns a higher term")).unwrap();
    assert_eq!(failed.property, RUNS_WITHOUT_ERROR);
    let context = r#"the test "A leader learns a higher term from a reply". B is in term 5."#;
    assert!(summary.contains("oops") && summary.contains(context), "{summary}");
}

#[test]
fn a_failed_expectation_gives_the_actual_value() {
    let source = edited(RAFT, "Math.min(leaderCommit, lastIndex)", "0");
    let (_, summary) = failure(&source, &titled("follow leaderCommit")).unwrap();
    assert!(
        summary.contains("must set commitIndex = 1") && summary.contains("A.commitIndex is 0"),
        "{summary}"
    );
}

#[test]
fn a_long_story_is_played_in_many_slices() {
    let code = NodeCode::compile(RAFT).unwrap();
    let mut tester = Tester::new(&titled("130 entries behind"), &code, &[], 1).unwrap();
    let slices = std::iter::from_fn(|| tester.step().then_some(())).count();
    assert!(tester.report().has_passed() && slices > 5, "{slices}");
}

#[test]
fn manual_elections_leave_the_other_timers_running() {
    let text = "cluster custom-raft 3\nset elections manual\nrun 60s\nexpect all.currentTerm = 0\n\
        timeout A election\nrun 1s\nexpect A.role = leader and sent.AppendEntries = 40";
    let ending = play(text, &NodeCode::compile(RAFT).unwrap()).unwrap().ending;
    assert_eq!(ending.failed(), None);
}

#[test]
fn repeated_entries_write_their_own_indexes() {
    let code = NodeCode::compile(RAFT).unwrap();
    let text = "cluster custom-raft 3\ngiven A log=[1*2 1:x=a*b]\n\
        tell A from B AppendEntries term=2 prevLogIndex=3 prevLogTerm=1 entries=[2*2] leaderCommit=0\n\
        expect A.log = [1:n=1 1:n=2 1:x=a*b 2:n=4 2:n=5]";
    assert_eq!(play(text, &code).unwrap().ending.failed(), None);
    for log in ["1*", "1*0", "1*x", "1*600 1*600", "1*99999999999999999999"] {
        let error = play(&format!("cluster custom-raft 3\ngiven A log=[{log}]"), &code).err();
        assert!(error.is_some_and(|it| it.message.contains("as in 2*100")), "{log}");
    }
}

#[test]
#[ignore = "it searches for a minute: cargo xtask test --only find"]
fn the_search_finds_figure_8_behind_a_batch_limit_and_passes_correct_variations() {
    let all = Variations::read();
    let mut plan = scripted(|_| false);
    plan.search.events = 150_000;
    let (failed, _) = failure(&all.named("Figure 8 behind batches of 7"), &plan).unwrap();
    assert!(failed.scenario.contains('*'), "{failed:#?}");
    plan.search.events = 10_000;
    for variation in &all.correct {
        let report = test(&all.source(variation), &plan);
        assert!(report.has_passed(), "{}: {report:#?}", variation.name);
    }
}
