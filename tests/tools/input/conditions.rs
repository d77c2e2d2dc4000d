//! A condition with a word that its variable can never hold is an error, in every reader and before anything runs.

use super::{CASES, all_end_with};
use crate::support::program::{file, quorarium};
use quorarium_core::lesson::compile;
use quorarium_core::scenario::presets::PRESETS;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::site::npm;
use quorarium_core::tools::compare::Comparison;
use quorarium_engine::protocol::value::Value;
use std::collections::BTreeSet;
use std::fs;

#[test]
fn a_word_that_a_variable_never_holds_is_an_error_with_a_suggestion() {
    let cases = [
        ("raft 3", "any.role = canidate", "\"candidate\""),
        ("raft 3", "any.role = \"Leader\"", "\"leader\""),
        ("raft 3", "A.votedFor = b", "\"B\""),
        ("raft 3", "A.config contains Z", "its values are A, B, C"),
        ("raft 3", "A.learners = [a]", "\"A\""),
        ("raft 3", "A.nextIndex[b] > 1", "\"B\""),
        ("raft 3", "violated = \"Election Saftey\"", "\"Election Safety\""),
        ("raft 3", "broken contains Safety", "Election Safety"),
        ("raft 3", "sent[RequestVot] > 0", "\"RequestVote\""),
        ("raft 3", "cited raft.grant-vot", "\"raft.grant-vote\""),
        ("raft 3", "A.state[x] = null", "\"none\""),
        ("raft 3", "waiting contains C1", "\"c1\""),
        ("raft 3", "count(disk = synched) = 3", "\"synced\""),
        ("raft 3", "A.log contains x=1", "write it as TERM:COMMAND"),
        ("raft 3", "A.log.terms contains two", "write it as TERM"),
        ("paxos 3", "A1.promised = 1.p1", "did you mean \"P1\"?"),
        ("paxos 3", "A1.accepted = x", "write it as ROUND.NODE:COMMAND"),
        ("multi-paxos 3", "A.ballot = A", "write it as ROUND.NODE"),
        ("zab 3", "A.lastZxid = foo", "write it as EPOCH.COUNTER"),
        ("paxos 3", "P1.phase = Prepare", "\"prepare\""),
        ("paxos 3", "leader = P1", "always none"),
        ("multi-paxos 3", "A.role = acceptor", "its values are leader, candidate, follower"),
        ("zab 3", "A.phase = synchronisation", "\"synchronization\""),
        ("zab 3", "A.role = leeder", "\"leader\""),
        ("register 3", "A.role = leader", "its values are replica"),
        ("etcd 3", "c1.lock = hold", "\"held\""),
        ("zookeeper 3", "c1.session = expird", "\"expired\""),
    ];
    // The first expectation would fail with exit code 1, so the run has not begun.
    let cases = cases.map(|(cluster, never, says)| {
        (format!("cluster {cluster}\nexpect not safe\nnever {never}"), says)
    });
    all_end_with(2, &cases);
    for never in ["r1.leader = S1", "r1.s1.role = leeder", "r1.members contains s9"] {
        let text = format!("cluster multi-raft stores=3 ranges=2\nexpect not safe\nnever {never}");
        let (code, _, error) = quorarium(&["run", &file("words.scenario", text)]);
        assert!(code == Some(2) && error.contains("can never hold"), "{never}: {error}");
    }
    let later = file("later.scenario", "cluster multi-raft stores=3 ranges=2\nnever r9.leadr = s1");
    assert!(quorarium(&["run", &later]).2.contains("did you mean \"leader\"?"));
}

