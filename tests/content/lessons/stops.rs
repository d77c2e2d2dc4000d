//! What a reader finds at a stop: the author's headline, the chosen buttons, the slider, and the way back to the script.

use super::{COURSE, listed, source};
use quorarium_core::lesson::check::check;
use quorarium_core::lesson::compile::read;
use quorarium_core::lesson::player::{LessonPlayer, Outcome, Pending, ShownBlock, perform};
use quorarium_core::lesson::prose::{LinkTarget, plain, targets};
use quorarium_core::lesson::{Block, Control, Lesson};
use quorarium_core::session::Session;
use std::rc::Rc;

const OWN: &str = include_str!("../../data/frozen/own-format6.md");

fn enter(text: &str) -> (LessonPlayer, Session) {
    LessonPlayer::enter(Rc::new(source(text).lesson), 0).unwrap()
}

#[test]
fn a_headline_lasts_as_long_as_the_state_that_it_describes() {
    let (mut player, mut session) = enter(OWN);
    let start = session.fingerprint();
    assert_eq!(player.headline(start), Some("A leads in term 1."));
    let Pending::Question(question) = player.pending() else { panic!("no question") };
    player.go_on(&mut session).unwrap();
    let answered = session.fingerprint();
    assert_eq!(player.up_to(question + 2).headline(answered), Some("Every node has the entry."));
    assert_eq!(player.headline(answered), Some("The cluster has 3 nodes."));
    assert_eq!(player.headline(start), Some("A leads in term 1."));
    perform(&mut session, "crash B").unwrap();
    assert_eq!(player.headline(session.fingerprint()), None);
}

#[test]
fn a_reader_who_has_changed_the_run_returns_to_the_script() {
    let (mut player, mut session) = enter(OWN);
    let start = session.fingerprint();
    session.seek(1);
    assert!(!player.has_strayed(&session), "looking back changes nothing");
    perform(&mut session, "crash A").unwrap();
    assert!(player.has_strayed(&session));
    player.return_to_stop(&mut session).unwrap();
    assert_eq!((session.fingerprint(), player.has_strayed(&session)), (start, false));
    player.go_on(&mut session).unwrap();
    let is_answered = |it: &ShownBlock| matches!(it, ShownBlock::Question(it) if matches!(it.outcome, Some(Outcome::Right(_))));
    assert!(player.seen().iter().any(is_answered));
}

#[test]
fn a_new_attempt_starts_after_the_last_goal_that_was_reached() {
    let goal = |check: &str, lost: &str| {
        format!(
            "```do\ngoal = \"Go.\"\ncheck = \"{check}\"\nlost = \"{lost}\"\nhints = [\"How?\"]\nsolution = \"settle\"\n```\n"
        )
    };
    let (opening, _) = OWN.split_once("```predict").unwrap();
    let goals = goal("B.up = false", "") + &goal("A.commitIndex = 2", "A.up = false");
    for (first, second, is_b_up) in [("crash B", "crash A", false), ("crash A", "crash B", true)] {
        let (mut player, mut session) = enter(&format!("{opening}{goals}"));
        for moves in [first, second] {
            perform(&mut session, moves).unwrap();
            player.update_goals(&mut session);
        }
        assert!(player.goals().any(|(_, goal)| goal.is_lost));
        player.return_to_stop(&mut session).unwrap();
        assert!(player.goals().all(|(_, goal)| !goal.is_lost));
        perform(&mut session, &format!("expect B.up = {is_b_up}")).unwrap();
    }
}

#[test]
fn a_headline_between_goals_appears_when_the_goal_above_it_is_reached() {
    let goal = |node: &str| {
        format!(
            "```do\ngoal = \"Go.\"\ncheck = \"{node}.up = false\"\nhints = [\"How?\"]\nsolution = \"crash {node}\"\n```\n```headline\n{{count(up = true)}} left\n```\n"
        )
    };
    let (opening, _) = OWN.split_once("```predict").unwrap();
    let (mut player, mut session) = enter(&format!("{opening}{}{}", goal("B"), goal("C")));
    assert_eq!(player.goals().count(), 2);
    assert_eq!(player.headline(session.fingerprint()), Some("A leads in term 1."));
    for (moves, headline) in [("crash B", "2 left"), ("crash C", "1 left")] {
        perform(&mut session, moves).unwrap();
        player.update_goals(&mut session);
        assert_eq!(player.headline(session.fingerprint()), Some(headline));
    }
}

#[test]
fn each_value_of_a_slider_runs_from_the_same_state() {
    let (mut player, mut session) = enter(OWN);
    player.go_on(&mut session).unwrap();
    let start = session.fingerprint();
    let mut reading = |index| {
        player.slide(Some(index), &mut session).unwrap();
        plain(player.slid().unwrap().1)
    };
    let readings = [1, 0, 1].map(&mut reading);
    let lost = "The write is not committed.";
    assert_eq!(readings, [lost, "A's commitIndex is 3.", lost]);
    assert_eq!(player.headline(session.fingerprint()), Some("Crashed followers: 2"));
    assert_eq!(session.branches().len(), 2, "a value replaces the previous one");
    player.slide(None, &mut session).unwrap();
    assert_eq!((session.fingerprint(), player.slid()), (start, None));

    // Some options can be set only before the first step.
    let from_the_start = "switch main at 0\\ntimeout A\\nsettle";
    let (mut player, mut session) =
        enter(&OWN.replace("crash B\"", &format!("{from_the_start}\"")));
    player.go_on(&mut session).unwrap();
    [0, 0, 1].into_iter().for_each(|index| player.slide(Some(index), &mut session).unwrap());
    assert_eq!(session.branches().len(), 2);
}

