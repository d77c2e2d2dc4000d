//! The runs whose claims are checked: the built-in ones, and random ones with every kind of fault.

use super::checker::{Checker, Findings};
use super::texts::{self, Text};
use crate::support::files::files_below;
use crate::support::sweep;
use quorarium_core::catalog;
use quorarium_core::lesson::compile;
use quorarium_core::lesson::player::{LessonPlayer, Pending};
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::presets::{LECTURES, PRESETS};
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::rule::Switch;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::swarm::{self, SwarmOptions};
use quorarium_engine::sim::world::World;
use std::fs;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The number of events in a random run.
const EVENTS: u64 = 400;

/// The number of steps of a built-in run that CI checks. The longer ones repeat themselves.
const STEPS: u32 = 1_500;

/// True if a scenario runs this protocol or service. It is not played to find out.
fn is_about(scenario: &str, protocol: &str) -> bool {
    Session::open(&parse(scenario).unwrap()).unwrap().protocol() == protocol
}

/// Shows each of these steps, with the worlds before and after it.
pub fn visit(
    session: &Session,
    steps: RangeInclusive<u64>,
    mut see: impl FnMut(&World, &World, &Event),
) {
    let mut before: Option<World> = None;
    session.history().visit(*steps.start(), *steps.end(), &mut |world, event| {
        before.iter().zip(&event).for_each(|(before, event)| see(before, world, event));
        before = Some(world.clone());
    });
}

fn check_session(session: &Session, run: &str, findings: &mut Findings) {
    let mut checker = Checker::new(findings, run);
    let last = session.last_step().min(sweep::scaled(STEPS).into());
    visit(session, 1..=last, |before, world, event| {
        checker.step(before, world, event);
        if event.step == last {
            checker.check_promises(world);
        }
    });
}

/// The built-in scenarios and lectures, and the scenarios of the tests.
pub fn built_in(protocol: &str) -> Findings {
    let presets =
        PRESETS.iter().chain(LECTURES).map(|it| (it.name.to_string(), it.text.to_string()));
    let folders = ["tests/data/scenarios", "tests/data/claims"];
    let files = folders.iter().flat_map(|folder| files_below(folder, "scenario"));
    let files = files.map(|file| (file.display().to_string(), fs::read_to_string(file).unwrap()));

    let mut findings = Findings::default();
    for (name, text) in presets.chain(files).filter(|(_, text)| is_about(text, protocol)) {
        check_session(&open_scenario(&text).expect(&name).session, &name, &mut findings);
    }
    findings
}

