//! The key moments: a better vote, a quorum of votes, the end of each phase, a commit, and a discard.

use super::counts;
use super::headlines::{has_working_leader, is_new};
use super::history::{History, Zxid};
use super::node::Zab;
use super::rules::*;
use super::state::Role;
use super::vote::{Vote, VotePart};
use crate::protocol::assertion::{Assertion, claims};
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Named, Present};
use crate::protocol::key_moment::{Cited, KeyMoment, LastStep};
use crate::protocol::ranking::{Criterion, Ranking};
use crate::protocol::rule::Rule;
use crate::protocol::value::Value;
use crate::translation::msg;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[
    &BETTER_VOTE,
    &LATER_ROUND,
    &FINALIZE,
    &ADOPT_HISTORY,
    &KEEP_HISTORY,
    &ACTIVATE,
    &COMMIT,
    &DROP_UNKNOWN,
    &LOSE_QUORUM,
];

/// The variables whose change ends a moment of an election, because its server has moved on.
const VOTE: &[&str] = &["vote", "round"];

/// The most important moment of a step.
pub fn find(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let all =
        [steps_down, leads, starts_epoch, commits, discards, changes_vote, has_quorum_of_votes];
    all.iter().find_map(|find| find(now, step))
}

/// The server that cited a rule.
fn server<'a>(now: &Present<'a, Zab>, cited: Cited) -> Option<&'a Zab> {
    now.witness.node(cited.node("me")?)
}

/// A prospective leader that gives up has never led, and cites the rule without a quorum's size.
fn steps_down(_: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&LOSE_QUORUM).filter(|it| it.number("needed").is_some())?;
    let caption = msg!("It has not heard from a quorum of followers in time.");
    Some(cited.moment(msg!("{me} steps down."), &[]).with_caption(caption, &[]))
}

/// A fact that is a zxid.
fn zxid(cited: Cited, name: &str) -> Option<Zxid> {
    let text = cited.fact(name)?.to_string();
    let (epoch, counter) = text.split_once('.')?;
    Some(Zxid { epoch: epoch.parse().ok()?, counter: counter.parse().ok()? })
}

/// Names the server whose message decided a moment, if a message did.
fn decided_by(moment: KeyMoment, step: &LastStep, says: &'static str) -> KeyMoment {
    match step.sender {
        Some(sender) => moment.with_facts(step.cluster, facts![sender]).with_detail(says, &[]),
        None => moment,
    }
}

/// False if the previous moment has shown this vote or a better one in this round, and has also
/// shown a quorum if this step completes one.
fn is_news_of_election(now: &Present<Zab>, step: &LastStep, server: &Zab) -> bool {
    let is_of_votes = |it: &&KeyMoment| [&BETTER_VOTE, &LATER_ROUND, &FINALIZE].contains(&it.rule);
    let Some(previous) = step.previous.filter(is_of_votes) else { return true };
    let Some(shown) = previous.node.and_then(|node| now.witness.node(node)) else { return true };

    let is_same_round = previous.fact("round") == Some(&Value::Number(server.round as i64));
    let had_quorum = previous.count.as_ref().is_some_and(|it| it.known.len() >= it.needed());
    let is_first_quorum = !had_quorum && step.cited(&FINALIZE).is_some();
    let is_better = shown.me == server.me || server.vote > shown.vote;
    !is_same_round || is_first_quorum || is_better
}

/// A server adopts a vote that beats its own. Playback holds for the vote that beats all others,
/// and for one that has a quorum.
fn changes_vote(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&BETTER_VOTE).or(step.cited(&LATER_ROUND))?;
    cited.fact("better").filter(|better| **better != Value::None)?;
    let server = server(now, cited).filter(|it| is_news_of_election(now, step, it))?;
    let beaten = Vote {
        epoch: cited.number("rival_epoch")?,
        zxid: zxid(cited, "rival_zxid")?,
        leader: cited.node("rival")?,
    };

    // The votes of a minority do not matter while the other servers have a leader.
    if has_working_leader(now) {
        return None;
    }

    let Vote { epoch, zxid, .. } = server.vote;
    let (says, reason) = describe_vote(now, server.vote, beaten);
    let moment = cited.moment(says.0, says.1).with_count(counts::votes(now, server)?);
    let moment = moment.with_facts(now.cluster(), facts![epoch, zxid, round = server.round]);
    let moment =
        KeyMoment { ranking: Some(ranking(now, server.vote, beaten)), relies_on: VOTE, ..moment };

    Some(match step.cited(&FINALIZE) {
        Some(finalize) => explain_wait(moment.with_detail(reason.0, reason.1), finalize),
        None => {
            let mut looking = now.running().filter(|(_, it)| matches!(it.role, Role::Looking(_)));
            let is_best = looking.all(|(_, other)| other.vote <= server.vote);
            moment.with_caption(reason.0, reason.1).holding(is_best)
        }
    })
}

