//! The key moments: a request's three phases and its result, a new view, and a lie that fails.
//!
//! Every replica prepares and commits a request, but only the first honest one makes news.

use super::certificate::{Phase, primary};
use super::counts;
use super::headlines::{honest_states, open};
use super::log::Persistent;
use super::node::Pbft;
use super::rules::*;
use crate::protocol::assertion::claims;
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Named, Number, Present};
use crate::protocol::key_moment::{Cited, KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::translation::msg;

type Now<'a> = Present<'a, Pbft>;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[
    &PRE_PREPARE,
    &PREPARE,
    &PREPARE_QUORUM,
    &COMMIT_QUORUM,
    &VIEW_CHANGE_QUORUM,
    &HIGHEST_VIEW,
    &MATCHING_VOTES,
    &ONE_PRE_PREPARE,
    &ONLY_THE_PRIMARY,
    &ONLY_BACKUPS_PREPARE,
    &CHECK_CERTIFICATES,
    &UNSUPPORTED_VIEW,
    &CHECK_NEW_VIEW,
    &WATER_MARKS,
    &OLD_VIEW,
    &LATER_VIEW,
    &EARLY_VOTE,
    &NOTHING_NEW,
    &COUNT_CHECKPOINT,
];

/// The number of key rules that have a moment of their own. Each of the others makes a lie fail.
const WITH_OWN_MOMENT: usize = 7;

/// The most important moment of a step.
pub fn find(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let all =
        [replies, starts_view, commits, prepares, mismatches, is_not_fooled, accepts_lie, assigns];
    all.iter().find_map(|find| find(now, step))
}

fn named(request: &Command) -> Named<'_> {
    Named(request, msg!("the request"), None)
}

/// The replica that cited a rule, if it is honest.
fn honest_replica<'a>(now: &Now<'a>, cited: Cited) -> Option<&'a Pbft> {
    now.witness.node(cited.node("me").filter(|me| now.cluster().is_honest(*me))?)
}

/// True if no other honest replica's state matches a predicate.
fn is_first(now: &Now, replica: &Pbft, holds: impl Fn(&Persistent) -> bool) -> bool {
    !honest_states(now).any(|(node, state)| node != replica.me && holds(state))
}

fn assigns(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&PRE_PREPARE)?;
    let primary = now.witness.node(cited.node("me")?)?;
    let sequence = cited.number("sequence")?;
    let request = named(&primary.stable.accepted_at(sequence)?.request);

    let caption =
        msg!("The backups do not take the primary's word for it, and compare what they were told.");
    let moment = cited.moment(msg!("{me} gives {request} number {sequence}."), &[]);
    let moment = moment.with_facts(now.cluster(), facts![request]).with_caption(caption, &[]);
    Some(moment.with_count(counts::votes(now, primary, Phase::Prepare, sequence)?))
}

fn prepares(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&PREPARE_QUORUM)?;
    let replica = honest_replica(now, cited)?;
    let sequence = cited.number("sequence")?;
    let assignment = replica.stable.accepted_at(sequence).filter(|it| !it.request.is_internal())?;
    let is_as_far = |state: &Persistent| {
        let prepared = state.log.get(&sequence).and_then(|slot| slot.prepared.as_ref());
        state.last_executed() >= sequence || prepared.is_some_and(|it| it.assignment == *assignment)
    };
    if cited.number("executed").is_some() || !is_first(now, replica, is_as_far) {
        return None;
    }

    let count = counts::votes(now, replica, Phase::Prepare, sequence)?;
    let request = named(&assignment.request);
    let is_short = request.to_string().chars().count() + now.cluster().name(replica.me).len() < 10;
    let says = match is_short && now.witness.enforces(&MATCHING_VOTES) && count.known.len() > 1 {
        true => msg!("{me} has prepared {request}: {have} of {all} agree."),
        false => msg!("{me} has prepared {request}."),
    };
    let have = Number(count.known.len());
    let all = Number(count.of);
    let moment = cited.moment(says, claims![is prepared(me, sequence)]);
    let moment =
        moment.with_facts(now.cluster(), facts![request, have, all, view = assignment.view]);

    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("No other request can now be prepared as number {sequence} in this view."),
            claims![is unique(sequence, view), mentions prepared()],
        ),
        false => moment.with_caption(PREPARE_QUORUM.why, claims![mentions prepared()]),
    };
    Some(moment.with_count(count))
}

fn commits(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&COMMIT_QUORUM)?;
    let replica = honest_replica(now, cited)?;
    let sequence = cited.number("sequence")?;
    let assignment = replica.stable.accepted_at(sequence).filter(|it| !it.request.is_internal())?;
    let is_as_far = |state: &Persistent| {
        let slot = state.log.get(&sequence);
        state.last_executed() >= sequence || slot.is_some_and(|it| it.committed.is_some())
    };
    if !is_first(now, replica, is_as_far) {
        return None;
    }

    let moment = cited.moment(msg!("{me} commits {request}."), claims![is committed(me, sequence)]);
    let moment = moment.with_facts(now.cluster(), facts![request = named(&assignment.request)]);
    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("It has Commits from {signers}, so every later view must keep it as number {sequence}."),
            claims![is permanent(sequence)],
        ),
        false => moment.with_caption(COMMIT_QUORUM.why, &[]),
    };
    Some(moment.with_count(counts::votes(now, replica, Phase::Commit, sequence)?))
}

