//! The explanations of waits: in known stuck states, and in random ones for every protocol.

mod advice;
mod causes;
mod fates;
mod random;
mod stuck;

use quorarium_core::explain::stall::Wait;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::Session;
use quorarium_engine::protocol::time::Micros;

/// Performs the statements and plays on. Returns true if the wait ends within this many seconds.
///
/// The time counts from before the statements, as in the search for remedies. Otherwise a `run` among
/// them would make every other statement look unnecessary for a wait that ends a little later.
fn ends(session: &mut Session, statements: &[Statement], wait: &Wait, seconds: u64) -> bool {
    let deadline = session.now() + Micros::from_millis(seconds * 1_000);
    if !statements.iter().all(|it| session.perform(it).is_ok()) {
        return false;
    }

    let has_changed = |it: &Session| it.record(it.position()).is_none_or(|it| it.changed);
    let is_cheap = matches!(wait, Wait::Leader | Wait::StableLeader | Wait::Client(_));
    let mut is_over = wait.is_over(session.world());
    while !is_over && session.next_due().is_some_and(|due| due <= deadline) && session.step() {
        is_over = (is_cheap || has_changed(session)) && wait.is_over(session.world());
    }
    wait.is_over(session.world())
}
