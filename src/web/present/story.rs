//! Finds the outcome of a detour from a story.

use quorarium_core::session::Session;

pub use crate::deprecated::web::story::*;

/// The most steps that are searched for the outcome of a detour.
const ACT_STEPS: usize = 200;

/// Lets a detour go on by itself up to its next election, commit or breach. False, and back where it was, if there is none soon.
pub fn go_to_outcome(session: &mut Session) -> bool {
    let from = session.position();
    for _ in 0..ACT_STEPS {
        if !session.step() {
            break;
        }
        if session
            .record(session.position())
            .is_some_and(|it| it.elected || it.committed || it.broke)
        {
            return true;
        }
    }
    session.seek(from);
    false
}
