//! The fault injector, which turns a fault from the menu into an action by choosing its node, link or message.

use super::run_config::{Fault, RunConfig};
use crate::protocol::cluster::{ClientId, MemberRole, NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::protocol::membership::{AdminRequest, JoinAs};
use crate::protocol::options::OptionValue;
use crate::protocol::profile::Workload;
use crate::protocol::time::Micros;
use crate::protocol::transaction::{ABORT, COMMIT};
use crate::protocol::value::Value;
use crate::sim::action::Action;
use crate::sim::world::World;
use rand::RngExt;
use rand::seq::{IndexedRandom, IteratorRandom};
use rand_chacha::ChaCha8Rng;

type Link = (NodeId, NodeId);

/// Chooses the actions of one run.
pub struct FaultInjector {
    config: RunConfig,
    rng: ChaCha8Rng,
    /// The number of writes and proposals so far. Every put writes a unique value, so that a read shows which put it saw.
    written: u32,
}

impl FaultInjector {
    /// Creates an injector for a run config, with the random generator that produced the config.
    pub fn new(config: RunConfig, rng: ChaCha8Rng) -> Self {
        FaultInjector { config, rng, written: 0 }
    }

    /// The run config, in words.
    pub fn config(&self) -> String {
        self.config.to_string()
    }

    /// Leaves out the faults that would stall the cluster, because a censor is already attacking it.
    pub(crate) fn spare_the_network(&mut self) {
        use Fault::{Crash, Cut, CutOneWay, Pair, Partition, Pause};
        self.config
            .menu
            .retain(|(fault, _)| ![Crash, Cut, CutOneWay, Pair, Partition, Pause].contains(fault));
    }

    /// Decides at random whether the injector acts next, instead of the world.
    pub(crate) fn has_the_turn(&mut self, world: &World) -> bool {
        self.rng.random_ratio(self.config.pace, 1000) || is_dormant(world)
    }

    /// The next actions on the world. The list is empty if the chosen fault is not possible.
    pub fn choose(&mut self, world: &World) -> Vec<Action> {
        let drawn = self.config.menu.choose_weighted(&mut self.rng, |(_, weight)| *weight);
        // Almost any fault aborts a transaction that has not begun, and the rest of such a run would test little.
        let is_waiting = self.written == 0 && world.acting_coordinator().is_some();
        let is_waiting = is_waiting || is_dormant(world);
        let fault = drawn.ok().filter(|_| !is_waiting).map_or(Fault::Ask, |(fault, _)| *fault);
        match fault {
            Fault::Partition => self.new_cuts(world, Self::two_groups),
            Fault::Pair => self.new_cuts(world, Self::all_but_one_link),
            _ => self.one_act(fault, world).into_iter().collect(),
        }
    }

    fn one_act(&mut self, fault: Fault, world: &World) -> Option<Action> {
        let (rng, longest) = (&mut self.rng, self.config.longest_delay.0 as u32);
        let nodes = |wanted: &dyn Fn(NodeId) -> bool| -> Vec<NodeId> {
            world.cluster().nodes().filter(|node| wanted(*node)).collect()
        };
        let up = |node: NodeId| world.host(node).process.is_some();
        let paused = |node: NodeId| world.host(node).paused;
        Some(match fault {
            Fault::Ask => {
                return match world.protocol().profile().workload {
                    _ if world.cluster().has_programs() => self.instruct(world),
                    Workload::Requests => self.ask(world),
                    Workload::Proposals(role) => self.propose(role, world),
                    Workload::Transaction(_) => self.ask_to_decide(world),
                };
            }
            Fault::Crash => Action::Crash(nodes(&up).choose(rng).copied()?),
            Fault::Restart => Action::Restart(nodes(&|node| !up(node)).choose(rng).copied()?),
            Fault::Pause => {
                Action::Pause(nodes(&|node| up(node) && !paused(node)).choose(rng).copied()?)
            }
            Fault::Resume => Action::Resume(nodes(&paused).choose(rng).copied()?),
            Fault::CutOneWay => Action::Cut(vec![links(world).choose(rng).copied()?]),
            Fault::Cut => {
                let (a, b) = links(world).choose(rng).copied()?;
                Action::Cut(vec![(a, b), (b, a)])
            }
            Fault::HealOne => {
                let cuts: Vec<Link> = world.links().cuts().collect();
                Action::Heal(vec![cuts.choose(rng).copied()?])
            }
            Fault::HealAll => {
                let cuts: Vec<Link> = world.links().cuts().collect();
                if cuts.is_empty() {
                    return None;
                }
                Action::Heal(cuts)
            }
            Fault::Drop => Action::Drop(message(rng, world)?),
            Fault::Duplicate => Action::Duplicate(message(rng, world)?),
            Fault::HoldBack => {
                let number = message(rng, world)?;
                Action::Delay(number, Micros(u64::from(rng.random_range(1_000..=longest))))
            }
            Fault::Hurry => Action::Deliver(message(rng, world)?),
            // A lease relies on bounded clock drift.
            Fault::Timeout if has_leases(world) => return None,
            Fault::Timeout => {
                let node = nodes(&|node| up(node) && !paused(node)).choose(rng).copied()?;
                let timers = world.host(node).timers.iter().enumerate();
                let pending: Vec<usize> =
                    timers.filter(|(_, timer)| timer.is_some()).map(|(index, _)| index).collect();
                Action::Fire(node, pending.choose(rng).copied()?)
            }
            Fault::Sync => Action::Sync(
                nodes(&|node| world.host(node).disk.syncing.is_some()).choose(rng).copied()?,
            ),
            Fault::Clock => {
                let rates = match has_leases(world) {
                    true => &[1_000, 1_050, 1_100][..],
                    false => &[250, 500, 900, 1_000, 1_000, 1_100, 2_000, 4_000],
                };
                let rate = rates.choose(rng).copied()?;
                Action::Clock(nodes(&|_| true).choose(rng).copied()?, rate)
            }
            Fault::Elect => return self.elect(world),
            Fault::Admin => return self.administer(world),
            Fault::Snapshot => Action::Snapshot(nodes(&up).choose(rng).copied()?),
            Fault::Partition | Fault::Pair => return None,
        })
    }

    /// Picks an operator's request for a membership change or a leadership transfer.
    fn administer(&mut self, world: &World) -> Option<Action> {
        let (rng, to) = (&mut self.rng, world.leader()?);
        let nodes = world.cluster().running(None);
        let voters = world.voters();
        let mut any = |of: NodeSet| of.iter().choose(rng);
        let (some, other) = (any(nodes)?, any(voters));
        let joins = [JoinAs::Member, JoinAs::Learner, JoinAs::Voter].choose(rng).copied()?;
        let mut started = Vec::new();
        let request = match rng.random_range(0..10) {
            // A cluster has at most seven servers, running or not.
            0..3 if nodes.len() < 7 => {
                let next = NodeId(world.cluster().size() as u8);
                started.push(char::from(b'A' + nodes.len() as u8).to_string());
                AdminRequest::Add(next, joins)
            }
            0..4 => AdminRequest::Add(some, joins),
            4 => AdminRequest::Promote(some),
            5 | 6 => AdminRequest::Remove(other?),
            7 => {
                AdminRequest::Reconfigure(nodes.iter().filter(|_| rng.random_ratio(1, 2)).collect())
            }
            _ => AdminRequest::Transfer(some),
        };
        // A server that a service has removed would need an empty disk, and random runs wipe none.
        let is_removed = |server| world.has_removed(to, server);
        let is_return = matches!(request, AdminRequest::Add(..) | AdminRequest::Reconfigure(_))
            && (request.servers() & nodes).iter().any(is_removed);
        (!is_return).then_some(Action::Admin { request, to, started })
    }

    /// Picks a running node as the leader, and enough followers to make a majority of the running nodes.
    fn elect(&mut self, world: &World) -> Option<Action> {
        let rng = &mut self.rng;
        if world.leader().is_some() && !rng.random_ratio(1, 4) {
            return None;
        }
        let runs = |node: &NodeId| world.host(*node).process.is_some() && !world.host(*node).paused;
        let mut others: Vec<NodeId> = world.cluster().nodes().filter(runs).collect();
        let most = others.len() / 2;
        let leader = others.choose(rng).copied()?;
        others.retain(|node| *node != leader);
        while others.len() > most && rng.random_ratio(1, 2) {
            let one = others.choose(rng).copied()?;
            others.retain(|node| *node != one);
        }
        Some(Action::Elect { leader, followers: others })
    }

    /// Picks a client's request. A client that has its reply sends a new command, and a waiting client retries or
    /// occasionally gives up.
    fn ask(&mut self, world: &World) -> Option<Action> {
        let rng = &mut self.rng;
        let client = ClientId(rng.random_range(1..=u32::from(self.config.clients)) as u16);
        let nodes: Vec<NodeId> = world.cluster().nodes().collect();
        let anywhere = nodes.choose(rng).copied()?;
        let to = if rng.random_ratio(2, 3) { world.leader().unwrap_or(anywhere) } else { anywhere };
        let waits = world.clients().get(client).is_some_and(|known| known.heard.is_none());
        if waits && !rng.random_ratio(1, 10) {
            // A retry that goes to every node would crowd out the rest of the run, and the client's timer sends enough of them.
            let retries_itself = world.has_wary_clients() && !world.timers_manual();
            return (!retries_itself)
                .then(|| Action::Retry { client, to: world.retry_target(client) });
        }
        let key =
            ["x", "y", "z"][rng.random_range(0..u32::from(self.config.keys)) as usize].to_string();
        let operation = if rng.random_ratio(1, 2) {
            Operation::Get { key }
        } else {
            self.written += 1;
            Operation::Put { key, value: self.written.to_string() }
        };
        Some(Action::Request { client, operation, to })
    }

    /// Makes a service's client send a command to its own server or a random one, or occasionally repeat its last command.
    fn instruct(&mut self, world: &World) -> Option<Action> {
        let (rng, cluster) = (&mut self.rng, world.cluster());
        let client = match cluster.client(ClientId::KUBECTL) {
            Some(_) if rng.random_ratio(2, 3) => ClientId::KUBECTL,
            _ => ClientId(rng.random_range(1..=self.config.clients)),
        };
        if rng.random_ratio(1, 10) {
            return Some(Action::Retry { client, to: world.retry_target(client) });
        }
        let revision = match world.global("committedRevision") {
            Some(Value::Number(revision)) => revision,
            _ => 0,
        };
        self.written += 1;
        let program = cluster.program(cluster.client(client)?)?;
        let command = self
            .config
            .workload
            .filter(|it| program.workloads.contains(it))
            .unwrap_or(program.commands)
            .choose(rng)?
            .replace("{key}", ["x", "y", "z"][..usize::from(self.config.keys)].choose(rng)?)
            .replace("{value}", &self.written.to_string())
            .replace("{number}", &rng.random_range(1..=3).to_string())
            .replace("{revision}", &(revision - rng.random_range(-1..6)).max(1).to_string());
        let words: Vec<&str> = command.split(' ').collect();
        let operation = world.protocol().service()?.parse(client, &words).ok()?;
        let own = world.own_server(client).filter(|_| !rng.random_ratio(1, 10));
        let to = own.or_else(|| world.servers(client).iter().choose(rng))?;
        Some(Action::Request { client, operation, to })
    }

    /// Makes one of the proposers propose a new value.
    fn propose(&mut self, role: &'static MemberRole, world: &World) -> Option<Action> {
        let proposers: Vec<NodeId> = world.cluster().with_role(role).collect();
        let proposer = *proposers.choose(&mut self.rng)?;
        self.written += 1;
        let value = Operation::Word(format!("v{}", self.written));
        Some(Action::Propose { proposer, value, round: None })
    }

    /// Asks the coordinator to commit, or occasionally asks any node to abort.
    fn ask_to_decide(&mut self, world: &World) -> Option<Action> {
        let (proposer, value) = match self.rng.random_ratio(1, 16) {
            true => (world.cluster().nodes().choose(&mut self.rng)?, ABORT),
            false => (world.acting_coordinator()?, COMMIT),
        };
        self.written += 1;
        Some(Action::Propose { proposer, value: Operation::Word(value.to_string()), round: None })
    }

    /// Replaces the current cuts with these.
    fn new_cuts(
        &mut self,
        world: &World,
        which: fn(&mut ChaCha8Rng, &[NodeId]) -> Vec<Link>,
    ) -> Vec<Action> {
        let nodes: Vec<NodeId> = world.cluster().nodes().collect();
        let mut cut = which(&mut self.rng, &nodes);
        cut.retain(|(from, to)| world.cluster().are_linked(*from, *to));
        let healed: Vec<Link> = world.links().cuts().filter(|link| !cut.contains(link)).collect();
        let mut actions = Vec::new();
        if !healed.is_empty() {
            actions.push(Action::Heal(healed));
        }
        // A split with one empty side is not a partition.
        if !cut.is_empty() {
            actions.push(Action::Cut(cut));
        }
        actions
    }

    fn two_groups(rng: &mut ChaCha8Rng, nodes: &[NodeId]) -> Vec<Link> {
        let one: Vec<NodeId> = nodes.iter().copied().filter(|_| rng.random_ratio(1, 2)).collect();
        let apart = |(a, b): &Link| one.contains(a) != one.contains(b);
        pairs(nodes).into_iter().filter(apart).collect()
    }

    fn all_but_one_link(rng: &mut ChaCha8Rng, nodes: &[NodeId]) -> Vec<Link> {
        let Some((a, b)) = pairs(nodes).choose(rng).copied() else { return Vec::new() };
        pairs(nodes).into_iter().filter(|link| *link != (a, b) && *link != (b, a)).collect()
    }
}

/// True if a cluster without heartbeats has answered every client, so that nothing happens until the next request.
fn is_dormant(world: &World) -> bool {
    world.has_wary_clients()
        && world.clients().iter().all(|(_, client)| client.heard.is_some())
        && world.in_flight().is_empty()
}

/// True if the nodes rely on their clocks.
fn has_leases(world: &World) -> bool {
    world.settings().iter().any(|(_, value)| *value == OptionValue::Word("lease"))
}

fn pairs(nodes: &[NodeId]) -> Vec<Link> {
    let to = |from: NodeId| nodes.iter().map(move |to| (from, *to));
    nodes.iter().flat_map(|from| to(*from)).filter(|(from, to)| from != to).collect()
}

/// All link directions that are not cut.
fn links(world: &World) -> Vec<Link> {
    let nodes: Vec<NodeId> = world.cluster().nodes().collect();
    let is_whole = |(from, to): &Link| {
        world.cluster().are_linked(*from, *to) && !world.links().is_cut(*from, *to)
    };
    pairs(&nodes).into_iter().filter(is_whole).collect()
}

fn message(rng: &mut ChaCha8Rng, world: &World) -> Option<u64> {
    let flight = world.in_flight();
    let index = (0..flight.len()).choose(rng)?;
    flight.get(index).map(|packet| packet.number)
}
