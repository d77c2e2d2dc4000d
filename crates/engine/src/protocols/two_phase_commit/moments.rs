//! The key moments: the coordinator's decision, the fsync that makes it durable, and a blocked participant.

use super::headlines::votes_at;
use super::host::Host;
use super::record::Decision;
use super::rules::*;
use crate::protocol::assertion::claims;
use crate::protocol::fact::facts;
use crate::protocol::headline::Present;
use crate::protocol::key_moment::{Cited, KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::translation::{msg, tr};

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[
    &UNANIMITY,
    &ABORT_ON_NO,
    &ABORT_ON_TIMEOUT,
    &ABORT_ON_REQUEST,
    &RECOVER_UNDECIDED,
    &RECOVER_NO_RECORD,
    &ANNOUNCE,
    &ASK_FOR_DECISION,
];

/// The most important moment of a step, at a coordinator with a single disk.
pub fn find<P: Host>(now: &Present<P>, step: &LastStep) -> Option<KeyMoment> {
    decides(now, step).or_else(|| is_on_disk(now, step)).or_else(|| is_blocked(now, step))
}

/// The coordinator settles on an outcome, which is not a decision until its record is durable.
pub fn decides<P: Host>(now: &Present<P>, step: &LastStep) -> Option<KeyMoment> {
    let moment = commits(now, step).or_else(|| aborts(now, step))?;
    Some(KeyMoment { count: votes_at(now, moment.node?), ..moment })
}

/// The decision that the citing node can act on.
fn decision<P: Host>(now: &Present<P>, cited: Cited) -> Option<Decision> {
    let me = cited.node("me")?;
    now.witness.node(me)?.decision(now.witness.disk(me))
}

fn commits<P: Host>(now: &Present<P>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&UNANIMITY)?;
    let is_unanimous = cited.nodes("majority").is_empty();
    if decision(now, cited) == Some(Decision::Commit) {
        let says = match is_unanimous {
            true => msg!("All voted yes, so {me} commits."),
            false => msg!("A majority voted yes, so {me} commits."),
        };
        let asserts = claims![is voted(voters, yes), is everyone(all), is committed(me)];
        return Some(durable(now, step, cited.moment(says, asserts), Decision::Commit));
    }

    let says = match is_unanimous {
        true => msg!("All voted yes, so {me} logs a commit."),
        false => msg!("A majority voted yes, so {me} logs a commit."),
    };
    let caption = match now.witness.enforces(P::DURABLE_DECISION) {
        true => msg!("Until that record is durable, a crash can still abort the transaction."),
        false => msg!("With the rule off, it does not wait for that record to be durable."),
    };
    let asserts = claims![is voted(voters, yes), is everyone(all)];
    Some(cited.moment(says, asserts).with_caption(caption, &[]))
}

fn aborts<P: Host>(now: &Present<P>, step: &LastStep) -> Option<KeyMoment> {
    let causes = [
        (
            &ABORT_ON_NO,
            msg!("One no, so {me} {aborts}."),
            msg!("{voters} cannot commit, and the transaction needs every participant."),
        ),
        (&ABORT_ON_TIMEOUT, msg!("A vote is missing, so {me} {aborts}."), ABORT_ON_TIMEOUT.why),
        (&ABORT_ON_REQUEST, msg!("The client cancels, so {me} {aborts}."), ABORT_ON_REQUEST.why),
        (
            &RECOVER_UNDECIDED,
            msg!("{me} finds no decision, so it {aborts}."),
            msg!("The votes were only in memory, so {me} cannot tell whether all were yes."),
        ),
        (
            &RECOVER_NO_RECORD,
            msg!("{me} finds no decision, so it {aborts}."),
            msg!("With presumed abort, an empty log means the same as an abort record."),
        ),
    ];
    let (cited, says, caption) = causes
        .iter()
        .find_map(|(rule, says, caption)| Some((step.cited(rule)?, *says, *caption)))?;

    // With the rule of unanimity off, it takes more than one no.
    let is_outvoted = cited.nodes("voters").len() > 1;
    let says = if is_outvoted { msg!("Too many say no, so {me} {aborts}.") } else { says };
    let caption = if is_outvoted { msg!("{voters} cannot commit.") } else { caption };

    let moment = match decision(now, cited) {
        Some(Decision::Abort) => cited
            .moment(says, claims![is decided(me, abort)])
            .with_facts(now.cluster(), facts![aborts = tr!("aborts")]),
        _ => cited.moment(says, &[]).with_facts(now.cluster(), facts![aborts = tr!("must abort")]),
    };
    Some(moment.with_caption(caption, &[]))
}

/// The fsync of the decision's record has finished.
fn is_on_disk<P: Host>(now: &Present<P>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&ANNOUNCE).filter(|_| step.is_fsync)?;
    let decision = decision(now, cited).filter(|_| now.witness.enforces(&PERSIST_DECISION))?;

    let says = msg!("{me}'s {decision} record is on disk.");
    let moment = durable(now, step, cited.moment(says, claims![is stored(me, decision)]), decision);
    Some(KeyMoment { rule: &PERSIST_DECISION, count: votes_at(now, moment.node?), ..moment })
}

/// Adds the caption of a decision that has just been made.
pub fn durable<P: Host>(
    now: &Present<P>,
    step: &LastStep,
    moment: KeyMoment,
    decision: Decision,
) -> KeyMoment {
    let moment = moment.with_facts(now.cluster(), facts![decision]);
    match decision {
        _ if !now.witness.enforces(P::DURABLE_DECISION) => moment.with_caption(
            msg!("With the rule off, it does not wait for that record to be durable."),
            &[],
        ),
        _ if !step.has_guarantees => moment.with_caption(
            msg!("Its {decision} record is durable."),
            claims![is stored(me, decision)],
        ),
        Decision::Commit => moment.with_caption(
            msg!("This is the commit point: the record is durable, so the decision is final."),
            claims![is commit_point(me, decision), is final(me, decision)],
        ),
        Decision::Abort => moment.with_caption(
            msg!("The record is durable, so the decision to abort is final."),
            claims![is final(me, decision)],
        ),
    }
}

/// The first participant is blocked. The others soon follow, and each of them keeps asking.
pub fn is_blocked<P: Host>(now: &Present<P>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&ASK_FOR_DECISION)?;
    let participant = now.witness.node(cited.node("blocked")?)?.participant()?;
    if !participant.is_blocked || step.previous.is_some_and(|it| it.rule == &ASK_FOR_DECISION) {
        return None;
    }

    let says = msg!("{me} is blocked until it learns the decision.");
    let caption = msg!(
        "It has voted yes, so it can neither commit nor abort on its own, and keeps its lock."
    );
    Some(
        cited
            .moment(says, claims![is blocked(me)])
            .with_caption(caption, claims![is voted(me, yes)]),
    )
}
