//! Byzantine faults: making a node Byzantine, and changing its messages in flight.

use super::scheduler::label;
use super::*;
use crate::protocol::command::written;
use crate::protocol::erased::{Sender, Witness};
use crate::protocol::lies::{Choice, Field, other_value};
use crate::sim::action::Lie;
use crate::translation::tr;

/// A change that the menu of a message offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The words on its button.
    pub label: String,
    /// The action that makes the change.
    pub action: Action,
    /// The reason why the sender cannot make it, if there is one.
    pub refusal: Option<String>,
}

const REPLY: &str = Field::REPLY.name;

impl World {
    /// True if more nodes are Byzantine than the protocol tolerates, so that its guarantees no longer apply.
    pub fn has_too_many_liars(&self) -> bool {
        let cluster = self.cluster();
        cluster.byzantine().len() > self.protocol.tolerated_liars(cluster).unwrap_or_default()
    }

    /// The menu of a message in flight. It is empty unless the sender is Byzantine.
    pub fn lies(&self, number: u64) -> Vec<Offer> {
        let Some(packet) = self.in_flight.iter().find(|packet| packet.number == number) else {
            return Vec::new();
        };
        let offer = |Choice { label, field, value }| {
            let lie = Lie { field: field.to_string(), value };
            let refusal = self.set_field(packet, &lie).err();
            Offer { label, action: Action::Change(number, Box::new(lie)), refusal }
        };
        self.menu(packet).into_iter().map(offer).collect()
    }

    pub(super) fn check_byzantine(&self, node: NodeId) -> Result<(), String> {
        match self.protocol.tolerated_liars(self.cluster()) {
            None => Err(format!(
                "this simulation of {} has no Byzantine nodes; try Raft, Basic Paxos or PBFT",
                self.protocol.profile().title
            )),
            Some(_) if self.cluster().is_honest(node) => Ok(()),
            Some(_) => Err(format!("{} is already Byzantine", self.cluster().name(node))),
        }
    }

    /// The content of a packet after a change, or the reason why that change is impossible.
    pub(super) fn changed_body(&self, packet: &Packet, lie: &Lie) -> Result<Body, String> {
        let from = self.endpoint_name(packet.from);
        match packet.from.node() {
            None => return Err(format!("{from} is a client, and only a node can be Byzantine")),
            Some(node) if self.cluster().is_honest(node) => {
                self.check_byzantine(node)?;
                return Err(format!(
                    "{from} is honest, so its messages cannot be changed; use `byzantine {from}` first"
                ));
            }
            Some(_) => {}
        }
        let mut fields: Vec<&str> = self.menu(packet).iter().map(|it| it.field).collect();
        fields.dedup();
        if !fields.contains(&&*lie.field) {
            let (kind, field, fields) = (packet.body.kind(), &lie.field, fields.join(", "));
            return Err(format!("cannot change \"{field}\" in this {kind}: choose from {fields}"));
        }
        self.set_field(packet, lie)
    }

    fn sender<'a>(&'a self, link: (NodeId, NodeId), witness: &'a dyn Witness) -> Sender<'a> {
        Sender { link, witness, ghost: &self.ghost }
    }

    fn menu(&self, packet: &Packet) -> Vec<Choice> {
        let Some(from) = packet.from.node().filter(|it| !self.cluster().is_honest(*it)) else {
            return Vec::new();
        };
        match (&packet.body, packet.to.node()) {
            (Body::Protocol(message), Some(to)) => {
                self.protocol.lies(message, self.sender((from, to), &self.witness()))
            }
            (Body::Reply { reply: Reply::NotLeader(_), .. }, _) => {
                vec![Choice::new(tr!("Report success"), REPLY, "done")]
            }
            (Body::Reply { reply, .. }, _) => {
                let value = other_value(if let Reply::Value(Some(it)) = reply { it } else { "" });
                vec![Choice::new(tr!("Report {value} as the result", value), REPLY, value)]
            }
            _ => Vec::new(),
        }
    }

    fn set_field(&self, packet: &Packet, Lie { field, value }: &Lie) -> Result<Body, String> {
        let mut body = packet.body.clone();
        match (&mut body, packet.from.node().zip(packet.to.node())) {
            (Body::Protocol(message), Some(link)) => {
                let witness = self.witness();
                *message =
                    self.protocol.lie(message, (field, value), self.sender(link, &witness))?;
            }
            (Body::Reply { reply, .. }, _) => {
                *reply = match value.as_str() {
                    "done" => Reply::Done,
                    "none" => Reply::Value(None),
                    _ => Reply::Value(Some(value.clone())),
                };
            }
            _ => {}
        }
        Ok(body)
    }

    pub(super) fn byzantine_event(&mut self, node: NodeId) -> Event {
        let event = self.begin(EventKind::Byzantine, Some(node), Cause::You, true);
        Rc::make_mut(&mut self.environment).cluster.make_byzantine(node);
        self.remark(|cluster| {
            tr!(
                "{node} becomes Byzantine. Its messages can now be changed in flight, and the invariants judge only the honest nodes.",
                node = cluster.name(node)
            )
        });
        if self.has_too_many_liars() {
            let protocol = self.protocol.profile().title;
            self.remark(|_| {
                tr!(
                    "That is more Byzantine nodes than {protocol} tolerates, so its guarantees no longer apply.",
                    protocol
                )
            });
        }
        self.finish(event)
    }

    pub(super) fn change_event(&mut self, place: usize, lie: &Lie) -> Event {
        let Ok(body) = self.changed_body(&self.in_flight[place], lie) else {
            unreachable!("the change was checked")
        };
        let packet = &mut self.in_flight[place];
        let MessageLabel { kind, from, to, .. } = label(packet);
        let before = std::mem::replace(&mut packet.body, body);
        packet.honest.get_or_insert_with(|| Rc::new(before));
        packet.is_changed = true;
        let message = Some(label(packet));
        let event =
            Event { message, ..self.begin(EventKind::Change, from.node(), Cause::You, true) };
        let (from, to) = (self.endpoint_name(from), self.endpoint_name(to));
        self.remark(|_| {
            let (field, value) = (&lie.field, written(&lie.value));
            tr!(
                "{from} lies to {to}: it sets {field} to {value} in its {kind}.",
                from,
                to,
                field,
                value,
                kind
            )
        });
        self.finish(event)
    }
}
