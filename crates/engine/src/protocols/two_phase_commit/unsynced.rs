//! The records that a node has written to its own disk, and whose fsync has not finished.
//!
//! The node's memory runs ahead of its disk, which is safe because its messages wait for the fsync.
//! A crash can still undo a vote or a decision until then, so the words about them wait too.

use super::coordinator::{Coordinator, Phase};
use super::host::Host;
use super::record::{Decision, Record};
use super::rules::*;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, WriteId};
use crate::protocol::rule::Rule;

/// The rules whose sentences are true only once the node's records are durable, and whose citations
/// therefore wait for the fsync.
pub static AFTER_FSYNC: &[&Rule] = &[
    &REQUEST_VOTES,
    &VOTE_YES,
    &VOTE_NO,
    &REPEAT_VOTE,
    &ABORT_ALONE,
    &ANNOUNCE,
    &FOLLOW_DECISION,
    &ALREADY_DECIDED,
    &END,
    &RESEND_DECISION,
    &NO_ABORT_AFTER_YES,
    &NO_COMMIT_ON_TIMEOUT,
    &HEURISTIC_DECISION,
    &ASK_FOR_DECISION,
    &TELL_DECISION,
    &READ,
];

/// The records in the order in which they were written, each with its write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Unsynced(Vec<(WriteId, Record)>);

impl Unsynced {
    /// Ends a step by writing the records that it has added to `stable`, the node's durable state.
    /// The outbox holds back the step's messages until every write so far has been fsynced.
    pub fn persist<P: Host>(&mut self, added: &[Record], stable: &P::Stable, out: &mut Outbox<P>) {
        if added == [Record::ABORT] && P::presumes_abort(out) {
            // The record stays in the log buffer. If a crash loses it, the node finds no decision
            // and aborts again, or asks the coordinator, which presumes abort.
            out.cite(&UNFORCED_ABORT, facts![record = Record::ABORT.name()]);
        } else if !added.is_empty() {
            // A crash before the fsync loses the records. If a vote or a decision had been sent by
            // then, the node could restart and contradict it.
            let write = out.write(stable.clone());
            self.0.extend(added.iter().map(|record| (write, *record)));
        }

        // A step that adds no record may still depend on an earlier one that is not durable yet.
        // Its explanation waits along with its messages, and meanwhile names the latest record that
        // affects the outcome, or else the end record.
        if !self.is_empty() {
            let record = self.awaited().unwrap_or(Record::End).name();
            let optional = (self.awaited() == Some(Record::Start)).then_some(record);
            out.hold_citations(&AWAIT_FSYNC, facts![record, optional]);
        }
    }

    pub fn on_synced(&mut self, synced: WriteId) {
        self.0.retain(|(write, _)| *write > synced);
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The decision that a node has in memory, unless its record is still waiting for the disk.
    pub(crate) fn durable_decision(&self, in_memory: Option<Decision>) -> Option<Decision> {
        in_memory.filter(|decision| self.awaited() != Some(Record::Decided(*decision)))
    }

    /// The coordinator as observers see it: it is logging until its record is durable.
    pub fn visible(&self, coordinator: &Coordinator) -> Coordinator {
        let phase = self.awaited().map_or(coordinator.phase, Phase::Logging);
        Coordinator { phase, ..coordinator.clone() }
    }

    /// The latest record on which the outcome depends. An end record only saves messages.
    fn awaited(&self) -> Option<Record> {
        self.0.iter().map(|(_, record)| *record).rfind(|record| *record != Record::End)
    }
}
