//! The simulation's own sentences about a step. They are built only if tracing is on.

use super::*;
use crate::translation::tr;
use crate::wording::and_list;

impl World {
    /// Says that a message was lost as it left. The copies of a broadcast share one sentence.
    pub(super) fn remark_loss(
        &mut self,
        name: &'static str,
        from: NodeId,
        to: NodeId,
        is_cut: bool,
    ) {
        if !self.scratch.telling {
            return;
        }
        let Scratch { remarks, losses, .. } = &mut self.scratch;
        let (remark, receivers) = losses.entry((name, from, is_cut)).or_insert_with(|| {
            remarks.push(String::new());
            (remarks.len() - 1, NodeSet::EMPTY)
        });
        receivers.insert(to);

        let cluster = &self.environment.cluster;
        let from = cluster.name(from);
        let to = names(cluster, *receivers);
        let why = match (is_cut, receivers.len()) {
            (true, 1) => tr!("the link is cut"),
            (false, 1) => tr!("the connection is broken"),
            (true, _) => tr!("the links are cut"),
            (false, _) => tr!("the connections are broken"),
        };
        remarks[*remark] = match receivers.len() {
            1 => tr!(
                "The {name} message from {from} to {to} is lost because {why}.",
                name,
                from,
                to,
                why
            ),
            _ => tr!(
                "The {name} messages from {from} to {to} are lost because {why}.",
                name,
                from,
                to,
                why
            ),
        };
    }

    /// Adds the simulation's own sentence about this step. The sentence is built only if tracing is on.
    pub(super) fn remark(&mut self, words: impl FnOnce(&Cluster) -> String) {
        let remark = self.scratch.telling.then(|| words(&self.environment.cluster));
        let is_new = |remark: &String| !self.scratch.remarks.contains(remark);
        if let Some(remark) = remark.filter(is_new) {
            self.scratch.remarks.push(remark);
        }
    }

    /// If a node's new messages have to wait for its disk, says so in place of the sentences that send them.
    pub(super) fn remark_wait(&mut self, node: NodeId, cited_before: usize, held_before: usize) {
        if !self.scratch.telling {
            return;
        }
        // Closing a connection removes its older messages, so `held_before` counts only this step's.
        let held = self.hosts[node.index()].held.iter().filter(|it| it.made_in == self.steps);
        let waiting = self.receivers_by_kind(held.skip(held_before));
        let citations = self.scratch.citations.iter_mut().skip(cited_before);
        let sends = citations.filter(|it| it.rule.describes_send && !waiting.is_empty());
        if sends.map(Citation::leave_out_send).count() == 0 {
            return;
        }

        for (kind, to) in waiting {
            self.remark(|cluster| {
                tr!(
                    "{node} must finish an fsync before it can send {kind} to {to}.",
                    node = cluster.name(node),
                    kind,
                    to
                )
            });
        }
    }

    /// Names the messages that leave because the fsync in progress is complete.
    pub(super) fn remark_release(&mut self, node: NodeId) {
        let host = &self.hosts[node.index()];
        let Some(sync) = host.disk.syncing.as_ref().filter(|_| self.scratch.telling) else {
            return;
        };

        for (kind, to) in
            self.receivers_by_kind(host.held.iter().filter(|it| it.after <= sync.write))
        {
            self.remark(|cluster| {
                tr!("{node} sends {kind} to {to}.", node = cluster.name(node), kind, to)
            });
        }
    }

    /// The names of those that are to receive each kind of message.
    fn receivers_by_kind<'m>(
        &self,
        messages: impl Iterator<Item = &'m UnsentMessage>,
    ) -> Vec<(&'static str, String)> {
        let mut kinds: Vec<(&'static str, Vec<Endpoint>)> = Vec::new();
        for UnsentMessage { body, to, .. } in messages {
            match kinds.iter_mut().find(|(known, _)| *known == body.kind()) {
                Some((_, receivers)) if receivers.contains(to) => {}
                Some((_, receivers)) => receivers.push(*to),
                None => kinds.push((body.kind(), vec![*to])),
            }
        }

        let list = |all: Vec<Endpoint>| and_list(all.into_iter().map(|it| self.endpoint_name(it)));
        kinds.into_iter().map(|(kind, receivers)| (kind, list(receivers))).collect()
    }
}

fn names(cluster: &Cluster, nodes: NodeSet) -> String {
    and_list(nodes.iter().map(|node| cluster.name(node).to_string()))
}
