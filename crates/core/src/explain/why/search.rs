//! Follows causes backward from a step, and chooses the ones to list.
//!
//! Every event records its cause: the step that sent its message, set its timer or issued its disk write. An event that
//! reached a quorum also records the nodes that it counted, and the search looks up their replies in earlier steps.

use super::steps::Steps;
use super::{Reason, Why, counted};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::Counted;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::sim::event::{Cause, Event, EventKind};
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::network::Endpoint;
use quorarium_engine::translation::{lookup, tr};
use std::collections::BTreeSet;

/// The longest chain of causes that is shown.
const DEPTH: usize = 6;

/// The maximum total number of causes that are shown.
const SHOWN: usize = 24;

/// A backward search through the history.
pub(super) struct Search<'a> {
    pub history: &'a History,
    pub steps: Steps<'a>,
    reasons: Vec<Reason>,
    /// The causes that are counted instead of listed.
    unlisted: BTreeSet<u64>,
}

impl<'a> Search<'a> {
    pub fn new(history: &'a History) -> Search<'a> {
        Search {
            history,
            steps: Steps::new(history),
            reasons: Vec::new(),
            unlisted: BTreeSet::new(),
        }
    }

    /// Adds the causes that were found to an explanation.
    pub fn finish(self, why: Why) -> Why {
        let earlier = self.unlisted.iter().filter(|step| !self.is_listed(**step)).count();
        Why { reasons: self.reasons, earlier, ..why }
    }

    fn is_listed(&self, step: u64) -> bool {
        self.reasons.iter().any(|reason| reason.step == step)
    }

    /// The direct causes of a step, in order, each with how it contributed.
    fn causes(&mut self, step: u64) -> Vec<(u64, String)> {
        let Some(event) = self.steps.event(step).cloned() else { return Vec::new() };
        let mut causes = Vec::new();
        if let Cause::Step(cause) = event.cause {
            causes.push((cause, relation(&event)));
        }
        for counted in counted(&event) {
            for voter in counted.nodes.iter().filter(|voter| Some(*voter) != event.node) {
                let answer = self.answer(&event, voter, counted);
                let is_new = |(step, _): &(u64, String)| causes.iter().all(|(it, _)| it != step);
                causes.extend(answer.filter(is_new));
            }
        }
        sort_by_number(&mut causes, |(cause, _)| *cause);
        causes
    }

    /// The step that sent the reply of a counted node. The cause of the event's own message is already known.
    fn answer(&mut self, event: &Event, voter: NodeId, counted: &Counted) -> Option<(u64, String)> {
        for step in (1..=event.step).rev() {
            let record = self.history.record(step)?;
            if Some(record.node) != event.node.map(|node| node.0)
                || record.kind != EventKind::Deliver
            {
                continue;
            }
            let Some(arrival) = self.steps.event(step) else { continue };
            let Some(message) = &arrival.message else { continue };
            let mut citations = arrival.citations.iter();
            let is_counted = message.from == Endpoint::Node(voter)
                && citations.any(|citation| std::ptr::eq(citation.rule, counted.through));
            if is_counted {
                let Cause::Step(made_in) = arrival.cause else { return None };
                let how =
                    tr!("sent the {kind} that arrived in step {step}", kind = message.kind, step);
                return (step < event.step).then_some((made_in, how));
            }
        }
        None
    }

    /// Records causes recursively. A routine step is listed only if it is a direct cause of the subject.
    pub fn grow(&mut self, causes: Vec<(u64, String)>, depth: usize) {
        for (step, how) in causes {
            if depth >= DEPTH || self.reasons.len() >= SHOWN {
                self.pass_over(step);
            } else if depth == 0 || !self.steps.is_routine(step) {
                self.list(step, how, depth);
            } else if let Some(start) = self.pass_over_routine(step) {
                self.list(start, tr!("led to this through routine steps").to_string(), depth);
            }
        }
    }

    /// Lists a step, followed by its causes unless they are listed above.
    fn list(&mut self, step: u64, how: String, depth: usize) {
        let is_above = step > 0 && self.is_listed(step);
        let mut reason = Reason {
            depth,
            step,
            node: None,
            says: tr!("The cluster starts.").to_string(),
            why: String::new(),
            how,
            by_hand: false,
            is_above,
        };
        if let Some(line) = self.steps.line(step) {
            reason.node = line.event.node.map(NodeId::index);
            reason.by_hand = line.event.by_hand;
            reason.says = line.says;
            reason.why = line.why;
        }

        self.reasons.push(reason);
        if !is_above {
            self.explain(step, depth + 1);
        }
    }

    /// Records the causes of a step. If the leader replicated an entry late, the replies do not lead back to the client's
    /// request, so for a commit this also records the step that created the entry.
    pub fn explain(&mut self, step: u64, depth: usize) {
        let causes = self.causes(step);
        self.grow(causes, depth);
        if let Some((made, how)) = self.committed_entry(step)
            && !self.is_listed(made)
        {
            self.grow(vec![(made, how)], depth);
        }
    }

    /// Counts a step that is not shown, and its chain of causes.
    fn pass_over(&mut self, mut step: u64) {
        while step > 0 && !self.is_listed(step) && self.unlisted.insert(step) {
            step = self.cause_of(step);
        }
    }

    /// Counts a chain of routine steps, and returns the step that began it. Returns `None` if the chain joins one that
    /// was already counted.
    fn pass_over_routine(&mut self, mut step: u64) -> Option<u64> {
        while self.steps.is_routine(step) {
            if !self.unlisted.insert(step) {
                return None;
            }
            step = self.cause_of(step);
        }
        Some(step)
    }

    fn cause_of(&self, step: u64) -> u64 {
        self.history.record(step).map_or(0, |record| u64::from(record.cause))
    }
}

/// Describes how an event's cause led to the event.
fn relation(event: &Event) -> String {
    match (&event.message, event.timer, event.kind) {
        (Some(message), ..) => tr!("sent the {kind}", kind = message.kind),
        (None, Some(timer), _) => tr!("set the {timer} timer", timer = lookup(timer)),
        (None, None, EventKind::Sync) => tr!("wrote the data that is now on disk").to_string(),
        (None, None, _) => tr!("led to this request").to_string(),
    }
}
