//! The order in which a story goes through the stops of its branches. The editor, the reader and every export follow it.

use crate::session::Session;
use crate::session::past::bookmark::Bookmark;
use crate::story::stops::{Stop, group};
use quorarium_engine::sim::history::{AnnotationKind, Branch};
use quorarium_engine::translation::tr;

/// A stop at its place in a story.
pub struct StoryStop<'s> {
    pub branch: &'s str,
    /// The step of that branch from which the story plays up to this stop.
    pub start: u64,
    /// The notice that the story goes back in time to get here.
    pub lead_in: Option<&'static str>,
    pub is_on_detour: bool,
    pub stop: Stop<&'s str>,
    branch_index: usize,
}

impl StoryStop<'_> {
    pub fn place(&self) -> Bookmark {
        Bookmark { branch: self.branch.to_string(), step: self.stop.step }
    }
}

fn is_detour(branch: &Branch) -> bool {
    branch.parent.is_some() && branch.remarks().iter().any(|it| it.kind == AnnotationKind::Detour)
}

fn own_stops(branch: &Branch) -> Vec<Stop<&str>> {
    group(branch.remarks().iter().map(|it| (it.at.step, it.kind, &*it.text)))
}

impl Session {
    /// The story that the branch with this name belongs to, with its detours, and then the other endings on later branches. If
    /// there is no such branch, the current one takes its place.
    pub fn story(&self, name: &str) -> Vec<StoryStop<'_>> {
        let branches = self.history().branches();
        let named =
            branches.iter().position(|it| it.name == name).unwrap_or(self.history().current());
        let first = self.trunk_of(named);

        let mut all = self.with_detours(first, self.stops_of(first), 0);
        for (index, branch) in branches.iter().enumerate().skip(first + 1) {
            if self.trunk_of(index) == index {
                let mut ending = self.with_detours(index, own_stops(branch), branch.start());
                if !all.is_empty() {
                    ending[0].lead_in = Some(tr!("Rewinding to another ending"));
                }
                all.extend(ending);
            }
        }

        // A branch that passes every stop keeps the story, so that the reader can play on to that branch's end.
        if named != first && all.len() == self.stops_of(named).len() {
            return self.with_detours(named, self.stops_of(named), 0);
        }
        all
    }

    /// True if the present step belongs to a detour of the story.
    pub fn is_on_detour(&self) -> bool {
        let branch = &self.history().branches()[self.history().current()];
        is_detour(branch) && self.position() > branch.start()
    }

    /// The index of a story's stop among the stops that its own branch passes.
    pub fn index_on_branch(&self, wanted: &StoryStop) -> Option<usize> {
        // Two captions may have the same words, so they are compared by identity.
        self.stops_of(wanted.branch_index)
            .iter()
            .position(|it| std::ptr::eq(it.note, wanted.stop.note))
    }

    /// The nearest ancestor of a branch, or the branch itself, that has stops and is no detour.
    fn trunk_of(&self, index: usize) -> usize {
        let branch = &self.history().branches()[index];
        match branch.parent {
            Some(parent) if is_detour(branch) || own_stops(branch).is_empty() => {
                self.trunk_of(parent)
            }
            _ => index,
        }
    }

    /// The last step that a branch shares with an ancestor. Returns `None` if the other branch is not one.
    fn shared_until(&self, index: usize, ancestor: usize) -> Option<u64> {
        let branch = &self.history().branches()[index];
        if index == ancestor {
            return Some(branch.last_step());
        }
        Some(self.shared_until(branch.parent?, ancestor)?.min(branch.start()))
    }

    /// The stops of a branch that is played from `start`, with each of its detours before the first stop that the detour misses.
    fn with_detours<'s>(
        &'s self,
        trunk: usize,
        stops: Vec<Stop<&'s str>>,
        start: u64,
    ) -> Vec<StoryStop<'s>> {
        let branches = self.history().branches();
        let on = |branch_index: usize| {
            let branch = &*branches[branch_index].name;
            move |stop| StoryStop {
                branch,
                start,
                lead_in: None,
                is_on_detour: branch_index != trunk,
                stop,
                branch_index,
            }
        };

        let mut all = Vec::from_iter(stops.into_iter().map(on(trunk)));
        for (index, branch) in branches.iter().enumerate().skip(trunk + 1) {
            if is_detour(branch) && self.trunk_of(index) == trunk {
                let is_missed = |it: &StoryStop| {
                    self.shared_until(index, it.branch_index)
                        .is_some_and(|fork| it.stop.step > fork)
                };
                let mut place = all.iter().position(is_missed).unwrap_or(all.len());
                // Detours between the same two stops come in the order of their forks.
                let order = |branch: usize| (self.shared_until(branch, trunk), branch);
                while place > 0
                    && all[place - 1].is_on_detour
                    && order(all[place - 1].branch_index) > order(index)
                {
                    place -= 1;
                }
                let later = all.split_off(place);
                all.extend(own_stops(branch).into_iter().map(on(index)).chain(later));
            }
        }

        for index in 1..all.len() {
            let branch = all[index].branch_index;
            let passed = |it: &StoryStop| {
                Some(
                    self.shared_until(branch, it.branch_index)?
                        .min(it.stop.captions().last()?.step),
                )
            };
            all[index].start = all[..index].iter().rev().find_map(passed).unwrap_or(start);
            if passed(&all[index - 1]).is_none() {
                all[index].lead_in = Some(tr!("Back from the detour"));
            } else if all[index - 1].stop.captions().any(|it| it.step > all[index].start) {
                all[index].lead_in = Some(tr!("Rewinding to the question"));
            }
        }
        all
    }
}
