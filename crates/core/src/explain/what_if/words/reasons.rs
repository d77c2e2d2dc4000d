//! The sentences for the reasons.

use super::super::change::Change;
use super::super::claim::{Because, Claim, OfCluster, OfElection, OfEntry, OfValue, WriteFate};
use super::{list, names, services};
use crate::explain::stall::wait::has_leaders;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::protocol::outcome::{Decision, Outcome};
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::trace::Sentence;
use quorarium_engine::sim::world::Breach;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::{and_list, first_sentence, or_list, sentences};

pub(in crate::explain::what_if) fn reason(
    change: &Change,
    reason: &Because,
    claim: &Claim,
) -> String {
    match *reason {
        // A node that turns a request away also says where to send it, or what it has counted.
        Because::Rule(cited)
            if matches!(
                claim,
                Claim::Writes(_, WriteFate::Rejected) | Claim::Cluster(OfCluster::Refused(_))
            ) =>
        {
            String::from_iter(
                sentences(&change.sentence(cited, "").unwrap_or_default().why).take(2),
            )
            .trim()
            .into()
        }
        Because::Rule(cited) => {
            first_sentence(&change.sentence(cited, "").unwrap_or_default().why).trim().into()
        }
        Because::Step(cited) => {
            // A rule that only gives a reason follows the one that says what the step does.
            let Sentence { what, why, .. } = change.sentence(cited, "").unwrap_or_default();
            let what = if what.is_empty() {
                change.line(cited.step).map(|line| line.brief().0.to_string()).unwrap_or_default()
            } else {
                what
            };
            format!("{} {}", first_sentence(&what).trim(), first_sentence(&why).trim())
        }
        Because::Breach(step) => {
            let is_meant = |breach: &&Breach| {
                breach.step == step && *claim == OfCluster::Violated(breach.invariant).into()
            };
            change
                .after
                .breaches()
                .iter()
                .find(is_meant)
                .map(|breach| breach.because.to_string())
                .unwrap_or_default()
        }
        Because::Forgotten { leader, electors, ref label, .. } => {
            elected_without(change, leader, electors, &in_sentence(label))
        }
        Because::Stall { ref says, .. } => says.join(" "),
        Because::Obstacle { ref says, .. } | Because::Assumption { ref says, .. } => says.clone(),
        Because::LargeQuorum { needed, all, is_election: true } => {
            tr!("An election needs {needed} of {all} nodes.", needed, all)
        }
        Because::LargeQuorum { needed, all, .. } => {
            tr!("A decision needs {needed} of {all} nodes.", needed, all)
        }
        Because::Unreachable { node, missing } => unreachable(change, node, missing),
        Because::ServerDown { client, node } => {
            tr!("{client} sent it to {node}, which is down.", client, node = change.name(node))
        }
        Because::Election(reason) => of_election(change, reason),
        Because::Entry(ref reason) => of_entry(change, reason, claim),
        Because::Clients(reason) => services::reason(change, reason),
    }
}

/// In a joint configuration, a node can reach most of the voters and still lack a majority of one group.
fn unreachable(change: &Change, id: NodeId, missing: NodeSet) -> String {
    let (node, nodes, members) =
        (change.name(id), list(change, missing), change.after.membership_at(id));
    if !members.is_joint() {
        return tr!(
            "{node} cannot reach {nodes}, so it lacks {quorum}.",
            node,
            nodes,
            quorum = change.quorum()
        );
    }

    let group = members.weakest_group(QuorumKind::Commit, members.all_voters() - missing);
    let (have, all) = ((group - missing).len(), group.len());
    if group == members.old_voters {
        return tr!(
            "{node} cannot reach {nodes}, so it has only {have} of {all} old members.",
            node,
            nodes,
            have,
            all
        );
    }
    tr!(
        "{node} cannot reach {nodes}, so it has only {have} of {all} new members.",
        node,
        nodes,
        have,
        all
    )
}

fn of_election(change: &Change, reason: OfElection) -> String {
    let name = |node: NodeId| change.name(node);
    match reason {
        OfElection::Votes { leader, electors, silent: Some(former) } => tr!(
            "{leader} no longer heard from {former}, and was elected by {quorum}: {voters}.",
            leader = name(leader),
            former = name(former),
            quorum = change.quorum(),
            voters = list(change, electors)
        ),
        OfElection::Votes { leader, electors, .. } => {
            tr!(
                "{leader} was elected by {quorum}: {voters}.",
                leader = name(leader),
                quorum = change.quorum(),
                voters = list(change, electors)
            )
        }
        OfElection::Timeout { node, deposed } => tr!(
            "{node}'s timeout started an election, which deposed {leader}.",
            node = name(node),
            leader = name(deposed)
        ),
        OfElection::RanAhead { node, deposed } => tr!(
            "{node} kept starting elections while it was cut off, so its return deposed {leader}.",
            node = name(node),
            leader = name(deposed)
        ),
        OfElection::Deaf { node, leader } => {
            tr!(
                "{node} could not hear from {leader}, so it timed out and started an election.",
                node = name(node),
                leader = name(leader)
            )
        }
        OfElection::Removed(node) => tr!(
            "{node} was removed, and gets no heartbeats, so it times out and deposes each leader.",
            node = name(node)
        ),
        OfElection::HeldBack { node, leader } => tr!(
            "With PreVote, {node} did not raise its term while it was cut off, so {leader} stays the leader.",
            node = name(node),
            leader = name(leader)
        ),
        OfElection::LaterLeader(leader) => {
            tr!("It has learned that {leader} won a later election.", leader = name(leader))
        }
        OfElection::Retried { proposer, slow } if slow.is_empty() => {
            tr!(
                "{proposer} timed out, and succeeded with a higher proposal number.",
                proposer = name(proposer)
            )
        }
        OfElection::Retried { proposer, slow } => tr!(
            "The messages to {nodes} were slow, so {proposer} timed out, and succeeded with a higher proposal number.",
            nodes = list(change, slow),
            proposer = name(proposer)
        ),
        OfElection::ManualTimers => tr!("No election starts until you start one.").into(),
    }
}

