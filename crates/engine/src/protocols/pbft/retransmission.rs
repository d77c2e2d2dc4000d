//! Recovery from lost messages.
//!
//! The paper assumes that messages are retransmitted until they arrive. As in Castro's dissertation
//! (§5.2), a replica with unfinished work multicasts its status, and the others resend what it
//! lacks.

use super::certificate::Phase;
use super::message::{PbftMessage, Status};
use super::node::Pbft;
use super::rules::*;
use crate::protocol::Message;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::inspect::DisplayList;
use crate::protocol::outbox::Outbox;

impl Status {
    /// True if its sender has entered this view, or has moved beyond it.
    fn has_passed(&self, view: u64) -> bool {
        view < self.view || (view == self.view && !self.is_changing)
    }
}

impl Pbft {
    /// True if the replica is waiting for something that a lost message could have held up.
    pub(super) fn has_unfinished_work(&self, out: &Outbox<Self>) -> bool {
        let last_accepted = self.stable.accepted().next_back().map_or(0, |it| it.sequence);
        let highest = last_accepted.max(self.highest_seen).max(self.stable.checkpoint.sequence);

        highest > self.stable.last_executed()
            || self.stable.is_changing
            || !self.pending.is_empty()
            || self.unstable_checkpoint(out).is_some()
    }

    /// Handles the status timeout. That timer runs while a request, a view change or a checkpoint
    /// is unfinished, or while the replica seems to be behind. No message is acknowledged, so its
    /// sender cannot know that it was lost, and the replica would wait forever unless it asked.
    pub(super) fn send_status(&mut self, out: &mut Outbox<Self>) {
        // A high sequence number in a message suggests that the replica is behind, but it may be a
        // lie. The replica forgets it here, or else one such message would keep it asking forever.
        self.highest_seen = 0;

        // The replica cannot know which messages were lost. It reports its progress to all the
        // others, and each of them works out what to resend.
        let status = Status {
            view: self.stable.view,
            is_changing: self.stable.is_changing,
            executed: self.stable.last_executed(),
            checkpoint: self.stable.checkpoint.sequence,
        };
        let Status { view, executed, .. } = status;
        out.cite(&SEND_STATUS, facts![view, executed, sent = "Status"]);
        self.multicast(&PbftMessage::Status(status), out);
    }

    /// Handles a Status, by resending whatever its sender may lack. Duplicates do no harm.
    pub(super) fn on_status(&mut self, replica: NodeId, status: Status, out: &mut Outbox<Self>) {
        let mut messages = Vec::new();

        // A replica that is behind catches up from the stable checkpoint and commit certificates.
        if let Some(state) = self.state_for(status) {
            messages.push(PbftMessage::State(state));
        }

        // It may need this replica's signature to make a checkpoint stable, and to free its log.
        if let Some(sequence) = self.unstable_checkpoint(out)
            && sequence > status.checkpoint
        {
            messages.push(self.checkpoint_message(sequence));
        }

        // It cannot take part in a view without the NewView. That message is signed by the view's
        // primary, so any replica can pass it on.
        if let Some(new_view) = &self.stable.new_view
            && !status.has_passed(new_view.view)
        {
            messages.push(PbftMessage::NewView(new_view.clone()));
        }

        if self.stable.is_changing {
            // The view change needs a quorum of ViewChanges, unless it is already over there.
            if !status.has_passed(self.stable.view) {
                messages.push(PbftMessage::ViewChange(self.own_view_change(out)));
            }
        } else if !status.has_passed(self.stable.view + 1) {
            // This view's votes are of no use in a later view. They are needed only for requests
            // that neither replica has executed, because the State above covers the others.
            let executed = status.executed.max(self.stable.last_executed());
            self.add_own_votes(executed, &mut messages, out);
        }

        // The explanation names each kind of message once.
        let mut kinds: Vec<&str> = Vec::new();
        for message in messages {
            if !kinds.contains(&message.kind()) {
                kinds.push(message.kind());
            }
            out.send(replica, message);
        }
        let Status { view, executed, .. } = status;
        out.cite(&RESEND, facts![replica, sent = DisplayList { items: &kinds }, view, executed]);
    }

    /// Adds what the replica has signed in this view for the sequence numbers above `after`.
    fn add_own_votes(&self, after: u64, messages: &mut Vec<PbftMessage>, out: &Outbox<Self>) {
        for (_, slot) in self.stable.log.range(after + 1..) {
            let Some(accepted) = &slot.accepted else { continue };

            if self.is_primary() {
                messages.push(PbftMessage::PrePrepare(accepted.clone()));
            } else {
                messages.push(PbftMessage::Vote(Phase::Prepare, accepted.clone(), self.me));
            }

            if slot.is_prepared() && out.enforces(&COMMIT_PHASE) {
                messages.push(PbftMessage::Vote(Phase::Commit, accepted.clone(), self.me));
            }
        }
    }
}
