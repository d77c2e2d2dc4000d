//! The prepare and commit phases, §4.2, in which the replicas agree on the primary's order.

use super::certificate::{Assignment, Certificate, Phase, paper_quorum, primary, safe_quorum};
use super::log::Slot;
use super::message::PbftMessage;
use super::node::Pbft;
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::Outbox;
use crate::translation::tr;

/// The fact `done` of a needless message that is not a late vote.
pub(super) const NO_STAGE: Option<&str> = None;

impl Pbft {
    /// Handles a Prepare or a Commit: its sender's vote for a request's sequence number (§4.2).
    pub(super) fn on_vote(
        &mut self,
        sender: NodeId,
        phase: Phase,
        assignment: Assignment,
        out: &mut Outbox<Self>,
    ) {
        let view = assignment.view;
        let kind = phase.name();

        // The replica no longer votes in earlier views, and logs nothing outside its water marks.
        if !self.check_view_and_sequence(sender, kind, &assignment, out) {
            return;
        }

        // The PrePrepare is the primary's vote in this phase, so an honest primary sends no
        // Prepare. Counting one with the backups' would give a faulty primary two votes.
        if phase == Phase::Prepare && sender == primary(view, out.cluster()) {
            out.cite(&ONLY_BACKUPS_PREPARE, facts![sender, view]);
            return;
        }

        // Messages can arrive in any order, so the vote is logged even if it cannot count yet.
        let is_new = self.log_vote(sender, phase, &assignment);

        // Until the replica has checked a view's NewView, it does not know which requests that view
        // must preserve, so it acts on no vote and no PrePrepare of that view. It keeps them,
        // because otherwise it would have to wait for them to be resent.
        if !self.has_entered(view) {
            out.cite(&LATER_VIEW, facts![kind, sender, view]);
            return;
        }

        self.count_vote(sender, phase, &assignment, is_new, out);
    }

    /// Logs a vote with those that match it. Returns false if the log already had it.
    fn log_vote(&mut self, sender: NodeId, phase: Phase, assignment: &Assignment) -> bool {
        let votes = self.votes.entry(assignment.sequence).or_default();
        let matching =
            votes.iter_mut().find(|it| it.phase == phase && it.assignment == *assignment);
        if let Some(matching) = matching {
            return matching.signers.insert(sender);
        }

        votes.push(Certificate { phase, assignment: assignment.clone(), signers: sender.into() });
        true
    }

    /// Explains whether a Prepare or a Commit that has just been logged counts toward its quorum.
    /// It changes no state: the replica prepares or commits in `complete_phases`.
    fn count_vote(
        &self,
        sender: NodeId,
        phase: Phase,
        vote: &Assignment,
        is_new: bool,
        out: &mut Outbox<Self>,
    ) {
        let kind = phase.name();
        let sequence = vote.sequence;
        let request = Quoted(&vote.request);
        let slot = self.stable.log.get(&sequence);
        let pre_prepare = slot.and_then(|slot| slot.accepted.as_ref());

        // A faulty primary can tell each backup something else. If votes for another request
        // counted, two replicas could each reach a quorum for a different request.
        if let Some(pre_prepare) = pre_prepare
            && pre_prepare != vote
            && out.enforces(&MATCHING_VOTES)
        {
            let own = Quoted(&pre_prepare.request);
            out.cite(&MATCHING_VOTES, facts![kind, sender, request, own, sequence]);
            return;
        }

        // A replica does not wait for every vote, because f replicas may never send one, so some
        // votes arrive after the quorum is complete. A duplicate must not count either, or a faulty
        // replica could fill a quorum alone. Other handlers cite this rule too: for a repeated
        // PrePrepare, for an outdated Checkpoint, ViewChange or NewView, and for a State (a reply
        // that helps a replica catch up) that advances neither its execution nor its checkpoint.
        let is_late = slot.is_some_and(|slot| slot.has_completed(phase));
        if is_late || !is_new {
            let done = self.stage_of(vote).filter(|_| is_late);
            let reason = match done {
                Some(_) => None,
                None if is_new => Some(tr!("It already has a certificate for that number.")),
                None => Some(tr!("It has already received the same message.")),
            };
            out.cite(&NOTHING_NEW, facts![kind, sender, done, reason]);
            return;
        }

        // The vote has overtaken the PrePrepare, so there is nothing to match it against yet. It
        // stays in the log, and counts once a matching PrePrepare arrives.
        let Some(pre_prepare) = pre_prepare else {
            out.cite(&EARLY_VOTE, facts![kind, sender, sequence]);
            return;
        };

        // The signers are a set, so each replica counts once. In the prepare phase they include the
        // primary, whose vote is its PrePrepare, so a quorum needs one Prepare fewer.
        let signers = self.signers(phase, pre_prepare, out.enforces(&MATCHING_VOTES));
        let needed = phase.quorum(out);
        let (have, reason) = self.progress(phase, vote, pre_prepare, signers.len(), needed);
        out.cite(&COUNT_VOTE, facts![kind, sender, request, have, needed, reason]);
    }

