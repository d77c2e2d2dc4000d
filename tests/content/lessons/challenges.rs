//! The built-in challenges: their place outside the course, their endings, and the rules that make an attack impossible.

use super::{COURSE, OTHER, SMALL, file, listed};
use crate::support::program::{self, quorarium};
use quorarium_core::explain::stall::Writer;
use quorarium_core::lesson::check::check;
use quorarium_core::lesson::collection::assemble;
use quorarium_core::lesson::course::{CHALLENGES, Challenge, lessons};
use quorarium_core::lesson::player::{LessonPlayer, perform, statements};
use quorarium_core::lesson::{Block, Control, Do, Lesson};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use std::collections::BTreeSet;
use std::fs;
use std::rc::Rc;

/// The most moves that are tried from the start of a challenge.
const SHORTCUT_MAX: usize = 3;

/// The most moves that are tried from each later point of its solution.
const DETOUR_MAX: usize = 2;

/// For each protocol: the invariant that its attack violates, the moves that come before the search, and the search's bounds.
/// Multi-Paxos needs two writes, so the first one is played beforehand to keep the search small.
const ATTACKS: [(&str, &str, &str, &str); 4] = [
    ("raft", "Leader Completeness", "", "--timeouts 1 --requests 1 --crashes 1"),
    ("paxos", "Agreement", "", "--timeouts 0 --requests 1 --crashes 1"),
    ("multi-paxos", "Agreement", "crash C\nrequest x=1\nsettle", "--timeouts 1 --requests 1"),
    ("zab", "Initial History Complete", "", "--timeouts 1 --requests 0 --crashes 1"),
];

fn lesson_of(challenge: &Challenge) -> Lesson {
    let found = COURSE.unnumbered.iter().find(|(_, source)| source.lesson.id == challenge.lesson);
    found.unwrap().1.lesson.clone()
}

fn goal_of(challenge: &Challenge) -> Do {
    let blocks = lesson_of(challenge).parts.swap_remove(challenge.part - 1).blocks;
    let goal = |block| if let Block::Do(goal) = block { Some(goal) } else { None };
    blocks.into_iter().find_map(goal).unwrap()
}

/// For a challenge that turns a rule on again, its lesson as it would be if that rule were still off.
fn without_rule(challenge: &Challenge) -> Option<Lesson> {
    let is_previous =
        |other: &&Challenge| other.lesson == challenge.lesson && other.part + 1 == challenge.part;
    let rule = CHALLENGES.iter().find(is_previous)?.rule_off?;

    let mut lesson = lesson_of(challenge);
    if let Block::Scenario(setup) = &mut lesson.parts[challenge.part - 1].blocks[0] {
        *setup = setup.replace("timers manual", &format!("timers manual\nrule off {rule}"));
    }
    Some(lesson)
}

/// What a challenge's ending says, as a condition. `suffix` selects another line about the same challenge.
fn claim(challenge: &Challenge, suffix: &str) -> String {
    let name = format!("{} {}{suffix}: ", challenge.protocol, challenge.part);
    let all = fs::read_to_string("tests/data/lessons/challenge-endings.txt").unwrap();
    let condition = all.lines().find_map(|line| line.strip_prefix(&name));
    format!("expect {}", condition.expect(&name))
}

/// Some moves in a challenge, and the state that they lead to.
struct Attempt {
    player: LessonPlayer,
    run: Session,
    moves: Vec<String>,
}

impl Attempt {
    fn start(lesson: Lesson, challenge: &Challenge) -> Attempt {
        let (mut player, mut run) =
            LessonPlayer::enter(Rc::new(lesson), challenge.part - 1).unwrap();
        player.update_goals(&mut run);
        Attempt { player, run, moves: Vec::new() }
    }

    /// The attempt after one more move, if that move is possible.
    fn after(&self, line: &str) -> Option<Attempt> {
        let (mut player, mut run) = (self.player.clone(), self.run.copy());
        player.make_move(&parse_statement(line).unwrap(), &mut run).ok()?;
        player.update_goals(&mut run);
        Some(Attempt { player, run, moves: [&self.moves[..], &[line.to_string()]].concat() })
    }

    fn is_won(&self) -> bool {
        self.player.goals().all(|(_, goal)| goal.is_reached)
    }

    /// The moves that the page offers on a node or a message.
    fn offers(&self) -> Vec<String> {
        let blocks = &self.player.lesson().parts[self.player.part()].blocks;
        let has = |control| {
            blocks
                .iter()
                .any(|block| matches!(block, Block::Controls(all) if all.contains(&control)))
        };
        let (scene, request) = (self.run.scene(), self.player.next_request(&self.run));

        let mut moves = Vec::from_iter(
            scene.messages.iter().map(|message| format!("deliver #{}", message.number)),
        );
        for (id, node) in self.run.world().cluster().nodes().zip(&scene.nodes) {
            let name = &node.name;
            let timeout = (!node.leads()).then(|| format!("timeout {name}"));
            moves.extend(self.run.oracles_choice(id).or(timeout));
            moves.extend(has(Control::Crash).then(|| format!("crash {name}")));
            moves.extend(has(Control::Partition).then(|| format!("isolate {name}")));
            if has(Control::Heal) {
                moves.extend([format!("restart {name}"), format!("heal {name}-*")]);
            }

            if has(Control::Request) && scene.proposers().contains(&id.index()) {
                moves.push(self.run.next_proposal(id, request.as_deref()).to_string());
            } else if has(Control::Request) && node.leads() {
                let writer = Writer { to: Some(id), ..Writer::default() };
                moves.extend(
                    self.run.next_write(writer, request.as_deref()).map(|write| write.to_string()),
                );
            }
        }
        moves
    }

