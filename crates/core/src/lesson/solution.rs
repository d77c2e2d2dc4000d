//! Solutions that students hand in. A solution is a scenario with a line `lesson ID/PART`. Everything before that line
//! is ignored: the cluster and the goals come from the lesson, and only the later actions are replayed.

use super::player::{LessonPlayer, Pending, PlayError, numbered};
use super::{Block, Do, Lesson};
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::{first_word, parse};
use crate::scenario::phrase::{MessageVerb, NodeVerb};
use crate::scenario::statement::{Place, Statement};
use crate::session::opening::open::STEPS_MAX;
use crate::session::running::simulation::Simulation;
use crate::text::normalize;
use quorarium_engine::sim::history::AnnotationKind;
use std::rc::Rc;

/// A solution file, before it is graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// The id of the lesson.
    pub lesson: String,
    /// The part, from 0.
    pub part: usize,
    /// The statements that do something, with their lines.
    moves: Vec<(u32, Statement)>,
}

/// Whether the solution reaches each goal of the part, or why the solution is invalid.
pub type Grade = Result<Vec<bool>, Diagnostic>;

impl Solution {
    /// Reads a file.
    pub fn read(text: &str) -> Result<Solution, Diagnostic> {
        let text = normalize(text);
        let text = crate::scenario::section::split(&text).0;
        let lines = (1..).zip(text.lines().map(first_word));
        let names = lines.filter(|(_, (word, _))| word == AnnotationKind::Lesson.word());
        let (line, (_, name)) = names.last().ok_or_else(|| {
            Diagnostic::invalid(
                "the file has no `lesson` line: save the solution with the \"Save solution\" button below the goal",
            )
        })?;
        // Students put their names at the top, so the lines up to here need not be statements.
        let after = (1..).zip(text.lines()).map(|(at, it)| if at > line { it } else { "" });
        let scenario =
            parse(&after.collect::<Vec<_>>().join("\n")).map_err(|mut errors| errors.remove(0))?;
        let named = name
            .split_once('/')
            .and_then(|(id, part)| Some((id, part.parse::<usize>().ok()?.checked_sub(1)?)));
        let (lesson, part) = named.ok_or_else(|| {
            Diagnostic::of_line(
                line,
                "expected a lesson ID and a part number, such as `lesson quorums/5`",
            )
        })?;
        let moves = scenario
            .statements()
            .filter(|(_, it)| !matches!(it, Statement::Annotation(..) | Statement::Check(..)));
        Ok(Solution {
            lesson: lesson.to_string(),
            part,
            moves: moves.map(|(at, it)| (at, it.clone())).collect(),
        })
    }

    /// Plays the part up to its goals as the author wrote it, and then replays the student's actions.
    pub fn grade<S: Simulation>(&self, lesson: Rc<Lesson>) -> Grade {
        let no_goal = || {
            Diagnostic::invalid(format!("{} has no goal in part {}", self.lesson, self.part + 1))
        };
        if self.lesson != lesson.id || self.part >= lesson.parts.len() {
            return Err(no_goal());
        }
        let of_lesson = |wrong: PlayError| wrong.error;
        let (mut player, mut session) =
            LessonPlayer::enter_on::<S>(lesson.clone(), self.part).map_err(of_lesson)?;
        while matches!(player.pending(), Pending::Moves(_) | Pending::Question(_)) {
            player.go_on(&mut session).map_err(of_lesson)?;
        }
        let goals = lesson.parts[self.part].blocks.iter().filter_map(|block| match block {
            Block::Do(goal) => Some::<&Do>(goal),
            _ => None,
        });
        let goals = Vec::from_iter(goals);
        if goals.is_empty() {
            return Err(no_goal());
        }
        let turn = player.turn().unwrap_or_default();
        let is_allowed = |statement: &Statement| {
            goals.iter().any(|goal| allows(goal, statement))
                || turn.iter().any(|(_, own)| own == statement)
        };
        if let Some((line, made)) = self.moves.iter().find(|(_, made)| !is_allowed(made)) {
            return Err(Diagnostic::of_line(*line, format!("this part does not allow `{made}`")));
        }

        match session.as_session_mut() {
            Some(run) if player.has_turn() => {
                player.make_moves(&self.moves, run).map_err(of_lesson)?;
            }
            _ => self.replay(&mut player, &mut session, goals.len())?,
        }
        player.update_goals(&mut session);

        let mut reached = Vec::from_iter(player.goals().map(|(_, goal)| goal.is_reached));
        reached.resize(goals.len(), false);
        Ok(reached)
    }

