//! The sentences for the claims about the cluster, its nodes and its writes.

use super::super::change::Change;
use super::super::claim::{
    Baseline, Claim, OfCluster, OfNode, OfSpeed, OfValue, Repair, Write, WriteFate,
};
use super::super::{Finding, Wording};
use super::{list, names, services};
use crate::explain::stall::answer::leader_role;
use crate::explain::stall::wait::has_leaders;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::{Reply, in_sentence};
use quorarium_engine::protocol::headline::{capitalised, in_words};
use quorarium_engine::protocol::invariant::{in_plain_words, title};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

pub(in crate::explain::what_if) fn claim(change: &Change, finding: &Finding) -> String {
    match &finding.claim {
        Claim::Cluster(claim) => of_cluster(change, claim),
        Claim::Node(node, claim) => of_node(change, *node, claim),
        Claim::Writes(writes, fate) => of_writes(change, writes, *fate),
        Claim::Value(claim) => of_value(change, claim),
        Claim::Call { client, reply, is_committed } => {
            of_call(change, *client, reply.as_ref(), *is_committed)
        }
        Claim::StaleRead(client) => tr!("{client} reads a stale value.", client),
        Claim::Declared(outcome) => of_outcome(change, outcome, finding.is_news()),
        Claim::Service(claim) => services::claim(change, claim),
        Claim::Speed(claim) => of_speed(*claim),
    }
}

fn of_cluster(change: &Change, claim: &OfCluster) -> String {
    let (world, quorum) = (change.after, change.quorum());
    match *claim {
        OfCluster::Violated(invariant) => match in_plain_words(invariant) {
            Some(says) => lookup(says).into(),
            None => tr!("{invariant} is violated.", invariant = title(invariant)),
        },
        OfCluster::NoQuorum { down } => no_quorum(change, down),
        OfCluster::AllDown => tr!("No node is running, so no client gets a reply.").into(),
        OfCluster::NoLeader if world.leader().is_some() => {
            tr!("No {role} can reach {quorum}.", role = leader_role(world), quorum)
        }
        OfCluster::NoLeader => tr!("There is no running {role}.", role = leader_role(world)),
        OfCluster::Refused(cited) => change.sentence(cited, "").unwrap_or_default().what,
        OfCluster::Churn => {
            tr!("The cluster does not settle: one election follows another.").into()
        }
        OfCluster::QuorumBack => tr!("The cluster has {quorum} again, so it can go on.", quorum),
        OfCluster::StillQuorum { center, reached, all }
            if reached.len() == all && has_leaders(world) =>
        {
            tr!("{leader} still leads, and reaches every node.", leader = change.name(center))
        }
        OfCluster::StillQuorum { reached, all, .. } => {
            let (count, all) = (capitalised(&in_words(reached.len())), in_words(all));
            if !has_leaders(world) {
                tr!("{count} of {all} acceptors are still {quorum}.", count, all, quorum)
            } else if world.cluster().has_programs() {
                // In Kubernetes, a node is a machine that runs pods.
                tr!("{count} of {all} servers are still {quorum}.", count, all, quorum)
            } else {
                tr!("{count} of {all} nodes are still {quorum}.", count, all, quorum)
            }
        }
        OfCluster::Members { voters, is_rolled_back } => {
            match (is_rolled_back, voters.len(), list(change, voters)) {
                (false, 1, voters) => {
                    tr!("The membership change is complete: only {voters} votes.", voters)
                }
                (false, _, voters) => {
                    tr!("The membership change is complete: the voters are {voters}.", voters)
                }
                (true, 1, voters) => {
                    tr!("The membership change is rolled back: only {voters} votes.", voters)
                }
                (true, _, voters) => {
                    tr!("The membership change is rolled back: the voters are {voters}.", voters)
                }
            }
        }
        OfCluster::MembersPending(node) if change.unreachable(node).is_some() => {
            tr!("The membership change cannot finish.").into()
        }
        OfCluster::MembersPending(_) => tr!("The membership change is not committed yet.").into(),
        OfCluster::QuorumSize { needed, all } => tr!(
            "A decision now takes {needed} of {all} nodes.",
            needed = in_words(needed),
            all = in_words(all)
        ),
        OfCluster::Headline => change.session.headline().1,
    }
}

