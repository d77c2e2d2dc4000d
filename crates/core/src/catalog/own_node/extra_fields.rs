//! The fields that a learner's Raft adds to the requests, the entries and the disk of Figure 2.

use super::figure_2::PERSISTENT;
use super::json::Object;
use super::message::Letter;
use super::node::Node;
use quorarium_engine::sim::network::Body;
use quorarium_engine::sim::world::World;
use serde_json::Value as Json;
use serde_json::value::RawValue;

/// Each request with the fields that Figure 2 gives it.
const REQUESTS: [(&str, &[&str]); 2] = [
    ("RequestVote", &["type", "term", "candidateId", "lastLogIndex", "lastLogTerm"]),
    (
        "AppendEntries",
        &["type", "term", "leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
    ),
];

/// What a field is a part of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holder {
    /// A request of this type.
    Request(&'static str),
    Entry,
    Disk,
}

pub struct ExtraField {
    pub holder: Holder,
    pub name: &'static str,
    pub value: Json,
}

/// The extra fields of the requests in flight, of the last entry of each log, and of the saved values.
pub fn extra_fields(world: &World) -> Vec<ExtraField> {
    let mut found = Vec::new();
    let mut look = |holder, object: &Object, known: &[&str]| {
        let extra = object.fields().filter(|(name, _)| !known.contains(name));
        found.extend(extra.map(|(name, text)| ExtraField {
            holder,
            name,
            value: serde_json::from_str(text).unwrap_or_default(),
        }));
    };
    for packet in world.in_flight() {
        if let Body::Protocol(message) = &packet.body
            && let Some((kind, known)) = REQUESTS.iter().find(|it| it.0 == message.kind())
        {
            look(Holder::Request(kind), &message.read::<Letter>().body, known);
        }
    }
    let processes = world.cluster().nodes().filter_map(|node| world.host(node).process.as_deref());
    for node in processes.filter_map(Node::of) {
        if let Some(entry) = last_entry(&node.state) {
            look(Holder::Entry, &entry, &["term", "command"]);
        }
        if let Ok(saved) = Object::read(node.saved.text(), "") {
            look(Holder::Disk, &saved, &PERSISTENT);
        }
    }
    found
}

fn last_entry(state: &Object) -> Option<Object> {
    let entries: Vec<&RawValue> = serde_json::from_str(state.get("log")?).ok()?;
    Object::read(entries.last()?.get(), "").ok()
}
