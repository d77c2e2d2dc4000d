//! The properties of Figure 3 as named invariants, and their consequences.

mod ghost;
mod view;

use super::node::Raft;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::invariant::{Report, Witness, invariants};
use crate::protocol::quorum_sizes::QuorumKind::Commit;
use crate::translation::tr;
use ghost::Remembered;
pub(super) use ghost::adopt_history;
pub use ghost::{Ghost, forget, observe};
use view::AnyServers;
pub use view::{ServerView, Servers};

type Verdict = Result<(), String>;

// The invariants of Figure 3 come first.
invariants! {
    Raft;

    "Election Safety", "Raft §5.2",
        "At most one leader can be elected in a given term.",
        election_safety;
    "Leader Append-Only", "Raft §5.3",
        "A leader never overwrites or deletes entries in its log; it only appends new entries.",
        leader_append_only;
    "Log Matching", "Raft §5.3",
        "If two logs contain an entry with the same index and term, the logs are identical up to and including that entry.",
        log_matching;
    "Leader Completeness", "Raft §5.4",
        "If an entry is committed in a given term, the leader of every later term has that entry in its log.",
        leader_completeness;
    "State Machine Safety", "Raft §5.4.3",
        "No two servers apply different entries at the same index.",
        state_machine_safety;
    "Commit Within Log", "Raft Figure 2",
        "A server's commitIndex never exceeds the last index in its log.",
        commit_within_log;
    "Commit Never Falls", "Raft Figure 2",
        "A server's commitIndex never decreases while the server is running.",
        commit_never_falls;
    "Terms Never Fall", "Raft §5.1",
        "A server's currentTerm never decreases, and after a restart it is at least the term that the server persisted. Within a log, terms never decrease from one entry to the next.",
        terms_never_fall;
    "One Vote a Term", "Raft §5.2",
        "A server votes for at most one candidate per term, even across restarts.",
        one_vote_a_term;
    "Match Is Durable", "Raft thesis §3.8",
        "If the leader's matchIndex for a server is N, that server has every entry up to index N on disk.",
        match_is_durable;
    "Committed Is Durable", "Raft §5.3",
        "When a leader commits an entry, a quorum of servers has that entry on disk.",
        committed_is_durable;
    "Next Above Match", "etcd-io/raft, progress.go",
        "A leader's nextIndex for a follower is always greater than its matchIndex for that follower.",
        next_above_match;
    "Quorums Overlap", "Raft thesis §4.1",
        "When a leader switches from one configuration to the next, every election quorum of either one overlaps every quorum of the other.",
        quorums_overlap;
}

/// Checks the server that changed in another implementation of Raft, and then records its state in
/// the ghost.
pub fn observe_other(ghost: &mut Ghost, servers: &dyn Servers, report: Report) {
    let servers = AnyServers::Other(servers);
    if let Some(change) = Change::among(ghost, servers) {
        check_change(&change, report);
    }
    ghost::record(ghost, servers);
}

/// The server that handled the last event, with the ghost from before that event.
struct Change<'a> {
    ghost: &'a Ghost,
    witness: AnyServers<'a>,
    node: NodeId,
    server: ServerView<'a>,
    /// The server's state after its previous event.
    before: Option<&'a Remembered>,
    /// True if its log has changed since then.
    has_new_log: bool,
}

impl<'a> Change<'a> {
    /// Returns `None` if the server is down.
    fn of(ghost: &'a Ghost, witness: &'a dyn Witness<Raft>) -> Option<Self> {
        Change::among(ghost, AnyServers::Ours(witness))
    }

    fn among(ghost: &'a Ghost, witness: AnyServers<'a>) -> Option<Self> {
        let node = witness.changed();
        let server = witness.node(node)?;
        let before = ghost.servers.get(&node);
        let has_new_log = before.is_none_or(|before| before.log != server.stable.log);
        Some(Change { ghost, witness, node, server, before, has_new_log })
    }

    /// True if the server was already the leader of its current term before this event.
    fn has_led(&self) -> bool {
        self.before.is_some_and(|before| before.led_term == Some(self.server.stable.current_term))
    }