/// A client has its result, or has just found that a reply differs.
fn replies(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let replies = now.witness.replies().iter().find(|it| it.step == step.number)?;
    let client = replies.call.client;
    let matching = replies.matching;
    let differing = replies.differing;
    let have = Number(matching.len());

    let moment = if matching.len() < replies.needed {
        step.sender.filter(|sender| differing.contains(*sender))?;
        let caption = msg!(
            "{matching} and {differing} disagree, and either could be lying, so it waits for more."
        );
        let moment = step.moment(&MATCHING_REPLIES, msg!("{client}'s replies do not match."), &[]);
        moment.with_caption(caption, &[])
    } else {
        let says = match matching.len() {
            1 => msg!("{client} trusts the first reply."),
            _ => msg!("{client} trusts the result: {have} replies match."),
        };
        let moment = step.moment(&MATCHING_REPLIES, says, claims![is answered(client)]);
        match step.has_guarantees {
            true => moment.with_caption(
                msg!("At least one of {matching} is honest, so the result is correct."),
                claims![is vouched(matching)],
            ),
            false => moment.with_caption(msg!("It has the same result from {matching}."), &[]),
        }
    };
    let moment = moment.with_facts(now.cluster(), facts![client, matching, differing, have]);
    Some(moment.with_count(counts::replies(now, replies)))
}

fn starts_view(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&VIEW_CHANGE_QUORUM)?;
    let view = cited.number("view")?;
    let replica = now.witness.node(primary(view, now.cluster()))?;

    let says = msg!("View {view} begins: it is {me}'s turn.");
    let mut moment = cited.moment(says, claims![is began(me, view)]);
    let requests = step.cited(&HIGHEST_VIEW).and_then(|it| it.fact("requests"));
    moment.facts.extend(requests.map(|it| ("requests", it.clone())));
    let caption = match requests {
        Some(_) => msg!("{signers} have asked for it. {me} must propose {requests} again."),
        None => msg!("{signers} have asked for it. The view number alone determines the primary."),
    };
    Some(moment.with_caption(caption, &[]).with_count(counts::view_changes(now, replica, view)))
}

/// Completes the moment of a message that had no effect. Only the first of several such steps holds
/// playback. After the last request is over, its outcome keeps the headline from all but a lie.
fn failure(now: &Now, step: &LastStep, moment: KeyMoment) -> Option<KeyMoment> {
    if !step.is_lie && open(now).is_empty() {
        return None;
    }

    let is_repeat = step
        .previous
        .is_some_and(|it| it.rule == moment.rule && it.fact("sequence") == moment.fact("sequence"));
    Some(moment.holding(!is_repeat))
}

/// A vote names another request than the replica's PrePrepare, so its count stays as it was.
fn mismatches(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&MATCHING_VOTES)?;
    let replica = honest_replica(now, cited)?;
    let sequence = cited.number("sequence")?;
    let is_commit = cited.fact("kind")?.to_string() == Phase::Commit.name();
    let phase = if is_commit { Phase::Commit } else { Phase::Prepare };

    let says = match cited.fact("request")?.to_string().chars().count() {
        ..10 => msg!("{me} does not count {sender}'s {request}."),
        _ => msg!("{me} does not count {sender}'s {kind}."),
    };
    let caption =
        msg!("It accepted {own} as number {sequence}, and only a {kind} that matches counts.");
    let count = counts::votes(now, replica, phase, sequence);
    failure(now, step, KeyMoment { count, ..cited.moment(says, &[]).with_caption(caption, &[]) })
}

/// A replica ignores a message that a liar has changed.
fn is_not_fooled(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let liar = step.sender.filter(|_| step.is_lie)?;
    let mut defenses = KEY_RULES.iter().skip(WITH_OWN_MOMENT);
    let (rule, cited) = defenses.find_map(|rule| Some((*rule, step.cited(rule)?)))?;
    honest_replica(now, cited)?;
    if rule == &COUNT_CHECKPOINT && cited.number("differs").is_none() {
        return None;
    }

    let moment = cited.moment(msg!("{me} does not act on {liar}'s lie."), &[]);
    let moment = moment.with_facts(now.cluster(), facts![liar]);
    failure(now, step, moment.with_detail(rule.why, rule.asserts))
}

/// A backup cannot tell that a PrePrepare is false. The lie fails only in the prepare phase.
fn accepts_lie(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let liar = step.sender.filter(|_| step.is_lie)?;
    let cited = step.cited(&PREPARE)?;
    let replica = honest_replica(now, cited)?;
    let count = counts::votes(now, replica, Phase::Prepare, cited.number("sequence")?);

    let moment = cited.moment(msg!("{me} cannot tell that {liar} lies."), &[]);
    let moment = moment.with_facts(now.cluster(), facts![liar]);
    let caption = match step.has_guarantees {
        true => msg!(
            "It accepts {request} as number {sequence}, but goes on only if enough Prepares match."
        ),
        false => msg!("It accepts {request} as number {sequence}."),
    };
    Some(KeyMoment { count, ..moment.with_caption(caption, &[]) })
}
