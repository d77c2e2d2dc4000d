//! What has become of the leader, of the members, and of the nodes that the reader has touched.

use super::change::Change;
use super::finding::{Finding, Weight};
use super::progress::out_of_earshot;
use crate::explain::stall::answer::{self, leader_role};
use crate::explain::stall::wait::{has_leaders, working_leader};
use crate::explain::stall::{Fate, WaitSubject, roll_call};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::headline::in_words;
use quorarium_engine::protocol::quorum_sizes::QuorumKind::Commit;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// If the cluster never `settles`, its present leader is not worth naming.
pub(super) fn findings(change: &Change, settles: bool, is_leader_named: bool) -> Vec<Finding> {
    let world = change.after;
    let Some(leader) = working_leader(world).filter(|_| has_leaders(world)) else {
        return Vec::new();
    };

    let mut all = Vec::from_iter(new_members(change));

    // An election that a node's return has made possible, or has caused, is the greater news.
    if settles {
        all.extend(election(change, leader, is_leader_named));
    }

    // The former leaders share a sentence, so that all of them are named.
    let servers = world.cluster().running(None).iter();
    let (former, others): (Vec<_>, Vec<_>) = servers
        .filter(|node| {
            has_returned(change, *node, leader) || (settles && is_deposed(change, *node, leader))
        })
        .partition(|node| has_returned(change, *node, leader) && has_led(change, *node));
    all.extend(match former[..] {
        [] => None,
        [only] => Some(returning(change, only, leader, Weight::Essential)),
        _ => {
            let nodes = world.cluster().translated_list(former);
            let says = tr!(
                "{nodes}, which led before, now follow {leader}.",
                nodes,
                leader = change.name(leader)
            );
            Some(Finding::new(says, Weight::Essential).at(world.steps()))
        }
    });
    all.extend(others.into_iter().map(|node| returning(change, node, leader, Weight::Background)));
    all
}

fn new_members(change: &Change) -> Option<Finding> {
    let (old, new) = (change.before.voters(), change.after.voters());
    // The outcome of a larger change names all voters.
    if (new - old).len() + (old - new).len() > 1 {
        return None;
    }
    let (node, is_added) = match (new - old).iter().next() {
        Some(node) => (change.name(node), true),
        None => (change.name((old - new).iter().next()?), false),
    };
    let says = match is_added {
        true => tr!("{node} catches up, and becomes a voter.", node),
        false => tr!("{node} is no longer a voter.", node),
    };

    let needed = change.after.membership().needed(Commit, new);
    let reason = tr!(
        "A decision now takes {needed} of {all} nodes.",
        needed = in_words(needed),
        all = in_words(new.len())
    );
    Some(
        Finding::new(says, Weight::Essential)
            .because(reason)
            .at(change.when(|world| world.voters() == new)),
    )
}

fn election(change: &Change, leader: NodeId, is_named: bool) -> Option<Finding> {
    let (step, _) = change.records().rfind(|(_, record)| record.elected)?;
    let (name, role) = (change.name(leader), leader_role(change.after));
    let former = change.before.leader();

    // A leader may also repeat Phase 1 for each command, although no node has timed out.
    let has_timed_out =
        change.records().any(|(_, record)| record.kind == EventKind::Timer && record.changed);
    let says = match former {
        Some(former) if former == leader && !has_timed_out => return None,
        Some(former) if former == leader => tr!("{leader} is elected again.", leader = name),
        Some(_) => tr!("{leader} is the new {role}.", leader = name, role),
        None => tr!("{leader} is elected as the {role}.", leader = name, role),
    };
    let reason = former.map(|former| why_deposed(change, former, leader)).unwrap_or_default();
    match is_named {
        true if reason.is_empty() => None,
        true => Some(Finding::new(reason, Weight::Background).at(step)),
        false => Some(Finding::new(says, Weight::Background).because(reason).at(step)),
    }
}

