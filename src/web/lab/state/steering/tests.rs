//! A reader and a presenter leave a lecture, take their moves back, and reload the page.

use super::*;
use crate::web::lab::state::reader::cues::Words;
use crate::web::lab::state::reader::moves::{self, Command};
use crate::web::lab::state::sharing::ScenarioText;
use quorarium_core::link::Link;
use quorarium_core::scenario::presets::{self, LECTURES, Preset};

/// The record of two moves at the fourth stop of the lecture on replication.
const RECORD: &str = "what-if=1_24.24.32.48_48.48.75.85";

fn at_stop(lecture: &Preset, stop: usize, is_presenting: bool) -> LabState {
    let mut lab = LabState::new(crate::web::lab::state::open_session("cluster raft 1").unwrap());
    lab.playback.reduced_motion = true;
    lab.open_text(&ScenarioText::Packed(lecture.text.to_string()), &Link::default(), Vec::new());
    lab.view_options.is_presenting = is_presenting;
    send(&mut lab, Command::Stop(stop));
    lab
}

fn replication(is_presenting: bool) -> LabState {
    at_stop(presets::named("raft", "lecture-replication").unwrap(), 4, is_presenting)
}

/// Applies an action as the page does, which then downloads the code for a what-if.
fn send(lab: &mut LabState, action: impl Into<UiAction>) {
    moves::follow(lab);
    moves::apply(lab, action.into()).into_iter().for_each(|action| lab.apply(action));
    lab.play_what_if();
    moves::follow(lab);
}

fn act(lab: &mut LabState, line: &str) {
    send(lab, UiAction::Statement(line.to_string()));
}

/// The presenter's Next.
fn play(lab: &mut LabState) {
    lab.go_on();
    lab.play_what_if();
}

fn state(lab: &LabState) -> (u64, Option<String>) {
    let words = Words::of_what_if(lab).map(|words| format!("{} {}", words.headline, words.detail));
    (lab.run.session().fingerprint(), words)
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_reader_and_a_presenter_get_the_same_words_at_every_stop_of_every_lecture() {
    let mut compared = 0;
    for lecture in LECTURES {
        let first = at_stop(lecture, 1, false);
        let (stops, names) = (first.listed_stops().len(), first.run.session().scene().names());
        for stop in 1..=stops {
            let [mut reader, mut presenter] =
                [false, true].map(|is_presenting| at_stop(lecture, stop, is_presenting));
            for line in
                names.iter().flat_map(|name| [format!("crash {name}"), format!("isolate {name}")])
            {
                if reader.is_invited(&UiAction::Statement(line.clone())) {
                    continue;
                }

                act(&mut reader, &line);
                act(&mut presenter, &line);
                // After a move that has been refused, Next would go to the next stop.
                if presenter.is_lecturers_detour() {
                    play(&mut presenter);
                }
                assert_eq!(
                    state(&reader),
                    state(&presenter),
                    "{}/{}, stop {stop}, {line}",
                    lecture.protocol,
                    lecture.name
                );
                compared += usize::from(reader.shown_answer().is_some());
                [&mut reader, &mut presenter].into_iter().for_each(LabState::return_to_script);
            }
        }
    }
    assert!(compared > 500, "{compared}");
}

#[test]
fn a_presenter_can_act_several_times_and_step_before_playing() {
    let mut lab = replication(true);
    let stop = state(&lab);
    act(&mut lab, "crash S5");
    act(&mut lab, "crash S4");
    act(&mut lab, "crash S3");
    assert!(lab.is_lecturers_detour() && lab.what_if_words().is_none());

    lab.let_run();
    lab.apply(UiAction::StepBy(1));
    play(&mut lab);
    assert_eq!(
        lab.what_if_words().unwrap().headline,
        "Nothing new can be decided: three of five nodes are down."
    );

    lab.go_back();
    lab.go_back();
    assert!(lab.run.shown.scene.nodes[3].up && !lab.run.shown.scene.nodes[4].up);
    lab.go_back();
    assert_eq!((state(&lab), lab.is_lecturers_detour()), (stop, false));
}

#[test]
fn undo_takes_back_one_move_and_shows_the_answer_before_it() {
    let mut lab = replication(false);
    let mut states = vec![state(&lab)];
    for line in ["crash S5", "crash S4", "restart S5"] {
        act(&mut lab, line);
        states.push(state(&lab));
    }

    states.pop();
    while let Some(expected) = states.pop() {
        send(&mut lab, Command::Back);
        assert_eq!(state(&lab), expected);
    }
    assert!(lab.is_reading() && !lab.playthrough.has_left());
}

#[test]
fn a_move_that_interrupts_a_what_if_shares_its_answer() {
    let mut lab = replication(false);
    lab.playback.reduced_motion = false;
    act(&mut lab, "crash S5");
    act(&mut lab, "restart S5");
    lab.apply(UiAction::End);
    let words = lab.what_if_words().unwrap();
    assert!(words.is_final && words.headline.starts_with("S5 follows S2"), "{words:?}");

    // The first move has not been answered yet, so Undo plays it.
    send(&mut lab, Command::Back);
    lab.apply(UiAction::End);
    assert!(lab.shown_answer().is_some() && !lab.run.shown.scene.nodes[4].up);
}

#[test]
fn a_rejected_move_changes_nothing() {
    let mut lab = replication(false);
    for moves in [&[][..], &["crash S5"]] {
        moves.iter().for_each(|line| act(&mut lab, line));
        let before = state(&lab);
        act(&mut lab, "restart S1");
        assert_eq!((state(&lab), lab.refusal.is_empty()), (before, false));
    }
}

/// Opens the address of a lab again, with a record of its what-if.
fn reloaded(lab: &LabState, record: &str) -> LabState {
    let (link, text) = lab.link();
    let mut again = replication(false);
    again.open_text(&ScenarioText::Packed(text.unwrap()), &link, Vec::new());
    moves::resume_what_if(&mut again, record);
    again.play_what_if();
    moves::follow(&mut again);
    again
}

#[test]
fn a_reload_restores_the_answer_and_the_way_back() {
    let mut lab = replication(false);
    let stop = state(&lab);
    act(&mut lab, "crash S5");
    let first = state(&lab);
    act(&mut lab, "isolate S4");
    assert_eq!(lab.parameters().local.to_string(), RECORD);

    let mut again = reloaded(&lab, RECORD.strip_prefix("what-if=").unwrap());
    assert_eq!((state(&again), again.is_reading()), (state(&lab), true));
    assert_eq!(again.place().count(), lab.place().count());
    send(&mut again, Command::Back);
    assert_eq!(state(&again), first);
    send(&mut again, Command::Back);
    assert_eq!(
        (state(&again).1, again.run.step(), again.has_departed()),
        (stop.1, replication(false).run.step(), false)
    );
}

#[test]
fn a_record_that_does_not_fit_the_run_leaves_the_lab() {
    let mut lab = replication(false);
    act(&mut lab, "crash S5");
    for record in [
        "",
        "1",
        "1_",
        "2_24.24..30",
        "1_24.25..30",
        "1_24.24..99999",
        "1_99999.0..99999",
        "1_a.b.c.d",
        "1_24.24..",
    ] {
        let again = reloaded(&lab, record);
        assert_eq!((state(&again), again.is_reading()), ((state(&lab).0, None), false), "{record}");
    }
}
