//! Passes inputs to nodes, and performs their effects.

use super::*;
use crate::protocol::command::Origin;
use crate::protocol::snapshot::SavedState;
use crate::protocol::timers::TimerKind;
use crate::translation::tr;

impl World {
    /// Starts a node from its disk.
    pub(super) fn start(&mut self, node: NodeId) {
        let with_commit = self.disk_with_commit(node);
        let host = &mut self.hosts[node.index()];
        let mut step = Step {
            me: node,
            environment: &self.environment,
            telling: self.scratch.telling,
            last_write: host.disk.last_write(),
            clock: host.clock_at(self.now),
            time: host.time_at(self.now),
            number: self.steps,
            in_flight: self.in_flight.len(),
            code: host.code.as_ref(),
            effects: &mut self.scratch.effects,
            citations: &mut self.scratch.citations,
        };
        let disk = with_commit.as_ref().unwrap_or(&host.disk.durable);
        host.process = Some(match self.steps {
            0 => self.protocol.start(node, disk, &mut step),
            _ => self.protocol.restart(node, disk, &mut step),
        });
        host.awake_since = self.now;
        self.mark_changed(node);
        self.scratch.is_replaying = with_commit.is_some();
        self.apply_effects(node);
        self.remark_wait(node, 0, 0);
        self.scratch.is_replaying = false;
        self.run_inputs();
    }

    /// Records the writes that the given state shows, and passes that state to the nodes that have
    /// to recover or have a volatile variable in it.
    pub(super) fn give(&mut self, given: &Rc<GivenState>) {
        let writes = self.protocol.given_writes(given, self.cluster());
        self.observer.consequences.reads.give(&writes);

        let variables = self.protocol.profile().variables;
        let has_any = |node, names: &[&str]| names.iter().any(|it| given.stated.has(node, it));
        let is_crash = self.cluster().nodes().any(|node| has_any(node, variables.given_at_crash));
        let is_affected = |node: &NodeId| is_crash || has_any(*node, variables.given_volatile);
        for node in self.cluster().nodes().filter(is_affected) {
            self.scratch.inputs.push_back((node, Input::Given(Rc::clone(given))));
            self.run_inputs();
        }
    }

    /// Passes all pending inputs to their nodes, including those that arise within this step. Connections open last, so a
    /// message that a node sends before it learns of a new connection does not use that connection.
    pub(super) fn run_inputs(&mut self) {
        while let Some((node, input)) = self.next_input() {
            let host = &mut self.hosts[node.index()];
            let time = host.time_at(self.now);
            let cited_before = self.scratch.citations.len();
            let held_before =
                host.held.iter().rev().take_while(|it| it.made_in == self.steps).count();
            if let Some(process) = &mut host.process {
                let clock = Clock { now: self.now, rate: host.clock, timers: &host.timers };
                let mut step = Step {
                    me: node,
                    environment: &self.environment,
                    telling: self.scratch.telling,
                    last_write: host.disk.last_write(),
                    clock,
                    time,
                    number: self.steps,
                    in_flight: self.in_flight.len(),
                    code: host.code.as_ref(),
                    effects: &mut self.scratch.effects,
                    citations: &mut self.scratch.citations,
                };
                let key_rules = KeyMoments::rules(&self.moments, &self.load);
                self.protocol.handle_keeping_facts(&mut **process, input, &mut step, key_rules);
                self.mark_changed(node);
                self.apply_effects(node);
                self.remark_wait(node, cited_before, held_before);
            }
        }
    }

    fn next_input(&mut self) -> Option<(NodeId, Input)> {
        if self.scratch.inputs.is_empty() {
            self.reopen_connections();
        }
        self.scratch.inputs.pop_front()
    }

    fn mark_changed(&mut self, node: NodeId) {
        if !self.scratch.changed.contains(&node) {
            self.scratch.changed.push(node);
        }
    }

