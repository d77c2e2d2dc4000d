//! Performs actions on the world. An impossible action returns the reason and changes nothing.

use super::effects::at_rate;
use super::scheduler::{label, nodes_of};
use super::*;
use crate::protocol::cluster::NodeSet;
use crate::protocol::fact::fill;
use crate::protocol::inspect::Variable;
use crate::protocol::membership::{AdminRequest, JoinAs};
use crate::protocol::rule::Rule;
use crate::sim::action::{Told, oracle_recipients};
use crate::translation::{msg, tr};

impl World {
    /// Performs an action, and returns its event if it is one.
    pub fn perform(&mut self, action: &Action, explain: bool) -> Result<Option<Event>, String> {
        self.check(action)?;
        self.actions += 1;
        self.scratch.telling = explain;
        if action.is_event() {
            return Ok(Some(self.perform_event(action)));
        }
        match action {
            Action::Set { option, value } => {
                check_setting(self.protocol, &self.environment.rules_off, option, value)?;
                let environment = Rc::make_mut(&mut self.environment);
                environment.settings.set(option, value)?;
                environment.cluster.configure(option, value)?;
                self.options = NetworkOptions::new(&self.environment.settings);
                self.configure_load();
            }
            Action::SetLocal(local) => self.locals.set(local.clone()),
            Action::Clock(node, thousandths) => self.set_clock(*node, *thousandths),
            Action::Rule(rule, on) => self.switch_rule(rule, *on),
            Action::TimersManual(manual) => self.timers_manual = *manual,
            Action::NetworkManual(manual) => self.network_manual = *manual,
            Action::Wait(until) => self.now = self.now.max(*until),
            _ => {}
        }
        Ok(None)
    }

    fn switch_rule(&mut self, rule: &'static Rule, is_on: bool) {
        let environment = Rc::make_mut(&mut self.environment);
        let before = self.protocol.quorum_without(&environment.cluster, &environment.rules_off);

        environment.rules_off.retain(|known| *known != rule);
        if !is_on {
            environment.rules_off.push(rule);
        }

        // The picture and the explanations read the size of a quorum from the cluster.
        let quorum = self.protocol.quorum_without(&environment.cluster, &environment.rules_off);
        if quorum != before {
            environment.cluster.adapt_quorums(self.protocol.profile(), quorum);
        }
    }

    fn perform_event(&mut self, action: &Action) -> Event {
        match action {
            Action::Deliver(number) => self.arrive(self.place_of(*number), true),
            Action::Drop(number) => self.drop_message(self.place_of(*number)),
            Action::Duplicate(number) => self.duplicate_message(self.place_of(*number)),
            Action::Delay(number, by) => self.delay_message(self.place_of(*number), *by),
            Action::Hold(number) => self.hold_message(self.place_of(*number)),
            Action::Release(number) => self.release_message(self.place_of(*number)),
            Action::Fire(node, timer) => self.fire(*node, *timer, true),
            Action::Sync(node) => self.complete_sync(*node, true),
            Action::Crash(node) => self.crash_event(*node),
            Action::Restart(node) => self.restart_event(*node),
            Action::Wipe(node) => self.wipe_event(*node),
            Action::Pause(node) => self.pause_event(*node, true),
            Action::Resume(node) => self.pause_event(*node, false),
            Action::Cut(links) => self.cut_event(links),
            Action::Heal(links) => self.heal_event(links),
            Action::Request { client, operation, to } => {
                self.request_event(*client, operation, *to)
            }
            Action::Propose { proposer, value, round } => {
                self.propose_event(*proposer, value, *round)
            }
            Action::Retry { client, to } => self.retry(*client, Some(*to)),
            Action::Elect { leader, followers } => self.elect_event(*leader, followers),
            Action::Admin { request, to, started } => self.admin_event(*request, *to, started),
            Action::Snapshot(node) => self.snapshot_event(*node),
            Action::Disk(action) => self.disk_event(*action),
            Action::Backup(action) => self.backup_event(action),
            Action::Tell(told) => self.tell_event(told),
            Action::Byzantine(node) => self.byzantine_event(*node),
            Action::Change(number, lie) => self.change_event(self.place_of(*number), lie),
            _ => unreachable!("this action does not produce an event"),
        }
    }

