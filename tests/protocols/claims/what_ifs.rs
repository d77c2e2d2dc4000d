//! Whatever a reader crashes or cuts off in a core lesson, the what-if ends with a true sentence.

use super::checker::{Checker, Findings};
use super::runs::visit;
use super::texts::Text;
use crate::support::files::files_below;
use quorarium::lesson::course::is_core;
use quorarium::lesson::player::{Player, perform};
use quorarium::lesson::reading::Reading;
use quorarium::lesson::{Lesson, compile};
use quorarium::protocol::assertion::Assertion;
use quorarium::protocol::value::Value;
use quorarium::scenario::parse::parse_statement;
use quorarium::session::Session;
use quorarium::session::moves::Move;
use quorarium::session::open::open_scenario;
use quorarium::session::why_not::{Ending, WhatIf};
use quorarium::web::lab::state::{LabState, fresh_text};
use std::collections::BTreeMap;
use std::fs;
use std::rc::Rc;

/// The length of a frame in which a what-if is watched, in milliseconds.
const FRAME_MS: u32 = 100;

/// A stall must outlast this many further steps.
const STALL_STEPS: usize = 1_000;

/// Performs a line, releases what a script has held back, and plays to the outcome.
fn what_if(
    session: &mut Session,
    line: &str,
    asked: Option<&str>,
    names_terms: bool,
) -> Option<WhatIf> {
    let statement = parse_statement(line).unwrap();
    let action = Move::of(&statement, session.world());
    session.perform(&statement).ok()?;
    session.unstaging().iter().for_each(|line| perform(session, line).unwrap());
    Some(session.play_out(action.as_ref(), asked, names_terms))
}

/// The sentence, with the claim that the protocol's oracle has to accept.
fn claim(told: &WhatIf, session: &Session) -> Option<Text> {
    const ELECTED_IN: &[Assertion] = &[Assertion::new("is", "elected", &["node", "number"])];
    const ELECTED: &[Assertion] = &[Assertion::new("is", "elected", &["node"])];
    const COMMITTED: &[Assertion] = &[Assertion::new("is", "committed", &["place"])];
    const CHOSEN: &[Assertion] = &[Assertion::new("is", "chosen", &["place", "command"])];

    let (world, protocol) = (session.world(), session.protocol());
    let (asserts, facts) = match &told.ending {
        // Any other sentence about an election is the protocol's own headline, which is checked at its step.
        Ending::Elected(node) if told.headline != session.headline().1 => {
            let (name, number) =
                (world.cluster().name(*node), world.status(*node).unwrap().epoch.number);
            let number = match protocol {
                "multi-paxos" => Value::Word(format!("{number}.{name}")),
                _ => Value::from_text(&number.to_string()),
            };
            let facts = vec![("node", Value::Word(name.to_string())), ("number", number)];
            (if protocol == "zab" { ELECTED } else { ELECTED_IN }, facts)
        }
        Ending::Decided(cell) => {
            assert!(!told.headline.contains(" 0 of "), "{told:?}");
            let place = match protocol {
                "zab" => Value::Word(cell.number.clone()),
                _ => Value::from_text(&cell.index.to_string()),
            };
            let facts = vec![("place", place), ("command", Value::from_text(&cell.label))];
            (if protocol == "multi-paxos" { CHOSEN } else { COMMITTED }, facts)
        }
        _ => return None,
    };
    Some(Text { words: told.headline.clone(), ..Text::of("a what-if", asserts, &facts) })
}

/// Checks all that is said from a step on, and what the ending promises about the future.
fn check(told: &WhatIf, session: &Session, from: u64, checker: &mut Checker) {
    let last = session.position();
    visit(session, from + 1..=last, |before, world, event| {
        checker.step(before, world, event);
        if event.step == last {
            checker.texts(before, world, event, claim(told, session).as_slice());
        }
    });

    let mut later = session.world().clone();
    match &told.ending {
        Ending::Stalled(wait) => {
            (0..STALL_STEPS).take_while(|_| later.advance(false).is_some()).count();
            assert!(!wait.is_over(&later), "{told:?}");
        }
        Ending::Answered(client) => assert!(later.clients().get(*client).unwrap().heard.is_some()),
        _ => {}
    }
    assert!(told.headline.ends_with('.') && !told.headline.contains('{'), "{told:?}");
    assert_eq!(session.unstaging(), [""; 0], "the cluster is still frozen");
}

/// The milliseconds that the way from a step to the present one takes at normal speed.
fn watch(session: &mut Session, from: u64) -> u32 {
    let spare = || open_scenario("cluster raft 1").unwrap().session;
    let mut lab = LabState::new(std::mem::replace(session, spare()));
    lab.replay_outcome(from);

    let mut watched = 0;
    while lab.playback.is_moving() {
        watched += FRAME_MS;
        lab.tick(watched.into());
    }
    *session = lab.replace(spare());
    watched
}

