//! The two states that a what-if compares, and the run between them.

use super::{Span, Wording};
use crate::explain::stall::wait::has_leaders;
use crate::session::Session;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::Record;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

pub(super) struct Change<'s> {
    pub session: &'s Session,
    /// The state before the reader's actions.
    pub before: World,
    /// The settled state.
    pub after: &'s World,
    pub span: Span,
    pub wording: Wording,
}

impl<'s> Change<'s> {
    pub fn new(session: &'s Session, span: Span, wording: Wording) -> Change<'s> {
        let before = session.history().world_at(span.from);
        Change { session, before, after: session.world(), span, wording }
    }

    /// The steps between the two states.
    pub fn records(&self) -> impl DoubleEndedIterator<Item = (u64, Record)> {
        let steps = self.span.from + 1..=self.after.steps();
        steps.filter_map(|step| Some((step, self.session.record(step)?)))
    }

    /// The nodes at which the reader has caused an event of this kind.
    pub fn touched(&self, kind: EventKind) -> NodeSet {
        let own = self.records().filter(|(step, record)| {
            record.by_hand && record.kind == kind && Some(*step) != self.span.probe
        });
        let nodes = own.map(|(_, record)| NodeId(record.node));
        nodes.filter(|node| node.index() < self.after.cluster().size()).collect()
    }

    /// True if the reader has sent a request or has proposed a value.
    pub fn has_request(&self) -> bool {
        let is_request = |kind| matches!(kind, EventKind::Request | EventKind::Propose);
        self.records().any(|(_, record)| record.by_hand && is_request(record.kind))
    }

    /// The step at which something that is true now became so.
    pub fn when(&self, is_so: impl Fn(&World) -> bool) -> u64 {
        // An earlier world may lack a node that the condition is about.
        let is_new = |world: &World| world.steps() > self.span.from && is_so(world);
        let last = self.after.steps();
        self.session.history().last_became_true(last, &is_new).unwrap_or(last)
    }

    /// True if the clients' writes are the entries of a leader's log, and are few enough to be named.
    pub fn has_log_of_writes(&self) -> bool {
        let world = self.after;
        has_leaders(world)
            && world.protocol().profile().workload == Workload::Requests
            && !world.cluster().has_programs()
            && !world.load().is_on()
    }

    pub fn name(&self, node: NodeId) -> &'s str {
        self.after.cluster().name(node)
    }

    /// The word for a write that is final.
    pub fn decided(&self) -> &'static str {
        match self.wording {
            Wording::Technical | Wording::Timed if has_leaders(self.after) => {
                lookup(self.after.protocol().profile().vocabulary.decided)
            }
            _ => tr!("confirmed"),
        }
    }

    /// "A majority", unless this cluster needs some other quorum.
    pub fn quorum(&self) -> &'static str {
        let members = self.after.membership();
        let voters =
            if has_leaders(self.after) { members.voters } else { self.after.cluster().voters() };
        let is_majority = |kind| members.needed(kind, voters) == voters.len() / 2 + 1;

        // A Byzantine quorum of three is a majority of four only by coincidence.
        match !self.after.has_wary_clients()
            && is_majority(QuorumKind::Election)
            && is_majority(QuorumKind::Commit)
            && !members.is_joint()
        {
            true => tr!("a majority"),
            false => tr!("a quorum"),
        }
    }
}
