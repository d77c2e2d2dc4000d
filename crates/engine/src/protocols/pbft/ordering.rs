//! The pre-prepare phase at a backup, §4.2, and the checks that all three phases share.

use super::agreement::NO_STAGE;
use super::certificate::{Assignment, Phase, primary};
use super::message::PbftMessage;
use super::node::Pbft;
use super::options::CHECKPOINT_INTERVAL;
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::Outbox;
use crate::translation::tr;

impl Pbft {
    /// The highest sequence number that the replica accepts, which the paper calls H.
    pub(super) fn high_water_mark(&self, out: &Outbox<Self>) -> u64 {
        self.stable.checkpoint.sequence + 2 * out.settings().count(&CHECKPOINT_INTERVAL)
    }

    /// Checks the view and the sequence number of a PrePrepare, a Prepare or a Commit (§4.2).
    /// Returns false if the replica must ignore the message.
    pub(super) fn check_view_and_sequence(
        &self,
        sender: NodeId,
        kind: &'static str,
        &Assignment { view, sequence, .. }: &Assignment,
        out: &mut Outbox<Self>,
    ) -> bool {
        // A ViewChange reports only what its sender has prepared so far. If replicas kept voting in
        // a view that they have left, a request could commit without the new primary knowing.
        if view < self.stable.view {
            out.cite(&OLD_VIEW, facts![kind, sender, view, own = self.stable.view]);
            return false;
        }

        // The stable checkpoint has settled every number up to the low water mark, and that part of
        // the log is gone. The high water mark bounds the log, and keeps a faulty primary from
        // exhausting the sequence numbers by choosing a huge one.
        let low = self.stable.checkpoint.sequence;
        let high = self.high_water_mark(out);
        if sequence <= low || sequence > high {
            out.cite(&WATER_MARKS, facts![kind, sender, sequence, first = low + 1, high]);
            return false;
        }

        true
    }

    /// True if this is the replica's view, and the view change that leads to it is over.
    pub(super) fn has_entered(&self, view: u64) -> bool {
        view == self.stable.view && !self.stable.is_changing
    }

    /// Handles a PrePrepare, which proposes a sequence number for a request (§4.2).
    pub(super) fn on_pre_prepare(
        &mut self,
        sender: NodeId,
        assignment: Assignment,
        out: &mut Outbox<Self>,
    ) {
        let Assignment { view, sequence, .. } = assignment;
        let kind = "PrePrepare";

        // A vote in an earlier view could commit a request that the new primary does not know of.
        // The water marks bound the log, and keep a faulty primary from using up the numbers.
        if !self.check_view_and_sequence(sender, kind, &assignment, out) {
            return;
        }

        // If any replica could propose, a faulty backup could send conflicting PrePrepares, and
        // stall a view whose primary is honest.
        if sender != primary(view, out.cluster()) {
            out.cite(&ONLY_THE_PRIMARY, facts![sender, view]);
            return;
        }

        // The PrePrepare has overtaken its NewView, which may reserve this number for a request
        // from an earlier view. The replica keeps one copy to handle once it has entered the view.
        if !self.has_entered(view) {
            out.cite(&LATER_VIEW, facts![kind, sender, view]);
            if !self.early_pre_prepares.contains(&assignment) {
                self.early_pre_prepares.push(assignment);
            }
            return;
        }

        // A duplicate needs no second Prepare.
        let accepted = self.stable.accepted_at(sequence);
        if accepted == Some(&assignment) {
            let reason = tr!("It has already received the same message.");
            out.cite(&NOTHING_NEW, facts![kind, sender, done = NO_STAGE, reason]);
            return;
        }

        // A faulty primary can give two requests the same number. Any two quorums share an honest
        // replica, which votes only once, so only one of the requests can be prepared.
        let request = Quoted(&assignment.request);
        if let Some(accepted) = accepted
            && out.enforces(&ONE_PRE_PREPARE)
        {
            let own = Quoted(&accepted.request);
            out.cite(&ONE_PRE_PREPARE, facts![request, own, sequence, view]);
            return;
        }

        // The primary may have told the other backups something else, so they compare through their
        // Prepares. A message waits for every write of its step, even a later one, so the vote is
        // on disk before the Prepare leaves, and a restart cannot lead to a second vote.
        out.cite(&PREPARE, facts![request, sequence, sent = "Prepare"]);
        self.accept_and_send_prepare(assignment, out);
        self.persist(out);
    }

    /// Adds a PrePrepare to the log. A backup also multicasts its Prepare.
    pub(super) fn accept_and_send_prepare(
        &mut self,
        assignment: Assignment,
        out: &mut Outbox<Self>,
    ) {
        // The request may be new to this replica, which must notice if it is never executed.
        self.add_pending(&assignment.request);

        // A new primary accepts the PrePrepares of its own NewView, which already are its votes.
        if !self.is_primary() {
            self.multicast(&PbftMessage::Vote(Phase::Prepare, assignment.clone(), self.me), out);
        }

        let sequence = assignment.sequence;
        self.stable.slot(sequence).accepted = Some(assignment);
    }
}
