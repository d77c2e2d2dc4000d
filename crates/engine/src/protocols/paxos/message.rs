//! The messages of the two phases, by the paper's names.
//!
//! The paper calls them prepare request, response, accept request and "accepted"; it says itself that a response is a
//! promise, and the names of the messages follow Paxos.tla's 1a, 1b, 2a and 2b.

use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::protocol::command::Command;
use crate::protocol::digest::Digest;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::{Inspect, Variable};
use crate::protocol::value::Value;
use crate::protocols::ballot::Ballot;
use crate::translation::tr;

/// A proposal, which is a number and a value. An acceptor stores the one that it has accepted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The proposal's number.
    pub n: Ballot,
    /// Its value.
    pub value: Command,
}

impl Vote {
    /// The proposal as people write it: `1.P1:value_X`.
    pub fn shown(&self, cluster: &Cluster) -> String {
        format!("{}:{}", self.n.shown(cluster), self.value)
    }
}

impl Variable for Vote {
    fn value(&self, cluster: &Cluster) -> Value {
        Value::Word(self.shown(cluster))
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PaxosMessage {
    /// Phase 1(a): "promise me to accept nothing below n".
    Prepare {
        /// The proposal's number.
        n: Ballot,
    },
    /// Phase 1(b): "I promise, and this is what I have accepted".
    Promise {
        /// The number of the prepare request.
        n: Ballot,
        /// The highest-numbered proposal that the acceptor has accepted.
        accepted: Option<Vote>,
    },
    /// Phase 2(a): "accept this".
    Accept {
        /// The proposal.
        proposal: Vote,
    },
    /// Phase 2(b): "I have accepted this".
    Accepted {
        /// The proposal.
        proposal: Vote,
    },
    /// "I have promised a higher number."
    Nack {
        /// The number that is rejected.
        n: Ballot,
        /// The number that the acceptor has promised.
        promised: Ballot,
    },
}

impl PaxosMessage {
    /// The number of the proposal that it is about.
    pub fn n(&self) -> Ballot {
        match self {
            PaxosMessage::Prepare { n }
            | PaxosMessage::Promise { n, .. }
            | PaxosMessage::Nack { n, .. } => *n,
            PaxosMessage::Accept { proposal } | PaxosMessage::Accepted { proposal } => proposal.n,
        }
    }
}

impl Message for PaxosMessage {
    const KINDS: &'static [&'static str] = &["Prepare", "Promise", "Accept", "Accepted", "Nack"];

    fn kind(&self) -> &'static str {
        match self {
            PaxosMessage::Prepare { .. } => "Prepare",
            PaxosMessage::Promise { .. } => "Promise",
            PaxosMessage::Accept { .. } => "Accept",
            PaxosMessage::Accepted { .. } => "Accepted",
            PaxosMessage::Nack { .. } => "Nack",
        }
    }

    fn is_reply(&self) -> bool {
        !matches!(self, PaxosMessage::Prepare { .. } | PaxosMessage::Accept { .. })
    }

    fn epoch(&self) -> Epoch {
        self.n().epoch()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        see.variable("n", &self.n());
        match self {
            PaxosMessage::Prepare { .. } => {}
            PaxosMessage::Promise { accepted, .. } => see.variable("accepted", accepted),
            PaxosMessage::Accept { proposal } | PaxosMessage::Accepted { proposal } => {
                see.variable("value", &proposal.value);
            }
            PaxosMessage::Nack { promised, .. } => see.variable("promised", promised),
        }
    }

    fn summary(&self) -> String {
        match self {
            PaxosMessage::Prepare { n } => tr!("round {round}", round = n.round),
            PaxosMessage::Promise { accepted: None, .. } => tr!("nothing accepted").to_string(),
            PaxosMessage::Promise { accepted: Some(vote), .. } => {
                tr!("accepted {value} in round {round}", value = vote.value, round = vote.n.round)
            }
            PaxosMessage::Accept { proposal } | PaxosMessage::Accepted { proposal } => {
                proposal.value.to_string()
            }
            PaxosMessage::Nack { promised, .. } => {
                tr!("promised round {round}", round = promised.round)
            }
        }
    }

    fn word(&self) -> String {
        self.kind().to_string()
    }

    fn card(&self, cluster: &Cluster) -> Card {
        let kind = self.kind();
        let cell = |vote: &Vote| vote.n.cell(1, &vote.value, cluster);

        match self {
            PaxosMessage::Prepare { .. } => Card::new(kind),
            PaxosMessage::Promise { accepted: None, .. } => {
                Card::reply(true, kind).with_note(self.summary())
            }
            PaxosMessage::Promise { accepted: Some(vote), .. } => {
                let note = tr!("reports {value}", value = vote.value);
                Card::reply(true, kind).with_cell(cell(vote)).with_note(note)
            }
            PaxosMessage::Accept { proposal } => {
                Card::new(kind).with_cell(cell(proposal)).with_note(self.summary())
            }
            PaxosMessage::Accepted { proposal } => {
                Card::reply(true, kind).with_cell(cell(proposal))
            }
            PaxosMessage::Nack { promised, .. } => promised.nack(cluster),
        }
    }
}
