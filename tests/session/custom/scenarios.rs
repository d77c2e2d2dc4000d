//! Scenarios with a `code` section: how they are read, run, edited and exported, and `tell`.

use crate::support::scenarios::open;
use quorarium::web::lab::state::sharing::{LabTask, ScenarioText};
use quorarium::web::lab::state::{LabState, open_session};
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::catalog::{entries, find_protocol};
use quorarium_core::link::Link;
use quorarium_core::scenario::parse::{parse, parse_statement};
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::compare::Comparison;
use quorarium_core::tools::experiment::Experiment;

const RAFT: &str = include_str!("../../../content/exercises/raft.js");

/// A node that records what it is told. Its source has everything that a reader of statements would change or misread.
const ECHO: &str = "
const messages = ['Ping'];   \n\
const timers = ['tick', 'spare'];
/*
# not a comment; “größe” → \u{200b}\u{2028}
seed 9
note not a stop
code
```
*/


function start(node) { node.state = { role: 'backup' };\tnode.setTimer('tick', 100); }
function onTimer(node) {}
function onMessage(node, from, message) {
\tif (message.fail) throw new Error('no');
\tnode.state.seen = { from, count: message.count, tags: message.tags ?? [] };
\tnode.state.count = message.count;
}
function onRequest() {}";

fn with_code(statements: &str, source: &str) -> String {
    format!("{statements}\ncode\n{source}")
}

fn perform(session: &mut Session, lines: &[&str]) {
    lines.iter().for_each(|line| session.perform(&parse_statement(line).unwrap()).unwrap());
}

fn complaint(text: &str) -> String {
    run_scenario(text, "f", false).complaint
}

#[test]
fn the_source_survives_parsing_printing_and_every_export() {
    let text = with_code("cluster custom A B # two\nstep", ECHO);
    for spelling in [text.clone(), text.replace('\n', "\r\n"), text.replacen("code", " Code ", 1)] {
        let scenario = parse(&spelling).unwrap();
        assert_eq!(scenario.code(), Some(ECHO));
        assert_eq!(scenario.to_string(), text);
    }
    let mut session = open(&text);
    let written = session.written_as(&text);
    assert_eq!(session.continued(&written).as_ref(), Some(&text));
    perform(&mut session, &["crash B"]);
    let continued = session.continued(&written).unwrap();
    assert_eq!(continued, with_code("cluster custom A B # two\nstep\n\ncrash B", ECHO));
    for export in [continued, session.to_scenario(), session.to_whole_scenario()] {
        assert_eq!(parse(&export).unwrap().code(), Some(ECHO));
        assert_eq!(open(&export).fingerprint(), session.fingerprint());
    }
    assert_eq!(parse(&session.to_block()).unwrap().code(), Some(&*format!("{ECHO}\n")));
    assert!(session.to_block().starts_with("````scenario\n"));
    assert_eq!(session.to_solution(), "solution = \"\"\"\nstep\ncrash B\n\"\"\"\n");
    assert_eq!(session.restarted().unwrap().code(), Some(ECHO));
}

#[test]
fn mistakes_are_reported_on_the_line_of_the_file() {
    let cases = [
        (with_code("cluster raft 3", ECHO), "f:2: only `cluster custom-raft` and `cluster custom`"),
        ("\ncluster custom 2".into(), "f:2: `cluster custom` runs your own code, but"),
        (with_code("cluster costum 2", ECHO), "did you mean \"custom\"?"),
        ("cluster custom 2\ncode node.js".into(), "f:2:1: `code` must be alone on its line"),
        (with_code("cluster custom 2\nstep", "\nconst = 1;\n"), "f:5: "),
        (with_code("cluster multi-raft stores=3", ECHO), "Multi-Raft"),
        (with_code("cluster custom 2\ntell A from B Pong", ECHO), "f:2:15: "),
        (with_code("cluster custom 2\ntell A from A Ping", ECHO), "from itself"),
        (with_code("cluster custom 2\ntell A from B n=1", ECHO), "expected a message type"),
        (with_code("cluster custom 2\ncrash A\ntell A from B Ping", ECHO), "f:3: A is down"),
        (with_code("cluster custom 2\ntell A from B Ping fail=true", ECHO), "line 16"),
        (with_code("cluster custom 2", &ECHO.replace("'tick', 100", "'tock', 1")), "Without Error"),
        (with_code("cluster custom 2\nnever A.timer[tock] = none", ECHO), "did you mean \"tick\"?"),
        (with_code("cluster custom 2\nsnapshot A", ECHO), "does not support"),
        (with_code("cluster custom 2\nadd C", ECHO), "does not support"),
        ("cluster raft 3\ntell A from B RequestVote term=1".into(), "only with your own code"),
    ];
    for (text, expected) in cases {
        assert!(complaint(&text).contains(expected), "{expected}: {}", complaint(&text));
    }
    let comparison = Comparison::open(&with_code("compare raft 3\ncompare custom-raft 3", RAFT));
    assert!(comparison.err().unwrap()[0].message.contains("comparison cannot run your own code"));
    let lines = "cluster custom-raft 3\nvary seed 1..2\nmeasure latency";
    let experiment = Experiment::open(&with_code(lines, RAFT));
    assert!(experiment.err().unwrap().message.contains("experiment cannot run your own code"));
}

