//! Keeps the observer's record of consequences up to date, and decides when a consequence holds the headline.

use super::*;
use crate::protocol::consequence::{Consequence, LostEntry, Overwrite};
use crate::protocol::headline::HeadlineFacts;
use crate::protocol::recovery::DURABILITY;
use crate::sim::consequences::{Consequences, Noticed};
use crate::sim::linearize::CallRecord;
use crate::state_machine::key_value::written_key;

impl World {
    /// What the observer has noticed so far.
    pub fn consequences(&self) -> &Consequences {
        &self.observer.consequences
    }

    /// The last step that was not a heartbeat, a ping, a keep-alive or a reply to one.
    pub fn last_notable_step(&self) -> u64 {
        self.observer.routine.last_notable
    }

    /// The consequence that holds the headline. It does so until the user acts, a command is committed, a leader is elected,
    /// or the headline that it hides changes.
    pub fn headline_consequence(&self) -> Option<&Noticed> {
        let hidden = self.consequences().hides?;
        let last = self.consequences().recent().last()?;
        // After a violation, only the loss of committed data or a stale read is worse news.
        let is_worse = match &*last.what {
            Consequence::Overwritten(it) => it.was_committed,
            Consequence::StaleRead(_) | Consequence::Violated { .. } => true,
            Consequence::LeaseExpired { .. } | Consequence::SessionExpired { .. } => false,
        };
        let is_current = last.step == self.steps
            || (self.state_headline().0 == hidden && !self.is_outdated(&last.what));
        (is_current && (is_worse || self.breaches.is_empty())).then_some(last)
    }

    /// The violation to name: the latest one. Among those of one step, lost data comes first, and then Agreement because it
    /// is the best known.
    pub fn main_breach(&self) -> Option<&Breach> {
        let rank =
            |it: &&Breach| (it.step, it.invariant == DURABILITY.name, it.invariant == "Agreement");
        self.breaches.iter().max_by_key(rank)
    }

    /// The headline that describes the state, whatever the last consequence or key moment was.
    pub fn state_headline(&self) -> (&'static str, HeadlineFacts) {
        if let Some(&Breach { invariant, .. }) = self.main_breach() {
            return Consequence::Violated { invariant, node: None }.headline(self.cluster());
        }
        let cuts: Vec<(NodeId, NodeId)> = self.links.cuts().collect();
        self.speed_headline()
            .unwrap_or_else(|| self.protocol.headline(&self.ghost, &self.witness(), &cuts))
    }

    fn is_committed_entry(&self, entry: &LostEntry) -> bool {
        match entry.command.is_internal() {
            // The observer records only the clients' commands.
            true => {
                self.decided().iter().any(|it| (it.index, it.epoch) == (entry.index, entry.epoch))
            }
            false => self.observer.is_committed(entry),
        }
    }

    /// True if an entry was uncommitted when a node removed it, but other nodes have committed it since.
    fn is_outdated(&self, consequence: &Consequence) -> bool {
        let Consequence::Overwritten(it) = consequence else { return false };
        !it.was_committed && it.entries.first().is_some_and(|entry| self.is_committed_entry(entry))
    }

    pub(super) fn note_overwrite(&mut self, mut overwrite: Overwrite) {
        let is_honest = self.cluster().is_honest(overwrite.node);
        let Some(first) = overwrite.entries.first().filter(|_| is_honest) else { return };
        overwrite.was_committed = self.is_committed_entry(first);
        // A service numbers its calls differently, and its clients time out by themselves.
        if !self.cluster().has_programs() {
            for entry in &overwrite.entries {
                if entry.command.call().is_some_and(|call| !self.load.has(call.client)) {
                    self.observer.consequences.track(entry);
                }
            }
        }
        self.observer.consequences.notice(self.steps, Rc::new(Consequence::Overwritten(overwrite)));
    }

    /// The writes from before the run that a check of linearizability must add to the clients' calls.
    pub fn given_writes(&self) -> &[CallRecord] {
        &self.observer.consequences.reads.given
    }

    /// True if [`World::given_writes`] accounts for the values that a key starts with.
    pub fn has_given_write(&self, key: &str) -> bool {
        self.given_writes().iter().any(|it| written_key(&it.operation) == Some(key))
    }

    /// Checks a reply from a node that has applied `applied` commands.
    pub(super) fn note_reply(&mut self, call: CallId, reply: &Reply, applied: u64) {
        self.observer.routine.is_eventful = true;
        let applied = self.protocol.profile().is_led().then_some(applied);
        let record = &mut self.observer.consequences;
        if let Some(read) = record.reads.hear(call, reply, self.steps, applied) {
            record.notice(self.steps, Rc::new(Consequence::StaleRead(read)));
            if record.first_stale_read.is_none() {
                record.first_stale_read = record.recent().last().cloned();
            }
        }
    }

    /// Updates the record at the end of a step.
    pub(super) fn note_consequences(&mut self, event: &Event) {
        let (service, step) = (self.protocol.service(), event.step);
        let is_idle =
            service.is_some_and(|it| self.leader.is_some() && it.is_idle(&self.ghost, self.now));
        let violated = self.main_breach().filter(|it| it.step == step).map(|it| it.invariant);
        let record = &mut self.observer.consequences;
        if event.by_hand && event.kind.is_intervention() {
            record.forget_before(step);
        } else if event.elected || (event.committed && !is_idle) {
            record.hides = None;
        }
        if let Some((at, what)) = service.and_then(|it| it.consequence(&self.ghost))
            && *at == step
        {
            record.notice(step, what.clone());
        }
        if let Some(invariant) = violated {
            record.notice(step, Rc::new(Consequence::Violated { invariant, node: event.node }));
        }
        if record.recent().last().is_some_and(|it| it.step == step) {
            self.observer.consequences.hides = Some(self.state_headline().0);
            self.observer.routine.stands_out = true;
        }
        if self.consequences().is_tracking() {
            self.note_lost_writes();
        }
        self.observer.routine.note(event, is_idle);
    }

    /// An overwritten write is lost once a different entry is committed at its index, unless a copy of its request is
    /// still in flight.
    fn note_lost_writes(&mut self) {
        let commands = self.observer.committed_len() as u64;
        for entry in self.observer.consequences.take_decided(commands) {
            if let Some(call) = entry.command.call().filter(|_| !self.observer.is_committed(&entry))
                && !self.is_request_in_flight(call)
            {
                self.observer.consequences.note_lost(call, self.steps);
            }
        }
    }

    fn is_request_in_flight(&self, call: CallId) -> bool {
        self.in_flight.iter().any(|it| {
            it.from == Endpoint::Client(call.client)
                && matches!(it.body, Body::Request { sequence, .. } if sequence == call.sequence)
        })
    }
}
