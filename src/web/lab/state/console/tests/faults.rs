//! A fault in the middle of a command. The console looks ahead to find the command's end, and playback looks ahead to pace
//! itself, but nothing that they have seen may reach the run on the screen.

use super::{assert_replays, enter, lab, output, shown};
use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use quorarium_core::link::ready::ReadyLab;
use quorarium_core::picture::stills::still;

const FAULTS: [&[&str]; 3] = [&["crash"], &["isolate"], &["isolate", "crash"]];

/// A ready lab that has begun to play a command.
fn playing(name: &str, line: &str) -> LabState {
    let mut state = lab(ReadyLab::named(name).unwrap().scenario);
    state.playback.reduced_motion = false;
    enter(&mut state, &[line]);
    assert!(state.playback.is_playing, "{line}");
    state
}

fn act(state: &mut LabState, statement: String) {
    state.apply(UiAction::Statement(statement));
    assert_eq!(state.refusal, "");
}

/// Takes this many steps of a command, lets the faults hit the leader, and plays on until the client has given up or retried.
fn disturbed(name: &str, line: &str, steps: u64, faults: &[&str]) -> LabState {
    let mut state = playing(name, line);
    (0..steps).for_each(|_| state.apply(UiAction::StepBy(1)));

    let world = state.run.session().world();
    let leader = world.cluster().name(world.leader().unwrap()).to_string();
    faults.iter().for_each(|fault| act(&mut state, format!("{fault} {leader}")));

    if !state.playback.is_playing {
        state.apply(UiAction::TogglePlay);
    }
    (0..5).for_each(|frame| state.tick(f64::from(frame) * 100.0));
    act(&mut state, "run 8s".to_string());
    state.apply(UiAction::End);
    state
}

fn assert_equals_replay(state: &LabState) {
    assert_replays(state);
    let text = state.run.session().to_scenario();
    let picture = |state: &LabState| still::picture(state.run.session(), 900, "");
    assert!(picture(state) == picture(&lab(&text)), "the pictures differ after\n{text}");
}

#[test]
fn a_write_that_is_lost_with_its_leader_is_not_reported_as_ok() {
    let state = disturbed("etcd-3", "put foo bar", 1, &["isolate", "crash"]);
    assert!(!shown(&state).contains(&"OK".to_string()), "{:?}", shown(&state));
    assert_equals_replay(&state);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn after_a_fault_at_any_step_of_a_command_the_console_and_the_picture_equal_a_replay() {
    for (name, line) in [
        ("etcd-3", "put foo bar"),
        ("etcd-3", "lease grant 2"),
        ("kubernetes", "kubectl apply -f web.yaml"),
        ("zookeeper-3", "create /foo bar"),
    ] {
        let mut undisturbed = playing(name, line);
        let start = undisturbed.run.step();
        undisturbed.playback.skip_to_end(&mut undisturbed.run);
        let length = undisturbed.run.step() - start;
        assert!(length > 4, "{line} has only {length} steps");

        for steps in 0..=length {
            for faults in FAULTS {
                assert_equals_replay(&disturbed(name, line, steps, faults));
            }
        }
    }
}

#[test]
fn without_a_quorum_zkcli_fails_and_its_write_never_happens() {
    let mut state = lab(ReadyLab::named("zookeeper-3").unwrap().scenario);
    enter(&mut state, &["create /app v1", "crash A", "crash B", "sleep 2"]);
    for line in ["set /app v9", "get /app"] {
        let printed = output(&mut state, line);
        assert_eq!(printed.last().unwrap(), "KeeperErrorCode = ConnectionLoss for /app");
    }

    enter(&mut state, &["restart A", "sleep 5"]);
    assert_eq!(output(&mut state, "get /app").last().unwrap(), "v1");
}
