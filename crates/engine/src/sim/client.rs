//! Clients: their calls, the replies, and their retries.

use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::protocol::command::{CallId, Operation, Replies, Reply};
use crate::protocol::shared_map::SharedMap;
use crate::protocol::shared_vec::SharedVec;
use crate::protocol::time::Micros;
use crate::sim::linearize::CallRecord;
use litemap::LiteMap;

/// All clients and the record of their calls.
#[derive(Clone, Debug, Default)]
pub struct Clients {
    clients: LiteMap<ClientId, Client>,
    /// The node to which each client last sent. It is kept out of `Client`, which is part of a world's fingerprint.
    asked: LiteMap<ClientId, NodeId>,
    record: SharedVec<CallEvent>,
    /// For each call that waits for matching replies, the replies so far with their senders.
    pub(super) collected: SharedMap<CallId, Vec<(Reply, NodeSet)>>,
    /// Each client's latest count of such replies, which stays after it has its result.
    pub(crate) counted: Vec<Replies>,
}

/// One client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    /// The number of its last command.
    pub sequence: u64,
    /// Its last command.
    pub operation: Operation,
    /// The node that the command was sent to, or that the client was redirected to.
    pub target: NodeId,
    /// The reply to its last command, or `None` while it waits.
    pub heard: Option<Reply>,
    /// The highest number of applied commands that any node has reported in a reply.
    pub seen: u64,
    /// The time of the next retry, and the order in which it was scheduled.
    pub retry: Option<(Micros, u64)>,
    /// The step in which it last sent.
    pub sent_in: u64,
}

/// An entry of the record. Instants are numbers of steps.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CallEvent {
    /// A client sends a call for the first time.
    Asked {
        /// The client.
        client: ClientId,
        /// The number of the call.
        sequence: u64,
        /// The operation.
        operation: Operation,
        /// The step.
        step: u64,
    },
    /// A client receives the outcome.
    Heard {
        /// The client.
        client: ClientId,
        /// The number of the call.
        sequence: u64,
        /// The reply.
        reply: Reply,
        /// The step.
        step: u64,
    },
    /// A client is told that the node does not take the call, because it is not the leader.
    Redirected {
        /// The client.
        client: ClientId,
        /// The number of the call.
        sequence: u64,
        /// The step.
        step: u64,
    },
}

impl CallEvent {
    fn step(&self) -> u64 {
        match self {
            CallEvent::Asked { step, .. }
            | CallEvent::Heard { step, .. }
            | CallEvent::Redirected { step, .. } => *step,
        }
    }
}

impl Clients {
    /// A client, if it has ever sent a call.
    pub fn get(&self, client: ClientId) -> Option<&Client> {
        self.clients.get(&client)
    }

    /// The number of applied commands that a client has seen. A server that has applied fewer would show it a stale state.
    pub fn seen(&self, client: ClientId) -> u64 {
        self.get(client).map_or(0, |known| known.seen)
    }

    /// The node to which a client last sent a command. Unlike its `target`, a redirect does not change it.
    pub fn asked(&self, client: ClientId) -> Option<NodeId> {
        self.asked.get(&client).copied()
    }

    /// All clients that have sent a call, in order.
    pub fn iter(&self) -> impl Iterator<Item = (ClientId, &Client)> {
        self.clients.iter().map(|(id, client)| (*id, client))
    }

    /// Records a new command, and returns its sequence number.
    pub fn ask(
        &mut self,
        client: ClientId,
        operation: Operation,
        target: NodeId,
        step: u64,
    ) -> u64 {
        let (last, seen) = self.get(client).map_or((0, 0), |known| (known.sequence, known.seen));
        let sequence = last + 1;
        let asked = operation.clone();
        self.record.push(CallEvent::Asked { client, sequence, operation: asked, step });
        let state =
            Client { sequence, operation, target, heard: None, seen, retry: None, sent_in: step };
        self.clients.insert(client, state);
        self.asked.insert(client, target);
        sequence
    }

    /// Records that the last command is sent again, to `target`.
    pub(crate) fn ask_again(
        &mut self,
        client: ClientId,
        target: NodeId,
        step: u64,
    ) -> Option<&Client> {
        let state = self.clients.get_mut(&client)?;
        self.asked.insert(client, target);
        state.target = target;
        state.sent_in = step;
        Some(state)
    }

    /// Sets the time of a client's next retry.
    pub(crate) fn set_retry(&mut self, client: ClientId, retry: Option<(Micros, u64)>) {
        if let Some(state) = self.clients.get_mut(&client) {
            state.retry = retry;
        }
    }

    /// Records a reply, with the number of commands that the node has applied. "Not the leader" is not an outcome: the
    /// client keeps waiting, and learns where to retry.
    pub fn hear(
        &mut self,
        client: ClientId,
        sequence: u64,
        reply: &Reply,
        applied: u64,
        step: u64,
    ) {
        let Some(state) = self.clients.get_mut(&client) else { return };
        let is_last = state.sequence == sequence;
        if let Reply::NotLeader(hint) = reply {
            if is_last && let Some(leader) = hint {
                state.target = *leader;
            }
            return self.record.push(CallEvent::Redirected { client, sequence, step });
        }
        state.seen = applied.max(state.seen);
        if is_last {
            state.heard = Some(reply.clone());
            state.retry = None;
        }
        self.record.push(CallEvent::Heard { client, sequence, reply: reply.clone(), step });
    }

    /// The outcomes that clients received in the current step.
    pub fn heard_in(&self, step: u64) -> Vec<(ClientId, &Reply)> {
        let last = self.record.iter().rev().take_while(|moment| moment.step() == step);
        let heard = last.filter_map(|moment| match moment {
            CallEvent::Heard { client, reply, .. } => Some((*client, reply)),
            CallEvent::Asked { .. } | CallEvent::Redirected { .. } => None,
        });
        let mut heard: Vec<_> = heard.collect();
        heard.reverse();
        heard
    }

    /// The steps in which clients were redirected, each with the call, in order.
    pub fn redirects(&self) -> impl Iterator<Item = (CallId, u64)> {
        self.record.iter().filter_map(|moment| match *moment {
            CallEvent::Redirected { client, sequence, step } => {
                Some((CallId { client, sequence }, step))
            }
            _ => None,
        })
    }

    /// Every call with its first outcome, for the check of linearizability.
    pub fn calls(&self) -> Vec<CallRecord> {
        let count = self.clients.values().map(|client| client.sequence as usize).sum();
        let mut calls: Vec<CallRecord> = Vec::with_capacity(count);
        // A client numbers its calls from 1 without gaps, so its list is indexed by that number.
        let mut indexes: LiteMap<ClientId, Vec<usize>> = LiteMap::new();
        for moment in self.record.iter() {
            match moment {
                CallEvent::Asked { client, sequence, operation, step } => {
                    indexes.entry(*client).or_default().push(calls.len());
                    let (client, sequence, operation) = (*client, *sequence, operation.clone());
                    calls.push(CallRecord {
                        client,
                        sequence,
                        operation,
                        invoked: *step,
                        answered: None,
                    });
                }
                CallEvent::Heard { client, sequence, reply, step } => {
                    let place = usize::try_from(sequence.wrapping_sub(1)).unwrap_or(usize::MAX);
                    if let Some(index) = indexes.get(client).and_then(|own| own.get(place)) {
                        calls[*index].answered.get_or_insert((*step, reply.clone()));
                    }
                }
                CallEvent::Redirected { .. } => {}
            }
        }
        calls
    }
}
