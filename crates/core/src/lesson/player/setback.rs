//! Judges an attempt at a goal that has gone wrong: whether it is lost or only stalled, and what would help.

use super::super::prose::{Inline, Text, filled};
use super::rewind::{self, Rewind, actions_since, copy_at};
use super::script::holds;
use super::trial::{Trials, statements_of};
use super::{LessonPlayer, PlayError, ShownBlock};
use crate::lesson::Failure;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::past::bookmark::BranchPoint;
use crate::session::running::simulation::Simulation;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::history::HistoryPoint;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;
use std::rc::Rc;

/// What the reader is told about an attempt that has gone wrong.
#[derive(Clone, Debug, PartialEq)]
pub struct Setback {
    /// The block of the goal.
    pub block: usize,
    /// False if the attempt is only stalled.
    pub is_lost: bool,
    /// The reason, which is empty if the author gave none.
    pub reason: Text,
    pub repair: Option<Repair>,
    /// It is `None` if no trials were played, or if the reader has done nothing that the author warns of and a repair is enough.
    pub rewind: Option<Rewind>,
}

/// Actions that undo some of the reader's faults, after which a trial has reached the goal.
#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    /// The words on its button: "Restart B".
    pub label: String,
    pub statements: Vec<Statement>,
}

/// The latest judgment, which is kept because its trials are too slow for every frame.
#[derive(Debug)]
pub(in crate::lesson) struct Review {
    course: Course,
    step: u64,
    setback: Option<Setback>,
}

/// Everything except the step that a judgment depends on.
#[derive(Debug, PartialEq)]
struct Course {
    branch: String,
    last_action: Option<HistoryPoint>,
    open: Vec<usize>,
    trouble: Trouble,
}

/// The sign that an attempt has gone wrong. Goals are given by their place among the part's goals.
#[derive(Clone, Debug, PartialEq)]
enum Trouble {
    /// One of a goal's `lost` conditions holds.
    Lost(usize, Text),
    /// One of a goal's `stalled` conditions holds.
    Stalled(usize, Text),
    /// The cluster makes no progress, which may be just what the goal asks for.
    Idle(usize),
}

impl LessonPlayer {
    /// What the last [`LessonPlayer::review`] has found.
    pub fn setback(&self) -> Option<&Setback> {
        self.review.as_ref()?.setback.as_ref()
    }

    /// True if the attempt has gone wrong, and no repair is known.
    pub fn is_stuck(&self) -> bool {
        self.setback().is_some_and(|it| it.repair.is_none())
    }

    /// Judges the attempt, after [`LessonPlayer::update_goals`]. `stall` is the reason why the cluster makes no progress, if the page
    /// has found one. During playback, a judgment is kept until the reader acts or another condition applies.
    pub fn review(&mut self, run: &Session, stall: Option<&str>, is_playing: bool) {
        let previous = self.review.take();
        let Some(start) = self.goals_from.clone() else { return };
        // During playback, the page names a stall only between its captions.
        let may_be_idle = stall.is_some() || (is_playing && previous.is_some());
        let idle = self.open_goals().first().filter(|_| may_be_idle).copied();
        let Some(trouble) = self.trouble(run).or(idle.map(Trouble::Idle)) else { return };

        let course = Course {
            branch: run.point().branch,
            last_action: actions_since(run, start.at).last().map(|it| it.after),
            open: self.open_goals(),
            trouble,
        };
        let previous = previous.filter(|it| it.course == course);
        let is_final = |it: &Review| it.setback.as_ref().is_some_and(|it| it.is_lost);
        self.review = match previous {
            Some(it) if is_playing || it.step == run.position() || is_final(&it) => Some(it),
            _ if stall.is_none() && matches!(course.trouble, Trouble::Idle(_)) => None,
            _ => {
                let known = previous.and_then(|it| it.setback.as_ref()?.rewind.clone());
                let setback = self.judge(run, &start, &course.trouble, stall, known);
                Some(Rc::new(Review { course, step: run.position(), setback }))
            }
        };

        // A trial that has reached the goal overrules the author's `lost`.
        if let Some(block) = self.setback().filter(|it| !it.is_lost).map(|it| it.block)
            && let ShownBlock::Goal(goal) = &mut self.seen[block]
        {
            goal.is_lost = false;
        }
    }

    /// Judges the attempt by the author's conditions alone. Multi-Raft needs this, because its runs are too large for trials.
    pub fn review_without_trials(&mut self, run: &dyn Simulation) {
        self.review = self.trouble(run).and_then(|trouble| {
            let (Trouble::Lost(place, reason) | Trouble::Stalled(place, reason)) = &trouble else {
                return None;
            };
            let (block, _) = self.goals().nth(*place)?;
            let is_lost = matches!(trouble, Trouble::Lost(..));
            let setback =
                Setback { block, is_lost, reason: reason.clone(), repair: None, rewind: None };

            let BranchPoint { branch, at } = run.point();
            let course = Course { branch, last_action: None, open: self.open_goals(), trouble };
            Some(Rc::new(Review { course, step: at.step, setback: Some(setback) }))
        });
    }

