//! Tests what tokens and cards show, and where they stand.

use super::lane::Lane;
use super::*;
use crate::picture::layouts::stage;
use crate::picture::parts::layout::{Beside, Bounds, length};
use crate::picture::parts::viewpoint;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::{Form, Frame, Point};
use crate::session::opening::open::open_within;
use crate::session::pacing::traffic::{Tempo, Traffic};
use quorarium_engine::protocol::time::Micros;

const LAPTOP: Frame = Frame { width: 1_366, height: 438 };
const PHONE: Frame = Frame { width: 390, height: 596 };

/// C's reply has just committed x←1. D's reply is in flight, and B's has arrived.
const COMMITTED: &str = "cluster raft 5; timeout A; settle; network manual; request x=1; \
    deliver A->B; deliver A->C; deliver A->D; deliver B->A; deliver C->A";

/// Every backup has sent its Prepares, and D is Byzantine.
const LYING: &str = "cluster pbft 4; byzantine D; request x=1; run until sent.Prepare = 9";

/// The scene at the end of a scenario whose lines are separated by semicolons.
fn scene(lines: &str) -> ShownScene {
    let text = lines.replace("; ", "\n");
    let opened = open_within(&text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert_eq!(opened.problems, [], "{text}");
    opened.session.shown_scene()
}

fn still(scene: &ShownScene, frame: Frame, beside: Beside) -> Vec<Shape> {
    let look = StageParams { frame, clock: scene.now, selected: None, beside };
    stage::of(scene).shapes(scene, look)
}

/// Draws the messages into an otherwise empty picture.
fn draw_alone(scene: &ShownScene, layout: &Layout, flights: Flights) -> Layers {
    draw(scene, layout, flights, &|| FreeSpace::new(Bounds::of(layout.frame)))
}

fn text(shape: &Shape) -> String {
    match &shape.form {
        Form::Text { text, .. } => format!("{text}|"),
        Form::Group { parts } => parts.iter().map(text).collect(),
        _ => String::new(),
    }
}

/// The texts of each shape with this class.
fn texts(shapes: &[Shape], class: &str) -> Vec<String> {
    shapes.iter().filter(|it| it.has_class(class)).map(text).collect()
}

fn cards(lines: &str, frame: Frame) -> Vec<String> {
    texts(&still(&scene(lines), frame, Beside::All), "docked")
}

fn tokens(lines: &str, frame: Frame) -> Vec<String> {
    texts(&still(&scene(lines), frame, Beside::All), "msg")
}

fn distance(one: Point, other: Point) -> i32 {
    length(one.x.0 - other.x.0, one.y.0 - other.y.0)
}

#[test]
fn one_card_covers_a_broadcast_whose_copies_look_alike() {
    let sent = "cluster raft 5; timeout A; settle; request x=1";
    assert_eq!(cards(sent, LAPTOP), ["x←1|AppendEntries|T1 · index 2|"]);
    assert_eq!(cards(sent, PHONE), ["x←1|A: AppendEntries|T1 · index 2|"]);
    assert_eq!(tokens(sent, PHONE), ["x←1|"; 4]);
}

#[test]
fn the_deciding_reply_touches_its_receiver_and_its_card_covers_the_others() {
    let scene = scene(COMMITTED);
    let shapes = still(&scene, LAPTOP, Beside::All);
    let layout = (stage::of(&scene).layout)(&scene, LAPTOP, Beside::All);
    let deciding = shapes.iter().find(|it| it.key == "deciding").unwrap();
    assert!(distance(deciding.at, layout.places[0]) <= layout.outer() + 150);

    let replies = shapes.iter().filter(|it| it.has_class("docked") && text(it).contains("Success"));
    let replies: Vec<&Shape> = replies.collect();
    assert_eq!(replies.len(), 1);
    assert!(distance(replies[0].at, layout.places[2]) < 3 * layout.outer());

    let halos = shapes.iter().filter(|it| it.has_class("touched"));
    assert_eq!(halos.map(|it| &*it.key).collect::<Vec<_>>(), ["node-0"]);
}

#[test]
fn the_messages_of_a_key_moment_stay_docked_until_one_is_selected() {
    let scene = scene("cluster raft 3; timeout A; run until leader = A");
    let layout = (stage::of(&scene).layout)(&scene, LAPTOP, Beside::All);
    let trips = scene.trips_at_rest(scene.now);
    let next = &scene.moment.as_ref().unwrap().next;
    let held = Flights::new(&trips);
    let has_token = |flights: Flights| {
        draw_alone(&scene, &layout, flights)
            .tokens
            .iter()
            .any(|it| it.key == format!("message-{}", next[0]))
    };

    let cards = texts(&draw_alone(&scene, &layout, held).cards, "docked");
    assert!(cards.iter().any(|it| it.contains("Next: AppendEntries")), "{cards:?}");
    assert!(!has_token(held) && held.is_stack(&scene, next[0]));
    assert!(has_token(Flights { selected: Some(next[0]), ..held }));
}

#[test]
fn a_lie_shows_what_is_false_at_every_size() {
    for (change, token, line) in [
        ("request=x=9", "x←9|", "x←9, not x←1|"),
        ("sequence=2", "sequence 2|", "sequence 2, not 1|"),
    ] {
        let lines = format!("{LYING}; change D->B Prepare {change}");
        for frame in [LAPTOP, PHONE] {
            assert!(tokens(&lines, frame).contains(&token.to_string()), "{change} in {frame:?}");
        }
        let card = &cards(&lines, LAPTOP)[0];
        assert!(
            card.starts_with(&format!("{token}Prepare to B|")) && card.ends_with(line),
            "{card}"
        );
    }
}

#[test]
fn every_promise_shows_the_value_that_it_reports() {
    let lines = "cluster paxos proposers=2 acceptors=3 learners=1; propose P1 X; settle; \
        network manual; propose P2 Y; deliver P2->A1; deliver P2->A2; deliver P2->A3";
    for frame in [LAPTOP, PHONE] {
        assert_eq!(tokens(lines, frame), ["1.P1 X|"; 3]);
    }
}

#[test]
fn a_promise_for_several_slots_shows_each_value() {
    let lines = "cluster multi-paxos 3; timeout A; settle; network manual; request x=1; \
        request x=2 as c2; deliver A->C all; timeout B; deliver B->C";
    assert!(tokens(lines, PHONE).contains(&"x←1|x←2|".to_string()));
}

#[test]
fn small_and_crowded_pictures_have_one_card() {
    assert_eq!(cards(LYING, LAPTOP).len(), 3);
    assert_eq!(cards(LYING, PHONE).len(), 1);
    assert_eq!(cards(&LYING.replace("pbft 4", "pbft 7").replace('9', "36"), LAPTOP).len(), 1);

    let contested =
        "cluster raft 5; network manual; timeout A; timeout B; timeout C; timeout D; timeout E";
    assert_eq!(cards(contested, LAPTOP).len(), 4);
    let start_page = still(&scene(contested), Frame { width: 744, height: 470 }, Beside::Writes);
    assert_eq!(texts(&start_page, "docked").len(), 1);
}

#[test]
fn the_start_page_has_a_card_only_for_a_broadcast_and_no_client_or_badge() {
    let calm = |lines: &str| {
        let scene = scene(&format!("cluster raft 5; timeout A; settle; {lines}"));
        still(&scene, Frame { width: 680, height: 410 }, Beside::Writes)
    };

    assert!(texts(&calm("heartbeat A"), "docked").is_empty());
    assert!(texts(&calm("set client-network on; request x=1"), "msg").is_empty());
    let write = calm("request x=1; run until A.log.length = 2");
    let cards = texts(&write, "docked");
    assert!(cards.len() == 1 && cards[0].contains("Append|"), "{cards:?}");
    assert!(!texts(&write, "msg").concat().contains('x'));
    assert!(!write.iter().any(|it| it.has_class("bdg") || it.key.contains("client")));
}

#[test]
fn a_heartbeat_is_a_dot_unless_it_brings_a_new_term() {
    let dots = |lines: &str| texts(&still(&scene(lines), LAPTOP, Beside::All), "beat").len();
    assert_eq!(dots("cluster raft 3; timeout A; settle; heartbeat A"), 2);
    assert_eq!(dots("cluster raft 3; crash C; timeout A; settle; restart C; heartbeat A"), 1);
}

#[test]
fn messages_on_one_link_stack_unless_the_reader_can_pick_each() {
    let two = "cluster raft 2; timeout A; settle; network manual; heartbeat A; heartbeat A";
    assert_eq!(tokens(two, LAPTOP), ["", ""]);
    assert_eq!(tokens(&format!("{two}; heartbeat A"), LAPTOP), ["×3|"]);
}

#[test]
fn a_token_on_a_phone_is_a_target_for_a_finger() {
    let shapes = still(&scene("cluster raft 3; timeout A"), PHONE, Beside::All);
    let tokens: Vec<&Shape> = shapes.iter().filter(|it| it.has_class("cap")).collect();
    assert_eq!(tokens.len(), 2);
    for token in tokens {
        let Form::Group { parts } = &token.form else { panic!("{token:?}") };
        assert_eq!(parts.last().unwrap().form, Form::rect(440, 440, 220));
        assert!(token.label.as_ref().unwrap().text.starts_with("T1: RequestVote"));
    }
}

#[test]
fn a_waiting_token_keeps_its_distance_and_an_arriving_one_never_goes_back() {
    let scene = scene("cluster raft 5; timeout A");
    let layout = (stage::of(&scene).layout)(&scene, LAPTOP, Beside::All);
    for message in &scene.messages {
        let MessageEnd::Node(to) = message.to else { panic!("{message:?}") };
        let lane = Lane::new(&scene, &layout, message).unwrap();
        let left = |progress| distance(lane.place(progress, (240, 240), 0).0, layout.edge(to, 0));
        assert!(left(750) >= 415 && left(1_000) <= 160, "{} {}", left(750), left(1_000));
        assert!((0..20).all(|step| left(50 * step) >= left(50 * step + 50)));
    }
}

#[test]
fn a_long_queue_of_tokens_ends_at_its_sender() {
    let scene = scene("cluster raft 5; timeout A");
    let layout = (stage::of(&scene).layout)(&scene, PHONE, Beside::All);
    let lane = Lane::new(&scene, &layout, &scene.messages[0]).unwrap();

    let (last, _) = lane.place(750, (600, 240), 9);
    assert!(distance(last, layout.places[0]) <= 2 * layout.outer());
}

#[test]
fn a_vote_that_its_sender_has_changed_gets_no_card() {
    let lines = "cluster zab 5; network manual; deliver E->A; deliver A->E";
    let cards = cards(lines, LAPTOP).concat();
    assert!(cards.contains("Vote for E") && !cards.contains("Vote for A"), "{cards}");
    assert!(tokens(lines, LAPTOP).contains(&"A|".to_string()));
}

#[test]
fn a_heartbeat_does_not_count_as_a_copy_of_an_entry() {
    let lines = "cluster multi-paxos 2; timeout A; settle; network manual; heartbeat A; heartbeat A; \
        request x=1";
    assert_eq!(tokens(lines, LAPTOP), ["×2|", "x←1|"]);
}

#[test]
fn the_card_of_a_promise_for_several_slots_names_their_values() {
    let lines = "cluster multi-paxos 3; timeout A; settle; network manual; request x=1; \
        deliver A->C; drop all; timeout B; deliver B->C";
    assert!(cards(lines, LAPTOP).concat().contains("reports x←1"), "{:?}", cards(lines, LAPTOP));
}

#[test]
fn a_named_message_gets_a_card_even_if_its_sender_has_no_dock() {
    let scene = scene(
        "cluster paxos proposers=4 acceptors=3 learners=0; network manual; \
        propose P1 X; propose P2 Y; deliver P2->A1; deliver P1->A1",
    );
    let nack = scene.messages.iter().find(|it| it.kind == "Nack").unwrap().number;
    let trips = scene.trips_at_rest(scene.now);

    for frame in [LAPTOP, PHONE] {
        let layout = (stage::of(&scene).layout)(&scene, frame, Beside::All);
        let flights = Flights { named: Some(nack), ..Flights::new(&trips) };
        let cards = texts(&draw_alone(&scene, &layout, flights).cards, "docked");
        assert!(cards[0].contains("Nack") && cards[0].contains("A1"), "{cards:?}");
    }
}

#[test]
fn the_tokens_of_rival_proposers_never_hide_each_other() {
    let mut scene = scene("cluster paxos 5; propose P1 X; run until sent.Accept = 5; propose P2 Y");
    scene.moment = None;
    for frame in [LAPTOP, PHONE] {
        for passed in (0..4_000).step_by(100) {
            let clock = scene.now + Micros(passed);
            let look = StageParams { frame, clock, selected: None, beside: Beside::All };
            let shapes = stage::of(&scene).picture(&scene, viewpoint::Seen::default(), look);
            let tokens = Vec::from_iter(shapes.iter().filter(|it| it.has_class("msg")));
            assert!(tokens.len() >= 10);
            for (index, one) in tokens.iter().enumerate() {
                let is_clear = tokens[..index].iter().all(|it| distance(it.at, one.at) >= 240);
                assert!(is_clear, "{} after {passed} µs in {frame:?}", one.key);
            }
        }
    }
}

#[test]
fn a_held_message_has_its_own_token_which_says_so() {
    let sent = "cluster raft 3; timeout A; settle; request x=1; duplicate A->B";
    assert_eq!(tokens(sent, LAPTOP).len(), 2);

    let shapes = still(&scene(&format!("{sent}; hold A->B")), LAPTOP, Beside::All);
    let names = shapes.iter().filter_map(|it| it.label.as_ref());
    assert_eq!(texts(&shapes, "msg").len(), 3);
    assert_eq!(names.filter(|it| it.text.ends_with("held in flight from A to B")).count(), 1);
}

/// Plays eight seconds at 60 frames per second, and counts the moves of a token by more than its height.
fn jumps(text: &str, frame: Frame, remembers: bool) -> usize {
    let mut session = open_within(text, None).unwrap().session;
    let (mut traffic, tempo) = (Traffic::default(), Tempo::new(4));
    let (mut drawn, mut jumps) = (Vec::new(), 0);
    for _ in 0..480 {
        traffic.follow(&session);
        traffic.begin_frame();
        traffic.pass(16_667, tempo);
        while traffic.time_left(tempo) == 0 && session.step() {
            traffic.follow(&session);
        }

        let scene = session.shown_scene();
        let stage = stage::of(&scene);
        let layout = (stage.layout)(&scene, frame, Beside::All);
        let beside = (stage.beside)(&scene, &layout, Seen::default());
        let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
        let previous: &[Shape] = if remembers { &drawn } else { &[] };
        let flights = Flights { previous, ..Flights::new(traffic.trips()) };
        let mut tokens = stage::frame(&scene, &layout, params, flights, &beside);
        tokens.retain(|it| it.has_class("msg") && it.has_class("cap"));

        let has_jumped = |token: &&Shape| {
            drawn.iter().any(|it| it.key == token.key && distance(it.at, token.at) > 240)
        };
        jumps += tokens.iter().filter(has_jumped).count();
        drawn = tokens;
    }
    jumps
}

#[test]
fn tokens_glide_around_obstacles_during_playback() {
    let runs = ["cluster zab 3", "cluster pbft 4\nrequest x=1"];
    let [without, with] = [false, true].map(|remembers| {
        runs.map(|text| [LAPTOP, PHONE].map(|frame| jumps(text, frame, remembers)))
    });
    let total = |counts: [[usize; 2]; 2]| counts.as_flattened().iter().sum::<usize>();
    assert!(2 * total(with) < total(without), "{with:?} against {without:?}");
}
