//! The sides of a network partition, and whether each side has a quorum.

use super::{CodeKind, NodeScene, Scene};
use crate::session::Session;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::inspect::{Glyph, NodeView};
use quorarium_engine::protocol::leadership::Leadership;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocols::quorum::majority;
use quorarium_engine::sim::action::Action;

use quorarium_engine::protocol::quorum_sizes::QuorumKind;

/// Members that can exchange no message with any member outside the side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side {
    pub nodes: NodeSet,
    /// The side's nodes that are neither crashed nor paused.
    pub running: NodeSet,
    /// The groups of which a quorum needs a majority. Joint consensus has two.
    pub voters: Vec<NodeSet>,
    /// Whether the side has the quorums that it needs to make progress, or `None` if the protocol has no quorums.
    pub has_quorum: Option<bool>,
    /// The one kind of quorum that the side has, if flexible quorums leave it without the other kind.
    pub only: Option<QuorumKind>,
}

/// Splits the members into groups that no working link connects, not even in one direction.
fn groups(members: NodeSet, cuts: &[(usize, usize)]) -> Vec<NodeSet> {
    let is_cut = |a: NodeId, b: NodeId| cuts.contains(&(a.index(), b.index()));
    let (mut all, mut rest) = (Vec::new(), members);
    while let Some(first) = rest.iter().next() {
        let mut group = NodeSet::from(first);
        let joins = |group: NodeSet, b| group.iter().any(|a| !is_cut(a, b) || !is_cut(b, a));
        while let Some(next) = (rest - group).iter().find(|node| joins(group, *node)) {
            group.insert(next);
        }
        rest = rest - group;
        all.push(group);
    }
    all
}

/// A function from the size of a group to the size of its quorum.
pub(crate) type QuorumSize = fn(usize) -> usize;

/// The quorum size while these rules are off. Without the majority rule, half of a group is enough.
pub(crate) fn quorum_size(leadership: &Leadership, rules_off: &[&str]) -> QuorumSize {
    let is_off = leadership.majority_rule.is_some_and(|rule| rules_off.contains(&rule));
    if is_off { |size| (size / 2).max(1) } else { majority }
}

/// True if the nodes include a quorum of every group.
pub fn is_quorum(nodes: NodeSet, voters: &[NodeSet], needed: impl Fn(usize) -> usize) -> bool {
    voters.iter().all(|group| (nodes & *group).len() >= needed(group.len()))
}

impl Scene {
    /// The number of nodes that a group of this size needs for a quorum of this kind.
    pub(crate) fn quorum_of(&self, kind: QuorumKind, size: usize) -> usize {
        let usual = quorum_size(&self.leadership, &self.consequences.rules_off);
        self.quorums.size_or(kind, size, usual(size))
    }

    /// True if the nodes include a quorum of this kind in every group.
    pub fn has_quorum(&self, kind: QuorumKind, nodes: NodeSet, voters: &[NodeSet]) -> bool {
        is_quorum(nodes, voters, |size| self.quorum_of(kind, size))
    }

    /// The nodes that satisfy a condition.
    pub fn nodes_where(&self, holds: impl Fn(&NodeScene) -> bool) -> NodeSet {
        let nodes = (0..).map(NodeId).zip(&self.nodes);
        nodes.filter(|(_, node)| holds(node)).map(|(id, _)| id).collect()
    }

    /// The names of these nodes, separated by spaces as in a scenario.
    pub fn spelled(&self, nodes: NodeSet) -> String {
        nodes.iter().map(|node| &*self.nodes[node.index()].name).collect::<Vec<_>>().join(" ")
    }

    /// True if the protocol elects a leader.
    pub fn has_leaders(&self) -> bool {
        self.roles.iter().any(|(glyph, _)| *glyph == Glyph::Hexagon)
    }

    /// True if the protocol is known to need a leader with a quorum. A learner's own protocol may have a leader without needing one.
    pub fn needs_leader(&self) -> bool {
        self.has_leaders() && self.code != Some(CodeKind::AnyProtocol)
    }

    /// True if only a leader takes a request. In PBFT any replica does, and a faulty primary is replaced only after that.
    pub fn asks_only_leaders(&self) -> bool {
        self.needs_leader() && !self.nodes.iter().any(NodeScene::signs)
    }

