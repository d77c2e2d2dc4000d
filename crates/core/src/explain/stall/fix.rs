//! The single actions that a remedy can be made of, and the labels of their buttons.

use super::churn::{self, USUAL_CLOCK};
use super::dials;
use super::retries::{Pattern, Retries};
use super::trial::{self, Trial};
use super::wait::{Wait, lacks_leader};
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::options::{OptionKind, OptionSpec, Settings};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::{Micros, display_range};
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::protocol::transaction::COMMIT;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::local::Local;
use quorarium_engine::sim::network::{self, LATENCY};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

/// The values that the proposers are given, in their order.
const VALUES: [&str; 3] = ["X", "Y", "Z"];

/// An fsync that ends within this time is simply waited for.
const SLOW_FSYNC: Micros = Micros::from_millis(1_000);

/// A longer timeout allows for this many requests with their replies, each rounded up to a multiple of the grain.
const EXCHANGES: u64 = 4;
const TIMEOUT_GRAIN: Micros = Micros::from_millis(100);

/// An action, or a plan for one whose node depends on the actions before it.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Fix {
    Do(Action),
    Elect,
    Retry(ClientId),
    Write,
    Commit,
    /// A service's client sends the command with these words.
    Release(ClientId, &'static [&'static str]),
}

impl Fix {
    /// True if it goes to the leader, so that there must be one first.
    pub fn needs_leader(&self, world: &World) -> bool {
        matches!(self, Fix::Retry(_) | Fix::Write | Fix::Commit) && !world.has_wary_clients()
    }

    pub fn action(&self, world: &World) -> Option<Action> {
        Some(match *self {
            Fix::Do(ref action) => action.clone(),
            Fix::Elect => elect(world)?,
            Fix::Retry(client) => Action::Retry { client, to: world.retry_target(client) },
            Fix::Release(client, words) => {
                let operation = world.protocol().service()?.parse(client, words).ok()?;
                Action::Request { client, operation, to: world.usual_server(client)? }
            }
            Fix::Write => write(world)?,
            Fix::Commit => propose(world.acting_coordinator()?, COMMIT),
        })
    }
}

/// The oracle's first choice that succeeds. A server whose history is behind may be rejected.
fn elect(world: &World) -> Option<Action> {
    let choice = |leader| Action::Elect {
        leader,
        followers: world.reachable_voters(leader).iter().collect(),
    };
    let succeeds = |it: &Action| {
        matches!(trial::run(world, std::slice::from_ref(it), &Wait::Leader), Trial::Ends(_))
    };
    world.best_candidate().into_iter().chain(world.voters().iter()).map(choice).find(succeeds)
}

fn write(world: &World) -> Option<Action> {
    let is_free = |id: &ClientId| world.clients().get(*id).is_none_or(|it| it.heard.is_some());
    let client = (1..).map(ClientId).find(is_free)?;
    let sent: u64 = world.clients().iter().map(|(_, it)| it.sequence).sum();
    let operation = Operation::Put { key: "x".to_string(), value: (sent + 1).to_string() };

    let leader = world.leader().filter(|_| !lacks_leader(world));
    Some(Action::Request { client, operation, to: leader.or_else(|| world.best_candidate())? })
}

fn propose(proposer: NodeId, value: &str) -> Action {
    Action::Propose { proposer, value: Operation::Word(value.to_string()), round: None }
}

/// The actions that release the held messages, in the order in which those were sent.
pub(super) fn releases(world: &World) -> Vec<Fix> {
    let mut numbers = Vec::from_iter(world.held_messages().map(|packet| packet.number));
    numbers.sort_unstable();
    possible(world, numbers.into_iter().map(Action::Release))
}

/// The actions that undo a fault, and then those that end a manual mode.
pub(super) fn repairs(world: &World) -> Vec<Fix> {
    let nodes = world.cluster().nodes().flat_map(|it| [Action::Restart(it), Action::Resume(it)]);
    let modes = [
        world.network_manual().then_some(Action::NetworkManual(false)),
        world.timers_manual().then_some(Action::TimersManual(false)),
    ];
    let heal = Action::Heal(world.links().cuts().collect());

    let is_slow = |node: &NodeId| {
        world.host(*node).disk.syncing.as_ref().is_some_and(|it| it.due > world.now() + SLOW_FSYNC)
    };
    let syncs = world.cluster().nodes().filter(is_slow).map(Action::Sync);
    let others = nodes.chain([heal]).chain(syncs).chain(modes.into_iter().flatten());
    [releases(world), possible(world, others)].concat()
}

