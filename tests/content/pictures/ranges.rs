//! The plain picture of Multi-Raft agrees with its run, is legible at every size, and offers only actions that work.

use super::fonts::Fonts;
use super::overviews::illegible;
use crate::content::lessons::COURSE;
use crate::content::lessons::reader::Reader;
use quorarium_core::lesson::Block;
use quorarium_core::lesson::player::perform;
use quorarium_core::picture::charts::multi_raft::{Moment, actions, few};
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::{Frame, Shape};
use quorarium_core::playthrough::Run;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::simulation::Simulation;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::protocol::time::Micros;
use std::rc::Rc;

const LAPTOP: Frame = Frame { width: 846, height: 450 };

/// The stages of a laptop, a phone, a slide, and the smallest window.
const STAGES: [Frame; 4] = [
    LAPTOP,
    Frame { width: 374, height: 380 },
    Frame { width: 960, height: 330 },
    Frame { width: 289, height: 462 },
];

/// Three ranges on four stores. Their leaders are on s1, s3 and s4.
const SPREAD: &str = "cluster multi-raft stores=4 ranges=1 replicas=3; picture plain; seed 1; set keepalive range; run 5s; \
    split r1 at h; run 1s; split r2 at p; run 1s; move r2 s1->s4; run 3s; move r3 s2->s4; run 3s; \
    transfer r1 to s1; transfer r3 to s4; run 2s";

fn spread_and(statements: &str) -> MultiRaftSession {
    MultiRaftSession::run(&format!("{SPREAD}; {statements}").replace("; ", "\n"), None).unwrap()
}

fn present(session: &MultiRaftSession) -> Moment<'_> {
    Moment::new(session, session.multi_raft().now())
}

fn draw(moment: &Moment) -> Vec<Shape> {
    few::draw(moment, LAPTOP).unwrap().0
}

/// The texts of the shapes whose keys begin like this, in a line.
fn said(moment: &Moment, key: &str) -> String {
    let texts = Fonts::new().texts(&draw(moment), "stage");
    let own = texts.into_iter().filter(|text| text.owner.starts_with(key));
    Vec::from_iter(own.map(|text| text.text)).join(" | ")
}

fn keys_prefix() -> String {
    format!("cell-{}-", actions::KEYS)
}

fn keys(moment: &Moment) -> String {
    said(moment, &keys_prefix())
}

/// The text alternatives of the shapes whose keys begin like this.
fn alternatives(moment: &Moment, key: &str) -> Vec<String> {
    let own = draw(moment).into_iter().filter(|shape| shape.key.starts_with(key));
    own.map(|shape| shape.label.unwrap().text).collect()
}

/// Calls `look` after every click through the parts of the course that have the plain picture of Multi-Raft.
fn visit(mut look: impl FnMut(&str, &Reader<MultiRaftSession>)) {
    for (_, source) in &COURSE.lessons {
        let lesson = Rc::new(source.lesson.clone());
        for part in (0..lesson.own_parts()).filter(|part| lesson.has_multi_raft(*part)) {
            if !lesson.parts[part].blocks.iter().any(asks_for_plain) {
                continue;
            }
            let mut reader = Reader::<MultiRaftSession>::open(&lesson, part);
            let place = format!("{}/{}", lesson.id, part + 1);
            look(&place, &reader);
            while reader.go_on() {
                look(&place, &reader);
            }
        }
    }
}

fn asks_for_plain(block: &Block) -> bool {
    matches!(block, Block::Scenario(text) if text.contains("picture plain"))
}

fn at(reader: &Reader<MultiRaftSession>, instant: Micros) -> Moment<'_> {
    let mut moment = Moment::new(&reader.run, instant);
    moment.marked = reader.reading.shown().range();
    moment
}

