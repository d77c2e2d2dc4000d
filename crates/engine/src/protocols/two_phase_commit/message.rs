//! The messages.

use super::record::Decision;
use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::Inspect;
use crate::translation::tr;

/// A run has one transaction, so no message needs to name it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CommitMessage {
    Prepare,
    Vote { is_yes: bool },
    Decided(Decision),
    Ack,
    DecisionRequest,
}

impl Message for CommitMessage {
    const KINDS: &'static [&'static str] =
        &["Prepare", "Vote", "Commit", "Abort", "Ack", "DecisionRequest"];

    fn kind(&self) -> &'static str {
        match self {
            CommitMessage::Prepare => "Prepare",
            CommitMessage::Vote { .. } => "Vote",
            CommitMessage::Decided(decision) => decision.message(),
            CommitMessage::Ack => "Ack",
            CommitMessage::DecisionRequest => "DecisionRequest",
        }
    }

    fn is_reply(&self) -> bool {
        matches!(self, CommitMessage::Vote { .. } | CommitMessage::Ack)
    }

    fn epoch(&self) -> Epoch {
        Epoch::default()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        if let CommitMessage::Vote { is_yes } = self {
            see.variable("vote", &vote_name(*is_yes));
        }
    }

    fn summary(&self) -> String {
        match self {
            CommitMessage::Vote { is_yes: true } => tr!("yes").to_string(),
            CommitMessage::Vote { is_yes: false } => tr!("no").to_string(),
            _ => String::new(),
        }
    }

    fn word(&self) -> String {
        if matches!(self, CommitMessage::Vote { .. }) { self.summary() } else { self.kind().into() }
    }

    fn card(&self, _: &Cluster) -> Card {
        match self {
            CommitMessage::Vote { is_yes } => {
                Card::reply(*is_yes, self.kind()).with_note(self.summary())
            }
            CommitMessage::Ack => Card::reply(true, self.kind()),
            CommitMessage::DecisionRequest => Card::new(tr!("Decision?")),
            _ => Card::new(self.kind()),
        }
    }
}

pub fn vote_name(is_yes: bool) -> &'static str {
    if is_yes { "yes" } else { "no" }
}