fn elected_without(change: &Change, leader: NodeId, electors: NodeSet, writes: &str) -> String {
    let (leader, voters) = (change.name(leader), list(change, electors));
    let rules = change.after.protocol().profile().rules;
    if rules.iter().any(|rule| rule.decides == Some(Decision::Adoption)) {
        return tr!(
            "In Phase 1, {leader} counted the promises of {voters}, and none reported {writes}.",
            leader,
            voters,
            writes
        );
    }
    tr!("{leader} was elected by {voters}, and none of them had {writes}.", leader, voters, writes)
}

fn fastest_quorum(
    change: &Change,
    leader: NodeId,
    nodes: NodeSet,
    slowest: Option<NodeId>,
) -> String {
    let (leader, quorum, nodes) = (change.name(leader), change.quorum(), list(change, nodes));
    match slowest.map(|node| change.name(node)) {
        Some(node) => tr!(
            "{leader} now has to wait for {node}, which is slower, to get {quorum}: {nodes}.",
            leader,
            node,
            quorum,
            nodes
        ),
        None => {
            tr!("{leader} waits only until {quorum} has a write: {nodes}.", leader, quorum, nodes)
        }
    }
}

/// What a reason calls the entries that a claim is about.
fn entries_of(change: &Change, claim: &Claim) -> Vec<String> {
    match claim {
        Claim::Writes(writes, WriteFate::Probe { .. }) => vec![in_sentence(&writes[0].label)],
        Claim::Writes(writes, _) => names(change, writes),
        Claim::Value(OfValue::Chosen { value, .. }) => vec![in_sentence(value)],
        Claim::Node(..) => vec![tr!("that entry").into()],
        Claim::Cluster(_) => vec![tr!("the new configuration").into()],
        Claim::Declared(Outcome::Transaction { .. }) => vec![tr!("the decision").into()],
        _ => vec![tr!("the write").into()],
    }
}

fn of_entry(change: &Change, reason: &OfEntry, claim: &Claim) -> String {
    let (name, quorum) = (|node: NodeId| change.name(node), change.quorum());
    let profile = change.after.protocol().profile();
    let named = entries_of(change, claim);
    let writes = &and_list(&named);

    match *reason {
        OfEntry::Quorum(nodes) if !has_leaders(change.after) => {
            tr!("It was accepted by {quorum}: {nodes}.", quorum, nodes = list(change, nodes))
        }
        OfEntry::Quorum(nodes) => tr!(
            "The leader has replicated {writes} to {quorum}: {nodes}.",
            writes,
            quorum,
            nodes = list(change, nodes)
        ),
        OfEntry::FastestQuorum { leader, nodes, slowest } => {
            fastest_quorum(change, leader, nodes, slowest)
        }
        OfEntry::Overload => tr!("Writes arrive faster than the cluster can commit them.").into(),
        OfEntry::LeaderHad { is_forced: true, .. } => {
            tr!("It was on {quorum}, so every new leader has to have it.", quorum)
        }
        OfEntry::LeaderHad { leader, .. } => tr!(
            "{leader} had stored {writes} before it was elected.",
            leader = name(leader),
            writes
        ),
        OfEntry::Reported { node, leader } => {
            tr!(
                "{leader} did not have {writes}, but {node} reported it in its promise.",
                leader = name(leader),
                writes,
                node = name(node)
            )
        }
        OfEntry::ElectedWithout { leader, holder: Some(node), is_outranked: false, .. } => {
            tr!(
                "{leader} was elected without {writes}, although {node} had it.",
                leader = name(leader),
                writes,
                node = name(node)
            )
        }
        OfEntry::ElectedWithout { leader, holder: Some(node), .. } => tr!(
            "{leader} was elected without {writes}, because an entry from a later {epoch} outranks {node}'s.",
            leader = name(leader),
            writes,
            epoch = lookup(profile.vocabulary.epoch),
            node = name(node)
        ),
        OfEntry::ElectedWithout { leader, electors, .. } => {
            elected_without(change, leader, electors, &or_list(&named))
        }
        OfEntry::Adopted { proposer, ref own, from } => tr!(
            "{proposer} wanted {own}, but {node}'s promise reported {value}, so it had to adopt that value.",
            proposer = name(proposer),
            own = in_sentence(own),
            node = name(from),
            value = writes
        ),
        OfEntry::Resent(leader) => {
            tr!("{leader} has sent it the entries that it missed.", leader = name(leader))
        }
        OfEntry::NotResent { ref label, nodes } => tr!(
            "{write} did not reach {nodes}, and no node sends it again.",
            write = in_sentence(label),
            nodes = list(change, nodes)
        ),
        OfEntry::LaterTimestamp(ref winner) => tr!(
            "A node keeps only the write with the later timestamp, which is {write}.",
            write = in_sentence(winner)
        ),
        OfEntry::Final => tr!("A decision is final, whatever fails afterward.").into(),
        OfEntry::VotedYes => {
            tr!("A participant that has voted yes may not decide alone, and no reply has brought the decision.").into()
        }
    }
}
