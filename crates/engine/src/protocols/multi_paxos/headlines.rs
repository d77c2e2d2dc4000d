//! The headlines, in order of priority.

use super::counts;
use super::node::{MultiPaxos, Proposal, Role};
use super::slots::{Decree, Vote};
use crate::protocol::assertion::{Assertion, claims};
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::msg;

pub const HEADLINES: &[Headline<MultiPaxos>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("{one} and {other} can both choose values.", both_can_commit),
    ("{candidates} compete for promises.", are_rivals),
    ("{candidate} asks for promises for {ballot}.", asks_for_promises),
    ("{leader} is the leader, but isolated.", |now| {
        with_pending_write(now, leads_alone, is_being_accepted)
    }),
    ("Leader {leader} cannot reach a quorum.", |now| {
        with_pending_write(now, leads_too_few, is_being_accepted)
    }),
    ("Slot {later} is waiting for slot {gap}.", waits_for_a_gap),
    ("{leader} proposes {value} again.", is_repeated),
    ("{value} is chosen, but no node knows it.", is_unknown),
    ("{value} needs a new quorum.", is_accepted_anew),
    ("{value} is not chosen yet.", is_being_accepted),
    ("{count} leaders, but only {leader} is current.", has_a_stale_leader),
    ("{value} is chosen.", |now| About::Commit.of(is_chosen(now))),
    ("{leader} is the leader.", |now| About::Leader.of(leads(now))),
    ("{old} is a stale leader.", is_deposed),
    ("There is no leader.", otherwise),
];

/// The candidates with a higher ballot than the leader's. While the cluster has a working leader, a candidate that cannot
/// reach an election quorum is ignored.
fn candidates<'a>(now: &Present<'a, MultiPaxos>) -> Vec<&'a MultiPaxos> {
    let led = now.leader().and_then(|(_, leader)| leader.ballot);
    let nodes = now.running().map(|(_, node)| node);
    let later = nodes.filter(|it| matches!(it.role, Role::Candidate { .. }) && it.ballot > led);
    later.filter(|node| !now.is_led() || now.reaches(node.me, now.election_quorum())).collect()
}

fn are_rivals(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    compete(now, candidates(now).iter().map(|node| node.me).collect())
}

fn asks_for_promises(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let candidate = *candidates(now).first()?;
    let claim = now.claim(facts![candidate = candidate.me, ballot = candidate.ballot])?;
    Some(HeadlineFacts { count: counts::promises(now, candidate), ..claim })
}

/// A stale leader may still learn that one of its earlier commands was chosen, and then that is the news.
fn has_a_stale_leader(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let is_ahead =
        |it: &MultiPaxos| matches!(it.role, Role::Leader(_)) && it.executed > leader.executed;
    if now.running().any(|(_, node)| is_ahead(node)) { None } else { leads_no_more(now) }
}

/// The leader knows the value of a slot, but an earlier slot is still a gap.
fn waits_for_a_gap(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let (gap, later) = (leader.executed + 1, leader.decided.last());
    if later > gap { now.claim(facts![later, gap]) } else { None }
}

/// The first command that the leader has proposed and that no node knows to be chosen.
fn open<'a>(now: &Present<'a, MultiPaxos>) -> Option<(&'a MultiPaxos, u64, &'a Proposal)> {
    let (_, leader) = now.leader()?;
    let Role::Leader(leading) = &leader.role else { return None };
    let mut open = leading.proposals.from(leader.executed + 1);
    let (slot, proposal) =
        open.find(|(slot, it)| !is_known(now, *slot) && is_new(now, *slot, &it.decree))?;
    Some((leader, slot, proposal))
}

/// True if some node knows what is chosen in a slot, or has told a client.
pub fn is_known(now: &Present<MultiPaxos>, slot: u64) -> bool {
    now.ghost.executed.has(slot) || now.running().any(|(_, node)| node.decided.has(slot))
}

/// True if the command is not chosen in any earlier slot.
fn is_new(now: &Present<MultiPaxos>, slot: u64, decree: &Decree) -> bool {
    let before = shortly_before(slot).filter_map(|at| now.ghost.chosen.get(at));
    is_news(&decree.command, before.map(|decree| &decree.command))
}

/// The facts and the tally of a headline about a slot's value.
fn about(
    now: &Present<MultiPaxos>,
    slot: u64,
    decree: &Decree,
    count: Count,
) -> Option<HeadlineFacts> {
    let value = Named(&decree.command, msg!("Slot"), Some(slot));
    Some(HeadlineFacts {
        count: Some(count),
        ..now.claim(facts![value, slot, command = decree.command])?
    })
}

/// The value was chosen under an earlier ballot, but the leader can learn that only from a quorum in its own.
fn is_repeated(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let (leader, slot, proposal) = open(now).filter(|(_, slot, _)| now.ghost.chosen.has(*slot))?;
    let count = counts::acceptances(now, slot, leader.ballot?, &proposal.decree);
    (count.known.len() < count.needed()).then_some(())?;
    in_progress(now, msg!("slot"), claims![is proposed(leader, slot, command)])
}

/// A commit quorum has accepted the value under the leader's ballot, but no node knows that yet.
fn is_unknown(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let (leader, slot, _) = open(now)?;
    let decree = now.ghost.chosen.get(slot)?;
    let count = counts::acceptances(now, slot, leader.ballot?, decree);
    let claim = about(now, slot, decree, count);
    asserting(claim, claims![is chosen(slot, command), not known(slot)])
}

/// A node has accepted the same value under an older ballot, which does not count.
fn is_accepted_anew(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let (leader, slot, proposal) = open(now)?;
    let is_older = |it: &Vote| Some(it.ballot) < leader.ballot && it.decree == proposal.decree;
    let older = now.disks(|disk| disk.log.get(slot).is_some_and(is_older));
    if older.is_empty() { None } else { is_being_accepted(now) }
}

fn is_being_accepted(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    in_progress(now, msg!("Slot"), claims![not chosen(slot, command)])
}

/// The facts and the true acceptances of the leader's open proposal. `noun` stands in for a long value.
fn in_progress(
    now: &Present<MultiPaxos>,
    noun: &'static str,
    asserts: &'static [Assertion],
) -> Option<HeadlineFacts> {
    let (leader, slot, Proposal { decree, .. }) = open(now)?;
    let count = counts::acceptances(now, slot, leader.ballot?, decree);
    let value = Named(&decree.command, noun, Some(slot));

    // A key moment lasts until these facts change, so the tally of a takeover yields to this one
    // when the first follower accepts.
    let has_spread = !(count.known - leader.me.into()).is_empty();
    let facts = facts![leader = leader.me, value, slot, command = decree.command, has_spread];
    Some(HeadlineFacts { count: Some(count), asserts, ..now.claim(facts)? })
}

/// The last command that some node knows to be chosen, unless the leader's election is more recent.
fn is_chosen(now: &Present<MultiPaxos>) -> Option<HeadlineFacts> {
    let (_, leader) = now.leader()?;
    let mut chosen = now.ghost.chosen.iter().rev();
    let (slot, decree) =
        chosen.find(|(slot, decree)| is_known(now, *slot) && is_new(now, *slot, decree))?;

    // A leader does not propose what it knew to be chosen when it was elected. It does propose such
    // a value for a follower that is behind, but a quorum need not accept it again.
    let replies = counts::replies(now, leader, slot).filter(|it| it.known.len() >= it.needed());
    if leader.decided.has(slot) && replies.is_none() {
        return None;
    }

    let count = replies.or_else(|| counts::choice(now, slot))?;
    asserting(about(now, slot, decree, count), claims![is chosen(slot, command)])
}