/// What has happened to the former leader. Its crash needs no words.
fn why_deposed(change: &Change, former: NodeId, successor: NodeId) -> String {
    let (before, world) = (&change.before, change.after);
    let (leader, quorum) = (change.name(former), change.quorum());
    let Some(status) = world.status(former) else { return String::new() };

    if world.host(former).paused {
        return tr!("{leader} is paused, and does not know that it has been replaced.", leader);
    }
    if !world.reaches_quorum(former, Commit) {
        return match status.leads {
            true => tr!(
                "{leader} still believes that it leads, but cannot reach {quorum}.",
                leader,
                quorum
            ),
            false => tr!("{leader} cannot reach {quorum}, and has stepped down.", leader, quorum),
        };
    }

    let epoch = |node| before.status(node).map(|status| status.epoch);
    let has_run_ahead = |node: &NodeId| {
        epoch(*node) > epoch(former)
            && !is_in_touch(before, *node, former)
            && is_in_touch(world, *node, former)
    };
    let timed_out = change.touched(EventKind::Timer).iter().find(|node| *node != former);
    if timed_out.is_some() && status.leads && former != successor {
        tr!("{leader} has not heard of the election, and still believes that it leads.", leader)
    } else if let Some(node) = timed_out {
        tr!(
            "{node}'s timeout started an election, which deposed {leader}.",
            node = change.name(node),
            leader
        )
    } else if let Some(node) = before.voters().iter().find(has_run_ahead) {
        tr!(
            "{node} kept starting elections while it was cut off, so its return deposed {leader}.",
            node = change.name(node),
            leader
        )
    } else if let Some(node) = out_of_earshot(world, former) {
        tr!(
            "{node} could not hear from {leader}, so it timed out and started an election.",
            node = change.name(node),
            leader
        )
    } else {
        String::new()
    }
}

/// The nodes that the reader has timed out, and that have not become the leader.
pub(super) fn defeats(change: &Change) -> Vec<Finding> {
    // If the timers run by themselves, a cluster without a leader has a greater problem than one defeat.
    let (world, leader) = (change.after, working_leader(change.after));
    if leader.is_none() && !(world.timers_manual() && has_leaders(world)) {
        return Vec::new();
    }
    change
        .touched(EventKind::Timer)
        .iter()
        .filter_map(|node| defeat(change, node, leader))
        .collect()
}

fn defeat(change: &Change, node: NodeId, leader: Option<NodeId>) -> Option<Finding> {
    // A leader's timer is its heartbeat.
    let has_led = change.before.status(node).is_some_and(|status| status.leads);
    let is_follower = !has_led && change.after.voters().contains(node);
    let has_won = change.records().any(|(_, record)| record.elected && record.leader == node.0);
    if Some(node) == leader || !is_follower || has_won {
        return None;
    }

    let (history, name) = (change.session.history(), change.name(node));
    let rows =
        answer::lost_election(history, node).and_then(|why| why.roll_call).map(|call| call.rows);
    let is_new_rejection =
        |row: &roll_call::Row| row.fate == Fate::Rejected && row.step > Some(change.span.from);
    let rejection = rows.into_iter().flatten().find(is_new_rejection);
    let rejection = rejection.and_then(|row| {
        Some((NodeId(row.node as u8), roll_call::reason(history, row.fate, row.step)?.1))
    });

    // A real election in a later term would have deposed the leader.
    let epoch = |node| change.before.status(node).map(|status| status.epoch);
    let ignored_for = leader.filter(|leader| {
        epoch(node) == epoch(*leader) && !change.records().any(|(_, record)| record.elected)
    });
    let reason = match rejection {
        _ if !change.after.reaches_quorum(node, Commit) => {
            tr!("It cannot reach {quorum}.", quorum = change.quorum())
        }
        _ if let Some(leader) = ignored_for => {
            tr!(
                "The other nodes still hear from {leader}, so they deny {node} their votes.",
                leader = change.name(leader),
                node = name
            )
        }
        Some((voter, reason)) => {
            tr!("{voter} denies its vote: {reason}", voter = change.name(voter), reason)
        }
        None => String::new(),
    };

    let finding =
        Finding::new(tr!("{node} times out, but is not elected.", node = name), Weight::Essential);
    Some(finding.because(reason).at(change.span.from + 1).waiting(WaitSubject::Node(node.index())))
}

fn is_in_touch(world: &World, node: NodeId, leader: NodeId) -> bool {
    node.index() < world.cluster().size()
        && world.host(node).is_awake()
        && (node == leader || world.links().is_whole(node, leader))
}

/// True if a node follows the leader now, but was down, out of touch or a stale leader.
fn has_returned(change: &Change, node: NodeId, leader: NodeId) -> bool {
    let (before, world) = (&change.before, change.after);
    let is_new = node.index() >= before.cluster().size();
    let follows =
        is_in_touch(world, node, leader) && world.status(node).is_some_and(|status| !status.leads);
    // Under an oracle, a node joins a leader only in an election.
    let awaits_oracle = world.protocol().has_oracle(world.settings())
        && !change.records().any(|(_, record)| record.elected);
    if is_new || !follows || awaits_oracle || !world.voters().contains(node) {
        return false;
    }

    let was_stale =
        before.status(node).is_some_and(|status| status.leads) && before.leader() != Some(node);
    let was_in_touch = match working_leader(before) {
        Some(former) => is_in_touch(before, node, former),
        // Of two nodes that could not hear each other, the one that reached fewer others is the one that returns.
        None => {
            let reach = |node| before.reachable_voters(node).len();
            before.host(node).is_awake()
                && (before.links().is_whole(node, leader) || reach(node) > reach(leader))
        }
    };
    was_stale || !was_in_touch || change.touched(EventKind::Restart).contains(node)
}