    fn place_of(&self, number: u64) -> usize {
        self.in_flight.iter().position(|packet| packet.number == number).unwrap_or_default()
    }

    fn drop_message(&mut self, place: usize) -> Event {
        let packet = self.in_flight.remove(place);
        let label = label(&packet);
        let mut event = self.begin(EventKind::Lose, packet.to.node(), Cause::You, true);
        self.counts.lost += 1;
        let (from, to) = (self.endpoint_name(packet.from), self.endpoint_name(packet.to));
        self.remark(|_| {
            tr!("The {kind} message from {from} to {to} is dropped.", kind = label.kind, from, to)
        });
        event.message = Some(label);
        if let Some((a, b)) = nodes_of(&packet).filter(|pair| self.is_connection(*pair)) {
            self.break_connection((a, b));
            if self.network_manual {
                for (me, peer) in [(a, b), (b, a)] {
                    if self.hosts[me.index()].is_awake() {
                        self.notify_link_down(me, peer);
                    }
                }
            }
            self.run_inputs();
        }
        self.finish(event)
    }

    fn duplicate_message(&mut self, place: usize) -> Event {
        let packet = self.in_flight[place].clone();
        let mut event = self.begin(EventKind::Duplicate, packet.to.node(), Cause::You, true);
        event.message = Some(label(&packet));
        let kind = packet.body.kind();
        self.duplicate(packet);
        let number = self.counts.total;
        self.remark(|_| {
            tr!("The network duplicates the {kind} message, as #{number}.", kind, number)
        });
        self.finish(event)
    }

    fn delay_message(&mut self, place: usize, by: Micros) -> Event {
        self.scheduled += 1;
        let order = self.scheduled;
        let packet = &mut self.in_flight[place];
        // A message that is overdue, as after a pause or a hold, would arrive now, so its delay counts from now.
        let start = if self.delays_from_due { packet.due } else { packet.due.max(self.now) };
        packet.due = start + by;
        packet.order = order;
        let (label, to, due) = (label(packet), packet.to.node(), packet.due);
        let (ways, number) = ((packet.from, packet.to), packet.number);
        if self.is_fifo(&self.in_flight[place]) {
            // With FIFO delivery, later messages on the same link wait for this one.
            for behind in &mut self.in_flight[place + 1..] {
                if (behind.from, behind.to) == ways && behind.number > number {
                    self.scheduled += 1;
                    behind.order = self.scheduled;
                    behind.due = behind.due.max(due);
                }
            }
        }
        let mut event = self.begin(EventKind::Delay, to, Cause::You, true);
        self.remark(|_| {
            tr!("The {kind} message is delayed by {by}.", kind = label.kind, by = by.in_prose())
        });
        event.message = Some(label);
        self.finish(event)
    }

    /// The message is never in flight, so it counts as delivered but not as sent.
    fn tell_event(&mut self, told: &Told) -> Event {
        let Ok(message) = told.message(self.protocol, self.cluster()) else {
            unreachable!("the message was checked")
        };
        let mut event = self.begin(EventKind::Tell, Some(told.to), Cause::You, true);
        let (from, to) = (Endpoint::Node(told.from), Endpoint::Node(told.to));
        let (kind, is_reply) = (message.kind(), message.is_reply());
        self.counts.total += 1;
        let (number, sent_in) = (self.counts.total, self.steps);
        event.message = Some(MessageLabel { number, kind, from, to, is_reply, sent_in });
        self.count(kind, false);
        self.remark(|cluster| {
            let (to, from) = (cluster.name(told.to), cluster.name(told.from));
            tr!("The scenario sends {kind} to {to} on behalf of {from}.", kind, to, from)
        });
        self.hand_over(from, to, Body::Protocol(message));
        self.run_inputs();
        self.finish(event)
    }

    fn crash_event(&mut self, node: NodeId) -> Event {
        let event = self.begin(EventKind::Crash, Some(node), Cause::You, true);
        self.remark(|cluster| {
            let lost = if cluster.program(node).is_some() {
                tr!("All of its state")
            } else {
                tr!("Any state that is not on its disk")
            };
            tr!("{node} crashes. {lost} is lost.", node = cluster.name(node), lost)
        });
        let disk = &self.host(node).disk;
        match self.stores_commit() {
            true => self.kill(node, Some(disk.running_commit.durable(disk.synced, self.now))),
            false => self.stop(node),
        }
        self.run_inputs();
        self.finish(event)
    }

