//! Explains a cluster whose leader keeps changing. Each election succeeds, so no other wait lasts.

use super::answer::leader_role;
use super::cause::{fault, slow_disk};
use super::retries::{Retries, Timeout};
use super::wait::lacks_leader;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::options::{OptionSpec, OptionValue, Settings};
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::local::Local;
use quorarium_engine::sim::network::{DISK, Endpoint, LATENCY};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use std::ops::RangeInclusive;

/// The speed of a correct clock, in thousandths.
pub(super) const USUAL_CLOCK: u32 = 1_000;

/// The leader keeps changing if there were this many elections in the recent past, and as many follow.
const ELECTIONS: usize = 3;
const RECENT: Micros = Micros::from_millis(2_000);

/// With long timeouts, the recent past is this many of the longest one.
const RECENT_TIMEOUTS: u64 = 5;

/// A leader that lasts this long is stable.
const CALM: Micros = Micros::from_millis(5_000);

/// A new leader and its follower wait for about this many fsyncs, one after the other, before they can go on.
const FSYNCS_TO_SYNCHRONIZE: u64 = 4;

/// The most steps that are taken to see whether more elections follow.
const STEPS_MAX: usize = 10_000;

fn recent(world: &World) -> Micros {
    let timers = world.protocol().profile().timers.iter().filter(|timer| timer.watches_leader);
    let options = timers.flat_map(|timer| [timer.option, timer.startup_option]).flatten();
    let longest = options.filter_map(|name| Some(*lengths(world.settings(), name)?.1.end())).max();
    RECENT.max(Micros(longest.unwrap_or_default().0.saturating_mul(RECENT_TIMEOUTS)))
}

fn elections_within(world: &World, time: Micros) -> usize {
    world.observer().elections_since(world.now().saturating_sub(time))
}

/// True if the leader keeps changing without any further action. The reader may also have crashed one leader after another.
pub(super) fn goes_on(world: &World) -> bool {
    let recent = recent(world);
    if elections_within(world, recent) < ELECTIONS {
        return false;
    }

    let mut ahead = world.unwatched();
    let start = world.now() + Micros(1);
    for _ in 0..STEPS_MAX {
        if ahead.advance(false).is_none() || ahead.now() > start + CALM.max(recent) {
            return false;
        }
        if ahead.observer().elections_since(start) >= ELECTIONS {
            return true;
        }
    }
    false
}

pub(super) fn has_ended(world: &World) -> bool {
    elections_within(world, CALM) == 0 && !lacks_leader(world)
}

pub(crate) fn answer(world: &World) -> String {
    tr!(
        "No {role} lasts: there were {count} elections in the last {time}.",
        role = leader_role(world),
        count = elections_within(world, recent(world)),
        time = recent(world).in_prose()
    )
}

/// Says why the followers time out, given the timer that fires and the actions that have ended it.
pub(crate) fn cause(world: &World, retries: &Retries, remedy: &[Action]) -> Vec<String> {
    let fired = retries.timeout.as_ref();
    let mut sentences = Vec::new();
    let mut source = None;
    let mut has_conflict = false;
    for action in remedy {
        match fired.and_then(|timeout| conflict(world, timeout, action)) {
            Some(conflict) => {
                sentences.push(conflict);
                has_conflict = true;
                source = source.or(fired.filter(|_| matches!(action, Action::Set { .. })));
            }
            None => sentences.extend(fault(world, action)),
        }
    }

    // Bringing back a node can be a way around a slow one, which is still why each attempt fails.
    let slowest = world
        .voters()
        .iter()
        .filter(|node| world.host(*node).is_awake())
        .max_by_key(|node| world.sync_time(*node));
    if let (Some(timeout), Some(node), false) = (fired, slowest, has_conflict)
        && world.sync_time(node).0 * FSYNCS_TO_SYNCHRONIZE >= timeout.lengths.start().0
    {
        sentences.insert(0, timeout.conflict(&slow_disk(world, node), false));
        source = fired;
    }
    sentences.extend(source.map(Timeout::source));

    // A node deposes the leader only if it is running, and if its own messages still reach some other node.
    let is_heard = |node| {
        world
            .cluster()
            .others(node)
            .any(|peer| world.host(peer).is_awake() && !world.links().is_cut(node, peer))
    };
    let is_half_cut =
        |node: NodeId| is_heard(node) && world.links().cuts().any(|(_, to)| to == node);
    if !remedy.is_empty()
        && remedy.iter().all(|action| matches!(action, Action::Heal(_)))
        && source.is_none()
        && retries.restless.iter().any(is_half_cut)
    {
        let role = leader_role(world);
        sentences
            .push(tr!("A node that cannot hear from the {role} times out, and deposes it.", role));
    }
    sentences
}

