//! Recovery: after its faults a cluster heals. Then it owes its guarantees to everybody whose network works: a leader,
//! a reply to a new request, and nodes that all have it.

use super::trial::Trial;
use crate::protocol::cluster::{ClientId, MemberRole, NodeId};
use crate::protocol::command::Operation;
use crate::protocol::options::{OptionSpec, OptionValue};
use crate::protocol::profile::Workload;
use crate::protocol::time::Micros;
use crate::protocol::transaction::COMMIT;
use crate::protocol::value::Value;
use crate::sim::action::Action;
use crate::sim::network;
use crate::sim::world::World;
use std::fmt;

/// The attempts to wait for. An attempt to elect a leader fails in fewer than half of all cases, so that a correct
/// protocol misses a leader after so many in fewer than one of 10^9 runs.
const ATTEMPTS: u64 = 30;

/// Events after which a wait is over, however short the timers are.
const EVENTS_MAX: u64 = 1_000_000;

/// The client that sends a request when all is well again. No client of a swarm has its number.
pub const CLIENT: ClientId = ClientId(5);

/// Its request, as key and value.
pub const PROBE_WRITE: (&str, &str) = ("healed", "yes");

/// The time after which a waiting client retries.
const RETRY_AFTER: &str = "100ms";

/// The missing part of a recovery that did not come in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// Nobody leads.
    Leader,
    /// The new request has no reply.
    Answer,
    /// Some node has not applied the new command.
    Copy,
    /// Some node that learns values has learned none.
    Decision,
    /// The programs of a service have not brought about what is wished.
    Convergence,
    /// Some node has neither committed nor aborted the transaction.
    Outcome,
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Missing::Leader => "there is no stable leader",
            Missing::Answer => "a new request gets no reply",
            Missing::Copy => "at least one node has not caught up",
            Missing::Decision => "at least one learner has not learned a value",
            Missing::Convergence => "the actual state does not match the desired state",
            Missing::Outcome => "at least one node has neither committed nor aborted",
        })
    }
}

/// A step on the way to recovery.
#[derive(Clone, Debug)]
pub enum RecoveryStep {
    /// An action.
    Do(Action),
    /// It ran until a node led, at most for this time.
    UntilLeader(Micros),
    /// It ran for this time.
    Run(Micros),
}

/// The steps of a recovery, and what is missing all the same.
#[derive(Clone, Debug)]
pub struct Recovery {
    /// The steps, in order.
    pub steps: Vec<RecoveryStep>,
    /// The missing part; none if the cluster works again, or has broken an invariant.
    pub missing: Option<Missing>,
}

/// Heals everything, and lets the cluster show that it works.
pub fn recover(trial: &mut Trial<'_>) -> Recovery {
    let mut patient = RecoveryRun { trial, stages: Vec::new() };
    let lack = match patient.trial.world.protocol().profile().workload {
        Workload::Requests => patient.serve(),
        Workload::Proposals(role) => patient.decide(role),
        Workload::Transaction(_) => patient.terminate(),
    };
    let is_safe = patient.trial.world.breaches().is_empty();
    Recovery { steps: patient.stages, missing: lack.filter(|_| is_safe) }
}

/// Ends all faults, and returns the steps that this took.
pub fn heal(trial: &mut Trial<'_>) -> Vec<RecoveryStep> {
    let mut run = RecoveryRun { trial, stages: Vec::new() };
    run.heal();
    run.stages
}

/// True if a node has applied [`PROBE_WRITE`].
pub fn has_probe(world: &World, node: NodeId) -> bool {
    matches!(world.variable(node, "state"), Some(Value::Map(state)) if state.keys().any(|key| key.ends_with(PROBE_WRITE.0)))
}

struct RecoveryRun<'t, 'w> {
    trial: &'t mut Trial<'w>,
    stages: Vec<RecoveryStep>,
}

impl RecoveryRun<'_, '_> {
    fn world(&self) -> &World {
        &self.trial.world
    }

    fn act(&mut self, action: Action) {
        if self.trial.perform(&action) {
            self.stages.push(RecoveryStep::Do(action));
        }
    }

    fn nodes(&self) -> Vec<NodeId> {
        self.world().cluster().nodes().collect()
    }

