//! Picks the next event and handles it.

use super::*;
use crate::protocol::timers::TimerKind;
use crate::translation::{lookup, tr};

/// The next thing that is due, in order of (time, number).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Due {
    Message(usize),
    Timer(NodeId, usize),
    Sync(NodeId),
    Retry(ClientId),
    RetryToDecide(NodeId),
    Work(NodeId),
    Load(NodeId),
}

/// Commands come last within their instant, so that clients that get replies in that instant send their next commands
/// together.
const LAST: u64 = u64::MAX;

/// The maximum number of events to look ahead.
const LOOK_AHEAD: usize = 64;

impl World {
    /// The time of the next scheduled event, or `None` if there is none.
    pub fn next_due(&self) -> Option<Micros> {
        self.next().map(|((due, _), _)| due.max(self.now))
    }

    /// The number of the message that arrives in the next event, if that event is an arrival.
    pub(crate) fn next_arrival(&self) -> Option<u64> {
        match self.next()? {
            (_, Due::Message(place)) => Some(self.in_flight[place].number),
            _ => None,
        }
    }

    /// Runs the next event, or returns `None` if no event is scheduled.
    pub fn advance(&mut self, explain: bool) -> Option<Event> {
        let ((at, _), due) = self.next()?;
        self.now = self.now.max(at);
        self.scratch.telling = explain;
        Some(match due {
            Due::Message(place) => self.arrive(place, false),
            Due::Timer(node, timer) => self.fire(node, timer, false),
            Due::Sync(node) => self.complete_sync(node, false),
            Due::Retry(client) => self.retry(client, None),
            Due::RetryToDecide(coordinator) => self.retry_to_decide(coordinator)?,
            Due::Work(node) => self.finish_work(node)?,
            Due::Load(leader) => self.send_load(leader),
        })
    }

    /// The send and arrival times of the in-flight messages that will have an effect, and the network's minimum latency.
    /// The run is deterministic, so these are found by running a copy of the world ahead.
    pub fn telling_flights(&self) -> (Vec<(Micros, Micros)>, Micros) {
        let last = self.in_flight.iter().map(|packet| packet.due).max().unwrap_or_default();
        let (mut ahead, mut flights) = (self.clone(), Vec::new());
        for _ in 0..LOOK_AHEAD {
            if ahead.next_due().is_none_or(|due| due > last) {
                break;
            }
            let Some(event) = ahead.advance(false) else { break };
            let number = event.message.filter(|_| event.changed).map(|message| message.number);
            let flight = self.in_flight.iter().find(|packet| Some(packet.number) == number);
            flights.extend(
                flight
                    .filter(|packet| !ahead.is_upkeep(packet))
                    .map(|packet| (packet.sent, packet.due)),
            );
        }
        // An fsync that takes time is treated like a message in flight, except under a service.
        let hosts =
            self.hosts.iter().filter(|it| it.is_awake() && self.protocol.service().is_none());
        for sync in hosts.filter_map(|it| it.disk.syncing.as_ref()) {
            flights.push((sync.began, sync.due));
        }
        (flights, *self.options.latency.start())
    }

    /// True if a message that has just arrived is routine, even though it changed something. An election is never routine.
    fn is_upkeep(&self, packet: &Packet) -> bool {
        let (Some(service), Body::Protocol(message)) = (self.protocol.service(), &packet.body)
        else {
            return false;
        };
        service.is_idle(&self.ghost, self.now) && (service.owns(message) || self.leader().is_some())
    }