fn no_quorum(change: &Change, down: Option<usize>) -> String {
    let (world, quorum) = (change.after, change.quorum());
    let is_service = world.cluster().has_programs();
    let all =
        if has_leaders(world) { world.membership().voters } else { world.cluster().voters() }.len();

    let why =
        match (has_leaders(world), down.map(|down| (down == all, in_words(down), in_words(all)))) {
            (true, None) => tr!("no node can reach {quorum}", quorum),
            (false, None) => tr!("no proposer can reach {quorum}", quorum),
            (true, Some((true, ..))) => tr!("every node is down").into(),
            (false, Some((true, ..))) => tr!("every acceptor is down").into(),
            (true, Some((_, down, all))) if is_service => {
                tr!("{down} of {all} servers are down", down, all)
            }
            (true, Some((_, down, all))) => tr!("{down} of {all} nodes are down", down, all),
            (false, Some((_, down, all))) => tr!("{down} of {all} acceptors are down", down, all),
        };
    if is_service {
        return tr!(
            "{service} can decide nothing new: {why}.",
            service = lookup(world.protocol().profile().title),
            why
        );
    }
    tr!("Nothing new can be decided: {why}.", why)
}

fn of_node(change: &Change, id: NodeId, claim: &OfNode) -> String {
    let (node, role) = (change.name(id), leader_role(change.after));
    match *claim {
        OfNode::Elected { former: Some(former) } if former == id => {
            tr!("{leader} is elected again.", leader = node)
        }
        OfNode::Elected { former: Some(_) } => {
            tr!("{leader} is the new {role}.", leader = node, role)
        }
        OfNode::Elected { former: None } => {
            tr!("{leader} is elected as the {role}.", leader = node, role)
        }
        OfNode::StaleLeader => tr!(
            "{leader} has not heard of the election, and still believes that it leads.",
            leader = node
        ),
        OfNode::SteppedDown => tr!(
            "{leader} cannot reach {quorum}, and has stepped down.",
            leader = node,
            quorum = change.quorum()
        ),
        OfNode::Defeated if has_leaders(change.after) => {
            tr!("{node} times out, but is not elected.", node)
        }
        OfNode::Defeated => tr!(
            "{proposer} cannot reach {quorum}, so its proposal cannot finish.",
            proposer = node,
            quorum = change.quorum()
        ),
        OfNode::Returned { leader, others, .. } if !others.is_empty() => {
            tr!(
                "{nodes}, which led before, now follow {leader}.",
                nodes = list(change, others | id.into()),
                leader = change.name(leader)
            )
        }
        OfNode::Returned { leader, steps_down, log, .. } => {
            of_return(node, change.name(leader), steps_down, log)
        }
        OfNode::LeftBehind { leader, has_timed_out: true } => {
            tr!(
                "{node} cannot hear from {leader}, so it times out, but it gets too few votes.",
                node,
                leader = change.name(leader)
            )
        }
        OfNode::LeftBehind { leader, .. } => tr!(
            "{node} cannot hear from {leader}, and falls behind.",
            node,
            leader = change.name(leader)
        ),
        OfNode::Recovered { leader, has_reconnected: true } => tr!(
            "The lost message breaks {node}'s connection, so {node} reconnects and synchronizes with {leader}.",
            node,
            leader = change.name(leader)
        ),
        OfNode::Recovered { leader, .. } => tr!(
            "The lost message does no harm, because {leader} keeps contacting {node} until it is up to date.",
            leader = change.name(leader),
            node
        ),
        OfNode::Restarted => tr!("{node} is running again.", node),
        OfNode::Remembers(ref value) => tr!(
            "{node} still has {value}, which it had stored on its disk.",
            node,
            value = in_sentence(value)
        ),
        OfNode::Learns { commits, all } => match (commits, all.len(), list(change, all)) {
            (true, 1, _) => tr!("{node} learns the decision, and commits.", node),
            (false, 1, _) => tr!("{node} aborts, and releases its lock.", node),
            (true, _, nodes) => {
                tr!("{nodes} learn the decision, commit, and release their locks.", nodes)
            }
            (false, _, nodes) => tr!("{nodes} abort, and release their locks.", nodes),
        },
        OfNode::Exits(all) => services::of_exit(change, all),
    }
}