    /// Makes links whole, clocks right and all nodes run; the network and the disks get their defaults.
    fn heal(&mut self) {
        if self.world().timers_manual() {
            self.act(Action::TimersManual(false));
        }
        if self.world().network_manual() {
            self.act(Action::NetworkManual(false));
        }
        for option in [&network::LATENCY, &network::LOSS, &network::DUPLICATE, &network::DISK] {
            self.set(option, option.default);
        }
        let profile = self.world().protocol().profile();
        if self.world().has_changed_members() {
            for (name, value) in profile.after_changes {
                let option = profile.all_options().find(|option| option.name == *name);
                option.into_iter().for_each(|option| self.set(option, value));
            }
        }
        for node in self.nodes() {
            if self.world().host(node).clock != 1000 {
                self.act(Action::Clock(node, 1000));
            }
        }
        let cuts: Vec<_> = self.world().links().cuts().collect();
        if !cuts.is_empty() {
            self.act(Action::Heal(cuts));
        }
        for node in self.nodes() {
            if self.world().host(node).paused {
                self.act(Action::Resume(node));
            } else if self.world().host(node).process.is_none() {
                self.act(Action::Restart(node));
            }
        }
    }

    fn set(&mut self, option: &'static OptionSpec, value: &str) {
        let present = self.world().settings().iter().find(|(known, _)| *known == option);
        let present = present.map(|(_, value)| value.clone());
        if present != option.parse(value).ok() {
            self.act(Action::Set { option: option.name.to_string(), value: value.to_string() });
        }
    }

    /// A time longer than any attempt to lead: all lengths that are set, one after the other, in whole seconds.
    fn attempt(&self) -> Micros {
        let lengths = self.world().settings().iter().map(|(_, value)| match value {
            OptionValue::Length(Some(length)) => length.0,
            OptionValue::Range(range) => range.end().0,
            _ => 0,
        });
        whole_seconds(Micros(lengths.sum()))
    }

    /// The time that the cluster has for each thing that it owes. Delayed messages count too, since they arrive first;
    /// and the entries that the last node lacks may come to it one by one.
    fn patience(&self) -> Micros {
        let (now, observed) = (self.world().now(), self.world().observer());
        let least =
            self.world().cluster().running(None).iter().map(|node| observed.position(node)).min();
        let backlog = (observed.committed_len() as u64).saturating_sub(least.unwrap_or_default());
        let late = self.world().in_flight().iter().map(|packet| packet.due.saturating_sub(now));
        whole_seconds(
            Micros(self.attempt().0 * (ATTEMPTS + backlog)) + late.max().unwrap_or_default(),
        )
    }

    /// True if the condition came true in time, and within as many events as a person would wait for.
    fn wait(&mut self, length: Micros, is_true: impl Fn(&World) -> bool) -> bool {
        let end = self.world().now() + length;
        let last = self.world().steps() + EVENTS_MAX;
        while !is_true(self.world()) {
            if !self.world().breaches().is_empty() {
                return false;
            }
            match self.world().next_due() {
                Some(due) if due <= end && self.world().steps() >= last => return false,
                Some(due) if due <= end => self.trial.advance(),
                _ => {
                    self.trial.perform(&Action::Wait(end));
                    return false;
                }
            };
        }
        true
    }

    fn run(&mut self, length: Micros) {
        self.wait(length, |_| false);
        self.stages.push(RecoveryStep::Run(length));
    }

    fn run_until_leader(&mut self, length: Micros) -> Option<NodeId> {
        let has_leader = self.wait(length, |world| world.leader().is_some());
        self.stages.push(match has_leader {
            true => RecoveryStep::UntilLeader(length),
            false => RecoveryStep::Run(length),
        });
        self.world().leader()
    }

    /// A leader that stays one: a node that still acts on the state before the healing may depose the first.
    fn lasting_leader(&mut self) -> Option<NodeId> {
        let (patience, attempt) = (self.patience(), self.attempt());
        for _ in 0..ATTEMPTS {
            let leader = self.run_until_leader(patience)?;
            self.run(attempt);
            if self.world().leader() == Some(leader) {
                return Some(leader);
            }
        }
        None
    }

    /// A leader stays, or any node if there are no leaders. It replies to a new client, and all nodes get the command.
    fn serve(&mut self) -> Option<Missing> {
        self.heal();
        if self.world().protocol().has_oracle(self.world().settings()) {
            return self.serve_with_oracle();
        }
        self.await_late_messages();
        if self.world().has_changed_members() && self.world().protocol().service().is_some() {
            // A removed member can exit before the last remaining one has learned of the removal. An operator restarts it.
            self.run(self.attempt());
            self.heal();
        }
        // A primary that may be faulty is replaced only once a client waits for it.
        if self.world().protocol().profile().is_leaderless() || self.world().has_wary_clients() {
            return self.ask(NodeId::default());
        }
        match self.lasting_leader() {
            Some(leader) => self.ask(leader).or_else(|| self.converge()),
            None => Some(Missing::Leader),
        }
    }

    /// A message that was held back may still depose a leader.
    fn await_late_messages(&mut self) {
        let late = self.world().in_flight().iter().map(|packet| packet.due).max();
        let late = late.unwrap_or_default().saturating_sub(self.world().now());
        if late > Micros::ZERO {
            self.run(whole_seconds(late));
        }
    }