#[derive(Default)]
struct Sweep {
    findings: Findings,
    durations: Vec<u32>,
    /// The number of times that each protocol has ended with each sentence, and an example.
    sentences: BTreeMap<(&'static str, String), (usize, String)>,
}

impl Sweep {
    fn part(&mut self, lesson: &Rc<Lesson>, part: usize) {
        let (player, mut session) = Player::enter(lesson.clone(), part).unwrap();
        let mut reading = Reading::new(player);
        let mut tried = None;

        let mut next = Some(0);
        while let Some(passage) = next {
            session = reading.go_to(passage, &mut session).unwrap_or(session);
            let stop = session.fingerprint();
            if !reading.is_at_goal() && tried.replace(stop) != Some(stop) {
                for name in session.scene().names() {
                    for line in [format!("crash {name}"), format!("isolate {name}")] {
                        self.try_out(&mut reading, &mut session, &line);
                        assert_eq!(
                            (reading.at(), session.fingerprint()),
                            (passage, stop),
                            "{}, {line}",
                            lesson.id
                        );
                    }
                }
            }
            next = reading.next();
        }
    }

    fn try_out(&mut self, reading: &mut Reading, session: &mut Session, line: &str) {
        let (shown, from) = (reading.shown(), session.position());
        let asked = shown.next_write(session).or_else(|| shown.next_value(session));
        let names_terms = shown.description(session).names_terms();
        let Some(told) = what_if(session, line, asked.as_deref(), names_terms) else { return };

        let run =
            format!("{}/{}, passage {}, {line}", shown.lesson().id, shown.part() + 1, reading.at());
        check(&told, session, from, &mut Checker::new(&mut self.findings, &run));
        self.durations.push(watch(session, from));
        let example = format!("{} {} ({run})", told.account, told.cause);
        self.sentences.entry((session.protocol(), told.headline)).or_insert((0, example)).0 += 1;

        reading.follow_action();
        if let Some(run) = reading.return_to_story(session) {
            *session = run;
        }
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_crash_or_a_cut_at_any_stop_of_a_core_lesson_ends_with_a_true_sentence() {
    let mut sweep = Sweep::default();
    for file in files_below("lessons", "md") {
        let Ok(source) = compile::read(&fs::read_to_string(file).unwrap()) else { continue };
        let lesson = Rc::new(source.lesson);
        if is_core(&lesson.id) {
            (0..lesson.parts.len()).for_each(|part| sweep.part(&lesson, part));
        }
    }

    for ((protocol, headline), (count, example)) in &sweep.sentences {
        println!("{protocol}, {count} times: {headline} {example}");
    }
    sweep.durations.sort_unstable();
    let count = sweep.durations.len();
    let [median, most, all] =
        [50, 95, 100].map(|percent| sweep.durations[(count - 1) * percent / 100]);
    println!("{count} what-ifs: median {median} ms, 95% within {most} ms, longest {all} ms");
    sweep.findings.assert_all_true();
}

#[test]
fn each_kind_of_ending_has_its_sentence() {
    let raft = "cluster raft 3; timers manual; network manual; timeout A; settle";
    let paxos = "cluster paxos proposers=2 acceptors=3; propose P1 tea; settle";
    let cases = [
        (raft, "crash A", "term 2", "You crashed A, and then the cluster ran on."),
        (
            raft,
            "isolate C",
            "x←1 is committed, and 2 of 3 nodes have it.",
            "You cut off C, and then c1 sent a write.",
        ),
        (
            &format!("{raft}; crash B"),
            "crash A",
            "No leader can be elected.",
            "You crashed A, and then the cluster ran on.",
        ),
        (paxos, "crash A1", "tea", "You crashed A1, and then P2 proposed Z."),
        (
            "cluster register 1",
            "crash A",
            "c1 gets no result.",
            "You crashed A, and then c1 sent a write.",
        ),
    ];

    for (scenario, line, headline, account) in cases {
        let mut session = open_scenario(&scenario.replace("; ", "\n")).unwrap().session;
        let told = what_if(&mut session, line, None, true).unwrap();
        assert!(
            told.headline.contains(headline) && told.account == account,
            "{scenario}, {line}: {told:?}"
        );
    }
}

#[test]
fn a_what_if_is_true_in_every_protocol() {
    let mut findings = Findings::default();
    for protocol in super::PROTOCOLS {
        let text = format!("{}run 1s", fresh_text(protocol, 1, &[]));
        for node in open_scenario(&text).unwrap().session.scene().members() {
            let mut session = open_scenario(&text).unwrap().session;
            let (from, line) = (session.position(), format!("crash {}", node.name));
            let told = what_if(&mut session, &line, None, true).unwrap();
            println!("{protocol}: {} {} {}", told.headline, told.account, told.cause);
            check(
                &told,
                &session,
                from,
                &mut Checker::new(&mut findings, &format!("{protocol}, {line}")),
            );
        }
    }
    findings.assert_all_true();
}
