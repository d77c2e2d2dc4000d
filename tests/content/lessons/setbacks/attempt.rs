//! A reader's attempt at a goal, with moves that are given or drawn at random.

use super::super::COURSE;
use crate::support::noise::Noise;
use quorarium_core::lesson::player::{LessonPlayer, Pending, Setback, perform, statements};
use quorarium_core::lesson::{Do, Lesson};
use quorarium_core::scenario::parse::parse_line;
use quorarium_core::session::Session;
use quorarium_engine::sim::action::Action;
use std::rc::Rc;

/// The steps after which a random move gives up a wait.
const PATIENCE: u64 = 900;

pub struct Attempt {
    pub player: LessonPlayer,
    pub session: Session,
    /// The moves so far, which a failure prints.
    pub moves: Vec<String>,
}

impl Clone for Attempt {
    fn clone(&self) -> Attempt {
        let (mut player, mut session) = (self.player.clone(), self.session.copy());
        player.update_goals(&mut session);
        Attempt { player, session, moves: self.moves.clone() }
    }
}

impl Attempt {
    /// Plays a part up to its goals.
    pub fn new(lesson: Rc<Lesson>, part: usize) -> Attempt {
        let (mut player, mut session) = LessonPlayer::enter(lesson, part).unwrap();
        while let Pending::Moves(_) | Pending::Question(_) = player.pending() {
            player.go_on(&mut session).unwrap();
        }
        Attempt { player, session, moves: Vec::new() }
    }

    /// The same for a part of the course, such as `mp-gaps/6`.
    pub fn at(address: &str) -> Attempt {
        let (id, part) = address.split_once('/').unwrap();
        let (_, source) = COURSE.lessons.iter().find(|(_, it)| it.lesson.id == id).unwrap();
        Attempt::new(Rc::new(source.lesson.clone()), part.parse::<usize>().unwrap() - 1)
    }

    /// The start of every goal on a single cluster, with its name. `TEST_GOALS=WORD` takes only those whose name has the word.
    pub fn all() -> Vec<(String, Attempt)> {
        let wanted = std::env::var("TEST_GOALS").unwrap_or_default();
        let mut all = Vec::new();

        for (_, source) in &COURSE.lessons {
            let lesson = Rc::new(source.lesson.clone());
            for part in 0..lesson.own_parts() {
                let name = format!("{}/{}", lesson.id, part + 1);
                let goals = lesson.parts[part].goals();
                if goals == 0 || lesson.has_multi_raft(part) || !name.contains(&wanted) {
                    continue;
                }

                let mut attempt = Attempt::new(lesson.clone(), part);
                for goal in 1..=goals {
                    all.push((format!("{name}, goal {goal}"), attempt.clone()));
                    attempt.play(&attempt.task().solution);
                }
            }
        }
        all
    }

    /// The first open goal.
    pub fn task(&self) -> Do {
        self.player.goals().find(|(_, goal)| !goal.is_reached).unwrap().1.task.clone()
    }

    /// The blocks of the open goals.
    pub fn open(&self) -> Vec<usize> {
        self.player.goals().filter(|(_, goal)| !goal.is_reached).map(|(block, _)| block).collect()
    }

    /// Performs statements that must be possible.
    pub fn play(&mut self, moves: &str) {
        perform(&mut self.session, moves).unwrap_or_else(|error| panic!("{moves}: {error:?}"));
        self.player.update_goals(&mut self.session);
    }

    /// Performs as much of a statement as is possible within a number of steps.
    pub fn try_within(&mut self, line: &str, steps: u64) {
        let before = (self.session.position(), self.session.world().actions());
        self.session.limit(Some(steps));
        let _ = parse_line(line).unwrap().iter().try_for_each(|it| self.session.perform(it));
        self.session.limit(None);

        if before != (self.session.position(), self.session.world().actions()) {
            self.moves.push(line.to_string());
        }
        self.player.update_goals(&mut self.session);
    }

