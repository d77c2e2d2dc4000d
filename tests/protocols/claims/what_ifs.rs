//! Whatever a reader does at a stop, the what-if says what matters, and every sentence of it is true.

mod deciding;
mod load;
mod multi_raft;
mod planted;
mod reading;
mod reasons;
mod relevance;
mod routes;
mod services;
mod truth;

use super::checker::{Checker, Findings};
use super::runs::visit;
use crate::support::files::files_below;
use crate::support::sweep;
use quorarium::web::lab::state::{LabState, fresh_text};
use quorarium_core::explain::stall::{Span, WhatIf};

use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::{Lesson, compile};
use quorarium_core::playthrough::{Movement, Playthrough, Way};
use quorarium_core::scenario::parse::parse_line;
use quorarium_core::scenario::presets::LECTURES;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::sim::world::World;
use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::rc::Rc;

/// The length of a frame in which a what-if is watched, in milliseconds.
const FRAME_MS: u32 = 50;

/// A stop at which a reader acts.
struct Stop {
    name: String,
    session: Session,
    /// The reader's place, if the stop is a lesson's.
    reading: Option<Reading>,
}

/// A what-if that has been played.
struct Played {
    session: Session,
    before: World,
    span: Span,
    told: WhatIf,
    way: Way,
}

impl Stop {
    fn of_scenario(text: &str) -> Stop {
        let opened = open_scenario(&text.replace("; ", "\n")).unwrap();
        assert_eq!(opened.problems, [], "{text}");
        Stop { name: text.to_string(), session: opened.session, reading: None }
    }

    /// The stop of a lesson's part at which a headline with these words first appears, or else its first stop.
    fn of_lesson(id: &str, part: usize, headline: &str) -> Stop {
        let (player, mut session) = LessonPlayer::enter(lesson(id), part - 1).unwrap();
        let mut reading = Reading::new(player);
        for passage in 0..reading.passages().len() {
            session = reading.go_to(passage, &mut session).unwrap_or(session);
            let shown = reading.shown();
            let has_words =
                |block| shown.headline_of(block).is_some_and(|words| words.contains(headline));
            if headline.is_empty() || reading.passage().blocks().any(has_words) {
                return Stop {
                    name: format!("{id}/{part}"),
                    session,
                    reading: Some(reading.clone()),
                };
            }
        }
        panic!("{id}/{part} has no headline with {headline:?}");
    }

    /// The stop to which an address such as `raft-overview/4?stop=1` leads.
    fn at(address: &str) -> Stop {
        let (id, rest) = address.split_once('/').unwrap();
        let (part, stop) = rest.split_once("?stop=").unwrap();
        let (player, mut session) =
            LessonPlayer::enter(lesson(id), part.parse::<usize>().unwrap() - 1).unwrap();
        let mut reading = Reading::new(player);
        session =
            reading.go_to(reading.linked(stop.parse().unwrap()), &mut session).unwrap_or(session);
        Stop { name: address.to_string(), session, reading: Some(reading) }
    }

    /// Performs the statements of a line, and plays to their outcome. Returns `None` if one of them is impossible here.
    fn what_if(&self, line: &str) -> Option<Played> {
        let mut session = self.session.copy();
        let before = session.world().clone();
        let mut playthrough =
            self.reading.clone().map_or_else(|| Playthrough::of_story(""), Playthrough::of_lesson);
        // At a goal, only a slide makes a what-if of a move.
        playthrough.is_presented = playthrough.is_at_goal();
        for statement in line.split("; ").flat_map(|text| parse_line(text).unwrap()) {
            playthrough.act(&statement, &mut session).ok()?;
        }
        playthrough.ask_for_outcome(&session);
        let Movement::InRun(Some(way)) = playthrough.play_outcome(&mut session) else {
            return None;
        };

        let (span, _) = playthrough.last_move()?.outcome()?;
        let told = playthrough.answer(&session)?.clone();
        Some(Played { session, before, span, told, way })
    }

    /// The state after a what-if, from which the reader goes on.
    fn after(&self, line: &str, played: &Played) -> Stop {
        Stop {
            name: format!("{}, {line}", self.name),
            session: played.session.copy(),
            reading: self.reading.clone(),
        }
    }
}

impl Played {
    fn sentences(&self) -> Vec<&str> {
        [&self.told.headline].into_iter().chain(&self.told.details).map(String::as_str).collect()
    }

    fn text(&self) -> String {
        self.sentences().join(" ")
    }

    /// The start of what Why? says.
    fn why(&self) -> String {
        let _names = self.session.use_display_names();
        if let Some(why_not) = self.told.wait.and_then(|subject| self.session.why_not(subject)) {
            return why_not.answer.join(" ");
        }
        let sentences = self.session.why_decided(&self.told.decided).sentences;
        Vec::from_iter(
            sentences.iter().take(2).flat_map(|sentence| [&*sentence.what, &*sentence.why]),
        )
        .join(" ")
    }