    fn apply_effects(&mut self, node: NodeId) {
        let mut effects = std::mem::take(&mut self.scratch.effects);
        let last_write = self.hosts[node.index()].disk.last_write();
        // Writes are handled first, because a message waits for every durable change in its step, even one declared after
        // it.
        for effect in &effects {
            if let Effect::Write { write, saved } = effect {
                self.hosts[node.index()].disk.write(*write, saved.clone(), self.steps);
            }
        }
        self.begin_sync(node);
        let mut exits = false;
        for effect in effects.drain(..) {
            match effect {
                Effect::Write { .. } => self.observer.routine.is_eventful = true,
                Effect::Send { to, letter, when } => {
                    self.hold_or_send(node, Endpoint::Node(to), Body::Protocol(letter), when);
                }
                Effect::SetTimer { timer, after } => self.set_timer(node, timer, &after),
                Effect::CancelTimer(timer) => self.hosts[node.index()].put_timer(timer, None),
                Effect::NoteBroadcast { origin } => self.observer.broadcast(node, origin),
                Effect::NoteOverwrite(overwrite) => self.note_overwrite(*overwrite),
                Effect::Apply { origin, command, answer, sessions } => {
                    self.note_applied(node, origin, &command, last_write);
                    let reply = self.hosts[node.index()].machine.apply(&command, sessions);
                    if let (true, Some(call), Some(reply)) = (answer, command.call(), reply) {
                        self.reply(node, call.client, call.sequence, reply, self.when_applied());
                    }
                }
                Effect::Read { client, sequence, operation } => {
                    if let Some(reply) = self.hosts[node.index()].machine.read(&operation) {
                        self.reply(node, client, sequence, reply, self.when_applied());
                    }
                }
                // The client is this node itself.
                Effect::Reply { client, sequence, reply: reply @ Reply::Service(_) } => {
                    self.observer.routine.is_eventful = true;
                    self.meter_reply(client, sequence, &reply);
                    self.clients.hear(client, sequence, &reply, 0, self.steps);
                }
                Effect::Reply { client, sequence, reply } => {
                    self.reply(node, client, sequence, reply, When::AfterWrite)
                }
                Effect::TakeSnapshot => self.save_state(node),
                Effect::Restore(state) => {
                    self.hosts[node.index()].machine = KeyValue::restore(&state.records);
                    self.observer.restore(node, state.applied);
                }
                Effect::RefuseAdmin => self.scratch.is_refused = true,
                Effect::Exit => exits = true,
                Effect::HoldCitations { rules, meanwhile } => {
                    self.hold_citations(node, rules, *meanwhile);
                }
                Effect::Close(peer) => {
                    self.observer.routine.is_eventful = true;
                    self.break_connection(network::pair(node, peer));
                    self.links.notice(node, peer);
                    if self.is_reached(peer, node) {
                        self.notify_link_down(peer, node);
                    }
                }
            }
        }
        self.scratch.effects = effects;
        if exits {
            self.stop(node);
        }
    }

    /// Records an entry that a node applies in a step that began after `last_write`.
    fn note_applied(
        &mut self,
        node: NodeId,
        origin: Origin,
        command: &Command,
        last_write: WriteId,
    ) {
        // Replaying commits nothing, not even the entries of a history that an operator has discarded. Nor does a
        // Byzantine node commit anything by applying it.
        if self.scratch.is_replaying || !self.cluster().is_honest(node) {
            return self.observer.replay(node, command);
        }
        self.observer.consequences.note_applied(origin);
        if !command.is_internal() {
            self.observer.deliver(node, origin, command);
        }
        if self.stores_commit() {
            let disk = &mut self.hosts[node.index()].disk;
            disk.running_commit.advance(origin.counter, last_write, disk.synced, self.now);
        }
    }

    /// Gives a node the state of its state machine, before that state can change again.
    pub(super) fn save_state(&mut self, node: NodeId) {
        let records = self.hosts[node.index()].machine.save();
        let state = SavedState { records, applied: self.observer.position(node) };
        self.scratch.inputs.push_front((node, Input::Snapshot(state)));
    }

    /// When a reply from the state machine is sent. An entry that a leader has committed is already on a majority of disks,
    /// so the reply does not wait for later writes. In a leaderless protocol, a node applies first and fsyncs afterward,
    /// and a learner's node may do the same.
    fn when_applied(&self) -> When {
        let waits = !self.protocol.profile().is_led() || self.has_code();
        if waits { When::AfterWrite } else { When::Now }
    }

    fn reply(&mut self, node: NodeId, client: ClientId, sequence: u64, reply: Reply, when: When) {
        let seen = self.observer.position(node);
        let body = Body::Reply { sequence, reply, seen };
        self.hold_or_send(node, Endpoint::Client(client), body, when);
    }

    fn hold_or_send(&mut self, node: NodeId, to: Endpoint, body: Body, when: When) {
        let made_in = self.steps;
        let disk = &self.hosts[node.index()].disk;
        if when == When::AfterWrite && !disk.is_synced() {
            let after = disk.last_write();
            self.hosts[node.index()].held.push(UnsentMessage { after, to, body, made_in });
        } else {
            self.send_message(Endpoint::Node(node), to, body, made_in);
        }
    }