#[test]
fn a_crash_leaves_only_the_range_that_the_store_led_without_a_leader() {
    let mut session = spread_and("crash s3; request apple=1 as c1; request kiwi=1 as c2; run 1s");
    let waiting = session.multi_raft().now();
    perform(&mut session, "run until leaderless = 0\nrun 2s").unwrap();

    // The picture of an earlier instant knows nothing of the later replies.
    let moment = Moment::new(&session, waiting);
    assert_eq!(keys(&moment), "a–g | h–o | no leader | p–z");
    assert_eq!(said(&moment, "node-2"), "Store s3 | crashed");
    assert_eq!(alternatives(&moment, "client"), ["c1, apple: confirmed", "c2, kiwi: waiting"]);
    let mut replicas = alternatives(&moment, "cell-");
    replicas.retain(|text| text.contains("'s replica on"));
    assert_eq!(
        replicas[..6],
        [
            "r1's replica on s1: leader.",
            "r1's replica on s2: follower.",
            "r1's replica on s3: down.",
            "r2's replica on s2: follower.",
            "r2's replica on s3: down.",
            "r2's replica on s4: follower.",
        ]
    );

    let moment = present(&session);
    assert_eq!(keys(&moment), "a–g | h–o | p–z");
    assert!(alternatives(&moment, "client")[1].starts_with("c2, kiwi: confirmed"));
}

#[test]
fn a_larger_cluster_is_a_grid_unless_a_range_is_marked_and_then_the_rest_is_counted() {
    let text =
        "cluster multi-raft stores=6 ranges=26\npicture plain\nrun 5s\nsplit r16 at pn\nrun 1s";
    let session = MultiRaftSession::run(text, None).unwrap();
    let mut moment = present(&session);
    assert!(few::draw(&moment, LAPTOP).is_none());

    moment.marked = RangeId::parse("r16");
    assert_eq!(keys(&moment), "o | p–pm | pn–pz | q");
    assert_eq!(said(&moment, "keys"), "Keys | 4 of 27 ranges");
}

#[test]
fn the_clients_that_do_not_fit_are_counted() {
    let requests = (1..=9).map(|client| format!("request key=1 as c{client}; "));
    let session = spread_and(&format!("{}run 1s", String::from_iter(requests)));

    let moment = present(&session);
    let folded: usize = said(&moment, "folded").trim_start_matches('+').parse().unwrap();
    assert_eq!(folded + alternatives(&moment, "client").len(), 9);
}

#[test]
fn every_frame_of_a_lesson_is_legible_and_has_about_thirty_controls_at_most() {
    const FRAMES_PER_MOVEMENT: u64 = 8;
    let (fonts, mut wrong, mut stops) = (Fonts::new(), Vec::new(), 0);
    visit(|place, reader| {
        let end = reader.run.multi_raft().now().0;
        let start = reader.reading.origin().map_or(end, |origin| origin.position);
        for frame in 0..=FRAMES_PER_MOVEMENT {
            let moment = at(reader, Micros(start + (end - start) * frame / FRAMES_PER_MOVEMENT));
            for stage in STAGES {
                let (shapes, Frame { width, height }) = few::draw(&moment, stage).expect(place);

                // A key can have any length, so it may be shortened.
                let mut texts = fonts.texts(&shapes, "stage");
                for keys in texts.iter_mut().filter(|text| text.owner.starts_with(&keys_prefix())) {
                    keys.text.retain(|letter| letter != '…');
                }
                let problems = illegible(&texts, (width, height));
                wrong.extend(problems.iter().map(|problem| format!("{place}, {width}: {problem}")));
            }

            let (shapes, targets) = (draw(&moment), actions::targets(&moment));
            assert!(targets.len() <= 30, "{place}");
            for target in targets {
                let shape = shapes.iter().find(|shape| shape.key == target.to_string());
                assert!(shape.unwrap().label.as_ref().is_some_and(|label| !label.text.is_empty()));
            }
        }
        stops += 1;
    });

    wrong.sort();
    wrong.dedup();
    assert!(stops > 30 && wrong.is_empty(), "{stops} stops:\n{}", wrong.join("\n"));
}

