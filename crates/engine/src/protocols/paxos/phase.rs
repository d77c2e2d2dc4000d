//! The phases of a proposal, each with the state that it needs (PMS §2.2).

use super::message::Vote;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::translation::msg;
use litemap::LiteMap;

/// The phase of the current proposal, with the state that only this phase needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    /// No proposal is in progress, because none has started or the last one was abandoned.
    #[default]
    Idle,
    /// Phase 1: the proposer is collecting promises.
    Prepare(Promises),
    /// Phase 2: the proposer has asked the acceptors to accept this value.
    Accept { promises: Promises, value: Command, accepts: NodeSet },
    /// A majority has accepted this value.
    Done { value: Command, accepts: NodeSet },
}

/// The acceptors that have promised, and the proposals that they report.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Promises {
    pub reports: LiteMap<NodeId, Option<Vote>>,
    /// The number of Promise messages, including duplicates.
    pub messages: usize,
}

impl Phase {
    /// Its name in scenarios.
    pub fn name(&self) -> &'static str {
        match self {
            Phase::Idle => msg!("idle"),
            Phase::Prepare(_) => msg!("prepare"),
            Phase::Accept { .. } => msg!("accept"),
            Phase::Done { .. } => msg!("done"),
        }
    }
}

impl Promises {
    /// The acceptors that have promised.
    pub fn who(&self) -> NodeSet {
        self.reports.keys().copied().collect()
    }

    /// The lowest-numbered proposal that they report.
    pub fn lowest(&self) -> Option<&Vote> {
        self.reports.values().flatten().min_by_key(|vote| vote.n)
    }

    /// The highest-numbered proposal that they report.
    pub fn highest(&self) -> Option<&Vote> {
        self.reports.values().flatten().max_by_key(|vote| vote.n)
    }
}
