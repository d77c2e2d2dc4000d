//! Runs a copy of the world ahead, to see whether a wait ends.

use super::wait::{Wait, lacks_leader};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::world::World;

/// A wait that lasts this long is a stall.
pub(crate) const PATIENCE: Micros = Micros::from_millis(10_000);

/// A trial also runs at least this many steps, so that long timeouts do not look like a stall.
pub(crate) const STEPS_MIN: u64 = 400;

/// A wait is also a stall once the nodes have started over this many times, however short their timeouts are.
const RESTARTS_MAX: usize = 500;

/// A trial gives up after this many steps.
pub(crate) const STEPS_MAX: u64 = 40_000;

/// Routine steps rarely end a wait, so only one in this many is examined.
const ROUTINE_STEPS: u64 = 64;

pub(super) enum Trial {
    /// The wait is over in this world.
    Ends(Box<World>),
    Lasts,
    /// An action was impossible or took too long, or the run is too busy.
    Unknown,
}

/// Performs the actions on a copy of the world, and then lets it run.
pub(super) fn run(world: &World, actions: &[Action], wait: &Wait) -> Trial {
    // The limits count from before the actions, so that letting time pass is no remedy by itself.
    let deadline = world.now() + patience(world, wait);
    let last_step = world.steps() + STEPS_MIN;

    let mut world = Box::new(world.unwatched());
    if !actions.iter().all(|action| perform(&mut world, action)) || world.now() > deadline {
        return Trial::Unknown;
    }

    let mut is_examined = true;
    let mut restarts = 0;
    for _ in 0..STEPS_MAX {
        if is_examined && wait.is_over(&world) {
            return Trial::Ends(world);
        }

        let is_late =
            restarts >= RESTARTS_MAX || (world.steps() >= last_step && world.now() > deadline);
        let Some(event) = (!is_late).then(|| world.advance(false)).flatten() else {
            return if wait.is_over(&world) { Trial::Ends(world) } else { Trial::Lasts };
        };
        is_examined = can_end(wait, &world, &event) || event.step.is_multiple_of(ROUTINE_STEPS);
        restarts += usize::from(is_restart(wait, &world, &event));
    }
    Trial::Unknown
}

/// A service's own work may hang on a long timer, such as that of an eviction or a lease.
fn patience(world: &World, wait: &Wait) -> Micros {
    match wait {
        Wait::Task(..) => PATIENCE.max(world.patience()),
        _ => PATIENCE,
    }
}

/// True if a step begins another election, or another attempt at the task that is waited for.
fn is_restart(wait: &Wait, world: &World, event: &Event) -> bool {
    match (wait, event.timer_kind) {
        (_, Some(TimerKind::Election)) => lacks_leader(world),
        (Wait::Task(..), Some(TimerKind::Timeout)) => wait.round(world).is_some(),
        _ => event.elected,
    }
}

fn can_end(wait: &Wait, world: &World, event: &Event) -> bool {
    let has_effect = event.changed || event.kind == EventKind::Sync;
    match wait {
        Wait::Client(_) | Wait::Leader | Wait::StableLeader => true,
        Wait::Entry(_) | Wait::Candidate(_) => has_effect,
        Wait::Task(..) => has_effect && world.last_notable_step() == event.step,
    }
}

/// Performs an action as its statement would, and returns false if that is impossible.
pub(crate) fn perform(world: &mut World, action: &Action) -> bool {
    match *action {
        Action::Retry { client, .. } => {
            let retry = Action::Retry { client, to: world.retry_target(client) };
            world.perform(&retry, false).is_ok()
        }
        Action::Wait(until) => {
            let is_there = (0..STEPS_MAX).any(|_| {
                world.next_due().is_none_or(|due| due > until) || world.advance(false).is_none()
            });
            is_there && world.perform(action, false).is_ok()
        }
        _ => world.perform(action, false).is_ok(),
    }
}
