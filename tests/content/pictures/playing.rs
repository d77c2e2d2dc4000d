//! Plays each run at normal speed, and checks the cards while they move.

use super::fonts::Fonts;
use super::messages::{Look, cards};
use super::runs::{self, Run};
use crate::full_run::repetitions;
use quorarium::render::Shape;
use quorarium::render::layout::length;
use quorarium::render::message::{Board, Flights};
use quorarium::render::stage::{self, Seen, StageParams};
use quorarium::session::traffic::{Tempo, Traffic};
use std::collections::BTreeSet;
use std::env;

/// The real time from one frame to the next, in microseconds. This is a slow device, on which cards take long strides.
const FRAME: u64 = 50_000;

/// The cards move in every frame, and one in this many frames is checked.
const CHECKED: usize = 5;

/// A card that moves farther than this in one frame jumps, in tenths of a pixel.
const JUMP: i32 = 1_000;

/// What has been seen in all runs so far.
#[derive(Default)]
struct Findings {
    complaints: BTreeSet<String>,
    /// How often a card was drawn in two consecutive frames, and how often it jumped between them.
    moves: usize,
    jumps: usize,
}

#[test]
fn moving_cards_cover_nothing_and_rarely_jump() {
    let word = env::var("TEST_PICTURES").ok();
    let (one_in, frames) = repetitions((if word.is_some() { 1 } else { 23 }, 100), (1, 400));
    let (fonts, mut findings) = (Fonts::new(), Findings::default());
    for (number, (name, perform)) in runs::all().into_iter().enumerate().step_by(one_in) {
        if word.as_ref().is_none_or(|word| name.contains(word)) {
            let mut run = perform();
            // A default run takes the sizes in turns.
            let sizes = repetitions(1, run.frames.len());
            for size in (0..run.frames.len()).cycle().skip(number).take(sizes) {
                play(&name, &mut run, (size, frames), &fonts, &mut findings);
            }
        }
    }
    let Findings { complaints, moves, jumps } = findings;
    println!("{jumps} of {moves} moves of a card are jumps");
    assert!(complaints.is_empty(), "{} complaints: {complaints:#?}", complaints.len());
    assert!(moves > 0 && jumps * 100 < moves, "{jumps} of {moves} moves of a card are jumps");
}

/// Plays up to this many frames of a run at one of its sizes.
fn play(
    name: &str,
    run: &mut Run,
    (size, frames): (usize, usize),
    fonts: &Fonts,
    findings: &mut Findings,
) {
    let (frame, tempo) = (run.frames[size], Tempo::new(4));
    let Run { session, stretches, .. } = run;
    let (mut traffic, mut board, mut drawn) =
        (Traffic::default(), Board::default(), Vec::<Shape>::new());
    session.seek(*stretches[0].steps.start());
    let mut still = None;
    for number in 0..frames {
        traffic.follow(session);
        traffic.begin_frame();
        traffic.pass(FRAME, tempo);
        while traffic.time_left(tempo) == 0 && session.position() < session.last_step() {
            session.step();
            traffic.follow(session);
            still = None;
        }
        let stretch = stretches.iter().find(|it| it.steps.contains(&session.position()));
        let Some(stretch) = stretch.filter(|_| session.position() < session.last_step()) else {
            return;
        };
        let (scene, layout, beside) = &*still.get_or_insert_with(|| {
            let mut scene = session.scene();
            stretch.emphasis.apply(&mut scene);
            let layout = (stage::of(&scene).layout)(&scene, frame, stretch.beside);
            let beside = (stage::of(&scene).beside)(&scene, &layout, Seen::default());
            (scene, layout, beside)
        });
        let params =
            StageParams { frame, clock: scene.now, selected: None, beside: stretch.beside };
        let flights = Flights { trips: traffic.trips(), selected: None, shows_cards: true };
        let shapes = stage::of(scene).frame(scene, params, &mut board, flights, beside);
        for (card, _) in cards(&shapes) {
            if let Some(before) = drawn.iter().find(|it| it.key == card.key) {
                findings.moves += 1;
                findings.jumps += usize::from(
                    length(card.at.x.0 - before.at.x.0, card.at.y.0 - before.at.y.0) > JUMP,
                );
            }
        }
        if number % CHECKED == 0 {
            let look = Look { scene, layout, fonts, class: &stretch.class };
            let messages = traffic.trips().iter().filter(|trip| trip.is_drawn()).count();
            for complaint in look.check(&[&beside[..], &shapes].concat(), messages) {
                findings
                    .complaints
                    .insert(format!("{name}, {}x{}: {complaint}", frame.width, frame.height));
            }
        }
        drawn = shapes;
    }
}