    /// Makes the moves in a part without turns. A goal that follows some prose appears once the earlier ones are reached, and
    /// counts only from there. So the moves are made one by one until all goals have appeared.
    fn replay(
        &self,
        player: &mut LessonPlayer,
        run: &mut dyn Simulation,
        goals: usize,
    ) -> Result<(), Diagnostic> {
        let mut moves = &self.moves[..];
        while player.goals().count() < goals
            && let Some((made, later)) = moves.split_at_checked(1)
        {
            run.perform_all(made)?;
            // Each move has a limit of its own, and the lines may come from an untrusted source.
            if run.as_session().is_some_and(|run| run.position() > STEPS_MAX) {
                return Err(Diagnostic::of_line(made[0].0, "this solution is too long to replay"));
            }
            player.update_goals(run);
            moves = later;
        }
        run.perform_all(moves)
    }

    /// Grades a part of either kind, whether it runs one cluster or Multi-Raft.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn grade_any(&self, lesson: Rc<Lesson>) -> Grade {
        use crate::session::Session;
        use crate::session::running::multi_raft::MultiRaftSession;
        match lesson.has_multi_raft(self.part) {
            true => self.grade::<MultiRaftSession>(lesson),
            false => self.grade::<Session>(lesson),
        }
    }
}

/// True if a solution may use the statement. Letting time pass is always allowed. A goal may list the other statements
/// that it allows, and otherwise allows every action. An option, a rule, a liar or a wiped disk can make any goal easy, so these
/// are allowed only if the author uses them too.
pub(super) fn allows(goal: &Do, statement: &Statement) -> bool {
    match statement {
        Statement::Step(_) | Statement::Run(_) | Statement::RunUntil { .. } | Statement::Settle => {
            true
        }
        Statement::Message(MessageVerb::Deliver, _) | Statement::Node(NodeVerb::Sync, _) => {
            // A manual delivery or fsync takes no time, so it would reach any speed goal. The exception is `settle`,
            // which is saved as such deliveries.
            !measures_speed(goal) || parsed(&goal.solution).any(|it| it == Statement::Settle)
        }
        Statement::Branch { .. } | Statement::Switch { .. } => false,
        _ if statement.place() == Place::SetUp => false,
        _ if !goal.allows.is_empty() => {
            let text = format!("{statement} ");
            goal.allows.iter().any(|words| text.starts_with(&format!("{words} ")))
        }
        _ => subject(statement).is_none_or(|changed| {
            let own = goal.buttons.iter().map(|(_, moves)| moves).chain([&goal.solution]);
            own.flat_map(|text| parsed(text)).any(|it| subject(&it).as_ref() == Some(&changed))
        }),
    }
}

fn measures_speed(goal: &Do) -> bool {
    let check = goal.check.parse::<Condition>();
    check.is_ok_and(|it| it.reads_global("latency") || it.reads_global("throughput"))
}

pub(super) fn parsed(text: &str) -> impl Iterator<Item = Statement> {
    numbered(text).map(|(_, statement)| statement)
}

/// The option, rule or honest node that a statement changes, or the way in which it destroys data. It is `None` for an ordinary action.
fn subject(statement: &Statement) -> Option<String> {
    match statement {
        Statement::Set { .. } | Statement::SetLocal(..) | Statement::SetClock { .. } => {
            statement.to_string().split(' ').nth(1).map(str::to_string)
        }
        Statement::Rule(_, rule) => Some(rule.text.clone()),
        Statement::Node(verb @ NodeVerb::Wipe, _) => Some(verb.to_string()),
        Statement::Node(NodeVerb::Byzantine, _) => Some(statement.to_string()),
        Statement::Disk(disk) if disk.is_destructive() => Some(disk.name().to_string()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_or_a_value_named_latency_is_not_the_measurement() {
        let reads = |check: &str| check.parse::<Condition>().unwrap().reads_global("latency");
        assert!(reads("safe and not (2ms < latency)"));
        assert!(!reads("A.state[latency] = 1 or A.state[x] = \"latency\""));
    }
}
