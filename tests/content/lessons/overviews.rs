//! A lesson that is shown one caption at a time: its stops, what its picture reveals, and the mistakes that its author can make.

use super::{COURSE, OTHER, file, listed, source};
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::collection::assemble;
use quorarium_core::lesson::compile::read;
use quorarium_core::lesson::overview::Kind;
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::lesson::prose::plain;
use quorarium_core::scenario::picture_parts::PicturePart;
use std::rc::Rc;

const OWN: &str = include_str!("../../data/frozen/own-format7.md");

const PLAIN: &str = include_str!("../../data/frozen/own-format8.md");

fn own() -> Rc<Lesson> {
    Rc::new(source(OWN).lesson)
}

#[test]
fn each_headline_has_a_number_for_links_and_a_question_has_two() {
    let kinds: Vec<Kind> = own().parts[0].numbered_stops().iter().map(|it| it.kind).collect();
    assert_eq!(
        kinds,
        [Kind::Caption, Kind::Caption, Kind::Question, Kind::Answer, Kind::Caption, Kind::Summary]
    );
}

#[test]
fn an_overview_hides_nothing_in_the_lessons_before_it() {
    let course = assemble(&[file(OTHER), file(("lessons/1-paxos/02-own-format7.md", OWN))]);
    let mut hidden = course.lessons[0].1.lesson.parts.iter().flat_map(|part| &part.hides);
    assert_eq!(course.lessons.len(), 2);
    assert!(!hidden.any(|part| [PicturePart::Timers, PicturePart::Logs].contains(part)));
}

#[test]
fn what_an_overview_cannot_show_is_an_error() {
    let declaration = "```overview\nnames = { c1 = \"Ada\" }\n```\n";
    for (text, says) in [
        (OWN.replace(declaration, ""), "only an overview hides"),
        (OWN.replace("names =", "name ="), "unknown field"),
        (PLAIN.replace("\"roles\"", "\"clock\""), "but not clock"),
        (PLAIN.replace("A.matchIndex", "A.matchIndx"), "did you mean \"matchIndex\""),
        (PLAIN.replace("A.matchIndex", "Z.matchIndex"), "there is no node Z"),
        (PLAIN.replace("`matchIndex`", "record"), "draws matchIndex without naming it"),
        (PLAIN.replace("\"index 1\"", "\"values\", \"timeouts\""), "room for 2 variables"),
        (PLAIN.replace("\"clients\"", "\"A\""), "cannot hide \"A\""),
        (
            PLAIN
                .replace("```overview", "```column")
                .replace("writes = [\"y=2\"]", "plain = [1, 3]"),
            "there is no part 3",
        ),
        (OWN.replace("```headline\nThe write is committed.\n```\n", ""), "only below a headline"),
        (
            OWN.replace("```predict", "```quorums\n```\n```compare\nx\n```\n```predict"),
            "only below a headline",
        ),
        (format!("{OWN}```scenario\ncrash A\n```\n"), "a headline must follow"),
        (format!("{OWN}## Later\n{declaration}"), "only a lesson's first part"),
    ] {
        let complaints = listed("", &read(&text).unwrap_err());
        assert!(complaints.contains(says), "{says}: {complaints}");
    }
}

#[test]
fn all_lessons_are_stops_with_short_captions() {
    for lesson in COURSE.lessons.iter().map(|(_, source)| &source.lesson) {
        assert!(lesson.parts[0].has_captions, "{}", lesson.id);

        let parts = &lesson.parts[..lesson.own_parts()];
        let count: usize = parts.iter().map(|part| part.numbered_stops().len()).sum();
        assert!(
            count <= 30 || !lesson.id.ends_with("-overview"),
            "{} has {count} stops",
            lesson.id
        );
        for part in parts {
            for stop in part.numbered_stops().iter().filter(|it| it.kind == Kind::Caption) {
                let texts =
                    part.blocks[stop.block..stop.end].iter().flat_map(super::wording::texts);
                let caption = Vec::from_iter(texts.take(2).map(plain)).join(" ");
                assert!(caption.split_whitespace().count() <= 35, "{caption}");
            }
        }
    }
}

#[test]
fn a_stop_after_a_goal_waits_for_that_goal_and_write_continues_the_story() {
    let lesson = Rc::new(source(PLAIN).lesson);
    let stops = lesson.parts[0].numbered_stops();
    let (mut player, mut session) = LessonPlayer::enter(lesson, 0).unwrap();
    let reached = |player: &LessonPlayer| {
        Vec::from_iter(stops.iter().filter(|it| player.has_reached(it)).map(|it| it.kind))
    };
    assert_eq!(reached(&player), [Kind::Caption, Kind::Goal]);
    assert_eq!(player.next_write(&session).as_deref(), Some("y=2"));

    player.show_solution(stops[1].block, &mut session).unwrap();
    assert_eq!(reached(&player), [Kind::Caption, Kind::Goal, Kind::Caption, Kind::Goal]);
    assert_eq!(player.next_write(&session), None);
}
