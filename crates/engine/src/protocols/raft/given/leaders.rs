//! Given leaders: each has every entry of its term, and a quorum has voted for it.

use super::{Claims, before_term, has, is_log_stated, up_to};
use crate::protocol::Given;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::Stated;
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::protocol::sort::sort_by_number;
use crate::protocols::raft::node::Persistent;

/// The servers whose role is stated as leader.
pub fn given(stated: &Stated, cluster: &Cluster) -> NodeSet {
    cluster.founders().iter().filter(|node| stated.word(*node, "role") == Some("leader")).collect()
}

/// True if there is exactly one leader, and its term is not stated.
pub fn has_open_term(stated: &Stated, cluster: &Cluster) -> bool {
    let leaders = given(stated, cluster);
    leaders.len() == 1 && !leaders.iter().any(|node| stated.has(node, "currentTerm"))
}

/// Fills in each leader's term, vote and log. A leader without a stated log gets the most
/// up-to-date one that it can have.
pub fn complete_own_disks(
    disks: &mut [Persistent],
    stated: &Stated,
    cluster: &Cluster,
    open_term: u64,
) {
    let least = if has_open_term(stated, cluster) { open_term.max(1) } else { 1 };
    for node in given(stated, cluster).iter() {
        let mut disk = disks[node.index()].clone();
        let term = stated.number(node, "currentTerm").unwrap_or(disk.current_term.max(least));

        let usable = |other: &&Persistent| other.log.start().term <= term;
        let end = |other: &Persistent| before_term(&other.log, term + 1);
        if !is_log_stated(stated, node)
            && let Some(best) = disks.iter().filter(usable).max_by_key(|other| end(other))
        {
            disk = Persistent { voted_for: disk.voted_for, ..up_to(best, end(best).index) };
        }

        disk.current_term = term;
        if !stated.has(node, "votedFor") {
            disk.voted_for = Some(node);
        }
        disks[node.index()] = disk;
    }
}

/// The stated values, with the leaders' terms and logs added so that nothing changes them again.
pub fn with_their_disks(stated: &Stated, disks: &[Persistent], cluster: &Cluster) -> Stated {
    let mut all = stated.clone();
    for node in given(stated, cluster).iter() {
        all.add(node, "currentTerm", Given::Word(&disks[node.index()].current_term.to_string()));
        all.add(node, "votedFor", Given::Word(cluster.name(node)));
        all.add(node, "log", Given::List(&[]));
    }
    all
}

/// Checks each leader against its own disk and the other logs.
pub fn check(disks: &[Persistent], claims: &Claims) -> Result<(), String> {
    let cluster = claims.cluster;
    for &(term, leader) in &claims.leaders {
        let name = cluster.name(leader);
        let disk = &disks[leader.index()];
        let lacks = |node: NodeId| {
            let last = before_term(&disks[node.index()].log, term + 1);
            (last.term == term && !has(&disk.log, last)).then_some((cluster.name(node), last.index))
        };

        let why = if term == 0 {
            "the first election starts term 1".to_string()
        } else if let Some((_, other)) =
            claims.leaders.iter().find(|it| it.0 == term && it.1 != leader)
        {
            format!(
                "{} leads that term. Each server votes once per term, so only one candidate can get {} (Election Safety)",
                cluster.name(*other),
                cluster.quorums().name(Election)
            )
        } else if disk.voted_for != Some(leader) {
            "it has not voted for itself, as every candidate does".to_string()
        } else if let Some((holder, index)) = cluster.founders().iter().find_map(lacks) {
            format!(
                "it lacks the entry from that term that {holder} has at index {index}. Only the leader creates the entries of its term, and it never deletes them (Leader Append-Only)"
            )
        } else {
            continue;
        };
        return Err(format!("{name} cannot be the leader of term {term}, because {why}."));
    }
    Ok(())
}

/// Why a server cannot both be in a leader's term and have voted for it.
fn objection(
    disks: &[Persistent],
    claims: &Claims,
    (term, leader): (u64, NodeId),
    voter: NodeId,
) -> Option<String> {
    let name = claims.cluster.name(voter);
    let disk = &disks[voter.index()];
    let log = &disks[leader.index()].log;

    if claims.latest_term(voter) < term {
        Some(format!("{name} is still in term {}", disk.current_term))
    } else if claims.stated.has(voter, "votedFor") && disk.voted_for != Some(leader) {
        Some(format!("{name} voted for {}", claims.cluster.list(disk.voted_for)))
    } else if disk.log.end() > before_term(log, term) && !has(log, disk.log.end()) {
        Some(format!("{name}'s log was more up to date, so it rejected the candidate"))
    } else {
        None
    }
}

/// Fills in the votes of a quorum for each leader. Servers that are already in the leader's term
/// are taken first.
pub fn complete_votes(disks: &mut [Persistent], claims: &Claims) -> Result<(), String> {
    let cluster = claims.cluster;
    for &(term, leader) in &claims.leaders {
        let disk = &disks[leader.index()];
        let (_, config) = disk.config_at(before_term(&disk.log, term).index, cluster);

        // Each voter gets a rank, by how much must be filled in for it.
        let mut ranked = Vec::new();
        let mut objections = Vec::new();
        for voter in (config.all_voters() & cluster.founders()).iter() {
            let disk = &disks[voter.index()];
            let rank = match objection(disks, claims, (term, leader), voter) {
                _ if disk.current_term > term => 0,
                None if disk.voted_for == Some(leader) => 0,
                None if disk.current_term == term => 1,
                None => 2,
                Some(_) if claims.latest_term(voter) > term => 3,
                Some(why) => {
                    objections.push(why);
                    continue;
                }
            };
            ranked.push((rank, voter));
        }
        sort_by_number(&mut ranked, |(rank, _)| *rank);

        // Take the votes that need nothing filled in, and then only as many as a quorum needs.
        let mut votes = NodeSet::EMPTY;
        for (rank, voter) in ranked {
            let disk = &mut disks[voter.index()];
            if rank > 0 && config.has_quorum(Election, votes, cluster.quorums()) {
                break;
            } else if rank == 3 {
                disk.current_term = claims.horizon;
            } else if disk.current_term <= term {
                disk.current_term = term;
                disk.voted_for = Some(leader);
            }
            votes.insert(voter);
        }

        if !config.has_quorum(Election, votes, cluster.quorums()) {
            return Err(format!(
                "{} cannot be the leader of term {term}, because only {} can have voted for it, which is not {}: {}.",
                cluster.name(leader),
                cluster.list(votes.iter()),
                cluster.quorums().name(Election),
                objections.join("; ")
            ));
        }
    }
    Ok(())
}
