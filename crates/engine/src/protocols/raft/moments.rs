//! The key moments: an election, a commit, a confirmed read, a step-down, and the repair of a log.

use super::counts;
use super::headlines::news;
use super::inspect::Share;
use super::node::Raft;
use super::rules::*;
use crate::protocol::assertion::claims;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Named, Number, Present};
use crate::protocol::inspect::Variable;
use crate::protocol::key_moment::{Cited, KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::translation::msg;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[
    &BECOME_LEADER,
    &COMMIT_MAJORITY,
    &COMMIT_CURRENT_TERM,
    &STILL_LEADS,
    &STEP_DOWN,
    &CHECK_QUORUM_FAILS,
    &REMOVED_STEPS_DOWN,
    &BACK_UP,
];

/// The most important moment of a step.
pub fn find(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let all = [steps_down, wins, commits, cannot_commit, confirms_read, backs_up, is_repaired];
    all.iter().find_map(|find| find(now, step))
}

/// The server that cited a rule.
fn server<'a>(now: &Present<'a, Raft>, cited: Cited) -> Option<&'a Raft> {
    now.witness.node(cited.node("me")?)
}

fn wins(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&BECOME_LEADER)?;
    let leader = server(now, cited)?;
    let count = counts::votes_of(now, leader, cited.nodes("voters")).reached();

    let moment = cited.moment(msg!("{me} wins term {term}."), claims![is elected(me, term)]);
    let moment = match step.sender {
        Some(sender) => moment
            .with_facts(now.cluster(), facts![sender])
            .with_detail(msg!("{sender}'s vote decides it."), &[]),
        None => moment,
    };
    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("Each node votes once per term, so no other node can win this term."),
            claims![is only_leader(me, term), mentions elected()],
        ),
        false => moment.with_caption(msg!("It has the votes of {voters}."), &[]),
    };
    Some(moment.with_count(count))
}

/// A commit is news if it covers a client's write that no earlier leader has committed.
fn commits(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&COMMIT_MAJORITY).filter(|_| step.has_committed)?;
    let leader = server(now, cited)?;
    let counted = cited.number("index")?;
    let log = &leader.stable.log;
    let (index, entry) = news(log, 1..=counted).next_back()?;
    now.ghost.commit_term(index).filter(|term| *term == leader.stable.current_term)?;
    let is_known = step.previous.is_some_and(|it| {
        it.rule == &COMMIT_MAJORITY && it.fact("index") == Some(&index.value(now.cluster()))
    });
    if is_known && index < counted {
        return None;
    }

    // The commit may have changed the configuration, and then its quorum is not one of the present voters.
    let holders = cited.nodes("holders");
    let share = Share(leader.config(), holders).value(now.cluster());
    let has_same_voters = cited.fact("share") == Some(&share);

    let count = counts::replicas_of(now, leader, counted, holders).reached();
    let have = Number(count.known.len());
    let all = Number(count.of);
    let ahead = count.unheard;
    let entry = Named(&entry.command, msg!("entry"), Some(index));
    let says = match () {
        () if index < counted => msg!("{me} commits {entry} along with a newer entry."),
        () if !has_same_voters => msg!("{me} commits {entry}."),
        () if leader.config().is_joint() => msg!("{me} commits {entry} with both quorums."),
        () if have == all => msg!("{me} commits {entry}."),
        () => msg!("{me} commits {entry}: {have} of {all} is enough."),
    };
    let sender = step.sender;
    let moment = cited.moment(says, claims![is committed(index)]);
    let moment = moment.with_facts(now.cluster(), facts![index, counted, entry, have, all]);
    let moment = moment.with_facts(now.cluster(), facts![sender, ahead]);
    let moment = if has_same_voters { moment.with_count(count) } else { moment };

    let moment = match (sender, ahead.len()) {
        (None, _) => moment,
        (Some(_), 0) => moment.with_detail(msg!("{sender}'s reply decides it."), &[]),
        (Some(_), _) => {
            let says = msg!("{sender}'s reply decides it. {me} has not heard from {ahead} yet.");
            moment.with_detail(says, &[])
        }
    };
    Some(match step.has_guarantees {
        true => moment.with_caption(
            msg!("Every later leader will have this entry."),
            claims![is permanent(index)],
        ),
        false => moment,
    })
}

