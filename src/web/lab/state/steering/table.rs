//! One table of clicks has the same effect in a story, a lesson, a challenge, a slide and a lesson on Multi-Raft.

use crate::web::action::{LessonCommand, UiAction};
use crate::web::lab::state::lesson::tests::{click, enter, lesson, perform};
use crate::web::lab::state::reader::moves::{self, Command};
use crate::web::lab::state::sharing::ScenarioText;
use crate::web::lab::state::{LabState, open_session};
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::lesson::reading::Reading;
use quorarium_core::link::Link;
use quorarium_core::playthrough::{Movement, Playthrough};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
enum Click {
    Next,
    Back,
    /// Crashes the first or the second of two nodes, and plays to the outcome.
    Crash(usize),
}

/// Each click, a name for the state that it leads to, and the number of moves that Undo can take back there.
const TABLE: [(Click, &str, usize); 12] = [
    (Click::Next, "second stop", 0),
    (Click::Next, "third stop", 0),
    (Click::Back, "second stop", 0),
    (Click::Next, "third stop", 0),
    (Click::Crash(0), "one move", 1),
    (Click::Crash(1), "two moves", 2),
    (Click::Back, "one move", 1),
    (Click::Back, "third stop", 0),
    (Click::Back, "second stop", 0),
    (Click::Next, "third stop", 0),
    (Click::Crash(0), "one move", 1),
    (Click::Next, "third stop", 0),
];

/// Checks these rows. `page` performs a click, and returns the fingerprint of the run and the number of moves.
fn check(rows: &[(Click, &str, usize)], mut page: impl FnMut(Click) -> (u64, usize)) {
    let mut names = BTreeMap::new();
    let mut states = BTreeMap::new();
    for (row, &(click, name, moves)) in rows.iter().enumerate() {
        let (state, undoable) = page(click);
        let found =
            (*names.entry(state).or_insert(name), *states.entry(name).or_insert(state), undoable);
        assert_eq!(found, (name, state, moves), "row {row}: {click:?}");
    }
}

fn crash(index: usize) -> UiAction {
    UiAction::Statement(format!("crash {}", ["A", "B"][index]))
}

/// Lets the picture come to rest.
fn at_rest(lab: &mut LabState) -> (u64, usize) {
    lab.playback.end_replay(&mut lab.run);
    assert_eq!(lab.refusal, "");
    (lab.run.shown.fingerprint, lab.playthrough.undoable())
}

fn story(is_presenting: bool) -> LabState {
    let text =
        "cluster raft 5\nnote One\ntimeout A\nsettle\nnote Two\nrequest x=1\nsettle\nnote Three\n";
    let mut lab = LabState::new(open_session("cluster raft 1").unwrap());
    lab.open_text(&ScenarioText::Packed(text.to_string()), &Link::default(), Vec::new());
    lab.view_options.is_presenting = is_presenting;
    moves::follow(&mut lab);
    lab
}

fn send(lab: &mut LabState, action: impl Into<UiAction>) {
    moves::apply(lab, action.into()).into_iter().for_each(|action| lab.apply(action));
    lab.play_what_if();
    moves::follow(lab);
}

fn in_story(lab: &mut LabState, click: Click) -> (u64, usize) {
    match click {
        Click::Next => send(lab, Command::Next),
        Click::Back => send(lab, Command::Back),
        Click::Crash(index) => {
            send(lab, crash(index));
            if lab.view_options.is_presenting {
                assert!(lab.what_if_words().is_none(), "a lecturer decides when to play it");
                send(lab, Command::Next);
            }
        }
    }
    let state = at_rest(lab);
    moves::follow(lab);
    state
}

fn in_lesson(lab: &mut LabState, what: Click) -> (u64, usize) {
    match what {
        Click::Next => click(lab, LessonCommand::Continue),
        Click::Back => click(lab, LessonCommand::Back),
        Click::Crash(index) => perform(lab, crash(index)),
    }
    let state = at_rest(lab);
    lab.follow_lesson();
    state
}

#[test]
fn a_story_and_its_slides_follow_the_table() {
    for is_presenting in [false, true] {
        let mut lab = story(is_presenting);
        check(&TABLE, |click| in_story(&mut lab, click));
    }
}

#[test]
fn a_lesson_follows_the_table() {
    let mut lab = enter(0);
    check(&TABLE, |click| in_lesson(&mut lab, click));
}

#[test]
fn a_challenge_follows_the_table_but_next_skips_no_goal() {
    let mut rows = TABLE;
    rows[11] = (Click::Next, "one move", 1);
    let mut lab = enter(1);
    check(&rows, |click| in_lesson(&mut lab, click));
}

#[test]
fn a_lesson_on_multi_raft_follows_the_table() {
    let (player, mut run) = LessonPlayer::enter_on::<MultiRaftSession>(lesson(), 3).unwrap();
    let mut playthrough = Playthrough::of_lesson(Reading::new(player));
    check(&TABLE, |click| {
        let movement = match click {
            Click::Next => playthrough.next(false, &mut run),
            Click::Back => LessonCommand::Back.steer(&mut playthrough, &mut run),
            Click::Crash(index) => {
                let action = parse_statement(&format!("crash s{}", index + 1)).unwrap();
                playthrough.act(&action, &mut run).unwrap();
                playthrough.ask_for_outcome(&run);
                Movement::None
            }
        };
        if let Movement::ToStop { new_run: Some(new_run), .. } = movement {
            run = new_run;
        }
        playthrough.play_outcome(&mut run);
        (run.fingerprint(), playthrough.undoable())
    });
}

#[test]
fn next_on_the_way_to_an_outcome_skips_to_it_and_no_further() {
    let (mut reader, mut presenter, mut lesson) = (story(false), story(true), enter(0));
    for lab in [&mut reader, &mut presenter] {
        send(lab, Command::Stop(3));
        send(lab, crash(0));
    }
    send(&mut presenter, Command::Next);
    lesson.go_to_passage(2, false);
    perform(&mut lesson, crash(0));

    for lab in [&mut reader, &mut presenter, &mut lesson] {
        assert!(lab.playback.is_replaying());
        lab.go_on();
        assert!(lab.shown_answer().unwrap().headline.ends_with("is the new leader."));
        lab.go_on();
        assert!(!lab.playthrough.has_left() && lab.run.shown.scene.nodes[0].leads());
    }
}