    /// Returns to the point that the setback offers. It uses a new branch, so that the reader's work is kept.
    pub fn rewind(&mut self, session: &mut dyn Simulation) -> Result<(), PlayError> {
        let Some(rewind) = self.setback().and_then(|it| it.rewind.clone()) else { return Ok(()) };
        let returned = session.branch_off(&rewind.point, "rewind");
        returned.map_err(|error| PlayError { part: self.part, block: None, error })?;

        self.review = None;
        self.update_goals(session);
        Ok(())
    }

    /// Starts the attempt again after the last goal that was reached, or before all goals if the damage is older than that.
    pub fn try_again(&mut self, session: &mut dyn Simulation) -> Result<(), PlayError> {
        let rewind = self.setback().and_then(|it| it.rewind.as_ref());
        if rewind.is_some_and(|it| it.point.at < self.stop.at)
            && let Some(start) = &self.goals_from
        {
            self.stop = start.clone();
        }

        self.review = None;
        self.return_to_stop(session)
    }

    fn open_goals(&self) -> Vec<usize> {
        let places = self.goals().enumerate();
        places.filter(|(_, (_, goal))| !goal.is_reached).map(|(place, _)| place).collect()
    }

    /// The first of the author's conditions that holds. Any open goal can be lost, but only the first one can be stalled.
    fn trouble(&self, run: &dyn Simulation) -> Option<Trouble> {
        let reason = |ways: &[Failure]| {
            let way = ways.iter().find(|way| holds(&way.condition, run) == Ok(true))?;
            Some(filled(&way.reason, run.facts(), &mut Vec::new()))
        };
        let open = || self.goals().map(|(_, it)| it).enumerate().filter(|(_, it)| !it.is_reached);

        let lost =
            open().find_map(|(place, it)| Some(Trouble::Lost(place, reason(&it.task.lost)?)));
        lost.or_else(|| {
            let (place, goal) = open().next()?;
            Some(Trouble::Stalled(place, reason(&goal.task.stalled)?))
        })
    }

    fn judge(
        &self,
        run: &Session,
        start: &BranchPoint,
        trouble: &Trouble,
        stall: Option<&str>,
        known: Option<Rewind>,
    ) -> Option<Setback> {
        let (Trouble::Lost(place, _) | Trouble::Stalled(place, _) | Trouble::Idle(place)) = trouble;
        let (block, _) = self.goals().nth(*place)?;
        let first_world = copy_at(run, start).as_ref().unwrap_or(run).world().clone();
        let trials = |wanted: &[usize]| {
            let tasks = self.goals().map(|(_, goal)| &goal.task).collect();
            Trials::new(tasks, wanted, first_world.clone(), self.turn())
        };

        let repairs = trials(&[*place]).needed_repairs(&copy_at(run, &run.point())?);
        let is_lost = matches!(trouble, Trouble::Lost(..)) && repairs.is_none();
        let repair = repairs.filter(|it| !it.is_empty()).map(|it| Repair::new(run, &it));

        let (Trouble::Lost(_, reason) | Trouble::Stalled(_, reason)) = trouble else {
            let reason = vec![Inline::Words(stall?.to_string())];
            return Some(Setback { block, is_lost, reason, repair: Some(repair?), rewind: None });
        };

        // A lost attempt may return to a stalled state, because that keeps more of the reader's work.
        let is_fit = |state: &Session| match self.trouble(state) {
            Some(Trouble::Stalled(..)) => is_lost,
            other => other.is_none(),
        };
        let open = self.open_goals();
        let rewind = known.unwrap_or_else(|| {
            let actions = self.own_actions(run, start.at);
            rewind::find(run, start, &actions, &trials(&open).trusting_lost(&open), &is_fit)
        });
        Some(Setback { block, is_lost, reason: reason.clone(), repair, rewind: Some(rewind) })
    }
}

impl Repair {
    fn new(run: &Session, actions: &[Action]) -> Repair {
        let cluster = run.world().cluster();
        let words = actions.iter().map(|action| match action {
            Action::Restart(node) => tr!("restart {node}", node = cluster.name(*node)),
            Action::Resume(node) => tr!("resume {node}", node = cluster.name(*node)),
            _ => tr!("heal the links that you cut").to_string(),
        });
        Repair { label: capitalised(&and_list(words)), statements: statements_of(run, actions) }
    }
}
