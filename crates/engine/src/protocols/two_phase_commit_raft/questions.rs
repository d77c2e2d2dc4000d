//! What "Can this happen?" can ask about two-phase commit with a replicated coordinator.

use crate::protocol::Protocol;
use crate::protocol::questions::Questions;
use crate::protocols::raft::Raft;

/// The coordinator's replicas keep Raft's log, but the questions are about the transaction.
pub(super) const QUESTIONS: Questions = Raft::QUESTIONS.for_layer_above();
