//! The key moments: a proposer picks its value or is outbid, a value is chosen, and a node learns it.

use super::counts;
use super::message::Vote;
use super::node::Paxos;
use super::phase::{Phase, Promises};
use super::proposer::Proposer;
use super::rules::*;
use crate::protocol::assertion::claims;
use crate::protocol::cluster::NodeId;
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Named, Present};
use crate::protocol::inspect::Variable;
use crate::protocol::key_moment::{Cited, KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::translation::msg;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[&OWN_VALUE, &ADOPT_REPORTED, &ABANDON, &LEARN, &KNOW_CHOSEN];

/// The most letters that two values may have together if one headline names both.
const BOTH_VALUES: usize = 10;

/// The most important moment of a step.
pub fn find(now: &Present<Paxos>, step: &LastStep) -> Option<KeyMoment> {
    let all = [learns, is_chosen, adopts, is_free, is_outbid];
    all.iter().find_map(|find| find(now, step))
}

/// A proposer that has just finished Phase 1.
struct Picked<'a> {
    me: NodeId,
    proposer: &'a Proposer,
    promises: &'a Promises,
    proposal: Vote,
}

impl<'a> Picked<'a> {
    fn of(now: &Present<'a, Paxos>, cited: Cited) -> Option<Self> {
        let me = cited.node("me")?;
        let proposer = now.witness.node(me)?.proposer()?;
        let Phase::Accept { promises, value, .. } = &proposer.phase else { return None };
        let proposal = Vote { n: proposer.n?, value: value.clone() };
        Some(Picked { me, proposer, promises, proposal })
    }

    /// Adds the deciding count of promises, and the proposal's facts.
    fn complete(&self, now: &Present<Paxos>, moment: KeyMoment, noun: &'static str) -> KeyMoment {
        let count = counts::promises(now, self.me, self.proposal.n).reached();
        about(now, moment, &self.proposal, noun).with_count(count)
    }
}

/// Adds a proposal's facts. `noun` stands in for a long value.
fn about(
    now: &Present<Paxos>,
    moment: KeyMoment,
    proposal: &Vote,
    noun: &'static str,
) -> KeyMoment {
    let Vote { n, value } = proposal;
    moment.with_facts(
        now.cluster(),
        facts![n = *n, value = Named(value, noun, None), command = *value],
    )
}

fn is_free(now: &Present<Paxos>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&OWN_VALUE)?;
    let picked = Picked::of(now, cited)?;

    let moment =
        cited.moment(msg!("{me} is free to propose {value}."), claims![is proposed(n, command)]);
    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("No promise that it counted reports a value, so no lower proposal can be chosen."),
            claims![is permanent(n), mentions chosen()],
        ),
        false => moment.with_caption(msg!("No promise that it counted reports a value."), &[]),
    };
    Some(picked.complete(now, moment, msg!("its own value")))
}

fn adopts(now: &Present<Paxos>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&ADOPT_REPORTED)?;
    let picked = Picked::of(now, cited)?;
    let value = &picked.proposal.value;
    let highest = picked.promises.highest()?;

    // The acceptor whose promise has just arrived is named if its report is the one that counts.
    let reports = picked.promises.reports.iter();
    let reporters = reports.filter(|(_, report)| report.as_ref() == Some(highest)).map(|it| *it.0);
    let reporter = reporters.min_by_key(|node| Some(*node) != step.sender)?;

    let own = picked.proposer.own.as_ref().unwrap_or(value);
    let letters = |command: &Command| command.to_string().chars().count();
    let says = match () {
        () if highest.value != *value => msg!("{me} proposes {value}, despite a report."),
        () if own == value => msg!("{me} must propose {value}."),
        () if letters(own) + letters(value) > BOTH_VALUES => {
            msg!("{me} must propose {value}, not its own.")
        }
        () => msg!("{me} must propose {value}, not its own {own}."),
    };

    let is_contested = picked.promises.lowest().is_some_and(|lowest| lowest.n != highest.n);
    let caption = match is_contested {
        true => msg!(
            "{reporter}'s report of {reported} has the highest number. As far as {me} knows, {reported} may already be chosen."
        ),
        false => msg!(
            "{reporter} reports that it accepted {reported}. As far as {me} knows, {reported} may already be chosen."
        ),
    };

    let own = Named(own, msg!("its own value"), None);
    let reported = Named(&highest.value, msg!("a value"), None);
    let moment = cited
        .moment(says, claims![is proposed(n, command)])
        .with_caption(caption, claims![is reported(me, reporter, report), mentions chosen()])
        .with_facts(now.cluster(), facts![own, reporter, reported, report = *highest]);
    Some(picked.complete(now, moment, msg!("another value")))
}

