//! What a picture shows of a message.

use super::cluster::{NodeId, NodeSet};
use super::inspect::LogCell;
use crate::translation::tr;

/// The content of a message's token, and of the card that explains the token. The picture adds the
/// term, ballot or epoch of the message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    /// The message's name, or what a reply says in up to three words.
    pub name: String,
    /// The name where there is little room.
    pub short_name: String,
    /// `Some(true)` for a reply that grants or acknowledges, and `Some(false)` for a rejection.
    pub verdict: Option<bool>,
    /// The first entries that the message carries or reports. A request's token shows only one. An
    /// entry whose index is unknown has the index 0.
    pub cells: Vec<LogCell>,
    /// The number of further entries.
    pub more_cells: usize,
    /// A detail, such as "log ends at 2, term 1".
    pub note: String,
    /// True for a heartbeat, and for a reply to one that only shows that its sender is up.
    pub is_heartbeat: bool,
    /// The nodes whose signatures the message carries as proof.
    pub signers: NodeSet,
    /// The words on the token, if it shows something other than its first entry.
    pub label: String,
    /// True if a message that is not a reply reports a value that its receiver compares with others.
    pub is_report: bool,
    /// Set if the token is a node's signature.
    pub signature: Option<Signature>,
    /// True if the message's epoch is only that of an entry which it names, and so would be mistaken
    /// for its sender's. The token then shows the message's name instead.
    pub lacks_epoch: bool,
}

/// A signed vote, which looks like the signature that it adds to a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Signature {
    pub signer: NodeId,
    /// True in the last phase, whose signatures are solid.
    pub is_solid: bool,
}

/// The maximum number of entries on a card.
const CELLS: usize = 3;

impl Card {
    /// A card with only a name.
    pub fn new(name: &str) -> Card {
        Card { name: name.to_string(), short_name: name.to_string(), ..Card::default() }
    }

    /// The card of a reply that says yes or no.
    pub fn reply(is_yes: bool, says: &str) -> Card {
        Card { verdict: Some(is_yes), ..Card::new(says) }
    }

    /// The card of a heartbeat, or of a reply to one.
    pub fn heartbeat(is_reply: bool) -> Card {
        Card {
            is_heartbeat: true,
            verdict: is_reply.then_some(true),
            ..Card::new(tr!("Heartbeat"))
        }
    }

    /// Sets the name for where there is little room.
    pub fn or_short(self, name: &str) -> Card {
        Card { short_name: name.to_string(), ..self }
    }

    /// Adds a detail.
    pub fn with_note(self, note: String) -> Card {
        Card { note, ..self }
    }

    /// Sets the words on the token.
    pub fn with_label(self, label: &str) -> Card {
        Card { label: label.to_string(), ..self }
    }

    /// True if the message reports a value, which a picture must never hide.
    pub fn reports_value(&self) -> bool {
        let has_value = !self.cells.is_empty() || !self.label.is_empty();
        has_value && (self.is_report || self.verdict.is_some())
    }

    /// Adds the first few of `count` entries.
    pub(crate) fn with_cells(
        mut self,
        count: usize,
        cells: &mut dyn Iterator<Item = LogCell>,
    ) -> Card {
        self.cells.extend(cells.take(CELLS));
        Card { more_cells: count.saturating_sub(CELLS), ..self }
    }

    /// Adds one entry.
    pub(crate) fn with_cell(self, cell: LogCell) -> Card {
        Card { cells: vec![cell], ..self }
    }
}
