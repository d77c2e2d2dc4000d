//! Every scenario under `tests/data/scenarios` must take the steps that its transcript under `tests/data/transcripts` records.
//!
//! Each step has a line with its number, its time, what happened, and the rules that it cites. The next line has a fingerprint
//! of what the step changed, the messages that it sent, and the variables that got a new value. The fingerprint also covers
//! timers, clocks, cut links, clients, and the fields and delivery times of messages. The step's sentence and its reason follow,
//! indented by four spaces. A transcript begins with the whole state, so equal transcripts mean equal states after every step.
//! It ends with the fingerprint that a shared link carries, and with the invariants that were violated.
//!
//! Services and the scenarios in [`LONG`] take too many steps for a reviewer to read, so they have a short form. It shows no
//! states, and only the first step that cites each rule. The final fingerprint still checks the end state.
//!
//! - `git diff -I '^    ' tests/data/transcripts` hides changes in wording.
//! - `UPDATE_GOLDEN=words cargo test transcripts` accepts new wording, and still fails if anything else changed.
//! - `UPDATE_GOLDEN=1` accepts every change.

mod json;
pub mod writer;

use crate::protocols::played::{RUNS, names_below, scenario_file};
use crate::support::generated;
use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

const TRANSCRIPTS: &str = "tests/data/transcripts";

/// The longest transcript that is stored.
const BYTES_MAX: usize = 50_000;

/// The scenarios whose full transcript would exceed [`BYTES_MAX`]. They are listed, and not measured on each run, because
/// rewording a sentence must not change the form of a transcript.
const LONG: &[&str] = &[
    "multi_paxos/a-bad-day",
    "multi_paxos/found-lost-accepts",
    "multi_paxos/lost-accepts",
    "multi_paxos/mp01-new-leader-fills-gaps",
    "multi_paxos/mp02b-in-its-own-time",
    "multi_paxos/wiped-acceptor",
    "mutants/multi-paxos/no_retransmit",
    "mutants/raft/reset_timer_on_any_request",
    "mutants/zab/votes_keep_alive",
    "pbft/six-replicas",
    "raft/a-bad-day",
    "raft/catch-up-slow",
    "raft/flexible-quorums",
    "raft/members-at-stale-leader",
    "raft/pre-vote",
    "raft/removed-server-disturbs-nobody",
    "raft/rf19a-chain",
    "raft/rf19b-chain-with-pre-vote",
    "raft/rf19c-hub-with-pre-vote-alone",
    "raft/rf19d-hub-with-check-quorum",
    "raft/wiped-follower",
    "zab/a-bad-day-paper",
    "zab/a-bad-day-zookeeper",
    "zab/found-lost-votes",
    "zab/wiped-server",
];

/// What a line of words begins with, and no other.
const WORDS: &str = "    ";

/// A transcript as it is stored and as it would be now; one that is not there is empty.
struct Pair {
    file: PathBuf,
    stored: String,
    now: String,
}

impl Pair {
    fn of(name: &Path) -> Pair {
        let file = Path::new(TRANSCRIPTS).join(name).with_added_extension("txt");
        let stored = fs::read_to_string(&file).unwrap_or_default();
        let now = RUNS.get(name).map_or_else(String::new, |run| {
            assert!(run.errors.is_empty(), "{}", run.errors.join("\n"));
            run.transcript.clone()
        });
        Pair { file, stored, now }
    }

    /// Whether anything other than the wording differs.
    fn acts_otherwise(&self) -> bool {
        behavior(&self.stored).ne(behavior(&self.now))
    }

    fn diff(&self) -> String {
        generated::diff(&self.file, &self.stored, &self.now)
    }

    /// Stores what is now; the transcript of a scenario that is gone goes too.
    fn store(&self) {
        assert!(
            self.now.len() <= BYTES_MAX,
            "{} would be too long to review: shorten its scenario, or add it to LONG",
            self.file.display()
        );
        if self.now.is_empty() {
            fs::remove_file(&self.file).unwrap();
        } else {
            fs::create_dir_all(self.file.parent().unwrap()).unwrap();
            fs::write(&self.file, &self.now).unwrap();
        }
    }
}

/// The lines of a transcript without its sentences.
fn behavior(transcript: &str) -> impl Iterator<Item = &str> {
    transcript.lines().filter(|line| !line.starts_with(WORDS))
}

/// The transcripts that differ from the stored ones.
fn differing() -> Vec<Pair> {
    let names: BTreeSet<PathBuf> =
        RUNS.keys().cloned().chain(names_below(TRANSCRIPTS, "txt")).collect();
    names.iter().map(|name| Pair::of(name)).filter(|pair| pair.stored != pair.now).collect()
}

#[test]
fn every_scenario_goes_as_its_transcript_tells() {
    let update = env::var("UPDATE_GOLDEN").ok();
    let (mut acting, mut worded): (Vec<Pair>, Vec<Pair>) =
        differing().into_iter().partition(Pair::acts_otherwise);
    if update.is_some() {
        worded.drain(..).for_each(|pair| pair.store());
    }
    if update.is_some_and(|what| what != "words") {
        acting.drain(..).for_each(|pair| pair.store());
    }
    let mut report = String::new();
    for (pairs, how) in [(acting, "take other steps"), (worded, "differ only in wording")] {
        if let Some(first) = pairs.first() {
            writeln!(report, "{} scenarios {how}. The first:\n{}", pairs.len(), first.diff())
                .unwrap();
        }
    }
    assert!(
        report.is_empty(),
        "\n{report}`UPDATE_GOLDEN=words cargo test transcripts` accepts new wording, and \
         UPDATE_GOLDEN=1 accepts every change."
    );
}

#[test]
fn every_long_scenario_exists() {
    for name in LONG {
        assert!(scenario_file(name).is_file(), "remove {name} from LONG");
    }
}
