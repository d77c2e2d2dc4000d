//! After every event: invariants, ghosts, last writers, and new leaders.

use super::*;
use crate::protocol::command::Origin;
use crate::protocol::erased::Witness;
use crate::protocol::headline::Claim;
use crate::protocol::inspect::{Inspect, Variable};
use crate::protocol::value::Value;
use crate::translation::msg;

impl World {
    /// Checks every node that the step changed. True if one became leader.
    pub(super) fn settle_step(&mut self) -> bool {
        let mut elected = false;
        let mut changed = std::mem::take(&mut self.scratch.changed);
        for node in changed.drain(..) {
            self.check_invariants(node);
            self.note_writers(node);
            let host = &mut self.hosts[node.index()];
            let leads = |status: Option<NodeStatus>| status.is_some_and(|status| status.leads);
            let before = host.status;
            host.status = host.process.as_ref().map(|process| process.status());
            elected |= leads(host.status) && !leads(before);
        }
        self.scratch.changed = changed;
        elected
    }

    /// Records breaches; an invariant that broke before is not reported again.
    fn check_invariants(&mut self, changed: NodeId) {
        let seen = Seen {
            cluster: &self.environment.cluster,
            hosts: &self.hosts,
            observer: &self.observer,
            now: (self.steps, self.now),
            changed,
        };
        let (breaches, step) = (&mut self.breaches, self.steps);
        self.protocol.observe(&mut self.ghost, &seen, &mut |invariant, because| {
            if !breaches.iter().any(|breach| breach.invariant == invariant) {
                breaches.push(Breach { invariant, step, because });
            }
        });
    }

    /// The headline of this moment: its sentence as it stands in the protocol's list, and what it says. An invariant that
    /// broke comes before all others.
    pub fn headline(&self) -> (&'static str, Claim) {
        if let Some(breach) = self.breaches.last() {
            let facts = vec![("invariant", Value::Word(breach.invariant.to_string()))];
            return (msg!("{invariant} is violated."), Claim { facts, count: None });
        }
        let cuts: Vec<(NodeId, NodeId)> = self.links.cuts().collect();
        self.speed_headline()
            .unwrap_or_else(|| self.protocol.headline(&self.ghost, &self.witness(), &cuts))
    }

    /// The world as an observer sees it between two events.
    pub(super) fn witness(&self) -> impl Witness {
        let (now, changed) = ((self.steps, self.now), NodeId::default());
        Seen { cluster: self.cluster(), hosts: &self.hosts, observer: &self.observer, now, changed }
    }

    /// Compares every variable's digest with the last one, so that each knows the step that last wrote it.
    fn note_writers(&mut self, node: NodeId) {
        let host = &mut self.hosts[node.index()];
        let mut writers = Writers { variables: &mut host.variables, place: 0, step: self.steps };
        match &host.process {
            Some(process) => {
                process.inspect_stable(&mut writers);
                process.inspect(&mut writers);
            }
            None if self.environment.cluster.program(node).is_some() => {}
            None => host.disk.durable.inspect(&mut writers),
        }
    }
}

/// The world as invariants see it.
struct Seen<'a> {
    cluster: &'a Cluster,
    hosts: &'a [Host],
    observer: &'a Observer,
    now: (u64, Micros),
    changed: NodeId,
}

impl Witness for Seen<'_> {
    fn cluster(&self) -> &Cluster {
        self.cluster
    }
    fn changed(&self) -> NodeId {
        self.changed
    }
    fn node(&self, node: NodeId) -> Option<&dyn AnyNode> {
        self.hosts[node.index()].process.as_deref()
    }
    fn disk(&self, node: NodeId) -> &AnyStable {
        &self.hosts[node.index()].disk.durable
    }

    fn now(&self) -> (u64, Micros) {
        self.now
    }

    fn time_at(&self, node: NodeId) -> Micros {
        self.hosts[node.index()].time_at(self.now.1)
    }

    fn is_late(&self, node: NodeId) -> bool {
        let host = &self.hosts[node.index()];
        host.paused || host.next_timer.is_some_and(|((due, _), _)| due <= self.now.1)
    }

    fn committed(&self, position: usize) -> Option<&(Origin, Command)> {
        self.observer.committed_at(position)
    }
}

struct Writers<'a> {
    variables: &'a mut Vec<(u64, u64)>,
    place: usize,
    step: u64,
}

impl Inspect for Writers<'_> {
    fn group(&mut self, _title: &'static str) {}
    fn variable(&mut self, _name: &'static str, value: &dyn Variable) {
        let digest = value.digest();
        match self.variables.get_mut(self.place) {
            Some((before, _)) if *before == digest => {}
            Some(slot) => *slot = (digest, self.step),
            None => self.variables.push((digest, self.step)),
        }
        self.place += 1;
    }
}