    pub(super) fn next(&self) -> Option<((Micros, u64), Due)> {
        let mut first = self.next_message();
        // Most candidates are rejected by their time alone.
        let mut latest = first.map_or(Micros(u64::MAX), |((due, _), _)| due);
        let mut consider = |key: (Micros, u64), due: Due| {
            if key.0 <= latest && first.as_ref().is_none_or(|(least, _)| key < *least) {
                (first, latest) = (Some((key, due)), key.0);
            }
        };
        for (index, host) in self.hosts.iter().enumerate() {
            let node = NodeId(index as u8);
            if !host.is_awake() {
                continue;
            }
            if let Some(sync) = &host.disk.syncing {
                consider((sync.due, sync.order), Due::Sync(node));
            }
            if let Some(due) = host.work_due() {
                consider((due, LAST), Due::Work(node));
            }
            if !self.timers_manual
                && let Some((key, timer)) = host.next_timer
            {
                consider(key, Due::Timer(node, timer));
            }
        }
        if !self.timers_manual && self.options.client_retry.is_some() {
            for (id, client) in self.clients.iter() {
                let is_awake =
                    || self.cluster().client(id).is_none_or(|node| self.host(node).is_awake());
                if let Some(key) = client.retry.filter(|_| is_awake()) {
                    consider(key, Due::Retry(id));
                }
            }
        }
        if let Some((due, coordinator)) = self.next_retry_to_decide() {
            consider((due.max(self.now), LAST), Due::RetryToDecide(coordinator));
        }
        if let Some(due) = self.load.due()
            && let Some(leader) = self.leader().filter(|it| self.host(*it).is_awake())
        {
            consider((due.max(self.now), LAST), Due::Load(leader));
        }
        first
    }

    fn next_message(&self) -> Option<((Micros, u64), Due)> {
        if self.network_manual {
            return None;
        }
        let (mut least, mut first) = ((Micros(u64::MAX), LAST), None);
        for (position, packet) in self.in_flight.iter().enumerate() {
            let key = (packet.due, packet.order);
            if key.0 <= least.0 && key < least && self.can_arrive(packet) {
                (least, first) = (key, Some(position));
            }
        }
        first.map(|position| (least, Due::Message(position)))
    }

    /// True if the message arrives without any further action.
    pub(super) fn can_arrive(&self, packet: &Packet) -> bool {
        !self.is_receiver_paused(packet) && !self.is_held(packet)
    }

    /// A paused process handles nothing: its messages wait.
    pub(super) fn is_receiver_paused(&self, packet: &Packet) -> bool {
        packet.to.node().is_some_and(|node| self.hosts[node.index()].paused)
    }

    /// A message arrives: the receiver handles it, or it is lost there.
    pub(super) fn arrive(&mut self, place: usize, by_hand: bool) -> Event {
        let packet = self.in_flight.remove(place);
        let label @ MessageLabel { kind, .. } = label(&packet);
        let receiver = packet.to.node();
        let down = receiver.is_some_and(|node| self.hosts[node.index()].process.is_none());
        let cause = Cause::Step(packet.made_in);
        if down || (packet.doomed && !by_hand) {
            let mut event = self.begin(EventKind::Lose, receiver, cause, by_hand);
            self.counts.lost += 1;
            let to = self.endpoint_name(packet.to);
            let why = if down {
                tr!("{to} is down.", to)
            } else {
                tr!("The network dropped the message.").to_string()
            };
            self.remark(|_| tr!("The {kind} message to {to} is lost. {why}", kind, to, why));
            if let Some(pair) = nodes_of(&packet).filter(|pair| self.is_connection(*pair)) {
                self.break_connection(pair);
                self.run_inputs();
            }
            event.message = Some(label);
            return self.finish(event);
        }
        let mut event = self.begin(EventKind::Deliver, receiver, cause, by_hand);
        event.message = Some(label);
        self.count(kind, false);
        if self.moments.is_some() {
            self.scratch.delivered = Some(packet.clone());
        }
        self.hand_over(packet.from, packet.to, packet.body);
        self.run_inputs();
        self.finish(event)
    }

    /// Turns a message into an input of its receiver.
    pub(super) fn hand_over(&mut self, from: Endpoint, to: Endpoint, body: Body) {
        match (to, from, body) {
            (Endpoint::Node(node), Endpoint::Node(from), Body::Protocol(letter)) => {
                self.protocol.overhear(&mut self.ghost, from, node, &letter);
                self.scratch.inputs.push_back((node, Input::Message { from, letter }));
            }
            (
                Endpoint::Node(node),
                Endpoint::Client(client),
                Body::Request { sequence, operation, seen },
            ) => {
                let request = Request { client, sequence, operation, seen };
                self.receive(node, vec![request]);
            }
            (Endpoint::Client(client), _, Body::Reply { sequence, reply, seen }) => {
                self.hear(from, CallId { client, sequence }, &reply, seen)
            }
            _ => unreachable!("a client received a message meant for a node, or vice versa"),
        }
    }

