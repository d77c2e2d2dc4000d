//! What has become of the transaction, for a what-if.

use super::headlines::running;
use super::host::{Host, participants};
use super::record::Decision;
use crate::protocol::headline::Present;
use crate::protocol::outcome::Outcome;

pub fn all<P: Host>(now: &Present<P>) -> Vec<Outcome> {
    let mut all = Vec::new();
    let blocked = running(now, |participant| participant.is_blocked);
    if !blocked.is_empty() {
        all.push(Outcome::Blocked(blocked));
    }

    let [committed, aborted] =
        [Decision::Commit, Decision::Abort].map(|decision| now.ghost.deciders(decision));
    let informed = committed | aborted;

    // After a heuristic decision, there can be two, and then the violation is all that there is to say.
    if committed.is_empty() == aborted.is_empty() {
        return all;
    }
    all.push(Outcome::Transaction { commits: !committed.is_empty() });

    let uninformed = participants(now.cluster()) - informed - blocked;
    if !uninformed.is_empty() {
        all.push(Outcome::Uninformed(uninformed));
    }
    all
}
