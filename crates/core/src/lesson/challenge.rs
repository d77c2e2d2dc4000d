//! Plays a challenge in turns: the reader makes a move, the part's `turn` follows it, and only then are the goals judged.

use super::Block;
use super::player::resuming::{parse_point, print_point};
use super::player::script::{holds, numbered};
use super::player::{LessonPlayer, PlayError, ReaderAction, actions_since};
use super::solution::parsed;
use crate::link::Query;
use crate::playthrough::moves::{Moves, Played, Sequel};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::opening::open::STEPS_MAX;
use crate::session::past::bookmark::BranchPoint;
use crate::session::resolving::moves::Move;
use crate::session::running::simulation::Simulation;
use quorarium_engine::sim::history::HistoryPoint;

/// The explanation is offered after this many moves without a win.
const PATIENCE: usize = 8;

/// A goal with a long solution waits for this many moves more than the solution has.
const SPARE_MOVES: usize = 3;

impl LessonPlayer {
    /// True if the part's goals are played in turns.
    pub fn has_turn(&self) -> bool {
        self.turn_block().is_some()
    }

    /// True if this part and all other parts of its lesson are challenges.
    pub fn is_in_ladder(&self) -> bool {
        let is_turn = |block: &Block| matches!(block, Block::Turn(_));
        self.lesson.parts.iter().all(|part| part.blocks.iter().any(is_turn))
    }

    fn turn_block(&self) -> Option<(usize, &str)> {
        self.blocks().iter().enumerate().find_map(|(at, block)| match block {
            Block::Turn(text) => Some((at, &**text)),
            _ => None,
        })
    }

    /// The statements of the part's turn, with their lines.
    pub(super) fn turn(&self) -> Option<Vec<(u32, Statement)>> {
        self.turn_block().map(|(_, text)| numbered(text).collect())
    }

    /// Performs a move and the turn. [`LessonPlayer::update_goals`] then records the goals that hold. An error of the move has no block.
    pub fn make_move(&mut self, action: &Statement, run: &mut Session) -> Result<(), PlayError> {
        self.forget_undone_moves(run);
        let (part, start) = (self.part, HistoryPoint::of(run.world()));
        let moved = run.perform_all(&[(0, action.clone())]);
        moved.map_err(|error| PlayError { part, block: None, error })?;

        // The move stays on the list even if its turn fails, so that Undo can take it back.
        let turn = run.play_turn(&self.turn().unwrap_or_default());
        let statements = [action].into_iter().chain(turn.iter().flatten()).cloned().collect();
        let goals = self.goals().enumerate();
        let reached = goals.filter(|(_, (_, goal))| holds(&goal.task.check, run) == Ok(true));
        let reached = reached.map(|(place, _)| place).collect();
        self.moves.played.push(Played {
            start,
            statements,
            named: None,
            sequel: Sequel::Turn { reached },
        });
        self.moves.tried += 1;

        let block = self.turn_block().map(|(block, _)| block);
        turn.map(drop).map_err(|error| PlayError { part, block, error })
    }

    /// Makes the moves in these numbered lines. A line may spell out the turn that has just been played, as a saved solution does.
    pub(super) fn make_moves(
        &mut self,
        lines: &[(u32, Statement)],
        run: &mut Session,
    ) -> Result<(), PlayError> {
        let mut lines = lines.iter().peekable();
        while let Some((line, action)) = lines.next() {
            self.make_move(action, run).map_err(|wrong| match wrong.block {
                Some(_) => wrong,
                None => PlayError { error: wrong.error.on_line(*line), ..wrong },
            })?;
            // Each move has a limit of its own, and the lines may come from an untrusted source.
            if run.position() > STEPS_MAX {
                let error = Diagnostic::of_line(*line, "this solution is too long to replay");
                return Err(PlayError { part: self.part, block: None, error });
            }

            for own in self.moves.played.last().iter().flat_map(|last| &last.statements[1..]) {
                lines.next_if(|(_, next)| next == own);
            }
        }
        Ok(())
    }

    /// The move whose turn the run is showing, as a clause, and the step before it.
    pub fn shown_move(&self, run: &Session) -> Option<(String, u64)> {
        let played = self.moves.turns().rfind(|played| played.start.step <= run.position())?;
        let before = run.history().world_at(played.start.step);
        let _names = run.use_display_names();
        Some((Move::of(played.statements.first()?, &before)?.told(&before), played.start.step))
    }

