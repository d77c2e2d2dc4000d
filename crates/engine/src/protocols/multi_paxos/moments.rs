//! The key moments: an election, a value that is chosen, the leader learning it, and a step-down.

use super::counts;
use super::headlines::is_known;
use super::node::{MultiPaxos, Role};
use super::rules::*;
use super::slots::Decree;
use crate::protocol::assertion::claims;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Named, Present};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::protocol::value::Value;
use crate::protocols::ballot::Ballot;
use crate::translation::msg;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[&BECOME_LEADER, &CHOOSE, &PREEMPTED];

/// The most important moment of a step.
pub fn find(now: &Present<MultiPaxos>, step: &LastStep) -> Option<KeyMoment> {
    let all = [learns, is_chosen, leads, steps_down];
    all.iter().find_map(|find| find(now, step))
}

/// Adds the facts of a slot's value. `noun` stands in for a long one.
fn about(
    now: &Present<MultiPaxos>,
    moment: KeyMoment,
    (slot, decree): (u64, &Decree),
    noun: &'static str,
) -> KeyMoment {
    let value = Named(&decree.command, noun, Some(slot));
    moment.with_facts(now.cluster(), facts![slot, value, command = decree.command])
}

/// True if the previous moment is about this slot.
fn continues(step: &LastStep, slot: u64) -> bool {
    step.previous.and_then(|it| it.fact("slot")) == Some(&Value::Number(slot as i64))
}

/// If the new leader has to finish a client's command, that is the news.
fn leads(now: &Present<MultiPaxos>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&BECOME_LEADER)?;
    let leader = now.witness.node(cited.node("me")?)?;
    let Role::Leader(leading) = &leader.role else { return None };
    let count = counts::promises_of(now, leader, cited.nodes("promises"))?.reached();

    let proposals = leading.proposals.iter().map(|(slot, proposal)| (slot, &proposal.decree));
    let mut adopted =
        proposals.filter(|(_, it)| !it.command.is_internal() && !it.is_of(leader.ballot));
    if let Some(adopted) = adopted.next_back() {
        let says = msg!("{me} must propose {value} again.");
        let caption = msg!(
            "{me} leads ballot {ballot}, and a promise reports this value in slot {slot}. As far as {me} knows, it may already be chosen."
        );
        let moment = cited
            .moment(says, claims![is proposed(me, slot, command)])
            .with_caption(caption, claims![is elected(me, ballot), mentions chosen()]);
        let moment = KeyMoment { rule: &ADOPT_REPORTED, ..moment.with_count(count) };
        return Some(about(now, moment, adopted, msg!("slot")));
    }

    let moment = cited.moment(msg!("{me} leads ballot {ballot}."), claims![is elected(me, ballot)]);
    let moment = match step.sender {
        Some(sender) => moment
            .with_facts(now.cluster(), facts![sender])
            .with_detail(msg!("{sender}'s promise decides it."), &[]),
        None => moment,
    };
    let caption = msg!("The promises of {promises} cover every later slot.");
    Some(moment.with_caption(caption, &[]).with_count(count))
}

/// The step has put a client's command on the disks of a quorum. No rule of a node marks that.
fn is_chosen(now: &Present<MultiPaxos>, step: &LastStep) -> Option<KeyMoment> {
    let slot = now.ghost.just_chosen.filter(|slot| !is_known(now, *slot))?;
    let decree = now.ghost.chosen.get(slot).filter(|it| !it.command.is_internal())?;

    // The ghost's news stays until some node takes another step.
    if continues(step, slot) && step.previous.is_some_and(|it| it.rule == &PHASE_2_QUORUM) {
        return None;
    }

    let says = msg!("{value} is chosen, but no node knows it.");
    let moment = step
        .moment(&PHASE_2_QUORUM, says, claims![is chosen(slot, command), not known(slot)])
        .with_facts(now.cluster(), facts![acceptor = step.node])
        .with_detail(msg!("{acceptor|}'s acceptance completes a quorum."), &[])
        .with_count(counts::choice(now, slot)?);
    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("No later leader can get another value into slot {slot}."),
            claims![is permanent(slot, command)],
        ),
        false => moment,
    };
    Some(about(now, moment, (slot, decree), msg!("Slot")))
}

/// A slot that some node has learned before is old news, unless the previous moment has brought it up.
fn learns(now: &Present<MultiPaxos>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&CHOOSE)?;
    let leader = now.witness.node(cited.node("me")?)?;
    let slot = cited.number("slot")?;
    let decree = leader.decided.get(slot).filter(|it| !it.command.is_internal())?;
    (now.ghost.just_learned == Some(slot) || continues(step, slot)).then_some(())?;

    // Without a stable leader, the node may already have started its next ballot.
    let ballot = Ballot::parse(now.cluster(), &cited.fact("ballot")?.to_string()).ok()?;
    let acceptors = cited.nodes("acceptors");
    let count = counts::replies_of(now, leader, (slot, ballot, decree), acceptors).reached();

    let is_true = counts::choice(now, slot).is_some() && now.ghost.chosen.get(slot) == Some(decree);
    let moment = match is_true {
        true => cited.moment(
            msg!("{me} learns that {value} is chosen."),
            claims![is chosen(slot, command), is learned(me, slot)],
        ),
        false => cited.moment(
            msg!("{me} takes {value} to be chosen."),
            claims![mentions chosen(), is learned(me, slot)],
        ),
    };
    let moment = match step.sender {
        Some(sender) => moment
            .with_facts(now.cluster(), facts![sender])
            .with_detail(msg!("{sender}'s reply decides it."), &[]),
        None => moment,
    };

    let caption = msg!("{me} has counted Accepted messages for slot {slot} from {acceptors}.");
    Some(about(
        now,
        moment.with_caption(caption, &[]).with_count(count),
        (slot, decree),
        msg!("slot"),
    ))
}

/// A candidate that gives up is no news.
fn steps_down(_: &Present<MultiPaxos>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&PREEMPTED).filter(|it| it.fact("led") != Some(&Value::None))?;
    let caption = msg!("It led ballot {had}, and has learned of ballot {ballot}.");
    Some(cited.moment(msg!("{me} steps down."), &[]).with_caption(caption, &[]))
}
