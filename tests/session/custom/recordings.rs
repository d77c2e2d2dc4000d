//! Recordings: making one, reading it in the lab, and what happens to one that was changed or damaged.

use quorarium::web::action::UiAction;
use quorarium::web::lab::state::sharing::ScenarioText;
use quorarium::web::lab::state::{LabState, open_session};
use quorarium_core::catalog::own_node::{NodeCode, quickjs, skeleton};
use quorarium_core::link::Link;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::opening::recording::record;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::exercise::script::play;
use quorarium_engine::protocol::code::{Code, Fault};
use std::rc::Rc;

const RAFT: &str = include_str!("../../../content/exercises/raft.js");
const FROZEN: &str = include_str!("../../data/frozen/recording-format1.scenario");

fn lab_with(text: &str) -> LabState {
    let mut lab = LabState::new(open_session("cluster raft 3").unwrap());
    let file = ScenarioText::File("failure.scenario".into(), text.into());
    lab.open_text(&file, &Link::default(), Vec::new());
    lab
}

fn act(lab: &mut LabState, action: &str) {
    lab.apply(UiAction::parse(action).unwrap());
}

#[test]
fn a_recording_shows_every_step_as_the_code_does() {
    let text = "cluster custom-raft 3\nset disk 3ms\ngiven B currentTerm=1 log=[1]\ncrash B\nrun until leader != none\n\
        request x=1\nrun 30ms\nrestart B\nrun 80ms\ncrash leader\n";
    let recorded = record(text, quickjs::compile(RAFT).unwrap()).unwrap();
    let mut live = play(text, &NodeCode::compile(RAFT).unwrap()).unwrap().session;
    let opened = open_scenario(&recorded).unwrap();
    assert_eq!(opened.problems, []);
    let (mut replayed, last) = (opened.session, live.last_step());
    assert_eq!(replayed.last_step(), last);
    for step in (0..=last).rev() {
        live.seek(step);
        replayed.seek(step);
        assert_eq!(replayed.fingerprint(), live.fingerprint());
        assert!(replayed.scene() == live.scene(), "step {step}");
        assert_eq!(replayed.telling_flights(), live.telling_flights());
    }
    let told = |session: &quorarium_core::session::Session| -> Vec<String> {
        session.tell(1, last).iter().map(|line| line.text()).collect()
    };
    assert_eq!(told(&replayed), told(&live));
    assert_eq!(open_scenario(&replayed.to_whole_scenario()).unwrap().problems, []);
}

