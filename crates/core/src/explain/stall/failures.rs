//! Notices that elections or proposals keep failing, so that one headline can stand for all of the attempts.
//!
//! That need not be a stall. With heavy loss, an election succeeds now and then, but only after dozens have failed.

use super::answer::leader_role;
use super::churn;
use super::retries::Retries;
use super::trial::{self, Trial};
use super::wait::{Wait, lacks_leader};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// A series of failed attempts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failures {
    pub headline: String,
    /// The first sentence of the cause, if the attempts themselves show it.
    pub cause: Option<String>,
}

/// Follows a run between two of the reader's actions.
#[derive(Debug, Default)]
pub(super) struct FailureWatch {
    /// The step at which the wait of the last check is over.
    next_check: u64,
    found: Option<(Wait, Failures)>,
    /// True once an attempt has failed. Until then, only a trial knows about the failures.
    has_begun: bool,
}

impl FailureWatch {
    pub fn failures(&self) -> Option<&Failures> {
        self.found.as_ref().filter(|_| self.has_begun).map(|(_, failures)| failures)
    }

    /// Takes note of a step. It looks for a new series only if it `may_search`, because that takes a trial.
    pub fn follow(&mut self, history: &History, may_search: bool) {
        let world = history.world();
        self.found.take_if(|(wait, _)| wait.is_over(world));
        if self.found.is_none() && may_search && world.steps() >= self.next_check {
            self.found = self.search(history);
        }

        self.has_begun = self.found.as_ref().is_some_and(|(wait, _)| {
            self.has_begun || *wait == Wait::StableLeader || has_retried(history)
        });
    }

    fn search(&mut self, history: &History) -> Option<(Wait, Failures)> {
        let world = history.world();
        let (wait, headline) = repeated_wait(world)?;
        self.next_check = match trial::run(world, &[], &wait) {
            Trial::Ends(end) => end.steps(),
            Trial::Lasts | Trial::Unknown => u64::MAX,
        };

        let retries = Retries::read(history, &wait);
        let keeps_failing = match wait {
            Wait::StableLeader => self.next_check == u64::MAX,
            _ => retries.keep_failing_until(self.next_check),
        };
        let cause = retries.cause(world).into_iter().next();
        keeps_failing.then_some((wait, Failures { headline, cause }))
    }
}

/// The wait for which the nodes start over by themselves, with its headline.
fn repeated_wait(world: &World) -> Option<(Wait, String)> {
    if churn::goes_on(world) {
        return Some((Wait::StableLeader, tr!("No {role} lasts.", role = leader_role(world))));
    }
    if lacks_leader(world) {
        return Some((Wait::Leader, tr!("Elections keep failing.").to_string()));
    }

    let is_choosing = matches!(world.protocol().profile().workload, Workload::Proposals(_))
        && world.observer().committed_len() == 0;
    let task = world.task().filter(|_| is_choosing)?;
    Some((Wait::Task(task, None), tr!("Proposals keep failing.").to_string()))
}

/// True after the second timeout since the last election.
fn has_retried(history: &History) -> bool {
    let records = (1..=history.world().steps()).rev().filter_map(|step| history.record(step));
    let leaderless = records.take_while(|record| !record.elected);
    leaderless.filter(|record| record.kind == EventKind::Timer && record.changed).nth(1).is_some()
}
