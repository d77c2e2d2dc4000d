//! The run config of a seed: its cluster, its network, and the weights of its faults.
//!
//! Every seed leaves out a good part of the menu. Runs that have every fault at once hide what only a few of them
//! together would show: Groce and others, "Swarm testing" (ISSTA 2012).

use super::ByHand;
use crate::protocol::cluster::{Cluster, MemberRole};
use crate::protocol::erased;
use crate::protocol::options::{OptionKind, OptionSpec};
use crate::protocol::profile::{Profile, Transport};
use crate::protocol::quorum_sizes::QUORUM_OPTIONS;
use crate::protocol::service::Program;
use crate::protocol::time::{Micros, display_range};
use crate::sim::network;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use std::fmt;

/// The menu of a swarm's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A client sends a command, or retries; or a node is told to propose.
    Ask,
    /// A node loses everything that is not on its disk.
    Crash,
    /// A crashed node starts from its disk.
    Restart,
    /// One direction of a link is cut.
    CutOneWay,
    /// A link is cut in both directions.
    Cut,
    /// The nodes fall into two groups that do not hear each other; earlier cuts are healed.
    Partition,
    /// A node can hear and be heard by one other node only; earlier cuts are healed.
    Pair,
    /// Some cut direction is healed.
    HealOne,
    /// All cuts are healed.
    HealAll,
    /// A process pauses.
    Pause,
    /// A paused process goes on.
    Resume,
    /// One message is lost.
    Drop,
    /// One message is in flight twice.
    Duplicate,
    /// One message is delayed, up to long after everybody has forgotten it.
    HoldBack,
    /// One message overtakes everything.
    Hurry,
    /// A timer fires before its time.
    Timeout,
    /// A sync completes before its time.
    Sync,
    /// A node's timers run at another rate, from a quarter to four times as fast.
    Clock,
    /// An operator wants other members, or another leader.
    Admin,
    /// A node replaces its log by a snapshot.
    Snapshot,
    /// The oracle tells most of the running nodes that one of them leads; mostly while nobody does.
    Elect,
}

/// The menu: each fault with the weight that it has in runs that do not leave it out.
pub const MENU: &[(Fault, u32)] = &[
    (Fault::Crash, 12),
    (Fault::CutOneWay, 10),
    (Fault::Cut, 10),
    (Fault::Partition, 14),
    (Fault::Pair, 14),
    (Fault::Pause, 8),
    (Fault::Drop, 20),
    (Fault::Duplicate, 16),
    (Fault::HoldBack, 40),
    (Fault::Hurry, 30),
    (Fault::Timeout, 40),
    (Fault::Sync, 10),
    (Fault::Clock, 4),
];

/// The repairs: never left out, and the only thing to do when nothing else is possible.
pub const REPAIRS: &[(Fault, u32)] =
    &[(Fault::Restart, 30), (Fault::HealOne, 10), (Fault::HealAll, 14), (Fault::Resume, 16)];

/// What an operator does, where there is something to do.
const ADMINISTRATION: &[(Fault, u32)] = &[(Fault::Admin, 40), (Fault::Snapshot, 10)];

/// The oracle's choice: never left out where there is an oracle.
const ORACLE: (Fault, u32) = (Fault::Elect, 30);

/// The run config of a seed.
#[derive(Clone, Debug)]
pub struct RunConfig {
    /// 3 or 5 nodes, more often 3: everything that can go wrong goes wrong sooner where a majority is two. With member
    /// roles, the size is that of the role that it means, and of the others there are as many as usual or one more. Where
    /// members change there are from 1 to 7.
    pub cluster: Cluster,
    /// Kubernetes, in half of the runs that can have it: of each component as many as usual, or one more.
    pub components: Vec<(&'static Program, u8)>,
    /// The commands to which the clients of a service keep, if they do.
    pub workload: Option<&'static [&'static str]>,
    /// From 1 to 4 clients, each with one call at a time.
    pub clients: u16,
    /// From 1 to 3 keys that they put and get.
    pub keys: u16,
    /// The actions of this menu in a thousand turns; in all others the world goes on by itself.
    pub pace: u32,
    /// The longest delay of a message.
    pub longest_delay: Micros,
    /// The faults of this run with their weights.
    pub menu: Vec<(Fault, u32)>,
    /// The options of the world and of the protocol that are not at their defaults.
    pub options: Vec<(String, String)>,
}

