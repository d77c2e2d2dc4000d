//! Solutions that students hand in. One is a scenario with a line `lesson ID/PART`, and nothing before that line is
//! believed: the cluster and the goals come from the lesson, and the moves after the line are made again on them.

use super::player::{Pending, PlayError, Player, Simulation, statements};
use super::{Do, Lesson};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::{first_word, parse, parse_line};
use crate::scenario::phrase::{MessageVerb, NodeVerb};
use crate::scenario::statement::{AnnotationKind, Place, Statement};
use crate::text::normalize;
use std::rc::Rc;

/// What a file says of itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// The id of the lesson.
    pub lesson: String,
    /// The part, from 0.
    pub part: usize,
    /// The statements that do something, with their lines.
    moves: Vec<(u32, Statement)>,
}

/// For each goal of the part, true if a solution reaches it; or why it does not count.
pub type Grade = Result<Vec<bool>, Diagnostic>;

impl Solution {
    /// Reads a file.
    pub fn read(text: &str) -> Result<Solution, Diagnostic> {
        let text = normalize(text);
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

    /// Plays the part up to its goals as its author wrote it, and then makes the moves.
    pub fn grade<S: Simulation>(&self, lesson: Rc<Lesson>) -> Grade {
        let no_goal = || {
            Diagnostic::invalid(format!("{} has no goal in part {}", self.lesson, self.part + 1))
        };
        if self.lesson != lesson.id || self.part >= lesson.parts.len() {
            return Err(no_goal());
        }
        let of_lesson = |wrong: PlayError| wrong.error;
        let (mut player, mut session) =
            Player::enter_on::<S>(lesson, self.part).map_err(of_lesson)?;
        while matches!(player.pending(), Pending::Moves(_) | Pending::Question(_)) {
            player.go_on(&mut session).map_err(of_lesson)?;
        }
        let goals: Vec<&Do> = player.goals().map(|(_, goal)| &goal.task).collect();
        if goals.is_empty() {
            return Err(no_goal());
        }
        if let Some((line, it)) =
            self.moves.iter().find(|(_, it)| !goals.iter().any(|goal| allows(goal, it)))
        {
            return Err(Diagnostic::of_line(*line, format!("this part does not allow `{it}`")));
        }
        session.perform_all(&self.moves)?;
        Ok(session.goals_reached())
    }

    /// The same for any part, whether it has one cluster or a fleet.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn grade_any(&self, lesson: Rc<Lesson>) -> Grade {
        use crate::session::{Session, fleet::FleetSession};
        match lesson.has_fleet(self.part) {
            true => self.grade::<FleetSession>(lesson),
            false => self.grade::<Session>(lesson),
        }
    }
}

/// Letting things happen is always allowed. Beyond that a goal may list what it allows. If it does not, that is every
/// move; but an option, a rule or a wiped disk can make any goal easy, so these only where its author does the like.
fn allows(goal: &Do, statement: &Statement) -> bool {
    match statement {
        Statement::Step(_) | Statement::Run(_) | Statement::RunUntil { .. } | Statement::Settle => {
            true
        }
        Statement::Message(MessageVerb::Deliver, _) | Statement::Node(NodeVerb::Sync, _) => {
            // By hand both take no time, which would reach any goal of speed. `settle` is saved as such deliveries.
            let is_timed =
                ["latency", "throughput"].iter().any(|measure| goal.check.contains(measure));
            !is_timed || statements(&goal.solution).any(|(_, line)| line == "settle")
        }
        Statement::Branch { .. } | Statement::Switch { .. } => false,
        _ if statement.place() == Place::SetUp => false,
        _ if !goal.allows.is_empty() => {
            let text = format!("{statement} ");
            goal.allows.iter().any(|words| text.starts_with(&format!("{words} ")))
        }
        _ => subject(statement).is_none_or(|changed| {
            let own = goal.buttons.iter().map(|(_, moves)| moves).chain([&goal.solution]);
            let mut own = own
                .flat_map(|text| statements(text))
                .flat_map(|(_, line)| parse_line(line).unwrap_or_default());
            own.any(|it| subject(&it).as_ref() == Some(&changed))
        }),
    }
}

/// What a statement changes of the conditions under which a goal was set; none if it is an ordinary move.
fn subject(statement: &Statement) -> Option<String> {
    match statement {
        Statement::Set { .. } | Statement::SetLocal(..) | Statement::SetClock { .. } => {
            statement.to_string().split(' ').nth(1).map(str::to_string)
        }
        Statement::Rule(_, rule) => Some(rule.text.clone()),
        Statement::Node(verb @ NodeVerb::Wipe, _) => Some(verb.to_string()),
        _ => None,
    }
}