#[test]
fn a_part_offers_its_chosen_controls_or_else_all_of_them_with_its_goals() {
    let controls = |text: &str| source(text).lesson.parts[0].controls().map(<[_]>::to_vec);
    assert_eq!(controls(OWN), Some(vec![Control::Crash, Control::Heal]));
    assert_eq!(controls(&OWN.replace("crash heal\n", "")), None);
    let with_goal = include_str!("../../data/frozen/own-format5.md");
    assert_eq!(controls(with_goal), Some(Control::ALL.to_vec()));
}

#[test]
fn a_mistake_in_these_blocks_is_reported_on_its_line() {
    let long = "word ".repeat(17);
    for (old, new, says) in [
        ("crash heal", "crash hael", "did you mean \"heal\"?"),
        ("Every node has the entry.", &*long, "a headline must be one line"),
        ("{leader.currentTerm}", "{leader.trem}", "trem"),
        ("[\"1\", \"crash B\"]", "[]", "write a value as"),
        ("[\"1\", \"crash B\"]", "[\"1\", \"crush B\"]", "crash"),
        ("values = [\n  [\"1\", \"crash B\"],", "values = [", "a slider needs 2 to 7 values"),
    ] {
        let line = OWN[..OWN.find(old).unwrap()].lines().count();
        let text = OWN.replacen(old, new, 1);
        let wrong = read(&text).and_then(|it| check(&it)).unwrap_err();
        let is_near = (wrong[0].line as usize).abs_diff(line) <= 1;
        assert!(is_near && wrong[0].message.contains(says), "{line}: {}", listed("", &wrong));
    }
    let complaint = |text: &str| listed("", &read(text).and_then(|it| check(&it)).unwrap_err());
    assert!(complaint(&format!("{OWN}```scenario\nsettle\n```")).contains("can follow a slider"));
    assert!(
        complaint(&OWN.replace("\"crash B\"]", "\"expect B.up = false\"]")).contains("at \"1\"")
    );
}

/// What is wrong with the stops of a part of the built-in course.
fn faults(lesson: &Rc<Lesson>, part: usize) -> Vec<&'static str> {
    let (mut player, mut session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
    let mut faults = Vec::new();
    // In an overview, the feedback on a question takes the place of the headline.
    let mut has_feedback = false;
    loop {
        let has_headline = has_feedback || player.headline(session.fingerprint()).is_some();
        has_feedback =
            lesson.parts[0].has_captions && matches!(player.pending(), Pending::Question(_));
        faults.extend((!has_headline).then_some("a stop has no headline"));
        match player.pending() {
            Pending::Moves(_) | Pending::Question(_) => player.go_on(&mut session).unwrap(),
            _ => break,
        }
    }
    let has_controls = lesson.parts[part].blocks.iter().any(|it| matches!(it, Block::Controls(_)));
    if let Some((last, _)) = player.goals().last() {
        faults.extend((!has_controls).then_some("its goals offer every button"));
        player.show_solution(last, &mut session).unwrap();
    }
    if session.protocol() == "raft" {
        // The runs under load are long, and have no elections.
        let steps = session.tell(1, session.position().min(1500));
        let mut rules = steps.iter().flat_map(|it| &it.sentences).filter_map(|it| it.rule);
        let steps_down = rules.any(|rule| rule.id == "raft.lost-election");
        faults.extend(steps_down.then_some("a candidate steps down early, unlike in the paper"));
    }
    faults
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_course_sets_its_headlines_and_buttons_and_follows_the_paper() {
    let mut wrong = Vec::new();
    for (path, source) in COURSE.all() {
        let lesson = Rc::new(source.lesson.clone());
        for part in (0..source.lines.len()).filter(|part| !lesson.has_multi_raft(*part)) {
            wrong.extend(
                faults(&lesson, part).iter().map(|it| format!("{path}, part {}: {it}", part + 1)),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_lesson_opens_without_objectives_and_keeps_its_exercises_for_the_end() {
    for (path, source) in &COURSE.lessons {
        let texts = |part: usize| {
            let blocks = source.lesson.parts[part].blocks.iter();
            blocks.flat_map(
                |block| if let Block::Prose(it) = block { it.texts() } else { Vec::new() },
            )
        };
        let opening = texts(0).next().map(plain).unwrap_or_default().to_lowercase();
        assert!(!opening.contains("this lesson") && !opening.contains("you will"), "{path}");
        let mut links = Vec::new();
        (0..source.lesson.own_parts() - 1).flat_map(texts).for_each(|it| targets(it, &mut links));
        assert!(!links.iter().any(|it| matches!(it, LinkTarget::Write(_))), "{path}");
    }
}
