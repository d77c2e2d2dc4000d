//! The one message, and the timestamp that orders writes.

use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::{Command, written};
use crate::protocol::digest::Digest;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::{Inspect, LogCell, Variable};
use crate::protocol::value::Value;

/// A Lamport timestamp. A write's counter is above every counter that its writer has seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// The counter, which is compared first.
    pub counter: u64,
    /// The writer, so that no two writes have the same timestamp.
    pub writer: NodeId,
}

impl Stamp {
    /// A write with this timestamp, as it is drawn.
    pub(super) fn cell(self, index: u64, command: &Command) -> LogCell {
        LogCell {
            index,
            epoch: self.counter.into(),
            number: self.counter.to_string(),
            label: command.to_string(),
            committed: true,
            kind: command.operation().kind(),
            origin: None,
        }
    }
}

/// `3.A` in sentences.
impl Variable for Stamp {
    fn value(&self, cluster: &Cluster) -> Value {
        Value::Word(format!("{}.{}", self.counter, cluster.name(self.writer)))
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// A client's write, which the node that accepted it sends once to every other node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    /// The key.
    pub key: String,
    /// The timestamp of the write.
    pub stamp: Stamp,
    /// The command that wrote it.
    pub command: Command,
}

impl Message for Write {
    const KINDS: &'static [&'static str] = &["Write"];

    fn kind(&self) -> &'static str {
        "Write"
    }
    fn is_reply(&self) -> bool {
        false
    }
    fn epoch(&self) -> Epoch {
        self.stamp.counter.into()
    }
    fn inspect(&self, see: &mut dyn Inspect) {
        see.variable("counter", &self.stamp.counter);
        see.variable("writer", &self.stamp.writer);
        see.variable("command", &self.command);
    }
    fn summary(&self) -> String {
        self.command.to_string()
    }
    fn word(&self) -> String {
        written(&self.command.to_string())
    }

    fn card(&self, _: &Cluster) -> Card {
        Card::new(self.kind()).with_cell(self.stamp.cell(0, &self.command))
    }
}