#[test]
fn errors_and_invalid_answers_are_recorded_as_they_were() {
    struct Fails(Result<&'static str, Fault>);
    impl Code for Fails {
        fn step(&self, question: &str) -> Result<String, Fault> {
            match question.contains("declare") {
                true => Ok(r#"{"messages": [], "timers": []}"#.into()),
                false => self.0.clone().map(String::from),
            }
        }
    }
    for (answer, expected) in [
        (Err(Fault::new("KeyError:\n\"term\"", Some(12))), "A stopped at line 12: KeyError:"),
        (Ok("hello"), "The answer does not have the documented form"),
        (Ok(r#"{"state": 1, "effects": []}"#), "node.state must be an object, but it is 1."),
    ] {
        let recorded = record("cluster custom 1\n", Rc::new(Fails(answer))).unwrap();
        let outcome = run_scenario(&recorded, "f", false);
        assert!(outcome.code == 1 && outcome.complaint.contains(expected), "{}", outcome.complaint);
    }
    let died = Fault { is_repeatable: false, ..Fault::new("It exited.", None) };
    let error = record("cluster custom 1\n", Rc::new(Fails(Err(died)))).unwrap_err();
    assert_eq!(error.message, "It exited.");
}

#[test]
fn the_frozen_recording_can_be_read_but_not_changed() {
    let mut lab = lab_with(FROZEN);
    assert_eq!((&*lab.sharing.notice, lab.run.step()), ("", 0));
    let last = lab.run.session().last_step();
    (0..last).for_each(|_| act(&mut lab, "step"));
    assert!(lab.run.alarm().starts_with("Election Safety was violated"), "{}", lab.run.alarm());
    assert!(lab.run.session().tell(1, last).iter().any(|it| it.text().contains("Note: ")));
    for action in
        ["step", "play", "do crash A", "do run 1s", "reset", "set-up seed 2", "story text"]
    {
        act(&mut lab, action);
        assert!(lab.refusal.contains("recording"), "{action}: {}", lab.refusal);
        assert_eq!((lab.run.step(), lab.run.session().last_step()), (last, last));
    }
    act(&mut lab, "back");
    act(&mut lab, "do timeout A");
    assert_eq!((lab.run.step(), lab.run.session().branches().len()), (last - 1, 1));
}

#[test]
fn a_step_without_an_answer_is_an_error_and_not_a_violation() {
    let changed = FROZEN.replacen("\ntimeout ", "\ntell A from B RequestVote term=9\ntimeout ", 1);
    let outcome = run_scenario(&changed, "f", false);
    assert_eq!(outcome.code, 2);
    assert!(outcome.complaint.contains("no answer for step 1"), "{}", outcome.complaint);
    assert!(outcome.complaint.contains("A receives RequestVote from B"));
    let lab = lab_with(&changed);
    assert!(lab.sharing.notice.contains("no answer for step 1"), "{}", lab.sharing.notice);
    let mut session = open_scenario(&changed).unwrap().session;
    session.seek(1);
    assert!(session.invariants().iter().all(|it| it.broken.is_none()));
    let larger = run_scenario(&FROZEN.replacen("custom-raft 3", "custom-raft 5", 1), "f", false);
    assert!(larger.code == 2 && larger.complaint.contains("E starts"), "{}", larger.complaint);
}

#[test]
fn damage_is_reported_with_its_line() {
    let lines: Vec<&str> = FROZEN.lines().collect();
    let header = 2 + lines.iter().position(|line| *line == "recording").unwrap();
    let (fifth, end) = (lines[header + 4], lines.len());
    let instead = |new: &str| FROZEN.replacen(fifth, new, 1);
    let question = fifth.split_once(r#","answer":"#).unwrap().0;
    for (text, line, problem) in [
        (lines[..header - 1].join("\n"), header - 1, "it is empty"),
        (lines[..header + 3].join("\n"), header + 3, "cut off after 3 of its"),
        (FROZEN[..FROZEN.len() - 9].to_string(), end, "cut off in the middle of this line"),
        (FROZEN.replacen(r#""version":1"#, r#""version":2"#, 1), header, "has version 2"),
        (instead(&fifth.replacen(':', ";", 1)), header + 5, "invalid at column 5"),
        (instead(""), header + 6, "answer 5 is missing"),
        (instead(&format!("{question}}}")), header + 5, "question 5 has no answer"),
        (instead(r#"{"n":5,"question":{"state":99},"answer":{}}"#), header + 5, "answer 99"),
        (format!("{FROZEN}crash A\n"), end + 1, "put statements before"),
    ] {
        let outcome = run_scenario(&text, "f", false);
        let is_named = outcome.complaint.starts_with(&format!("f:{line}: "));
        assert!(is_named && outcome.complaint.contains(problem), "{line}: {}", outcome.complaint);
        assert_eq!(outcome.code, 2);
        let notice = lab_with(&text).sharing.notice;
        assert!(notice.contains(&format!("Line {line}: ")) && notice.contains(problem), "{notice}");
    }
}

#[test]
fn the_skeleton_runs_the_same_without_the_interpreter() {
    let text = "cluster custom-raft 3\nrequest x=1 to A\nrun 1s\ncrash B\nrestart B\nrun 1s";
    let end =
        |code: Result<NodeCode, Fault>| play(text, &code.unwrap()).unwrap().session.fingerprint();
    assert_eq!(end(skeleton::without_interpreter()), end(NodeCode::compile(skeleton::SOURCE)));
}