#[test]
fn an_error_in_the_code_is_reported_instead_of_the_wait_that_it_spoils() {
    let source = include_str!("../../../content/exercises/skeleton.js")
        .replace("onTimer(node, timer) {}", "onTimer(node, timer) { null.term; }");
    let found = complaint(&with_code("cluster custom-raft 3\nrun until leader != none", &source));
    assert!(found.contains("Runs Without Error") && found.contains("TypeError"), "{found}");
}

#[test]
fn tell_is_one_step_that_replays_and_conditions_read_later_variables() {
    let lines = "cluster custom A B
        never A.count > 3
        expect A.seen = none and count(count = 3) = 0 and all.role = backup
        cut A-B
        tell A from B Ping count = 3, tags=[a, b]
        expect A.seen[from] = B and A.seen.tags = [a b] and count(count = 3) = 1
        expect delivered.Ping = 1 and sent.Ping = 0";
    let session = open(&with_code(lines, ECHO));
    assert_eq!(session.position(), 2);
    let exported = "cluster custom A B\ncut A-B\ntell A from B Ping count=3 tags=[a b]\n";
    assert_eq!(session.to_scenario_without_code(), exported);
    assert_eq!(open(&session.to_scenario()).fingerprint(), session.fingerprint());
    assert!(session.tell(2, 2)[0].says.starts_with("The scenario sends Ping to A on behalf of B."));
    assert_eq!(session.space_time(1, 2).steps.len(), 2);
}

#[test]
fn conditions_read_the_time_until_a_timer_fires() {
    let lines = "cluster custom A B
        run 40ms
        crash B
        expect A.timer[tick] = 60ms and A.timer.spare = none and B.timer[tick] = none
        expect count(timer[tick] > 50ms) = 1 and not A.timer[spare] < 1s";
    open(&with_code(lines, ECHO));
}

#[test]
fn seeking_and_branching_give_the_states_that_playing_gives() {
    let scenario = parse("cluster custom-raft 3\nseed 3").unwrap();
    let mut session = Session::open_with(&scenario, &NodeCode::compile(RAFT).unwrap()).unwrap();
    let mut played = vec![session.fingerprint()];
    for step in 1..=120 {
        let line = match step {
            40 => "request x=1",
            60 => "crash A",
            70 => "tell B from C RequestVote term=9 candidateId=C lastLogIndex=0 lastLogTerm=0",
            _ => "step",
        };
        perform(&mut session, &[line]);
        played.push(session.fingerprint());
    }
    for step in [0, 119, 41, 70, 69, 120, 50] {
        session.seek(step);
        assert_eq!(session.fingerprint(), played[step as usize], "step {step}");
    }
    perform(&mut session, &["isolate leader", "step 20"]);
    assert_eq!(session.branches().len(), 2);
    let mut copy = open(&session.to_whole_scenario());
    assert_eq!(copy.fingerprint(), session.fingerprint());
    perform(&mut copy, &["switch \"main\""]);
    assert_eq!(copy.fingerprint(), played[120]);
}

#[test]
fn the_protocols_are_found_by_name_but_not_listed() {
    for name in ["custom-raft", "custom"] {
        let profile = quorarium_core::catalog::own_node::undeclared(name).unwrap().profile();
        assert_eq!(find_protocol(name).unwrap().title, profile.title);
        assert!(entries().all(|entry| entry.name != name));
    }
}

#[test]
fn the_lab_runs_code_from_a_link_only_after_a_click_and_saves_it_last() {
    let lab = || LabState::new(open_session("cluster raft 3").unwrap());
    let text = |mark| with_code("cluster custom A B\nstep", &format!("{ECHO} // {mark}"));
    let sources = [
        ScenarioText::Packed(text(1)),
        ScenarioText::Given(text(2)),
        ScenarioText::Hosted("a.scenario".into(), text(3)),
    ];
    for source in sources {
        let mut lab = lab();
        lab.open_text(&source, &Link { step: Some(1), ..Link::default() }, Vec::new());
        assert_eq!(lab.run.session().protocol(), "raft");
        lab.run_lab_task(LabTask::RunCode);
        assert_eq!((lab.run.session().protocol(), lab.run.step()), ("custom", 1));
    }
    let mut lab = lab();
    lab.open_text(&ScenarioText::File("a.scenario".into(), text(4)), &Link::default(), Vec::new());
    let saved = text(4).replacen('\n', "\nseed 1\n", 1);
    assert_eq!((lab.file_name(), lab.file_text()), ("a.scenario".into(), saved));
}
