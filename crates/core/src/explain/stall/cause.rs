//! Words the cause of a stall. What the run shows comes first, and a kind of fault is named only if undoing it is part of a remedy.

use super::fix::isolated;
use super::remedy::Remedy;
use super::retries::Retries;
use super::wait::Wait;
use super::{Fate, answer, churn, client, roll_call};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::options::{OptionKind, OptionSpec, OptionValue};
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::protocol::window::Window;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::local::Local;
use quorarium_engine::sim::network::{DISK, LATENCY, LOSS, Packet};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

/// The number of slots after a gap that are searched for a decided command.
const GAP_WINDOW: u64 = 64;

/// The cause in sentences, each of which appears once.
pub(crate) fn of(
    history: &History,
    wait: &Wait,
    retries: &Retries,
    remedies: &[Remedy],
) -> Vec<String> {
    let world = history.world();
    let mut all = retries.cause(world);
    all.extend(last_defeat(history, wait).filter(|_| retries.pattern.is_none()));

    match (remedies.split_first(), wait) {
        (None, Wait::Client(call)) => {
            all.extend(lost_disks(history).into_iter().chain([client::fate(history, *call)]))
        }
        (None, _) => all.extend(lost_disks(history)),
        (Some((first, _)), Wait::StableLeader) => {
            all.extend(churn::cause(world, retries, &first.actions))
        }
        (Some((first, others)), _) => all.extend(faults(history, wait, retries, first, others)),
    }
    all.extend(gap(world, wait));

    let mut sentences = Vec::new();
    for sentence in all {
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    sentences
}

/// The faults that the remedies undo.
fn faults(
    history: &History,
    wait: &Wait,
    retries: &Retries,
    first: &Remedy,
    others: &[Remedy],
) -> Vec<String> {
    let world = history.world();
    let is_open = |action: &&Action| !retries.explains(action);

    // A request that is only an alternative to a repair is a way around the fault, not its cause.
    let alternatives = others.iter().flat_map(|remedy| &remedy.actions).filter(is_open);
    let repairs = alternatives.filter_map(|action| fault(world, action));
    let own = first.actions.iter().filter(is_open).flat_map(|action| match fault(world, action) {
        Some(fault) => vec![fault],
        None => missing_request(history, wait, action),
    });

    // A client's retry is usual after any fault, but a cluster that needs another request has forgotten something.
    let is_request =
        |action: &Action| matches!(action, Action::Propose { .. } | Action::Request { .. });
    let forgotten = lost_disks(history).filter(|_| first.actions.iter().any(is_request));
    forgotten.into_iter().chain(own).chain(repairs).chain(large_quorums(world, first)).collect()
}

/// Says why the last election was lost, if no node has stood or won since then.
fn last_defeat(history: &History, wait: &Wait) -> Option<String> {
    let world = history.world();
    if *wait != Wait::Leader || wait.round(world).is_some() || !answer::can_elect(world) {
        return None;
    }

    let records = (1..=world.steps()).rev().filter_map(|step| history.record(step));
    let mut leaderless = records.take_while(|record| !record.elected);
    let timeout = leaderless.find(|record| record.kind == EventKind::Timer && record.changed)?;
    let candidate = NodeId(timeout.node);

    let rows = answer::lost_election(history, candidate)?.roll_call?.rows;
    let rejection = rows.iter().find(|row| row.fate == Fate::Rejected)?;
    let (_, reason) = roll_call::reason(history, rejection.fate, rejection.step)?;
    Some(tr!(
        "{node} has lost the last election: {reason}",
        node = world.cluster().name(candidate),
        reason
    ))
}

/// Names a command that is decided, but has to wait for the earlier entry that is being counted.
fn gap(world: &World, wait: &Wait) -> Option<String> {
    let round = wait.round(world)?;
    let index = round.count.entry?;
    let window = Window::of(vec![(index + 1, index + GAP_WINDOW)]);
    let log = world.node_view_in(round.counter, &window)?.log;
    let later = log.into_iter().find(|cell| cell.index > index && cell.committed)?;

    let vocabulary = world.protocol().profile().vocabulary;
    Some(tr!(
        "{command} is {decided} at {place} {later}, but cannot be applied before the gap at {place} {index} is filled.",
        command = written(&later.label),
        decided = lookup(vocabulary.decided),
        place = lookup(vocabulary.place),
        later = later.index,
        index
    ))
}

/// The quorum sizes that exceed a majority, if a remedy has to bring nodes back to reach them.
fn large_quorums(world: &World, remedy: &Remedy) -> Vec<String> {
    let lacks_nodes = remedy
        .actions
        .iter()
        .any(|it| matches!(it, Action::Restart(_) | Action::Resume(_) | Action::Heal(_)));
    let majority = world.cluster().acceptors() / 2 + 1;
    let sizes =
        world.settings().iter().filter(|(it, _)| lacks_nodes && it.kind == OptionKind::Quorum);
    let large =
        sizes.filter(|(_, size)| size.to_string().parse().is_ok_and(|it: usize| it > majority));
    let says = |(option, value): (&OptionSpec, &OptionValue)| {
        let option = option.name;
        tr!("The option {option} is set to {value}, so a majority is not enough.", option, value)
    };
    large.map(says).collect()
}

/// Says how an option gets in the way.
fn setting(world: &World, name: &str) -> Option<String> {
    let (option, value) = world.settings().iter().find(|(it, _)| it.name == name)?;

    Some(match name {
        _ if name == DISK.name => tr!("Each fsync takes {value}.", value = churn::in_prose(value)),
        _ if name == LOSS.name => tr!("The network loses {value} of the messages.", value),
        _ if name == LATENCY.name => {
            tr!("Each message takes {value}.", value = churn::in_prose(value))
        }
        _ => tr!(
            "The option {option} is set to {value} instead of {default}, and a round trip takes up to {round_trip}.",
            option = name,
            value,
            default = option.default,
            round_trip = churn::round_trip(world).in_prose()
        ),
    })
}

pub(super) fn slow_disk(world: &World, node: NodeId) -> String {
    let running = world.host(node).disk.syncing.as_ref().map(|it| it.due - it.began);
    let time = running.unwrap_or(world.sync_time(node)).in_prose();
    tr!("{node}'s disk is slow: an fsync takes {time}.", node = world.cluster().name(node), time)
}

/// Names the nodes that have lost data from their disks. No action undoes that, so no remedy shows it.
fn lost_disks(history: &History) -> Option<String> {
    let world = history.world();
    let records = (1..=world.steps()).filter_map(|step| history.record(step));
    let losses = records.filter(|it| matches!(it.kind, EventKind::Wipe | EventKind::Corrupt));
    let nodes: NodeSet = losses.map(|it| NodeId(it.node)).collect();

    match nodes.len() {
        0 => None,
        1 => Some(tr!("{node} has lost data from its disk.", node = names(world, nodes))),
        _ => Some(tr!("{nodes} have lost data from their disks.", nodes = names(world, nodes))),
    }
}

/// What the reader is told in place of a remedy.
pub(super) fn without_remedy(world: &World, wait: &Wait) -> &'static str {
    match wait {
        Wait::Client(call) if !client::can_retry(world, call.client) => {
            tr!("A retry is unsafe, so read the key to see whether the write took effect.")
        }
        _ => tr!("No restart, repair or request was found that ends this wait."),
    }
}

