//! The picture of an overview is legible at every step, and draws only what its lesson has introduced.

use super::fonts::{Fonts, Text};
use super::meaning::misleading;
use crate::content::lessons::COURSE;
use quorarium_core::lesson::overview::Kind;
use quorarium_core::lesson::player::{LessonPlayer, Pending, perform};
use quorarium_core::picture::layouts::plain::why_rows;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::{Frame, Shape};
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::session::Session;
use std::rc::Rc;

/// The stage in windows of 1366×650, 390×844, 683×325 and 320×256.
pub const FRAMES: [(u32, u32); 4] = [(1_318, 382), (374, 508), (652, 292), (289, 462)];

/// The class of each element that a lesson has to introduce.
const ELEMENTS: [(PicturePart, &str); 6] = [
    (PicturePart::Timers, "timer"),
    (PicturePart::Count, "tallied"),
    (PicturePart::Count, "total"),
    (PicturePart::Terms, "bdg"),
    (PicturePart::Heartbeats, "beat"),
    (PicturePart::Logs, "log-row"),
];

pub fn draw(player: &LessonPlayer, session: &Session, (width, height): (u32, u32)) -> Vec<Shape> {
    let _names = session.use_display_names();
    let picture = player.picture_spec(session).assemble(session, session.scene());
    picture.shapes(Frame { width, height }, Beside::All, None)
}

/// The size in which the page draws the picture. It scales down only in the smallest window, or if groups do not fit side by side.
fn scaled(player: &LessonPlayer, session: &Session, (width, height): (u32, u32)) -> (u32, u32) {
    let picture = player.picture_spec(session).assemble(session, session.scene());
    let frame = picture.frame_for(Frame { width, height });
    let may_shrink = (width, height) == FRAMES[3] || why_rows(&picture.scene, width).is_some();
    if may_shrink { (frame.width, frame.height) } else { (width, height) }
}

