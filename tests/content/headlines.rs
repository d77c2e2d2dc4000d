//! The headlines: each is short, each is reached by a scenario that the page has, and no protocol has too few.

use quorarium_core::catalog;
use quorarium_core::lesson::compile;
use quorarium_core::lesson::player::{LessonPlayer, Pending};
use quorarium_core::picture::shown::ShownScene;
use quorarium_core::scenario::presets::{PRESETS, named};
use quorarium_core::session::Session;
use quorarium_core::session::opening::open;
use quorarium_core::tools::compare::{COMPARISONS, Comparison};
use quorarium_engine::protocol::headline::in_words;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::rc::Rc;

/// The most words and letters, so that one fits on one line of a laptop or an embed, and on two lines of a phone.
const WORDS: usize = 10;
const LETTERS: usize = 48;

/// The fewest headlines that tell the moments of a protocol's runs apart.
const FEWEST: usize = 8;

/// The headlines that stood over a built-in scenario, each by its protocol and its sentence in that protocol's list.
type Reached = BTreeSet<(&'static str, &'static str)>;

/// Reads the headline of every step.
fn read(session: &mut Session, reached: &mut Reached) {
    let here = session.position();
    for step in 0..=session.last_step() {
        session.seek(step);
        let (says, claim) = session.headline();
        assert!(claim.split(' ').count() <= WORDS, "{claim}");
        assert!(claim.chars().count() <= LETTERS, "{claim}");
        assert!(claim.ends_with('.') && !claim.contains(['{', '}']), "{claim}");
        assert_agrees_with_tally(session, says, &claim);
        reached.insert((session.protocol(), says));
        // A key moment can stand in front of the state's own headline.
        reached.insert((session.protocol(), session.world().state_headline().0));
    }
    session.seek(here);
}

/// A headline that says how many more are needed counts only what has reached the counting node, as the tally does.
fn assert_agrees_with_tally(session: &Session, says: &str, headline: &str) {
    if says.contains(" needs {") {
        let count = session.world().headline().1.count.expect(headline);
        let missing = in_words(count.needed() - count.known.len());
        assert!(headline.contains(&format!(" needs {missing} more ")), "{headline}: {count:?}");
    }
}

