//! Checks that the leader of every term in the given logs can have been elected (§5.4.1).
//!
//! A log that has entries of a term shows the log with which that term's leader was elected: the
//! part before those entries. The check counts the servers that must have had a more up-to-date log
//! at the time, and so rejected the candidate. There are two kinds:
//!
//! - A server whose log is already final, because no later leader can have sent it that log.
//! - One server for each other branch of older entries, because entries that still exist were on
//!   some disk all along.
//!
//! The count is a lower bound, so a possible state is never rejected. It allows for terms that left
//! no entries, whose leaders can still have replicated older ones, as in Figure 8. A stated
//! currentTerm limits when a server last received entries, but not when it voted, because a state
//! that fails this check is rejected. `votes` warns about terms that are too low.

use super::{Claims, before_term, has};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::protocol::sort::sort_by_number;
use crate::protocols::raft::log::{Log, Position};
use crate::protocols::raft::node::Persistent;

/// The logs, and what follows from them about the past.
struct Past<'a> {
    servers: NodeSet,
    /// The number of votes that elect a leader.
    quorum: usize,
    disks: &'a [Persistent],
    /// For each server, the last position of each term in its log.
    ends: Vec<Vec<Position>>,
    /// The terms that are known to have had a leader, in order. Each comes with a server that has
    /// the leader's initial log.
    terms: Vec<(u64, NodeId)>,
    /// For each server, the last term in which its log can have changed.
    last_change: Vec<u64>,
}

pub fn check(disks: &[Persistent], claims: &Claims) -> Result<(), String> {
    let cluster = claims.cluster;
    let servers = cluster.founders();

    // A snapshot hides earlier terms, and a membership change alters the quorums.
    let is_plain = |disk: &Persistent| disk.snapshot.is_none() && disk.config_index == 0;
    if !servers.iter().all(|node| is_plain(&disks[node.index()])) {
        return Ok(());
    }

    let past = Past::new(disks, claims);
    for &(term, holder) in &past.terms {
        let elected_with = before_term(past.log(holder), term);
        let rejecters = past.rejecters(term, elected_with);
        if !past.leaves_quorum(rejecters) {
            let log = match elected_with {
                Position { index: 0, .. } => "an empty log".to_string(),
                Position { index, term } => {
                    format!("a log that ended at index {index} (term {term})")
                }
            };
            return Err(format!(
                "{}'s log shows that the leader of term {term} was elected with {log}. But by then, at least {} of the {} servers had more up-to-date logs, with entries that {} still have. They would have rejected the candidate (the election restriction), so that leader cannot have had {}.",
                cluster.name(holder),
                rejecters.len(),
                servers.len(),
                cluster.list(rejecters.iter()),
                cluster.quorums().name(Election)
            ));
        }
    }
    Ok(())
}

impl<'a> Past<'a> {
    fn new(disks: &'a [Persistent], claims: &Claims) -> Self {
        let servers = claims.cluster.founders();
        let mut terms = claims.leaders.clone();
        let mut ends = Vec::new();
        for node in servers.iter() {
            let log = &disks[node.index()].log;
            let all = (1..=log.last_index()).filter_map(|index| log.position(index));
            let own: Vec<Position> =
                all.filter(|it| log.term(it.index + 1) != Some(it.term)).collect();
            for end in &own {
                if terms.iter().all(|known| known.0 != end.term) {
                    terms.push((end.term, node));
                }
            }
            ends.push(own);
        }
        sort_by_number(&mut terms, |(term, _)| *term);

        let last_change = servers.iter().map(|node| claims.latest_term(node)).collect();
        let quorum = claims.cluster.quorums().election(servers.len());
        let mut past = Past { servers, quorum, disks, ends, terms, last_change };

        // A log that is final earlier blocks more elections, which can make other logs final
        // earlier.
        loop {
            let next: Vec<u64> = servers.iter().map(|node| past.last_sender(node)).collect();
            if next == past.last_change {
                return past;
            }
            past.last_change = next;
        }
    }

    fn log(&self, node: NodeId) -> &'a Log {
        &self.disks[node.index()].log
    }

    /// The last position in a server's log whose term is below `term`.
    fn older(&self, node: NodeId, term: u64) -> Position {
        let ends = &self.ends[node.index()];
        ends[..ends.partition_point(|end| end.term < term)].last().copied().unwrap_or_default()
    }

    fn leaves_quorum(&self, rejecters: NodeSet) -> bool {
        (self.servers - rejecters).len() >= self.quorum
    }

    /// One server for each vote that a candidate whose log ends here cannot have received in this
    /// term.
    fn rejecters(&self, term: u64, candidate: Position) -> NodeSet {
        let is_final = |node: NodeId| self.last_change[node.index()] < term;
        // A server can have received its entries later, if another one held them in the meantime.
        let stands_in = |other: NodeId, node: NodeId| {
            let own = self.older(node, term);
            let theirs = self.older(other, term);
            has(self.log(other), own) && (theirs != own || is_final(other) || other < node)
        };
        let rejects = |node: &NodeId| {
            self.older(*node, term) > candidate
                && (is_final(*node) || !self.servers.iter().any(|other| stands_in(other, *node)))
        };
        self.servers.iter().filter(rejects).collect()
    }

    /// The last term whose leader can have sent a server its log.
    fn last_sender(&self, node: NodeId) -> u64 {
        let own = self.log(node).end();
        let limit = self.last_change[node.index()];
        let holders: NodeSet = self.servers.iter().filter(|it| has(self.log(*it), own)).collect();

        // `unseen` is the end of the best log that extends this one with entries that no longer
        // exist.
        let mut unseen = own;
        let mut last = own.term;
        let mut previous = own.term;
        let known = self.terms.iter().filter(|it| it.0 > own.term).map(|it| (it.0, Some(it.1)));
        for (term, holder) in known.chain([(u64::MAX, None)]) {
            // The terms between two known ones left no entries, so any server can have led them.
            let first = previous + 1;
            let end = limit.min(term - 1);
            let best = holders.iter().map(|it| self.older(it, first)).fold(unseen, Position::max);
            if first <= end && self.leaves_quorum(self.rejecters(first, best)) {
                last = end;
                unseen = Position { term: end, index: u64::MAX };
            }

            if term <= limit && holder.is_some_and(|it| holders.contains(it)) {
                last = term;
            }
            previous = term;
        }
        last
    }
}
