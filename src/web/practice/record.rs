//! What a student has solved and missed, and the text in which the browser stores it.
//!
//! The text is the version `1` followed by entries, each after a `~`. An entry is `FAMILY.SEED.solved`, or
//! `FAMILY.SEED.missed.WAIT.MINUTE` or `FAMILY.SEED.seen.WAIT.MINUTE` with the fields of [`Seen`].

use crate::web::storage::Storage;
use std::fmt;

const VERSION: u32 = 1;

/// How many solved problems complete a topic.
pub const GOAL: usize = 3;

/// After a student has seen an answer, the problem counts again once this many other problems have been answered, or once
/// this many minutes have passed.
const WAIT_PROBLEMS: u32 = 2;
const WAIT_MINUTES: u64 = 60;

/// How many missed problems are remembered. The oldest are forgotten first.
const SEEN_MAX: usize = 200;

/// The name of a problem. The family is kept as text, so that the entries of a later release survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Id {
    pub family: String,
    pub seed: u32,
}

/// A problem whose answer the student has seen without solving it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Seen {
    id: Id,
    /// True if the student answered it wrongly, and false if the answer was only displayed.
    is_missed: bool,
    /// How many other problems have to be answered before it counts again.
    wait: u32,
    /// When the answer was last displayed, in minutes since 1970.
    minute: u64,
}

impl Seen {
    fn is_due(&self, minute: u64) -> bool {
        self.wait == 0 || minute.abs_diff(self.minute) >= WAIT_MINUTES
    }
}

/// What a checked answer did to the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Solved,
    /// The problem had been missed, and is now solved.
    Recovered,
    /// The answer was correct, but the student had just seen it.
    TooSoon,
    /// The answer was correct, and the problem had been solved before.
    Repeated,
    Missed,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// At most [`GOAL`] problems of each family.
    solved: Vec<Id>,
    /// The oldest comes first.
    seen: Vec<Seen>,
}

impl Record {
    /// Reads a stored text. A damaged entry is left out, and the others are kept.
    pub fn parse(text: &str) -> Record {
        let mut record = Record::default();
        if version(text) == Some(VERSION) {
            for entry in text.split('~').skip(1) {
                record.read(entry);
            }
        }
        record
    }

    fn read(&mut self, entry: &str) -> Option<()> {
        let fields: Vec<&str> = entry.split('.').collect();
        let id = Id { family: fields.first()?.to_string(), seed: fields.get(1)?.parse().ok()? };
        match fields[2..] {
            ["solved"] => self.solve(&id),
            [kind @ ("missed" | "seen"), wait, minute] => self.remember(Seen {
                id,
                is_missed: kind == "missed",
                wait: wait.parse::<u32>().ok()?.min(WAIT_PROBLEMS),
                minute: minute.parse().ok()?,
            }),
            _ => return None,
        }
        Some(())
    }

    /// How many problems of a family count toward its [`GOAL`].
    pub(crate) fn solved(&self, family: &str) -> usize {
        self.solved.iter().filter(|id| id.family == family).count()
    }

    /// The problems that were answered wrongly and have not been solved since, the oldest first.
    pub fn missed(&self) -> impl Iterator<Item = &Id> {
        self.seen.iter().filter(|it| it.is_missed).map(|it| &it.id)
    }

    /// False if the student has seen the answer too recently for a correct answer to count.
    pub fn counts(&self, id: &Id, minute: u64) -> bool {
        self.seen.iter().all(|it| it.id != *id || it.is_due(minute))
    }

    /// True if the record mentions the problem.
    pub fn knows(&self, id: &Id) -> bool {
        self.solved.contains(id) || self.seen.iter().any(|it| it.id == *id)
    }

    /// Records a checked answer.
    pub fn check(&mut self, id: &Id, is_correct: bool, minute: u64) -> Outcome {
        let outcome = match is_correct {
            false => Outcome::Missed,
            true if !self.counts(id, minute) => Outcome::TooSoon,
            true if self.missed().any(|it| it == id) => Outcome::Recovered,
            true if self.solved.contains(id) => Outcome::Repeated,
            true => Outcome::Solved,
        };
        self.seen.iter_mut().for_each(|it| it.wait = it.wait.saturating_sub(1));
        match outcome {
            Outcome::Missed => self.see(id, true, minute),
            Outcome::TooSoon => self.reveal(id, minute),
            Outcome::Solved | Outcome::Recovered | Outcome::Repeated => {
                self.seen.retain(|it| it.id != *id);
                self.solve(id);
            }
        }
        self.seen.retain(|it| it.is_missed || !it.is_due(minute));
        outcome
    }

    /// Records that the answer of a problem is on the screen.
    pub fn reveal(&mut self, id: &Id, minute: u64) {
        let is_missed = self.missed().any(|it| it == id);
        if is_missed || !self.solved.contains(id) {
            self.see(id, is_missed, minute);
        }
    }

    fn see(&mut self, id: &Id, is_missed: bool, minute: u64) {
        self.remember(Seen { id: id.clone(), is_missed, wait: WAIT_PROBLEMS, minute });
    }

    fn remember(&mut self, seen: Seen) {
        self.seen.retain(|it| it.id != seen.id);
        self.seen.push(seen);
        if self.seen.len() > SEEN_MAX {
            self.seen.remove(self.seen.iter().position(|it| !it.is_missed).unwrap_or_default());
        }
    }

    fn solve(&mut self, id: &Id) {
        if !self.solved.contains(id) && self.solved(&id.family) < GOAL {
            self.solved.push(id.clone());
        }
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{VERSION}")?;
        for Id { family, seed } in &self.solved {
            write!(f, "~{family}.{seed}.solved")?;
        }
        for Seen { id: Id { family, seed }, is_missed, wait, minute } in &self.seen {
            let kind = if *is_missed { "missed" } else { "seen" };
            write!(f, "~{family}.{seed}.{kind}.{wait}.{minute}")?;
        }
        Ok(())
    }
}

fn version(text: &str) -> Option<u32> {
    text.split('~').next()?.parse().ok()
}

/// The name of the record in the storage.
pub const ENTRY: &str = "quorarium-practice";

/// The record of one visit. It follows the storage, which other tabs also change, and works without it.
#[derive(Default)]
pub struct Keeper {
    record: Record,
    /// What the storage held when it was last read.
    stored: String,
}

impl Keeper {
    /// The current record.
    pub fn load(&mut self, storage: &dyn Storage) -> Record {
        let stored = storage.read(ENTRY);
        if stored != self.stored {
            (self.record, self.stored) = (Record::parse(&stored), stored);
        }
        self.record.clone()
    }

    /// Replaces the record. The text of a later release is not overwritten. Returns false if the record was not stored.
    pub fn save(&mut self, storage: &dyn Storage, record: &Record) -> bool {
        let is_stored = version(&storage.read(ENTRY)).is_none_or(|version| version <= VERSION)
            && storage.write(ENTRY, &record.to_string());
        (self.record, self.stored) = (record.clone(), storage.read(ENTRY));
        is_stored
    }
}
