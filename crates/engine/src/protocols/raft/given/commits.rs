//! Given commit indexes. An entry is committed only if some leader replicated it, or a later entry,
//! to a quorum in the term in which it created that entry (§5.4.2). That quorum keeps the entry,
//! and every later leader has it.

use super::{Claims, before_term, has, is_log_stated, up_to};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::{Command, Operation};
use crate::protocol::quorum_sizes::QuorumKind;
use crate::protocol::sort::sort_by_number;
use crate::protocols::raft::log::{Entry, Position};
use crate::protocols::raft::node::Persistent;

/// A commit that can have happened.
struct Commit {
    /// A disk whose log ends with the entry whose replicas the leader counted.
    source: Persistent,
    /// The servers without a stated log that must be taken to have this log.
    presumed: NodeSet,
}

/// The stated commit indexes that a snapshot does not already account for, from the highest down.
fn stated(disks: &[Persistent], claims: &Claims) -> impl Iterator<Item = (u64, NodeId)> + use<> {
    let mut all = Vec::new();
    for node in claims.cluster.founders().iter() {
        let index = claims.stated.number(node, "commitIndex");
        if let Some(index) = index.filter(|index| *index != disks[node.index()].log.start().index) {
            all.push((index, node));
        }
    }
    sort_by_number(&mut all, |(index, _)| *index);
    all.into_iter().rev()
}

/// Checks every stated commitIndex, and gives the committed entries to enough of the servers
/// without a stated log.
pub fn complete(disks: &mut [Persistent], claims: &Claims) -> Result<(), String> {
    for (index, node) in stated(disks, claims) {
        let Commit { source, presumed } = find(disks, claims, index, node).map_err(|why| {
            format!("{}'s commitIndex cannot be {index}, because {why}.", claims.cluster.name(node))
        })?;

        for holder in presumed.iter() {
            let Persistent { current_term, voted_for, .. } = disks[holder.index()];
            disks[holder.index()] = Persistent { current_term, voted_for, ..source.clone() };
        }

        // A server that has the entry, or knows of its commit, has reached its term.
        for learner in (presumed | node.into()).iter() {
            let term = &mut disks[learner.index()].current_term;
            *term = source.log.end().term.max(*term);
        }
    }
    Ok(())
}

/// The last entry that the leader of a term must have committed by counting replicas.
pub fn last_in_term(disks: &[Persistent], claims: &Claims, term: u64) -> Option<Position> {
    let commits = stated(disks, claims).filter_map(|(at, node)| find(disks, claims, at, node).ok());
    commits.map(|commit| commit.source.log.end()).filter(|entry| entry.term == term).max()
}

/// Finds the commit from which a server learned that an index is committed, or says why there is
/// none.
fn find(disks: &[Persistent], claims: &Claims, index: u64, node: NodeId) -> Result<Commit, String> {
    let own = &disks[node.index()];
    let entry = own.log.position(index).ok_or_else(|| match own.log.start().index {
        covered if covered > index => {
            format!("its snapshot covers the entries up to index {covered}")
        }
        _ if !is_log_stated(claims.stated, node) => "no log is given for it".to_string(),
        _ => format!("its log ends at index {}", own.log.last_index()),
    })?;

    let why = match attempt(disks, claims, node, up_to(own, index)) {
        Ok(commit) => return Ok(commit),
        Err(why) => why,
    };

    // The entry may have been committed indirectly, with the first entry of a later term. That term
    // may even be one that only the logs that are not stated show.
    let mut sources = Vec::new();
    for disk in disks.iter().filter(|disk| has(&disk.log, entry)) {
        let later = index.max(disk.log.start().index) + 1..=disk.log.last_index();
        let firsts = later.filter(|at| disk.log.term(*at) != disk.log.term(at - 1));
        sources.extend(firsts.map(|first| up_to(disk, first)));
    }

    let latest = disks.iter().map(|disk| disk.log.end().term).max().unwrap_or(0);
    let leading = claims.leaders.iter().flat_map(|(term, _)| [*term, term + 1]);
    for term in leading.chain([latest + 1]).filter(|term| *term > entry.term) {
        let mut unseen = up_to(own, index);
        unseen.log.push(Entry { term, command: Command::new(Operation::Unstated, None) });
        let is_shown = |disk: &Persistent| before_term(&disk.log, term + 1).term == term;
        sources.extend((!disks.iter().any(is_shown)).then_some(unseen));
    }

    let commits = sources.into_iter().filter_map(|it| attempt(disks, claims, node, it).ok());
    commits.min_by_key(|commit| commit.source.log.end()).ok_or(why)
}

/// Checks that the last entry of `source` can have been committed in its own term, and that `node`
/// can know of it.
fn attempt(
    disks: &[Persistent],
    claims: &Claims,
    node: NodeId,
    source: Persistent,
) -> Result<Commit, String> {
    let cluster = claims.cluster;
    let entry = source.log.end();
    let Position { term, index } = entry;
    let log = |server: NodeId| &disks[server.index()].log;
    if term > claims.latest_term(node) {
        return Err(format!("it has not reached term {term}"));
    }

    // A quorum must have the entry. Servers without a stated log can make up the difference.
    let config = source.first(cluster);
    let voters = config.all_voters() & cluster.founders();
    let holders: NodeSet = voters.iter().filter(|it| has(log(*it), entry)).collect();
    let is_open = |it: &NodeId| {
        !is_log_stated(claims.stated, *it)
            && claims.latest_term(*it) >= term
            && has(&source.log, log(*it).end())
    };
    let mut open = cluster.nodes().filter(|it| (voters - holders).contains(*it)).filter(is_open);
    let mut presumed: NodeSet = open.clone().filter(|it| claims.leads(*it).is_some()).collect();
    while !config.has_quorum(QuorumKind::Commit, holders | presumed, cluster.quorums()) {
        let Some(next) = open.next_back() else {
            return Err(format!(
                "the entry at index {index} is only on {}, and a committed entry is on {}",
                cluster.list(holders.iter()),
                cluster.quorums().name(QuorumKind::Commit)
            ));
        };
        presumed.insert(next);
    }

    // The leaders of that term and of all later ones must have the entry.
    for server in cluster.founders().iter() {
        let name = cluster.name(server);
        let leads = claims.leads(server);
        let later = leads.unwrap_or(log(server).end().term);
        if (later > term || leads == Some(term))
            && !(has(log(server), entry) || presumed.contains(server))
        {
            return Err(format!(
                "{name}'s log shows that the leader of term {later} was elected without the entry at index {index}. So the entry was not committed in term {term} (Leader Completeness), and no later leader has committed it with an entry of its own term"
            ));
        }

        if leads == Some(term)
            && let Some(known) =
                claims.stated.number(server, "commitIndex").filter(|it| *it < index)
        {
            return Err(format!(
                "{name}, the leader of term {term}, has committed only up to index {known}, and followers learn of commits from the leader"
            ));
        }
    }
    Ok(Commit { source, presumed })
}