    /// The voting groups according to these nodes. In Raft, a node uses the latest configuration in its log, so the node
    /// that leads or could win an election decides.
    pub fn voters_known_to(&self, nodes: NodeSet) -> Vec<NodeSet> {
        let views = nodes.iter().filter_map(|node| self.nodes[node.index()].view.as_deref());
        let rank = |view: &&NodeView| {
            (view.log.last().map(|cell| (cell.epoch, cell.index)), view.covered, view.leads)
        };
        let known = views.max_by_key(rank).and_then(|view| view.members.as_ref());
        match known.filter(|it| !it.voters().is_empty()).or(self.members.as_ref()) {
            Some(members) => members.groups.iter().map(|group| group.nodes).collect(),
            None => vec![self.nodes_where(|node| {
                node.program.is_none() && node.part.is_none_or(|part| part.sized)
            })],
        }
    }

    /// The sides, in the order of their first nodes. The list is empty unless the network is partitioned.
    pub fn sides(&self) -> Vec<Side> {
        if self.cuts.is_empty() {
            return Vec::new();
        }
        let groups = groups(self.nodes_where(|node| node.program.is_none()), &self.cuts);
        let has_quorums = self.needs_leader()
            || self.quorums.are_read_and_write()
            || matches!(self.workload, Workload::Proposals(_));
        let side = |nodes: &NodeSet| {
            let running = *nodes & self.nodes_where(|node| node.up && !node.paused);
            let voters = self.voters_known_to(*nodes);
            // More links may be cut within the side, and a leader needs a round trip to each node of its quorum.
            let reached = |a: NodeId| {
                let is_whole = |a: NodeId, b: NodeId| !self.cuts.contains(&(a.index(), b.index()));
                running.iter().filter(|b| is_whole(a, *b) && is_whole(*b, a)).collect()
            };
            let has = |kind, nodes: NodeSet| {
                nodes.iter().any(|node| self.has_quorum(kind, reached(node), &voters))
            };
            let (elects, commits) =
                (has(QuorumKind::Election, running), has(QuorumKind::Commit, running));
            // A side that cannot elect a leader can still commit with the leader that it has.
            let leaders = running & self.nodes_where(NodeScene::leads);
            let has_quorum = (elects && commits) || has(QuorumKind::Commit, leaders);
            let only = match (elects, commits) {
                (true, false) => Some(QuorumKind::Election),
                (false, true) => Some(QuorumKind::Commit),
                _ => None,
            };
            let has_quorum = has_quorums.then_some(has_quorum);
            Side { nodes: *nodes, running, has_quorum, only, voters }
        };
        groups.iter().filter(|_| groups.len() > 1).map(side).collect()
    }

    /// The indexes of the members, side by side.
    pub(crate) fn members_by_side(&self) -> Vec<usize> {
        let groups = groups(self.nodes_where(|node| node.program.is_none()), &self.cuts);
        groups.into_iter().flat_map(NodeSet::iter).map(NodeId::index).collect()
    }
}

impl Session {
    /// Each step of the current branch that cuts or heals links, with the groups of members that it leaves. A single group
    /// means that links are cut without a partition, and no group means that every link works.
    pub(crate) fn network_changes(&self) -> Vec<(u64, Vec<NodeSet>)> {
        let history = &self.context.history;
        let members = self.world().cluster().running(None);
        let (mut cuts, mut changes) = (Vec::new(), Vec::new());
        let ends = |(from, to): &(NodeId, NodeId)| (from.index(), to.index());
        for (branch, shared) in history.ancestry().into_iter().rev() {
            let actions = history.branches()[branch].actions().iter();
            for (before, action) in actions.take_while(|(before, _)| *before < shared.step) {
                let (Action::Cut(links) | Action::Heal(links)) = action else { continue };
                cuts.retain(|cut| links.iter().all(|link| ends(link) != *cut));
                if matches!(action, Action::Cut(_)) {
                    cuts.extend(links.iter().map(ends));
                }
                let left = if cuts.is_empty() { Vec::new() } else { groups(members, &cuts) };
                changes.push((before + 1, left));
            }
        }
        changes
    }
}
