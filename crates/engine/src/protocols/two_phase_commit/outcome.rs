//! What has become of the transaction, for a what-if.

use super::headlines::{coordinator, running};
use super::host::{Host, participants};
use super::record::Decision;
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::Present;
use crate::protocol::outcome::Outcome;
use crate::translation::tr;

pub fn of<P: Host>(now: &Present<P>) -> Option<Outcome> {
    let blocked = running(now, |participant| participant.is_blocked);
    if !blocked.is_empty() {
        return Some(of_blocked(now, blocked));
    }

    let all = participants(now.cluster());
    let decided = |decision| !now.ghost.deciders(decision).is_empty();
    let (outcome, reason) = if decided(Decision::Commit) {
        let outcome = Outcome::new(tr!("The transaction commits."));
        (outcome.or_still(tr!("The transaction stays committed.")), reason_to_commit(now))
    } else if decided(Decision::Abort) {
        let outcome = Outcome::new(tr!("The transaction aborts."));
        (outcome.or_still(tr!("The transaction stays aborted.")), reason_to_abort(now))
    } else {
        return None;
    };

    let informed = now.ghost.deciders(Decision::Commit) | now.ghost.deciders(Decision::Abort);
    let waiting = all - informed;
    if waiting.is_empty() {
        return Some(outcome.because(reason));
    }

    let nodes = now.cluster().translated_list(waiting.iter());
    let absence = match (waiting & running(now, |_| true)).is_empty() {
        true => tr!("{nodes} will learn the decision only after a restart.", nodes),
        false => tr!("The decision has not reached {nodes}.", nodes),
    };
    Some(outcome.because(format!("{reason} {absence}")))
}

fn of_blocked<P: Host>(now: &Present<P>, blocked: NodeSet) -> Outcome {
    let nodes = now.cluster().translated_list(blocked.iter());
    let (says, reason) = match blocked.len() {
        1 => (
            tr!("{node} is blocked, and keeps its lock.", node = &nodes),
            tr!(
                "It has voted yes, so it may not decide alone, and it gets no decision from the coordinator."
            ),
        ),
        _ => (
            tr!("{nodes} are blocked, and keep their locks.", nodes),
            tr!(
                "They have voted yes, so they may not decide alone, and they get no decision from the coordinator."
            ),
        ),
    };

    let others = participants(now.cluster()) - blocked;
    let [committed, aborted] = [Decision::Commit, Decision::Abort].map(|decision| {
        now.cluster().translated_list((now.ghost.deciders(decision) & others).iter())
    });
    let elsewhere = if !committed.is_empty() {
        tr!("The transaction has committed at {nodes}.", nodes = committed)
    } else if !aborted.is_empty() {
        tr!("The transaction has aborted at {nodes}.", nodes = aborted)
    } else {
        String::new()
    };
    Outcome::new(says).because(format!("{reason} {elsewhere}").trim_end())
}

fn reason_to_commit<P: Host>(now: &Present<P>) -> String {
    let is_known = !(now.ghost.deciders(Decision::Commit) & participants(now.cluster())).is_empty();
    match coordinator(now) {
        None if is_known => tr!("The decision had already reached a participant, so the coordinator is no longer needed."),
        _ => tr!("The coordinator has logged its decision to commit, and that is final."),
    }
    .to_string()
}

fn reason_to_abort<P: Host>(now: &Present<P>) -> String {
    let all = participants(now.cluster());
    let decided = coordinator(now).map(|(_, state)| state);
    let Some(state) = decided.filter(|state| state.decision() == Some(Decision::Abort)) else {
        let has_decided = !(now.ghost.deciders(Decision::Abort) - all).is_empty();
        return match has_decided {
            true => tr!("The coordinator had logged its decision to abort, and that is final.")
                .to_string(),
            false => tr!("A participant that has not voted yes may abort on its own.").to_string(),
        };
    };

    let list = |nodes: NodeSet| now.cluster().translated_list(nodes.iter());
    if !state.no.is_empty() {
        return tr!("{nodes} voted no, and a commit needs every vote.", nodes = list(state.no));
    }

    // A coordinator that has taken over, or has restarted, has counted no votes at all.
    let missing = all - state.yes;
    if state.needed == 0 || missing.is_empty() {
        return tr!("The coordinator has no commit record, so it aborts.").to_string();
    }
    tr!(
        "A commit needs every vote, and the coordinator timed out waiting for {nodes}.",
        nodes = list(missing)
    )
}
