//! A check that has the same result in every state is an error, and a check that can fail is none.

use super::CASES;
use crate::support::files::files_below;
use crate::support::program::{file, quorarium};
use crate::support::sweep;
use quorarium_core::scenario::presets::PRESETS;
use quorarium_core::session::lint::run_multi_raft;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::play;
use quorarium_engine::protocol::value::Value;
use std::collections::BTreeSet;
use std::fs;

const RAFT: &str =
    "cluster raft 3\ntimeout A\nsettle\nrequest x=1\nsettle\nrequest get x as c2\nsettle";
const PAXOS: &str = "cluster paxos 3\npropose P1 tea\nsettle";
const MULTI_PAXOS: &str = "cluster multi-paxos 3\ntimeout A\nsettle\nrequest x=1\nsettle";
const ZAB: &str = "cluster zab 3\nrun 1s\nrequest x=1\nsettle";
const REGISTER: &str = "cluster register 3\nrequest x=1 to A\nsettle";
const ETCD: &str = "cluster etcd 3\nrun 1s\nrequest put /a 1\nrun 1s";
const KUBERNETES: &str = "cluster etcd 3\nkubernetes nodes=1\nrun 2s\nkubectl apply web replicas=1";
const ZOOKEEPER: &str = "cluster zookeeper 3\nrun 1s\nrequest create /a 1\nrun 1s";
const MULTI_RAFT: &str = "cluster multi-raft stores=3 ranges=2\nrun 1s\nrequest x=1\nrun 1s";
const OWN: &str = "cluster custom-raft 3\nrun 1s";

fn with_code(text: &str, name: &str) -> String {
    let code = fs::read_to_string(format!("content/exercises/{name}.js")).unwrap();
    format!("{text}\ncode\n{code}")
}

/// The messages about the lines that would mislead.
fn misleading(text: &str) -> Vec<String> {
    let warnings = match text.lines().next().unwrap() {
        line if line.contains("multi-raft") => run_multi_raft(text, None, None).1,
        line if line.contains("custom") => play(&with_code(text, "raft"), None, None).warnings,
        _ => play(text, None, None).warnings,
    };
    assert!(warnings.iter().all(|it| it.is_misleading()), "{warnings:?}");
    warnings.into_iter().map(|it| it.message).collect()
}

/// The messages about a condition. It is examined although a failed check before it keeps it from being evaluated.
fn about(start: &str, condition: &str) -> Vec<String> {
    let stop = if start == OWN { "" } else { "expect not safe\n" };
    misleading(&format!("{start}\n{stop}never {condition}"))
}

