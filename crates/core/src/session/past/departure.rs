//! Finds the step at which the reader left a scenario. From there on, its title and its caption may no longer be true.

use super::bookmark::Bookmark;
use crate::session::Session;
use quorarium_engine::sim::action::Action;

impl Session {
    /// The end of each branch, if this session tells a story with a title or notes. Call it when the scenario is opened.
    pub fn scenario_ends(&self) -> Vec<Bookmark> {
        let is_told = !self.annotations().is_empty();
        let branches = self.context.history.branches().iter().filter(|_| is_told);
        branches.map(|it| Bookmark { branch: it.name.clone(), step: it.last_step() }).collect()
    }

    /// The last position that belongs to the scenario, if the reader has acted since. `ends` comes from
    /// [`Session::scenario_ends`]. A note that the reader adds later continues the scenario.
    pub fn departure(&self, ends: &[Bookmark]) -> Option<Bookmark> {
        if ends.is_empty() {
            return None;
        }
        let history = &self.context.history;
        let mut fork = None;
        for (index, shared) in history.ancestry() {
            let branch = &history.branches()[index];
            let at = |step| Bookmark { branch: branch.name.clone(), step };
            let noted = branch.remarks().iter().rfind(|it| it.at <= shared).map(|it| it.at.step);
            if noted.is_none() && branch.parent.is_some() {
                fork = Some(branch.start());
                continue;
            }
            let end = ends.iter().find(|it| it.branch == branch.name).map(|it| it.step);
            let end = end.max(noted).unwrap_or_default();
            let later = &branch.actions()[branch.actions().partition_point(|(at, _)| *at < end)..];
            // Settings at the last step may be the scenario's own.
            let acted = later.iter().find(|(at, action)| {
                action.is_event() || (*at > end && !matches!(action, Action::Wait(_)))
            });
            let left = acted.map(|(at, _)| *at).into_iter().chain(fork).min();
            return left.filter(|step| *step < self.position()).map(at);
        }
        None
    }
}
