//! The headlines, in order of priority.

use super::counts;
use super::node::Zab;
use super::state::{Leading, Phase, Role};
use crate::protocol::assertion::claims;
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::msg;

pub const HEADLINES: &[Headline<Zab>] = &[
    ("No quorum: too many nodes are down.", has_no_quorum),
    ("{leader} is elected, and waits for followers.", waits_for_followers),
    ("{leader} asks its followers to promise epoch {epoch}.", asks_for_promises),
    ("{leader} starts epoch {epoch}.", has_promises),
    ("{leader} synchronizes its followers.", synchronizes),
    ("{candidate} wins unless a better vote arrives.", waits_for_better_vote),
    ("{leader} is the leader, but isolated.", |now| {
        with_pending_write(now, leads_alone, is_outstanding)
    }),
    ("Leader {leader} cannot reach a quorum.", |now| {
        with_pending_write(now, cannot_reach_quorum, is_outstanding)
    }),
    ("{entry} is not committed yet.", is_outstanding),
    ("{count} leaders, but only {leader} is current.", leads_no_more),
    ("{follower} is synchronizing with {leader}.", is_rejoining),
    ("{entry} is committed.", |now| About::Commit.of(is_committed(now))),
    ("{leader} is the leader.", |now| About::Leader.of(leads(now))),
    ("The servers are voting for a leader.", are_voting),
    ("{old} is a stale leader.", is_deposed),
    ("There is no leader.", has_no_leader),
];

fn has_no_quorum(now: &Present<Zab>) -> Option<HeadlineFacts> {
    (now.running().count() < counts::quorum(now)).then(HeadlineFacts::default)
}

fn cannot_reach_quorum(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader()?;
    now.claim(facts![leader]).filter(|_| !now.reaches(leader, counts::quorum(now)))
}

/// True if a leader can reach a quorum, and a quorum still follows it.
pub fn has_working_leader(now: &Present<Zab>) -> bool {
    let quorum = counts::quorum(now);
    now.leader().is_some_and(|(node, leader)| {
        now.reaches(node, quorum) && counts::following(now, leader).len() >= quorum
    })
}

/// The prospective leader of a new epoch, or the one with the most followers if there are several.
/// It is ignored while the cluster has a working leader.
fn prospective<'a>(now: &Present<'a, Zab>, wanted: Phase) -> Option<(&'a Zab, &'a Leading)> {
    if has_working_leader(now) {
        return None;
    }
    let leaders = now.running().filter_map(|(_, server)| match &server.role {
        Role::Leading(leading) if leading.phase != Phase::Broadcast => Some((server, leading)),
        _ => None,
    });
    let most = leaders.max_by_key(|(server, _)| counts::following(now, server).len());
    most.filter(|(_, leading)| leading.phase == wanted)
}

/// The facts of a headline about a prospective leader, with its tally.
fn about_leader(now: &Present<Zab>, leader: &Zab, count: Option<Count>) -> Option<HeadlineFacts> {
    let epoch = leader.stable.accepted_epoch;
    Some(HeadlineFacts { count, ..now.claim(facts![leader = leader.me, epoch])? })
}

fn waits_for_followers(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (leader, _) = prospective(now, Phase::Discovery).filter(|(_, it)| it.epoch.is_none())?;
    let claim = about_leader(now, leader, counts::followers(now, leader));
    asserting(claim, claims![is elected(leader)])
}

fn asks_for_promises(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (leader, _) = prospective(now, Phase::Discovery)?;
    let claim = about_leader(now, leader, counts::promises(now, leader));
    asserting(claim, claims![is in_phase(leader, discovery)])
}

/// Discovery is over, and its count stays until a follower has received the leader's history.
fn has_promises(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (leader, leading) = prospective(now, Phase::Synchronization)?;
    let has_history = |server: &Zab| match &server.role {
        Role::Following(it) => it.leader == leader.me && it.phase > Phase::Discovery,
        Role::Looking(_) | Role::Leading(_) => false,
    };
    let has_ack = !(leading.acknowledged - leader.me.into()).is_empty();
    if has_ack || now.running().any(|(_, server)| has_history(server)) {
        return None;
    }

    let claim = about_leader(now, leader, counts::promises(now, leader));
    asserting(claim, claims![is in_phase(leader, synchronization)])
}

