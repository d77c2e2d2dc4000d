//! Commands on their way between clients and the protocol: the load's commands, each node's processing, and the meter.

use super::*;
use crate::protocol::headline::HeadlineFacts;
use crate::protocol::value::{Value, grouped};
use crate::translation::{msg, tr};

/// How long a reply remains a valid measure of the cluster's speed.
const FRESH: Micros = Micros::from_millis(300);

impl World {
    /// The load generator.
    pub fn load(&self) -> &Load {
        &self.load
    }

    /// The number of load clients and queued commands, all of which are copied with each copy of the world.
    pub fn load_size(&self) -> usize {
        self.load.size() + self.hosts.iter().map(|host| host.queue.len()).sum::<usize>()
    }

    /// The meter of all clients.
    pub fn meter(&self) -> Meter {
        self.meter
    }

    pub(super) fn configure_load(&mut self) {
        if load::suits(self.protocol.profile()) {
            self.load.configure(&self.environment.settings, self.now);
        }
    }

    /// Sends the pending commands of all load clients in one event.
    pub(super) fn send_load(&mut self, leader: NodeId) -> Event {
        let mut requests = self.load.retries(self.now);
        let kind = if requests.is_empty() {
            requests = self.load.ask(self.now, &mut self.meter, &mut self.streams);
            EventKind::Request
        } else {
            EventKind::Retry
        };
        let is_unprompted = kind == EventKind::Request && self.load.rate > 0;
        let cause = if is_unprompted { 0 } else { self.load.cause };
        let event = self.begin(kind, Some(leader), Cause::Step(cause), false);
        self.remark(|cluster| match (requests.len(), kind, cluster.name(leader)) {
            (1, EventKind::Retry, leader) => {
                tr!("A client sends its write again to {leader}.", leader)
            }
            (1, _, leader) => tr!("A client sends its write to {leader}.", leader),
            (many, EventKind::Retry, leader) => {
                tr!("{many} clients send their writes again to {leader}.", many, leader)
            }
            (many, _, leader) => tr!("{many} clients send their writes to {leader}.", many, leader),
        });
        self.receive(leader, requests);
        self.run_inputs();
        self.finish(event)
    }

    /// Receives commands at a node. The protocol gets them as one batch or, if processing takes time, one by one.
    pub(super) fn receive(&mut self, node: NodeId, requests: Vec<Request>) {
        if self.load.entry_cost == 0 {
            return self.scratch.inputs.push_back((node, Input::Requests(requests)));
        }
        let queue = &mut self.hosts[node.index()].queue;
        let mut done = queue.back().map_or(self.now.0 * 1_000, |last| last.done);
        for request in requests {
            done += self.load.entry_cost;
            queue.push_back(QueuedRequest { request, done, came_in: self.steps });
        }
    }

    /// Finishes processing a node's next command.
    pub(super) fn finish_work(&mut self, node: NodeId) -> Option<Event> {
        let QueuedRequest { request, came_in, .. } = self.hosts[node.index()].queue.pop_front()?;
        let event = self.begin(EventKind::Request, Some(node), Cause::Step(came_in), false);
        self.remark(|cluster| {
            let command = in_sentence(&request.operation.to_string());
            tr!("{node} finishes processing {command}.", node = cluster.name(node), command)
        });
        self.scratch.inputs.push_back((node, Input::Request(request)));
        self.run_inputs();
        Some(self.finish(event))
    }

    /// Counts a reply, if it is the first outcome of its client's last command.
    pub(super) fn meter_reply(&mut self, client: ClientId, sequence: u64, reply: &Reply) {
        let ticket = match self.clients.get(client) {
            _ if matches!(reply, Reply::NotLeader(_)) => None,
            _ if self.load.has(client) => self.load.hear(client, sequence, self.now),
            known => known
                .filter(|it| it.sequence == sequence)
                .and_then(|_| self.tickets.remove(&client)),
        };
        if let Some(ticket) = ticket {
            self.meter.answer(ticket, self.now);
            self.scratch.answered += usize::from(self.load.has(client));
        }
    }

    /// Informs the load of its replies and of a new leader, at the end of an event.
    pub(super) fn inform_load(&mut self, event: &Event) {
        if event.elected {
            self.load.follow(self.now, event.step);
        }
        if let answered @ 1.. = std::mem::take(&mut self.scratch.answered) {
            self.load.cause = event.step;
            self.remark(|_| match answered {
                1 => tr!("A client's write is acknowledged.").to_string(),
                many => tr!("{many} clients receive acknowledgments for their writes.", many),
            });
        }
    }

    /// The headline under a load, as long as replies keep arriving.
    pub fn speed_headline(&self) -> Option<(&'static str, HeadlineFacts)> {
        self.leader().filter(|_| self.load.is_on())?;
        let latency = self.meter.latency()?;
        self.meter.answered_at().filter(|at| self.now <= *at + FRESH.min(latency + latency))?;
        let (says, writes) = match self.load.rate {
            0 => (msg!("{writes} writes/s at {latency} latency."), self.meter.throughput()?),
            _ => (msg!("{writes} pending; latency {latency}."), self.load.under_way()),
        };

        let facts = vec![
            ("writes", Value::Word(grouped(writes))),
            ("latency", Value::Word(latency.in_millis())),
        ];
        Some((says, HeadlineFacts::of(facts)))
    }
}
