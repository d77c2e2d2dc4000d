//! Checks the stated terms and votes against the elections that the state shows (§5.2). A server
//! that has moved past a term can have cast any vote in it.

use super::{Claims, before_term, is_log_stated};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::protocol::sort::sort_by_number;
use crate::protocols::raft::node::Persistent;

/// Names a term that has an entry, although no quorum can have voted for one candidate in it.
pub fn missing_quorum(disks: &[Persistent], claims: &Claims) -> Option<String> {
    let mut terms: Vec<(u64, NodeId)> = Vec::new();
    for holder in claims.cluster.founders().iter() {
        let log = &disks[holder.index()].log;
        let all = (log.start().index..=log.last_index()).filter_map(|index| log.term(index));
        terms.extend(all.filter(|term| *term > 0).map(|term| (term, holder)));
    }
    terms.dedup();
    sort_by_number(&mut terms, |(term, _)| *term);

    terms.into_iter().rev().find_map(|(term, holder)| why_unelected(disks, claims, term, holder))
}

/// The reason why the leader that created a server's entries of a term cannot have been elected.
fn why_unelected(
    disks: &[Persistent],
    claims: &Claims,
    term: u64,
    holder: NodeId,
) -> Option<String> {
    let cluster = claims.cluster;
    let servers = cluster.founders();
    let source = &disks[holder.index()];

    // A snapshot that reaches into the term hides the candidate's log, and any change of members.
    let is_hidden = source.log.start().term >= term;
    let elected_with = if is_hidden { source.log.start() } else { before_term(&source.log, term) };
    let (_, config) = source.config_at(elected_with.index, cluster);
    if is_hidden && config.all_voters() != servers {
        return None;
    }

    let is_quorum = |votes: NodeSet| config.has_quorum(Election, votes, cluster.quorums());
    let premise = format!(
        "{} has an entry from term {term}, so {} voted for that term's leader.",
        cluster.name(holder),
        cluster.quorums().name(Election)
    );
    let reached: NodeSet = servers.iter().filter(|it| claims.latest_term(*it) >= term).collect();
    if !is_quorum(reached) {
        let reached = cluster.list(reached.iter());
        return Some(format!("{premise} But only {reached} can have reached term {term}."));
    }

    let can_have_voted = |voter: NodeId, candidate: NodeId| {
        let end = disks[voter.index()].log.end();
        let rejected = is_log_stated(claims.stated, voter) && end.term < term && end > elected_with;
        claims.latest_term(voter) > term
            || (!rejected && allows_vote(disks, claims, voter, candidate))
    };
    let can_have_won = |candidate: NodeId| {
        let votes: NodeSet = reached.iter().filter(|it| can_have_voted(*it, candidate)).collect();
        votes.contains(candidate) && is_quorum(votes)
    };
    if reached.iter().any(can_have_won) {
        return None;
    }

    let still = cluster.list(reached.iter().filter(|it| claims.latest_term(*it) == term));
    Some(format!(
        "{premise} But the votes and logs of the servers that are still in that term ({still}) leave no candidate with enough votes."
    ))
}

/// True if a server's votedFor is this candidate, or is not stated.
fn allows_vote(disks: &[Persistent], claims: &Claims, voter: NodeId, candidate: NodeId) -> bool {
    !claims.stated.has(voter, "votedFor") || disks[voter.index()].voted_for == Some(candidate)
}

/// Names a stated vote for a server that cannot have been a candidate in that term.
pub fn missing_candidate(disks: &[Persistent], claims: &Claims) -> Option<String> {
    let Claims { stated, cluster, .. } = claims;

    cluster.founders().iter().filter(|it| stated.has(*it, "votedFor")).find_map(|voter| {
        let term = stated.number(voter, "currentTerm")?;
        let candidate = disks[voter.index()].voted_for?;
        let name = cluster.name(candidate);
        let latest = claims.latest_term(candidate);

        let why = if term == 0 {
            "the first election starts term 1".to_string()
        } else if latest < term {
            format!("{name} is still in term {latest}")
        } else if latest == term && !allows_vote(disks, claims, candidate, candidate) {
            format!("{name} has not voted for itself, as every candidate does")
        } else {
            return None;
        };
        Some(format!("{} has voted for {name} in term {term}, but {why}.", cluster.name(voter)))
    })
}
