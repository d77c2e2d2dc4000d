//! The headlines, in order of priority.

use super::counts::{self, holds};
use super::log::{Entry, Log};
use super::node::{Raft, Role};
use crate::protocol::assertion::claims;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::protocol::membership::Configuration;
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::translation::{msg, tr};
use std::ops::RangeInclusive;

pub const HEADLINES: &[Headline<Raft>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("{one} and {other} can both commit.", both_can_commit),
    ("No side has an election quorum running.", |now| if_flexible(now, compete_in_vain)),
    ("No side has a majority of the voters running.", compete_in_vain),
    ("The vote is split, {most} against {fewest}.", |now| is_split(now, 2..=2)),
    ("The vote is split {ways} ways.", |now| is_split(now, 3..=usize::MAX)),
    ("{candidates} compete for votes.", are_rivals),
    ("{candidate} asks for votes in term {term}.", asks_for_votes),
    ("{leader} is the leader, but isolated.", |now| {
        with_pending_write(now, leads_alone, is_uncommitted)
    }),
    ("Leader {leader} cannot reach a quorum.", |now| {
        with_pending_write(now, leads_too_few, is_uncommitted)
    }),
    ("{server} does not know it was removed.", is_removed),
    ("Joint consensus needs two quorums.", |now| if_flexible(now, is_joint)),
    ("Joint consensus needs two majorities.", is_joint),
    ("{learners} {learn} catching up.", learn_first),
    ("The new configuration is uncommitted.", members_are_undecided),
    ("{leader} checks that it is still the leader.", confirms_read),
    ("{entry} is on a majority, but not committed.", is_of_an_older_term),
    ("{entry} is not committed yet.", is_uncommitted),
    ("{count} leaders, but only {leader} is current.", leads_no_more),
    ("{entry} is committed.", |now| About::Commit.of(is_committed(now))),
    ("{leader} is the leader.", |now| About::Leader.of(leads(now))),
    ("{old} is a stale leader.", is_deposed),
    ("There is no leader.", otherwise),
];

/// The condition of a headline that replaces one about majorities.
fn if_flexible(
    now: &Present<Raft>,
    holds: fn(&Present<Raft>) -> Option<HeadlineFacts>,
) -> Option<HeadlineFacts> {
    now.cluster().quorums().are_flexible().then(|| holds(now))?
}

/// The candidates of the latest term, unless that term has a leader. While the cluster has a working leader, a candidate
/// that cannot reach an election quorum is ignored.
fn candidates<'a>(now: &Present<'a, Raft>) -> Vec<&'a Raft> {
    let term = |server: &Raft| server.stable.current_term;
    let latest = now.running().map(|(_, server)| term(server)).max();
    let servers = now.running().map(|(_, server)| server);
    let latest: Vec<&Raft> = servers.filter(|server| Some(term(server)) == latest).collect();
    if latest.iter().any(|server| server.leads()) {
        return Vec::new();
    }
    let candidates = latest.into_iter().filter(|it| matches!(it.role, Role::Candidate { .. }));
    candidates.filter(|server| !now.is_led() || now.reaches_quorum(server.me, Election)).collect()
}

/// Several nodes are candidates, but a partition keeps every node from reaching an election quorum.
fn compete_in_vain(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let can_win = |node: NodeId| {
        now.membership_at(node).electable.contains(node) && now.reaches_quorum(node, Election)
    };
    let is_split = !now.running().any(|(node, _)| can_win(node));
    (is_split && candidates(now).len() > 1).then(HeadlineFacts::default)
}

/// Every running voter has voted and every vote has arrived, but none of the candidates has won.
fn is_split(now: &Present<Raft>, rivals: RangeInclusive<usize>) -> Option<HeadlineFacts> {
    let candidates = candidates(now);
    let term =
        candidates.first().filter(|_| rivals.contains(&candidates.len()))?.stable.current_term;
    let voted = now.disks(|disk| disk.current_term == term && disk.voted_for.is_some());
    let (mut most, mut fewest) = (0, usize::MAX);
    for candidate in &candidates {
        let count = counts::votes(now, candidate).filter(|it| it.unheard.is_empty())?;
        count.missing("vote")?;
        (most, fewest) = (most.max(count.known.len()), fewest.min(count.known.len()));
    }
    let (most, fewest, ways) = (Number(most), Number(fewest), Number(candidates.len()));
    let mut claim = are_rivals(now)?;
    claim.facts.extend(now.claim(facts![most, fewest, ways])?.facts);
    let is_asked = |node| candidates.iter().any(|rival| rival.config().all_voters().contains(node));
    now.running().all(|(node, _)| voted.contains(node) || !is_asked(node)).then_some(claim)
}

fn are_rivals(now: &Present<Raft>) -> Option<HeadlineFacts> {
    compete(now, candidates(now).iter().map(|server| server.me).collect())
}

fn asks_for_votes(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let candidate = *candidates(now).first()?;
    let facts = facts![candidate = candidate.me, term = candidate.stable.current_term];
    let claim = now.claim(facts)?;
    Some(HeadlineFacts { count: counts::votes(now, candidate), ..claim })
}