/// Every part of every lesson, played as its author does.
pub fn lessons(protocol: &str) -> Findings {
    let mut findings = Findings::default();
    for file in files_below("lessons", "md") {
        let source = fs::read_to_string(&file).unwrap();
        if !source.contains(protocol) {
            continue;
        }

        let lesson = Rc::new(compile::read(&source).unwrap().lesson);
        for part in (0..lesson.parts.len()).filter(|part| !lesson.has_multi_raft(*part)) {
            let (mut player, mut session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
            if session.protocol() != protocol {
                continue;
            }
            while player.pending() != Pending::Nothing {
                if player.pending() == Pending::Goals {
                    let goals = Vec::from_iter(player.goals().map(|(block, _)| block));
                    goals
                        .into_iter()
                        .for_each(|at| player.show_solution(at, &mut session).unwrap());
                } else {
                    player.go_on(&mut session).unwrap();
                }
            }
            let run = format!("{}, part {}", file.display(), part + 1);
            check_session(&session, &run, &mut findings);
        }
    }
    findings
}

/// Random runs. All have crashes, pauses and partitions, and most have slow disks.
pub fn random(protocol: &str) {
    let checked = sweep::each(16, |seed| check_random_run(protocol, seed));
    assert!(checked.iter().sum::<usize>() > 0, "no claim was checked");
}

#[test]
fn the_random_runs_that_reach_rare_cases_make_no_false_claim() {
    let rare = [
        ("raft", 339),
        ("two-phase-commit", 235),
        ("etcd", 1_249),
        ("etcd", 1_395),
        ("zab", 494_287_215),
        ("zookeeper", 424_318),
        ("two-phase-commit-raft", 424_243),
    ];
    for (protocol, seed) in rare {
        assert!(check_random_run(protocol, seed) > 0, "{protocol}, seed {seed}");
    }
}

/// By its seed, a run also has a wiped disk, flexible quorums, a liar too many, a rule off, or an unusual size.
fn options(protocol: &'static dyn AnyProtocol, seed: u32) -> SwarmOptions {
    let mut options = SwarmOptions { events: EVENTS, ..SwarmOptions::default() };
    let round = seed as usize / 8;
    let profile = protocol.profile();
    let has_option = |name: &str| {
        profile.all_options().any(|it| it.name == name)
            && protocol.refusals().of_option(name).is_none()
    };

    match seed % 8 {
        1 => {
            let pairs = [["election-quorum", "commit-quorum"], ["read-quorum", "write-quorum"]];
            let names = pairs.into_iter().flatten().filter(|name| has_option(name));
            let sizes = [[4, 2], [2, 2], [3, 4], [5, 1]][round % 4];
            options.set =
                names.zip(sizes).map(|(name, size)| (name.into(), size.to_string())).collect();
            options.size = (!options.set.is_empty()).then_some(5);
        }
        2 => {
            let tolerated = protocol.tolerated_liars(&protocol.cluster(4));
            options.liars = tolerated.map(|count| count as u8 + 1);
        }
        3 => {
            let rules = profile.rules.iter().filter(|it| it.switch != Switch::Fixed);
            options.rule_off = rules.copied().cycle().nth(round);
        }
        5 => {
            let sizes = protocol.refusals().sizes.map_or(&[][..], |(sizes, _)| sizes);
            options.size = sizes.iter().rev().copied().cycle().nth(round);
        }
        _ => {}
    }

    // Random runs never draw this option, because that would change the run of every seed.
    if has_option("presumed-abort") && round % 2 == 1 {
        options.set.push(("presumed-abort".into(), "on".into()));
    }
    options
}

/// Panics if the run makes a false claim, and otherwise returns the number of claims.
fn check_random_run(name: &str, seed: u32) -> usize {
    let protocol = catalog::loaded().find(|it| it.profile().name == name).unwrap();
    let (setup, mut turns) = swarm::turns(protocol, seed, &options(protocol, seed));
    let mut world = World::new(&setup).unwrap();
    world.watch_key_moments();

    // The turns after a wipe were chosen for another run, so those that are impossible are skipped.
    if seed % 8 == 4 {
        let members = Vec::from_iter(world.cluster().founders().iter());
        let node = members[seed as usize / 8 % members.len()];
        turns.insert(
            (seed as usize * 37 % EVENTS as usize).min(turns.len()),
            Some(Action::Wipe(node)),
        );
    }

    let mut findings = Findings::default();
    let mut checker = Checker::new(&mut findings, &format!("{name}, seed {seed}"));
    for turn in turns {
        let before = world.clone();
        let event = match turn {
            Some(action) => world.perform(&action, true).ok().flatten(),
            None => world.advance(true),
        };
        event.iter().for_each(|event| checker.step(&before, &world, event));
    }
    checker.check_promises(&world);

    findings.assert_none_false();
    findings.checked
}

/// The faults of a text that is said at the last step of a scenario, whose statements semicolons
/// separate. It shows that a false sentence would not get past the tests.
pub fn faults_of(text: &Text, scenario: &str) -> String {
    let session = open_scenario(&scenario.replace("; ", "\n")).unwrap().session;
    let mut findings = Findings::default();
    let mut checker = Checker::new(&mut findings, "");

    let last = session.last_step();
    visit(&session, 1..=last, |before, world, event| {
        let texts = if event.step == last { std::slice::from_ref(text) } else { &[] };
        checker.texts(before, world, event, texts);
    });
    findings.faults().join("\n")
}

/// These scenarios once had a false sentence. Some such sentences use no verb that makes a claim,
/// so their scenarios name them in a comment.
#[test]
fn no_run_says_what_its_scenario_rules_out() {
    for file in files_below("tests/data/claims", "scenario") {
        let scenario = fs::read_to_string(&file).unwrap();
        let session = open_scenario(&scenario).unwrap().session;
        let mut findings = Findings::default();
        check_session(&session, &file.display().to_string(), &mut findings);
        findings.assert_none_false();

        let mut said = Vec::new();
        visit(&session, 1..=session.last_step(), |_, world, event| {
            said.extend(texts::of_step(world, event).into_iter().map(|it| it.words));
        });
        assert!(!said.is_empty(), "{}", file.display());

        for words in scenario.lines().filter_map(|line| line.strip_prefix("# Must not say: ")) {
            assert_eq!(said.iter().find(|it| it.contains(words)), None, "{}", file.display());
        }
    }
}