fn of_return(node: &str, leader: &str, steps_down: bool, log: Repair) -> String {
    let removed = |is_truncation| if is_truncation { tr!("truncated") } else { tr!("overwritten") };

    match (steps_down, log) {
        (true, Repair::Overwritten { is_truncation }) => tr!(
            "{node} steps down, and its unconfirmed entry is {removed}.",
            node,
            removed = removed(is_truncation)
        ),
        (true, _) => tr!("{node} steps down, and follows {leader}.", node, leader),
        (false, Repair::Overwritten { is_truncation }) => tr!(
            "{node} follows {leader}, and its unconfirmed entry is {removed}.",
            node,
            leader,
            removed = removed(is_truncation)
        ),
        (false, Repair::CaughtUp) => {
            tr!("{node} follows {leader}, and catches up.", node, leader)
        }
        (false, Repair::None) => {
            tr!("{node} is back, and follows {leader}.", node, leader)
        }
    }
}

fn of_writes(change: &Change, all: &[Write], fate: WriteFate) -> String {
    // A command keeps its spelling, but the words for a person's write may begin with an article.
    let mut named = names(change, all);
    if named[0] != in_sentence(&all[0].label) {
        named[0] = capitalised(&named[0]);
    }
    let (write, decided) = (&and_list(named), change.decided());
    let is_everyday = change.wording == Wording::Everyday;
    let client = all[0].call.map(|call| call.client.to_string()).unwrap_or_default();

    match (fate, all.len()) {
        (WriteFate::Probe { is_committed }, _) => {
            let command = in_sentence(&all[0].label);
            if is_committed {
                return tr!(
                    "To test the cluster, {client} sends {command}, which is {decided}.",
                    client,
                    command,
                    decided
                );
            }
            tr!(
                "To test the cluster, {client} sends {command}, which is not {decided}.",
                client,
                command,
                decided
            )
        }
        (WriteFate::Committed { is_confirmed: true }, 1) => {
            tr!("{write} is {decided}.", write, decided)
        }
        (WriteFate::Committed { .. }, 1) if is_everyday => {
            tr!("{write} takes effect, but {client} gets no confirmation.", write, client)
        }
        (WriteFate::Committed { .. }, 1) => {
            tr!("{write} is {decided}, but {client} gets no confirmation.", write, decided, client)
        }
        (WriteFate::Committed { .. }, _) if is_everyday => {
            tr!("{writes} take effect.", writes = write)
        }
        (WriteFate::Committed { .. }, _) => tr!("{writes} are {decided}.", writes = write, decided),
        (WriteFate::Stands, _) if is_everyday => tr!("{write} still stands.", write),
        (WriteFate::Stands, _) => tr!("{write} stays {decided}.", write, decided),
        (WriteFate::Overwritten { node, was_confirmed: true }, _) => {
            tr!(
                "{write} was {decided}, but is overwritten on {node}.",
                write,
                decided,
                node = change.name(node)
            )
        }
        (WriteFate::Overwritten { node, .. }, _) => {
            tr!("{write} is overwritten on {node}.", write, node = change.name(node))
        }
        (WriteFate::Stored(holders), 1) => tr!(
            "{write} is stored on {nodes}, but is not {decided}.",
            write,
            nodes = list(change, holders),
            decided
        ),
        (WriteFate::Lost, 1) => tr!("{write} is lost.", write),
        (WriteFate::Lost, _) => tr!("{writes} are lost.", writes = write),
        (WriteFate::Rejected, 1) => tr!("{write} is rejected.", write),
        (WriteFate::Missing, 1) => tr!("{write} gets no reply.", write),
        (WriteFate::Stored(_) | WriteFate::Rejected | WriteFate::Missing, _) => {
            tr!("{writes} are not {decided}.", writes = write, decided)
        }
    }
}