    /// Every node commits or aborts the transaction. The commit is requested here only if the run
    /// has made no request, because the simulated client must retry a lost one by itself.
    fn terminate(&mut self) -> Option<Missing> {
        self.heal();
        self.await_late_messages();
        if self.world().elects_coordinator() && self.lasting_leader().is_none() {
            return Some(Missing::Leader);
        }

        if self.world().requested_decision().is_none() {
            let proposer = self.world().acting_coordinator()?;
            let value = Operation::Word(COMMIT.into());
            self.act(Action::Propose { proposer, value, round: None });
        }
        self.expect_everywhere("decision", Missing::Outcome)
    }

    /// Waits until every node that has this variable has a value in it.
    fn expect_everywhere(&mut self, variable: &str, otherwise: Missing) -> Option<Missing> {
        let has_value = |world: &World, node| world.variable(node, variable) != Some(Value::None);
        let patience = self.patience();
        if self.wait(patience, |world| world.cluster().nodes().all(|node| has_value(world, node))) {
            return None;
        }
        self.stages.push(RecoveryStep::Run(patience));
        Some(otherwise)
    }

    /// Where programs work towards a wish, they get there.
    fn converge(&mut self) -> Option<Missing> {
        let patience = self.patience();
        if self.wait(patience, |world| world.global("converged") != Some(Value::Bool(false))) {
            return None;
        }
        self.stages.push(RecoveryStep::Run(patience));
        Some(Missing::Convergence)
    }

    /// An oracle may err for a while, but not for ever: it names one node after the other, until the cluster works.
    /// Some can lead only the second time, when a quorum has gone on without them.
    fn serve_with_oracle(&mut self) -> Option<Missing> {
        let nodes = self.nodes();
        let mut lack = Some(Missing::Leader);
        for leader in nodes.iter().chain(&nodes) {
            let followers = nodes.iter().copied().filter(|node| node != leader).collect();
            self.act(Action::Elect { leader: *leader, followers });
            self.run(self.attempt());
            lack = match self.world().leader() {
                Some(leader) => self.ask(leader),
                None => Some(Missing::Leader),
            };
            if lack.is_none() {
                break;
            }
        }
        lack
    }

    fn ask(&mut self, leader: NodeId) -> Option<Missing> {
        self.set(&network::CLIENT_RETRY, RETRY_AFTER);
        let (key, value) = (PROBE_WRITE.0.to_string(), PROBE_WRITE.1.to_string());
        let operation = Operation::Put { key, value };
        self.act(Action::Request { client: CLIENT, operation, to: leader });
        let is_answered = |world: &World| {
            world.clients().get(CLIENT).is_some_and(|client| client.heard.is_some())
        };
        let have_it = |world: &World| {
            let honest = world.voters() - world.cluster().byzantine();
            honest.iter().all(|node| has_probe(world, node) || is_excused(world, node))
        };
        let patience = self.patience();
        if self.wait(patience, |world| is_answered(world) && have_it(world)) {
            return None;
        }
        self.stages.push(RecoveryStep::Run(patience));
        Some(if is_answered(self.world()) { Missing::Copy } else { Missing::Answer })
    }

    /// Only the proposer that has come furthest is left, and its value is learned everywhere.
    fn decide(&mut self, role: &'static MemberRole) -> Option<Missing> {
        self.heal();
        let proposers: Vec<NodeId> = self.world().cluster().with_role(role).collect();
        let number = |node: &NodeId| self.world().status(*node).map(|status| status.epoch);
        let last = proposers.iter().copied().max_by_key(number)?;
        for other in proposers.iter().filter(|node| **node != last) {
            self.act(Action::Crash(*other));
        }
        // A node that knows the value already learns nothing from later messages, unless it forgets.
        let learned = self.world().protocol().profile().variables.proposals?.learned;
        for node in self.nodes() {
            if self.world().variable(node, learned).is_some_and(|value| value != Value::None) {
                self.act(Action::Crash(node));
                self.act(Action::Restart(node));
            }
        }
        let value = Operation::Word(PROBE_WRITE.0.to_string());
        self.act(Action::Propose { proposer: last, value, round: None });
        self.expect_everywhere(learned, Missing::Decision)
    }
}

/// True if a node may stay behind: it has promised a later epoch than the present one, and waits for the next.
fn is_excused(world: &World, node: NodeId) -> bool {
    let epoch = |node| world.status(node).map(|status| status.epoch);
    world.protocol().profile().awaits_next_epoch && epoch(node) > world.leader().and_then(epoch)
}

fn whole_seconds(length: Micros) -> Micros {
    Micros(length.0.next_multiple_of(1_000_000))
}
