//! The requests of a Multi-Raft run over time, which the plain picture draws but the cluster's history does not keep.

use super::MultiRaftSession;
use crate::scenario::evaluate::Facts;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use std::collections::BTreeMap;

/// How long a client of Multi-Raft waits for a reply.
const PATIENCE: Micros = Micros::from_millis(10_000);

/// When a request was sent and answered.
#[derive(Clone, Copy)]
pub(super) struct Timing {
    sent: Micros,
    answered: Option<Micros>,
    was_retried: bool,
}

/// A client's latest request at one instant.
pub(crate) struct Request<'a> {
    /// The client's display name.
    pub name: String,
    pub key: &'a str,
    pub reply: Option<&'a Reply>,
    pub was_retried: bool,
    pub has_timed_out: bool,
}

impl MultiRaftSession {
    /// Records the requests and the replies of the last event.
    pub(super) fn time_requests(&mut self) {
        if !self.is_plain {
            return;
        }
        let (now, calls) = (self.multi_raft.now(), self.multi_raft.calls());
        self.timings.resize(calls.len(), Timing { sent: now, answered: None, was_retried: false });

        let latest = self.timings.iter_mut().zip(calls).rev();
        for (timing, call) in latest.take_while(|(timing, _)| now <= timing.sent + PATIENCE) {
            if timing.answered.is_none() && call.answered.is_some() {
                let hops = self.multi_raft.field(&call.client.to_string(), "hops");
                timing.answered = Some(now);
                timing.was_retried = matches!(hops, Some(Ok(Value::Number(2..))));
            }
        }
    }

    /// The latest request of each client up to an instant.
    pub(crate) fn requests(&self, instant: Micros) -> Vec<Request<'_>> {
        let sent = self.timings.iter().zip(self.multi_raft.calls());
        let sent = sent.take_while(|(timing, _)| timing.sent <= instant);
        let latest = BTreeMap::from_iter(sent.map(|(timing, call)| (call.client, (timing, call))));

        let mut requests = Vec::new();
        for (client, (timing, call)) in latest {
            let (Operation::Put { key, .. } | Operation::Get { key }) = &call.operation else {
                continue;
            };
            let own = client.to_string();
            let given = self.names.iter().find(|(word, _)| *word == own);
            let is_answered = timing.answered.is_some_and(|answered| answered <= instant);
            requests.push(Request {
                name: given.map_or(own.clone(), |(_, name)| name.clone()),
                key,
                reply: call.answered.as_ref().filter(|_| is_answered).map(|(_, reply)| reply),
                was_retried: timing.was_retried,
                has_timed_out: timing.sent + PATIENCE <= instant,
            });
        }
        requests
    }
}