/// A sentence with its claims.
type Words = (&'static str, &'static [Assertion]);

/// The headline and the reason of a change of vote.
fn describe_vote(now: &Present<Zab>, better: Vote, beaten: Vote) -> (Words, Words) {
    // A vote describes a history as it was when its server first voted, so it can be out of date.
    let has_transaction = |node| history(now, node).index_of(better.zxid).is_some();
    let is_newer =
        has_transaction(better.leader) && history(now, beaten.leader).last() < better.zxid;

    match better.deciding_part(&beaten) {
        VotePart::Epoch => (
            (
                msg!("{me} votes for {leader}, whose epoch is higher."),
                claims![is voted(me, leader), is higher(epoch, rival_epoch)],
            ),
            (msg!("Epoch {epoch} beats epoch {rival_epoch}, whatever the last zxids are."), &[]),
        ),
        VotePart::Zxid if is_newer => (
            (
                msg!("{me} votes for {leader}, whose log is newer."),
                claims![is voted(me, leader), is higher(zxid, rival_zxid)],
            ),
            (
                msg!("{leader} has transaction {zxid}, which {rival} missed."),
                claims![is in_history(leader, zxid), not in_history(rival, zxid)],
            ),
        ),
        VotePart::Zxid => (
            (
                msg!("{me} votes for {leader}, whose zxid is higher."),
                claims![is voted(me, leader), is higher(zxid, rival_zxid)],
            ),
            (msg!("The epochs tie, and zxid {zxid} beats zxid {rival_zxid}."), &[]),
        ),
        VotePart::ServerId => (
            (
                msg!("{me} votes for {leader}, whose ID is higher."),
                claims![is voted(me, leader), is higher(leader, rival)],
            ),
            (
                msg!("{leader} and {rival} tie on epoch and last zxid."),
                claims![is equal(epoch, rival_epoch), is equal(zxid, rival_zxid)],
            ),
        ),
    }
}

/// The history of a running server, or the one on the disk of a crashed server.
fn history<'a>(now: &Present<'a, Zab>, node: NodeId) -> &'a History {
    &now.witness.node(node).map_or_else(|| now.witness.disk(node), |it| &it.stable).history
}

/// The comparison of two votes, part by part.
fn ranking(now: &Present<Zab>, better: Vote, beaten: Vote) -> Ranking {
    let [winner, loser] = [better.leader, beaten.leader];
    let ids = [winner, loser].map(|node| now.cluster().name(node).to_string());
    let criteria = vec![
        Criterion::new(msg!("Higher epoch"), better.epoch, beaten.epoch),
        Criterion {
            is_in_rows: true,
            ..Criterion::new(msg!("Higher last zxid"), better.zxid, beaten.zxid)
        },
        Criterion { values: ids, ..Criterion::new(msg!("Higher server ID"), winner.0, loser.0) },
    ];
    Ranking { winner, loser, criteria }
}

/// Says why a quorum of votes does not end the election at once.
fn explain_wait(mut moment: KeyMoment, finalize: Cited) -> KeyMoment {
    moment.facts.extend(finalize.fact("wait").map(|wait| ("wait", wait.clone())));
    let says = msg!("{leader} wins unless a better vote arrives within {wait}.");
    moment.with_caption(says, claims![is awaited(leader), mentions elected()])
}

/// A server counts a quorum for the vote that it already has, and starts its finalize timer.
fn has_quorum_of_votes(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&FINALIZE)?;
    let server = server(now, cited).filter(|it| is_news_of_election(now, step, it))?;

    let says = match server.vote.leader == server.me {
        true => msg!("{me} counts a quorum of votes for itself."),
        false => msg!("{me} counts a quorum of votes for {leader}."),
    };
    let moment = cited.moment(says, claims![is voted(voters, leader, earlier), is quorum(voters)]);
    let moment = moment.with_facts(now.cluster(), facts![round = server.round]);
    let moment = decided_by(moment, step, msg!("{sender}'s vote completes the quorum."));
    let moment = KeyMoment { relies_on: VOTE, ..moment };
    Some(explain_wait(moment, cited).with_count(counts::votes(now, server)?))
}