    /// Shuts the process down if it is running, which stores its commit index.
    pub(super) fn stop(&mut self, node: NodeId) {
        if self.host(node).process.is_some() {
            self.kill(node, self.protocol.recovery().and_then(|_| self.last_committed(node)));
        }
    }

    /// Ends the process. The disk keeps everything that was fsynced, and this commit index.
    fn kill(&mut self, node: NodeId, commit: Option<u64>) {
        let host = &mut self.hosts[node.index()];
        if let Some(index) = commit {
            host.disk.note_commit(index);
        }
        host.process = None;
        host.paused = false;
        host.disk.crash();
        host.held.clear();
        host.held_citations.clear();
        host.queue.clear();
        host.timers.fill(None);
        host.next_timer = None;
        host.machine = KeyValue::default();
        host.variables = Tracker::default();
        self.observer.crash(node);
        for peer in self.cluster().others(node) {
            if self.is_connection((node, peer)) {
                self.break_connection(network::pair(node, peer));
                self.links.notice(node, peer);
            }
        }
        self.scratch.changed.push(node);
    }

    fn restart_event(&mut self, node: NodeId) -> Event {
        let event = self.begin(EventKind::Restart, Some(node), Cause::You, true);
        self.remark(|cluster| {
            let me = cluster.name(node);
            match cluster.program(node) {
                Some(_) => tr!("{me} restarts.", me),
                None => tr!("{me} restarts from its disk.", me),
            }
        });
        self.start(node);
        self.finish(event)
    }

    fn wipe_event(&mut self, node: NodeId) -> Event {
        let event = self.begin(EventKind::Wipe, Some(node), Cause::You, true);
        self.stop(node);
        self.replace_disk(node, self.protocol.empty_disk(node, self.cluster()));
        let can_start = self.take_latest_id(node);
        self.remark(|cluster| match (can_start, cluster.name(node)) {
            (true, node) => tr!("{node} restarts with an empty disk.", node),
            (false, node) => tr!(
                "{node}'s disk is erased. {node} was removed, so it stays down until it is added again.",
                node
            ),
        });
        if can_start {
            self.start(node)
        } else {
            self.run_inputs()
        }
        self.finish(event)
    }

    /// Gives a stopped node another disk. The replacement node is not bound by what the old node did.
    pub(super) fn replace_disk(&mut self, node: NodeId, disk: AnyStable) {
        self.protocol.forget(&mut self.ghost, node);
        self.hosts[node.index()].disk = Disk::new(disk);
    }

    fn pause_event(&mut self, node: NodeId, paused: bool) -> Event {
        let kind = if paused { EventKind::Pause } else { EventKind::Resume };
        let event = self.begin(kind, Some(node), Cause::You, true);
        self.remark(|cluster| match (paused, cluster.name(node)) {
            (true, me) => {
                tr!("{me} pauses: it stops processing, and incoming messages queue up.", me)
            }
            (false, me) => tr!("{me} resumes.", me),
        });
        let host = &mut self.hosts[node.index()];
        (host.paused, host.awake_since) = (paused, self.now);
        self.run_inputs();
        self.finish(event)
    }

    fn cut_event(&mut self, links: &[(NodeId, NodeId)]) -> Event {
        let event = self.begin(EventKind::Cut, None, Cause::You, true);
        let lost_before = self.counts.lost;
        for (from, to) in links {
            self.links.cut(*from, *to);
            if self.is_connection((*from, *to)) {
                self.break_connection(network::pair(*from, *to));
            }
        }
        self.lose_where(|packet| nodes_of(packet).is_some_and(|ends| links.contains(&ends)));
        let lost = self.counts.lost - lost_before;
        self.remark(|cluster| link_words::cut(cluster, links, lost));
        self.finish(event)
    }