pub(crate) fn names(world: &World, nodes: NodeSet) -> String {
    and_list(nodes.iter().map(|node| world.cluster().name(node)))
}

/// The fault or the setting that an action undoes.
pub(super) fn fault(world: &World, action: &Action) -> Option<String> {
    let name = |node: &NodeId| world.cluster().name(*node);
    Some(match action {
        Action::Restart(node) | Action::Resume(node) => stopped(world, *node),
        Action::Heal(_) => cut(world),
        Action::Release(_) => held(world)?,
        Action::NetworkManual(_) => match world.in_flight().len() {
            0 => tr!("Delivery is manual.").to_string(),
            1 => tr!("Delivery is manual, and one message is waiting.").to_string(),
            count => tr!("Delivery is manual, and {count} messages are waiting.", count),
        },
        Action::Fire(_, timer) if world.timer_kind(*timer) == TimerKind::Election => {
            tr!("Timers are manual, so no new election starts.").to_string()
        }
        Action::Fire(node, timer) if world.timer_kind(*timer) == TimerKind::Heartbeat => {
            tr!(
                "Timers are manual, so {node} sends no heartbeat and resends nothing.",
                node = name(node)
            )
        }
        Action::Fire(..) | Action::TimersManual(_) => {
            tr!("Timers are manual, so no node times out or resends.").to_string()
        }
        Action::Set { option, .. } => setting(world, option)?,
        Action::SetLocal(Local::Loss(from, to, _)) => {
            tr!("The link from {from} to {to} loses messages.", from = name(from), to = name(to))
        }
        Action::SetLocal(Local::Latency(from, to, _)) => {
            tr!("The link from {from} to {to} is too slow.", from = name(from), to = name(to))
        }
        Action::SetLocal(Local::Disk(node, _)) | Action::Sync(node) => slow_disk(world, *node),
        Action::Rule(rule, _) => tr!("The rule {rule} is off.", rule = rule.id),
        _ => return None,
    })
}

/// Says that a node is down or paused, together with the others of its kind that are.
pub(super) fn stopped(world: &World, node: NodeId) -> String {
    let cluster = world.cluster();
    let state = |it| (cluster.program(it), cluster.role(it), world.host(it).paused);
    let alike =
        cluster.nodes().filter(|it| !world.host(*it).is_awake() && state(*it) == state(node));
    let alike: NodeSet = alike.collect();

    let nodes = match cluster.program(node) {
        Some(program) => format!("{} ({})", names(world, alike), lookup(program.role)),
        None => names(world, alike),
    };
    match (world.host(node).paused, alike.len()) {
        (true, 1) => tr!("{node} is paused.", node = nodes),
        (true, _) => tr!("{nodes} are paused.", nodes),
        (false, 1) => tr!("{node} is down.", node = nodes),
        (false, _) => tr!("{nodes} are down.", nodes),
    }
}

