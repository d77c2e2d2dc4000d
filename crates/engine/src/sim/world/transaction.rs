//! The requests that a protocol with one transaction takes: to commit it, to abort it, and to read a key.

use super::*;
use crate::protocol::inspect::Glyph;
use crate::protocol::transaction::{ABORT, COMMIT};

impl World {
    /// The nodes that have the coordinator's role. The set is empty if the protocol commits no transaction.
    pub fn coordinators(&self) -> NodeSet {
        match self.protocol.profile().workload {
            Workload::Transaction(role) => self.cluster().with_role(role).collect(),
            Workload::Requests | Workload::Proposals(_) => NodeSet::EMPTY,
        }
    }

    /// True if the coordinator is a group of nodes, for which a leader acts.
    pub(crate) fn elects_coordinator(&self) -> bool {
        let has_leaders = self.protocol.profile().roles.iter().any(|it| it.0 == Glyph::Hexagon);
        has_leaders && !self.coordinators().is_empty()
    }

    /// The node to ask for a commit, unless there is no transaction or its coordinator has no leader.
    pub fn acting_coordinator(&self) -> Option<NodeId> {
        if self.elects_coordinator() { self.leader() } else { self.coordinators().iter().next() }
    }

    pub(super) fn check_request_to_decide(
        &self,
        node: NodeId,
        value: &Operation,
        round: Option<u64>,
    ) -> Result<(), String> {
        let (name, value) = (self.cluster().name(node), value.to_string());
        let leads = self.status(node).is_some_and(|it| it.leads) || !self.elects_coordinator();
        let problem = match (self.coordinators().contains(node), value.as_str()) {
            _ if round.is_some() => "a transaction has no proposal number".to_string(),
            (true, COMMIT | ABORT) if leads => return Ok(()),
            (false, ABORT) => return Ok(()),
            (true, COMMIT | ABORT) => format!("{name} is not the leader of the coordinator"),
            (false, COMMIT) => format!("{name} is a participant, so it can only be asked to abort"),
            _ => {
                format!("a transaction can only commit or abort, so \"{value}\" cannot be proposed")
            }
        };
        Err(format!("{problem}: {}", self.advice()))
    }

    pub(super) fn check_read_of_participant(
        &self,
        operation: &Operation,
        to: NodeId,
    ) -> Result<(), String> {
        let participants = self.cluster().founders() - self.coordinators();
        if !operation.is_read() {
            let advice = self.advice();
            Err(format!(
                "clients can only read, because the run's one transaction does all the writing: {advice}"
            ))
        } else if !participants.contains(to) {
            let (name, all) = (self.cluster().name(to), self.cluster().list(participants.iter()));
            Err(format!("{name} stores no keys: only {all} can serve a read"))
        } else {
            Ok(())
        }
    }

    fn advice(&self) -> String {
        match self.acting_coordinator().map(|node| self.cluster().name(node)) {
            Some(name) => format!("use `propose {name} commit` to commit the transaction"),
            None => "wait for a leader, and then ask it to commit".to_string(),
        }
    }
}
