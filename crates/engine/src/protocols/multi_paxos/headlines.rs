//! The headlines, in order of priority.

use super::counts;
use super::node::{MultiPaxos, Proposal, Role};
use super::slots::{Decree, Vote};
use crate::protocol::cluster::NodeSet;
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::msg;

pub const HEADLINES: &[Headline<MultiPaxos>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("{one} and {other} can both choose values.", both_can_commit),
    ("{candidates} compete for promises.", are_rivals),
    ("{candidate} needs {promises}.", needs_promises),
    ("{leader} is the leader, but isolated.", leads_alone),
    ("Leader {leader} cannot reach a quorum.", leads_too_few),
    ("Slot {later} is waiting for slot {gap}.", waits_for_a_gap),
    ("{value} is chosen, but no node knows it.", is_unknown),
    ("{value} needs a new quorum.", is_accepted_anew),
    ("{leader} needs {replies} for {value}.", needs_replies),
    ("{count} leaders, but only {leader} is current.", has_a_stale_leader),
    ("{value} is chosen.", is_chosen),
    ("{leader} is the leader.", leads),
    ("{old} is a stale leader.", is_deposed),
    ("There is no leader.", otherwise),
];

/// The candidates with a higher ballot than the leader's. While the cluster has a working leader, a candidate that cannot
/// reach an election quorum is ignored.
fn candidates<'a>(now: &Moment<'a, MultiPaxos>) -> Vec<&'a MultiPaxos> {
    let led = now.leader().and_then(|(_, leader)| leader.ballot);
    let nodes = now.running().map(|(_, node)| node);
    let later = nodes.filter(|it| matches!(it.role, Role::Candidate { .. }) && it.ballot > led);
    later.filter(|node| !now.is_led() || now.reaches(node.me, now.election_quorum())).collect()
}

fn are_rivals(now: &Moment<MultiPaxos>) -> Option<Claim> {
    compete(now, candidates(now).iter().map(|node| node.me).collect())
}

fn needs_promises(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let candidate = *candidates(now).first()?;
    let count = counts::promises(now, candidate)?;
    let promises = count.missing("promise")?;
    now.count(facts![candidate = candidate.me, promises], count)
}

/// A stale leader may still learn that one of its earlier commands was chosen, and then that is the news.
fn has_a_stale_leader(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (_, leader) = now.leader()?;
    let is_ahead =
        |it: &MultiPaxos| matches!(it.role, Role::Leader(_)) && it.executed > leader.executed;
    if now.running().any(|(_, node)| is_ahead(node)) { None } else { leads_no_more(now) }
}

/// The leader knows the value of a slot, but an earlier slot is still a gap.
fn waits_for_a_gap(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (_, leader) = now.leader()?;
    let (gap, later) = (leader.executed + 1, leader.decided.last());
    if later > gap { now.claim(facts![later, gap]) } else { None }
}

/// The first command that the leader has proposed and that no node knows to be chosen.
fn open<'a>(now: &Moment<'a, MultiPaxos>) -> Option<(&'a MultiPaxos, u64, &'a Proposal)> {
    let (_, leader) = now.leader()?;
    let Role::Leader(leading) = &leader.role else { return None };
    let mut open = leading.proposals.from(leader.executed + 1);
    let (slot, proposal) =
        open.find(|(slot, it)| !is_known(now, *slot) && is_new(now, *slot, &it.decree))?;
    Some((leader, slot, proposal))
}

/// True if some node knows what is chosen in a slot, or has told a client.
fn is_known(now: &Moment<MultiPaxos>, slot: u64) -> bool {
    now.ghost.executed.has(slot) || now.running().any(|(_, node)| node.decided.has(slot))
}

/// True if the command is not chosen in any earlier slot.
fn is_new(now: &Moment<MultiPaxos>, slot: u64, decree: &Decree) -> bool {
    let before = now.ghost.chosen.iter().take_while(|(at, _)| *at < slot);
    is_news(&decree.command, before.map(|(_, decree)| &decree.command))
}

/// A value, and the nodes that have a matching vote for it on disk.
fn accepted(
    now: &Moment<MultiPaxos>,
    (slot, decree): (u64, &Decree),
    known: Option<NodeSet>,
    counts: impl Fn(&Vote) -> bool,
) -> Option<Claim> {
    let has = |vote: &Vote| vote.decree == *decree && counts(vote);
    let accepted = now.disks(|disk| disk.log.get(slot).is_some_and(has));
    let (known, size) = (known.unwrap_or(accepted), now.cluster().size());
    let count = Count::toward_quorum(
        &Named(&decree.command, msg!("slot"), Some(slot)).to_string(),
        known,
        accepted,
        (now.commit_quorum(), size),
        msg!("{n} needed to choose a value."),
    );
    let value = Named(&decree.command, msg!("Slot"), Some(slot));
    now.count(facts![value], Count { kind: CountKind::Accepts, ..count.of_entry(slot) })
}

/// A commit quorum has accepted the value under some ballot, but no node knows that yet.
fn is_unknown(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (_, slot, proposal) = open(now)?;
    now.ghost.chosen.get(slot)?;
    let accepted = accepted(now, (slot, &proposal.decree), Some(proposal.accepted_by), |_| true);
    accepted.filter(is_held)
}

/// A node has accepted the same value under an older ballot, which does not count.
fn is_accepted_anew(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (leader, slot, proposal) = open(now)?;
    let is_older = |it: &Vote| Some(it.ballot) < leader.ballot && it.decree == proposal.decree;
    let older = now.disks(|disk| disk.log.get(slot).is_some_and(is_older));
    if older.is_empty() { None } else { is_on_its_way(now) }
}

fn is_on_its_way(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (leader, slot, proposal) = open(now)?;
    let is_of_this_ballot = |vote: &Vote| Some(vote.ballot) == leader.ballot;
    let known = Some(proposal.accepted_by);
    accepted(now, (slot, &proposal.decree), known, is_of_this_ballot)
}

/// The headline counts the replies that have reached the leader, because more nodes may have accepted the value by now.
fn needs_replies(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (leader, slot, proposal) = open(now)?;
    let count = is_on_its_way(now)?.count?;
    let value = Named(&proposal.decree.command, msg!("slot"), Some(slot));
    let replies = count.missing("reply")?;
    now.count(facts![leader = leader.me, replies, value], count)
}

/// The last command that some node knows to be chosen, unless the leader's election is more recent.
fn is_chosen(now: &Moment<MultiPaxos>) -> Option<Claim> {
    let (_, leader) = now.leader()?;
    let Role::Leader(leading) = &leader.role else { return None };
    let mut chosen = now.ghost.chosen.iter().rev();
    let (slot, decree) =
        chosen.find(|(slot, decree)| is_known(now, *slot) && is_new(now, *slot, decree))?;
    // A leader does not propose what it knew to be chosen when it was elected.
    if !leading.proposals.has(slot) && leader.decided.has(slot) {
        return None;
    }
    accepted(now, (slot, decree), None, |_| true).filter(is_held)
}
