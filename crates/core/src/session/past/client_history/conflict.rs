//! Narrows a history that is not linearizable down to the few calls that conflict.
//!
//! Any read looks wrong without the write that it saw, so a read always stays together with every write that it can have
//! seen. An order of the whole history would also be an order of such a part, so a part without an order proves the verdict.

use super::{BUDGET, ClientHistory};
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::sim::linearize::{self, Finding};

/// A conflict is sought among this many of the latest calls, so that a long run stays quick to draw.
const SUSPECTS_MAX: usize = 128;

/// The budget for the check of whether a call can be left out. If it runs out, the call stays.
const TRIAL_BUDGET: u64 = 1_000;

impl ClientHistory {
    /// The writes of the value that a call has read or written, in the order of their requests.
    pub(super) fn writes_like(&self, call: usize) -> impl Iterator<Item = usize> {
        let value = self.value(call);
        (0..self.calls.len()).filter(move |it| self.is_write(*it) && self.value(*it) == value)
    }

    /// A call, followed by the writes that it can have seen if it is a read.
    pub(super) fn with_sources(&self, call: usize) -> Vec<usize> {
        let mut calls = vec![call];
        if !self.is_write(call) {
            // A read cannot see past a later write of the same value.
            let latest = self.writes_like(call).filter(|it| self.precedes(*it, call)).max();
            let is_hidden = |write: usize| latest.is_some_and(|it| self.precedes(write, it));
            calls.extend(
                self.writes_like(call).filter(|it| !self.precedes(call, *it) && !is_hidden(*it)),
            );
        }
        calls
    }

    /// The culprit and the calls that rule out its reply, in the order of their requests.
    pub(super) fn conflict(&self, culprit: usize) -> Option<Vec<usize>> {
        let mut groups: Vec<Vec<usize>> =
            self.suspects(culprit).into_iter().map(|it| self.with_sources(it)).collect();
        groups.push(self.with_sources(culprit));
        if !self.has_no_order(&groups, BUDGET) {
            return None;
        }

        for at in 0..groups.len() - 1 {
            let group = std::mem::take(&mut groups[at]);
            if !self.has_no_order(&groups, TRIAL_BUDGET) {
                groups[at] = group;
            }
        }
        Some(union(&groups))
    }

    /// The calls that may rule out the culprit's reply. Reads come first, and so are left out first, because a write makes
    /// the plainer proof.
    fn suspects(&self, culprit: usize) -> Vec<usize> {
        let key = |call: usize| self.value(call).map(|(key, _)| key);
        let is_in_time = |call: usize| match self.is_write(call) {
            true => self.end(call).is_some() && !self.precedes(culprit, call),
            false => (self.deadline(call), call) < (self.deadline(culprit), culprit),
        };

        let latest =
            (0..self.calls.len()).rev().filter(|it| key(*it) == key(culprit) && is_in_time(*it));
        let mut suspects: Vec<usize> = latest.take(SUSPECTS_MAX).collect();
        suspects.reverse();
        sort_by_number(&mut suspects, |call| self.is_write(*call).into());
        suspects
    }

    fn has_no_order(&self, groups: &[Vec<usize>], budget: u64) -> bool {
        let calls: Vec<_> = union(groups).into_iter().map(|it| self.checked[it].clone()).collect();
        matches!(linearize::order(&calls, budget), Finding::Unexplained(_))
    }
}

fn union(groups: &[Vec<usize>]) -> Vec<usize> {
    let mut calls = groups.concat();
    sort_by_number(&mut calls, |call| *call as u64);
    calls.dedup();
    calls
}
