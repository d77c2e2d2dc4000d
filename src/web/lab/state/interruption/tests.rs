//! Actions in the middle of a command, a replay or ordinary playback apply to the step on the screen.

use crate::sweep;
use crate::web::action::UiAction;
use crate::web::lab::state::console::commands::{self, ConsoleCommand};
use crate::web::lab::state::suggestions::suggestions;
use crate::web::lab::state::{LabState, fresh_text};
use quorarium_core::catalog::custom::is_custom;
use quorarium_core::catalog::entries;
use quorarium_core::link::ready::READY_LABS;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::sim::event::EventKind;

const FRAME_MS: f64 = 40.0;

fn lab(scenario: &str) -> LabState {
    LabState::new(open_scenario(scenario).unwrap().session)
}

fn enter(lab: &mut LabState, line: &str) {
    commands::apply(lab, ConsoleCommand::Run(line.to_string()));
    assert_eq!(lab.console.rejection, None, "{line}");
}

/// Plays frames until the condition holds or playback stops.
fn play_until(lab: &mut LabState, mut is_there: impl FnMut(&LabState) -> bool) {
    let mut at = 0.0;
    while lab.playback.is_running() && !is_there(lab) {
        lab.tick(at);
        at += FRAME_MS;
    }
}

/// An etcd lab that is paused in the middle of a put, after the leader has appended its entry.
fn paused_in_a_put() -> LabState {
    let mut lab = lab("cluster etcd 3\ntimeout A\nsettle\n");
    let start = lab.run.step();
    enter(&mut lab, "put foo bar");
    play_until(&mut lab, |lab| lab.run.step() == start + 2);
    lab.apply(UiAction::TogglePlay);
    assert!(!lab.playback.is_running());
    lab
}

#[test]
fn a_crash_in_the_middle_of_a_put_comes_before_the_commit() {
    let by_button = |lab: &mut LabState| lab.apply(UiAction::Statement("crash A".to_string()));
    let by_console = |lab: &mut LabState| enter(lab, "crash A");

    for crash in [by_button, by_console] {
        let mut lab = paused_in_a_put();
        let step = lab.run.step();
        crash(&mut lab);

        assert_eq!(lab.run.step(), step + 1);
        assert_eq!(lab.run.session().record(step + 1).unwrap().kind, EventKind::Crash);
        assert!(
            !lab.run.session().records().concat()[step as usize - 2..]
                .iter()
                .any(|it| it.committed)
        );
        assert_eq!(lab.run.shown.branches.len(), 1);
    }
}

#[test]
fn steps_and_clicks_in_the_middle_of_a_put_start_from_the_screen() {
    for (action, moved) in [
        (UiAction::StepBy(-1), -1),
        (UiAction::StepBy(1), 1),
        (UiAction::Press(Target::Node(1)), 0),
    ] {
        let mut lab = paused_in_a_put();
        let step = lab.run.step();
        lab.apply(action.clone());
        assert_eq!(lab.run.step(), step.saturating_add_signed(moved), "{action:?}");
    }
}

#[test]
fn a_put_ends_at_its_reply_whether_it_is_played_skipped_or_followed_by_a_command() {
    let is_waiting = |lab: &LabState| commands::terminal(lab).unwrap().is_waiting();

    let mut played = paused_in_a_put();
    played.apply(UiAction::TogglePlay);
    play_until(&mut played, |_| false);
    assert!(!is_waiting(&played));

    let mut skipped = paused_in_a_put();
    assert!(is_waiting(&skipped));
    skipped.apply(UiAction::End);
    assert_eq!(skipped.run.step(), played.run.step());

    let mut followed = paused_in_a_put();
    enter(&mut followed, "get foo");
    assert_eq!(followed.run.step(), played.run.step() + 1);
}

#[test]
fn a_crash_during_a_replay_keeps_the_console_lines_and_the_old_future() {
    let mut lab = lab("cluster etcd 3\ntimeout A\nsettle\n");
    enter(&mut lab, "sleep 1");
    let step = lab.run.step();
    assert!(lab.playback.is_replaying() && step < lab.run.shown.last_step);

    lab.apply(UiAction::Statement("crash A".to_string()));
    assert_eq!((lab.run.step(), lab.run.shown.branches.len()), (step + 1, 2));
    assert_eq!(commands::lines(&lab, &commands::terminal(&lab).unwrap())[0].text, "sleep 1");
}

/// Starts something that plays for a while: a console command, a write, or the way to the next headline.
fn start_playing(lab: &mut LabState, seed: usize) {
    let lines = commands::terminal(lab).map(|it| it.suggestions()).unwrap_or_default();
    if !lines.is_empty() {
        return enter(
            lab,
            if seed.is_multiple_of(5) { "sleep 1" } else { &lines[seed % lines.len()] },
        );
    }

    if let Ok(write) = suggestions(lab, false).swap_remove(0).action {
        lab.apply(UiAction::parse(&write).unwrap());
    }
    lab.apply(if seed.is_multiple_of(2) { UiAction::TogglePlay } else { UiAction::Headline(true) });
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn in_every_lab_a_fault_is_the_next_step_after_the_one_on_the_screen() {
    let protocols = entries().map(|it| it.name).filter(|it| !is_custom(it));
    let mut scenarios: Vec<String> = protocols.map(|it| fresh_text(it, 7, &[])).collect();
    scenarios.extend(READY_LABS.iter().map(|it| it.scenario.to_string()));

    sweep::each(12, |seed| {
        let seed = seed as usize;
        for scenario in &scenarios {
            let mut lab = lab(scenario);
            if !seed.is_multiple_of(4) {
                lab.apply(UiAction::Statement("run 400ms".to_string()));
            }
            start_playing(&mut lab, seed);
            let mut frames = 0..seed * 37 % 150;
            play_until(&mut lab, |_| frames.next().is_none());
            if seed.is_multiple_of(3) && lab.playback.is_running() {
                lab.apply(UiAction::TogglePlay);
            }

            let step = lab.run.step();
            let shown = lab.run.session().records().concat()[..step as usize].to_vec();
            let node = &lab.run.shown.scene.nodes[0].name;
            let (verb, kind) = match seed % 7 % 2 {
                0 => ("crash", EventKind::Crash),
                _ => ("isolate", EventKind::Cut),
            };
            lab.apply(UiAction::Statement(format!("{verb} {node}")));

            let records = lab.run.session().records().concat();
            let (last, earlier) = records.split_last().unwrap();
            assert_eq!((earlier, last.kind), (&shown[..], kind), "{scenario}{}", lab.refusal);
            assert_eq!(lab.run.step(), step + 1, "{scenario}");
        }
    });
}
