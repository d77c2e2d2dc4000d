//! The words with which a diagram labels a message.

use crate::scene;
use quorarium_engine::protocol::command::{Reply, written};
use quorarium_engine::sim::network::{Body, Packet};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// What a message's label says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wording {
    /// Its name, or what a reply says.
    pub name: String,
    /// The first value that it carries or reports, or empty.
    pub value: String,
    /// The position of the entry with that value, or 0.
    pub index: u64,
    /// True for a reply that says no.
    pub is_rejection: bool,
    /// True for a heartbeat.
    pub is_heartbeat: bool,
}

impl Wording {
    pub(super) fn of(world: &World, packet: &Packet) -> Wording {
        let summary = scene::summary(world, &packet.body);
        let card = match &packet.body {
            Body::Protocol(message) => message.card(world.cluster()),
            Body::Request { .. } => return Wording::of_request(summary),
            Body::Reply { reply, .. } => return Wording::of_reply(reply, summary),
        };

        let first = card.cells.first();
        let more = if card.cells.len() + card.more_cells > 1 { ", …" } else { "" };
        let is_new =
            |word: &&str| card.reports_value() && card.name.split(' ').all(|it| it != *word);
        let reported = || card.label.split(' ').filter(is_new).collect::<Vec<_>>().join(" ");
        let value = first.map_or_else(reported, |cell| written(&cell.label) + more);

        Wording {
            value,
            index: first.map_or(0, |cell| cell.index),
            is_rejection: card.verdict == Some(false),
            is_heartbeat: card.is_heartbeat,
            name: card.name,
        }
    }

    /// The label of a message of which only the kind is known.
    pub(super) fn named(kind: &str) -> Wording {
        Wording { name: kind.to_string(), ..Wording::default() }
    }

    pub(super) fn of_request(command: String) -> Wording {
        Wording { value: command, ..Wording::default() }
    }

    pub(super) fn of_reply(reply: &Reply, summary: String) -> Wording {
        Wording {
            value: if matches!(reply, Reply::Done) { String::new() } else { summary },
            is_rejection: matches!(reply, Reply::NotLeader(_)),
            ..Wording::named(tr!("Reply"))
        }
    }

    /// The name, followed by the value.
    pub(crate) fn in_full(&self) -> String {
        format!("{} {}", self.name, self.value).trim().to_string()
    }
}
