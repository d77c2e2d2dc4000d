//! What a server counts: matching votes, followers, promises, and the ACKs of a history or a proposal.

use super::node::Zab;
use super::rules::MAJORITY;
use super::state::{Leading, Role};
use super::vote::agreeing;
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::{Checklist, Count, CountKind, Named, Present};
use crate::translation::{msg, tr};

const NEW_LEADER: &[&str] =
    &[msg!("Election"), msg!("Discovery"), msg!("Synchronization"), msg!("Broadcast")];
const WRITE: &[&str] = &[msg!("Propose"), msg!("Acknowledge"), msg!("Commit"), msg!("Deliver")];

/// The votes at every server that is looking for a leader, and the progress of every leader's epoch.
pub fn all(now: &Present<Zab>) -> Vec<Count> {
    let counts = |server| [votes(now, server), promises(now, server), synced(now, server)];
    now.running().flat_map(|(_, server)| counts(server)).flatten().collect()
}

/// The number of servers in a quorum.
pub fn quorum(now: &Present<Zab>) -> usize {
    Zab::quorum_of(now.cluster(), !now.witness.rules_off().contains(&&MAJORITY))
}

fn leading(server: &Zab) -> Option<&Leading> {
    match &server.role {
        Role::Leading(leading) => Some(leading),
        Role::Looking(_) | Role::Following(_) => None,
    }
}

/// A server's count on the way to a new leader. `done` includes those that it has not heard from.
fn toward_leader(
    now: &Present<Zab>,
    server: &Zab,
    kind: CountKind,
    (known, done): (NodeSet, NodeSet),
    (what, enough): (&str, &str),
) -> Count {
    let phase = server.role.phase().map_or(0, |phase| phase as usize + 1);
    let checklist = Checklist::new(tr!("Finding a new leader").to_string(), NEW_LEADER, phase);
    let size = now.cluster().founders().len();
    Count::toward_quorum(what, known, done, (quorum(now), size), enough)
        .of_kind(kind, server.me)
        .with_checklist(checklist)
}

/// The votes that match a server's own, while it is looking for a leader. An oracle needs none.
pub fn votes(now: &Present<Zab>, server: &Zab) -> Option<Count> {
    let Role::Looking(looking) = &server.role else { return None };
    let own = server.notification();
    let known = Some(agreeing(&looking.votes, &own)).filter(|known| !known.is_empty())?;
    let voters = now.running().filter(|(_, other)| other.notification().agrees(&own));
    let nodes = (known, voters.map(|(node, _)| node).collect());

    let node = now.cluster().name(server.vote.leader);
    let words = (node, msg!("{n} needed to elect a leader."));
    let count = toward_leader(now, server, CountKind::Votes, nodes, words)
        .with_label(tr!("votes for {node}", node));
    Some(count)
}

/// The servers that have reported their acceptedEpoch to a prospective leader.
pub fn followers(now: &Present<Zab>, leader: &Zab) -> Option<Count> {
    let nodes = (leading(leader)?.cepoch_senders(), following(now, leader));
    let words = (now.cluster().name(leader.me), msg!("{n} needed to pick an epoch."));
    let count = toward_leader(now, leader, CountKind::Followers, nodes, words);
    Some(count.with_label(tr!("servers connected").to_string()).for_leader(leader.me))
}

/// The servers that follow a leader, including the leader itself.
pub fn following(now: &Present<Zab>, leader: &Zab) -> NodeSet {
    let follows = |server: &Zab| match &server.role {
        Role::Following(following) => following.leader == leader.me,
        Role::Leading(_) => server.me == leader.me,
        Role::Looking(_) => false,
    };
    now.running().filter(|(_, server)| follows(server)).map(|(node, _)| node).collect()
}

/// The servers that have promised a leader's epoch, once it has picked one.
pub fn promises(now: &Present<Zab>, leader: &Zab) -> Option<Count> {
    let leading = leading(leader)?;
    let epoch = leading.epoch?;
    let nodes = (leading.promisers(), now.disks(|disk| disk.accepted_epoch == epoch));

    let what = tr!("epoch {epoch}", epoch);
    let words = (what.as_str(), msg!("{n} needed for a quorum."));
    let count = toward_leader(now, leader, CountKind::Promises, nodes, words)
        .with_label(tr!("promises for epoch {epoch}", epoch))
        .for_leader(leader.me);
    Some(count)
}

/// The servers that have acknowledged a leader's initial history.
pub fn synced(now: &Present<Zab>, leader: &Zab) -> Option<Count> {
    let leading = leading(leader)?;
    let epoch = leading.epoch?;
    let nodes = (leading.acknowledged, now.disks(|disk| disk.current_epoch == epoch));

    let words = (now.cluster().name(leader.me), msg!("{n} needed to start broadcast."));
    let count = toward_leader(now, leader, CountKind::Synced, nodes, words);
    Some(count.with_label(tr!("ACKs of NEWLEADER").to_string()).for_leader(leader.me))
}

/// The ACKs of the transaction at an index of a leader's history. A leader forgets them when it
/// commits, so from then on they are read from the disks.
pub fn acks(now: &Present<Zab>, leader: &Zab, index: u64) -> Option<Count> {
    let outstanding = leading(leader)?.outstanding.iter().find(|(at, _)| *at == index);
    let known = outstanding.map_or_else(|| holders(now, leader, index), |(_, acks)| *acks);
    acks_of(now, leader, index, known)
}

/// The servers whose disks have the transaction at an index of a leader's history.
fn holders(now: &Present<Zab>, leader: &Zab, index: u64) -> NodeSet {
    now.disks(|disk| disk.history.get(index) == leader.stable.history.get(index))
}

/// The count of a leader that has these ACKs for one of its transactions.
pub fn acks_of(now: &Present<Zab>, leader: &Zab, index: u64, known: NodeSet) -> Option<Count> {
    let transaction = leader.stable.history.get(index)?;
    let what = Named(&transaction.command, msg!("entry"), Some(index)).to_string();
    let holders = holders(now, leader, index);

    let followers = following(now, leader) - leader.me.into();
    let delivered = now.running().filter(|(_, server)| server.delivered >= index);
    let delivered = followers & delivered.map(|(node, _)| node).collect();
    let phase = match leader.delivered >= index {
        true if delivered == followers => WRITE.len(),
        true if delivered.is_empty() => 2,
        true => 3,
        false => usize::from(!(holders & followers).is_empty()),
    };

    let sizes = (quorum(now), now.cluster().founders().len());
    let count = Count::toward_quorum(&what, known, holders, sizes, msg!("{n} needed to commit."))
        .of_kind(CountKind::Replicas, leader.me)
        .of_entry(index)
        .for_leader(leader.me)
        .with_label(tr!("ACKs of {zxid}", zxid = transaction.zxid));
    Some(count.with_checklist(Checklist::new(tr!("Writing {what}", what), WRITE, phase)))
}