/// The requests that give the cluster something to do about a wait.
pub(super) fn requests(world: &World, wait: &Wait) -> Vec<Fix> {
    let mut all = Vec::new();
    // A request could end a series of elections only by luck.
    if *wait == Wait::StableLeader {
        return all;
    }
    if world.protocol().has_oracle(world.settings()) {
        all.push(Fix::Elect);
    }

    match world.protocol().profile().workload {
        Workload::Proposals(role) => {
            let proposers = world.cluster().with_role(role).zip(VALUES.iter().cycle());
            all.extend(proposers.map(|(node, value)| Fix::Do(propose(node, value))));
        }
        Workload::Transaction(_) => all.push(Fix::Commit),
        Workload::Requests => {}
    }
    match wait {
        Wait::Client(call) => all.push(Fix::Retry(call.client)),
        Wait::Task(task, _) => {
            all.extend(task.holder.map(|(client, words)| Fix::Release(client, words)))
        }
        _ => {}
    }

    let profile = world.protocol().profile();
    if profile.workload == Workload::Requests && profile.is_led() && profile.programs.is_empty() {
        all.push(Fix::Write);
    }
    all
}

/// The actions that restore the default timing and rules. They are the last resort, because the
/// reader has chosen those settings.
pub(super) fn resets(world: &World) -> Vec<Fix> {
    let defaults = default_settings(world);
    let is_timing = |option: &OptionSpec| {
        use OptionKind::{Length, LengthOrOff, Range, Share};
        matches!(option.kind, Length { .. } | LengthOrOff { .. } | Range { .. } | Share)
    };
    let pairs = defaults.iter().zip(world.settings().iter());
    let changed = pairs.filter(|(default, now)| is_timing(now.0) && default.1 != now.1);
    let options = changed.map(|((option, value), _)| Action::Set {
        option: option.name.to_string(),
        value: value.to_string(),
    });

    let locals = world.locals().iter().filter_map(|local| match *local {
        Local::Loss(from, to, _) => Some(Local::Loss(from, to, 0)),
        Local::Latency(from, to, _) => Some(Local::Latency(from, to, defaults.range(&LATENCY))),
        Local::Disk(node, _) => Some(Local::Disk(node, Micros::ZERO)),
        Local::ElectionTimeout(node, _) => usual_timeout(world, node),
        Local::Region(..) => None,
    });
    let fast = world.cluster().nodes().filter(|it| world.host(*it).clock != USUAL_CLOCK);
    let clocks = fast.map(|node| Action::Clock(node, USUAL_CLOCK));
    let rules = world.rules_off().iter().map(|rule| Action::Rule(rule, true));
    possible(world, options.chain(locals.map(Action::SetLocal)).chain(clocks).chain(rules))
}

fn default_settings(world: &World) -> Settings {
    let profile = world.protocol().profile();
    let mut defaults = network::settings(profile);
    profile.runs_with.iter().for_each(|(option, value)| drop(defaults.set(option, value)));
    defaults
}

/// The setting that gives one node the default election timeout.
pub(super) fn usual_timeout(world: &World, node: NodeId) -> Option<Local> {
    let (_, usual) = churn::timeout_option(world.protocol().profile(), &default_settings(world))?;
    Some(Local::ElectionTimeout(node, usual))
}

/// The action that makes the timer that keeps firing allow for several round trips and fsyncs. No reset helps if the
/// nodes are far apart.
pub(super) fn longer_timeout(world: &World, wait: &Wait, retries: &Retries) -> Vec<Fix> {
    let is_short = *wait == Wait::StableLeader || retries.pattern == Some(Pattern::Impatient);
    let Some(timeout) = retries.timeout.as_ref().filter(|_| is_short) else { return Vec::new() };

    let fsync = churn::longest_fsync(world);
    let exchange = churn::round_trip(world) + fsync + fsync;
    let least = Micros((exchange.0 / TIMEOUT_GRAIN.0 + 1) * TIMEOUT_GRAIN.0 * EXCHANGES);
    let value = match timeout.option.kind {
        _ if let Some(mark) = dials::at_least(world, timeout.option, least) => mark.to_string(),
        OptionKind::Range { .. } => display_range(&(least..=least + least)),
        _ => least.to_string(),
    };
    possible(world, [Action::Set { option: timeout.option.name.to_string(), value }].into_iter())
}

