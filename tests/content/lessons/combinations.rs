//! A lesson with captions can have any picture, a history, a plot or a comparison, in the player and on its static page.

use super::reader::Reader;
use super::{OTHER, file, source};
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::check::check;
use quorarium_core::lesson::collection::assemble;
use quorarium_core::lesson::reading::Heading;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::session::Session;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::site::static_pages;
use std::rc::Rc;

const LESSON: &str = include_str!("../../data/lessons/combinations.md");

fn lesson(text: &str) -> Rc<Lesson> {
    Rc::new(source(text).lesson)
}

fn open(number: usize) -> Reader<Session> {
    Reader::open(&lesson(LESSON), number - 1)
}

fn kind(reader: &Reader<Session>) -> PictureKind {
    reader.reading.shown().picture_spec(&reader.run).kind
}

/// True if the picture draws each node's state machine.
fn shows_values(reader: &Reader<Session>) -> bool {
    reader.reading.shown().picture_spec(&reader.run).has_values
}

#[test]
fn the_lesson_passes_its_check_and_has_a_panel() {
    check(&source(LESSON)).unwrap();

    // The history alone needs the height that a line would take.
    let (first_part, _) = LESSON.split_once("## A plot").unwrap();
    assert!(!lesson(first_part).has_line(0));
    assert!(lesson(&first_part.replace("\"dots\"", "")).has_line(0));
}

#[test]
fn a_history_stands_below_the_plain_picture_of_a_caption_with_more() {
    let reader = open(1);
    assert_eq!(kind(&reader), PictureKind::Plain);
    assert!(reader.reading.shown().shows_history());
    assert_eq!(reader.reading.folded(&reader.reading.passage()).len(), 1);
}

#[test]
fn a_plot_comes_with_its_caption_and_leaves_with_it() {
    let mut reader = open(2);
    assert!(reader.reading.plot().is_some_and(|text| text.contains("vary disk")));
    assert_eq!(reader.reading.folded(&reader.reading.passage()).len(), 1);

    reader.go_on();
    assert_eq!(reader.reading.plot(), None);
}

#[test]
fn quorums_and_a_scenario_choose_another_picture_than_the_plain_one() {
    let mut quorums = open(3);
    assert_eq!(kind(&quorums), PictureKind::Plain);
    quorums.go_on();
    assert!(quorums.reading.shown().outlines_quorums());

    for reader in [quorums, open(4)] {
        assert_eq!(kind(&reader), PictureKind::Full);
        assert!(shows_values(&reader));
    }
    assert_eq!(kind(&open(5)), PictureKind::SpaceTime);
}

#[test]
fn a_part_on_multi_raft_has_captions_and_marks_a_range() {
    let mut reader = Reader::<MultiRaftSession>::open(&lesson(LESSON), 5);
    let Heading::Headline(block) = reader.reading.heading() else { panic!("no headline") };
    let headline = reader.reading.shown().headline_of(block).unwrap();

    assert!(headline.starts_with("The leader of r1 is on s"), "{headline}");
    assert!(reader.reading.shown().range().is_some());
    assert_eq!(reader.reading.folded(&reader.reading.passage()).len(), 1);
    assert!(reader.go_on() && reader.reading.is_done());
}

#[test]
fn what_only_the_full_picture_has_is_introduced_for_the_whole_course() {
    let course = assemble(&[file(OTHER), file(("lessons/1-paxos/02-combinations.md", LESSON))]);
    let parts = course.lessons.iter().flat_map(|(_, source)| &source.lesson.parts);
    let hidden = Vec::from_iter(parts.map(|part| part.hides.contains(&PicturePart::Invariants)));

    let (before, from_there) = hidden.split_at(hidden.len() - 3);
    assert!(!before.contains(&false) && !from_there.contains(&true), "{hidden:?}");
}

#[test]
fn the_static_page_draws_the_picture_of_each_caption() {
    let mut files = static_pages::lesson(&source(LESSON), &[]).unwrap();
    let (_, page) = files.pop().unwrap();

    // A step's figure is either part of the page, or a file that it loads.
    let figure_above = |headline: &str| {
        let mut steps = page.split("<div class=\"step\"");
        let lead = format!("<b class=\"lead\">{headline}");
        let step = steps.find(|step| step.contains(&lead)).expect(headline);
        let (figure, _) = step.split_once("</figure>").unwrap();
        let is_loaded =
            |path: &str| figure.contains(&format!("src=\"{}\"", path.rsplit('/').next().unwrap()));
        let loaded = files.iter().find(|(path, _)| is_loaded(path));
        loaded.map_or(figure.to_string(), |(_, still)| still.clone())
    };
    for (headline, drawn) in [
        ("Ann has written", "class=\"client-history\""),
        ("Ann has written", ">Ben<"),
        ("A write waits", "Slow disks make slow writes."),
        ("The cluster is back", "class=\"stage raft"),
        ("Other protocols", "ZAB"),
        ("A majority has stored", "class=\"quorum"),
        ("Every node is drawn", "class=\"cell state\""),
        ("Each arrow", "Space-time"),
        ("The leader of r1", "r1"),
    ] {
        let figure = figure_above(headline);
        assert!(figure.contains(drawn), "the figure of \"{headline}\" lacks {drawn}");
    }
}
