//! Views of a world for the stage: its nodes, its counts and its ballots.

use super::*;
use crate::protocol::headline::Count;
use crate::protocol::inspect::{BallotRow, Glyph, LogCell, NodeView};
use crate::protocol::membership::Standing;
use crate::protocol::quorum_sizes::QuorumKind;
use crate::protocol::window::Window;

impl World {
    /// The index of the last committed entry in a running node's view, without building that view.
    pub fn last_committed(&self, node: NodeId) -> Option<u64> {
        self.host(node).process.as_ref()?.last_committed(self.cluster())
    }

    /// A running node as the stage draws it.
    pub fn node_view(&self, node: NodeId) -> Option<NodeView> {
        self.node_view_in(node, &Window::WHOLE)
    }

    /// The same, but its log may lack the entries outside the window.
    pub fn node_view_in(&self, node: NodeId, window: &Window) -> Option<NodeView> {
        self.host(node).process.as_ref().map(|process| self.view_of(node, &**process, window))
    }

    fn view_of(&self, node: NodeId, process: &dyn AnyNode, window: &Window) -> NodeView {
        let mut view = process.view_in(self.cluster(), window);
        let certificates = process.certificates(&self.environment);
        let may_differ = self.members().is_some() || !self.cluster().founders().contains(node);
        let standing = (may_differ && view.members.is_some()).then(|| self.standing_of(node));

        // A new voter takes itself for a learner until it receives the configuration, but the quorum needs it already.
        let mut roles = self.protocol.profile().roles.iter();
        if standing == Some(Standing::Voter)
            && view.glyph == Glyph::Eye
            && let Some((glyph, role)) = roles.find(|(glyph, _)| *glyph == Glyph::Circle)
        {
            (view.glyph, view.role, view.doing) = (*glyph, role, String::new());
        }
        NodeView { certificates, standing, ..view }
    }

    /// What a node is in the configuration that matters now. Where servers disagree, it is a voter if any leader counts it, or if a
    /// majority that could elect one does.
    fn standing_of(&self, node: NodeId) -> Standing {
        let standing = self.membership().standing(node);
        let has_it = |server: &NodeId| self.membership_at(*server).all_voters().contains(node);
        let counts_it = |server: NodeId| {
            let Some(process) = self.host(server).process.as_ref().filter(|_| has_it(&server))
            else {
                return false;
            };
            let alike = self.reachable_voters(server).iter().filter(has_it).collect();
            process.status().leads
                || (self.membership_at(server).has_quorum(QuorumKind::Election, alike)
                    && self.leader().is_none_or(|leader| !self.links().is_whole(server, leader)))
        };
        let is_voter = standing == Standing::Voter || self.cluster().nodes().any(counts_it);
        if is_voter { Standing::Voter } else { standing }
    }

    /// The node as it would restart from its disk, if it is down or has writes that are not fsynced yet.
    pub fn disk_view(&self, node: NodeId) -> Option<NodeView> {
        self.disk_view_in(node, &Window::WHOLE)
    }

    /// The same, but its log may lack the entries outside the window.
    pub fn disk_view_in(&self, node: NodeId, window: &Window) -> Option<NodeView> {
        let host = self.host(node);
        let started = || self.view_of(node, &*self.started(node, &host.disk.durable), window);
        (host.process.is_none() || !host.disk.is_synced()).then(started)
    }

    /// The counts that a picture can show instead of the headline's.
    pub fn counts(&self) -> Vec<Count> {
        self.protocol.counts(&self.ghost, &self.witness())
    }

    /// The entries that the cluster has ever committed or chosen, in order.
    pub fn decided(&self) -> Vec<LogCell> {
        self.decided_in(&Window::WHOLE)
    }

    /// The same, but it may lack the entries outside the window.
    pub fn decided_in(&self, window: &Window) -> Vec<LogCell> {
        self.protocol.decided_in(&self.ghost, window)
    }

    /// The service as its stage draws it, if there is one.
    pub fn service_view(&self) -> Option<Payload> {
        Some(self.protocol.service()?.view(&self.ghost, &self.witness()))
    }

    /// The highest ballots, at most so many, and the number of ballots below them; none where there are no ballots.
    pub fn ballots(&self, most: usize) -> (Vec<BallotRow>, usize) {
        let in_flight = self.in_flight.iter().filter_map(|packet| match &packet.body {
            Body::Protocol(message) => Some((packet.to.node()?, message)),
            Body::Request { .. } | Body::Reply { .. } => None,
        });
        let in_flight: Vec<(NodeId, &AnyMessage)> = in_flight.collect();
        self.protocol.ballots(&self.ghost, &in_flight, self.cluster(), most)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::all_protocols;

    #[test]
    fn the_last_committed_index_is_that_of_the_view() {
        let suited = all_protocols().filter(|it| load::suits(it.profile()));
        for protocol in suited.filter(|it| it.refusals().of_option("clients").is_none()) {
            let mut setup = Setup::new(protocol, protocol.cluster(3));
            setup.options.push(("clients".to_string(), "2".to_string()));
            let mut world = World::new(&setup).unwrap();
            while world.meter().answered < 20 {
                let Some(node) = world.advance(false).unwrap().node else { continue };
                assert_eq!(
                    world.last_committed(node),
                    world.node_view(node).unwrap().last_committed()
                );
            }
        }
    }
}