#[test]
fn words_that_the_scenario_itself_introduces_are_allowed() {
    let elected = "cluster raft 3\ntimers manual\ntimeout A\nsettle";
    all_end_with(
        0,
        &[
            (format!("{elected}\nnever leader = D\nadd D\nsettle\nexpect D.role != none"), ""),
            (format!("{elected}\nrequest x=null\nsettle\nexpect A.state[x] = null"), ""),
            (format!("{elected}\nrequest role=admin\nsettle\nexpect A.state.role = admin"), ""),
            (format!("{elected}\nrequest leader=bob\nsettle\nexpect A.state.leader = bob"), ""),
            (
                format!(
                    "{elected}\nrequest x=“a”\nsettle\nexpect A.state[x] = “a” and A.log[2] contains x="
                ),
                "",
            ),
            (format!("{elected}\nexpect not violated contains Safety and time < 1,5ms"), ""),
        ],
    );
}

#[test]
fn leader_and_follower_are_roles_in_zab_and_zookeeper() {
    for protocol in ["zab", "zookeeper", "raft", "multi-paxos"] {
        let elected = format!("cluster {protocol} 5\nrun 1s");
        let roles =
            "count(role = leader) = 1 and count(role = follower) = 4 and leader.role = leading";
        all_end_with(0, &[(format!("{elected}\nexpect {roles}"), "")]);
        all_end_with(1, &[(format!("{elected}\nnever count(role = leader) > 0"), "was violated")]);
    }
}

#[test]
fn every_reader_checks_the_words() {
    const SAYS: &str = "did you mean \"candidate\"?";
    let never = "never any.role = canidate";
    let mut opened = npm::open(&format!("cluster raft 3\n{never}\nstep 3")).unwrap();
    assert!(opened.problems.len() == 1 && opened.problems[0].message.ends_with(SAYS));
    assert_eq!(opened.session.position(), 3, "a link to such a scenario still opens");
    assert!(npm::perform(&mut opened.session, never).unwrap_err().message.ends_with(SAYS));
    assert!(npm::check(&opened.session, "A.role = canidate").unwrap_err().message.ends_with(SAYS));
    assert_eq!(
        npm::perform(&mut opened.session, "never leader = D"),
        Ok(()),
        "D may be added later"
    );

    let compared =
        |line: &str| Comparison::open(&format!("compare raft 3\ncompare zab 3\n{line}")).err();
    assert!(compared(never).unwrap()[0].message.ends_with(SAYS));
    assert_eq!(compared("expect A.role = follower or A.role = looking"), None);

    let lesson = fs::read_to_string(format!("{CASES}/lessons/clean/mine.md")).unwrap();
    let errors = compile::read(&lesson.replace("check = \"", "check = \"A.role != canidate and "))
        .unwrap_err();
    assert!(errors[0].message.ends_with(SAYS), "{errors:?}");
    let experiment = file(
        "words-measured.scenario",
        format!("cluster raft 3\n{never}\nvary disk 1ms 2ms\nmeasure latency"),
    );
    assert!(quorarium(&["measure", &experiment]).2.contains(SAYS));
}

/// The lists of values are written apart from the code that produces them, so this compares the two.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_word_that_a_variable_holds_in_a_run_is_allowed() {
    let mut seen = 0;
    for preset in PRESETS {
        let mut session = open_scenario(preset.text).unwrap().session;
        let mut conditions = BTreeSet::new();
        for step in (0..=session.last_step()).step_by(1 + session.last_step() as usize / 150) {
            session.seek(step);
            let facts = session.facts();
            for name in facts.variable_names().iter().filter(|name| facts.domain(name).is_some()) {
                for node in 0..facts.names().len() {
                    let (operator, values) = match facts.variable(node, name) {
                        Some(Value::List(items)) => ("contains", items),
                        Some(word @ Value::Word(_)) => ("=", vec![word]),
                        _ => continue,
                    };
                    let node = &facts.names()[node];
                    conditions.extend(
                        values.iter().map(|value| {
                            format!("{node}.{name} {operator} {:?}", value.to_string())
                        }),
                    );
                }
            }
        }
        seen += conditions.len();
        let lines: String = conditions.iter().map(|it| format!("expect {it} or true\n")).collect();
        all_end_with(0, &[(format!("{}\n{lines}", preset.text), "")]);
    }
    assert!(seen > 1_000, "{seen}");
}
