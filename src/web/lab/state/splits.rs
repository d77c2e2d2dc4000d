//! The partitions that the Partition menu offers.

use quorarium_core::scene::partition::is_quorum;
use quorarium_core::scene::{NodeScene, Scene};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocols::quorum::majority;
use quorarium_engine::translation::{lookup, tr};

/// The ready-made partitions, each with its label and the nodes that it separates from the other members.
pub(crate) fn offered(scene: &Scene) -> Vec<(String, NodeSet)> {
    let members = scene.nodes_where(|node| node.program.is_none());
    let voters = scene.voters_known_to(members);
    let all_voters = voters.iter().fold(NodeSet::EMPTY, |all, group| all | *group);
    // Without a leader, the partitions are about the latest proposer, or else the first running member.
    let proposer = scene.ballots.first().map(|ballot| &ballot.proposer);
    let subject = scene
        .leader()
        .or_else(|| scene.nodes.iter().position(|node| Some(&node.name) == proposer))
        .or_else(|| scene.nodes.iter().position(|node| node.up && node.program.is_none()))
        .unwrap_or_default();
    let alone = NodeSet::from(NodeId(subject as u8));
    // Crashed nodes join the minority first, so that the other side can make progress. The remaining nodes come from the
    // nearer end of the cluster, so that few rows move in the picture.
    let mut others: Vec<NodeId> = (all_voters - alone).iter().collect();
    if 2 * subject >= members.len() && scene.proposers().is_empty() {
        others.reverse();
    }
    sort_by_number(&mut others, |node| u64::from(scene.nodes[node.index()].up));
    let mut minority = alone;
    for node in &others {
        if is_quorum(members - minority - NodeSet::from(*node), &voters, majority) {
            minority.insert(*node);
        }
    }
    let name = &scene.nodes[subject].name;
    let (isolate, outnumber) = match scene.leader() {
        Some(_) => (lookup(scene.words.isolate).into(), lookup(scene.words.outnumber).into()),
        None => (tr!("Isolate {name}", name), tr!("{name} in the minority", name)),
    };
    if scene.has_transaction() && !scene.has_leaders() {
        // Without quorums, a minority means nothing.
        let alone = |(node, it): (u8, &NodeScene)| {
            (tr!("Isolate {name}", name = it.name), NodeId(node).into())
        };
        return (0..).zip(&scene.nodes).map(alone).collect();
    }
    let mut all = vec![(isolate, alone), (outnumber, minority)];
    let next = others.iter().find(|node| !minority.contains(**node));
    let half = next.map(|node| minority | NodeSet::from(*node));
    let is_half = |half: &NodeSet| 2 * (*half & all_voters).len() == all_voters.len();
    all.extend(half.filter(is_half).map(|half| (tr!("Split in half").to_string(), half)));
    all
}

/// The two groups of the `partition` statement that separates these nodes from the other members, such as `A B | C D E`.
/// Returns `None` if the statement would cut no working link.
pub(crate) fn groups(scene: &Scene, nodes: NodeSet) -> Option<String> {
    let rest = scene.nodes_where(|node| node.program.is_none()) - nodes;
    let works = |a: NodeId, b: NodeId| !scene.cuts.contains(&(a.index(), b.index()));
    let cuts_more = nodes.iter().any(|a| rest.iter().any(|b| works(a, b) || works(b, a)));
    cuts_more.then(|| format!("{} | {}", scene.spelled(nodes), scene.spelled(rest)))
}