#[test]
fn every_invitation_has_its_tags_in_the_picture() {
    let mut choices = 0;
    visit(|place, reader| {
        let Some((invitation, statement)) = reader.reading.invitation(&reader.run) else { return };
        let moment = at(reader, reader.run.multi_raft().now());
        let (invited, targets) =
            (actions::invited(&moment, &invitation, &statement), actions::targets(&moment));

        let has_tag = |action: &actions::Action| targets.contains(&action.target.unwrap());
        assert!(invited.iter().all(has_tag), "{place}: {invited:?}");
        assert_eq!(invited.len() > 1, invitation.is_any, "{place}: {invited:?}");
        choices += usize::from(invitation.is_any);
    });
    assert!(choices >= 5, "{choices}");
}

#[test]
fn every_offered_action_changes_the_picture_and_can_be_undone() {
    for faults in ["run 1s", "crash s3; run 6s", "isolate s1; run 6s"] {
        let mut session = spread_and(faults);
        let (moment, state) = (present(&session), session.fingerprint());
        let before = draw(&moment);
        let targets = actions::targets(&moment).into_iter();
        let offered = Vec::from_iter(targets.flat_map(|target| actions::offered(&moment, target)));
        assert!(offered.len() > 12, "{offered:?}");

        for action in offered {
            let case = format!("{faults}; {}", action.statement);
            let start = session.point();
            session.act(&parse_statement(&action.statement).expect(&case)).expect(&case);
            session.play_out();
            assert!(draw(&present(&session)) != before, "{case}");

            session.return_to(&start).unwrap();
            assert_eq!(session.fingerprint(), state, "{case}");
        }
    }
}

#[test]
fn a_picture_with_five_ranges_offers_no_further_split() {
    let splits = |statements: &str| {
        actions::offered(&present(&spread_and(statements)), Target::Cell(actions::KEYS, 1)).len()
    };
    assert_eq!(splits("split r3 at t; run 1s"), 1);
    assert_eq!(splits("split r3 at t; split r2 at k; run 1s"), 0);
}

#[test]
fn a_what_if_says_what_became_of_the_ranges() {
    for (faults, action, headline, truth) in [
        ("run 1s", "crash s2", "No range has changed its leader.", "leaderless = 0"),
        ("run 1s", "crash s3", "r2 has a new leader, on ", "r2.leader != s3 and leaderless = 0"),
        ("run 1s", "transfer r2 to s2", "r2 has a new leader, on s2.", "r2.leader = s2"),
        ("run 1s", "split r1 at d", "The split has created r4.", "r4.members = r1.members"),
        ("run 1s", "move r1 s2->s4", "r1 is now on s1, s3 and s4.", "r1.members = [s1 s3 s4]"),
        ("crash s1; run 6s", "crash s2", "r1 has no quorum.", "unavailable = 1"),
        ("crash s3; run 6s", "crash s4", "r2 and r3 have no quorum.", "unavailable = 2"),
    ] {
        let mut session = spread_and(faults);
        let acted = session.multi_raft().now();
        session.act(&parse_statement(action).unwrap()).unwrap();
        session.play_out();

        let (said, _) = present(&session).outcome(acted);
        assert!(said.starts_with(headline), "{faults}; {action}: {said}");
        perform(&mut session, &format!("expect {truth}")).expect(action);
    }
}

#[test]
fn a_picture_that_multi_raft_cannot_have_is_an_error_that_names_its_line() {
    for (lines, advice) in [
        ("seed 1\npicture plain with locks", "only two pictures"),
        ("seed 1\npicture space-time", "only two pictures"),
        ("run 1s\npicture plain", "before the first action"),
        ("seed 1\nname c1=Ann", "needs a single cluster"),
    ] {
        let text = format!("cluster multi-raft stores=3 ranges=2\n{lines}");
        let error = MultiRaftSession::run(&text, None).err().expect(lines);
        assert!(error.line == 3 && error.message.contains(advice), "{lines}: {error}");
    }
}

#[test]
fn an_action_can_be_undone_before_any_time_has_passed() {
    let mut session = spread_and("crash s3; run 6s");
    let (state, start) = (session.fingerprint(), session.point());

    perform(&mut session, "restart s3").unwrap();
    session.return_to(&start).unwrap();
    assert_eq!(session.fingerprint(), state);
}