    /// Delivers a reply to a client, from a node that has applied `applied` commands.
    pub(super) fn hear(&mut self, from: Endpoint, call: CallId, reply: &Reply, applied: u64) {
        if !self.accepts_reply(from, call, reply) {
            return;
        }
        let CallId { client, sequence } = call;
        self.meter_reply(client, sequence, reply);
        if self.load.has(client) {
            return;
        }
        let step = self.steps;
        self.clients.hear(client, sequence, reply, applied, step);
        self.note_reply(call, reply, applied);
        self.remark(|cluster| match reply {
            Reply::Done => {
                tr!("{client} learns that its request #{sequence} succeeded.", client, sequence)
            }
            Reply::Value(Some(value)) => tr!("{client} receives the value {value}.", client, value),
            Reply::Service(answer) => {
                tr!("{client} receives the reply \"{answer}\".", client, answer)
            }
            Reply::Value(None) => tr!("{client}'s read returns no value.", client),
            Reply::NotLeader(Some(leader)) => {
                tr!(
                    "{client} is redirected to leader {leader}.",
                    client,
                    leader = cluster.name(*leader)
                )
            }
            Reply::NotLeader(None) => {
                tr!(
                    "{client} is told that the node it contacted does not know who the leader is.",
                    client
                )
            }
        });
    }

    /// The purpose of the timer at this position.
    pub fn timer_kind(&self, timer: usize) -> TimerKind {
        self.protocol.profile().timer(self.protocol.timer(timer).name).kind
    }

    /// A timer fires.
    pub(super) fn fire(&mut self, node: NodeId, timer: usize, by_hand: bool) -> Event {
        let pending = self.hosts[node.index()].timers[timer];
        self.hosts[node.index()].put_timer(timer, None);
        let cause = pending.map_or(Cause::You, |timer| Cause::Step(timer.set_in));
        let mut event = self.begin(EventKind::Timer, Some(node), cause, by_hand);
        let name = self.protocol.timer(timer).name;
        event.timer = Some(name);
        event.timer_kind = Some(self.protocol.profile().timer(name).kind);
        // Manual timers have no time at which they are due, and a learner mostly sees timers that a test has fired.
        let is_early = pending.is_none_or(|it| it.due > self.now) && !self.timers_manual();
        if by_hand && is_early && !self.has_code() {
            self.remark(|cluster| {
                let (node, name) = (cluster.name(node), lookup(name));
                tr!("{node}'s {name} timer is triggered early.", node, name)
            });
        }
        self.scratch.inputs.push_back((node, Input::Timer(timer)));
        self.run_inputs();
        self.finish(event)
    }

    /// Completes an fsync: the messages that waited for it are sent, and the node is notified.
    pub(super) fn complete_sync(&mut self, node: NodeId, by_hand: bool) -> Event {
        let syncing = self.hosts[node.index()].disk.syncing.as_ref();
        let cause = Cause::Step(syncing.map_or(0, |sync| sync.written_in));
        let event = self.begin(EventKind::Sync, Some(node), cause, by_hand);
        let has_waited = self.release_citations(node);
        self.remark(|cluster| match (has_waited, cluster.name(node)) {
            (true, node) => tr!("{node} had to wait for its fsync, which has now finished.", node),
            (false, node) => tr!("{node}'s fsync finishes.", node),
        });
        if !has_waited {
            self.remark_release(node);
        }
        self.disk_completes(node);
        self.begin_sync(node);
        self.run_inputs();
        self.finish(event)
    }

