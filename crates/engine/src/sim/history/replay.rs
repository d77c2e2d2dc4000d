//! Looking back at a branch by replay: its steps explained, its worlds, and the steps at which something became true.

use super::History;
use crate::sim::event::Event;
use crate::sim::trace::TraceLine;
use crate::sim::world::World;
use std::ops::RangeInclusive;

impl History {
    /// The steps `from..=to` of the current branch, explained, by replay.
    pub fn trace(&self, from: u64, to: u64) -> Vec<TraceLine> {
        let mut lines = Vec::new();
        self.visit(from, to, &mut |world, event| {
            lines.extend(event.map(|event| TraceLine::new(event, world.cluster())));
        });
        lines
    }

    /// Shows the world before the step `from`, and after each of the steps `from..=to` with its event, by replay.
    pub fn visit(&self, from: u64, to: u64, see: &mut dyn FnMut(&World, Option<Event>)) {
        self.replay(from..=to, true, see);
    }

    /// The same, but the events cite their rules without any words, which is several times faster.
    pub fn skim(&self, from: u64, to: u64, see: &mut dyn FnMut(&World, Option<Event>)) {
        self.replay(from..=to, false, see);
    }

    fn replay(
        &self,
        steps: RangeInclusive<u64>,
        explain: bool,
        see: &mut dyn FnMut(&World, Option<Event>),
    ) {
        let (from, to) = (*steps.start().max(&1), self.last_step().min(*steps.end()));
        if from > to {
            return;
        }
        let mut world = self.branches.world_at(self.current, from - 1);
        see(&world, None);
        while world.steps() < to {
            let Some(event) = self.branches.replay_step(self.current, &mut world, explain) else {
                break;
            };
            see(&world, Some(event));
        }
    }

    /// The world after a step of the current branch, by replay.
    pub fn world_at(&self, step: u64) -> World {
        self.branches.world_at(self.current, step)
    }

    /// The last step at or before `to` in which something became true: it was false before it, and true after it. 0 if
    /// it was true from the set-up on; none if it never was.
    pub fn last_became_true(&self, to: u64, is_so: &dyn Fn(&World) -> bool) -> Option<u64> {
        let mut to = to.min(self.last_step());
        while to > 0 {
            let mut world = self.branches.checkpoint_before(self.current, to - 1).clone();
            let start = world.steps();
            let (mut was_so, mut began) = (is_so(&world), None);
            while world.steps() < to
                && self.branches.replay_step(self.current, &mut world, false).is_some()
            {
                let is_so_now = is_so(&world);
                if is_so_now && !was_so {
                    began = Some(world.steps());
                }
                was_so = is_so_now;
            }
            if began.is_some() {
                return began;
            }
            to = start;
        }
        is_so(self.branches.checkpoint_before(self.current, 0)).then_some(0)
    }
}
