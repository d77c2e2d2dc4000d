//! The messages of the two phases, and the timestamped value that they carry.

use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::protocol::command::{CallId, Command, written};
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::{Inspect, LogCell};
use crate::protocols::ballot::Ballot;
use crate::translation::tr;

/// A counter, and the replica that chose it. Timestamps are ordered like the proposal numbers of Paxos.
pub type Timestamp = Ballot;

/// A write with its timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    pub timestamp: Timestamp,
    pub write: Command,
}

impl Version {
    pub fn cell(&self, index: u64, cluster: &Cluster) -> LogCell {
        LogCell { committed: true, ..self.timestamp.cell(index, &self.write, cluster) }
    }
}

/// The timestamp of a version. A key that has never been written has none, which is lower than any other.
pub fn timestamp(version: Option<&Version>) -> Option<Timestamp> {
    version.map(|it| it.timestamp)
}

/// Every message names the client's call, so that a late reply cannot count toward the quorum of another call.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RegisterMessage {
    Query { call: CallId, key: String },
    QueryReply { call: CallId, version: Option<Version> },
    Store { call: CallId, key: String, version: Version },
    StoreReply { call: CallId, timestamp: Timestamp },
}

use RegisterMessage::*;

impl RegisterMessage {
    fn version(&self) -> Option<&Version> {
        match self {
            QueryReply { version, .. } => version.as_ref(),
            Store { version, .. } => Some(version),
            Query { .. } | StoreReply { .. } => None,
        }
    }

    fn timestamp(&self) -> Option<Timestamp> {
        match self {
            StoreReply { timestamp, .. } => Some(*timestamp),
            _ => timestamp(self.version()),
        }
    }
}

impl Message for RegisterMessage {
    const KINDS: &'static [&'static str] = &["Query", "QueryReply", "Store", "StoreReply"];

    fn kind(&self) -> &'static str {
        Self::KINDS[match self {
            Query { .. } => 0,
            QueryReply { .. } => 1,
            Store { .. } => 2,
            StoreReply { .. } => 3,
        }]
    }

    fn is_reply(&self) -> bool {
        matches!(self, QueryReply { .. } | StoreReply { .. })
    }

    fn epoch(&self) -> Epoch {
        self.timestamp().map(Timestamp::epoch).unwrap_or_default()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        let (Query { call, .. }
        | QueryReply { call, .. }
        | Store { call, .. }
        | StoreReply { call, .. }) = self;
        see.variable("client", &call.client);
        see.variable("sequence", &call.sequence);
        if let Query { key, .. } | Store { key, .. } = self {
            see.variable("key", key);
        }
        if !matches!(self, Query { .. }) {
            see.variable("timestamp", &self.timestamp());
        }
        if matches!(self, QueryReply { .. } | Store { .. }) {
            see.variable("write", &self.version().map(|it| it.write.clone()));
        }
    }

    fn summary(&self) -> String {
        match (self, self.version()) {
            (_, Some(version)) => written(&version.write.to_string()),
            (Query { key, .. }, _) => key.clone(),
            (StoreReply { .. }, _) => tr!("stored").to_string(),
            _ => tr!("no value").to_string(),
        }
    }

    fn word(&self) -> String {
        if matches!(self, Query { .. }) { self.kind().to_string() } else { self.summary() }
    }

    fn card(&self, cluster: &Cluster) -> Card {
        let card = match self {
            Query { key, .. } => Card::new(self.kind()).with_note(key.clone()),
            Store { .. } => Card::new(self.kind()),
            QueryReply { version: Some(_), .. } | StoreReply { .. } => {
                Card::reply(true, self.kind())
            }
            QueryReply { .. } => Card::reply(true, self.kind()).with_note(self.summary()),
        };
        self.version().into_iter().fold(card, |card, it| card.with_cell(it.cell(0, cluster)))
    }
}
