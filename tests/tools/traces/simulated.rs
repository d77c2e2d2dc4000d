//! Writes a run of our own Raft as a trace. The benchmarks use this too.

use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocols::raft::message::{Outcome, RaftMessage};
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::network::{Body, Packet};
use quorarium_engine::sim::world::World;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Default)]
pub struct Writer {
    pub text: String,
    us: u64,
    last_message: u64,
    /// The steps in which each server has restarted.
    restarts: BTreeMap<usize, Vec<u64>>,
    applied: BTreeMap<usize, u64>,
    /// The call that was delivered in each step, and whether it has its reply.
    handled: BTreeMap<u64, (u64, bool)>,
    /// The call that each message belongs to.
    calls: BTreeMap<u64, u64>,
}

/// The method of a request, and the fields of a request or a reply.
fn fields(message: &RaftMessage) -> (Option<&'static str>, Value) {
    use RaftMessage::*;
    let (method, mut fields) = match message {
        RequestVote { last, .. } | PreVote { last, .. } => (
            Some("RequestVote"),
            json!({ "LastLogIndex": last.index, "LastLogTerm": last.term, "PreVote": matches!(message, PreVote { .. }) }),
        ),
        AppendEntries { prev, entries, leader_commit, .. } => {
            let entries = Value::from_iter(
                entries
                    .iter()
                    .map(|it| json!({ "Term": it.term, "Command": it.command.to_string() })),
            );
            (
                Some("AppendEntries"),
                json!({ "PrevLogIndex": prev.index, "PrevLogTerm": prev.term, "Entries": entries, "LeaderCommit": leader_commit }),
            )
        }
        InstallSnapshot(piece) => {
            (Some("InstallSnapshot"), json!({ "LastIncludedIndex": piece.about.last.index }))
        }
        TimeoutNow { .. } => (Some("TimeoutNow"), json!({})),
        RequestVoteReply { granted, .. } | PreVoteReply { granted, .. } => {
            (None, json!({ "VoteGranted": granted }))
        }
        AppendEntriesReply { outcome, .. } => {
            (None, json!({ "Success": matches!(outcome, Outcome::Matches { .. }) }))
        }
        InstallSnapshotReply { .. } => (None, json!({})),
    };
    fields["Term"] = message.term().into();
    (method, fields)
}

impl Writer {
    pub fn new(world: &World) -> Writer {
        Writer {
            text: format!("{}\n", json!({ "trace": 1, "servers": world.cluster().size() })),
            ..Writer::default()
        }
    }

    /// Writes an event of the instance that a server had at a step.
    fn write(&mut self, event: &str, (server, step): (usize, u64), mut fields: Value) {
        fields["event"] = event.into();
        fields["us"] = self.us.into();
        fields["server"] = server.into();
        fields["life"] =
            self.restarts.entry(server).or_default().partition_point(|it| *it <= step).into();
        self.text += &format!("{fields}\n");
    }

    pub fn step(&mut self, world: &World, event: &Event) {
        self.us = event.time.0;
        let here = (event.node.map_or(0, NodeId::index), event.step);
        let call =
            event.message.as_ref().and_then(|it| Some((*self.calls.get(&it.number)?, it.is_reply)));
        match (event.kind, call) {
            (EventKind::Crash, _) => self.write("crash", here, json!({})),
            (EventKind::Restart, _) => {
                self.restarts.entry(here.0).or_default().push(event.step);
                self.applied.remove(&here.0);
                self.write("start", here, json!({}));
            }
            (EventKind::Deliver, Some((id, true))) => {
                self.write("return", here, json!({ "id": id, "ok": true }))
            }
            (EventKind::Deliver, Some((id, false))) => {
                self.handled.insert(event.step, (id, false));
                self.write("arrive", here, json!({ "id": id }));
            }
            _ => {}
        }

        for packet in world.in_flight() {
            if packet.number > self.last_message {
                self.last_message = packet.number;
                self.send(packet);
            }
        }
        event.node.and_then(|node| self.apply(world, node));
    }

    fn send(&mut self, packet: &Packet) {
        let (Body::Protocol(message), Some(from), Some(to)) =
            (&packet.body, packet.from.node(), packet.to.node())
        else {
            return;
        };
        let here = (from.index(), packet.made_in);
        match fields(message.read()) {
            (Some(method), args) => {
                self.calls.insert(packet.number, packet.number);
                self.write("send", here, json!({ "id": packet.number, "from": here.0, "to": to.index(), "method": method, "args": args }));
            }
            (None, reply) => {
                let (id, is_duplicate) = self.handled[&packet.made_in];
                self.handled.insert(packet.made_in, (id, true));
                self.calls.insert(packet.number, id);
                if !is_duplicate {
                    self.write("reply", here, json!({ "id": id, "reply": reply }));
                }
            }
        }
    }

    fn apply(&mut self, world: &World, node: NodeId) -> Option<()> {
        let here = (node.index(), world.steps());
        let last: u64 = world.variable(node, "lastApplied")?.to_string().parse().ok()?;
        let first = self.applied.insert(here.0, last).unwrap_or(0) + 1;
        if first > last {
            return None;
        }

        let view = world.host(node).process.as_ref()?.view(world.cluster());
        if view.covered >= first {
            self.write("snapshot", here, json!({ "index": view.covered }));
        }
        for cell in view.log.iter().filter(|it| (first..=last).contains(&it.index)) {
            self.write("apply", here, json!({ "index": cell.index, "command": cell.label }));
        }
        Some(())
    }
}