    /// Retries a client's last command at `to`, or else at the node that the client was redirected to. A client that trusts no
    /// single node retries at all of them.
    pub(super) fn retry(&mut self, client: ClientId, to: Option<NodeId>) -> Event {
        let known = self.clients.get(client).map(|state| (state.target, state.sent_in));
        let (target, sent_in) = known.unwrap_or((NodeId(0), 0));
        let target = match to {
            Some(node) => node,
            // The target is down, so the client tries the next server.
            None if self.hosts[target.index()].process.is_none() => {
                self.servers(client).after(target)
            }
            None => target,
        };
        let cause = Cause::Step(sent_in);
        let event = self.begin(
            EventKind::Retry,
            Some(self.first_to_act(client, target)),
            cause,
            to.is_some(),
        );
        let step = self.steps;
        let again = self
            .clients
            .ask_again(client, target, step)
            .map(|state| (state.sequence, state.operation.clone()));
        if let Some((sequence, operation)) = again {
            self.observer.consequences.note_retry(CallId { client, sequence });
            let is_to_all = self.has_wary_clients();
            self.remark(|cluster| {
                let operation = in_sentence(&operation.to_string());
                let target = if is_to_all { tr!("every replica") } else { cluster.name(target) };
                tr!("{client} resends {operation} to {target}.", client, operation, target)
            });
            for node in if is_to_all { self.cluster().founders() } else { target.into() }.iter() {
                self.send_request(client, sequence, operation.clone(), node);
            }
        }
        self.finish(event)
    }

    /// Opens an event. Every event is a step.
    pub(super) fn begin(
        &mut self,
        kind: EventKind,
        node: Option<NodeId>,
        cause: Cause,
        by_hand: bool,
    ) -> Event {
        self.steps += 1;
        self.scratch.lost_at_once.clear();
        self.scratch.committed_before = self.observer.committed_len();
        Event {
            step: self.steps,
            time: self.now,
            kind,
            node,
            message: None,
            timer: None,
            timer_kind: None,
            cause,
            by_hand,
            citations: Vec::new(),
            remark: String::new(),
            closing_remark: String::new(),
            broke: Vec::new(),
            changed: false,
            stopped: Vec::new(),
            immediate: Vec::new(),
            elected: false,
            stepped_down: None,
            committed: false,
        }
    }

    /// Closes an event: checks the invariants, updates the ghost state, and moves the step's lists into the event.
    pub(super) fn finish(&mut self, mut event: Event) -> Event {
        let has_stepped_down = |node: &NodeId| {
            let host = self.host(*node);
            host.status.is_some_and(|it| it.leads)
                && host.process.as_ref().is_some_and(|it| !it.status().leads)
        };
        let changed = self.scratch.changed.iter().copied();
        event.stepped_down = changed.filter(|_| !event.kind.is_on_disk()).find(has_stepped_down);
        event.elected = self.settle_step();
        self.inform_load(&event);
        self.follow_request_to_decide();
        event.changed =
            event.node.is_some_and(|node| self.host(node).variables.changed_in() == event.step);
        event.committed = self.observer.committed_len() > self.scratch.committed_before;
        // The scratch list keeps its capacity, so that it does not grow again in every step.
        event.citations = self.scratch.citations.split_off(0);
        event.stopped = std::mem::take(&mut self.scratch.stopped);
        event.immediate = std::mem::take(&mut self.scratch.immediate);
        if !self.scratch.remarks.is_empty() {
            let first_loss = self.scratch.losses.values().map(|(remark, _)| *remark).min();
            self.scratch.losses.clear();

            // The remark of an action comes before the rules' sentences, but what the action causes follows them.
            let closing = match event.kind {
                EventKind::Request => Some(1),
                EventKind::Timer if event.by_hand => first_loss,
                _ => None,
            };
            let mut remarks = std::mem::take(&mut self.scratch.remarks);
            if let Some(closing) = closing.filter(|_| !event.citations.is_empty()) {
                event.closing_remark = remarks.split_off(closing).join(" ");
            }
            event.remark = remarks.join(" ");
        }
        for breach in self.breaches.iter().filter(|breach| breach.step == event.step) {
            event.broke.push(breach.invariant);
        }
        self.note_consequences(&event);
        self.note_key_moment(&event);
        event
    }
}

pub(super) fn label(packet: &Packet) -> MessageLabel {
    MessageLabel {
        number: packet.number,
        kind: packet.body.kind(),
        from: packet.from,
        to: packet.to,
        is_reply: packet.body.is_reply(),
        sent_in: packet.sent_in,
    }
}

pub(super) fn nodes_of(packet: &Packet) -> Option<(NodeId, NodeId)> {
    Some((packet.from.node()?, packet.to.node()?))
}
