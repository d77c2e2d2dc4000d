//! What the picture shows of each message.

use super::certificate::{Assignment, Certificate, Phase};
use super::message::PbftMessage;
use crate::protocol::Message;
use crate::protocol::card::{Card, Signature};
use crate::protocol::command::written;
use crate::protocol::inspect::LogCell;
use crate::translation::tr;

impl Assignment {
    pub fn cell(&self, committed: bool) -> LogCell {
        let operation = self.request.operation();
        LogCell {
            index: self.sequence,
            epoch: self.view.into(),
            number: self.view.to_string(),
            label: operation.brief(),
            committed,
            kind: operation.kind(),
            origin: None,
        }
    }
}

/// Adds the last certificate with its signatures, and the number of the others.
fn with_certificates(card: Card, certificates: &[Certificate]) -> Card {
    let Some(last) = certificates.last() else { return card };
    let card = card.with_cell(carried(&last.assignment));
    Card { more_cells: certificates.len() - 1, signers: last.signers, is_report: true, ..card }
}

/// A request as a token shows it. Its view is left out, because a number there would be taken for
/// the sequence number.
fn carried(assignment: &Assignment) -> LogCell {
    LogCell { number: String::new(), ..assignment.cell(false) }
}

impl PbftMessage {
    pub(super) fn to_card(&self) -> Card {
        let card = Card::new(self.kind());
        match self {
            PbftMessage::PrePrepare(it) => {
                card.with_cell(carried(it)).with_note(format!("n = {}", it.sequence))
            }
            PbftMessage::Vote(phase, it, signer) => {
                let cell = carried(it);
                let note = format!("n = {} · {}", it.sequence, written(&cell.label));
                let signature = Signature { signer: *signer, is_solid: *phase == Phase::Commit };
                Card { signature: Some(signature), ..card.with_cell(cell).with_note(note) }
            }
            PbftMessage::ViewChange(change) if change.prepared.is_empty() => {
                card.with_note(tr!("nothing prepared").to_string())
            }
            PbftMessage::ViewChange(change) => with_certificates(card, &change.prepared),
            // The last request is the one at stake, as on a ViewChange.
            PbftMessage::NewView(new) => Card {
                cells: Vec::from_iter(new.pre_prepares.last().map(carried)),
                more_cells: new.pre_prepares.len().saturating_sub(1),
                signers: new.signers(),
                ..card
            },
            PbftMessage::State(state) if state.committed.is_empty() => {
                Card { signers: state.checkpoint.signers, ..card.with_note(self.summary()) }
            }
            PbftMessage::State(state) => with_certificates(card, &state.committed),
            PbftMessage::Forward(_) => card.with_label(&self.summary()),
            PbftMessage::Checkpoint { .. } | PbftMessage::Status(_) => {
                card.with_note(self.summary())
            }
        }
    }
}