    fn name(&self) -> &str {
        self.witness.cluster().name(self.node)
    }
}

fn election_safety(change: &Change) -> Verdict {
    let Change { ghost, witness, node, server, .. } = *change;
    if !server.leads {
        return Ok(());
    }

    let term = server.stable.current_term;
    match ghost.leaders.get(&term) {
        Some(other) if other.node != node && witness.cluster().is_honest(other.node) => {
            let other = witness.cluster().name(other.node);
            Err(tr!(
                "{name} and {other} were both elected leader in term {term}.",
                name = change.name(),
                other,
                term
            ))
        }
        _ => Ok(()),
    }
}

fn leader_append_only(change: &Change) -> Verdict {
    let Change { server, before, .. } = *change;
    let Some(before) = before else { return Ok(()) };

    if change.has_new_log
        && server.leads
        && change.has_led()
        && !before.log.is_prefix_of(&server.stable.log)
    {
        return Err(tr!(
            "{name} deleted or overwrote log entries while it was the leader of term {current_term}.",
            name = change.name(),
            current_term = server.stable.current_term
        ));
    }
    Ok(())
}

fn log_matching(change: &Change) -> Verdict {
    let Change { witness, node, server, .. } = *change;
    let log = &server.stable.log;
    if !change.has_new_log {
        return Ok(());
    }

    let cluster = witness.cluster();
    for peer in cluster.others(node).filter(|peer| cluster.is_honest(*peer)) {
        let Some(other) = witness.node(peer).map(|other| &other.stable.log) else { continue };
        if other.is_prefix_of(log) || log.is_prefix_of(other) {
            continue;
        }

        // The logs must be identical up to the last index at which their terms match. No later
        // index has matching terms.
        let start = log.start().index.max(other.start().index).max(1);
        let shared = (start..=log.last_index().min(other.last_index()))
            .rev()
            .find(|i| log.term(*i) == other.term(*i));
        if let Some(index) = shared
            && log.prefix_digest(index) != other.prefix_digest(index)
        {
            let term = log.term(index).unwrap_or_default();
            let peer = cluster.name(peer);
            return Err(tr!(
                "{name} and {peer} both have an entry from term {term} at index {index}, but their logs differ at or before that index.",
                name = change.name(),
                peer,
                term,
                index
            ));
        }
    }
    Ok(())
}

fn leader_completeness(change: &Change) -> Verdict {
    let Change { ghost, witness, server, .. } = *change;
    let term = server.stable.current_term;
    let log = &server.stable.log;

    // A leader that has just been elected must have every entry committed in an earlier term.
    let is_elected = server.leads && !change.has_led() && !ghost.leaders.contains_key(&term);
    if is_elected && !ghost.committed.is_prefix_of(log) {
        let first = ghost.committed.start().index + 1;
        for (index, in_term) in (first..).zip(ghost.committed_in.iter()) {
            let committed = ghost.committed.get(index);
            if *in_term < term
                && index > log.start().index
                && log.get(index) != committed
                && let Some(entry) = committed
            {
                return Err(tr!(
                    "{name} is the leader of term {term}, but lacks the committed entry {entry} at index {index}.",
                    name = change.name(),
                    term,
                    entry,
                    index
                ));
            }
        }
    }

    // A newly committed entry must be in the logs of any leaders of later terms that have already
    // been elected.
    let known = ghost.committed();
    for (later, elected) in ghost.leaders.iter().rev().take_while(|(later, _)| **later > term) {
        let missing = (known.max(elected.log.start().index) + 1..=server.commit_index)
            .find(|index| elected.log.get(*index) != log.get(*index));
        if let Some(index) = missing {
            let leader = witness.cluster().name(elected.node);
            return Err(tr!(
                "{name} commits index {index} in term {term}, but {leader} was elected in term {later} without that entry.",
                name = change.name(),
                index,
                term,
                leader,
                later
            ));
        }
    }
    Ok(())
}