fn read_lab(text: &str, reached: &mut Reached) {
    let opened = open::open_within(text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
    read(&mut { opened.session }, reached);
}

/// Plays a lesson as its author does.
fn read_lesson(path: &Path, reached: &mut Reached) {
    let lesson = Rc::new(compile::read(&fs::read_to_string(path).unwrap()).unwrap().lesson);
    for part in (0..lesson.parts.len()).filter(|part| !lesson.has_multi_raft(*part)) {
        let (mut player, mut session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
        while player.pending() != Pending::Nothing {
            read(&mut session, reached);
            if player.pending() == Pending::Goals {
                let goals: Vec<usize> = player.goals().map(|(block, _)| block).collect();
                goals.into_iter().for_each(|at| player.show_solution(at, &mut session).unwrap());
            } else {
                player.go_on(&mut session).unwrap();
            }
        }
        read(&mut session, reached);
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn each_protocol_has_enough_and_a_built_in_scenario_reaches_each() {
    let mut reached = Reached::new();
    PRESETS.iter().for_each(|preset| read_lab(preset.text, &mut reached));
    for comparison in COMPARISONS {
        let runs = Comparison::open(comparison.text).expect(comparison.name).runs;
        runs.into_iter().for_each(|mut run| read(&mut run.session, &mut reached));
    }
    for chapter in fs::read_dir("lessons").unwrap() {
        for lesson in chapter.unwrap().path().read_dir().into_iter().flatten() {
            read_lesson(&lesson.unwrap().path(), &mut reached);
        }
    }
    let mut wrong = Vec::new();
    for protocol in catalog::loaded() {
        let (name, all) = (protocol.profile().name, protocol.headlines());
        let is_reached = |says: &&str| reached.contains(&(name, *says));
        let (seen, missing): (Vec<&str>, Vec<&str>) = all.into_iter().partition(is_reached);
        if seen.len() < FEWEST {
            wrong.push(format!("{name} has {} headlines, and needs {FEWEST}", seen.len()));
        }
        wrong.extend(missing.iter().map(|says| format!("{name}: nothing reaches \"{says}\"")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Runs in which names are long, or many nodes want the same.
const CROWDED: &[&str] = &[
    "cluster raft 7\ntimeout A\ntimeout B\ntimeout C\ntimeout D\ntimeout E\nrun 1s\nrequest x=1\nrun 1s",
    "cluster multi-paxos S1 S2 S3 S4 S5\ntimeout S1\ntimeout S2\ntimeout S3\ntimeout S4\nrun 1s\nrequest x=1\nrun 1s",
    "cluster zab S1 S2 S3 S4 S5\nrun until leader != none\nrequest x=1\nrun 1s",
    "cluster paxos 3\npropose P1 x=1\nrun until P1.phase = accept\ncut P1-A2\ncut P1-A3\nrun 5ms\ncrash P1\ncrash A3\npropose P2 x=2\nrun 1s",
    "cluster register 3\nrequest x=1 to A\nrun 0.6ms\nrequest x=2 to B\nrun 1s\ncut A-B\ncut A-C\nrequest x=1 to A\ncrash A",
];

#[test]
fn each_stays_short_where_commands_are_long_and_nodes_are_many() {
    for text in CROWDED {
        read_lab(text, &mut Reached::new());
        // A command of sixty letters is called by its place, or by what it is.
        read_lab(&text.replace("x=1", &format!("x={}", "1".repeat(58))), &mut Reached::new());
    }
}

/// What stands over a step of a preset, and below it.
#[test]
fn each_is_true_where_a_simpler_reading_would_be_wrong() {
    let cases = [
        // The client has sent x←2 again, which is committed already.
        ("raft", "half-done-write", 61, "x←2 is committed.", "A appends x←2 at index 5."),
        ("raft", "half-done-write", 62, "x←2 is committed.", "E appends entry 5 from A."),
        // P2's proposal is in progress too, but this step is about P1.
        ("paxos", "dueling-proposers", 45, "P1 is outbid by 4.P2.", "P1 abandons proposal 3.P1."),
        // Only A still thinks that it leads: a majority has promised a later ballot to B, which is down.
        (
            "multi-paxos",
            "primary-order",
            23,
            "A is a stale leader.",
            "B crashes. Any state that is not on its disk is lost.",
        ),
        // The slot was chosen long before A's reply came, so that reply does not displace A's overwritten entry.
        (
            "multi-paxos",
            "gaps",
            126,
            "A's uncommitted entry is overwritten.",
            "B counts A's Accepted message for slot 1.",
        ),
        (
            "zab",
            "late-read",
            13,
            "A votes for C, whose ID is higher.",
            "A concludes that C has won the election.",
        ),
    ];
    for (protocol, name, step, headline, brief) in cases {
        let text = named(protocol, name).expect(name).text;
        let mut session = open::open_within(text, None).expect(name).session;
        session.seek(step);
        let line = &session.tell(step, step)[0];
        assert_eq!((&*session.headline().1, line.brief().0), (headline, brief), "{name} {step}");
    }
}

/// C still leads epoch 1 without anybody, and B is about to begin the next one.
#[test]
fn the_phases_are_those_of_the_leader_that_the_headline_names() {
    let text = named("zab", "truncate").expect("it is there").text;
    let mut session = open::open_within(text, None).expect("it opens").session;
    session.seek(36);
    let scene = session.scene();
    assert_eq!(scene.headline, "B is elected, and waits for followers.");
    assert_eq!(
        ShownScene::of(scene.clone()).hub().map(|place| &*scene.nodes[place].name),
        Some("B")
    );
}

#[test]
fn a_leader_in_the_minority_keeps_the_tally_of_its_write() {
    for protocol in ["raft", "multi-paxos"] {
        let text = format!(
            "cluster {protocol} 5\ntimeout A\nsettle\npartition A B | C D E\nrequest x=1 to A\nsettle"
        );
        let scene = open::open_within(&text, None).unwrap().session.scene();
        assert_eq!(scene.headline, "Leader A cannot reach a quorum.");
        assert_eq!(scene.count.map(|it| it.known.len()), Some(2), "{protocol}");
    }
}
