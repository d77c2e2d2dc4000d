//! A reader acts in a lesson, leaves for the lab, and comes back to saved work.

use super::*;
use quorarium_core::lesson::{Control, Lesson, compile};
use std::rc::Rc;

pub fn lesson() -> Rc<Lesson> {
    Rc::new(
        compile::read(include_str!("../../../../../tests/data/lessons/clicks.md")).unwrap().lesson,
    )
}

pub fn enter(part: usize) -> LabState {
    let (player, session) = LessonPlayer::enter(lesson(), part).unwrap();
    let mut lab = LabState::of_lesson(player, session);
    lab.go_to_passage(0, false);
    lab.follow_lesson();
    lab
}

/// Does what the page does after each action, including the download of the code for a what-if.
fn refresh(lab: &mut LabState) {
    lab.follow_lesson();
    lab.play_what_if();
}

pub fn click(lab: &mut LabState, command: LessonCommand) {
    lab.run_in_lesson(&command);
    refresh(lab);
}

pub fn perform(lab: &mut LabState, action: UiAction) {
    lab.apply_in_lesson(action).into_iter().for_each(|action| lab.apply(action));
    refresh(lab);
}

fn act(lab: &mut LabState, line: &str) {
    perform(lab, UiAction::Statement(line.to_string()));
    perform(lab, UiAction::End);
}

#[test]
fn an_action_at_a_goal_is_an_attempt_and_one_after_it_is_a_what_if() {
    let mut lab = enter(2);
    lab.go_to_passage(usize::MAX, false);
    assert!(lab.offer.withheld.contains(&Control::Partition) && lab.offer.permits("crash B"));

    act(&mut lab, "crash A");
    assert!(lab.reading().follows_goal() && !lab.playthrough.has_left());
    let solved = lab.run.shown.fingerprint;

    act(&mut lab, "crash B");
    assert!(lab.shown_answer().is_some());
    click(&mut lab, LessonCommand::Back);
    assert_eq!((lab.run.shown.fingerprint, lab.reading().solved()), (solved, 1));
}

#[test]
fn only_a_slide_goes_past_a_goal_with_next() {
    for is_presenting in [false, true] {
        let mut lab = enter(2);
        lab.view_options.is_presenting = is_presenting;
        lab.go_to_passage(usize::MAX, false);
        click(&mut lab, LessonCommand::Continue);
        perform(&mut lab, UiAction::End);
        assert_eq!(lab.reading().solved(), usize::from(is_presenting));
    }
}

#[test]
fn saved_work_has_the_outcome_of_a_what_if_and_its_way_back() {
    let mut lab = enter(0);
    lab.go_to_passage(2, false);
    let stop = lab.run.shown.fingerprint;
    act(&mut lab, "crash A");
    let first = lab.what_if_words();
    act(&mut lab, "crash B");

    let mut again = enter(0);
    again.resume_lesson(&Query::parse(&lab.record_lesson().to_string()));
    refresh(&mut again);
    assert_eq!(again.what_if_words(), lab.what_if_words());

    click(&mut again, LessonCommand::Back);
    assert!(first.is_some() && again.what_if_words() == first);
    click(&mut again, LessonCommand::Back);
    assert_eq!((again.run.shown.fingerprint, again.reading().at()), (stop, 2));
}

#[test]
fn a_run_that_was_changed_in_the_lab_comes_back_as_a_what_if() {
    for is_changed in [false, true] {
        let mut lab = enter(0);
        lab.go_to_passage(2, false);
        lab.leave_lesson("#/learn/clicks/1".to_string(), None);
        if is_changed {
            lab.apply(UiAction::Statement("crash A".to_string()));
        }

        let mut lab = lab.return_to_lesson().unwrap();
        refresh(&mut lab);
        assert_eq!((lab.playthrough.is_in_what_if(), lab.reading().at()), (is_changed, 2));
        assert_eq!(lab.run.shown.scene.nodes[0].up, !is_changed);
    }
}
