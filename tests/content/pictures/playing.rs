//! Plays each run at normal speed, and checks that only its tokens move.

use super::fonts::Fonts;
use super::messages::{Look, cards, words};
use super::runs::{self, Run};
use crate::support::sweep;
use quorarium_core::picture::layouts::stage;
use quorarium_core::picture::parts::layout::{Bounds, Layout};
use quorarium_core::picture::parts::message::Flights;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::picture::{Form, Shape};
use quorarium_core::scene::MessageScene;
use quorarium_core::session::pacing::traffic::{Tempo, Traffic, Trip};
use std::collections::BTreeSet;
use std::env;

/// The real time from one frame to the next, in microseconds. This is a slow device, on which tokens take long strides.
const FRAME: u64 = 50_000;

/// One in this many frames gets the checks of a paused picture too.
const CHECKED: usize = 5;

/// What has been seen in all runs so far.
#[derive(Default)]
struct Findings {
    complaints: BTreeSet<String>,
    /// How often a card was drawn in two consecutive frames.
    stays: usize,
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn cards_and_the_key_stand_still_while_a_run_plays() {
    let word = env::var("TEST_PICTURES").ok();
    let one_in = if word.is_some() { 1 } else { 23 };
    let frames = if sweep::is_large() { 400 } else { 100 };
    let (fonts, mut findings) = (Fonts::new(), Findings::default());
    for (number, (name, perform)) in sweep::sample(one_in, runs::all().into_iter().enumerate()) {
        if word.as_ref().is_none_or(|word| name.contains(word)) {
            let mut run = perform();
            // The runs take the sizes in turns, and the seed decides which comes first.
            let size = (number + (sweep::seed() - 1) as usize) % run.frames.len();
            play(&name, &mut run, (size, frames), &fonts, &mut findings);
        }
    }
    let Findings { complaints, stays } = findings;
    assert!(complaints.is_empty(), "{} complaints: {complaints:#?}", complaints.len());
    assert!(stays > 0, "no card was seen");
}

/// The parts of a frame that must stand still.
#[derive(Default)]
struct Fixed {
    /// Each card's words and bounds, and whether it is highlighted.
    cards: Vec<(String, bool, Bounds)>,
    /// The items of each part of the key.
    key: Vec<Shape>,
    /// True if a note or the speed meter takes the end of the key's line.
    has_notes: bool,
    /// The key explains the tally's marks only once a lesson reveals the tally.
    hides_count: bool,
    layout: Option<Layout>,
    messages: Vec<MessageScene>,
}

impl Fixed {
    fn of(shapes: &[Shape], layout: &Layout, trips: &[Trip], hides_count: bool) -> Fixed {
        let card = |(card, bounds): (&Shape, Bounds)| {
            let is_lit = matches!(&card.form, Form::Group { parts } if parts[0].class == "decides");
            (words(card), is_lit, bounds)
        };
        let key = shapes.iter().filter(|it| it.class == "looks" && it.key != "notes");
        Fixed {
            cards: cards(shapes).into_iter().map(card).collect(),
            key: key.cloned().collect(),
            has_notes: shapes.iter().any(|it| it.key == "notes" || it.key == "meter"),
            hides_count,
            layout: Some(layout.clone()),
            messages: trips.iter().map(|trip| trip.message.clone()).collect(),
        }
    }

    /// Compares a frame with the one before, unless the nodes have regrouped in between.
    fn changes_since(&self, before: &Fixed, stays: &mut usize) -> Vec<String> {
        let Some((new, old)) = self.layout.as_ref().zip(before.layout.as_ref()) else {
            return Vec::new();
        };
        if (&new.places, new.frame, new.beside) != (&old.places, old.frame, old.beside) {
            return Vec::new();
        }

        // Two nodes can broadcast the same thing, and then their cards read alike.
        let messages = || self.messages.iter().chain(&before.messages);
        let are_twins = |one: &MessageScene, other: &MessageScene| {
            let is_one_round = one.from == other.from || (one.is_reply && one.to == other.to);
            one.card == other.card && !is_one_round
        };
        let has_twin = |words: &str| {
            let mut named = messages().filter(|it| words.contains(&it.card.name));
            named.any(|one| messages().any(|other| are_twins(one, other)))
        };

        let mut wrong = Vec::new();
        for card in &self.cards {
            let has_left = |it: &&(String, bool, Bounds)| {
                (&it.0, it.1) == (&card.0, card.1) && !self.cards.contains(it)
            };
            if before.cards.contains(card) {
                *stays += 1;
            } else if before.cards.iter().any(|it| has_left(&it)) && !has_twin(&card.0) {
                wrong.push(format!("the card \"{}\" has moved", card.0));
            }
        }
        let may_change =
            self.has_notes || before.has_notes || self.hides_count != before.hides_count;
        if self.key != before.key && !may_change {
            wrong.push("the key has changed".to_string());
        }
        wrong
    }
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
    let mut traffic = Traffic::default();
    let mut before = Fixed::default();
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
            let scene = stretch.emphasis.show(session.scene());
            let layout = (stage::of(&scene).layout)(&scene, frame, stretch.beside);
            let beside = (stage::of(&scene).beside)(&scene, &layout, Seen::default());
            (scene, layout, beside)
        });
        let params =
            StageParams { frame, clock: scene.now, selected: None, beside: stretch.beside };
        let moving = stage::frame(scene, layout, params, Flights::new(traffic.trips()), beside);
        let shapes = [&beside[..], &moving].concat();

        let fixed = Fixed::of(&shapes, layout, traffic.trips(), stretch.emphasis.hides_count());
        let mut complaints = fixed.changes_since(&before, &mut findings.stays);
        if number % CHECKED == 0 {
            let look = Look { scene, layout, fonts, class: &stretch.class };
            let next = scene.moment.as_ref().map_or(&[][..], |moment| &moment.next);
            let is_shown = |trip: &&Trip| trip.is_drawn() || next.contains(&trip.message.number);
            let drawn = traffic.trips().iter().filter(is_shown);
            let messages: Vec<_> = drawn.map(|trip| &trip.message).collect();
            complaints.extend(look.check(&shapes, &messages));
        }
        let named = |it| format!("{name}, {}x{}: {it}", frame.width, frame.height);
        findings.complaints.extend(complaints.into_iter().map(named));
        before = fixed;
    }
}