    /// Adds the wins that are at most `depth` moves away.
    fn find_wins(self, depth: usize, seen: &mut BTreeSet<(u64, usize)>, wins: &mut Vec<Attempt>) {
        if self.is_won() {
            wins.push(self);
        } else if depth > 0 && seen.insert((self.run.fingerprint(), depth)) {
            for next in self.offers().iter().filter_map(|line| self.after(line)) {
                next.find_wins(depth - 1, seen, wins);
            }
        }
    }
}

/// The wins of a reader who follows the solution up to some point, and then makes a few other moves.
fn wins(challenge: &Challenge) -> Vec<Attempt> {
    let (mut seen, mut wins) = (BTreeSet::new(), Vec::new());
    let mut attempt = Attempt::start(lesson_of(challenge), challenge);
    for (_, line) in statements(&goal_of(challenge).solution) {
        let next = attempt.after(line).unwrap();
        let depth = if attempt.moves.is_empty() { SHORTCUT_MAX } else { DETOUR_MAX };
        std::mem::replace(&mut attempt, next).find_wins(depth, &mut seen, &mut wins);
    }
    wins
}

#[test]
fn each_challenge_needs_a_move_and_has_a_solution_two_hints_and_a_lesson() {
    for (path, source) in &COURSE.unnumbered {
        check(source).unwrap_or_else(|wrong| panic!("{}", listed(path, &wrong)));
        assert!(source.lesson.place.is_none() && source.lesson.recalls.is_empty(), "{path}");
    }

    assert_eq!(CHALLENGES.len(), 24);
    for challenge in CHALLENGES {
        let start = Attempt::start(lesson_of(challenge), challenge);
        assert!(start.player.has_turn() && !start.is_won(), "{challenge:?}");
        assert_eq!(start.run.protocol(), challenge.protocol);
        assert_eq!(goal_of(challenge).hints.len(), 2, "{challenge:?}");
        assert!(lessons().any(|lesson| lesson.id == challenge.taught_in), "{challenge:?}");
    }
}

#[test]
fn a_course_neither_counts_nor_lists_an_unnumbered_lesson() {
    let course = ("lessons/course.toml", "unnumbered = [\"extra\"]");
    let made = assemble(&[file(OTHER), file(("lessons/extra/1-small.md", SMALL.1)), file(course)]);

    assert_eq!((made.wrong.len(), made.all().count()), (0, 2));
    assert_eq!(made.outline.unwrap().lessons.len(), 1);
    assert_eq!(made.lessons[0].1.lesson.place.as_ref().unwrap().next, None);
    assert_eq!(made.unnumbered[0].1.lesson.place, None);
}

#[test]
fn the_model_checker_finds_each_attack_only_while_its_rule_is_off() {
    for (protocol, invariant, moves, bounds) in ATTACKS {
        let mut own = CHALLENGES.iter().filter(|challenge| challenge.protocol == protocol);
        let (challenge, rule_off) =
            own.find_map(|challenge| Some((challenge, without_rule(challenge)?))).unwrap();

        let explore = |lesson: Lesson| {
            let Block::Scenario(setup) = &lesson.parts[challenge.part - 1].blocks[0] else {
                panic!("{protocol} has no setup")
            };
            let path = program::file("start.scenario", format!("{setup}\n{moves}\n"));
            let fixed = ["explore", &path, "--invariant", invariant, "--heartbeats", "0"];
            quorarium(&Vec::from_iter(fixed.into_iter().chain(bounds.split(' '))))
        };

        let (code, printed, _) = explore(lesson_of(challenge));
        assert!(code == Some(0) && printed.contains("checked every schedule"), "{printed}");
        let (code, printed, _) = explore(rule_off);
        assert!(code == Some(1) && printed.contains("was violated"), "{printed}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_ending_is_true_after_any_win_near_the_solution() {
    let mut wrong = Vec::new();
    for challenge in CHALLENGES {
        let name = format!("{}/{}", challenge.lesson, challenge.part);
        let (ending, mut wins) = (claim(challenge, ""), wins(challenge));
        wins.sort_by_key(|win| win.moves.len());
        println!("{name}: {} wins, such as {:?}", wins.len(), wins[0].moves);

        // The reader has run into a rule only if the same moves succeed without it.
        let unguarded = without_rule(challenge).map(|lesson| Attempt::start(lesson, challenge));
        let problem = |mut win: Attempt| {
            let mut verdict = perform(&mut win.run, &ending);
            if let Some(start) = &unguarded {
                let first = start.after(&win.moves[0]);
                let same = win.moves[1..].iter().fold(first, |attempt, line| attempt?.after(line));
                let harm = claim(challenge, " without the rule");
                verdict = verdict
                    .and(same.map_or(Ok(()), |mut attempt| perform(&mut attempt.run, &harm)));
            }
            verdict.err().map(|error| format!("{name}, {:?}: {}", win.moves, error.message))
        };
        wrong.extend(wins.into_iter().find_map(problem));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
