//! What the picture shows of each message.

use super::log::{Entry, Position};
use super::message::{Outcome, RaftMessage};
use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::translation::tr;

impl RaftMessage {
    pub(super) fn to_card(&self) -> Card {
        let named = Card::new(self.kind());
        match self {
            RaftMessage::RequestVote { last, .. } => {
                named.or_short(tr!("Vote?")).with_note(end_of_log(*last))
            }
            RaftMessage::PreVote { last, .. } => named.with_note(end_of_log(*last)),
            RaftMessage::RequestVoteReply { granted: true, .. } => {
                Card::reply(true, tr!("Vote granted"))
            }
            RaftMessage::PreVoteReply { granted: true, .. } => Card::reply(true, tr!("Would vote")),
            RaftMessage::RequestVoteReply { .. } | RaftMessage::PreVoteReply { .. } => {
                rejected(tr!("no vote").to_string())
            }
            RaftMessage::AppendEntries { prev, entries, .. } => Entry::card(prev.index, entries),
            RaftMessage::AppendEntriesReply { term, request_term, .. } if term > request_term => {
                rejected(tr!("stale term").to_string())
            }
            RaftMessage::AppendEntriesReply { outcome, .. } => match *outcome {
                Outcome::Matches { match_index: 0 } => Card::reply(true, tr!("Success")),
                Outcome::Matches { match_index } => Card::reply(true, tr!("Success"))
                    .with_note(tr!("has {indexes}", indexes = range(1, match_index))),
                Outcome::Conflicts { prev_log_index: index, .. } => {
                    rejected(tr!("no match at {index}", index))
                }
            },
            RaftMessage::InstallSnapshot(_) => {
                named.or_short(tr!("Snapshot")).with_note(self.summary())
            }
            RaftMessage::InstallSnapshotReply { term, request_term, .. } if term > request_term => {
                rejected(tr!("stale term").to_string())
            }
            RaftMessage::InstallSnapshotReply { .. } => {
                Card::reply(true, tr!("Success")).with_note(self.summary())
            }
            RaftMessage::TimeoutNow { .. } => named,
        }
    }
}

impl Entry {
    /// The card of an AppendEntries with these entries, which follow the index `prev`.
    pub fn card(prev: u64, entries: &[Entry]) -> Card {
        if entries.is_empty() {
            return Card::heartbeat(false);
        }

        let first = prev.saturating_add(1);
        let last = prev.saturating_add(entries.len() as u64);
        let mut cells = (first..=last).zip(entries).map(|(index, entry)| entry.cell(index, false));
        Card::new("AppendEntries")
            .or_short("Append")
            .with_cells(entries.len(), &mut cells)
            .with_note(tr!("index {index}", index = range(first, last)))
    }
}

fn rejected(reason: String) -> Card {
    Card::reply(false, tr!("Rejected")).with_note(reason)
}

fn end_of_log(Position { term, index }: Position) -> String {
    match index {
        0 => tr!("log is empty").to_string(),
        _ => tr!("log ends at {index} (T{term})", index, term),
    }
}

fn range(first: u64, last: u64) -> String {
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}
