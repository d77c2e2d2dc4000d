//! A step that breaks or opens connections. The other ends react within the same step, as they do in a world, so it can
//! change several nodes.

use super::moves::Move;
use super::node::{Act, Node, Reaction};
use crate::protocol::LinkState;
use crate::protocol::cluster::NodeId;
use crate::protocol::erased::{AnyMessage, Input};
use crate::sim::network::{Links, pair};
use crate::sim::world::World;

pub struct Cascade {
    pub nodes: Vec<Node>,
    pub links: Links,
    /// The nodes that took part, in order.
    pub changed: Vec<NodeId>,
    /// The connections whose earlier messages are lost.
    pub cleared: Vec<(NodeId, NodeId)>,
    /// The messages that it leaves in flight, each with its sender and its receiver.
    pub sent: Vec<(NodeId, NodeId, AnyMessage)>,
    pub reaction: Reaction,
}

impl Cascade {
    /// Takes a move of one node, and everything that follows from it.
    pub fn run(
        world: &World,
        (mut nodes, links): (Vec<Node>, Links),
        (me, step): (NodeId, Move),
        heard: Option<Input>,
    ) -> Cascade {
        let reaction = nodes[me.index()].begin(world, step, heard);
        let (cleared, sent) = Default::default();
        let mut cascade = Cascade { nodes, links, changed: vec![me], cleared, sent, reaction };
        if matches!(step, Move::Crash(_)) {
            world.cluster().others(me).for_each(|peer| cascade.close(me, peer));
        }
        while let Some((node, input)) = cascade.next_input() {
            cascade.nodes[node.index()].handle(world, input, &mut cascade.reaction);
            if !cascade.changed.contains(&node) {
                cascade.changed.push(node);
            }
            for (peer, act) in std::mem::take(&mut cascade.reaction.acts) {
                cascade.perform(node, peer, act);
            }
        }
        cascade
    }

    /// Connections open only once no other input is left.
    fn next_input(&mut self) -> Option<(NodeId, Option<Input>)> {
        if self.reaction.inputs.is_empty() {
            for (a, b) in self.links.reopen(|node| self.nodes[node.index()].process.is_some()) {
                let up = |me, peer| (me, Some(Input::Link(peer, LinkState::Up)));
                self.reaction.inputs.extend([up(a, b), up(b, a)]);
            }
        }
        self.reaction.inputs.pop_front()
    }

    fn perform(&mut self, me: NodeId, peer: NodeId, act: Act) {
        match act {
            Act::Send(message) if !self.links.is_broken(me, peer) => {
                return self.sent.push((me, peer, message));
            }
            Act::Send(_) => {}
            Act::Close => self.close(me, peer),
        }
        if self.links.is_whole(me, peer) && self.nodes[peer.index()].process.is_some() {
            self.notify(peer, me);
            self.notify(me, peer);
        }
    }

    fn close(&mut self, me: NodeId, peer: NodeId) {
        self.links.notice(me, peer);
        self.cleared.push(pair(me, peer));
        self.sent.retain(|(from, to, _)| pair(*from, *to) != pair(me, peer));
    }

    /// Tells a node that its connection to a peer is gone, unless it knows.
    fn notify(&mut self, me: NodeId, peer: NodeId) {
        if self.links.notice(me, peer) {
            self.reaction.inputs.push_back((me, Some(Input::Link(peer, LinkState::Down))));
        }
    }
}
