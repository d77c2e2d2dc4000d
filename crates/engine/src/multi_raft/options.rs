//! The options of Multi-Raft, with the sources of their defaults.

use super::record::Recorded;
use super::rules::RULES;
use super::{MultiRaft, SECOND};
use crate::protocol::erased::AnyProtocol;
use crate::protocol::options::{OptionKind, OptionSpec, Settings};
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;
use crate::protocols::raft::options::{
    BATCH, CHECK_QUORUM, ELECTION_TIMEOUT, HEARTBEAT_INTERVAL, PARALLEL_DISK, PIPELINE, PRE_VOTE,
};
use crate::sim::load::{CLIENTS, ENTRY_COST, RATE};
use crate::sim::network::{DISK, LATENCY, LOSS};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// See [`Keepalive`].
pub(crate) static KEEPALIVE: OptionSpec = OptionSpec {
    name: "keepalive",
    kind: OptionKind::Word(&["range", "packed", "sleep", "store"]),
    default: "store",
    description: "How followers learn that their leader is still alive.",
};
/// CockroachDB detects a stale route by the key, and TiKV by the epoch.
pub(crate) static STALE_ROUTE: OptionSpec = OptionSpec {
    name: "stale-route",
    kind: OptionKind::Word(&["key", "epoch"]),
    default: "key",
    description: "Whether a range rejects every request that carries a stale descriptor, or serves such a request if its key is still in the range.",
};
/// The keys of the load.
pub static KEYS: OptionSpec = OptionSpec {
    name: "keys",
    kind: OptionKind::Word(&["even", "hot", "ascending"]),
    default: "even",
    description: "How the load picks keys. The keys can be uniformly distributed, skewed (80% of them start with p) or in ascending order.",
};
/// The operation of the load.
static LOAD: OptionSpec = OptionSpec {
    name: "load",
    kind: OptionKind::Word(&["writes", "reads"]),
    default: "writes",
    description: "Whether the load consists of writes or reads.",
};
/// PD waits 30 minutes, CockroachDB 5.
pub(crate) static DEAD_AFTER: OptionSpec = OptionSpec {
    name: "dead-after",
    kind: OptionKind::Length { least: SECOND },
    default: "1800s",
    description: "How long a store must be unresponsive before the allocator replaces that store's replicas.",
};
/// TiKV's limit, which counts only reads. CockroachDB splits by CPU time by default, and at 2,500 if it is set to count requests.
pub(crate) static SPLIT_RATE: OptionSpec = OptionSpec {
    name: "split-rate",
    kind: OptionKind::Rate,
    default: "3000/s",
    description: "A range is split if it exceeds this request rate for 10 s. A rate of 0/s turns load-based splitting off.",
};
/// In KB. This was TiKV's default before version 8.4.
pub(crate) static SPLIT_SIZE: OptionSpec = OptionSpec {
    name: "split-size",
    kind: OptionKind::Count { least: 1, most: 1_000_000 },
    default: "96000",
    description: "The size of the left range after a split. A range is split when it grows to 1.5 times this size.",
};
/// In KB.
pub(crate) static VALUE_SIZE: OptionSpec = OptionSpec {
    name: "value-size",
    kind: OptionKind::Count { least: 1, most: 1_000_000 },
    default: "1",
    description: "How much each key adds to the size of its range.",
};
/// The default is PD's: one hour.
pub(crate) static MERGE_AFTER: OptionSpec = OptionSpec {
    name: "merge-after",
    kind: OptionKind::LengthOrOff { least: SECOND },
    default: "3600s",
    description: "How long the allocator waits after a split before it merges small adjacent ranges.",
};

/// The options that only Multi-Raft has.
static OWN: [&OptionSpec; 9] = [
    &KEEPALIVE,
    &STALE_ROUTE,
    &KEYS,
    &LOAD,
    &DEAD_AFTER,
    &SPLIT_RATE,
    &SPLIT_SIZE,
    &VALUE_SIZE,
    &MERGE_AFTER,
];
/// The options for networks, disks and loads.
static OF_WORLD: [&OptionSpec; 6] = [&LATENCY, &LOSS, &DISK, &CLIENTS, &RATE, &ENTRY_COST];
/// The Raft options that can be set.
static OF_RAFT: [&OptionSpec; 7] = [
    &ELECTION_TIMEOUT,
    &HEARTBEAT_INTERVAL,
    &PRE_VOTE,
    &CHECK_QUORUM,
    &BATCH,
    &PIPELINE,
    &PARALLEL_DISK,
];

/// The Raft settings: CockroachDB's timeouts and safeguards, and compaction that keeps logs short.
const RUNS_WITH: [(&str, &str); 6] = [
    ("pre-vote", "on"),
    ("check-quorum", "on"),
    ("election-timeout", "2s..4s"),
    ("heartbeat", "1s"),
    ("snapshot-after", "500"),
    ("snapshot-records", "10000"),
];