#[test]
fn a_condition_with_a_constant_result_is_an_error_with_a_suggestion() {
    #[rustfmt::skip]
    let cases: &[(&str, &[(&str, &str)])] = &[
        (RAFT, &[
            ("A.log[0] = 1", "write [1]"), ("A.log.terms[0] != 1", "write [1]"), ("committed[0] = x=1", "write [1]"),
            ("count(log[0] = 1) > 0", "write [1]"), ("not safe or 1 = any.log[0]", "write [1]"), ("A.votesGranted[B] = B", "`contains`"),
            ("committed contains 1:x=1", "write x=1"), ("committed contains noop", "look in a log"), ("committed contains x=2", "no client sends"),
            ("A.log contains 1:no-op", "written noop"), ("A.log contains 0:x=1", "start at 1"), ("A.log = [1:noop 1:X=1]", "did you mean \"x=1\"?"),
            ("c1.heard = Done", "`done`"), ("c1.heard = ok", "`done`"), ("c2.heard = x=1", "only the value, 1"), ("c9.heard = done", "c9 never sends"),
            ("waiting contains c3", "c3 never sends"), ("A.state[X] = none", "did you mean \"x\"?"), ("A.state[y] = 1", "nothing writes the key y"),
            ("A.state[x] = 2", "nothing writes the value 2"), ("A.nextIndex[A] > 1", "other members"), ("A.votedFor = 1", "not a node"),
            ("B.nextIndex[A] = high", "not a number"), ("A.timer[election] > 100", "with a unit"), ("A.commitIndex < 0", "never negative"),
            ("count(role = leader) > 3", "3 nodes"), ("A.votedFor > none", "= and !="), ("committed = none", "[]"), ("A.currentTerm = none", "starts at 0"),
            ("any.up = false", "nodes that are up"), ("all.up", "nodes that are up"), ("count(not up) > 0", "nodes that are up"),
            ("any.role = none", "nodes that are up"), ("leader.role = follower", "name the node"), ("violated", "violated != none"),
            ("A.log[2] = committed[1]", "a log entry with a command"), ("A.log = committed", "a log entry with a command"),
            ("A.votedFor = B.role", "a name with a word"), ("A = B", "neither side"), ("A.log = A.log", "the same"),
            ("leader = A and leader = B", "`or`"), ("A.role != leader or A.role != follower", "`and`"), ("B.votesGranted = A", "write [A]"),
        ]),
        (PAXOS, &[
            ("chosen = Tea", "did you mean \"tea\"?"), ("chosen = 1.P1:tea", "write tea"), ("A1.promised = 0", "start at 1"),
            ("A1.promised = 1.A1", "not a proposer"), ("leader.role = proposer", "no leader"), ("count(phase = done and promised = none) > 0", "no node has all"),
        ]),
        (MULTI_PAXOS, &[("A.log contains true", "ROUND.NODE:COMMAND"), ("A.log.terms contains -1", "ROUND.NODE"), ("A.decided contains 1.A:x=1", "write x=1")]),
        (ZAB, &[("A.history contains -1", "EPOCH.COUNTER:COMMAND"), ("A.history[0] = none", "write [1]"), ("A.lastZxid = 1.01", "EPOCH.COUNTER")]),
        (REGISTER, &[("A.register[x] = 1", "no client sends 1"), ("leader != none", "no leader")]),
        (ETCD, &[
            ("c1.heard = done", "`ok`"), ("c1.heard = 1", "list of keys"), ("c1.heard contains /a=1", "@REVISION"), ("c2.heard = ok", "c2 never sends"),
            ("c1.heard = \"request timed-out\"", "\"request timed out\""), ("c1.events contains /a=1@2", "PUT:"), ("A.state[a] = 1", "\"/a\""), ("leader = c1", "not a member"),
        ]),
        (KUBERNETES, &[("pods[wbe] > 1", "did you mean \"web\"?"), ("nodes[n7] = Ready", "no node is called n7")]),
        (ZOOKEEPER, &[("c1.heard = nonode", "\"NoNode\""), ("A.state[a] = 1", "write [/a]"), ("c1.events contains /a", "created:PATH"), ("c3.lock = held", "c3 never sends")]),
        (MULTI_RAFT, &[
            ("r9.leader = s1", "no range r9"), ("leader = s1", "r1.leader"), ("r1.s1.log[0] = 1", "write [1]"), ("c1.reply = ok", "`done`"),
            ("r1.s1.curentTerm > 1", "\"currentTerm\""), ("c2.reply = done", "c2 never sends"),
        ]),
        (OWN, &[("any.curentTerm > 0", "\"currentTerm\""), ("count(term > 5) > 0", "\"currentTerm\""), ("A.log[0] = 1", "write [1]")]),
    ];
    let mut wrong = Vec::new();
    for (start, conditions) in cases {
        for (condition, says) in *conditions {
            let found = about(start, condition);
            if !matches!(&found[..], [only] if only.contains(says)) {
                wrong.push(format!("{condition}: {found:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_condition_that_can_change_is_accepted() {
    #[rustfmt::skip]
    let cases: &[(&str, &[&str])] = &[
        (RAFT, &[
            "A.log[99] = 1", "A.log contains 9", "A.log contains 7:x←1", "A.state[y] != none", "c2.heard = 01", "A.log[2] contains x=", "A.log[2] = B.currentTerm",
            "any.up", "majority.up", "count(up) = 3", "A.up = false", "A.role = none", "leader.role = leader", "count(role = leader) >= 3", "A.commitIndex >= 0",
            "any.role = leader and any.role = follower", "any.currentTerm != any.currentTerm", "A.role = leader and A.role = leading", "A.timer[election] > 0,5s",
            "committed contains \"get x\"", "leader.log = none", "[A B] contains leader", "3 < A.commitIndex", "A.log.length = committed.length", "false",
        ]),
        (&format!("{RAFT}\nset clients 2"), &["A.state[w] = 7"]),
        (PAXOS, &["A1.accepted = 7.P2:tea", "P1.n > 1.P2", "L1.state[value] = tea"]),
        (ETCD, &["c1.heard = compacted", "c1.heard = [/a=1@9]", "A.keys[/a].mod > 2", "c2.up = false"]),
        (ZOOKEEPER, &["c1.heard = 1", "c1.heard = /a", "A.znodes[/].creates > 1"]),
        (&format!("{ZOOKEEPER}\nrequest create /a/n- 1 sequential"), &["A.state[/a/n-0000000007] = 1"]),
        (&format!("{MULTI_RAFT}\nsplit r1 at c"), &["r9.leader = s1", "c1.reply = nothing", "s1.replicas > 2", "r1.replicas contains s1"]),
        (OWN, &["any.commitIndex < 0", "any.nextIndex[B] > 7"]),
    ];
    for (start, conditions) in cases {
        for condition in *conditions {
            assert_eq!(about(start, condition), [""; 0]);
        }
    }
}

/// The shapes of variables are written apart from the code that produces their values, so this compares the two.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_value_that_a_variable_holds_in_a_run_is_rejected() {
    fn describe(path: String, value: Value, conditions: &mut BTreeSet<String>) {
        let written = |value: &Value| match value {
            Value::Word(word) => format!("{word:?}"),
            value => value.to_string(),
        };
        match value {
            Value::List(items) => {
                conditions.extend(items.iter().map(|it| format!("{path} contains {}", written(it))))
            }
            Value::Map(entries) if !path.ends_with(']') => {
                let is_plain = |key: &String| !key.contains([' ', '=']);
                for (key, value) in entries.iter().filter(|(key, _)| is_plain(key)) {
                    describe(format!("{path}[{key}]"), value.clone(), conditions);
                }
            }
            Value::Map(_) => {}
            value => _ = conditions.insert(format!("{path} = {}", written(&value))),
        }
    }
    let mut wrong = Vec::new();
    for preset in sweep::sample(4, PRESETS) {
        let (mut session, mut conditions) =
            (open_scenario(preset.text).unwrap().session, BTreeSet::new());
        for step in (0..=session.last_step()).rev().step_by(1 + session.last_step() as usize / 4) {
            session.seek(step);
            let facts = session.facts();
            for (node, name) in facts.names().iter().enumerate() {
                for variable in facts.variable_names() {
                    let value = facts.variable(node, &variable).filter(|it| *it != Value::None);
                    value
                        .into_iter()
                        .for_each(|it| describe(format!("{name}.{variable}"), it, &mut conditions));
                }
            }
            for name in facts.global_names() {
                let value = facts.global(&name).filter(|it| *it != Value::None);
                value.into_iter().for_each(|it| describe(name.clone(), it, &mut conditions));
            }
        }
        let lines: String = conditions.iter().map(|it| format!("expect {it}\n")).collect();
        let outcome = play(&format!("{}\nexpect false\n{lines}", preset.text), None, None);
        assert_eq!(outcome.code(), 1, "{:?}", outcome.errors);
        // An idle client has variables too, which never change.
        let found = outcome.warnings.into_iter().filter(|it| !it.message.contains(" a request"));
        wrong.extend(found.map(|it| format!("{}: {}", preset.name, it.message)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn all_is_an_error_only_if_it_never_covers_a_node() {
    for (lines, count) in [
        ("crash A B C\nexpect all.role = leader", 1),
        ("crash A B C\nrun until all.commitIndex = 7", 1),
        ("crash A B C\nalways all.currentTerm < 9\nrun 1s", 1),
        ("crash A B C\nalways all.currentTerm < 9\nrestart A", 0),
        ("crash A B\nexpect all.role = follower\ncrash C", 0),
    ] {
        assert_eq!(misleading(&format!("cluster raft 3\n{lines}")).len(), count, "{lines}");
    }
}

#[test]
fn a_given_log_that_was_probably_meant_otherwise_is_an_error() {
    for (given, says) in [
        ("log=[112]", Some("log=[1 1 2]")),
        ("log=[11 22]", Some("log=[1 1 2 2]")),
        ("log=[1:1 2:1 3:2]", Some("log=[1 1 2]")),
        ("log=[1:x=1;2:y=2]", Some("Separate entries")),
        ("log=[12] currentTerm=12", None),
        ("log=[9 10 11]", None),
        ("log=[1:1 1:2 2:3]", None),
        ("log=[1:1 2:2]", None),
    ] {
        let found = misleading(&format!("cluster raft 3\ngiven A {given}"));
        assert_eq!(found.len(), says.iter().len(), "{given}");
        assert!(says.is_none_or(|says| found[0].contains(says)), "{found:?}");
    }
}

#[test]
fn every_command_rejects_a_constant_check() {
    let never = "never A.log[0] = 1";
    let lesson = fs::read_to_string(format!("{CASES}/lessons/clean/mine.md")).unwrap();
    let bounds = ["--timeouts=1", "--requests=0", "--heartbeats=0"];
    for (command, name, text, expected) in [
        (&["run"][..], "f.scenario", format!("{RAFT}\n{never}"), 2),
        (&["run"], "f.scenario", format!("{MULTI_RAFT}\nnever r9.leader = s1"), 2),
        (&["range", "", "r1"], "f.scenario", format!("{MULTI_RAFT}\nnever r9.leader = s1"), 2),
        (&["render"], "f.scenario", format!("{RAFT}\n{never}"), 2),
        (
            &[&["explore", ""][..], &bounds].concat(),
            "f.scenario",
            format!("cluster raft 3\n{never}"),
            2,
        ),
        (&["compare"], "f.scenario", format!("compare raft 3\ncompare multi-paxos 3\n{never}"), 2),
        (
            &["measure"],
            "f.scenario",
            format!("cluster raft 3\n{never}\nvary disk 1ms 2ms\nmeasure latency"),
            2,
        ),
        (&["check"], "mine.md", lesson.replace("check = \"", "check = \"A.log[0] != 1 and "), 1),
    ] {
        let path = file(name, text);
        let arguments = [&[command[0], &path][..], command.get(2..).unwrap_or_default()].concat();
        let (code, _, error) = quorarium(&arguments);
        assert_eq!(code, Some(expected), "{command:?}: {error}");
        assert!(error.contains("the same result") && !error.contains("warning:"), "{error}");
    }
}

#[test]
fn a_warning_is_in_the_json_and_fails_only_with_strict() {
    let path = file("f.scenario", "cluster raft 3\nrule off raft.sync-before-reply\nrun 1s");
    let (code, steps, error) = quorarium(&["run", "--json", &path]);
    let last: serde_json::Value = serde_json::from_str(steps.lines().last().unwrap()).unwrap();
    assert!(code == Some(0) && last["warnings"][0]["line"] == 2, "{last}{error}");

    let (code, _, error) = quorarium(&["run", "--strict", &path]);
    assert!(code == Some(2) && error.contains("--strict"), "{error}");
}

#[test]
fn explore_accepts_a_check_on_what_the_search_itself_writes() {
    let path = file("f.scenario", "cluster raft 3\nnever committed contains x=2");
    let (code, _, error) =
        quorarium(&["explore", &path, "--timeouts=1", "--requests=0", "--heartbeats=0"]);
    assert_eq!(code, Some(0), "{error}");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_tests_of_exercises_have_no_warnings() {
    for path in files_below("content/exercises/tests", "scenario") {
        let is_raft = !path.file_name().unwrap().to_string_lossy().starts_with("primary");
        let text = with_code(
            &fs::read_to_string(&path).unwrap(),
            if is_raft { "raft" } else { "primary-backup" },
        );
        assert_eq!(play(&text, None, None).warnings, [], "{}", path.display());
    }
}

#[test]
fn a_swarm_without_seeds_does_not_claim_to_have_found_nothing() {
    let (code, said, _) = quorarium(&["swarm", "raft", "--seeds", "0"]);
    assert!(
        code == Some(0) && said.contains("nothing was tested") && !said.contains("no failures")
    );
}