/// True if a node led when the reader acted, and follows another leader now. After a timeout, the election says so.
fn is_deposed(change: &Change, node: NodeId, leader: NodeId) -> bool {
    let world = change.after;
    change.before.leader() == Some(node)
        && change.touched(EventKind::Timer).is_empty()
        && is_in_touch(world, node, leader)
        && world.reaches_quorum(node, Commit)
        && world.voters().contains(node)
        && world.status(node).is_some_and(|status| !status.leads)
}

fn has_led(change: &Change, node: NodeId) -> bool {
    let mut records =
        change.session.records().into_iter().flatten().take(change.after.steps() as usize);
    records.any(|record| record.leader == node.0)
}

fn returning(change: &Change, node: NodeId, leader: NodeId, weight: Weight) -> Finding {
    let (before, world) = (&change.before, change.after);
    let (name, leader_name) = (change.name(node), change.name(leader));
    let overwrite = world.consequences().recent().iter().find_map(|noticed| match &*noticed.what {
        Consequence::Overwritten(lost) if lost.node == node && noticed.step > change.span.from => {
            Some(noticed.step)
        }
        _ => None,
    });

    let has_crashed = change.touched(EventKind::Restart).contains(node);
    let steps_down = before.status(node).is_some_and(|status| status.leads) && !has_crashed;
    let view = before.node_view(node).or_else(|| before.disk_view(node));
    let length = view.and_then(|view| Some(view.log.last()?.index));
    let committed = world.last_committed(node);
    let catches_up = committed > length.or(Some(0));

    let says = match (steps_down, overwrite.is_some(), catches_up) {
        (true, true, _) => {
            tr!("{node} steps down, and its unconfirmed entry is overwritten.", node = name)
        }
        (true, false, true) => tr!("{node} steps down, and catches up.", node = name),
        (true, false, false) => {
            tr!("{node} steps down, and follows {leader}.", node = name, leader = leader_name)
        }
        (false, true, _) => tr!(
            "{node} follows {leader}, and its unconfirmed entry is overwritten.",
            node = name,
            leader = leader_name
        ),
        (false, false, true) => {
            tr!("{node} follows {leader}, and catches up.", node = name, leader = leader_name)
        }
        (false, false, false) => {
            tr!("{node} is back, and follows {leader}.", node = name, leader = leader_name)
        }
    };
    let reason = if steps_down {
        tr!("It has learned that {leader} won a later election.", leader = leader_name)
    } else if catches_up && overwrite.is_none() {
        tr!("{leader} has sent it the entries that it missed.", leader = leader_name)
    } else {
        String::new()
    };

    let step = overwrite.unwrap_or_else(|| match steps_down {
        true => change.when(|world| world.status(node).is_some_and(|status| !status.leads)),
        false => change.when(|world| {
            is_in_touch(world, node, leader) && world.last_committed(node) >= committed
        }),
    });
    Finding::new(says, weight).because(reason).at(step)
}

/// What becomes of a running voter that the reader has just cut off from the leader.
pub(super) fn left_behind(change: &Change, leader: NodeId) -> String {
    let (before, world) = (&change.before, change.after);
    let is_cut_off = |node: &NodeId| {
        world.host(*node).is_awake()
            && is_in_touch(before, *node, leader)
            && !is_in_touch(world, *node, leader)
    };
    let Some(node) = world.voters().iter().find(is_cut_off) else { return String::new() };

    let length = |node| world.node_view(node).and_then(|view| Some(view.log.last()?.index));
    let (name, leader_name) = (change.name(node), change.name(leader));
    if length(node) < length(leader) {
        tr!(
            "{node} cannot hear from {leader}, and falls behind.",
            node = name,
            leader = leader_name
        )
    } else if out_of_earshot(world, leader) == Some(node) {
        tr!(
            "{node} cannot hear from {leader}, but gets no votes, because the rest still follow {leader}.",
            node = name,
            leader = leader_name
        )
    } else {
        String::new()
    }
}