impl RunConfig {
    /// Draws a run in which the injector takes every step, and all other options are as usual. Such runs
    /// are short, since no time passes in which nothing goes wrong.
    pub fn by_hand(
        protocol: &dyn erased::AnyProtocol,
        cluster: ByHand,
        fixed: &[(String, String)],
        rng: &mut ChaCha8Rng,
    ) -> Self {
        let options = fixed.to_vec();
        let is_set = |name: &str| fixed.iter().any(|(it, _)| it == name);
        let mut weight = |choices: &[u32]| choices.choose(rng).copied().unwrap_or_default();
        let (crash, cut, has_oracle) =
            (weight(&[0, 0, 3, 10, 25]), weight(&[0, 3, 8]), has_oracle(protocol, &options));
        let menu = vec![
            (Fault::Hurry, weight(&[100, 200, 400])),
            (Fault::Timeout, weight(&[10, 20, 40])),
            (Fault::Ask, weight(&[10, 20, 40])),
            (Fault::Drop, weight(&[0, 20, 60, 100])),
            (Fault::Duplicate, weight(&[0, 0, 0, 10])),
            (Fault::Crash, crash),
            (Fault::Restart, 8 * crash),
            (Fault::Partition, cut),
            (Fault::HealAll, cut),
            (Fault::Sync, if is_set("disk") { weight(&[30, 100]) } else { 0 }),
            (Fault::Admin, if cluster.has_operator { weight(&[10, 30]) } else { 0 }),
            (Fault::Snapshot, if cluster.has_operator { weight(&[0, 15]) } else { 0 }),
            (Fault::Elect, if has_oracle { weight(&[3, 10]) } else { 0 }),
        ];
        RunConfig {
            cluster: protocol.cluster(cluster.size),
            components: Vec::new(),
            workload: None,
            clients: 2,
            keys: 1,
            pace: 1000,
            longest_delay: Micros::from_millis(30),
            menu,
            options,
        }
    }

    /// Draws the run config of a seed; some options may be fixed.
    pub fn draw(
        protocol: &dyn erased::AnyProtocol,
        fixed: &[(String, String)],
        rng: &mut ChaCha8Rng,
    ) -> Self {
        // Half of all runs have nothing but what the protocol itself is.
        let is_administered = protocol.profile().is_administered && rng.random_ratio(1, 2);
        // Fixed quorum sizes do not suit every cluster size.
        let has_sizes =
            fixed.iter().any(|(name, _)| QUORUM_OPTIONS.iter().any(|it| it.name == name));
        let cluster = match is_administered && !has_sizes {
            true => Cluster::of_size([1, 2, 3, 3, 4, 4, 5, 6, 7].choose(rng).copied().unwrap_or(3)),
            false => cluster(protocol, fixed, rng),
        };
        let is_connected = protocol.profile().transport == Transport::Connection;
        let mut menu = vec![(Fault::Ask, rng.random_range(10..=80))];
        menu.extend(REPAIRS);
        for (fault, weight) in MENU {
            if rng.random_ratio(3, 5) && (*fault != Fault::Duplicate || !is_connected) {
                menu.push((*fault, *weight));
            }
        }
        let mut options = network_options(is_connected, rng);
        let extensions = if is_administered { protocol.profile().extensions } else { &[] };
        for option in protocol.profile().options.iter().chain(extensions) {
            options.extend(protocol_option(option, rng));
        }
        if is_administered {
            menu.extend(ADMINISTRATION);
        }
        let Profile { components, programs, runs_with, .. } = *protocol.profile();
        let components =
            if !components.is_empty() && rng.random_ratio(1, 2) { components } else { &[] };
        let count = |it: &&'static Program| (*it, it.most.min(it.usual + rng.random_range(0..2)));
        let components = components.iter().map(count).collect();
        options.retain(|(name, _)| runs_with.iter().all(|(other, _)| other != name));
        // These clients must retry, but each retry is a message to every node.
        if protocol.tolerated_liars(&cluster) > Some(0) {
            let retry = ["200ms", "1s", "1s", "3s"].choose(rng).copied().unwrap_or_default();
            options.push((network::CLIENT_RETRY.name.to_string(), retry.to_string()));
        }
        options.retain(|(name, _)| protocol.refusals().of_option(name).is_none());
        options.retain(|(name, _)| fixed.iter().all(|(other, _)| other != name));
        options.extend_from_slice(fixed);
        if has_oracle(protocol, &options) {
            menu.push(ORACLE);
        }
        // What a service does takes many steps one behind the other.
        let paces = if protocol.service().is_some() {
            [4, 10, 20, 60, 200]
        } else {
            [20, 60, 120, 250, 400]
        };
        RunConfig {
            cluster,
            components,
            clients: rng.random_range(1..=4) as u16,
            keys: rng.random_range(1..=3) as u16,
            pace: paces.choose(rng).copied().unwrap_or(60),
            longest_delay: Micros::from_millis(
                [30, 300, 2_000].choose(rng).copied().unwrap_or(300),
            ),
            workload: programs
                .first()
                .filter(|_| rng.random_ratio(1, 2))
                .and_then(|it| it.workloads.choose(rng).copied()),
            menu,
            options,
        }
    }
}