/// Discovery ends, because a quorum has promised the epoch.
fn starts_epoch(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&ADOPT_HISTORY).or(step.cited(&KEEP_HISTORY))?;
    let leader = server(now, cited)?;

    let caption = match cited.node("best").filter(|best| *best != leader.me) {
        Some(_) => msg!("{me} adopts {best}'s history, which ranks highest in its quorum."),
        None if step.has_guarantees => {
            msg!("{me} keeps its own history, because none in its quorum is more recent.")
        }
        None => msg!("{me} keeps its own history."),
    };
    let asserts = claims![is promised(servers, epoch), is quorum(servers)];
    let moment = cited.moment(msg!("{leader} starts epoch {epoch}."), asserts);
    let moment = moment.with_facts(now.cluster(), facts![leader = leader.me]);
    let moment = decided_by(moment, step, msg!("{sender}'s promise completes the quorum."));
    Some(moment.with_caption(caption, &[]).with_count(counts::promises(now, leader)?))
}

/// Synchronization ends, and the leader is established.
fn leads(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&ACTIVATE)?;
    let leader = server(now, cited)?;
    let count = counts::synced(now, leader)?;

    if cited.number("copies").is_none() {
        let says = msg!("{me} leads without waiting for a quorum.");
        let asserts = claims![is established(me, epoch), not quorum(servers)];
        return Some(cited.moment(says, asserts).with_count(count));
    }

    let moment = match step.has_guarantees {
        true => cited.moment(
            msg!("{me} leads: a quorum has its history."),
            claims![is established(me, epoch), is quorum(servers), is adopted(servers, epoch)],
        ),
        false => cited.moment(
            msg!("{me} leads: a quorum has acknowledged NEWLEADER."),
            claims![is established(me, epoch), is quorum(servers)],
        ),
    };
    let moment = decided_by(moment, step, msg!("{sender}'s ACK completes the quorum."));

    let last = leader.stable.history.zxid(leader.delivered);
    let moment = match step.has_guarantees && last != Zxid::ZERO {
        true => moment.with_facts(now.cluster(), facts![last]).with_caption(
            msg!("That history is committed up to {last}, and {me} can accept writes."),
            claims![is committed(last)],
        ),
        false => moment.with_caption(msg!("{me} can accept writes in epoch {epoch}."), &[]),
    };
    Some(moment.with_count(count))
}

/// The leader commits a transaction. A client's retry does not hold playback.
fn commits(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&COMMIT)?;
    let leader = server(now, cited)?;
    let index = leader.stable.history.index_of(zxid(cited, "zxid")?)?;
    let count = counts::acks_of(now, leader, index, cited.nodes("servers"))?;
    let entry = Named(&leader.stable.history.get(index)?.command, msg!("entry"), Some(index));

    let asserts = claims![is committed(zxid), is quorum(servers)];
    let moment = cited.moment(msg!("{me} commits {entry} ({zxid})."), asserts);
    let moment = moment.with_facts(now.cluster(), facts![entry]);
    let moment = decided_by(moment, step, msg!("{sender}'s ACK completes the quorum."));
    let moment = match step.has_guarantees {
        true => moment.with_caption(
            msg!("A quorum has stored {entry}, so every later leader will have it."),
            claims![is stored(quorum, zxid), is permanent(zxid)],
        ),
        false => moment,
    };
    Some(moment.with_count(count).holding(is_new(leader, index)))
}

/// A follower discards transactions. Another follower that discards the same does not hold playback.
fn discards(now: &Present<Zab>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&DROP_UNKNOWN)?;
    let first = zxid(cited, "first")?;
    let is_repeat = step
        .previous
        .is_some_and(|it| it.rule == &DROP_UNKNOWN && it.fact("first") == cited.fact("first"));

    let is_alone = cited.fact("dropped")?.to_string() == first.to_string();
    let says = match is_alone {
        true => msg!("{me} discards {entry} ({dropped})."),
        false => msg!("{me} discards {dropped}, starting with {entry}."),
    };
    let moment = cited.moment(says, claims![is discarded(me, dropped)]);
    let moment = moment.holding(!is_repeat);
    let moment = moment.with_caption(msg!("{me}'s history must match {leader}'s."), &[]);
    Some(match now.ghost.is_delivered(first) {
        true => moment,
        false => moment
            .with_detail(msg!("No leader has committed {first}."), claims![not committed(first)]),
    })
}