    fn heal_event(&mut self, links: &[(NodeId, NodeId)]) -> Event {
        let event = self.begin(EventKind::Heal, None, Cause::You, true);
        for (from, to) in links {
            if self.links.is_cut(*from, *to) && self.protocol.service().is_some() {
                self.hosts[from.index()].healed_at.insert(*to, self.now);
            }
            self.links.heal(*from, *to);
        }
        self.remark(|cluster| link_words::healed(cluster, links));
        self.run_inputs();
        self.finish(event)
    }

    fn request_event(&mut self, client: ClientId, operation: &Operation, to: NodeId) -> Event {
        let event =
            self.begin(EventKind::Request, Some(self.first_to_act(client, to)), Cause::You, true);
        let step = self.steps;
        let sequence = self.clients.ask(client, operation.clone(), to, step);
        let (call, committed) = (CallId { client, sequence }, self.observer.committed_len() as u64);
        self.observer.consequences.reads.ask(call, operation, step, committed);
        self.tickets.insert(client, self.meter.ask(self.now));
        self.await_replies(call);
        let service = self.protocol.service();
        let caveat = service
            .filter(|_| self.scratch.telling)
            .and_then(|service| service.caveat(&self.ghost, self.cluster(), client, operation));
        self.remark(|cluster| {
            let told =
                service.and_then(|service| service.told(client, operation)).unwrap_or_else(|| {
                    let typed = service.and_then(|service| service.as_typed(operation));
                    tr!(
                        "{client} sends {command} to {node}.",
                        client,
                        command = in_sentence(&typed.unwrap_or_else(|| operation.to_string())),
                        node = cluster.name(to)
                    )
                });
            Vec::from_iter([told].into_iter().chain(caveat)).join(" ")
        });
        self.send_request(client, sequence, operation.clone(), to);
        self.finish(event)
    }

    fn propose_event(&mut self, proposer: NodeId, value: &Operation, round: Option<u64>) -> Event {
        let event = self.begin(EventKind::Propose, Some(proposer), Cause::You, true);
        let is_transaction = !self.coordinators().is_empty();
        self.remark(|cluster| match (cluster.name(proposer), value.to_string()) {
            (node, decide) if is_transaction => {
                tr!("{node} is asked to {decide} the transaction.", node, decide)
            }
            (proposer, value) => {
                tr!(
                    "{proposer} is asked to propose {value}.",
                    proposer,
                    value = in_sentence(&value)
                )
            }
        });
        self.send_proposal(proposer, value, round);
        self.finish(event)
    }

    pub(super) fn send_proposal(&mut self, to: NodeId, value: &Operation, round: Option<u64>) {
        if self.coordinators().contains(to) {
            self.note_request_to_decide(value);
        }

        let proposal = Proposal { value: Command::new(value.clone(), None), round };
        self.scratch.inputs.push_back((to, Input::Propose(proposal)));
        self.run_inputs();
    }

    /// The oracle's choice reaches all the nodes that it names in one step, the leader first.
    fn elect_event(&mut self, leader: NodeId, followers: &[NodeId]) -> Event {
        let event = self.begin(EventKind::Elect, Some(leader), Cause::You, true);
        let named = oracle_recipients(leader, followers);
        self.remark(|cluster| {
            tr!(
                "The oracle tells {count} nodes that {leader} is the leader.",
                count = named.len(),
                leader = cluster.name(leader)
            )
        });
        self.reconnect(&named);
        for node in named {
            self.scratch.inputs.push_back((node, Input::Elect(leader)));
        }
        self.run_inputs();
        self.finish(event)
    }

    /// Passes an operator's request to the leader. Joining servers are started unless the leader rejects the request.
    fn admin_event(&mut self, request: AdminRequest, to: NodeId, started: &[String]) -> Event {
        let kind = match request {
            AdminRequest::Transfer(_) => EventKind::Transfer,
            _ => EventKind::Reconfigure,
        };
        let mut event = self.begin(kind, Some(to), Cause::You, true);
        let before = Rc::clone(&self.environment);
        for name in started {
            self.join(name);
        }
        self.remark(|cluster| {
            tr!(
                "An operator asks {node} {change}.",
                node = cluster.name(to),
                change = requested_change(cluster, &request)
            )
        });
        self.scratch.is_refused = false;
        let input = match self.protocol.service() {
            Some(_) => Input::ServiceAdmin(request, self.connected_peers(to)),
            None => Input::Admin(request),
        };
        self.scratch.inputs.push_back((to, input));
        self.run_inputs();
        let first = before.cluster.size();
        if self.scratch.is_refused {
            event.kind = EventKind::Refuse;
            self.hosts.truncate(first);
            self.environment = before;
        }
        self.operator.has_changed_members |= event.kind == EventKind::Reconfigure;
        for node in self.environment.cluster.nodes().skip(first) {
            self.extend_partition(node, to);
            self.start(node);
        }
        if event.kind == EventKind::Reconfigure {
            self.renew_ids(request, to);
        }
        self.finish(event)
    }

