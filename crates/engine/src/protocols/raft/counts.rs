//! What a server counts: votes, the replicas of an entry, and the confirmations of a read.

use super::log::Entry;
use super::node::{Persistent, Raft, Role};
use crate::protocol::Protocol;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::headline::{Checklist, Count, CountKind, Named, Present};
use crate::protocol::quorum_sizes::QuorumKind::{self, Commit, Election};
use crate::translation::{msg, tr};

const ELECTION: &[&str] = &[msg!("Time out"), msg!("Request votes"), msg!("Win"), msg!("Lead")];
const WRITE: &[&str] =
    &[msg!("Append"), msg!("Replicate"), msg!("Commit"), msg!("Tell the followers")];
const READ: &[&str] = &[msg!("Note commitIndex"), msg!("Send heartbeats"), msg!("Serve the read")];

/// The votes of every candidate and leader, and the latest read of every leader.
pub fn all(now: &Present<Raft>) -> Vec<Count> {
    now.running()
        .flat_map(|(_, server)| [votes(now, server), read(now, server)])
        .flatten()
        .collect()
}

/// A server's count of these nodes, in the group of voters that is furthest from a quorum.
fn toward(
    now: &Present<Raft>,
    server: &Raft,
    (quorum, kind): (QuorumKind, CountKind),
    nodes: (NodeSet, NodeSet),
    words: (&str, &str),
) -> Count {
    let members = Raft::membership(now.ghost, Some(server), now.cluster());
    Count::among(&members, quorum, nodes, words).of_kind(kind, server.me)
}

/// The servers whose disks hold a vote for this server in its current term.
fn voters_for(now: &Present<Raft>, server: &Raft) -> NodeSet {
    let vote = (server.stable.current_term, Some(server.me));
    now.disks(|disk| (disk.current_term, disk.voted_for) == vote)
}

/// The votes for a candidate. A leader does not keep its votes, so they are read from the voters' disks.
pub fn votes(now: &Present<Raft>, server: &Raft) -> Option<Count> {
    let (count, rejected) = match server.role {
        Role::Follower => return None,
        Role::PreCandidate { votes_granted, votes_rejected } => {
            (pre_votes_of(now, server, votes_granted), votes_rejected)
        }
        Role::Candidate { votes_granted, votes_rejected } => {
            (votes_of(now, server, votes_granted), votes_rejected)
        }
        Role::Leader(_) => (votes_of(now, server, voters_for(now, server)), NodeSet::EMPTY),
    };
    Some(Count { rejected: rejected & server.config().all_voters(), ..count })
}

fn pre_votes_of(now: &Present<Raft>, server: &Raft, granted: NodeSet) -> Count {
    let node = now.cluster().name(server.me);
    let words = (node, msg!("{n} needed to start an election."));
    toward(now, server, (Election, CountKind::PreVotes), (granted, granted), words)
        .with_label(tr!("PreVotes for {node}", node))
}

/// The count of a candidate that has received these votes.
pub fn votes_of(now: &Present<Raft>, server: &Raft, granted: NodeSet) -> Count {
    let node = now.cluster().name(server.me);
    let term = server.stable.current_term;
    let words = (node, msg!("{n} needed to elect a leader."));
    let nodes = (granted, voters_for(now, server));

    let phase = match server.leads() {
        true if server.has_committed_in_term() => 3,
        true => 2,
        false => 1,
    };
    toward(now, server, (Election, CountKind::Votes), nodes, words)
        .with_label(tr!("votes in term {term}", term))
        .with_checklist(Checklist::new(tr!("{node}'s election", node), ELECTION, phase))
}

/// True if a disk has an entry, or a snapshot that covers it.
pub fn holds(disk: &Persistent, index: u64, entry: &Entry) -> bool {
    disk.log.get(index) == Some(entry) || disk.log.start().index >= index
}

/// The replicas of one of a leader's entries that it knows about, from its `matchIndex`.
pub fn replicas(now: &Present<Raft>, leader: &Raft, index: u64) -> Count {
    let Role::Leader(progress) = &leader.role else { return Count::default() };
    let is_known = |node: &NodeId| progress.match_index[node.index()] >= index;
    replicas_of(now, leader, index, leader.config().all_voters().iter().filter(is_known).collect())
}

/// The count of a leader that knows of these replicas of one of its entries.
pub fn replicas_of(now: &Present<Raft>, leader: &Raft, index: u64, known: NodeSet) -> Count {
    let entry = leader.stable.log.get(index);
    let holders = entry.map_or(known, |entry| now.disks(|disk| holds(disk, index, entry)));
    let what = match entry {
        Some(entry) => Named(&entry.command, msg!("entry"), Some(index)).to_string(),
        None => tr!("entry {index}", index),
    };
    let words = (what.as_str(), msg!("{n} needed to commit."));
    let count = toward(now, leader, (Commit, CountKind::Replicas), (known, holders), words)
        .of_entry(index)
        .with_label(tr!("replicas of entry {index}", index));

    let is_committed = leader.commit_index >= index;
    if !is_committed && entry.is_some_and(|it| it.term < leader.stable.current_term) {
        let enough = match now.cluster().quorums().are_flexible() {
            true => tr!("Old term: a quorum is not enough."),
            false => tr!("Old term: a majority is not enough."),
        };
        return Count { enough: enough.to_string(), has_no_threshold: true, ..count };
    }

    let is_told =
        |(node, server): (NodeId, &Raft)| !holders.contains(node) || server.commit_index >= index;
    let phase = match is_committed {
        true if now.running().all(is_told) => WRITE.len(),
        true if count.known.len() > count.needed() => 3,
        true => 2,
        false => usize::from(known.contains(leader.me)),
    };
    count.with_checklist(Checklist::new(tr!("Writing {what}", what), WRITE, phase))
}

/// The servers that have confirmed a leader's oldest pending read, or else its latest round of heartbeats.
pub fn read(now: &Present<Raft>, server: &Raft) -> Option<Count> {
    let Role::Leader(progress) = &server.role else { return None };
    let pending = progress.reads.pending_round();
    let round = pending.unwrap_or(Some(progress.reads.round));
    if round == Some(0) {
        return None;
    }

    let confirmed = round.map(|round| server.confirmed_by(round)).unwrap_or_default();
    if pending.is_none() && progress.reads.uses_lease() {
        let words = (tr!("the lease"), msg!("{n} needed to renew the lease."));
        let count = toward(now, server, (Commit, CountKind::Read), (confirmed, confirmed), words);
        return Some(count.with_label(tr!("heartbeat replies").to_string()));
    }

    let count = Count { is_pending: pending.is_some(), ..read_of(now, server, confirmed) };
    Some(match round {
        Some(_) => count,
        None => {
            let enough = tr!("The leader must first commit an entry.").to_string();
            Count { enough, has_no_threshold: true, checklist: None, ..count }
        }
    })
}

/// The count of a leader whose read these servers have confirmed.
pub fn read_of(now: &Present<Raft>, leader: &Raft, confirmed: NodeSet) -> Count {
    let words = (tr!("the read"), msg!("{n} needed to serve the read."));
    let count = toward(now, leader, (Commit, CountKind::Read), (confirmed, confirmed), words);

    let phase = if count.known.len() >= count.needed() { 2 } else { 1 };
    count.with_label(tr!("heartbeat replies").to_string()).with_checklist(Checklist::new(
        tr!("The read").to_string(),
        READ,
        phase,
    ))
}
