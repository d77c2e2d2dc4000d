//! Clients that trust no single node, and wait until enough replies match.

use super::*;
use crate::protocol::command::Replies;
use crate::translation::tr;

impl World {
    /// For a call that has some replies but no result yet: the most replies that match, and the number that it needs.
    pub fn matching_replies(&self, call: CallId) -> Option<(usize, usize)> {
        let most = self.clients.collected.get(&call)?.iter().map(|(_, nodes)| nodes.len()).max()?;
        Some((most, self.protocol.matching_replies(&self.environment)?))
    }

    /// The different replies to a call that has no result yet, each with the nodes that sent it.
    pub fn collected_replies(&self, call: CallId) -> &[(Reply, NodeSet)] {
        self.clients.collected.get(&call).map_or(&[], Vec::as_slice)
    }

    /// True if clients collect matching replies, and retry at every node.
    pub fn has_wary_clients(&self) -> bool {
        self.protocol.matching_replies(&self.environment).is_some()
    }

    pub(super) fn await_replies(&mut self, call: CallId) {
        if self.has_wary_clients() {
            self.clients.collected.insert(call, Vec::new());
        }
    }

    /// Counts a node's reply, and returns true if the client accepts it as the result.
    pub(super) fn accepts_reply(&mut self, from: Endpoint, call: CallId, reply: &Reply) -> bool {
        let needed = self.protocol.matching_replies(&self.environment);
        let (Some((needed, node)), client) = (needed.zip(from.node()), call.client) else {
            return true;
        };
        let Some(mut replies) = self.clients.collected.remove(&call) else {
            self.remark(|cluster| {
                tr!(
                    "{client} already has its result, and ignores the reply from {node}.",
                    client,
                    node = cluster.name(node)
                )
            });
            return false;
        };
        let place = replies.iter().position(|(known, _)| known == reply).unwrap_or_else(|| {
            replies.push((reply.clone(), NodeSet::EMPTY));
            replies.len() - 1
        });
        replies[place].1.insert(node);
        self.note_replies(call, &replies, needed);
        let (have, conflicts) = (replies[place].1.len(), replies.len() > 1);
        self.remark(|cluster| match (conflicts && have == 1, cluster.name(node)) {
            (true, node) => tr!(
                "The reply from {node} matches no other reply, so {client} keeps waiting.",
                node,
                client
            ),
            (false, node) => tr!(
                "With the reply from {node}, {client} has {have} of {needed} matching replies.",
                node,
                client,
                have,
                needed
            ),
        });
        if have < needed {
            self.clients.collected.insert(call, replies);
        }
        have >= needed
    }

    /// Keeps a client's count for the tally. Of two equal groups, the earlier one stays in front.
    fn note_replies(&mut self, call: CallId, replies: &[(Reply, NodeSet)], needed: usize) {
        let groups = replies.iter().map(|(_, nodes)| *nodes);
        let matching = groups.clone().rev().max_by_key(|nodes| nodes.len()).unwrap_or_default();
        let differing = groups.fold(NodeSet::EMPTY, |all, nodes| all | nodes) - matching;

        let counted = &mut self.clients.counted;
        counted.retain(|it| it.call.client != call.client);
        counted.push(Replies { call, matching, differing, needed, step: self.steps });
    }
}