    /// Adds a server with an empty disk, without starting it.
    fn join(&mut self, name: &str) {
        let environment = Rc::make_mut(&mut self.environment);
        environment.cluster.join(name.to_string());
        let node = NodeId(self.hosts.len() as u8);
        let disk = self.protocol.empty_disk(node, &environment.cluster);
        self.hosts.push(Host::new(self.protocol, disk));
    }

    /// Puts a new server on one side of a partition, so that it does not join the sides. That is the side of the server that was
    /// asked to add it, unless that server is isolated.
    fn extend_partition(&mut self, new: NodeId, asked: NodeId) {
        let cluster = self.cluster();
        let servers =
            cluster.nodes().filter(|node| *node < new && cluster.program(*node).is_none());
        let servers = NodeSet::from_iter(servers);
        let side_of = |first: NodeId| {
            let mut side = NodeSet::from(first);
            let is_linked =
                |one, other| !self.links.is_cut(one, other) || !self.links.is_cut(other, one);
            while let Some(next) = (servers - side)
                .iter()
                .find(|node| side.iter().any(|known| is_linked(known, *node)))
            {
                side = side | next.into();
            }
            side
        };

        let mut side = side_of(asked);
        if side.len() == 1 {
            side = servers.iter().map(side_of).find(|other| other.len() > 1).unwrap_or(side);
        }

        for other in (servers - side).iter() {
            self.links.cut(new, other);
            self.links.cut(other, new);
            self.lose_where(|packet| nodes_of(packet) == Some((other, new)));
        }
    }

    fn snapshot_event(&mut self, node: NodeId) -> Event {
        let event = self.begin(EventKind::Snapshot, Some(node), Cause::You, true);
        self.remark(|cluster| {
            tr!("An operator asks {node} to take a snapshot.", node = cluster.name(node))
        });
        self.save_state(node);
        self.run_inputs();
        self.finish(event)
    }

    /// Sets a node's clock rate. The remaining time of its pending timers also runs at the new rate.
    fn set_clock(&mut self, node: NodeId, thousandths: u32) {
        let now = self.now;
        let host = &mut self.hosts[node.index()];
        for pending in host.timers.iter_mut().flatten() {
            let rest = Micros(
                pending.due.saturating_sub(now).0.saturating_mul(u64::from(host.clock)) / 1000,
            );
            pending.due = now + at_rate(rest, thousandths);
        }
        host.clock_set = (now, host.time_at(now));
        host.clock = thousandths;
        host.find_next_timer();
    }
}

/// The change that an operator asks for, as part of a sentence: "to add F".
fn requested_change(cluster: &Cluster, request: &AdminRequest) -> String {
    match request {
        AdminRequest::Add(server, JoinAs::Member) => {
            tr!("to add {server}", server = cluster.name(*server))
        }
        AdminRequest::Add(server, JoinAs::Learner) => {
            tr!("to add {server} as a learner", server = cluster.name(*server))
        }
        AdminRequest::Add(server, JoinAs::Voter) => {
            tr!("to add {server} directly as a voter", server = cluster.name(*server))
        }
        AdminRequest::Promote(server) => tr!("to promote {server}", server = cluster.name(*server)),
        AdminRequest::Remove(server) => tr!("to remove {server}", server = cluster.name(*server)),
        AdminRequest::Reconfigure(voters) => fill(
            msg!("to change the configuration to {voters}"),
            &[("voters", voters.value(cluster))],
        ),
        AdminRequest::Transfer(server) => {
            tr!("to transfer leadership to {server}", server = cluster.name(*server))
        }
    }
}