fn is_outbid(_: &Present<Paxos>, step: &LastStep) -> Option<KeyMoment> {
    let moment = step.cited(&ABANDON)?.moment(msg!("{me} is outbid by {promised}."), &[]);
    let caption = msg!(
        "{acceptor} rejected {n}, because it had promised {promised}. {me} has to start over."
    );
    Some(moment.with_caption(caption, claims![is had_promised(acceptor, promised)]))
}

/// The step has put a proposal on the disks of a quorum. No rule of a node marks that.
fn is_chosen(now: &Present<Paxos>, step: &LastStep) -> Option<KeyMoment> {
    let proposal = now.ghost.just_chosen()?;
    let n = proposal.n.value(now.cluster());

    // The ghost's news stays until some node takes another step.
    if step.previous.is_some_and(|it| it.rule == &MAJORITY_ACCEPTS && it.fact("n") == Some(&n)) {
        return None;
    }

    let is_known = now.running().any(|(_, node)| node.knows().is_some());
    let (says, asserts) = match now.ghost.first_chosen() {
        Some(first) if first != proposal && first.value == proposal.value => {
            (msg!("{value} is chosen again, in {n}."), claims![is chosen(by, n, command)])
        }
        _ if is_known => (msg!("{value} is chosen in {n}."), claims![is chosen(by, n, command)]),
        _ => (
            msg!("{value} is chosen, but no node knows it."),
            claims![is chosen(by, n, command), not known()],
        ),
    };

    let count = counts::acceptances(now, proposal);
    let moment = step
        .moment(&MAJORITY_ACCEPTS, says, asserts)
        .with_facts(now.cluster(), facts![acceptor = step.node])
        .with_detail(msg!("{acceptor|}'s acceptance completes a quorum."), &[]);
    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("Every higher proposal will have the same value."),
            claims![is permanent(n, command)],
        ),
        false => moment,
    };
    Some(about(now, moment, proposal, msg!("The value")).with_count(count))
}

/// Playback holds only for the first node that learns of a proposal.
fn learns(now: &Present<Paxos>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&LEARN).or_else(|| step.cited(&KNOW_CHOSEN))?;
    let me = cited.node("me")?;
    let node = now.witness.node(me)?;
    let learned = node.learner().and_then(|learner| learner.learned.clone());
    let is_learner = step.cited(&LEARN).is_some();

    // A server may have learned the value before its own proposal is done.
    let is_news = is_learner || learned.is_none();
    let proposal = match is_learner {
        true => learned?,
        false => Vote { n: node.proposer()?.n?, value: node.knows()?.clone() },
    };

    let (says, asserts) = match now.ghost.is_chosen(&proposal.value) {
        true if is_news => {
            (msg!("{me} learns {value}."), claims![is learned(me, command), is chosen(command)])
        }
        true => (msg!("{me} completes proposal {n}."), claims![is chosen(command)]),
        false => (
            msg!("{me} wrongly takes {value} to be chosen."),
            claims![is learned(me, command), not chosen(command)],
        ),
    };
    let moment = match step.has_guarantees {
        true => cited.moment(says, asserts).with_caption(
            msg!("A quorum ({acceptors}) has accepted proposal {n}, so its value is chosen."),
            claims![is chosen(by, n, command)],
        ),
        false => cited
            .moment(says, asserts)
            .with_caption(msg!("It has counted Accepted messages from {acceptors}."), &[]),
    };

    let n = proposal.n.value(now.cluster());
    let is_repeat = step
        .previous
        .is_some_and(|it| [&LEARN, &KNOW_CHOSEN].contains(&it.rule) && it.fact("n") == Some(&n));
    let count = counts::replies(now, me, &proposal, cited.nodes("acceptors")).reached();
    Some(about(now, moment, &proposal, msg!("the value")).with_count(count).holding(!is_repeat))
}