fn state_machine_safety(change: &Change) -> Verdict {
    let Change { ghost, server, before, .. } = *change;
    let log = &server.stable.log;
    let before = before.filter(|before| before.is_up);
    let applied = before.map_or(0, |before| before.commit_index);
    let digest = before.map_or(0, |before| before.committed_digest);

    // A snapshot must stand for the committed entries. If a run begins with snapshots, the entries
    // that they cover are unknown.
    let covered = log.start().index;
    let known = ghost.committed.start().index..=ghost.committed();
    if known.contains(&covered)
        && log.prefix_digest(covered) != ghost.committed.prefix_digest(covered)
    {
        return Err(tr!(
            "{name}'s snapshot up to index {covered} differs from the entries that other servers applied.",
            name = change.name(),
            covered
        ));
    }

    // The entries that the server had already applied must not have changed.
    if applied <= log.last_index()
        && (applied >= covered || known.contains(&applied))
        && ghost.digest(log, applied) != digest
        && applied <= server.commit_index
    {
        return Err(tr!(
            "{name} had already applied its log up to index {applied}, but that part of the log has changed.",
            name = change.name(),
            applied
        ));
    }

    // Each newly applied entry must be the one that other servers applied at its index.
    for index in applied + 1..=server.commit_index.min(log.last_index()) {
        if let Some(committed) = ghost.committed.get(index)
            && let Some(entry) = log.get(index)
            && committed != entry
        {
            return Err(tr!(
                "{name} applies {entry} at index {index}, but {committed} was already applied at that index.",
                name = change.name(),
                entry,
                index,
                committed
            ));
        }
    }
    Ok(())
}

fn commit_within_log(change: &Change) -> Verdict {
    let Change { server, .. } = *change;
    let commit = server.commit_index;
    let last = server.stable.log.last_index();

    if commit > last {
        Err(tr!(
            "{name}'s commitIndex is {commit}, but its log ends at index {last}.",
            name = change.name(),
            commit,
            last
        ))
    } else {
        Ok(())
    }
}

fn commit_never_falls(change: &Change) -> Verdict {
    let Change { server, before, .. } = *change;
    match before.filter(|before| before.is_up) {
        Some(before) if server.commit_index < before.commit_index => Err(tr!(
            "{name}'s commitIndex decreased from {before} to {now}.",
            name = change.name(),
            before = before.commit_index,
            now = server.commit_index
        )),
        _ => Ok(()),
    }
}

fn terms_never_fall(change: &Change) -> Verdict {
    let Change { server, before, .. } = *change;
    let Some(before) = before else { return Ok(()) };

    let term = server.stable.current_term;
    if term < before.current_term {
        return Err(tr!(
            "{name}'s currentTerm decreased from {current_term} to {term}.",
            name = change.name(),
            current_term = before.current_term,
            term
        ));
    }

    // Only the entries that this event added or replaced need to be checked.
    if !change.has_new_log {
        return Ok(());
    }
    let log = &server.stable.log;
    let is_new = |index: &u64| before.log.prefix_digest(*index) != log.prefix_digest(*index);
    let new = (log.start().index.max(1) + 1..=log.last_index())
        .rev()
        .take_while(|i| *i > before.log.last_index() || is_new(i));
    match new.into_iter().find(|index| log.term(index - 1) > log.term(*index)) {
        Some(index) => Err(tr!(
            "In {name}'s log, the entry at index {index} has a lower term than the entry before it.",
            name = change.name(),
            index
        )),
        None => Ok(()),
    }
}

fn one_vote_a_term(change: &Change) -> Verdict {
    let Change { witness, server, before, .. } = *change;
    let Some(before) = before else { return Ok(()) };

    let term = server.stable.current_term;
    let vote = server.stable.voted_for;
    match before.voted_for {
        Some(first) if before.current_term == term && vote != Some(first) => {
            let cluster = witness.cluster();
            let now = vote.map_or(tr!("none"), |node| cluster.name(node));
            Err(tr!(
                "{name} voted for {first} in term {term}, but its votedFor in that term is now {now}.",
                name = change.name(),
                first = cluster.name(first),
                term,
                now
            ))
        }
        _ => Ok(()),
    }
}