    fn hold_citations(&mut self, node: NodeId, rules: &[&'static Rule], meanwhile: Citation) {
        let host = &mut self.hosts[node.index()];
        if host.disk.is_synced() {
            return;
        }

        let write = host.disk.last_write();
        let held = self.scratch.citations.extract_if(.., |it| rules.contains(&it.rule));
        host.held_citations.extend(held.map(|citation| (write, citation)));
        self.scratch.citations.push(meanwhile);
    }

    /// Cites the rules that have waited for the fsync in progress. Returns true if there are any.
    pub(super) fn release_citations(&mut self, node: NodeId) -> bool {
        let host = &mut self.hosts[node.index()];
        let Some(sync) = &host.disk.syncing else { return false };

        let count = host.held_citations.partition_point(|(write, _)| *write <= sync.write);
        let released = host.held_citations.drain(..count);
        self.scratch.citations.extend(released.map(|(_, citation)| citation));
        count > 0
    }

    /// Starts an fsync of the writes so far, if none is in progress. An fsync that takes no time completes immediately.
    pub(super) fn begin_sync(&mut self, node: NodeId) {
        if !self.hosts[node.index()].disk.has_waiting_write() {
            return;
        }
        let order = self.scheduled + 1;
        let length = self.sync_time(node);
        let disk = &mut self.hosts[node.index()].disk;
        // With a manual network the clock does not advance, so equal times do not mean that writes arrived together.
        if !self.network_manual {
            disk.join(self.now);
        }
        if disk.begin(self.now, self.now + length, order) {
            self.scheduled = order;
            if length == Micros::ZERO {
                self.release_citations(node);
                self.disk_completes(node);
            }
        }
    }

    /// Completes the fsync in progress. The messages that waited for it are sent, and a notification is queued for the
    /// node.
    pub(super) fn disk_completes(&mut self, node: NodeId) {
        let host = &mut self.hosts[node.index()];
        let Some(write) = host.disk.complete() else { return };
        // Messages are held in the order of the writes that they wait for.
        let mut held = std::mem::take(&mut host.held);
        for message in held.drain(..held.partition_point(|message| message.after <= write)) {
            self.send_message(Endpoint::Node(node), message.to, message.body, message.made_in);
        }
        self.hosts[node.index()].held = held;
        self.scratch.inputs.push_back((node, Input::Synced(write)));
    }

    fn set_timer(&mut self, node: NodeId, timer: usize, after: &std::ops::RangeInclusive<Micros>) {
        let (own, usual) = (self.locals.election_timeout(node), *after.end());
        let after = own.filter(|_| self.timer_kind(timer) == TimerKind::Election).unwrap_or(after);
        let drawn = self.streams.length(Source::Timer(u16::from(node.0)), after);
        self.scheduled += 1;
        let host = &mut self.hosts[node.index()];
        let length = at_rate(drawn, host.clock);
        let pending = PendingTimer {
            due: self.now + length,
            length: drawn,
            longest: usual.max(*after.end()),
            order: self.scheduled,
            set_in: self.steps,
        };
        host.put_timer(timer, Some(pending));
    }

    /// The node at which a request's event happens. This is the client if it is a program whose messages use the network.
    pub(super) fn first_to_act(&self, client: ClientId, to: NodeId) -> NodeId {
        self.options.client_network.then(|| self.cluster().client(client)).flatten().unwrap_or(to)
    }

    /// Sends a client's command to a node: at once, or as a message.
    pub(super) fn send_request(
        &mut self,
        client: ClientId,
        sequence: u64,
        operation: Operation,
        to: NodeId,
    ) {
        if let Some(length) = self.options.client_retry {
            self.scheduled += 1;
            self.clients.set_retry(client, Some((self.now + length, self.scheduled)));
        }
        let seen = self.clients.seen(client);
        if let Some(node) = self.cluster().client(client) {
            let instruction = Instruction { client, sequence, operation, to };
            self.scratch.inputs.push_back((node, Input::Instruction(instruction)));
            self.run_inputs();
        } else if self.options.client_network {
            let body = Body::Request { sequence, operation, seen };
            self.send_message(Endpoint::Client(client), Endpoint::Node(to), body, self.steps);
        } else if !self.hosts[to.index()].is_awake() {
            self.counts.lost += 1;
            self.remark(|cluster| tr!("{to} does not respond.", to = cluster.name(to)));
        } else {
            let request = Request { client, sequence, operation, seen };
            self.receive(to, vec![request]);
            self.run_inputs();
        }
    }

    /// Sends a message: it gets its number, and is in flight or lost at a cut link or on a broken connection.
    fn send_message(&mut self, from: Endpoint, to: Endpoint, body: Body, made_in: u64) {
        if let (Endpoint::Client(client), Body::Reply { sequence, reply, seen }) = (to, &body)
            && (!self.options.client_network || self.load.has(client))
        {
            return self.hear(from, CallId { client, sequence: *sequence }, reply, *seen);
        }
        if from.node().zip(to.node()).is_some_and(|pair| self.is_immediate(pair)) {
            self.scratch.immediate.extend(self.scratch.telling.then(|| (from, to, body.kind())));
            return self.hand_over(from, to, body);
        }
        self.count(body.kind(), true);
        self.counts.total += 1;
        let number = self.counts.total;
        if let Some((sender, receiver)) = from.node().zip(to.node())
            && self.is_barred(sender, receiver)
        {
            self.counts.lost += 1;
            let is_cut = self.links.is_cut(sender, receiver);
            self.reset(sender, receiver);
            let (name, is_reply) = (body.kind(), body.is_reply());
            if self.scratch.telling {
                let sent_in = self.steps;
                let label = MessageLabel { number, kind: name, from, to, is_reply, sent_in };
                self.scratch.stopped.push(label);
                self.scratch.lost_at_once.push((from, to, body, made_in));
            }
            self.remark_loss(name, sender, receiver, is_cut);
            return;
        }
        let ends = (from.number(), to.number());
        let latency = self.streams.length(Source::Latency(ends.0, ends.1), &self.latency(from, to));
        let loss = from.node().zip(to.node()).and_then(|(from, to)| self.locals.loss(from, to));
        let loss = loss.unwrap_or(self.options.loss);
        let doomed =
            !self.network_manual && self.streams.happens(Source::Loss(ends.0, ends.1), loss);
        let packet = Packet {
            number,
            from,
            to,
            body,
            sent: self.now,
            due: self.now + latency,
            order: 0,
            made_in,
            sent_in: self.steps,
            doomed,
            is_changed: false,
            honest: None,
        };
        let doubled = !self.network_manual
            && self.options.duplicate > 0
            && !self.arrives_once(&packet)
            && self.streams.happens(Source::Duplicate(ends.0, ends.1), self.options.duplicate);
        let copy = doubled.then(|| packet.clone());
        self.schedule(packet);
        if let Some(copy) = copy {
            self.duplicate(copy);
        }
    }

    /// Puts a second copy of a message in flight, with a number and a delay of its own.
    pub(super) fn duplicate(&mut self, packet: Packet) {
        self.counts.total += 1;
        let ends = (packet.from.number(), packet.to.number());
        let latency = self
            .streams
            .length(Source::Duplicate(ends.0, ends.1), &self.latency(packet.from, packet.to));
        let (number, sent, due) = (self.counts.total, self.now, self.now + latency);
        self.count(packet.body.kind(), true);
        self.schedule(Packet { number, sent, due, doomed: false, ..packet });
    }

    /// Schedules a packet. With FIFO delivery, it does not overtake earlier packets.
    fn schedule(&mut self, mut packet: Packet) {
        self.scheduled += 1;
        packet.order = self.scheduled;
        if self.is_fifo(&packet) {
            let ahead = self
                .in_flight
                .iter()
                .filter(|other| (other.from, other.to) == (packet.from, packet.to));
            let last = ahead.map(|other| other.due).max();
            packet.due = last.map_or(packet.due, |last| packet.due.max(last));
        }
        self.in_flight.push(packet);
    }

    pub(super) fn count(&mut self, kind: &str, sent: bool) {
        // Equal constants usually have the same address, which is much faster to compare in WebAssembly.
        let is_it = |known: &&str| std::ptr::eq(*known, kind) || *known == kind;
        let kinds = self.counts.kinds;
        let of_client = || Some(kinds.len() + CLIENT_KINDS.iter().position(is_it)?);
        let place = kinds.iter().position(is_it).or_else(of_client);
        let counts = if sent { &mut self.counts.sent } else { &mut self.counts.delivered };
        if let Some(count) = place.and_then(|place| counts.get_mut(place)) {
            *count += 1;
        }
    }

    /// The number of messages that nodes have sent to each other, lost ones included.
    pub fn sent(&self) -> u64 {
        self.counts.sent.iter().take(self.protocol.messages().len()).sum()
    }
}

/// Converts a duration for a clock that runs at `thousandths` of normal speed. A nonzero duration never rounds to zero,
/// because a timer that is reset whenever it fires must let time pass.
pub(super) fn at_rate(length: Micros, thousandths: u32) -> Micros {
    if thousandths == 1000 {
        length
    } else {
        let length_there = length.0.saturating_mul(1000) / u64::from(thousandths.max(1));
        Micros(length_there.max(length.0.min(1)))
    }
}
