//! A lesson that is shown one caption at a time: its stops, what its picture reveals, and the mistakes that its author can make.

use super::{COURSE, OTHER, file, listed, source};
use quorarium::lesson::collection::assemble;
use quorarium::lesson::compile::read;
use quorarium::lesson::overview::{Kind, Stop};
use quorarium::lesson::player::{Player, ShownBlock};
use quorarium::lesson::{Block, Detail, Lesson};
use std::rc::Rc;

const OWN: &str = include_str!("../../data/frozen/own-format7.md");

fn own() -> Rc<Lesson> {
    Rc::new(source(OWN).lesson)
}

#[test]
fn each_headline_is_a_stop_and_a_question_has_two() {
    let kinds: Vec<Kind> = own().parts[0].stops().iter().map(|it| it.kind).collect();
    assert_eq!(
        kinds,
        [Kind::Caption, Kind::Caption, Kind::Question, Kind::Answer, Kind::Caption, Kind::Summary]
    );
}

#[test]
fn a_part_is_done_only_at_its_last_stop() {
    let lesson = own();
    let (mut player, mut session) = Player::enter(lesson.clone(), 0).unwrap();
    let is_done = |stop: &Stop| {
        player.advance_to(stop, &[], &mut session).unwrap();
        player.up_to(stop.end).is_done()
    };
    let done: Vec<bool> = lesson.parts[0].stops().iter().map(is_done).collect();
    assert_eq!(done, [false, false, false, false, false, true]);
}

#[test]
fn playing_the_script_again_keeps_the_answer_of_the_reader() {
    let lesson = own();
    let stops = lesson.parts[0].stops();
    let question = stops[2].block;
    for stop in &stops[2..] {
        let (mut player, mut session) = Player::enter(lesson.clone(), 0).unwrap();
        player.advance_to(stop, &[(question, 1)], &mut session).unwrap();
        let ShownBlock::Question(asked) = &player.seen()[question] else { panic!("no question") };
        assert_eq!((asked.chosen, asked.outcome.is_none()), (Some(1), stop.kind == Kind::Question));
    }
}

#[test]
fn an_overview_hides_nothing_in_the_lessons_before_it() {
    let course = assemble(&[file(OTHER), file(("lessons/1-paxos/02-own-format7.md", OWN))]);
    let mut hidden = course.lessons[0].1.lesson.parts.iter().flat_map(|part| &part.hides);
    assert_eq!(course.lessons.len(), 2);
    assert!(!hidden.any(|it| [Detail::Waits, Detail::Logs].contains(it)));
}

#[test]
fn what_an_overview_cannot_show_is_an_error() {
    let declaration = "```overview\nnames = { c1 = \"Ada\" }\n```\n";
    for (text, says) in [
        (OWN.replace(declaration, ""), "only an overview hides"),
        (OWN.replace("names =", "name ="), "unknown field"),
        (OWN.replace("raft 3", "raft 7"), "at most 5 nodes"),
        (OWN.replace("logs =", "timeline ="), "but not timeline"),
        (OWN.replace("```headline\nThe write is committed.\n```\n", ""), "only below a headline"),
        (OWN.replace("```remember", "```diagram\nraft-roles\n```\n```remember"), "no room"),
        (format!("{OWN}```scenario\ncrash A\n```\n"), "a headline must follow"),
        (format!("{OWN}## Later\n{declaration}"), "only a lesson's first part"),
    ] {
        let complaints = listed("", &read(&text).unwrap_err());
        assert!(complaints.contains(says), "{says}: {complaints}");
    }
}

#[test]
fn the_three_overviews_are_short_and_every_caption_has_one_line() {
    let lessons = COURSE.lessons.iter().map(|(_, source)| &source.lesson);
    let overviews: Vec<&Lesson> = lessons.filter(|it| it.overview().is_some()).collect();
    let ids: Vec<&str> = overviews.iter().map(|it| &*it.id).collect();
    assert_eq!(ids, ["paxos-overview", "raft-overview", "zab-overview"]);

    for lesson in overviews {
        let parts = &lesson.parts[..lesson.own_parts()];
        let count: usize = parts.iter().map(|part| part.stops().len()).sum();
        assert!(count <= 24, "{} has {count} stops", lesson.id);

        for part in parts {
            for stop in part.stops().iter().filter(|it| it.kind == Kind::Caption) {
                let blocks = part.blocks[stop.block..stop.end].iter();
                let lines = blocks.filter(|it| matches!(it, Block::Prose(_) | Block::Shows(_)));
                assert_eq!(lines.count(), 1, "{:?}", part.blocks[stop.block]);
            }
        }
    }
}
