//! The conditions that "Can this happen?" searches for, and the branches that show its answers.

use super::{Reached, is_history, is_timed};
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::Facts;
use crate::scenario::vocabulary::{Introduced, Vocabulary};
use crate::session::Session;
use crate::session::past::bookmark::Bookmark;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use std::cell::Cell;

/// Conditions, each of which stays open until a schedule has made it true.
pub(crate) struct Goals {
    conditions: Vec<(Condition, Cell<bool>)>,
    variables: Vec<String>,
    /// The world before the first step.
    first: World,
    /// The step at which the search starts.
    asked_at: u64,
}

impl Goals {
    /// What conditions read in a world whose last step cited these rules.
    pub fn facts<'a>(&'a self, world: &'a World, cited: &'a [&'static Rule]) -> impl Facts {
        Reached {
            world,
            first: Some(&self.first),
            cited,
            variables: &self.variables,
            asked_at: self.asked_at,
        }
    }

    /// True if an open condition is true in a world, or cannot be evaluated there.
    pub fn is_any_reached(&self, world: &World, cited: &[&'static Rule]) -> bool {
        let facts = self.facts(world, cited);
        self.conditions.iter().any(|(it, is_open)| is_open.get() && it.holds(&facts) != Ok(false))
    }

    /// True if any condition has a truth value in a world, or cannot be evaluated there.
    pub fn may_be(&self, condition: &Condition, truth: bool, world: &World) -> bool {
        condition.holds(&self.facts(world, &[])) != Ok(!truth)
    }

    /// Closes the conditions that are true after some actions, and returns their indexes.
    pub fn close_reached(&self, start: &World, actions: &[Action]) -> Result<Vec<usize>, String> {
        let (mut world, mut cited, mut reached) = (start.clone(), Vec::new(), Vec::new());
        for action in actions {
            let event = world.perform(action, false)?;
            cited = event.iter().flat_map(|it| &it.citations).map(|it| it.rule).collect();
        }
        let facts = self.facts(&world, &cited);
        for (index, (condition, is_open)) in self.conditions.iter().enumerate() {
            if is_open.get() && condition.holds(&facts)? {
                is_open.set(false);
                reached.push(index);
            }
        }
        Ok(reached)
    }
}

impl Session {
    /// Reads a condition, and checks that a search from the current step can decide it.
    pub fn read_goal(&self, text: &str) -> Result<Condition, Diagnostic> {
        let condition = text.parse::<Condition>()?.as_meant(self.facts());
        // A search adds no nodes, so an unknown name is always a mistake.
        let introduced = Introduced::default();
        let vocabulary = Vocabulary::new(self.facts(), Some(&introduced));
        vocabulary.check(&condition)?;
        if let Some(term) =
            condition.terms().into_iter().flatten().find(|it| is_timed(self.world(), it))
        {
            return Err(Diagnostic::invalid(format!(
                "cannot search for {term}, because it depends on timing or on a count of messages, and the search keeps track of neither"
            )));
        }
        condition.holds(self.facts()).map_err(Diagnostic::invalid)?;
        match self.search_warning(&condition) {
            Some(warning) => Err(Diagnostic::invalid(warning.message)),
            None => Ok(condition),
        }
    }

    /// True if a condition reads more than the state of the nodes, so that only random runs can check it.
    pub(crate) fn reads_history(&self, condition: &Condition) -> bool {
        condition.terms().into_iter().flatten().any(|it| is_history(self.world(), it))
    }

    /// Opens these conditions for a search.
    pub(crate) fn goals(&self, conditions: Vec<Condition>) -> Goals {
        let conditions = conditions.into_iter().map(|it| (it, Cell::new(true))).collect();
        Goals {
            conditions,
            variables: self.facts().variable_names(),
            first: self.context.first_world().clone(),
            asked_at: self.world().steps(),
        }
    }

    /// Where the current branch leaves its parent, and the world there.
    pub fn fork(&self) -> Option<(Bookmark, &World)> {
        let history = &self.context.history;
        let branch = &history.branches()[history.current()];
        let parent = history.branches()[branch.parent?].name.clone();
        Some((Bookmark { branch: parent, step: branch.start() }, branch.first_world()))
    }
}
