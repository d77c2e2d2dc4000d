//! Whether the cluster still keeps its guarantees, and whether it can still decide anything.

use super::change::Change;
use super::finding::{Finding, Weight};
use super::{nodes, proposals};
use crate::explain::stall::answer::{can_elect, leader_role};
use crate::explain::stall::retries::Retries;
use crate::explain::stall::wait::{Wait, has_leaders, lacks_leader, working_leader};
use crate::explain::stall::{WaitSubject, cause, remedy};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::headline::{capitalised, in_words};
use quorarium_engine::protocol::invariant::{in_plain_words, title};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::quorum_sizes::QuorumKind::{Commit, Election};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

/// The worst thing that has gone wrong since the reader acted.
pub(super) fn broken_guarantee(change: &Change) -> Option<Finding> {
    let world = change.after;
    let recent =
        world.consequences().recent().iter().filter(|noticed| noticed.step > change.span.from);
    for noticed in recent {
        let (says, reason) = match &*noticed.what {
            Consequence::Overwritten(lost) if lost.was_committed => {
                let entry = lost.entries.iter().find(|entry| !entry.command.is_internal());
                let command =
                    entry.map(|entry| entry.command.operation().brief()).unwrap_or_default();
                let node = change.name(lost.node);
                let says = match command.is_empty() {
                    true => tr!("A committed entry is overwritten on {node}.", node),
                    false => tr!(
                        "{command} was committed, but is overwritten on {node}.",
                        command = in_sentence(&command),
                        node
                    ),
                };
                (says, tr!("{leader} was elected without it.", leader = change.name(lost.leader)))
            }
            Consequence::StaleRead(read) => (
                tr!("{client} reads a stale value.", client = &read.client),
                tr!("A newer write had already been confirmed.").to_string(),
            ),
            _ => continue,
        };
        return Some(Finding::new(says, Weight::Essential).because(reason).at(noticed.step));
    }

    // One fault often violates several invariants, and a reader learns most from the one that a user would notice.
    let new = world.breaches().get(change.before.breaches().len()..)?;
    let breach =
        new.iter().rfind(|breach| in_plain_words(breach.invariant).is_some()).or(new.first())?;
    let says = match in_plain_words(breach.invariant) {
        Some(says) => lookup(says).to_string(),
        None => tr!("{invariant} is violated.", invariant = title(breach.invariant)),
    };
    Some(Finding::new(says, Weight::Essential).because(&*breach.because).at(breach.step))
}

/// False if no quorum is left. A protocol without quorums can always go on.
pub(super) fn can_decide(world: &World) -> bool {
    if has_leaders(world) {
        return working_leader(world).is_some() || can_elect(world);
    }
    let Workload::Proposals(role) = world.protocol().profile().workload else { return true };

    // If no proposer is running, the acceptors would still serve one that restarts.
    let proposers: NodeSet = world.cluster().with_role(role).collect();
    let awake: NodeSet = proposers.iter().filter(|node| world.host(*node).is_awake()).collect();
    if awake.is_empty() { proposers } else { awake }
        .iter()
        .any(|node| proposals::has_quorum(world, node))
}

/// What keeps the whole cluster from making progress, or has done so until now.
pub(super) fn obstacle(change: &Change, settles: bool) -> Option<Finding> {
    let world = change.after;
    if !can_decide(world) {
        return Some(no_quorum(change).waiting(WaitSubject::Cluster));
    }
    if !settles {
        return Some(endless_elections(change));
    }
    if !lacks_leader(world) {
        return recovery(change);
    }

    let role = leader_role(world);
    let says = match world.leader() {
        Some(_) => tr!("No {role} can reach {quorum}.", role, quorum = change.quorum()),
        None if world.timers_manual() => tr!("There is no {role}.", role),
        None => tr!("No {role} is elected.", role),
    };

    // In a challenge, the cluster only waits for the reader, unless the reader's candidate has just lost.
    if world.timers_manual() {
        // While a leader is left, the fate of its writes matters more.
        let advice =
            world.leader().is_none().then(|| tr!("No election starts until you start one."));
        let finding = Finding::new(says, Weight::Essential).because(advice.unwrap_or_default());
        return nodes::defeats(change).is_empty().then_some(finding);
    }
    Some(stalled(change, says, &Wait::Leader))
}

/// The end of an obstacle that was there when the reader acted.
fn recovery(change: &Change) -> Option<Finding> {
    if can_decide(&change.before) {
        return None;
    }
    let says = tr!("The cluster has {quorum} again, so it can go on.", quorum = change.quorum());
    Some(Finding::new(says, Weight::Background).at(change.span.from + 1))
}

