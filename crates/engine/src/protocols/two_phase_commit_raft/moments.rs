//! The key moments: those of two-phase commit, Raft's elections, and the commit of the decision's entry.

use super::group::{as_raft, replicas};
use super::node::TwoPhaseCommitRaft;
use super::rules::COMMIT_BEFORE_ANNOUNCING;
use crate::protocol::Protocol;
use crate::protocol::assertion::claims;
use crate::protocol::headline::Present;
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::protocols::raft::Raft;
use crate::protocols::raft::rules::{BECOME_LEADER, COMMIT_MAJORITY, STEP_DOWN};
use crate::protocols::two_phase_commit::headlines::is_everywhere;
use crate::protocols::two_phase_commit::moments::{self, durable, is_blocked};
use crate::protocols::two_phase_commit::record::{Decision, Record};
use crate::protocols::two_phase_commit::rules::*;
use crate::translation::msg;

type Now<'a> = Present<'a, TwoPhaseCommitRaft>;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[
    &UNANIMITY,
    &ABORT_ON_NO,
    &ABORT_ON_TIMEOUT,
    &ABORT_ON_REQUEST,
    &RECOVER_UNDECIDED,
    &ASK_FOR_DECISION,
    &COMMIT_BEFORE_ANNOUNCING,
    &COMMIT_MAJORITY,
    &BECOME_LEADER,
    &STEP_DOWN,
];

/// The most important moment of a step.
pub fn find(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    [decides, is_replicated, changes_leader, is_blocked].iter().find_map(|find| find(now, step))
}

fn decides(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let moment = moments::decides(now, step)?;
    if moment.rule != &RECOVER_UNDECIDED {
        return Some(moment);
    }

    let caption = msg!(
        "Raft replicates records, not votes, so a new leader cannot tell whether all votes were yes."
    );
    Some(moment.with_caption(caption, &[]))
}

fn is_replicated(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&COMMIT_BEFORE_ANNOUNCING)?;
    let leader = cited.node("me")?;
    let decision = now.witness.node(leader)?.replica()?.records.decision()?;
    let holders = step.cited(&COMMIT_MAJORITY)?.nodes("holders");

    let moment =
        cited.moment(msg!("The decision is replicated."), claims![is stored(me, decision)]);
    let count = replicas(now, leader, Record::Decided(decision), Some(holders));
    Some(KeyMoment { count, ..durable(now, step, moment, decision) })
}

/// A server wins an election or steps down. Once the transaction is over, its outcome matters more.
fn changes_leader(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    step.cited(&BECOME_LEADER).or(step.cited(&STEP_DOWN))?;
    if [Decision::Commit, Decision::Abort].iter().any(|it| is_everywhere(now, *it).is_some()) {
        return None;
    }
    as_raft(now, |now| Raft::key_moment(now, step))
}
