//! What a part's picture shows, and what a reader is told when a goal can no longer be reached.

use super::{COURSE, source};
use quorarium_core::lesson::player::{LessonPlayer, Pending, perform, statements};
use quorarium_core::lesson::prose::plain;
use quorarium_core::lesson::{Block, Lesson};
use quorarium_core::link::View;
use quorarium_core::picture::Frame;
use quorarium_core::picture::markup::svg;
use quorarium_core::scenario::subject::CountChoice;
use quorarium_core::session::Session;
use quorarium_core::tools::experiment::strip::Strip;
use std::rc::Rc;

const OWN: &str = include_str!("../../data/frozen/own-format5.md");

fn enter(text: &str) -> (LessonPlayer, Session) {
    LessonPlayer::enter(Rc::new(source(text).lesson), 0).unwrap()
}

fn built_in(id: &str, part: usize) -> (LessonPlayer, Session) {
    let (_, source) = COURSE.lessons.iter().find(|(_, it)| it.lesson.id == id).unwrap();
    LessonPlayer::enter(Rc::new(source.lesson.clone()), part - 1).unwrap()
}

/// Performs statements, and returns the reason why the first goal is lost, if it is.
fn lost_after(player: &mut LessonPlayer, session: &mut Session, moves: &str) -> Option<String> {
    perform(session, moves).unwrap();
    player.update_goals(session);
    let (_, goal) = player.goals().next().unwrap();
    goal.is_lost.then(|| plain(&goal.reason))
}

#[test]
fn a_picture_block_after_a_goal_applies_once_the_goal_is_reached() {
    let (mut player, mut session) = enter(OWN);
    assert_eq!(player.picture().unwrap().count, CountChoice::parse("replicas for A").ok());
    lost_after(&mut player, &mut session, "request x=1\nsettle");
    assert_eq!(player.picture().unwrap().count, CountChoice::parse("none").ok());
    assert!(player.picture().unwrap().variables.is_empty() && player.is_done());
}

#[test]
fn each_way_to_lose_a_goal_has_its_own_reason() {
    let (mut player, mut session) = enter(OWN);
    let start = session.position();
    let mut lost = |moves: &str| lost_after(&mut player, &mut session, moves);
    assert_eq!(lost("crash A").unwrap(), "A has crashed, and it will restart as a follower.");
    assert_eq!(lost(&format!("switch main at {start}")), None);
    assert!(lost("timeout B\nsettle").unwrap().starts_with("A has moved on to term "));
}

#[test]
fn a_lost_condition_needs_no_reason() {
    let (before, rest) = OWN.split_once("lost = [").unwrap();
    let (_, after) = rest.split_once("\n]\n").unwrap();
    let (mut player, mut session) = enter(&format!("{before}lost = \"A.up = false\"\n{after}"));
    assert_eq!(lost_after(&mut player, &mut session, "crash A").unwrap(), "");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn resuming_ann_before_ben_has_written_is_explained() {
    let (mut player, mut session) = built_in("zookeeper-fencing", 4);
    player.go_on(&mut session).unwrap();
    let moves = "set fencing on\nresume c1\nrun until resource.writes = [c1]";
    assert_eq!(lost_after(&mut player, &mut session, moves), None);

    player.review(&session, None, false);
    assert!(plain(&player.setback().unwrap().reason).contains("Ben must write first"));
}

/// The parts that have a goal with a `lost` condition.
fn parts_that_can_be_lost(lesson: &Lesson) -> impl Iterator<Item = usize> {
    let can_be_lost = |block: &Block| matches!(block, Block::Do(goal) if !goal.lost.is_empty());
    (0..lesson.own_parts()).filter(move |part| lesson.parts[*part].blocks.iter().any(can_be_lost))
}

#[test]
fn every_built_in_lost_has_a_reason_and_never_holds_during_the_solution() {
    for (path, source) in COURSE.all() {
        let lesson = Rc::new(source.lesson.clone());
        for part in parts_that_can_be_lost(&lesson) {
            let (mut player, mut session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
            while let Pending::Moves(_) | Pending::Question(_) = player.pending() {
                player.go_on(&mut session).unwrap();
            }
            let tasks: Vec<_> = player.goals().map(|(_, goal)| goal.task.clone()).collect();
            for task in tasks {
                assert!(
                    task.lost.iter().all(|way| !way.reason.is_empty()),
                    "{path}: {:?}",
                    task.lost
                );
                for (_, line) in statements(&task.solution) {
                    perform(&mut session, line).unwrap();
                    player.update_goals(&mut session);
                    let lost = player.goals().find(|(_, goal)| goal.is_lost);
                    assert_eq!(lost.map(|(_, goal)| &goal.task.lost), None, "{path}: {line}");
                }
            }
        }
    }
}

#[test]
fn the_latency_breakdown_follows_the_last_write_of_the_run() {
    let words = |session: &Session| Strip::of_last_write(session).map(|strip| strip.words());
    let (mut player, mut session) = built_in("where-3-ms-go", 3);
    assert_eq!(words(&session), None, "it would give away the answer");
    player.go_on(&mut session).unwrap();
    let fast = "0 client + 1 A's disk + 0.5 to C + 1 C's disk + 0.5 reply = 3 ms";
    assert_eq!(words(&session).unwrap(), fast);
    player.go_on(&mut session).unwrap();
    let slow = "0 client + 1 A's disk + 0.5 to B + 10 B's disk + 0.5 reply = 12 ms";
    assert_eq!(words(&session).unwrap(), slow);
    for (part, total) in [(2, 3.0), (4, 3.0), (5, 1.0), (7, 2.0)] {
        let (player, session) = built_in("where-3-ms-go", part);
        assert!(player.picture().unwrap().has_latency);
        assert_eq!(Strip::of_last_write(&session).map(|it| it.total()), Some(total), "{part}");
    }
}

#[test]
fn an_fsync_that_outlasts_the_write_does_not_look_finished() {
    let (mut player, mut session) = built_in("where-3-ms-go", 6);
    (0..2).for_each(|_| player.go_on(&mut session).unwrap());

    let frame = Frame { width: 860, height: 150 };
    let shapes = Strip::of_last_write(&session).unwrap().draw_low(frame);

    assert!(svg::document(&shapes, frame, "").contains("fsync (4 of 10 ms)"));
}

const TWO_VIEWS: &str = "+++\nformat = 1\nid = \"views\"\ntitle = \"Views\"\nminutes = 1\n+++\nViews.\n\n\
    ## Votes\n```scenario\ncluster raft 3\nnetwork manual\ntimeout A\n```\n\
    Look at [the second request](look:A->C RequestVote).\n```scenario\ndeliver A->B\n```\n\
    ```picture\nshow = [\"space-time\"]\n```\nOne request has arrived.\n```remember\nVotes.\n```\n";

#[test]
fn a_message_that_the_text_names_is_the_subject_until_the_run_moves_on() {
    let (mut player, mut session) = enter(TWO_VIEWS);
    let subject = |player: &LessonPlayer, session: &Session| {
        player.picture_spec(session).show(session.scene()).message
    };
    assert_eq!(subject(&player, &session), Some(session.scene().messages[1].number));

    player.go_on(&mut session).unwrap();
    assert_eq!(subject(&player, &session), None);
}

#[test]
fn a_picture_block_chooses_the_space_time_view() {
    let (mut player, mut session) = enter(TWO_VIEWS);
    assert_eq!(player.view(), View::Stage);
    player.go_on(&mut session).unwrap();
    assert_eq!(player.view(), View::SpaceTime);
}