/// A cluster of three or five voters, or of more if a fixed quorum size needs them.
fn cluster(
    protocol: &dyn erased::AnyProtocol,
    fixed: &[(String, String)],
    rng: &mut ChaCha8Rng,
) -> Cluster {
    let usual = protocol.refusals().fitting_size(if rng.random_ratio(3, 4) { 3 } else { 5 });
    let fits = |size: &u8| {
        fixed.iter().all(|(option, value)| protocol.cluster(*size).configure(option, value).is_ok())
    };
    let size = (usual..=9).find(fits).unwrap_or(usual);
    let count = |role: &'static MemberRole| match role.sized {
        true => (role, size),
        false if protocol.refusals().several.is_some_and(|(it, _)| it == role) => (role, 1),
        false => (role, role.usual + u8::from(rng.random_ratio(1, 2))),
    };
    match protocol.profile().member_roles {
        [] => Cluster::of_size(size),
        roles => Cluster::of_roles(roles.iter().map(count).collect()),
    }
}

fn has_oracle(protocol: &dyn erased::AnyProtocol, options: &[(String, String)]) -> bool {
    let mut settings = network::settings(protocol.profile());
    // An option that there is not is refused when the world begins.
    options.iter().for_each(|(name, value)| drop(settings.set(name, value)));
    protocol.has_oracle(&settings)
}

/// Latency, loss, duplication and order of messages; disks; the clients' own network and retries.
fn network_options(is_connected: bool, rng: &mut ChaCha8Rng) -> Vec<(String, String)> {
    let mut options = Vec::new();
    let mut set =
        |option: &OptionSpec, value: String| options.push((option.name.to_string(), value));
    let range = |low: u64, high: u64| display_range(&(Micros(low)..=Micros(high)));
    let ranges = [
        (500, 1_500),
        (500, 1_500),
        (1_000, 1_000),
        (200, 20_000),
        (5_000, 80_000),
        (1_000, 250_000),
    ];
    if let Some((low, high)) = ranges.choose(rng).copied() {
        set(&network::LATENCY, range(low, high));
    }
    let shares = [0, 0, 0, 1, 5, 20];
    set(&network::LOSS, format!("{}%", shares.choose(rng).copied().unwrap_or(0)));
    // Connections deliver nothing twice and keep the order anyway.
    if !is_connected {
        set(&network::DUPLICATE, format!("{}%", shares.choose(rng).copied().unwrap_or(0)));
        if rng.random_ratio(1, 5) {
            set(&network::ORDER, "fifo".to_string());
        }
    }
    let disk = Micros([0, 0, 100, 1_000, 5_000, 20_000].choose(rng).copied().unwrap_or(0));
    set(&network::DISK, disk.to_string());
    if rng.random_ratio(1, 2) {
        set(&network::CLIENT_NETWORK, "on".to_string());
    }
    if rng.random_ratio(1, 2) {
        let retry = Micros::from_millis([20, 100, 400].choose(rng).copied().unwrap_or(100));
        set(&network::CLIENT_RETRY, retry.to_string());
    }
    options
}

/// Switches are drawn, and counts drawn small, since those find most; lengths stay as the paper recommends.
fn protocol_option(option: &OptionSpec, rng: &mut ChaCha8Rng) -> Option<(String, String)> {
    let value = match option.kind {
        // Another random number would change the run of every seed that has been published.
        _ if matches!(option.name, "early-step-down" | "renew-session") => return None,
        OptionKind::Switch => if rng.random_ratio(1, 2) { "on" } else { "off" }.to_string(),
        OptionKind::Count { least, most } => {
            let count = [1, 1, 2, 3, 8, 64].choose(rng).copied().unwrap_or(1);
            count.clamp(least, most).to_string()
        }
        OptionKind::Word(words) => words.choose(rng).copied()?.to_string(),
        _ => return None,
    };
    Some((option.name.to_string(), value))
}

impl fmt::Display for RunConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} nodes, {} clients, {} keys, {} actions per 1000 turns",
            self.cluster.size(),
            self.clients,
            self.keys,
            self.pace
        )?;
        for (name, value) in &self.options {
            write!(f, ", {name} {value}")?;
        }
        Ok(())
    }
}
