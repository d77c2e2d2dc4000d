//! The counts that a picture can show besides an entry's replicas: votes, and the confirmations of a read.

use super::node::{Raft, Role};
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::{Count, CountKind, Moment};
use crate::protocol::quorum_sizes::QuorumKind::{Commit, Election};
use crate::translation::{msg, tr};

/// The votes of every candidate and leader, and the latest read of every leader.
pub fn all(now: &Moment<Raft>) -> Vec<Count> {
    now.running()
        .flat_map(|(_, server)| [votes(now, server), read(now, server)])
        .flatten()
        .collect()
}

/// The votes for a candidate. A leader does not keep its votes, so they are read from the voters' disks.
pub fn votes(now: &Moment<Raft>, server: &Raft) -> Option<Count> {
    let vote = (server.stable.current_term, Some(server.me));
    let given = now.disks(|disk| (disk.current_term, disk.voted_for) == vote);
    let (granted, given, rejected, kind) = match server.role {
        Role::Follower => return None,
        Role::PreCandidate { votes_granted, votes_rejected } => {
            (votes_granted, votes_granted, votes_rejected, CountKind::PreVotes)
        }
        Role::Candidate { votes_granted, votes_rejected } => {
            (votes_granted, given, votes_rejected, CountKind::Votes)
        }
        Role::Leader(_) => (given, given, NodeSet::EMPTY, CountKind::Votes),
    };
    let (voters, needed) = server.weakest_group(Election, granted, now.cluster());
    let name = now.cluster().name(server.me);
    let enough = match kind {
        CountKind::PreVotes => msg!("{n} needed to start an election."),
        _ => msg!("{n} needed to elect a leader."),
    };
    let count = Count::toward_quorum(
        name,
        granted & voters,
        given & voters,
        (needed, voters.len()),
        enough,
    );
    Some(Count { rejected: rejected & voters, ..count.of_kind(kind, server.me) })
}

/// The servers that have confirmed a leader's oldest pending read, or else its latest round of heartbeats.
fn read(now: &Moment<Raft>, server: &Raft) -> Option<Count> {
    let Role::Leader(progress) = &server.role else { return None };
    let (pending, latest) = (progress.reads.pending_round(), progress.reads.round);
    let round = pending.unwrap_or(Some(latest));
    if round == Some(0) {
        return None;
    }
    let confirmed = round.map(|round| server.confirmed_by(round)).unwrap_or_default();
    let (what, enough) = match pending.is_none() && progress.reads.uses_lease() {
        true => (tr!("the lease"), msg!("{n} needed to renew the lease.")),
        false if round.is_none() => {
            (tr!("the read"), msg!("The leader must first commit an entry."))
        }
        false => (tr!("the read"), msg!("{n} needed to serve the read.")),
    };
    let (voters, needed) = server.weakest_group(Commit, confirmed, now.cluster());
    let count = Count::toward_quorum(
        what,
        confirmed & voters,
        confirmed & voters,
        (needed, voters.len()),
        enough,
    );
    Some(Count { is_pending: pending.is_some(), ..count.of_kind(CountKind::Read, server.me) })
}
