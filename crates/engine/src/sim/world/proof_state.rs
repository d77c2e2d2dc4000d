//! A world as a protocol's proofs read it.

use super::*;
use crate::protocol::membership::AdminRequest;
use crate::protocol::theorems::{AnyState, Premises};

impl World {
    /// The state for a proof. `past` has the actions of the run, each with the number of steps
    /// before it, and the nodes in `down` stay cut off.
    pub fn proof_state<'a>(&'a self, past: &[&'a (u64, Action)], down: NodeSet) -> AnyState<'a> {
        let mut premises = Premises {
            cluster: self.cluster(),
            settings: self.settings(),
            down,
            changed_options: Vec::new(),
            has_changed_members: false,
        };
        for &(step, action) in past {
            match action {
                Action::Set { option, .. } if *step > 0 => premises.changed_options.push(option),
                Action::Admin { request: AdminRequest::Transfer(_), .. } => {}
                Action::Admin { .. } => premises.has_changed_members = true,
                _ => {}
            }
        }

        let sent = self.in_flight.iter().map(|it| (it.from, it.to, &it.body));
        let unsent = self.cluster().nodes().flat_map(|from| {
            self.unsent(from).map(move |(to, body, _)| (Endpoint::Node(from), to, body))
        });
        let messages = sent.chain(unsent).filter_map(|(from, to, body)| {
            let Body::Protocol(message) = body else { return None };
            let (from, to) = from.node().zip(to.node())?;
            let is_cut_off = from != to && (down.contains(from) || down.contains(to));
            (!is_cut_off).then_some((from, to, message))
        });

        AnyState {
            premises,
            ghost: &self.ghost,
            nodes: self.hosts.iter().map(|it| it.process.as_deref()).collect(),
            disks: self
                .hosts
                .iter()
                .map(|it| it.disk.states().into_iter().flatten().collect())
                .collect(),
            messages: messages.collect(),
        }
    }
}
