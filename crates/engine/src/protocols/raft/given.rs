//! The state that a scenario starts from. An entry shows that its term had a leader, and a snapshot
//! or a commitIndex shows that entries were committed. A state that contradicts these facts is
//! rejected, or gets a warning. Values that were not stated are filled in only as far as is needed
//! to keep the facts true.

mod commits;
mod configurations;
mod elections;
mod leaders;
mod logs;
mod terms;
mod votes;

pub(super) use logs::parse_log;

use super::log::{Log, Position};
use super::node::{Persistent, Raft};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::{GivenState, Stated};
use crate::protocol::outbox::Outbox;
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::protocol::sort::sort_by_number;

/// The entry points of this module, which a lab downloads only when it needs them.
#[derive(Clone, Copy)]
pub(super) struct Checks {
    pub complete: fn(&mut [Persistent], &Stated, &Cluster) -> Result<(), String>,
    pub why_unreachable: fn(&[Persistent], &Stated, &Cluster) -> Option<String>,
}

pub(super) const CHECKS: Checks = Checks { complete, why_unreachable };

/// What the `given` lines say beyond the contents of the disks.
struct Claims<'a> {
    stated: &'a Stated,
    cluster: &'a Cluster,
    /// The given leaders, each after its term, in the order of the terms.
    leaders: Vec<(u64, NodeId)>,
    /// The highest term that a server can have reached if its currentTerm is not stated. An
    /// exercise that shows a leader means the latest one, so in that case this is the highest term
    /// that appears anywhere.
    horizon: u64,
}

impl<'a> Claims<'a> {
    fn new(disks: &[Persistent], stated: &'a Stated, cluster: &'a Cluster) -> Self {
        let with_term = |node: NodeId| (disks[node.index()].current_term, node);
        let mut leaders: Vec<_> = leaders::given(stated, cluster).iter().map(with_term).collect();
        sort_by_number(&mut leaders, |(term, _)| *term);

        let horizon = if leaders.is_empty() { u64::MAX } else { highest_term(disks) };
        Claims { stated, cluster, leaders, horizon }
    }

    /// The term in which a server is a given leader.
    fn leads(&self, node: NodeId) -> Option<u64> {
        self.leaders.iter().find(|it| it.1 == node).map(|it| it.0)
    }

    /// The highest term that a server can have reached.
    fn latest_term(&self, node: NodeId) -> u64 {
        self.leads(node).or(self.stated.number(node, "currentTerm")).unwrap_or(self.horizon)
    }
}

fn highest_term(disks: &[Persistent]) -> u64 {
    disks.iter().map(|disk| disk.current_term).max().unwrap_or(0)
}

fn is_log_stated(stated: &Stated, node: NodeId) -> bool {
    ["log", "snapshotIndex", "config"].iter().any(|name| stated.has(node, name))
}

/// True if a log has an entry, or a snapshot that reaches beyond it.
fn has(log: &Log, entry: Position) -> bool {
    log.start().index > entry.index || log.position(entry.index) == Some(entry)
}

/// The last position in a log whose term is below `term`.
fn before_term(log: &Log, term: u64) -> Position {
    log.find_conflict_by_term(term.saturating_sub(1), u64::MAX)
}

/// A copy of a disk whose log ends at an index.
fn up_to(disk: &Persistent, last: u64) -> Persistent {
    let mut disk = disk.clone();
    disk.log.truncate(last);
    disk.count_members();
    disk
}

fn complete(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) -> Result<(), String> {
    if !stated.allows_any_state {
        logs::check_matching(disks, cluster)?;
    }
    check(disks, stated, cluster)?;
    logs::share_commands(disks);

    // A lone leader without a stated term leads the highest term if it can, and otherwise the next
    // one.
    let given = disks.to_vec();
    let highest = highest_term(disks);
    let mut outcome = explain(disks, stated, cluster, highest);
    if outcome.is_err() && leaders::has_open_term(stated, cluster) {
        disks.clone_from_slice(&given);
        outcome = explain(disks, stated, cluster, highest + 1).or(outcome);
    }
    if !stated.allows_any_state {
        outcome?;
    }

    let stated = &leaders::with_their_disks(stated, disks, cluster);
    keep_committed(disks, stated, cluster);
    terms::assume(disks, stated, cluster);
    check_snapshots(disks, cluster)
}

