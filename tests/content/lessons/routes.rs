//! A goal is judged by what it says, on whichever route the reader takes.

use super::COURSE;
use quorarium_core::lesson::Block;
use quorarium_core::lesson::player::{LessonPlayer, Pending, perform};
use quorarium_core::scenario::parse::parse_statement;
use std::rc::Rc;

/// Plays a part up to its goals, and then makes these moves.
fn after(address: &str, moves: &str) -> LessonPlayer {
    let (id, part) = address.split_once('/').unwrap();
    let mut lessons = COURSE.lessons.iter().chain(&COURSE.unnumbered);
    let lesson = &lessons.find(|(_, source)| source.lesson.id == id).unwrap().1.lesson;
    let (mut player, mut run) =
        LessonPlayer::enter_any(Rc::new(lesson.clone()), part.parse::<usize>().unwrap() - 1)
            .unwrap();
    while let Pending::Moves(_) | Pending::Question(_) = player.pending() {
        player.go_on(&mut *run).unwrap();
    }

    for line in moves.split("; ") {
        let done = match run.as_session_mut().filter(|_| player.has_turn()) {
            Some(session) => {
                let action = parse_statement(line).unwrap();
                player.make_move(&action, session).map_err(|wrong| wrong.error)
            }
            None => perform(&mut *run, line),
        };
        done.unwrap_or_else(|error| panic!("{address}, {line}: {}", error.message));
        player.update_goals(&mut *run);
    }
    player
}

#[test]
fn a_route_wins_exactly_if_it_meets_the_words_of_its_goal() {
    let text = std::fs::read_to_string("tests/data/lessons/routes.txt").unwrap();
    let mut wrong = Vec::new();
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (address, rest) = line.split_once(' ').unwrap();
        let (expected, rest) = rest.split_once(": ").unwrap();
        let (moves, ending) = rest.split_once(" => ").unwrap_or((rest, ""));

        let player = after(address, moves);
        let verdicts = player.goals().map(|(_, goal)| if goal.is_reached { "won" } else { "open" });
        let verdicts = Vec::from_iter(verdicts).join(" ");
        let blocks = &player.own_part().blocks;
        let last = blocks.iter().rposition(|block| matches!(block, Block::Headline(_)));
        let headline = player.headline_of(last.unwrap()).unwrap_or_default();

        if verdicts != expected || (!ending.is_empty() && headline != ending) {
            wrong.push(format!("{line}\n  got {verdicts} => {headline}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