fn of_value(change: &Change, claim: &OfValue) -> String {
    let was_chosen = |value: &String| {
        change.before.global("chosen").is_some_and(|chosen| chosen.to_string() == *value)
    };
    match claim {
        OfValue::Chosen { value, .. } if was_chosen(value) => {
            tr!("{value} stays chosen.", value = in_sentence(value))
        }
        OfValue::Chosen { value, is_known: true } => {
            tr!("{value} is chosen.", value = in_sentence(value))
        }
        OfValue::Chosen { value, .. } => {
            tr!("{value} is chosen, but no node knows it.", value = in_sentence(value))
        }
        OfValue::NothingChosen { holders } if holders.is_empty() => {
            tr!("No value is chosen.").into()
        }
        OfValue::NothingChosen { holders } => tr!(
            "No value is chosen, but a later proposer may adopt one from {nodes}.",
            nodes = list(change, *holders)
        ),
        OfValue::Probe { proposer, value } => tr!(
            "To test the cluster, {proposer} proposes {value}.",
            proposer = change.name(*proposer),
            value = in_sentence(value)
        ),
        OfValue::Copies { label, holders }
            if holders.len() == change.after.cluster().size() && holders.len() > 1 =>
        {
            tr!("Every node has {write}.", write = in_sentence(label))
        }
        OfValue::Copies { label, holders } => tr!(
            "{write} is only on {nodes}.",
            write = in_sentence(label),
            nodes = list(change, *holders)
        ),
        OfValue::Diverged([(one, first), (other, second)]) => tr!(
            "{one} keeps {first}, but {other} keeps {second}.",
            one = change.name(*one),
            first = in_sentence(first),
            other = change.name(*other),
            second = in_sentence(second)
        ),
    }
}

fn of_call(
    change: &Change,
    client: ClientId,
    reply: Option<&Reply>,
    is_committed: Option<bool>,
) -> String {
    match reply {
        Some(Reply::Done) => tr!("{client}'s write succeeds.", client),
        Some(Reply::Value(Some(value))) => tr!("{client} reads {value}.", client, value),
        Some(Reply::Value(None)) => tr!("{client} reads no value.", client),
        Some(Reply::Service(reply)) => services::of_reply(client, reply, is_committed),
        Some(Reply::NotLeader(_)) | None => {
            let command = change
                .after
                .clients()
                .get(client)
                .map(|state| in_sentence(&state.operation.brief()));
            tr!(
                "{client} gets no result for {command}.",
                client,
                command = command.unwrap_or_default()
            )
        }
    }
}

fn of_outcome(change: &Change, outcome: &Outcome, is_news: bool) -> String {
    match *outcome {
        Outcome::Transaction { commits: true } if is_news => tr!("The transaction commits.").into(),
        Outcome::Transaction { commits: true } => tr!("The transaction stays committed.").into(),
        Outcome::Transaction { .. } if is_news => tr!("The transaction aborts.").into(),
        Outcome::Transaction { .. } => tr!("The transaction stays aborted.").into(),
        Outcome::Blocked(nodes) if nodes.len() == 1 => {
            tr!("{node} is blocked, and keeps its lock.", node = list(change, nodes))
        }
        Outcome::Blocked(nodes) => {
            tr!("{nodes} are blocked, and keep their locks.", nodes = list(change, nodes))
        }
        Outcome::Uninformed(nodes) => {
            tr!("The decision has not reached {nodes}.", nodes = list(change, nodes))
        }
        _ => services::of_outcome(change, outcome, is_news),
    }
}

fn of_speed(claim: OfSpeed) -> String {
    match claim {
        OfSpeed::Throughput { writes: 0, .. } => tr!("The throughput is 0.").into(),
        OfSpeed::Throughput { writes, without: Baseline::Other(old) } => {
            tr!(
                "Now {new} writes per second instead of {old}.",
                new = grouped(writes),
                old = grouped(old)
            )
        }
        OfSpeed::Throughput { writes, .. } => {
            tr!("The throughput is {new} writes per second.", new = grouped(writes))
        }
        OfSpeed::Latency { time, without } => match (time.in_millis(), without) {
            (new, Baseline::Other(old)) => {
                tr!("A write now takes {new} instead of {old}.", new, old = Micros(old).in_millis())
            }
            (new, Baseline::Same) => tr!("A write takes {new}, as it would have anyway.", new),
            (new, Baseline::None) => tr!("A write takes {new}.", new),
        },
        OfSpeed::Outage(time) => tr!("Nothing was committed for {time}.", time = time.in_prose()),
    }
}