/// Names the held message, or counts them, because a list would not fit below the headline.
fn held(world: &World) -> Option<String> {
    let first = world.held_messages().next()?;
    let (from, to) = (world.endpoint_name(first.from), world.endpoint_name(first.to));
    let kind = first.body.kind();

    // One sender's broadcast is still short enough to name.
    let is_alike = |packet: &Packet| (packet.from, packet.body.kind()) == (first.from, kind);
    let receivers: NodeSet = world.held_messages().filter_map(|packet| packet.to.node()).collect();

    Some(match world.held_messages().count() {
        1 => tr!("The {kind} message from {from} to {to} is held.", kind, from, to),
        _ if !receivers.is_empty() && world.held_messages().all(is_alike) => {
            tr!(
                "The {kind} messages from {from} to {to} are held.",
                kind,
                from,
                to = names(world, receivers)
            )
        }
        count => tr!("{count} messages are held.", count),
    })
}

fn cut(world: &World) -> String {
    let links = world.links();
    let senders: NodeSet = links.cuts().map(|(from, _)| from).collect();
    let receivers: NodeSet = links.cuts().map(|(_, to)| to).collect();
    if senders.len() == 1 || receivers.len() == 1 {
        let from = names(world, senders);
        return tr!("Messages from {from} to {to} are lost.", from, to = names(world, receivers));
    }
    if let Some(node) = isolated(world) {
        return tr!("{node} is cut off.", node = world.cluster().name(node));
    }

    let side_of = |node| senders.iter().filter(|it| !links.is_cut(node, *it)).collect::<NodeSet>();
    let is_first = |node: &NodeId| side_of(*node).iter().next() == Some(*node);
    let sides: Vec<NodeSet> = senders.iter().filter(is_first).map(side_of).collect();
    let is_closed = |node| side_of(node).iter().all(|it| side_of(it) == side_of(node));
    let is_partition = (world.voters() - senders).is_empty() && senders.iter().all(is_closed);

    match sides[..] {
        [one, other] if is_partition => tr!(
            "A partition separates {one} from {other}.",
            one = names(world, one),
            other = names(world, other)
        ),
        _ if is_partition => {
            tr!("The network is partitioned into {count} groups.", count = sides.len())
        }
        _ if (senders | receivers).len() == 2 => {
            tr!("The link between {nodes} is cut.", nodes = names(world, senders))
        }
        _ => tr!("Links among {nodes} are cut.", nodes = names(world, senders | receivers)),
    }
}

/// The reason why the cluster needs this request from the reader.
fn missing_request(history: &History, wait: &Wait, action: &Action) -> Vec<String> {
    let world = history.world();
    let says = match (action, wait) {
        (Action::Retry { client, .. }, Wait::Client(call)) => {
            let fate = client::fate(history, *call);
            return match world.clients().get(*client).and_then(|it| it.retry) {
                Some(_) => vec![fate],
                None => vec![fate, tr!("{client} does not retry by itself.", client)],
            };
        }
        (Action::Request { .. }, Wait::Task(task, _)) => return vec![task.says()],
        (Action::Request { .. }, _) => match wait.round(world).and_then(|it| it.obstacle) {
            Some((_, says)) => return vec![says],
            None => tr!("The cluster does nothing about this until the next write."),
        },
        (Action::Elect { .. }, _) => tr!("An oracle picks the leader, so no election starts."),
        (Action::Propose { proposer, .. }, _) if world.coordinators().contains(*proposer) => {
            let view = world.node_view(*proposer).and_then(|it| it.transaction);
            match view.is_some_and(|it| it.has_presumed_abort()) {
                true => tr!(
                    "The coordinator has no record of the transaction and presumes that it has aborted, so it can never commit."
                ),
                false if lost_disks(history).is_some() => {
                    tr!("The coordinator knows no decision, and waits for a request to commit.")
                }
                false => tr!("The coordinator waits for a request to commit."),
            }
        }
        (Action::Propose { proposer, .. }, _) => return idle_proposers(world, wait, *proposer),
        _ => return Vec::new(),
    };
    vec![says.to_string()]
}

fn idle_proposers(world: &World, wait: &Wait, proposer: NodeId) -> Vec<String> {
    let cluster = world.cluster();
    let mut proposers = cluster.nodes().filter(|it| cluster.role(*it) == cluster.role(proposer));
    let stopped = proposers.find(|it| !world.host(*it).is_awake()).map(|it| stopped(world, it));

    let says = match wait.round(world).filter(|it| world.host(it.counter).is_awake()) {
        Some(_) => tr!("It takes a new proposal to get the missing replies."),
        None => tr!("No running proposer has a proposal in progress."),
    };
    stopped.into_iter().chain([says.to_string()]).collect()
}
