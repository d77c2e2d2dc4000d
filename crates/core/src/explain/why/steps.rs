//! Reads earlier steps in any order, without a replay for each one.

use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::history::{CHECKPOINT_EVERY, History};
use quorarium_engine::sim::trace::TraceLine;

/// The maximum number of parts that are kept, so that a long chain of heartbeats does not fill the memory.
const KEPT: usize = 16;

struct Traced {
    event: Event,
    is_routine: bool,
}

/// The events of the current branch. Only those that are shown are put into words.
pub(super) struct Steps<'a> {
    history: &'a History,
    /// The replayed parts of the branch, by checkpoint number.
    parts: Vec<(u64, Vec<Traced>)>,
    /// Names the nodes of those parts, including any that join after the present step.
    cluster: Cluster,
}

impl<'a> Steps<'a> {
    pub fn new(history: &'a History) -> Steps<'a> {
        Steps { history, parts: Vec::new(), cluster: history.world().cluster().clone() }
    }

    /// The event of a step, or `None` for the setup.
    pub fn event(&mut self, step: u64) -> Option<&Event> {
        self.traced(step).map(|it| &it.event)
    }

    /// The description of a step, or `None` for the setup.
    pub fn line(&mut self, step: u64) -> Option<TraceLine> {
        let event = self.event(step)?.clone();
        Some(TraceLine::new(event, &self.cluster))
    }

    /// True if a step was only a heartbeat, a ping, a keep-alive or a reply to one.
    pub fn is_routine(&mut self, step: u64) -> bool {
        self.traced(step).is_some_and(|it| it.is_routine)
    }

    fn traced(&mut self, step: u64) -> Option<&Traced> {
        let before = step.checked_sub(1)?;
        let part = before / CHECKPOINT_EVERY;
        if self.parts.iter().all(|(number, _)| *number != part) {
            // Nothing after the present step is a cause.
            let end = self.history.world().steps().max(step);
            self.replay(part, end);
        }

        let (_, steps) = self.parts.iter().find(|(number, _)| *number == part)?;
        steps.get(usize::try_from(before % CHECKPOINT_EVERY).ok()?)
    }

    /// Replays a part, at most up to the step `end`.
    fn replay(&mut self, part: u64, end: u64) {
        let start = part * CHECKPOINT_EVERY;
        let last = start.saturating_add(CHECKPOINT_EVERY).min(end);
        let cluster = &mut self.cluster;
        let mut steps = Vec::new();
        self.history.visit(start + 1, last, &mut |world, event| {
            if world.cluster().size() > cluster.size() {
                *cluster = world.cluster().clone();
            }
            let is_routine = world.last_notable_step() < world.steps();
            steps.extend(event.map(|event| Traced { event, is_routine }));
        });

        if self.parts.len() == KEPT {
            self.parts.remove(0);
        }
        self.parts.push((part, steps));
    }
}
