//! The headlines, in order of priority.

use super::counts;
use super::history::Transaction;
use super::node::Zab;
use super::state::{Leading, Phase, Role};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::msg;

pub const HEADLINES: &[Headline<Zab>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("{leader} needs {followers}.", needs_followers),
    ("{leader} needs {promises}.", needs_promises),
    ("{leader} needs {answers}.", is_synchronizing),
    ("{leader} is the leader, but isolated.", leads_alone),
    ("Leader {leader} cannot reach a quorum.", leads_too_few),
    ("{entry} needs {acks} to commit.", is_on_its_way),
    ("{count} leaders, but only {leader} is current.", leads_no_more),
    ("{entry} is committed.", is_safe),
    ("{leader} is the leader.", leads),
    ("{candidate} has {have} of {all} votes.", has_votes),
    ("{old} is a stale leader.", is_deposed),
    ("There is no leader.", otherwise),
];

/// The prospective leader of a new epoch, or the one with the most followers if there are several. It is ignored while the
/// cluster has a working leader.
fn prospective<'a>(now: &Moment<'a, Zab>, wanted: Phase) -> Option<(NodeId, &'a Leading)> {
    if now.is_led() {
        return None;
    }
    let leaders = now.running().filter_map(|(node, server)| match &server.role {
        Role::Leading(leading) if leading.phase != Phase::Broadcast => Some((node, leading)),
        _ => None,
    });
    let most = leaders.max_by_key(|(node, _)| followers(now, *node).len());
    most.filter(|(_, leading)| leading.phase == wanted)
}

/// A leader's followers, including the leader itself.
fn followers(now: &Moment<Zab>, leader: NodeId) -> NodeSet {
    let follows = |server: &Zab| match &server.role {
        Role::Following(following) => following.leader == leader,
        Role::Leading(_) => server.me == leader,
        Role::Looking(_) => false,
    };
    now.running().filter(|(_, server)| follows(server)).map(|(node, _)| node).collect()
}

fn needs_followers(now: &Moment<Zab>) -> Option<Claim> {
    let (leader, leading) = prospective(now, Phase::Discovery)?;
    if leading.epoch.is_some() {
        return None;
    }
    let (following, size) =
        (super::discovery::present(&leading.cepochs), now.cluster().founders().len());
    let needed = More::for_majority(following, size, "follower")?;
    let all = followers(now, leader);
    let name = now.cluster().name(leader);
    let count = Count::toward(name, following, all, size, msg!("{n} needed to pick an epoch."))
        .of_kind(CountKind::Followers, leader);
    now.count(facts![leader, followers = needed], count.for_leader(leader))
}

fn needs_promises(now: &Moment<Zab>) -> Option<Claim> {
    let (leader, leading) = prospective(now, Phase::Discovery)?;
    let count = counts::promises(now, leader, leading)?;
    let promises = More::for_majority(count.known, count.of, "promise")?;
    now.count(facts![leader, promises], count)
}

fn is_synchronizing(now: &Moment<Zab>) -> Option<Claim> {
    let (leader, leading) = prospective(now, Phase::Synchronization)?;
    let count = counts::synced(now, leader, leading)?;
    let answers = More::for_majority(count.known, count.of, "acknowledgment")?;
    now.count(facts![leader, answers], count)
}

/// True if no transaction before this one has its command.
fn is_new(leader: &Zab, index: u64, transaction: &Transaction) -> bool {
    let before = (1..index).filter_map(|at| Some(&leader.stable.history.get(at)?.command));
    is_news(&transaction.command, before)
}

/// The first transaction that the leader has proposed and not committed.
fn is_on_its_way(now: &Moment<Zab>) -> Option<Claim> {
    let (_, leader) = now.leader()?;
    let Role::Leading(leading) = &leader.role else { return None };
    let mut open = leading.outstanding.iter().filter_map(|(index, acknowledged)| {
        Some((*index, leader.stable.history.get(*index)?, *acknowledged))
    });
    let (index, transaction, heard) = open.find(|(at, it, _)| is_new(leader, *at, it))?;
    let count = has_transaction(now, leader, (index, transaction), Some(heard))?.count?;
    let entry = Named(&transaction.command, msg!("Entry"), Some(index));
    let acks = count.missing("ACK")?;
    now.count(facts![entry, acks], count)
}

/// The nodes that have a transaction of the leader's history on disk, and those among them that have acknowledged it.
fn has_transaction(
    now: &Moment<Zab>,
    leader: &Zab,
    (index, transaction): (u64, &Transaction),
    heard: Option<NodeSet>,
) -> Option<Claim> {
    let holders = now.disks(|disk| disk.history.get(index) == Some(transaction));
    let entry = Named(&transaction.command, msg!("Entry"), Some(index));
    let (known, size) = (heard.unwrap_or(holders), now.cluster().founders().len());
    let what = Named(&transaction.command, msg!("entry"), Some(index)).to_string();
    let count = Count::toward(&what, known, holders, size, msg!("{n} needed to commit."));
    now.count(facts![entry], count.of_entry(index).for_leader(leader.me))
}

/// The last transaction that the leader has delivered, unless the leader's election is more recent.
fn is_safe(now: &Moment<Zab>) -> Option<Claim> {
    let (_, leader) = now.leader()?;
    let history = &leader.stable.history;
    let mut delivered = (1..=leader.delivered).rev().filter_map(|at| Some((at, history.get(at)?)));
    let last = delivered.find(|(at, it)| is_new(leader, *at, it))?;
    let is_own = last.1.zxid.epoch == leader.stable.current_epoch;
    has_transaction(now, leader, last, None).filter(|claim| is_own && is_held(claim))
}

/// The server that the most servers vote for or already follow.
fn has_votes(now: &Moment<Zab>) -> Option<Claim> {
    let all = now.running().map(|(node, _)| (node, counts::votes(now, node)));
    let (candidate, count) = all.max_by_key(|(_, count)| count.known.len())?;
    if count.known.len() < 2 { None } else { now.count(facts![candidate], count) }
}