/// Calls `look` at every stop before a goal is reached, with the stop's name and the step at which its movement began.
/// It takes the lessons whose ids have this ending, without the stops that have the lab's own picture, which has its own sweep.
pub fn visit(ending: &str, mut look: impl FnMut(&str, Kind, &LessonPlayer, &Session, u64)) {
    for (_, source) in COURSE
        .lessons
        .iter()
        .filter(|(_, it)| it.lesson.parts[0].has_captions && it.lesson.id.ends_with(ending))
    {
        let lesson = Rc::new(source.lesson.clone());
        for part in (0..lesson.own_parts()).filter(|part| !lesson.has_multi_raft(*part)) {
            let (mut player, mut session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
            for (index, stop) in lesson.parts[part].numbered_stops().iter().enumerate() {
                let from = session.position();
                while !player.has_reached(stop) && player.pending() != Pending::Goals {
                    player.go_on(&mut session).unwrap();
                }
                if !player.has_reached(stop) {
                    break;
                }
                let name = format!("{}/{}, stop {}", lesson.id, part + 1, index + 1);
                let shown = player.up_to(stop.end);
                if shown.picture_spec(&session).is_plain || shown.outlines_quorums() {
                    look(&name, stop.kind, &shown, &session, from);
                }
            }
        }
    }
}

pub fn illegible(texts: &[Text], (width, height): (u32, u32)) -> Vec<String> {
    let mut wrong = Vec::new();
    for (index, one) in texts.iter().enumerate() {
        let is_whole = one.bounds.is_in(Frame { width, height }) && !one.text.contains('…');
        wrong.extend((!is_whole).then(|| format!("\"{}\" is cut off", one.text)));
        let covered = texts[..index].iter().filter(|it| it.bounds.meets(&one.bounds));
        wrong.extend(covered.map(|it| format!("\"{}\" overlaps \"{}\"", one.text, it.text)));
    }
    wrong
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_text_is_cut_off_or_covered_at_any_step() {
    let fonts = Fonts::new();
    let mut wrong = Vec::new();
    visit("", |name, _, player, session, from| {
        let mut session = session.copy();
        // The earlier steps of a long movement only repeat its heartbeats.
        for step in from.max(session.position().saturating_sub(30))..=session.position() {
            session.seek(step);
            for frame in FRAMES {
                let frame = scaled(player, &session, frame);
                let shapes = draw(player, &session, frame);
                let texts = fonts.texts(&shapes, "stage");
                let problems = illegible(&texts, frame)
                    .into_iter()
                    .chain(misleading(&session.shown_scene(), &shapes));
                wrong.extend(problems.map(|it| format!("{name} in {frame:?}: {it}")));
            }
        }
    });
    wrong.sort();
    wrong.dedup();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_element_is_drawn_only_once_it_has_been_introduced() {
    let mut seen = Vec::new();
    visit("-overview", |name, _, player, session, _| {
        let shapes = draw(player, session, FRAMES[0]);
        let has = |class| shapes.iter().any(|it| it.class.split(' ').any(|own| own == class));
        let is_register = session.protocol() == "register";
        for (detail, class) in ELEMENTS.into_iter().filter(|(_, class)| has(*class)) {
            let is_store = is_register && detail == PicturePart::Logs;
            assert!(player.has_introduced(detail) || is_store, "{name} draws {class}");
            seen.push(class);
        }
    });
    assert!(ELEMENTS.iter().all(|(_, class)| seen.contains(class)), "{seen:?}");
}

#[test]
fn the_clients_have_their_display_names() {
    let fonts = Fonts::new();
    let mut words = Vec::new();
    visit("-overview", |_, _, player, session, _| {
        let texts = fonts.texts(&draw(player, session, FRAMES[0]), "stage");
        words.extend(texts.into_iter().map(|it| it.text));
    });
    assert!(["Ann", "Ben", "seat←Ann"].iter().all(|name| words.iter().any(|it| it == name)));
    assert!(!words.iter().any(|it| ["c1", "c2", "ann", "ben"].iter().any(|own| it.ends_with(own))));
}

#[test]
fn an_idle_client_stays_in_view_from_its_invitation_until_its_request_sets_out() {
    let fonts = Fonts::new();
    let mut drawn = Vec::new();
    visit("why-agree", |name, _, player, session, from| {
        if !["why-agree/1, stop 1", "why-agree/1, stop 2"].contains(&name) {
            return;
        }

        // A stop's movement begins in the state of the stop before it.
        let mut session = session.copy();
        session.seek(from);
        let texts = fonts.texts(&draw(player, &session, FRAMES[0]), "stage");
        drawn.push(["Ann", "Ben"].map(|client| texts.iter().any(|text| text.text == client)));
    });
    assert_eq!(drawn, [[true, false]; 2]);
}

#[test]
fn the_write_is_committed_while_one_log_is_still_empty() {
    let fonts = Fonts::new();
    let mut checked = 0;
    visit("-overview", |name, kind, player, session, _| {
        let asks_when = name.starts_with("raft-overview/3") || name.starts_with("zab-overview/2");
        if asks_when && kind == Kind::Answer {
            let texts = fonts.texts(&draw(player, session, FRAMES[0]), "stage");
            let copies = texts
                .iter()
                .filter(|it| it.owner.starts_with("log-") && it.text.ends_with("seat←Ann"));
            assert_eq!(copies.count(), 2, "{name}");
            checked += 1;
        }
    });
    assert_eq!(checked, 2);
}

#[test]
fn a_long_log_shows_its_latest_entry_and_counts_the_others() {
    let (_, source) =
        COURSE.lessons.iter().find(|(_, it)| it.lesson.id == "raft-overview").unwrap();
    let (player, mut session) = LessonPlayer::enter(Rc::new(source.lesson.clone()), 4).unwrap();
    for value in 1..=8 {
        perform(&mut session, &format!("request x={value}\nrun 60ms")).unwrap();
    }

    let texts = Fonts::new().texts(&draw(&player, &session, FRAMES[3]), "stage");
    let row: Vec<&str> =
        texts.iter().filter(|it| it.owner == "log-0").map(|it| &*it.text).collect();
    let folded: usize =
        row[1].trim_matches(|letter: char| !letter.is_ascii_digit()).parse().unwrap();
    assert_eq!((folded + row.len() - 2, row.last()), (9, Some(&"x←8")));
}

#[test]
fn a_variable_gets_a_column_and_entries_stand_under_their_indexes() {
    let source =
        quorarium_core::lesson::compile::read(include_str!("../../data/frozen/own-format8.md"))
            .unwrap();
    let (player, session) = LessonPlayer::enter(Rc::new(source.lesson), 0).unwrap();
    let texts = Fonts::new().texts(&draw(&player, &session, FRAMES[0]), "stage");
    let of = |owner: &str| {
        Vec::from_iter(texts.iter().filter(|it| it.owner == owner).map(|it| &*it.text))
    };
    assert_eq!(of("column0"), ["A.matchIndex", "–", "1", "1"]);
    assert_eq!((of("indexes"), of("log-1")), (vec!["1"], vec!["B", "T1 x←1"]));
    assert_eq!(of("client-0"), [""; 0]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_message_that_a_stop_is_about_has_a_card() {
    let mut missing = Vec::new();
    visit("", |name, _, player, session, _| {
        let scene = player.picture_spec(session).assemble(session, session.scene()).scene;
        let subject = scene.message.filter(|_| scene.shows(PicturePart::Card));
        let Some(number) = subject else { return };
        for frame in &FRAMES[..2] {
            let shapes = draw(player, session, *frame);
            let has = |key: &str| shapes.iter().any(|shape| shape.key == key);
            if has(&Target::Message(number).to_string()) && !has("card") {
                missing.push(format!("{name} in {frame:?}"));
            }
        }
    });
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

/// The words of one shape in the last picture of a lesson with these blocks.
fn words_at_the_end(blocks: &str, owner: &str) -> String {
    let front = "+++\nformat = 1\nid = \"own\"\ntitle = \"Own\"\nminutes = 1\n+++\n## One\n";
    let source = quorarium_core::lesson::compile::read(&format!("{front}{blocks}")).unwrap();
    let (mut player, mut session) = LessonPlayer::enter(Rc::new(source.lesson), 0).unwrap();
    while player.pending() != Pending::Nothing {
        player.go_on(&mut session).unwrap();
    }

    let texts = Fonts::new().texts(&draw(&player, &session, FRAMES[1]), "stage");
    let own = texts.into_iter().filter(|text| text.owner == owner);
    Vec::from_iter(own.map(|text| text.text)).join(" ")
}

#[test]
fn a_log_that_ends_before_the_first_index_in_view_does_not_look_empty() {
    let write = "request x=1\nsettle\n";
    let blocks = format!(
        "```scenario\ncluster raft 3\npicture plain with indexes\ntimeout A\nsettle\n{write}crash C\n{}```\nC is behind.\n",
        write.repeat(16)
    );
    assert_eq!(words_at_the_end(&blocks, "log-2"), "C 2 earlier");
}

#[test]
fn a_card_shows_the_field_that_the_feedback_names() {
    let blocks = "```scenario\ncluster raft 3\npicture plain\n```\n```predict\nask = \"Who campaigns?\"\n\
        choices = [\"A\", \"B\"]\nuntil = \"timeout A\"\nanswer = [\"A.role = candidate\", \"B.role = candidate\"]\n\
        why = [\"A sends `lastLogTerm`.\", \"B sends no `lastLogIndex`.\"]\n```\n```picture\nabout = \"message A->B\"\n```\n";
    let card = words_at_the_end(blocks, "card");
    assert!(card.contains("lastLogTerm") && !card.contains("lastLogIndex"), "{card}");
}
