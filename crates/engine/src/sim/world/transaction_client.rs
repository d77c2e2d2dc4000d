//! The client that asks the coordinator to commit or abort, and retries if its request is lost.
//!
//! A real client would retry until it got a reply. This one leaves out the retries that could have
//! no effect, so a run that loses no request has no step of the client.

use super::*;
use crate::protocol::transaction::{PRESUMED_ABORT, RequestStatus, Status};
use crate::translation::tr;

/// The least time between a request and its retry.
const RETRY_AFTER: Micros = Micros::from_millis(500);

/// A request to commit or to abort.
#[derive(Clone, Debug)]
pub(super) struct RequestToDecide {
    value: Operation,
    sent_at: Micros,
    sent_in: u64,
    /// What the acting coordinator knows of the request, or `None` while no node acts as the
    /// coordinator. A logged request stays logged even if the disk is wiped, because a retry could
    /// then reverse a decision.
    status: Option<RequestStatus>,
}

impl World {
    /// The value of the client's latest request to the coordinator, if it has sent one.
    pub fn requested_decision(&self) -> Option<&Operation> {
        self.request_to_decide.as_ref().map(|request| &request.value)
    }

    pub(super) fn note_request_to_decide(&mut self, value: &Operation) {
        self.request_to_decide = Some(RequestToDecide {
            value: value.clone(),
            sent_at: self.now,
            sent_in: self.steps,
            status: None,
        });
    }

    /// Updates the status of the request at the end of an event.
    pub(super) fn follow_request_to_decide(&mut self) {
        let unlogged =
            self.request_to_decide.take_if(|it| it.status != Some(RequestStatus::Logged));
        let Some(request) = unlogged else { return };

        self.request_to_decide = Some(RequestToDecide { status: self.request_status(), ..request });
    }

    fn request_status(&self) -> Option<RequestStatus> {
        self.node_view(self.acting_coordinator()?)?.transaction?.request
    }

    /// Refuses to change the presumption once a node may have relied on it.
    pub(super) fn check_presumption(&self, option: &str) -> Result<(), String> {
        let has_records = |node| self.node_view(node).is_some_and(|it| !it.log.is_empty());
        let is_fresh = || self.steps == 0 && self.cluster().nodes().all(|it| !has_records(it));
        if option != PRESUMED_ABORT.name || is_fresh() {
            return Ok(());
        }

        Err(format!(
            "{option} cannot change during a run, because it decides what a missing record means: start a new run, or set it directly after the `cluster` line"
        ))
    }

    /// True if a running participant has neither voted nor aborted, so it will never ask for the outcome.
    fn has_working_participant(&self) -> bool {
        let awake = self.cluster().nodes().filter(|node| self.host(*node).is_awake());
        let mut participants = awake.filter_map(|it| self.node_view(it)?.transaction?.participant);
        participants.any(|it| it.status == Status::Working)
    }

    /// The time and the receiver of the next retry, if the request is lost and a node can take it.
    pub(super) fn next_retry_to_decide(&self) -> Option<(Micros, NodeId)> {
        let request = self.request_to_decide.as_ref().filter(|_| !self.timers_manual)?;
        let is_lost = match request.status? {
            RequestStatus::Unknown => true,
            RequestStatus::Forgotten => self.has_working_participant(),
            RequestStatus::Logging | RequestStatus::Logged => false,
        };
        if !is_lost {
            return None;
        }

        let coordinator = self.acting_coordinator().filter(|node| self.host(*node).is_awake())?;
        Some((request.sent_at + RETRY_AFTER, coordinator))
    }

    pub(super) fn retry_to_decide(&mut self, coordinator: NodeId) -> Option<Event> {
        let RequestToDecide { value, sent_in, status, .. } = self.request_to_decide.take()?;
        let event = self.begin(EventKind::Retry, Some(coordinator), Cause::Step(sent_in), false);
        self.remark(|cluster| {
            if status == Some(RequestStatus::Forgotten) {
                return tr!(
                    "The client retries its request to {decide} at {node}, because a participant still holds its lock.",
                    decide = value,
                    node = cluster.name(coordinator)
                );
            }

            tr!(
                "The client retries its request to {decide} at {node}, because the request was lost before it was logged.",
                decide = value,
                node = cluster.name(coordinator)
            )
        });

        self.send_proposal(coordinator, &value, None);
        Some(self.finish(event))
    }
}