fn match_is_durable(change: &Change) -> Verdict {
    let Change { ghost, witness, node, server, .. } = *change;
    let Some(match_index) = server.match_index else { return Ok(()) };

    // Check only a leader of the newest term, because the followers of a deposed leader may have
    // moved on.
    if ghost.leaders.last().is_some_and(|(last, _)| *last > server.stable.current_term) {
        return Ok(());
    }

    for peer in (server.config.members() - ghost.wiped - witness.cluster().byzantine()).iter() {
        let index = match_index[peer.index()];
        let disk = witness.disk(peer);
        let has_moved_on = || peer != node && disk.current_term > server.stable.current_term;
        if index > 0 && !ghost.has_prefix(&disk.log, &server.stable.log, index) && !has_moved_on() {
            let peer = witness.cluster().name(peer);
            return Err(tr!(
                "{name}'s matchIndex for {peer} is {index}, but that entry is not on {peer}'s disk.",
                name = change.name(),
                peer,
                index
            ));
        }
    }
    Ok(())
}

fn committed_is_durable(change: &Change) -> Verdict {
    let Change { ghost, witness, server, before, .. } = *change;
    let index = server.commit_index;

    // A removed leader steps down in the same step in which it commits its removal.
    let led = change.has_led();
    let commits = before.is_none_or(|before| index > before.commit_index);
    if !commits || !(led || server.leads) {
        return Ok(());
    }

    // The disk of a Byzantine server is not judged, so its acknowledgment counts.
    let digest = server.stable.log.prefix_digest(index);
    let holds = |peer: &NodeId| {
        let disk = &witness.disk(*peer).log;
        disk.last_index() >= index && ghost.digest(disk, index) == digest
    };
    let holders: NodeSet = witness.cluster().nodes().filter(holds).collect();
    let holders = holders | witness.cluster().byzantine();

    // The commit may activate another configuration, in which case the previous one formed the
    // quorum.
    let before = before.and_then(|before| before.config.as_ref());
    let sizes = witness.cluster().quorums();
    if before.into_iter().chain([server.config]).any(|it| it.has_quorum(Commit, holders, sizes)) {
        return Ok(());
    }

    let voters = server.config.all_voters();
    let holders = (holders & voters).len();
    let size = voters.len();
    Err(tr!(
        "{name} commits index {index}, but the entry is on only {holders} of {size} disks.",
        name = change.name(),
        index,
        holders,
        size
    ))
}

fn quorums_overlap(change: &Change) -> Verdict {
    let Change { server, before, .. } = *change;
    let Some(before) = before.and_then(|before| before.config.as_ref()) else {
        return Ok(());
    };
    let config = server.config;
    let cluster = change.witness.cluster();

    // With a commit quorum of one, a leader can enter joint consensus, commit it and leave it, all
    // in one step.
    let was_joint = || {
        let (index, joint) =
            server.stable.config_at(server.stable.config_index.saturating_sub(1), cluster);
        index <= server.commit_index
            && (joint.old_voters, joint.voters) == (before.voters, config.voters)
    };

    // A follower may learn of several changes at once, but the leader makes them one at a time.
    if server.leads
        && before != config
        && before.can_part(config, cluster.quorums())
        && !was_joint()
    {
        return Err(tr!(
            "{name} switches from config({before}) to config({config}), so two quorums that do not overlap could decide independently.",
            name = change.name(),
            before,
            config
        ));
    }
    Ok(())
}

fn next_above_match(change: &Change) -> Verdict {
    let Change { witness, node, server, .. } = *change;
    let Some((next_index, match_index)) = server.next_index.zip(server.match_index) else {
        return Ok(());
    };

    for peer in (server.config.members() - node.into()).iter() {
        let next = next_index[peer.index()];
        let matches = match_index[peer.index()];
        if next <= matches {
            let peer = witness.cluster().name(peer);
            return Err(tr!(
                "{name}'s nextIndex for {peer} is {next}, but it must be greater than the matchIndex of {matches}.",
                name = change.name(),
                peer,
                next,
                matches
            ));
        }
    }
    Ok(())
}
