//! Preconditions of actions. An action that is impossible now returns the reason.

use super::scheduler::nodes_of;
use super::*;
use crate::protocol::options::OptionSpec;
use crate::sim::action::oracle_recipients;

impl World {
    /// Returns the reason if an action is impossible now.
    pub fn check(&self, action: &Action) -> Result<(), String> {
        let started = match action {
            Action::Admin { started, .. } => started.len(),
            _ => 0,
        };
        // A schedule may have left out the step in which a node joined.
        match action.nodes().iter().all(|node| node.index() < self.hosts.len() + started) {
            true => self.check_programs(action).and_then(|()| self.check_nodes(action)),
            false => Err("that node has not been added yet".to_string()),
        }
    }

    /// A client of a service has to run, and to ask one of its servers; and no program is a member.
    fn check_programs(&self, action: &Action) -> Result<(), String> {
        let cluster = self.cluster();
        match action {
            _ if !cluster.has_programs() => Ok(()),
            Action::Request { client, to, .. } | Action::Retry { client, to } => {
                let Some(node) = cluster.client(*client) else {
                    let kind = self.protocol.profile().programs.first().copied();
                    let clients = cluster.list(cluster.running(kind).iter());
                    return Err(format!("client {client} does not exist; choose from {clients}"));
                };
                let servers = cluster.servers(node);
                match servers.contains(*to) {
                    true => self.check_awake(node),
                    false => Err(format!(
                        "{client} can only connect to {}",
                        cluster.list(servers.iter())
                    )),
                }
            }
            Action::Admin { .. } | Action::Snapshot(_) | Action::Disk(_) | Action::Backup(_) => {
                match action.nodes().iter().find(|node| cluster.program(*node).is_some()) {
                    Some(node) => Err(format!(
                        "{} is not a cluster member, and this action applies only to members",
                        cluster.name(node)
                    )),
                    None => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    pub(super) fn check_awake(&self, node: NodeId) -> Result<(), String> {
        let (host, name) = (self.host(node), self.cluster().name(node));
        match host.process {
            None => Err(format!("{name} is down")),
            Some(_) if host.paused => Err(format!("{name} is paused")),
            Some(_) => Ok(()),
        }
    }

    fn check_message(&self, action: &Action, number: u64) -> Result<(), String> {
        let packet = self.in_flight.iter().find(|packet| packet.number == number);
        let packet = packet.ok_or_else(|| format!("message #{number} is not in flight"))?;
        match (action, packet.to.node()) {
            (Action::Duplicate(_), _)
                if self.arrives_once(packet) && nodes_of(packet).is_some() =>
            {
                Err(format!(
                    "message #{number} cannot be duplicated, because a FIFO connection such as TCP never delivers a message twice"
                ))
            }
            (Action::Deliver(_), Some(node)) if self.is_receiver_paused(packet) => Err(format!(
                "{0} is paused and cannot receive the message; use `resume {0}` first",
                self.cluster().name(node)
            )),
            (Action::Deliver(_), Some(_)) => self.check_order_of_arrival(packet),
            // A message that only waits behind a held one would leave with it, so it can be held too.
            (Action::Hold(_), _) if self.on_hold.contains(&number) => {
                Err(format!("message #{number} is already held"))
            }
            (Action::Release(_), _) if !self.is_held(packet) => {
                Err(format!("message #{number} is not held"))
            }
            (Action::Change(_, lie), _) => self.changed_body(packet, lie).map(drop),
            _ => Ok(()),
        }
    }

    fn check_nodes(&self, action: &Action) -> Result<(), String> {
        let name = |node: NodeId| self.environment.cluster.name(node);
        let host = |node: NodeId| &self.hosts[node.index()];
        let awake = |node: NodeId| self.check_awake(node);
        match action {
            Action::Deliver(number)
            | Action::Drop(number)
            | Action::Duplicate(number)
            | Action::Delay(number, _)
            | Action::Hold(number)
            | Action::Release(number)
            | Action::Change(number, _) => self.check_message(action, *number),
            Action::Byzantine(node) => self.check_byzantine(*node),
            Action::Fire(node, timer) => self.check_timer(*node, *timer),
            Action::Sync(node) if host(*node).disk.syncing.is_none() => {
                Err(format!("{} has no fsync in progress", name(*node)))
            }
            Action::Sync(node) | Action::Crash(node) | Action::Pause(node)
                if host(*node).process.is_none() =>
            {
                awake(*node)
            }
            Action::Sync(node) if host(*node).paused => Err(format!(
                "{0} is paused and cannot finish its fsync; use `resume {0}` first",
                name(*node)
            )),
            Action::Pause(node) if host(*node).paused => {
                Err(format!("{} is already paused", name(*node)))
            }
            Action::Resume(node) if !host(*node).paused => {
                Err(format!("{} is not paused", name(*node)))
            }
            Action::Restart(node) if host(*node).process.is_some() => Err(format!(
                "{0} is already running: to reboot it, use `crash {0}` first",
                name(*node)
            )),
            Action::Heal(links)
                if !links.iter().any(|(from, to)| self.links.is_cut(*from, *to)) =>
            {
                Err("none of these links is cut".to_string())
            }
            Action::Propose { proposer, value, round } => match self.protocol.profile().workload {
                Workload::Transaction(_) => {
                    awake(*proposer)?;
                    self.check_request_to_decide(*proposer, value, *round)
                }
                _ => self.check_proposer(*proposer).and_then(|()| awake(*proposer)),
            },
            Action::Elect { leader, followers } => {
                self.check_oracle()?;
                oracle_recipients(*leader, followers).into_iter().try_for_each(awake)
            }
            Action::Admin { to, .. } => {
                self.check_administered().and_then(|()| awake(*to))?;
                if self.status(*to).is_some_and(|status| status.leads) {
                    return Ok(());
                }
                Err(format!(
                    "{} is not the leader, and only a leader takes this request: send it to {}",
                    name(*to),
                    self.leader.map_or("a node that has won an election", name)
                ))
            }
            Action::Disk(action) => self.check_disk_action(*action),
            Action::Backup(action) => self.check_backup_action(action),
            Action::Tell(told) => {
                told.message(self.protocol, self.cluster()).and_then(|_| awake(told.to))
            }
            Action::Snapshot(node) => self.check_administered().and_then(|()| awake(*node)),
            Action::Request { client, operation, to } => {
                self.check_request(*client, operation, *to)
            }
            Action::Retry { client, .. } => self.check_retry(*client),
            Action::Set { option, value } => {
                check_setting(self.protocol, &self.environment.rules_off, option, value)?;
                self.environment.settings.clone().set(option, value)?;
                self.check_presumption(option)?;
                self.check_quorum_size(option, value)
            }
            Action::Clock(_, 0) => {
                Err("a clock's rate cannot be 0; pause the node instead".to_string())
            }
            Action::Rule(rule, false) if !rule.can_be_off() => {
                Err(format!("{} cannot be turned off", rule.id))
            }
            _ => Ok(()),
        }
    }

    fn check_request(
        &self,
        client: ClientId,
        operation: &Operation,
        to: NodeId,
    ) -> Result<(), String> {
        match self.protocol.profile().workload {
            Workload::Proposals(_) => {
                Err(format!("{} does not take client requests", self.protocol.profile().title))
            }
            Workload::Transaction(_) => self.check_read_of_participant(operation, to),
            Workload::Requests if self.load.has(client) => {
                Err(format!("{client} is reserved for the load generator; use c1 instead"))
            }
            Workload::Requests if *operation == Operation::Noop && self.has_wary_clients() => {
                Err("a client cannot send a no-op, because it has no result on which the replicas could agree".into())
            }
            Workload::Requests => Ok(()),
        }
    }

    fn check_retry(&self, client: ClientId) -> Result<(), String> {
        match (self.clients.get(client), self.protocol.refusals().retried_writes) {
            (None, _) => Err(format!("{client} has not sent a command yet")),
            (Some(known), Some(why)) if !known.operation.is_read() => Err(format!(
                "{client} cannot retry a write, because {why}: read the key to see whether the write took effect"
            )),
            _ => Ok(()),
        }
    }

    /// Quorum sizes are fixed once a run has started, because new quorums might not intersect the earlier ones.
    fn check_quorum_size(&self, option: &str, value: &str) -> Result<(), String> {
        let mut cluster = self.cluster().clone();
        cluster.configure(option, value)?;
        let is_new = |node| self.status(node).is_some_and(|it| it.epoch.number == 0);
        let is_unstarted = self.steps == 0 && cluster.nodes().all(is_new);
        if is_unstarted || cluster.quorums() == self.cluster().quorums() {
            return Ok(());
        }
        Err(format!(
            "\"{option}\" cannot change during a run, because the new quorums might not intersect the earlier ones; set it right after the `cluster` line"
        ))
    }

    /// Returns the reason if this node's member role is not to propose.
    fn check_proposer(&self, node: NodeId) -> Result<(), String> {
        let Workload::Proposals(role) = self.protocol.profile().workload else {
            let title = self.protocol.profile().title;
            return Err(format!(
                "{title} takes client requests, so you cannot ask a node to propose a value"
            ));
        };
        let cluster = &self.environment.cluster;
        let plays = cluster.role(node);
        match plays {
            Some(other) if !other.plays(role) => {
                let proposers = cluster.list(cluster.with_role(role));
                let name = cluster.name(node);
                let (does, is) = (role.name, other.name);
                Err(format!(
                    "{name} is not a {does} (its role is {is}); only {proposers} can propose"
                ))
            }
            _ => Ok(()),
        }
    }

    /// Returns the reason if no oracle says who leads, with the option that would change it.
    fn check_oracle(&self) -> Result<(), String> {
        if self.protocol.has_oracle(&self.environment.settings) {
            return Ok(());
        }
        let title = self.protocol.profile().title;
        let offers_one = |option: &&&OptionSpec| option.words().contains(&"oracle");
        Err(match self.protocol.profile().options.iter().find(offers_one) {
            Some(OptionSpec { name, .. }) => {
                format!(
                    "{title} elects its leader by voting; to pick the leader yourself, use `set {name} oracle` first"
                )
            }
            None => format!("`elect` needs a leader oracle, and {title} does not have one"),
        })
    }

    /// Returns the reason if nobody can change the members, the leader or the logs.
    fn check_administered(&self) -> Result<(), String> {
        let profile = self.protocol.profile();
        match profile.is_administered {
            true => Ok(()),
            false => Err(format!(
                "this simulation of {} does not support membership changes, leadership transfer or snapshots; try Raft",
                profile.title
            )),
        }
    }

    /// On a connection the message sent first arrives first, also by hand.
    fn check_order_of_arrival(&self, packet: &Packet) -> Result<(), String> {
        let ways = (packet.from, packet.to);
        let is_ahead =
            |other: &&Packet| (other.from, other.to) == ways && other.number < packet.number;
        match self.in_flight.iter().find(is_ahead) {
            Some(ahead) if self.is_in_stream(packet) => Err(format!(
                "message #{} must be delivered first, because this connection is FIFO",
                ahead.number
            )),
            _ => Ok(()),
        }
    }

    fn check_timer(&self, node: NodeId, timer: usize) -> Result<(), String> {
        let host = &self.hosts[node.index()];
        let name = self.environment.cluster.name(node);
        if host.process.is_none() {
            return Err(format!("{name} is down"));
        }
        if host.paused {
            return Err(format!(
                "{name} is paused, so its timers cannot fire; use `resume {name}` first"
            ));
        }
        if host.timers[timer].is_some() {
            return Ok(());
        }
        let set = host.timers.iter().enumerate().filter(|(_, pending)| pending.is_some());
        let set: Vec<&str> = set.map(|(index, _)| self.protocol.timer(index).name).collect();
        let has = if set.is_empty() { "none".to_string() } else { set.join(", ") };
        Err(format!(
            "{name}'s {} timer is not running; running timers: {has}",
            self.protocol.timer(timer).name
        ))
    }
}
