//! Notices that a run needs the reader, at a cost that playback can pay in every frame.
//!
//! A run is deterministic, so one trial tells how a wait goes on until the reader's next action.
//! Most frames therefore only compare a few numbers.

use super::failures::{FailureWatch, Failures};
use super::remedy::{self, Remedy};
use super::retries::Retries;
use super::trial::{self, Trial};
use super::wait::{Wait, lacks_leader};
use super::{WaitSubject, cause};
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::world::World;

/// While messages are in flight, a stall is reported only this long after the reader's action.
const GRACE: Micros = Micros::from_millis(100);

/// A run that makes progress is examined again after this long at the earliest.
const BETWEEN_CHECKS: Micros = Micros::from_millis(20);

/// A wait that needs the reader.
#[derive(Clone, Debug, PartialEq)]
pub struct Stall {
    /// The cause, in a few short sentences.
    pub cause: String,
    /// The label of the remedy, if there is one.
    pub remedy: Option<String>,
    /// The question that explains it. Its answer has the remedy for the step at which it is asked.
    pub subject: WaitSubject,
}

/// Follows one session. A new session needs a new watch.
#[derive(Debug, Default)]
pub struct StallWatch {
    /// The branch and the number of actions for which the other fields hold.
    course: Option<(usize, u64)>,
    /// The time at which that course was first seen.
    since: Micros,
    /// The step of the last call.
    step: Option<u64>,
    /// The last notable step at the last check.
    notable: Option<u64>,
    /// The step at which the waits of the last check are over.
    next_check: u64,
    next_check_at: Micros,
    found: Option<Found>,
    stall: Option<Stall>,
    attempts: FailureWatch,
}

#[derive(Debug)]
struct Found {
    wait: Wait,
    retries: Retries,
    remedies: Vec<Remedy>,
    /// The leader at that time. With another one, other remedies work.
    leader: Option<NodeId>,
}

impl StallWatch {
    /// The stall at the present step. In the past there is none, because the recorded run goes on.
    pub fn follow(&mut self, session: &Session) -> Option<&Stall> {
        let history = session.history();
        let world = session.explainable_world().filter(|_| !history.is_in_the_past())?;
        let course = Some((history.current(), world.actions()));
        if course != self.course || Some(world.steps()) < self.step {
            *self = StallWatch { course, since: world.now(), ..StallWatch::default() };
        }

        if self.step.replace(world.steps()) != Some(world.steps()) {
            let is_due = self.is_due(world);
            if is_due {
                self.check(history);
            }
            self.attempts.follow(history, is_due);
        }
        self.stall.as_ref()
    }

    /// The elections or proposals that keep failing, at the last step that was followed.
    pub fn failures(&self) -> Option<&Failures> {
        self.attempts.failures()
    }

    fn is_due(&self, world: &World) -> bool {
        let is_news = self.notable != Some(world.last_notable_step());
        if self.found.is_some() {
            return is_news || world.network_manual();
        }

        let is_quiet = world.in_flight().is_empty() || world.network_manual();
        let is_time = world.steps() >= self.next_check
            && world.now() >= self.next_check_at
            && (is_quiet || world.now() >= self.since + GRACE);
        (is_news && is_time) || world.next_due().is_none()
    }

    fn check(&mut self, history: &History) {
        let world = history.world();
        self.notable = Some(world.last_notable_step());
        self.found.take_if(|it| match it.wait {
            // Each new leader is only a further sign of this stall.
            Wait::StableLeader => it.wait.is_over(world),
            _ => it.leader != world.leader() || !Wait::all(world).contains(&it.wait),
        });
        if self.found.is_none() {
            self.found = self.search(history);
        }

        self.stall = self.found.as_ref().and_then(|Found { wait, retries, remedies, .. }| {
            let subject = match wait {
                // A client that nothing can help does not stall a cluster that is otherwise busy.
                Wait::Client(_) if remedies.is_empty() && world.next_due().is_some() => {
                    return None;
                }
                Wait::Client(call) => WaitSubject::Client(call.client),
                _ => WaitSubject::Cluster,
            };
            let mut sentences = cause::of(history, wait, retries, remedies);
            sentences
                .extend(remedies.is_empty().then(|| cause::without_remedy(world, wait).into()));

            // The line below the headline is short, and the Why panel has the rest.
            sentences.truncate(if retries.pattern.is_some() { 1 } else { usize::MAX });
            let cause = sentences.join(" ");
            Some(Stall { cause, remedy: remedies.first().map(Remedy::label), subject })
        });
    }

    fn search(&mut self, history: &History) -> Option<Found> {
        let world = history.world();
        self.next_check_at = world.now() + BETWEEN_CHECKS;
        let mut hopeless = None;
        for wait in Wait::all(world) {
            match trial::run(world, &[], &wait) {
                Trial::Ends(end) => self.next_check = self.next_check.max(end.steps()),
                Trial::Unknown => self.next_check = u64::MAX,
                Trial::Lasts => {
                    let retries = Retries::read(history, &wait);
                    let remedies = remedy::find(world, &wait, &retries);

                    // If the remedy begins by letting time pass, the cluster still has work to do.
                    let first = remedies.first().and_then(|it| it.actions.first());
                    let is_early = matches!(first, Some(Action::Wait(_))) && lacks_leader(world);
                    let found = Found { wait, retries, remedies, leader: world.leader() };
                    if !found.remedies.is_empty() {
                        return (!is_early).then_some(found);
                    }
                    hopeless.get_or_insert(found);
                }
            }
        }
        hopeless
    }
}
