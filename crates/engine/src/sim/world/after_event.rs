//! After every event: invariants, ghosts, last writers, and new leaders.

use super::*;
use crate::protocol::command::{Origin, Replies};
use crate::protocol::epoch::Epoch;
use crate::protocol::erased::Witness;

impl World {
    /// Checks every node that the step changed. True if one became leader.
    pub(super) fn settle_step(&mut self) -> bool {
        let mut elected = false;
        for position in 0..self.scratch.changed.len() {
            let node = self.scratch.changed[position];
            self.check_invariants(node);
            self.note_writers(node);
            let host = &mut self.hosts[node.index()];
            let before = led_epoch(host.status);
            let status = host.process.as_ref().map(|process| process.status());
            if status != host.status {
                self.observer.routine.stands_out = true;
                let is_elected = |status| self.protocol.profile().is_elected(status);
                if status.is_some_and(is_elected) && !host.status.is_some_and(is_elected) {
                    self.observer.elections.push((self.steps, self.now, node));
                }
            }
            host.status = status;
            let now = led_epoch(host.status);
            elected |= now.is_some() && before.is_none();
            if now != before {
                self.leader = self.find_leader();
            }
        }
        self.scratch.changed.clear();
        elected
    }

    pub(super) fn find_leader(&self) -> Option<NodeId> {
        let leaders =
            self.cluster().nodes().filter_map(|it| Some((led_epoch(self.status(it))?, it)));
        leaders.max_by_key(|(epoch, _)| *epoch).map(|(_, node)| node)
    }

    /// Records breaches; an invariant that broke before is not reported again.
    fn check_invariants(&mut self, changed: NodeId) {
        let seen = Seen {
            environment: &self.environment,
            hosts: &self.hosts,
            observer: &self.observer,
            replies: &self.clients.counted,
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

    /// The world as an observer sees it between two events.
    pub(super) fn witness(&self) -> impl Witness {
        let (now, changed) = ((self.steps, self.now), NodeId::default());
        Seen {
            environment: &self.environment,
            hosts: &self.hosts,
            observer: &self.observer,
            replies: &self.clients.counted,
            now,
            changed,
        }
    }

    /// Marks the variables of a node that this step changed.
    fn note_writers(&mut self, node: NodeId) {
        let host = &mut self.hosts[node.index()];
        let tracker = host.variables.begin(self.steps);
        match &host.process {
            Some(process) => process.track(tracker),
            None if self.environment.cluster.program(node).is_some() => {}
            None => host.disk.durable.inspect(tracker),
        }
    }
}

/// The epoch in which a node leads, if it does.
fn led_epoch(status: Option<NodeStatus>) -> Option<Epoch> {
    status.filter(|status| status.leads).map(|status| status.epoch)
}

/// The world as invariants see it.
struct Seen<'a> {
    environment: &'a Environment,
    hosts: &'a [Host],
    observer: &'a Observer,
    replies: &'a [Replies],
    now: (u64, Micros),
    changed: NodeId,
}

impl Witness for Seen<'_> {
    fn rules_off(&self) -> &[&'static Rule] {
        &self.environment.rules_off
    }

    fn replies(&self) -> &[Replies] {
        self.replies
    }
    fn cluster(&self) -> &Cluster {
        &self.environment.cluster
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