/// A quorum has an entry from an earlier term, which is not enough (§5.4.2).
fn cannot_commit(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&COMMIT_CURRENT_TERM)?;
    let (_, leader) = now.leader().filter(|(me, _)| Some(*me) == cited.node("me"))?;
    let index = cited.number("index")?;
    news(&leader.stable.log, now.ghost.committed() + 1..=index).next()?;
    let is_repeat = step.previous.is_some_and(|it| {
        it.rule == &COMMIT_CURRENT_TERM
            && ["index", "term"].iter().all(|name| it.fact(name) == cited.fact(name))
    });
    if is_repeat {
        return None;
    }

    let says = msg!("{me} cannot commit an old entry by counting.");
    let caption = msg!(
        "Entry {index} is from term {of_term}, so it must wait for an entry from term {term}."
    );
    let count = counts::replicas_of(now, leader, index, cited.nodes("holders"));
    let moment = cited.moment(says, claims![not committed(index)]).with_caption(caption, &[]);
    Some(KeyMoment { relies_on: &["commitIndex"], ..moment.with_count(count) })
}

fn confirms_read(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&STILL_LEADS)?;
    let count = counts::read_of(now, server(now, cited)?, cited.nodes("servers")).reached();

    // Another leader can be elected while the replies are in flight.
    let is_latest = now.leader().is_some_and(|(leader, _)| Some(leader) == cited.node("me"));
    let moment = match step.has_guarantees && is_latest {
        true => cited.moment(
            msg!("{me} is still leader, so the read is current."),
            claims![is latest_leader(me)],
        ),
        false => cited.moment(msg!("{me} confirms its term and serves the read."), &[]),
    };
    let caption = msg!("A quorum ({servers}) replied after the read arrived.");
    Some(moment.with_caption(caption, &[]).with_count(count))
}

fn steps_down(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let reasons = [
        (&STEP_DOWN, msg!("It led term {term}, and has learned of term {later}.")),
        (&CHECK_QUORUM_FAILS, msg!("It has not heard from a quorum for an election timeout.")),
        (&REMOVED_STEPS_DOWN, msg!("The new configuration does not include it.")),
    ];
    let (cited, reason) = reasons.iter().find_map(|(rule, why)| Some((step.cited(rule)?, *why)))?;
    let later = server(now, cited)?.stable.current_term;

    let moment = cited.moment(msg!("{me} steps down."), &[]).with_caption(reason, &[]);
    Some(moment.with_facts(now.cluster(), facts![later]))
}

/// The follower of the repair that the previous moment is about.
fn follower_in_repair(step: &LastStep) -> Option<NodeId> {
    let follower = step.previous.filter(|it| it.rule == &BACK_UP)?.fact("follower")?;
    step.cluster.node(&follower.to_string())
}

/// Only the first rejection of a repair holds playback.
fn backs_up(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&BACK_UP)?;
    let follower = cited.node("follower")?;

    // Messages can overtake each other, and the gap that this leaves closes by itself.
    let leader = server(now, cited)?;
    if cited.number("refused")? > leader.commit_index
        && now.ghost.commit_term(leader.commit_index) == Some(leader.stable.current_term)
    {
        return None;
    }

    let says = msg!("{follower}'s log does not match, so {me} backs up.");
    let caption = msg!(
        "{follower} had no matching entry at index {refused}, so {me} retries from index {next}."
    );
    let is_first = follower_in_repair(step) != Some(follower);
    Some(cited.moment(says, &[]).with_caption(caption, &[]).holding(is_first))
}

/// The follower that the leader has backed up for has the leader's whole log.
fn is_repaired(now: &Present<Raft>, step: &LastStep) -> Option<KeyMoment> {
    let follower = follower_in_repair(step).filter(|it| Some(*it) == step.node)?;
    let (me, leader) =
        now.leader().filter(|(me, _)| Some(*me) == step.previous.and_then(|it| it.node))?;
    let end = leader.stable.log.end();
    let index = leader.stable.log.last_index();
    if now.witness.disk(follower).log.end() != end {
        return None;
    }

    let says = msg!("{follower} has caught up with {me}.");
    let caption =
        msg!("It passed the consistency check, and has stored the log up to index {index}.");
    let moment = step.moment(&APPEND_ENTRIES, says, &[]);
    let moment = moment.with_caption(caption, claims![is stored(follower, index)]);
    Some(KeyMoment {
        node: Some(follower),
        ..moment.with_facts(now.cluster(), facts![me, follower, index])
    })
}