/// A read is waiting for the leader to confirm its leadership.
fn confirms_read(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (leader, server) = now.leader()?;
    let count = counts::read(now, server).filter(|it| it.is_pending)?;
    Some(HeadlineFacts { count: Some(count), ..now.claim(facts![leader])? })
}

/// The commands in this range of a log, excluding retries of earlier entries.
pub fn news(
    log: &Log,
    entries: RangeInclusive<u64>,
) -> impl DoubleEndedIterator<Item = (u64, &Entry)> {
    let commands = |to: u64| shortly_before(to).filter_map(|at| Some(&log.get(at)?.command));
    let entries = entries.filter_map(|at| Some((at, log.get(at)?)));
    entries.filter(move |(at, entry)| is_news(&entry.command, commands(*at)))
}

/// The leader's commands that no server has committed, in order.
fn uncommitted<'a>(
    now: &Present<Raft>,
    leader: &'a Raft,
) -> impl DoubleEndedIterator<Item = (u64, &'a Entry)> {
    let log = &leader.stable.log;
    news(log, now.ghost.committed() + 1..=log.last_index())
}

/// A majority has an entry, and its leader may not commit it by counting (§5.4.2). A flexible quorum gets a plainer headline.
fn is_of_an_older_term(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader().filter(|_| !now.cluster().quorums().are_flexible())?;
    let is_on_majority = |(index, entry): &(u64, &Entry)| {
        let count = counts::replicas(now, leader, *index);
        let confirmed = count.known & now.disks(|disk| holds(disk, *index, entry));
        entry.term < leader.stable.current_term && confirmed.len() >= count.needed()
    };
    let (index, entry) = uncommitted(now, leader).rfind(is_on_majority)?;
    let claim = about_entry(now, leader, index, entry).filter(|_| can_be_lost(now, index, entry));
    asserting(claim, claims![is on_majority(index), not committed(index)])
}

/// The facts and the tally of a headline about one of the leader's entries.
fn about_entry(
    now: &Present<Raft>,
    leader: &Raft,
    index: u64,
    entry: &Entry,
) -> Option<HeadlineFacts> {
    let claim =
        now.claim(facts![entry = Named(&entry.command, msg!("Entry"), Some(index)), index])?;
    Some(HeadlineFacts { count: Some(counts::replicas(now, leader, index)), ..claim })
}

/// A server without the entry could still be elected, because an election quorum has no log that is more up to date.
fn can_be_lost(now: &Present<Raft>, index: u64, entry: &Entry) -> bool {
    let could_win = |node: NodeId| {
        let (disk, members) = (now.witness.disk(node), now.membership_at(node));
        let voters = now.disks(|other| other.log.end() <= disk.log.end());
        !holds(disk, index, entry)
            && members.electable.contains(node)
            && members.has_quorum(Election, voters)
    };
    now.cluster().nodes().any(could_win)
}

/// A removed server requests votes, because it does not know that it was removed.
fn is_removed(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let asks = |server: &Raft| {
        matches!(server.role, Role::Candidate { .. } | Role::PreCandidate { .. })
            && now.membership_at(server.me).removed.contains(server.me)
    };
    let (server, _) = now.running().find(|(_, server)| asks(server))?;
    now.claim(facts![server])
}

/// The cluster is in joint consensus.
fn is_joint(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    leader.config().is_joint().then(HeadlineFacts::default)
}

/// The voters have changed, and a future leader may not know of the change.
fn members_are_undecided(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let before = now.ghost.config(now.cluster());
    let voters = |config: &Configuration| (config.voters, config.old_voters);
    let is_news = voters(leader.config()) != voters(&before);
    let index = leader.stable.config_index;
    let claim = now.claim(facts![index]).filter(|_| is_news && index > now.ghost.committed());
    asserting(claim, claims![not committed(index)])
}

/// New servers lack entries that are committed.
fn learn_first(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let hears =
        |node: NodeId| now.witness.node(node).is_some() && !now.cuts.contains(&(leader.me, node));
    let lacks = |node: &NodeId| {
        now.witness.disk(*node).log.last_index() < leader.commit_index && hears(*node)
    };
    let learners: NodeSet = leader.config().learners.iter().filter(lacks).collect();
    let learn = if learners.len() == 1 { tr!("is") } else { tr!("are") };
    if learners.is_empty() { None } else { now.claim(facts![learners, learn]) }
}

fn is_uncommitted(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let (index, entry) = uncommitted(now, leader).next()?;
    asserting(about_entry(now, leader, index, entry), claims![not committed(index)])
}

/// The last command that any server has committed, unless the leader's election is more recent.
fn is_committed(now: &Present<Raft>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let (index, entry) = news(&leader.stable.log, 1..=now.ghost.committed()).next_back()?;
    now.ghost.commit_term(index).filter(|term| *term >= leader.stable.current_term)?;
    let claim = about_entry(now, leader, index, entry).filter(is_held);
    asserting(claim, claims![is committed(index)])
}
