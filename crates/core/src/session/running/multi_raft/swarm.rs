//! Random runs of Multi-Raft: splits, moves, merges and requests while stores fail. Then the faults end, and the cluster
//! must recover.

use super::MultiRaftSession;
use crate::scenario::diagnostic::{Diagnostic, ErrorKind};
use crate::scenario::parse::parse_statement;
use crate::session::random::Random;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::{MultiRaft, StoreSet, store_name};
use quorarium_engine::protocol::time::Micros;

/// The keys that clients use. There are only a few, so that requests conflict.
const KEYS: [&str; 8] = ["b", "e", "h", "k", "n", "q", "t", "w"];

/// A random run.
pub struct Run {
    /// The session so far.
    pub session: MultiRaftSession,
    generator: Generator,
}

/// Generates random clusters and statements.
struct Generator(Random);

impl Generator {
    /// One of these stores, if there is one.
    fn store(&mut self, among: StoreSet) -> String {
        store_name(among.iter().nth(self.0.below(among.len())).unwrap_or_default())
    }

    fn set_up(&mut self, ranges: Option<u32>) -> String {
        let stores = 3 + self.0.below(5);
        let (replicas, zones) =
            (self.0.pick(&[1, 3, 3, 3, 3, 3, 5]).min(stores), self.0.pick(&[1, 1, 3]));
        let ranges = ranges.unwrap_or(self.0.pick(&[1, 2, 4, 8]));
        let options: [(&str, &[&str]); 13] = [
            ("keepalive", &["range", "packed", "sleep", "store", "store"]),
            ("latency", &["0.5ms..1.5ms", "1ms..40ms", "1ms..300ms"]),
            ("loss", &["0%", "0%", "2%", "10%"]),
            ("disk", &["0ms", "1ms", "30ms"]),
            ("pre-vote", &["off", "on"]),
            ("check-quorum", &["off", "on"]),
            ("pipeline", &["off", "on"]),
            ("parallel-disk", &["off", "on"]),
            ("batch", &["1", "64"]),
            ("stale-route", &["key", "epoch"]),
            ("dead-after", &["10s", "1800s"]),
            ("merge-after", &["off", "off", "30s"]),
            ("entry-cost", &["0ms", "5ms"]),
        ];
        let cluster = format!(
            "cluster multi-raft stores={stores} ranges={ranges} replicas={replicas} zones={zones}\n"
        );
        options.iter().fold(cluster, |text, (name, values)| {
            text + &format!("set {name} {}\n", self.0.pick(values))
        })
    }

    /// A random statement, which may be impossible.
    fn statement(&mut self, multi_raft: &MultiRaft) -> String {
        let letters: String = (0..2).map(|_| char::from(b'a' + self.0.below(26) as u8)).collect();
        let range: RangeId = multi_raft.locate(&letters);
        let voters = multi_raft.descriptor(range).map(|it| it.voters).unwrap_or_default();
        let all = multi_raft.all_stores();
        let (any, member, other) = (self.store(all), self.store(voters), self.store(all - voters));
        let (key, client) = (self.0.pick(&KEYS), 1 + self.0.below(3));
        match self.0.below(100) {
            0..15 => format!("request {key}={} as c{client}", multi_raft.calls().len()),
            15..30 => format!("request get {key} as c{client}"),
            30..36 => format!("split {range} at {letters}"),
            36..43 => format!("move {range} {member}->{other}"),
            43..49 => format!("merge {range}"),
            49..52 => format!("transfer {range} to {member}"),
            52..55 => format!("crash {any}"),
            55..72 => format!("restart {any}"),
            72 => format!("pause {any}"),
            73..82 => format!("resume {any}"),
            82..84 => format!("isolate {any}"),
            84..86 => format!("cut {any}->{member}"),
            86..91 => "heal".to_string(),
            91..96 => format!("in {range} delay *->{member} all by {}s", self.0.pick(&[1, 5, 20])),
            96..98 => format!("in {range} timeout {member}"),
            98 => format!("placer {}", self.0.pick(&["on", "off"])),
            _ => format!("add s{}", all.len() + 1),
        }
    }
}

impl Run {
    /// Creates a Multi-Raft cluster with a random size and random options, and adds `lines` to its setup.
    pub fn new(seed: u32, ranges: Option<u32>, lines: &str) -> Result<Run, Diagnostic> {
        // The seed is inverted because the cluster already uses the random streams of the original seed.
        let mut generator = Generator(Random::new(!seed));
        let session = MultiRaftSession::run(
            &format!("{}seed {seed}\n{lines}run 3s\n", generator.set_up(ranges)),
            None,
        )?;
        Ok(Run { session, generator })
    }

    /// Performs a line, unless it is impossible now. The error has the line that failed, and why.
    fn attempt(&mut self, line: &str) -> Result<(), (String, String)> {
        match parse_statement(line).and_then(|it| self.session.perform(&it)) {
            Err(error) if error.kind != ErrorKind::Impossible => {
                Err((line.to_string(), error.message))
            }
            _ => self.session.multi_raft().breaches().first().map_or(Ok(()), |it| {
                Err(("expect safe".to_string(), format!("{}. {}", it.invariant, it.because)))
            }),
        }
    }

    /// Tries this many random statements, with events or time between them.
    pub fn disturb(&mut self, statements: u64) -> Result<(), (String, String)> {
        for _ in 0..statements {
            let statement = self.generator.statement(self.session.multi_raft());
            self.attempt(&statement)?;
            let wait = match self.generator.0.pick(&[0, 0, 0, 5, 50, 500, 5_000]) {
                0 => format!("step {}", 1 + self.generator.0.below(12)),
                most => format!("run {}", Micros(self.generator.0.below(most * 1_000) as u64)),
            };
            self.attempt(&wait)?;
        }
        Ok(())
    }

    /// Ends all faults, and checks that every range elects a leader, every replica catches up, the allocator finishes, and
    /// every key can be read.
    pub fn recover(&mut self) -> Result<(), (String, String)> {
        for store in self.session.multi_raft().all_stores().iter().map(store_name) {
            self.attempt(&format!("restart {store}"))?;
            self.attempt(&format!("resume {store}"))?;
        }
        for line in
            ["heal", "set loss 0%", "set latency 0.5ms..1.5ms", "set merge-after off", "run 200s"]
        {
            self.attempt(line)?;
        }
        for (outcome, _) in &quorarium_engine::multi_raft::invariants::OUTCOMES {
            self.attempt(&format!("expect holds(\"{outcome}\")"))?;
        }
        for key in KEYS {
            for line in [&format!("request get {key}"), "run 2s", "expect c1.reply != none"] {
                self.attempt(line)?;
            }
        }
        self.attempt("expect holds(\"Linearizability\")")
    }
}