    pub fn try_all(&mut self, moves: &str) {
        statements(moves).for_each(|(_, line)| self.try_within(line, PATIENCE));
    }

    /// What the page would say about the attempt.
    pub fn review(&mut self) -> Option<Setback> {
        self.player.review(&self.session, None, false);
        self.player.setback().cloned()
    }

    /// The lines of the solutions of all goals.
    pub fn solutions(&self) -> Vec<String> {
        let lines = self.player.goals().flat_map(|(_, goal)| statements(&goal.task.solution));
        lines.map(|(_, line)| line.to_string()).collect()
    }

    /// The statements that undo each fault.
    pub fn repairs(&self) -> Vec<String> {
        let world = self.session.world();
        let wakings =
            world.cluster().nodes().flat_map(|it| [Action::Restart(it), Action::Resume(it)]);
        self.possible(wakings.chain([Action::Heal(world.links().cuts().collect())]))
    }

    /// Makes one move of the kinds that the page offers, or one from a solution.
    pub fn move_at_random(&mut self, noise: &mut Noise) {
        let world = self.session.world();
        let nodes = || world.cluster().nodes();
        let messages = || world.labels().map(|it| it.number);
        let names = world.cluster().names();

        let choices = match noise.below(16) {
            0 | 1 => self.possible(nodes().map(Action::Crash)),
            2 | 3 => self.repairs(),
            4 => {
                let links = nodes().flat_map(|a| nodes().map(move |b| vec![(a, b), (b, a)]));
                self.possible(links.filter(|it| it[0] < it[1]).map(Action::Cut))
            }
            5 => names
                .iter()
                .flat_map(|it| [format!("isolate {it}"), format!("pause {it}")])
                .collect(),
            6 => {
                let timers = || 0..world.protocol().timer_count();
                self.possible(
                    nodes().flat_map(|node| timers().map(move |it| Action::Fire(node, it))),
                )
            }
            7 => self.possible(messages().map(Action::Deliver)),
            8 => self.possible(messages().flat_map(|it| [Action::Drop(it), Action::Duplicate(it)])),
            9 => self.possible(messages().flat_map(|it| world.lies(it)).map(|it| it.action)),
            10 => {
                let actions = self.session.history().branches().iter().flat_map(|it| it.actions());
                let is_request =
                    |it: &Action| matches!(it, Action::Request { .. } | Action::Propose { .. });
                let mut requests = self.possible(actions.map(|it| it.1.clone()).filter(is_request));
                requests.extend(names.iter().map(|it| format!("request x=7 to {it}")));
                requests
            }
            11 | 12 => self.solutions(),
            13 => vec![format!("step {}", 1 + noise.below(8))],
            _ if world.network_manual() => vec!["settle".to_string()],
            _ => vec![format!("step {}", 10 + noise.below(70))],
        };

        if let Some(line) = choices.get(noise.below(choices.len())) {
            self.try_all(line);
        }
    }

    /// Mixes random moves with repairs and the solution. Returns true if that reaches the goals in these blocks.
    pub fn continue_at_random(&mut self, goals: &[usize], noise: &mut Noise) -> bool {
        for _ in 0..noise.below(6) {
            self.move_at_random(noise);
        }
        for repair in self.repairs() {
            if noise.below(4) > 0 {
                self.try_all(&repair);
            }
        }
        for line in self.solutions() {
            if noise.below(4) == 0 {
                self.move_at_random(noise);
            }
            if noise.below(6) > 0 {
                self.try_all(&line);
            }
        }
        for _ in 0..noise.below(6) {
            self.move_at_random(noise);
        }

        self.open().iter().all(|block| !goals.contains(block))
    }

    fn possible(&self, actions: impl Iterator<Item = Action>) -> Vec<String> {
        let possible = actions.filter(|it| self.session.world().check(it).is_ok());
        possible.filter_map(|it| Some(self.session.statement_of(&it)?.to_string())).collect()
    }
}
