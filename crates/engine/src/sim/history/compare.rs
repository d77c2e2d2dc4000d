//! Compares two branches: the step at which they fork, and the first step that differs.

use super::History;
use super::branches::HistoryPoint;
use crate::sim::trace::TraceLine;

/// The common past of two branches, and their differences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The last step of their common past.
    pub split: u64,
    /// For each later step that both branches have, true if the states are the same.
    pub same: Vec<bool>,
    /// The first step that differs, or `None` if all steps that both branches have are the same.
    pub differs: Option<Difference>,
}

/// A step that differs between two branches, either in its event or in the resulting state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The step.
    pub step: u64,
    /// The step on the one branch.
    pub one: TraceLine,
    /// The step on the other.
    pub other: TraceLine,
}

impl History {
    /// Compares two branches by name.
    pub fn compare(&self, one: &str, other: &str) -> Result<Comparison, String> {
        let (one, other) = (self.index_of(one)?, self.index_of(other)?);
        let split = self.split(one, other).step;
        let branches = &self.branches;
        let mut worlds = (branches.world_at(one, split), branches.world_at(other, split));
        let mut comparison = Comparison { split, same: Vec::new(), differs: None };
        let last = branches.0[one].last_step().min(branches.0[other].last_step());
        for step in split + 1..=last {
            // Explaining costs more than stepping, so it stops at the first difference.
            let explain = comparison.differs.is_none();
            let events = (
                branches.replay_step(one, &mut worlds.0, explain),
                branches.replay_step(other, &mut worlds.1, explain),
            );
            let is_same = worlds.0.fingerprint() == worlds.1.fingerprint();
            comparison.same.push(is_same);
            if let (true, (Some(one), Some(other))) = (explain, events) {
                let cluster = worlds.0.cluster();
                let (one, other) = (TraceLine::new(one, cluster), TraceLine::new(other, cluster));
                let is_explained_the_same = (&one.says, &one.why) == (&other.says, &other.why);
                if !(is_same && is_explained_the_same) {
                    comparison.differs = Some(Difference { step, one, other });
                }
            }
        }
        Ok(comparison)
    }

    /// The point at which two branches fork, on their nearest common ancestor.
    fn split(&self, one: usize, other: usize) -> HistoryPoint {
        let others = self.branches.ancestry(other);
        let shared = |(index, left): (usize, HistoryPoint)| {
            others.iter().find(|(known, _)| *known == index).map(|(_, also)| left.min(*also))
        };
        // All branches come from the first, so there always is one.
        let first = self.branches.0[0].begins();
        self.branches.ancestry(one).into_iter().find_map(shared).unwrap_or(first)
    }
}
