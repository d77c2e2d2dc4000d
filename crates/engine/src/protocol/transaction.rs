//! What the simulator and the picture know about a protocol that commits a transaction.

use super::cluster::{ClientId, NodeSet};
use super::options::{OptionKind, OptionSpec};
use crate::translation::msg;

/// The value that asks a coordinator to commit.
pub const COMMIT: &str = "commit";
/// The value that asks a coordinator or a participant to abort.
pub const ABORT: &str = "abort";

/// This option decides what a missing record means, so it cannot change during a run.
pub(crate) static PRESUMED_ABORT: OptionSpec = OptionSpec {
    name: "presumed-abort",
    kind: OptionKind::Switch,
    default: "off",
    description: "Whether a transaction without a commit record counts as aborted. There is then no start record, and an abort needs no fsync and no acknowledgment. It cannot change during a run.",
};

/// The state of a transaction at one participant, as in the TLA+ specification `TCommit`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// It has not voted.
    Working,
    /// It has voted yes, and does not know the decision.
    Prepared,
    /// It has committed.
    Committed,
    /// It has aborted.
    Aborted,
}

impl Status {
    /// Its name in scenarios.
    pub fn name(self) -> &'static str {
        [msg!("working"), msg!("prepared"), msg!("committed"), msg!("aborted")][self as usize]
    }

    /// True until the participant commits or aborts.
    pub fn holds_lock(self) -> bool {
        matches!(self, Status::Working | Status::Prepared)
    }
}

/// What a coordinator knows of the client's request to commit or to abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RequestStatus {
    /// It knows of no request.
    Unknown,
    /// It has no durable record yet, so a failure can still lose the request.
    Logging,
    /// It has a durable record, so it will finish the transaction even after a crash.
    Logged,
    /// It presumes abort, and will send nothing more unless it is asked.
    Forgotten,
}

/// A node's part in the transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionView {
    /// The nodes from which it is waiting for a vote, an acknowledgment or the decision.
    pub waits_for: NodeSet,
    /// Its state, if it is a participant.
    pub participant: Option<ParticipantView>,
    /// What it knows of the client's request, if it is the coordinator.
    pub(crate) request: Option<RequestStatus>,
}

/// A participant and its lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParticipantView {
    /// The key that the transaction writes there.
    pub key: &'static str,
    /// The state of the transaction there.
    pub status: Status,
    /// True if it has asked for the decision, and no node has told it.
    pub is_blocked: bool,
    /// The clients whose reads are waiting for the lock.
    pub readers: Vec<ClientId>,
}

impl TransactionView {
    /// True for a coordinator that has forgotten the transaction, and so takes it to have aborted.
    pub fn has_presumed_abort(&self) -> bool {
        self.request == Some(RequestStatus::Forgotten)
    }
}