    /// True if the reader has tried for so long that the goal may be hard to see, as when it is to run into a rule.
    pub fn offers_explanation(&self) -> bool {
        let needed: usize = self.goals().map(|(_, goal)| parsed(&goal.task.solution).count()).sum();
        self.moves.tried >= PATIENCE.max(needed + SPARE_MOVES)
    }

    /// The command or the value for the reader's next request: the first of the solution's and of the author's further `writes`
    /// that this branch does not have yet. A proposer that has to try again keeps its value.
    pub fn next_request(&self, run: &Session) -> Option<String> {
        let content = |statement: Statement| match statement {
            Statement::Request { command, .. } => Some(command.to_string()),
            Statement::Propose { value, .. } => Some(value.text),
            _ => None,
        };
        let actions = actions_since(run, HistoryPoint { step: 0, actions: 0 });
        let sent = actions.iter().filter_map(|done| content(run.statement_of(&done.action)?));
        let sent = Vec::from_iter(sent);

        let solutions = self.goals().flat_map(|(_, goal)| parsed(&goal.task.solution));
        let mut all = Vec::from_iter(solutions.filter_map(content));
        let is_new = |wanted: &&String| !sent.contains(wanted);
        if run.proposers().is_empty() {
            return all.iter().chain(&self.lesson.settings.writes).find(is_new).cloned();
        }
        all.iter().find(is_new).cloned().or(all.pop()).or_else(|| self.next_value(run))
    }

    /// Drops the moves that a return to an earlier point has undone. Looking at an earlier step undoes nothing.
    pub(super) fn forget_undone_moves(&mut self, run: &Session) {
        if !run.history().is_in_the_past() {
            let here = HistoryPoint::of(run.world());
            self.moves.played.retain(|played| played.start < here);
        }
    }

    /// For each goal, true if it has been reached.
    pub(super) fn verdicts(&self, run: &dyn Simulation) -> Vec<bool> {
        if !self.has_turn() {
            return run.goals_reached();
        }
        let is_reached =
            |place| self.moves.played.iter().any(|played| played.reached().contains(&place));
        (0..self.goals.len()).map(is_reached).collect()
    }

    /// The reader's actions since a point. In turns, each one lasts until the next move.
    pub(super) fn own_actions(&self, run: &Session, start: HistoryPoint) -> Vec<ReaderAction> {
        let mut own: Vec<ReaderAction> = Vec::new();
        for action in actions_since(run, start) {
            let is_move = self.moves.played.iter().any(|played| played.start == action.before);
            match own.last_mut() {
                Some(last) if self.has_turn() && !is_move => last.after = action.after,
                _ => own.push(action),
            }
        }
        own
    }

    /// Replaces the single deliveries at the end of a solution's file with the moves and their turns, which a teacher can read.
    pub(super) fn with_moves(&self, file: &str, name: &str) -> Option<String> {
        let heading = format!("lesson {name}\n");
        let (before, _) = file.rsplit_once(&heading)?;
        let moves = String::from_iter(self.moves.turns().map(Played::text));
        Some(format!("{before}{heading}{moves}"))
    }

    pub(super) fn record_moves(&self, record: &mut Query, run: &dyn Simulation) {
        for played in self.moves.turns() {
            let start = print_point(&BranchPoint { at: played.start, ..run.point() }, run);
            let reached = Vec::from_iter(played.reached().iter().map(usize::to_string)).join(" ");
            record.push("move", &format!("{start}\n{reached}\n{}", played.text()));
        }
        if self.moves.tried > 0 {
            record.push("tried", &self.moves.tried.to_string());
        }
    }

    pub(super) fn resume_moves(&mut self, record: &Query) {
        let played = record.values("move").iter().filter_map(|text| Played::read(text)).collect();
        self.moves = Moves { played, tried: record.parsed("tried").unwrap_or(0) };
    }
}

impl Played {
    fn text(&self) -> String {
        String::from_iter(self.statements.iter().map(|statement| statement.to_string() + "\n"))
    }

    fn read(text: &str) -> Option<Played> {
        let mut fields = text.splitn(3, '\n');
        let start = parse_point(fields.next()?)?.at;
        let reached = fields.next()?.split(' ').filter_map(|place| place.parse().ok()).collect();
        let statements = parsed(fields.next()?).collect();
        Some(Played { start, statements, named: None, sequel: Sequel::Turn { reached } })
    }
}