/// The ways in which followers learn that their leader is alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keepalive {
    /// Every leader sends its own heartbeats, as in the paper.
    Range,
    /// All heartbeats of a store leave together, in one packet for each other store.
    Packed,
    /// A quiet range stops its timers.
    Sleep,
    /// A quiet range stops its timers, and stores ping each other.
    Store,
}

impl Keepalive {
    /// True if idle ranges quiesce.
    pub(crate) fn sleeps(self) -> bool {
        matches!(self, Keepalive::Sleep | Keepalive::Store)
    }
}

/// The present options, and the rules that are off.
#[derive(Clone)]
pub struct Options {
    pub(super) raft: &'static dyn AnyProtocol,
    /// All values.
    pub settings: Settings,
    /// The rules that are off, both Multi-Raft's and Raft's.
    pub rules_off: Vec<&'static Rule>,
    /// The scenario lines that give a lab's servers the same options.
    pub(super) lines: Rc<String>,
}

impl Options {
    /// The defaults.
    pub fn new(raft: &'static dyn AnyProtocol) -> Options {
        let of_raft =
            raft.profile().options.iter().copied().chain(raft.profile().majority_extensions());
        let settings = Settings::new(of_raft.chain(OF_WORLD).chain(OWN));
        let mut options = Options { raft, settings, rules_off: Vec::new(), lines: Rc::default() };
        for (name, value) in RUNS_WITH {
            if let Err(error) = options.set(name, value) {
                unreachable!("{error}")
            }
        }
        options
    }

    /// All options that can be set.
    pub fn all() -> impl Iterator<Item = &'static OptionSpec> {
        OWN.into_iter().chain(OF_WORLD).chain(OF_RAFT)
    }

    /// All rules, starting with Multi-Raft's.
    pub fn rules(&self) -> Vec<&'static Rule> {
        [RULES, self.raft.profile().rules].concat()
    }

    /// Changes an option.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), String> {
        if [SPLIT_SIZE.name, VALUE_SIZE.name].contains(&name) {
            let size = text.replace("MB", "000KB");
            let set =
                size.strip_suffix("KB").and_then(|number| self.settings.set(name, number).ok());
            return set.ok_or_else(|| {
                format!("\"{name}\" must be between 1KB and 1000MB, not \"{text}\"")
            });
        }
        self.settings.set(name, text)?;
        if name == LATENCY.name || self.raft.profile().all_options().any(|it| it.name == name) {
            *Rc::make_mut(&mut self.lines) += &format!("set {name} {text}\n");
        }
        Ok(())
    }

    /// Switches a rule on or off.
    pub fn switch(&mut self, rule: &'static Rule, is_on: bool) {
        self.rules_off.retain(|known| *known != rule);
        self.rules_off.extend((!is_on).then_some(rule));
        if !RULES.contains(&rule) {
            *Rc::make_mut(&mut self.lines) +=
                &format!("rule {} {}\n", if is_on { "on" } else { "off" }, rule.id);
        }
    }

    /// How followers learn that their leader is alive.
    pub fn keepalive(&self) -> Keepalive {
        match self.settings.word(&KEEPALIVE) {
            "range" => Keepalive::Range,
            "packed" => Keepalive::Packed,
            "sleep" => Keepalive::Sleep,
            _ => Keepalive::Store,
        }
    }

    /// True if the load reads its keys instead of writing them.
    pub(crate) fn load_reads(&self) -> bool {
        self.settings.word(&LOAD) == "reads"
    }

    /// The time between two heartbeats.
    pub fn heartbeat(&self) -> Micros {
        self.settings.length(&HEARTBEAT_INTERVAL).unwrap_or(SECOND)
    }

    /// The lengths of election timeouts.
    pub fn election_timeout(&self) -> RangeInclusive<Micros> {
        self.settings.range(&ELECTION_TIMEOUT)
    }

    /// The duration of an fsync.
    pub fn disk(&self) -> Micros {
        self.settings.length(&DISK).unwrap_or_default()
    }
}

impl MultiRaft {
    /// Replaces the options of a running cluster.
    pub fn configure(&mut self, options: Options) -> Result<(), String> {
        if options.disk() != self.options.disk() {
            return Err("disk latency cannot change during a Multi-Raft run: put `set disk` before the first action"
                .to_string());
        }
        let before = std::mem::replace(&mut self.options, options);
        for (environment, _) in &mut self.placements {
            environment.settings = self.options.settings.clone();
            environment.rules_off = self.options.rules_off.clone();
        }
        let news = Rc::new(self.options.lines[before.lines.len()..].trim_end().to_string());
        for range in self.all_ranges().filter(|_| !news.is_empty()) {
            self.record(range, Recorded::Line(Rc::clone(&news)));
        }
        if self.options.keepalive() != before.keepalive() {
            self.renew_support();
            if !self.options.keepalive().sleeps() {
                self.all_ranges().for_each(|range| self.wake_range(range));
            }
        }
        self.start_load();
        self.finish();
        Ok(())
    }
}