/// The two numbers that conflict, if an action changes one of them.
fn conflict(world: &World, fired: &Timeout, action: &Action) -> Option<String> {
    let (_, usual) = lengths(world.settings(), fired.option.name)?;
    let longest = || longest_delay(world, !fired.is_startup());
    let name = |node: &NodeId| world.cluster().name(*node);

    let (delay, follower) = match action {
        Action::Set { option, .. } if option == fired.option.name => (longest(), None),
        Action::Set { option, .. } => {
            let (_, _, says) = delays(world, true).into_iter().find(|(name, ..)| name == option)?;
            (says, None)
        }
        Action::SetLocal(Local::Latency(from, to, _)) => {
            let time = range_in_prose(&world.latency(Endpoint::Node(*from), Endpoint::Node(*to)));
            (
                tr!(
                    "A message from {from} to {to} takes {time}.",
                    from = name(from),
                    to = name(to),
                    time
                ),
                None,
            )
        }
        Action::SetLocal(Local::Disk(..) | Local::Loss(..)) => (fault(world, action)?, None),
        Action::SetLocal(Local::ElectionTimeout(node, _)) | Action::Clock(node, _) => {
            (longest(), Some(*node))
        }
        _ => return None,
    };

    let Some(node) = follower else { return Some(fired.conflict(&delay, false)) };
    let own = world.locals().election_timeout(node).unwrap_or(&usual);
    let on_its_clock =
        |time: &Micros| Micros(time.0 * u64::from(USUAL_CLOCK) / u64::from(world.host(node).clock));
    let timeout = range_in_prose(&(on_its_clock(own.start())..=on_its_clock(own.end())));
    Some(match world.host(node).clock {
        USUAL_CLOCK => {
            tr!("{delay} But {node} times out after {timeout}.", delay, node = name(&node), timeout)
        }
        ..USUAL_CLOCK => tr!(
            "{node}'s clock is slow, so its heartbeats are late. A follower times out after {timeout}.",
            node = name(&node),
            timeout = range_in_prose(&usual)
        ),
        _ => tr!(
            "{delay} But {node}'s clock is fast, so it times out after {timeout}.",
            delay,
            node = name(&node),
            timeout
        ),
    })
}

/// What keeps a node waiting, each with its option, its length and its sentence.
fn delays(world: &World, awaits_heartbeats: bool) -> Vec<(&'static str, Micros, String)> {
    let trip = round_trip(world);
    let fsync = longest_fsync(world);
    let mut all = vec![
        (LATENCY.name, trip, tr!("A round trip takes up to {time}.", time = trip.in_prose())),
        (DISK.name, fsync, tr!("An fsync takes {time}.", time = fsync.in_prose())),
    ];

    let timers = world.protocol().profile().timers.iter();
    let heartbeat = timers.filter(|it| it.kind == TimerKind::Heartbeat).find_map(|it| it.option);
    let heartbeat = heartbeat.filter(|_| awaits_heartbeats);
    if let Some((option, interval)) = heartbeat.and_then(|it| lengths(world.settings(), it)) {
        let says = tr!(
            "The {role} sends a heartbeat every {time}.",
            role = leader_role(world),
            time = interval.end().in_prose()
        );
        all.push((option.name, *interval.end(), says));
    }
    all
}

pub(super) fn longest_delay(world: &World, awaits_heartbeats: bool) -> String {
    let longest = delays(world, awaits_heartbeats).into_iter().max_by_key(|(_, time, _)| *time);
    longest.map(|(_, _, says)| says).unwrap_or_default()
}

/// The nodes that run the protocol. A proposer is one, although it has no vote.
fn servers(world: &World) -> NodeSet {
    world.cluster().nodes().filter(|node| world.cluster().program(*node).is_none()).collect()
}

pub(super) fn longest_fsync(world: &World) -> Micros {
    servers(world).iter().map(|node| world.sync_time(node)).max().unwrap_or_default()
}

/// The longest time that a message and its reply can take between a server and a voter.
pub(super) fn round_trip(world: &World) -> Micros {
    let one_way = |from, to| *world.latency(Endpoint::Node(from), Endpoint::Node(to)).end();
    let voters = world.voters();
    let pairs = servers(world)
        .iter()
        .flat_map(|from| (voters - from.into()).iter().map(move |to| (from, to)));
    pairs.map(|(from, to)| one_way(from, to) + one_way(to, from)).max().unwrap_or_default()
}

/// The option that says how long a follower waits for its leader, with its value.
pub(super) fn timeout_option(
    profile: &Profile,
    settings: &Settings,
) -> Option<(&'static OptionSpec, RangeInclusive<Micros>)> {
    lengths(settings, profile.timers.iter().find(|it| it.watches_leader)?.option?)
}

/// The shortest and the longest time that an option allows.
pub(super) fn lengths(
    settings: &Settings,
    name: &str,
) -> Option<(&'static OptionSpec, RangeInclusive<Micros>)> {
    match settings.iter().find(|(it, _)| it.name == name)? {
        (option, OptionValue::Range(range)) => Some((option, range.clone())),
        (option, OptionValue::Length(Some(length))) => Some((option, *length..=*length)),
        _ => None,
    }
}

/// An option's value as a sentence gives it.
pub(crate) fn in_prose(value: &OptionValue) -> String {
    match value {
        OptionValue::Range(range) => range_in_prose(range),
        OptionValue::Length(Some(length)) => length.in_prose(),
        other => other.to_string(),
    }
}

pub(super) fn range_in_prose(range: &RangeInclusive<Micros>) -> String {
    let (least, most) = (range.start().in_prose(), range.end().in_prose());
    if least == most { least } else { tr!("{least} to {most}", least, most) }
}
