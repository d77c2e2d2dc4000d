//! The decision, and the records that a node persists.

use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Command, Operation};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::Variable;
use crate::protocol::transaction::{ABORT, COMMIT};
use crate::protocol::value::Value;
use std::hash::{Hash, Hasher};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    Commit,
    Abort,
}

impl Decision {
    /// The name of the message that announces it.
    pub fn message(self) -> &'static str {
        ["Commit", "Abort"][self as usize]
    }

    /// The decision that a client asks for. The world rejects any other value.
    pub(crate) fn requested(value: &Command) -> Decision {
        Record::parse(value).and_then(Record::decision).unwrap_or(Decision::Commit)
    }

    pub fn name(self) -> &'static str {
        [COMMIT, ABORT][self as usize]
    }
}

impl Variable for Decision {
    fn value(&self, cluster: &Cluster) -> Value {
        self.name().value(cluster)
    }

    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The coordinator has started the protocol.
    Start,
    /// A participant has voted yes.
    Prepare,
    Decided(Decision),
    /// Every participant has acknowledged the coordinator's decision.
    End,
}

impl Record {
    pub const COMMIT: Record = Record::Decided(Decision::Commit);
    pub const ABORT: Record = Record::Decided(Decision::Abort);

    pub fn name(self) -> &'static str {
        match self {
            Record::Start => "start",
            Record::Prepare => "prepare",
            Record::Decided(decision) => decision.name(),
            Record::End => "end",
        }
    }

    pub fn decision(self) -> Option<Decision> {
        if let Record::Decided(decision) = self { Some(decision) } else { None }
    }

    /// The record as an entry of a log.
    pub fn operation(self) -> Operation {
        Operation::Word(self.name().to_string())
    }

    /// The record that an entry of a log holds, if any.
    pub fn parse(command: &Command) -> Option<Record> {
        let Operation::Word(word) = command.operation() else { return None };
        let all = [Record::Start, Record::Prepare, Record::COMMIT, Record::ABORT, Record::End];
        all.into_iter().find(|record| record.name() == word)
    }
}

/// A node's records, in the order in which it wrote them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Records(pub Vec<Record>);

impl Records {
    /// The first decision, which is final.
    pub fn decision(&self) -> Option<Decision> {
        self.0.iter().find_map(|record| record.decision())
    }

    pub fn has(&self, record: Record) -> bool {
        self.0.contains(&record)
    }
}

impl Variable for Records {
    fn value(&self, cluster: &Cluster) -> Value {
        Value::List(self.0.iter().map(|record| record.name().value(cluster)).collect())
    }

    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// The durable state of a participant, or of a coordinator that has a single disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Persistent {
    pub records: Records,
    /// On a participant, whether it is able to commit. A scenario sets this to false for a booking that fails.
    pub can_commit: Option<bool>,
    /// True if the participant aborted without having voted yes, so that its vote is no.
    pub has_aborted_unprepared: bool,
}

/// The last field affects no step, and is left out so that earlier fingerprints stay valid.
impl Hash for Persistent {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.records, self.can_commit).hash(state);
    }
}