fn synchronizes(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (leader, _) = prospective(now, Phase::Synchronization)?;
    let claim = about_leader(now, leader, counts::synced(now, leader));
    asserting(claim, claims![is in_phase(leader, synchronization)])
}

/// A server has a quorum of votes, and its finalize timer is running.
fn waits_for_better_vote(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let is_finalizing = |it: &&Zab| matches!(&it.role, Role::Looking(it) if it.is_finalizing);
    let servers = now.running().map(|(_, server)| server).filter(is_finalizing);
    let server = servers.max_by_key(|server| server.vote).filter(|_| !has_working_leader(now))?;

    let claim = now.claim(facts![candidate = server.vote.leader])?;
    let claim = HeadlineFacts { count: counts::votes(now, server), ..claim };
    asserting(Some(claim), claims![is awaited(candidate), mentions elected()])
}

/// The tally of the server that has counted the most votes.
fn most_votes(now: &Present<Zab>) -> Option<Count> {
    let all = now.running().filter_map(|(_, it)| Some((it.vote, counts::votes(now, it)?)));
    all.max_by_key(|(vote, count)| (count.known.len(), *vote)).map(|(_, count)| count)
}

fn are_voting(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let count = most_votes(now).filter(|count| count.known.len() > 1)?;
    Some(HeadlineFacts { count: Some(count), ..HeadlineFacts::default() })
}

fn has_no_leader(now: &Present<Zab>) -> Option<HeadlineFacts> {
    Some(HeadlineFacts { count: most_votes(now), ..HeadlineFacts::default() })
}

/// True if the transaction at an index is a write, and not a retry of an earlier transaction.
pub fn is_new(leader: &Zab, index: u64) -> bool {
    let command = |at| Some(&leader.stable.history.get(at)?.command);
    command(index).is_some_and(|it| is_news(it, shortly_before(index).filter_map(command)))
}

/// The facts and the tally of a headline about one of the leader's transactions.
fn about_transaction(now: &Present<Zab>, leader: &Zab, index: u64) -> Option<HeadlineFacts> {
    let transaction = leader.stable.history.get(index)?;
    let entry = Named(&transaction.command, msg!("Entry"), Some(index));
    let claim = now.claim(facts![entry, zxid = transaction.zxid])?;
    Some(HeadlineFacts { count: counts::acks(now, leader, index), ..claim })
}

/// The first transaction that the leader has proposed and not committed.
fn is_outstanding(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let Role::Leading(leading) = &leader.role else { return None };
    let (index, _) = leading.outstanding.iter().find(|(index, _)| is_new(leader, *index))?;
    asserting(about_transaction(now, leader, *index), claims![not committed(zxid)])
}

/// A follower is catching up with a leader that has committed transactions in its epoch. That is
/// more recent news than the last of those commits.
fn is_rejoining(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader()?;
    let is_behind = |server: &Zab| match &server.role {
        Role::Following(it) => it.leader == leader && it.phase != Phase::Broadcast,
        Role::Looking(_) | Role::Leading(_) => false,
    };
    let (follower, _) = now.running().find(|(_, server)| is_behind(server))?;
    is_committed(now).and_then(|_| now.claim(facts![follower, leader]))
}

/// The last transaction that the leader has delivered, unless the leader's election is more recent.
fn is_committed(now: &Present<Zab>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let index = (1..=leader.delivered).rfind(|index| is_new(leader, *index))?;
    let is_own = leader.stable.history.zxid(index).epoch == leader.stable.current_epoch;
    let claim = about_transaction(now, leader, index).filter(|claim| is_own && is_held(claim));
    asserting(claim, claims![is committed(zxid)])
}