/// The timers that the reader can trigger.
pub(super) fn timeouts(world: &World) -> Vec<Fix> {
    let timers = 0..world.protocol().timer_count();
    let all = timers.flat_map(|timer| world.cluster().nodes().map(move |node| (node, timer)));
    let set = all.filter(|(node, timer)| world.host(*node).timers[*timer].is_some());
    possible(world, set.map(|(node, timer)| Action::Fire(node, timer)))
}

pub(super) fn possible(world: &World, actions: impl Iterator<Item = Action>) -> Vec<Fix> {
    actions.filter(|action| world.check(action).is_ok()).map(Fix::Do).collect()
}

/// The node that is an end of every cut link and has lost all of its links to the voters.
pub(super) fn isolated(world: &World) -> Option<NodeId> {
    let links = world.links();
    world.cluster().nodes().rfind(|node| {
        links.cuts().all(|(from, to)| from == *node || to == *node)
            && world.voters().iter().all(|it| it == *node || !links.is_whole(it, *node))
    })
}

/// The words for one of these actions, as they stand in the middle of a sentence.
pub(crate) fn label(world: &World, action: &Action) -> Option<String> {
    let name = |node: &NodeId| world.cluster().name(*node);
    Some(match action {
        Action::Restart(node) => tr!("restart {node}", node = name(node)),
        Action::Crash(node) => tr!("stop {node}", node = name(node)),
        Action::Resume(node) => tr!("resume {node}", node = name(node)),
        Action::Sync(node) => tr!("finish {node}'s fsync", node = name(node)),
        Action::Heal(_) => match isolated(world) {
            Some(node) => tr!("reconnect {node}", node = name(&node)),
            None => tr!("heal the network").to_string(),
        },
        Action::Release(number) => {
            let message = world.labels().find(|it| it.number == *number)?;
            let (from, to) = (world.endpoint_name(message.from), world.endpoint_name(message.to));
            tr!("release {from}'s {kind} to {to}", from, kind = message.kind, to)
        }
        Action::NetworkManual(_) => tr!("deliver automatically").to_string(),
        Action::TimersManual(_) => tr!("let the timers run").to_string(),
        Action::Fire(node, timer) if world.timer_kind(*timer) == TimerKind::Heartbeat => {
            tr!("send a heartbeat from {node}", node = name(node))
        }
        Action::Fire(node, timer) => {
            let timer = lookup(world.protocol().timer(*timer).name);
            tr!("trigger {node}'s {timer} timeout", node = name(node), timer)
        }
        Action::Elect { leader, .. } => tr!("elect {node}", node = name(leader)),
        Action::Retry { client, .. } => tr!("retry {client}'s request", client),
        Action::Request { client, operation: Operation::Service(_), .. } => {
            tr!("release {client}'s lock", client)
        }
        Action::Request { to, .. } => tr!("write at {node}", node = name(to)),
        Action::Propose { proposer, .. } if world.coordinators().contains(*proposer) => {
            tr!("ask {node} to commit", node = name(proposer))
        }
        Action::Propose { proposer, value, .. } => {
            tr!("propose {value} at {node}", value, node = name(proposer))
        }
        Action::Set { option, value } => {
            let (option, value) = dials::words(world, action).unwrap_or((option, value.clone()));
            tr!("set {option} to {value}", option, value)
        }
        Action::SetLocal(Local::Loss(from, to, _) | Local::Latency(from, to, _)) => {
            tr!("repair the link from {from} to {to}", from = name(from), to = name(to))
        }
        Action::SetLocal(Local::Disk(node, _)) => tr!("speed up {node}'s disk", node = name(node)),
        Action::SetLocal(Local::ElectionTimeout(node, _)) => {
            tr!("give {node} the usual election timeout", node = name(node))
        }
        Action::Clock(node, _) => tr!("correct {node}'s clock", node = name(node)),
        Action::Rule(rule, _) => tr!("turn {rule} on", rule = rule.id),
        _ => return None,
    })
}