    /// The milliseconds for which it plays at normal speed. No deciding step may be skipped.
    fn watch(&self) -> u32 {
        let mut lab = LabState::new(self.session.copy());
        lab.play_way(Some(self.way.clone()));
        let skipped = self.way.skipped(&self.session);
        for step in &self.told.deciding_steps {
            assert!(
                !skipped.iter().any(|stretch| stretch.contains(&(step - 1))),
                "step {step} of {:?}",
                self.told
            );
        }

        let mut watched = 0;
        while lab.playback.is_moving() {
            watched += FRAME_MS;
            lab.tick(watched.into());
        }
        watched
    }
}

/// The lessons in the folders that `is_wanted`, without the translations, which have their language in their name.
fn lessons_in(is_wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = Rc<Lesson>> {
    let is_original = |file: &PathBuf| !file.file_stem().unwrap().to_string_lossy().contains('.');
    let files = files_below("lessons", "md").into_iter().filter(is_original);
    files.filter(move |file| is_wanted(&file.parent().unwrap().to_string_lossy())).map(read)
}

fn lesson(id: &str) -> Rc<Lesson> {
    let is_it = |file: &PathBuf| {
        file.file_stem()
            .unwrap()
            .to_string_lossy()
            .split_once('-')
            .is_some_and(|(_, own)| own == id)
    };
    read(files_below("lessons", "md").into_iter().find(is_it).unwrap())
}

fn read(file: PathBuf) -> Rc<Lesson> {
    Rc::new(compile::read(&fs::read_to_string(file).unwrap()).unwrap().lesson)
}

/// The stops of a part at which an action is a what-if, each with the index of its first passage.
fn stops_of_part(lesson: &Rc<Lesson>, part: usize) -> Vec<Stop> {
    let (player, mut session): (_, Session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
    let mut reading = Reading::new(player);
    let mut stops: Vec<Stop> = Vec::new();

    let mut next = Some(0);
    while let Some(passage) = next {
        session = reading.go_to(passage, &mut session).unwrap_or(session);
        let is_new =
            stops.last().is_none_or(|last| last.session.fingerprint() != session.fingerprint());
        if is_new && !reading.is_at_goal() {
            let name = format!("{}/{}, passage {passage}", lesson.id, part + 1);
            stops.push(Stop { name, session: session.copy(), reading: Some(reading.clone()) });
        }
        next = reading.next();
    }
    stops
}

fn stops_of_lectures() -> Vec<Stop> {
    let mut stops = Vec::new();
    for lecture in LECTURES {
        let mut session = open_scenario(lecture.text).unwrap().session;
        let mut steps = Vec::from_iter(
            session.stops().iter().flat_map(|stop| stop.captions()).map(|caption| caption.step),
        );
        steps.dedup();
        for step in steps {
            session.seek(step);
            let name = format!("{}/{} at {step}", lecture.protocol, lecture.name);
            stops.push(Stop { name, session: session.copy(), reading: None });
        }
    }
    stops
}

#[derive(Default)]
struct Sweep {
    /// One move in this many is played, and `turn` counts the moves.
    stride: u32,
    turn: u32,
    findings: Findings,
    faults: Vec<String>,
    durations: Vec<u32>,
    /// The number of times that each answer was given, and an example.
    answers: BTreeMap<(&'static str, String), (usize, String)>,
}

impl Sweep {
    /// A sweep that plays one move in `stride`. A larger budget plays more, and another seed plays other ones.
    fn new(stride: u32) -> Sweep {
        Sweep {
            stride: stride.div_ceil(sweep::scaled(1)) | 1,
            turn: sweep::seed(),
            ..Sweep::default()
        }
    }

    /// Plays a crash, an isolation, a pause and a cut link at each node, each of those undone again, two crashes in a row, and the
    /// release of a lock. The stops and the nodes take turns, so that a small budget still reaches every lesson.
    fn stop(&mut self, stop: &Stop) {
        let world = stop.session.world();
        let names = world.cluster().names();
        let is_idle = |node| {
            world
                .cluster()
                .program(node)
                .is_some_and(|program| ["client", "resource"].contains(&program.role))
                && reading::shown(world, node, "lock") == "none"
                && stop
                    .session
                    .world()
                    .clients()
                    .iter()
                    .all(|(client, _)| world.cluster().client(client) != Some(node))
        };

        for (index, node) in world.cluster().nodes().enumerate().filter(|(_, node)| !is_idle(*node))
        {
            let (name, next) = (&names[index], &names[(index + 1) % names.len()]);
            let mut moves = vec![
                (format!("crash {name}"), vec![format!("restart {name}"), format!("crash {next}")]),
                (format!("isolate {name}"), vec![format!("heal {name}-*")]),
                (format!("pause {name}"), vec![format!("resume {name}")]),
                (format!("cut {name}-{next}"), vec![format!("heal {name}-{next}")]),
            ];
            if reading::shown(world, node, "lock") == "held" {
                moves.push((format!("recipe {name} release"), Vec::new()));
            }

            for (first, seconds) in moves {
                self.turn += 1;
                if !self.turn.is_multiple_of(self.stride) {
                    continue;
                }
                let Some(played) = self.try_out(stop, &first) else { continue };
                let later = stop.after(&first, &played);
                seconds.iter().for_each(|second| drop(self.try_out(&later, second)));
            }
        }
    }

    fn try_out(&mut self, stop: &Stop, line: &str) -> Option<Played> {
        let played = stop.what_if(line)?;
        let (run, text) = (format!("{}, {line}", stop.name), played.text());

        let mut checker = Checker::new(&mut self.findings, &run);
        let earlier = (1..=played.span.from).filter_map(|step| played.session.record(step));
        earlier.for_each(|record| checker.note(record.kind));

        let last = played.session.position();
        let claims = truth::claims(&played);
        visit(&played.session, played.span.from + 1..=last, |before, world, event| {
            checker.step(before, world, event);
            if event.step == last {
                checker.texts(before, world, event, &claims);
            }
        });

        let faults = truth::faults(&played).into_iter().chain(relevance::faults(&played));
        self.faults.extend(faults.map(|fault| format!("{fault}\n    {text}\n    {run}")));
        assert_eq!(played.session.unstaging(), [""; 0], "the cluster is still frozen");
        self.durations.push(played.watch());
        self.answers.entry((played.session.protocol(), text)).or_insert((0, run)).0 += 1;
        Some(played)
    }

    fn finish(mut self) {
        for ((protocol, text), (count, example)) in &self.answers {
            println!("{protocol}, {count} times: {text} ({example})");
        }
        self.durations.sort_unstable();
        let count = self.durations.len();
        let [median, most, all] =
            [50, 95, 100].map(|percent| self.durations[(count - 1) * percent / 100]);
        println!("{count} what-ifs: median {median} ms, 95% within {most} ms, longest {all} ms");

        assert!(
            self.faults.is_empty(),
            "{} faults:\n{}",
            self.faults.len(),
            self.faults.join("\n")
        );
        self.findings.assert_all_true();
    }
}

/// Sweeps the lessons in some folders, and makes sure that each of them gets some answer.
fn sweep_lessons(folders: impl Fn(&str) -> bool, stride: u32) {
    let mut sweep = Sweep::new(stride);
    for lesson in lessons_in(folders) {
        let known = sweep.durations.len();
        let parts =
            Vec::from_iter((0..lesson.parts.len()).filter(|part| !lesson.has_multi_raft(*part)));
        parts
            .iter()
            .flat_map(|part| stops_of_part(&lesson, *part))
            .for_each(|stop| sweep.stop(&stop));
        assert!(
            parts.is_empty() || sweep.durations.len() > known,
            "{} has had no what-if",
            lesson.id
        );
    }
    sweep.finish();
}

/// The folders whose lessons are swept by themselves. A what-if about a service or a load takes a hundred times as long.
const SERVICES: &str = "in-the-wild";
const SPEED: &str = "speed";
const MULTI_RAFT: &str = "multi-raft";

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_fault_at_any_stop_of_a_protocols_lesson_gets_a_true_and_relevant_answer() {
    sweep_lessons(
        |folder| {
            ![SERVICES, SPEED, "challenges", "lessons"].iter().any(|name| folder.ends_with(name))
        },
        9,
    );
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_fault_at_any_stop_of_a_services_lesson_gets_a_true_and_relevant_answer() {
    sweep_lessons(|folder| folder.ends_with(SERVICES), 9);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_fault_at_any_stop_of_a_lesson_on_speed_gets_a_true_and_relevant_answer() {
    sweep_lessons(|folder| folder.ends_with(SPEED), 9);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_fault_at_any_stop_of_a_lecture_gets_a_true_and_relevant_answer() {
    let mut sweep = Sweep::new(1);
    stops_of_lectures().iter().for_each(|stop| sweep.stop(stop));
    sweep.finish();
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_fault_in_any_lab_gets_a_true_and_relevant_answer() {
    let mut sweep = Sweep::new(1);
    for protocol in super::PROTOCOLS {
        sweep.stop(&Stop::of_scenario(&format!("{}run 1s", fresh_text(protocol, 1, &[]))));
    }
    sweep.finish();
}
