//! A reader returns to the same place in a part, given its record and the text of the run.

use super::{COURSE, source};
use crate::support::sweep;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::player::{LessonPlayer, Pending, ShownBlock, perform};
use quorarium_core::link::Query;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::running::simulation::Simulation;
use std::rc::Rc;

const OWN: &str = include_str!("../../data/frozen/own-format6.md");

/// Returns what differs after a reload.
fn reload(player: &LessonPlayer, session: &Session) -> Option<&'static str> {
    let (mut resumed, mut script) =
        LessonPlayer::enter(player.lesson().clone(), player.part()).unwrap();
    let mut run = open_scenario(&session.to_whole_scenario()).unwrap().session;
    assert!(resumed.resume(&player.record(session), &mut script, &mut run));

    let checks = [
        ("state", run.fingerprint() == session.fingerprint()),
        ("position", run.point().at == session.point_in_text(&session.point())),
        ("record", resumed.record(&run) == player.record(session)),
        ("text", resumed.seen() == player.seen() && resumed.slid() == player.slid()),
    ];
    checks.iter().find(|(_, is_same)| !is_same).map(|(what, _)| *what)
}

/// Plays a part with a detour before each stop, and reloads after each stop.
fn play(lesson: Rc<Lesson>, part: usize) -> Vec<&'static str> {
    let (mut player, mut session) = LessonPlayer::enter(lesson, part).unwrap();
    let mut differences = Vec::new();

    while player.pending() != Pending::Nothing {
        let open = player.goals().find(|(_, goal)| !goal.is_reached).map(|(block, _)| block);
        if let Some(block) = open {
            player.hint(block);
            player.show_solution(block, &mut session).unwrap();
        } else {
            perform(&mut session, "run 1ms").unwrap();
            player.return_to_stop(&mut session).unwrap();
            player.choose(1);
            player.go_on(&mut session).unwrap();
        }
        differences.extend(reload(&player, &session));
    }

    player.slide(Some(1), &mut session).unwrap();
    perform(&mut session, "run 5ms").unwrap();
    differences.extend(reload(&player, &session));
    differences
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_part_resumes_at_each_of_its_stops() {
    let mut wrong = Vec::new();
    for (path, source) in sweep::sample(9, &COURSE.lessons) {
        let lesson = Rc::new(source.lesson.clone());
        for part in (0..source.lines.len()).filter(|part| !lesson.has_multi_raft(*part)) {
            let differences = play(lesson.clone(), part);
            wrong.extend(differences.iter().map(|it| format!("{path}, part {}: {it}", part + 1)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_record_is_ignored_once_the_script_has_changed() {
    let enter = |text: &str| LessonPlayer::enter(Rc::new(source(text).lesson), 0).unwrap();
    let (mut player, mut run) = enter(OWN);
    player.go_on(&mut run).unwrap();

    let (mut changed, mut script) = enter(&OWN.replace("cluster raft 3", "cluster raft 5"));

    assert!(!changed.resume(&player.record(&run), &mut script, &mut run));
    assert!(changed.migrate(&with_run(&player, &run), open).is_none());
    assert!(player.has_begun() && !changed.has_begun());
}

fn open(text: &str) -> Option<Session> {
    Some(open_scenario(text).ok()?.session)
}

fn with_run(player: &LessonPlayer, run: &Session) -> Query {
    let mut record = player.record(run);
    record.push("run", &run.to_whole_scenario());
    record
}

#[test]
fn a_record_keeps_its_answers_and_goals_when_paragraphs_are_added() {
    let work = |player: &LessonPlayer| {
        Vec::from_iter(
            player.seen().iter().filter(|it| !matches!(it, ShownBlock::Plain(_))).cloned(),
        )
    };
    for old in [OWN, include_str!("../../data/frozen/own-format5.md")] {
        let new = old.replace("```predict", "\nA new paragraph.\n\n```predict").replacen(
            "```do",
            "\nAnother one.\n\n```do",
            1,
        );
        let enter = |text: &str| LessonPlayer::enter(Rc::new(source(text).lesson), 0).unwrap();
        let (mut player, mut session) = enter(old);
        loop {
            player.choose(1);
            let (mut resumed, mut script) = enter(&new);
            let record = resumed.migrate(&with_run(&player, &session), open).unwrap();
            assert!(resumed.resume(&record, &mut script, &mut session.copy()));
            assert_eq!(work(&resumed), work(&player));

            let goal = player.goals().last().map(|(block, _)| block);
            match (player.pending(), goal) {
                (Pending::Nothing, _) => break,
                (_, Some(block)) => player.show_solution(block, &mut session).unwrap(),
                _ => player.go_on(&mut session).unwrap(),
            }
        }
    }
}
