//! The steps in which nodes changed their role or phase.

use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::world::World;

/// The states that the nodes of a protocol go through, numbered from 0.
pub(crate) struct States {
    /// The state of a node, or `None` if it is down or has no such states.
    pub of: fn(&World, NodeId) -> Option<usize>,
    /// The state that a node enters again when it retries, with the name of the timer that makes it retry.
    pub retry: Option<(usize, &'static str)>,
}

/// A change of a node's state, or a retry. A crash leads to no state, and a restart comes from none.
pub(crate) struct Transition {
    pub step: u64,
    pub node: usize,
    pub from: Option<usize>,
    pub to: Option<usize>,
    /// True if a timer caused it.
    pub is_timeout: bool,
    /// The kind of the message that caused it, or an empty string.
    pub message: &'static str,
    /// True if the node was a leader before it.
    pub was_leading: bool,
    /// True if it raised the node's term, ballot or epoch.
    pub has_higher_epoch: bool,
}

/// The transitions of a branch. They are found by replay, and kept so that each step is replayed only once.
#[derive(Default)]
pub(crate) struct Transitions {
    all: Vec<Transition>,
    /// The last step that has been replayed.
    replayed: u64,
    /// The fingerprint after that step. It identifies the run, which a branch's name does not, because names are reused.
    fingerprint: u64,
}

impl Transitions {
    /// The latest transition up to the session's present step.
    pub fn latest(&mut self, session: &Session, states: &States) -> Option<&Transition> {
        let (history, position) = (&session.context.history, session.position());
        if self.replayed > history.last_step()
            || history.world_at(self.replayed).fingerprint() != self.fingerprint
        {
            *self = Transitions::default();
        }
        let mut before = Vec::new();
        history.visit(self.replayed + 1, position, &mut |world, event| {
            before.resize(world.cluster().size(), (None, None));
            for (node, before) in world.cluster().nodes().zip(&mut before) {
                let (to, status) = ((states.of)(world, node), world.status(node));
                let (from, old) = std::mem::replace(before, (to, status));
                let Some(event) = &event else { continue };
                if from != to || states.is_retry(event, node, to) {
                    self.all.push(Transition {
                        step: event.step,
                        node: node.index(),
                        from,
                        to,
                        is_timeout: event.kind == EventKind::Timer,
                        message: event.message.as_ref().map_or("", |it| it.kind),
                        was_leading: old.is_some_and(|it| it.role.starts_with("lead")),
                        has_higher_epoch: status.map(|it| it.epoch) > old.map(|it| it.epoch),
                    });
                }
            }
            if world.steps() == position {
                (self.replayed, self.fingerprint) = (position, world.fingerprint());
            }
        });
        self.all.iter().rfind(|it| it.step <= position)
    }
}

impl States {
    fn is_retry(&self, event: &Event, node: NodeId, state: Option<usize>) -> bool {
        let Some((retried, timer)) = self.retry else { return false };
        let is_new_proposal = event.kind == EventKind::Propose && event.changed;
        (event.node, state) == (Some(node), Some(retried))
            && (event.timer == Some(timer) || is_new_proposal)
    }
}