fn why_unreachable(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Option<String> {
    let stated = &leaders::with_their_disks(stated, disks, cluster);
    let claims = &Claims::new(disks, stated, cluster);

    votes::missing_quorum(disks, claims)
        .or_else(|| votes::missing_candidate(disks, claims))
        .or_else(|| terms::repeatable_election(disks, cluster))
        .or_else(|| losable_snapshot(disks, cluster))
        .or_else(|| configurations::disjoint_quorums(disks, cluster))
}

/// Names a server that could be elected without the entries of the latest snapshot.
fn losable_snapshot(disks: &[Persistent], cluster: &Cluster) -> Option<String> {
    let servers = cluster.founders();
    let holder = servers.iter().max_by_key(|node| disks[node.index()].log.start().index)?;
    let last = disks[holder.index()].log.start();

    let lacks = |log: &Log| log.start().index < last.index && !has(log, last);
    let candidate = servers.iter().find(|node| {
        lacks(&disks[node.index()].log) && could_win(disks, cluster, *node, |_| true)
    })?;

    Some(format!(
        "{}'s snapshot shows that index {} is committed, but so few servers have that entry that {} could be elected without it.",
        cluster.name(holder),
        last.index,
        cluster.name(candidate)
    ))
}

/// Checks that the elections and commits behind the state can have happened, and fills in what they
/// imply.
fn explain(
    disks: &mut [Persistent],
    stated: &Stated,
    cluster: &Cluster,
    open_term: u64,
) -> Result<(), String> {
    leaders::complete_own_disks(disks, stated, cluster, open_term);
    let claims = &Claims::new(disks, stated, cluster);
    leaders::check(disks, claims)?;
    commits::complete(disks, claims)?;

    // An error must mention any assumption that was made about the terms.
    let has_open_term = |node| claims.leads(node).is_none() && !stated.has(node, "currentTerm");
    let is_assumed = !claims.leaders.is_empty() && cluster.founders().iter().any(has_open_term);
    let outcome =
        leaders::complete_votes(disks, claims).and_then(|()| elections::check(disks, claims));
    outcome.map_err(|why| match is_assumed {
        true => format!(
            "{why} This assumes that no server is past term {}, because no higher currentTerm is given.",
            claims.horizon
        ),
        false => why,
    })
}

impl Raft {
    /// Takes up a given role and commitIndex. A given leader is in the middle of its term: it
    /// appends no no-op, and its next messages are those of its next heartbeat.
    pub(super) fn resume(&mut self, given: &GivenState, out: &mut Outbox<Self>) {
        let disks: Vec<Persistent> =
            given.disks.iter().map(|disk| disk.read::<Persistent>().clone()).collect();
        let claims = &Claims::new(&disks, &given.stated, out.cluster());

        if let Some(term) = claims.leads(self.me) {
            let elected_with = before_term(&self.stable.log, term);
            self.init_leader_state(elected_with.index.max(self.commit_index), out);
            self.set_heartbeat_timer(out);
            self.reset_check_quorum_timer(out);

            // A leader commits an entry of its own term only by counting acknowledgments, so it has
            // received them.
            if let Some(entry) = commits::last_in_term(&disks, claims, term) {
                for peer in self.peers().filter(|peer| has(&disks[peer.index()].log, entry)) {
                    self.update_match_index(peer, entry.index, out);
                }
            }
            self.count_own_disk(out);
        }

        let stated = given.stated.number(self.me, "commitIndex").unwrap_or(0);
        self.commit_index = self.commit_index.max(stated.min(self.stable.log.last_index()));
        self.apply_committed(out);
    }
}

/// Checks that no entry is from a later term than its server's, and that each term starts at the
/// same index in every log.
fn check(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Result<(), String> {
    let mut first_entries: Vec<(u64, u64, &str)> = Vec::new();
    for node in cluster.founders().iter() {
        let name = cluster.name(node);
        let log = &disks[node.index()].log;

        if let Some(current) = stated.number(node, "currentTerm").filter(|it| *it < log.end().term)
        {
            return Err(format!(
                "{name} has an entry from term {}, but its currentTerm is {current}. A server's term never decreases.",
                log.end().term
            ));
        }

        for index in log.start().index + 1..=log.last_index() {
            let Some(term) = log.term(index).filter(|term| log.term(index - 1) != Some(*term))
            else {
                continue;
            };
            if let Some((_, at, peer)) =
                first_entries.iter().find(|it| it.0 == term && it.1 != index)
            {
                return Err(format!(
                    "The first entry of term {term} is at index {at} in {peer}'s log, but at index {index} in {name}'s. Both would have to match the log of that term's leader (Log Matching)."
                ));
            }
            first_entries.push((term, index, name));
        }
    }
    Ok(())
}

/// Checks that no server whose log conflicts with a snapshot can be elected.
fn check_snapshots(disks: &[Persistent], cluster: &Cluster) -> Result<(), String> {
    let servers = cluster.founders();
    for (holder, node) in servers.iter().flat_map(|it| servers.iter().map(move |node| (it, node))) {
        let last = disks[holder.index()].log.start();
        let log = &disks[node.index()].log;

        let index = last.index.min(log.last_index());
        let conflicts = |term: u64| term > last.term || (index == last.index && term != last.term);
        if log.term(index).is_some_and(conflicts) && could_win(disks, cluster, node, |_| true) {
            let name = cluster.name(node);
            let holder = cluster.name(holder);
            return Err(format!(
                "{name} could be elected, but its log conflicts with {holder}'s snapshot at index {index}. Every leader has all committed entries (Leader Completeness)."
            ));
        }
    }
    Ok(())
}

/// True if a candidate would get a quorum from the servers that are free to vote.
fn could_win(
    disks: &[Persistent],
    cluster: &Cluster,
    candidate: NodeId,
    is_free: impl Fn(&Persistent) -> bool,
) -> bool {
    let own = &disks[candidate.index()];
    let would_vote = |disk: &Persistent| is_free(disk) && disk.log.end() <= own.log.end();
    let votes: NodeSet =
        cluster.founders().iter().filter(|it| would_vote(&disks[it.index()])).collect();
    let config = own.first(cluster);
    config.all_voters().contains(candidate) && config.has_quorum(Election, votes, cluster.quorums())
}

/// Changes one disk after another, last server first, until the state is safe. If it never becomes
/// safe, the stated values rule that out, and nothing is changed.
fn fill_until(
    disks: &mut [Persistent],
    cluster: &Cluster,
    is_safe: impl Fn(&[Persistent]) -> bool,
    fill: impl Fn(NodeId, &mut Persistent),
) {
    let mut filled = disks.to_vec();
    let mut servers = cluster.nodes().filter(|node| cluster.founders().contains(*node));
    while !is_safe(&filled) {
        let Some(node) = servers.next_back() else { return };
        fill(node, &mut filled[node.index()]);
    }
    disks.clone_from_slice(&filled);
}

/// Gives the latest snapshot to enough servers that no server without its entries can be elected.
fn keep_committed(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) {
    let Some(source) = disks.iter().max_by_key(|disk| disk.log.start().index).cloned() else {
        return;
    };
    let last = source.log.start();

    let is_safe = |disks: &[Persistent]| losable_snapshot(disks, cluster).is_none();
    fill_until(disks, cluster, is_safe, |node, disk| {
        // A log that was filled in for a commitIndex already reaches beyond the snapshot.
        let is_known = is_log_stated(stated, node) || disk.log.last_index() > last.index;
        if !is_known && stated.number(node, "currentTerm").is_none_or(|term| term >= last.term) {
            disk.log = Log::after(last, source.log.prefix_digest(last.index));
            disk.snapshot.clone_from(&source.snapshot);
            disk.current_term = disk.current_term.max(last.term);
            disk.count_members();
        }
    });
}