    /// For the explanation only: the count while votes are missing, or else what holds the replica up.
    fn progress(
        &self,
        phase: Phase,
        vote: &Assignment,
        pre_prepare: &Assignment,
        signers: usize,
        needed: usize,
    ) -> (Option<usize>, Option<&'static str>) {
        let have = (signers < needed).then_some(signers);
        let is_prepared = self.stable.log.get(&vote.sequence).is_some_and(Slot::is_prepared);

        let reason = if pre_prepare != vote {
            Some(tr!("With the rule off, it does not compare the vote with its PrePrepare."))
        } else if have.is_some() {
            None
        } else if phase == Phase::Commit && !is_prepared {
            Some(tr!("It has enough Commits, but must first complete the prepare phase itself."))
        } else {
            self.unsynced.map(|_| tr!("It has enough signatures, but must wait for its own fsync."))
        };
        (have, reason)
    }

    /// The last stage that a request has reached with this sequence number, as a participle.
    fn stage_of(&self, assignment: &Assignment) -> Option<&'static str> {
        let slot = self.stable.log.get(&assignment.sequence)?;
        let proves = |certificate: &Option<Certificate>| {
            certificate.as_ref().is_some_and(|it| it.assignment.request == assignment.request)
        };

        if self.stable.has_executed(assignment) {
            Some(tr!("executed"))
        } else if proves(&slot.committed) {
            Some(tr!("committed"))
        } else {
            proves(&slot.prepared).then(|| tr!("prepared"))
        }
    }

    /// The replicas that have voted in a phase for an accepted PrePrepare, including this replica.
    /// Unless `must_match` is set, votes for another request count too.
    pub(super) fn signers(&self, phase: Phase, accepted: &Assignment, must_match: bool) -> NodeSet {
        // A replica sends no message to itself, so its own vote is implied by its log. It sent a
        // Prepare when it accepted the primary's PrePrepare, and a Commit when it prepared.
        let is_prepared = || self.stable.log.get(&accepted.sequence).is_some_and(Slot::is_prepared);
        let mut signers = match phase {
            Phase::Prepare => [self.me, self.primary].into_iter().collect(),
            Phase::Commit if is_prepared() => self.me.into(),
            Phase::Commit => NodeSet::EMPTY,
        };

        for votes in self.votes.get(&accepted.sequence).into_iter().flatten() {
            let is_same_round = votes.phase == phase && votes.assignment.view == accepted.view;
            if is_same_round && (votes.assignment == *accepted || !must_match) {
                signers = signers | votes.signers;
            }
        }
        signers
    }

    /// Prepares and commits the requests that have a quorum of votes.
    pub(super) fn complete_phases(&mut self, out: &mut Outbox<Self>) {
        // The replica's own vote counts, so it must be on disk, where a crash cannot take it back.
        if self.unsynced.is_some() {
            return;
        }

        // The replica's ViewChange would not report a request that it prepared after sending it.
        if self.stable.is_changing {
            return;
        }

        // A request advances by one phase at a time, because the replica's own Commit counts only
        // after the write below.
        let mut has_advanced = false;
        for (_, slot) in self.stable.log.clone().iter() {
            let Some(pre_prepare) = &slot.accepted else { continue };
            if !slot.is_prepared() {
                has_advanced |= self.try_to_prepare(pre_prepare, out);
            } else if slot.committed.is_none() {
                has_advanced |= self.try_to_commit(pre_prepare, out);
            }
        }

        if has_advanced {
            self.persist(out);
        }
    }

    /// Ends the prepare phase of a request whose PrePrepare the replica has accepted, if it has
    /// enough Prepares (§4.2). Returns true if the request is prepared.
    fn try_to_prepare(&mut self, pre_prepare: &Assignment, out: &mut Outbox<Self>) -> bool {
        let phase = Phase::Prepare;
        let sequence = pre_prepare.sequence;
        let request = Quoted(&pre_prepare.request);

        // The PrePrepare and the matching Prepares must come from a quorum, such as 2f + 1 of 3f + 1
        // replicas. Two quorums share an honest replica, which votes only once. So even a primary
        // that lies cannot get two requests prepared with the same view and sequence number.
        let signers = self.signers(phase, pre_prepare, out.enforces(&MATCHING_VOTES));
        if signers.len() < phase.quorum(out) {
            return false;
        }

        // The replica keeps the signatures, to prove in a view change that it prepared the request.
        let backups = signers - self.primary.into();
        let executed = self.stable.has_executed(pre_prepare).then_some(sequence);
        let too_few = Some(signers.len()).filter(|have| *have < safe_quorum(out.cluster()));
        out.cite(&PREPARE_QUORUM, facts![request, sequence, backups, executed, too_few]);
        explain_quorum_size(out);
        let certificate = Certificate { phase, assignment: pre_prepare.clone(), signers };
        self.stable.slot(sequence).prepared = Some(certificate);

        // It is too early to execute. This may be the only replica that has prepared the request,
        // so a view change could miss it and give its number to another request. Through their
        // Commits, the replicas find out whether enough of them have prepared it.
        if out.enforces(&COMMIT_PHASE) {
            out.cite(&COMMIT_PHASE, facts![request, sent = "Commit"]);
            self.multicast(&PbftMessage::Vote(Phase::Commit, pre_prepare.clone(), self.me), out);
        }
        true
    }

    /// Ends the commit phase of a request that the replica has prepared, if it has enough Commits
    /// (§4.2). Returns true if the request is committed.
    fn try_to_commit(&mut self, pre_prepare: &Assignment, out: &mut Outbox<Self>) -> bool {
        let phase = Phase::Commit;
        let sequence = pre_prepare.sequence;

        // Up to f Commits may be lies, but a quorum of Commits shares f + 1 senders with any quorum
        // of ViewChanges. One of those is honest and has prepared the request, so every later view
        // keeps the request at this number. With fewer, a view change could lose it.
        // With the rule off, the replica commits on only f + 1 Commits, which is unsafe.
        let signers = self.signers(phase, pre_prepare, out.enforces(&MATCHING_VOTES));
        if signers.len() < phase.quorum(out) {
            return false;
        }

        // The request is executed once all lower numbers have been. The replica keeps the
        // signatures, to prove the commit to any replica that has missed it.
        out.cite(&COMMIT_QUORUM, facts![request = Quoted(&pre_prepare.request), sequence, signers]);
        let certificate = Certificate { phase, assignment: pre_prepare.clone(), signers };
        self.stable.slot(sequence).committed = Some(certificate);
        true
    }
}

/// Explains why a request needed more than the paper's 2f + 1 signatures, if it did.
fn explain_quorum_size(out: &mut Outbox<Pbft>) {
    // Two quorums of q among N replicas share at least 2q - N. That must be f + 1 or more, or all
    // the shared replicas could be liars that vote twice. So q is (N + f + 1) / 2, rounded up.
    let replicas = out.cluster().size();
    let needed = Phase::Prepare.quorum(out);

    // The paper assumes that N = 3f + 1, and only then does this come to 2f + 1.
    let too_few = paper_quorum(out.cluster());
    if needed > too_few {
        out.cite(&QUORUM_SIZE, facts![replicas, needed, too_few]);
    }
}