/// A wait that lasts although a quorum is there, with the cause that Why? would give.
pub(super) fn stalled(change: &Change, says: String, wait: &Wait) -> Finding {
    let history = change.session.history();
    let retries = Retries::read(history, wait);
    let remedies = remedy::find(change.after, wait, &retries);
    let causes = cause::of(history, wait, &retries, &remedies);
    Finding::new(says, Weight::Essential).because(causes.join(" ")).waiting(WaitSubject::Cluster)
}

fn no_quorum(change: &Change) -> Finding {
    let (world, quorum) = (change.after, change.quorum());
    let members = world.membership();
    let voters = if has_leaders(world) { members.voters } else { world.cluster().voters() };
    let up = voters.iter().filter(|node| world.status(*node).is_some()).count();
    let (down, all) = (voters.len() - up, voters.len());
    let needed = members.needed(Election, voters).max(members.needed(Commit, voters));

    let is_count_enough = up < needed && down > 1 && !members.is_joint();
    let (down, all) = (in_words(down), in_words(all));
    let why = match (has_leaders(world), is_count_enough) {
        (true, _) if up == 0 => tr!("every node is down").to_string(),
        (false, _) if up == 0 => tr!("every acceptor is down").to_string(),
        (true, true) if world.cluster().has_programs() => {
            tr!("{down} of {all} servers are down", down, all)
        }
        (true, true) => tr!("{down} of {all} nodes are down", down, all),
        (true, false) => tr!("no node can reach {quorum}", quorum),
        (false, true) => tr!("{down} of {all} acceptors are down", down, all),
        (false, false) => tr!("no proposer can reach {quorum}", quorum),
    };

    let says = match world.cluster().has_programs() {
        true => tr!(
            "{service} can decide nothing new: {why}.",
            service = lookup(world.protocol().profile().title),
            why
        ),
        false => tr!("Nothing new can be decided: {why}.", why),
    };
    Finding::new(says, Weight::Essential)
}

fn endless_elections(change: &Change) -> Finding {
    let world = change.after;
    let says = tr!("The cluster does not settle: one election follows another.").to_string();
    let first = change.records().find(|(_, record)| record.elected);
    let step = first.map_or(world.steps(), |(step, _)| step);

    let leader = world.leader();
    let Some((leader, node)) =
        leader.and_then(|leader| Some((leader, out_of_earshot(world, leader)?)))
    else {
        return stalled(change, says, &Wait::StableLeader).at(step);
    };
    let reason = tr!(
        "{node} cannot hear from {leader}, so it times out and starts the next election.",
        node = change.name(node),
        leader = change.name(leader)
    );
    Finding::new(says, Weight::Essential).because(reason).at(step)
}

/// A running voter that gets no messages from the leader, but whose own messages reach some other voter.
pub(super) fn out_of_earshot(world: &World, leader: NodeId) -> Option<NodeId> {
    let running: NodeSet =
        world.voters().iter().filter(|node| world.host(*node).is_awake()).collect();
    let followers = world.reachable_voters(leader);
    let is_heard =
        |node| followers.iter().any(|voter| voter != node && !world.links().is_cut(node, voter));
    running.iter().find(|node| world.links().is_cut(leader, *node) && is_heard(*node))
}

/// Why the cluster still works. A service says so only if it has lost a server, or if there `is_nothing_else` to say.
pub(super) fn majority(change: &Change, is_nothing_else: bool) -> Option<Finding> {
    let (before, world) = (&change.before, change.after);
    let leader = working_leader(world)?;
    let (reached, all) = (world.reachable_voters(leader), world.membership_at(leader).all_voters());

    let reached_before = working_leader(before).map(|leader| before.reachable_voters(leader));
    let has_lost_node = reached_before.is_none_or(|nodes| !(nodes - reached).is_empty());
    if !is_nothing_else && (reached == all || !has_lost_node || !can_decide(before)) {
        return None;
    }

    let (count, total, quorum) =
        (capitalised(&in_words(reached.len())), in_words(all.len()), change.quorum());
    let says = if reached == all {
        tr!("{leader} still leads, and reaches every node.", leader = change.name(leader))
    } else if world.cluster().has_programs() {
        // In Kubernetes, a node is a machine that runs pods.
        tr!("{count} of {all} servers are still {quorum}.", count, all = total, quorum)
    } else {
        tr!("{count} of {all} nodes are still {quorum}.", count, all = total, quorum)
    };
    Some(Finding::new(says, Weight::Background).because(nodes::left_behind(change, leader)))
}
