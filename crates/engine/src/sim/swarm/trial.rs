//! A world under test, with a witness that sees every action and every event.

use crate::sim::action::Action;
use crate::sim::event::Event;
use crate::sim::world::World;

/// A change of the world that has just happened.
pub enum Change<'a> {
    /// An action was performed.
    Move(&'a Action),
    /// An event happened by itself.
    Event(&'a Event),
}

/// A world under test. It changes only through this, so that nothing escapes the witness.
pub struct Trial<'w> {
    /// The world.
    pub world: World,
    on_change: &'w mut dyn FnMut(&World, Change<'_>),
}

impl<'w> Trial<'w> {
    /// A trial of this world before this witness.
    pub fn new(world: World, on_change: &'w mut dyn FnMut(&World, Change<'_>)) -> Self {
        Trial { world, on_change }
    }

    /// Performs an action; false if it is not possible.
    pub fn perform(&mut self, action: &Action) -> bool {
        let is_possible = self.world.perform(action, false).is_ok();
        if is_possible {
            (self.on_change)(&self.world, Change::Move(action));
        }
        is_possible
    }

    /// Runs the next event; false if nothing is left to happen by itself.
    pub fn advance(&mut self) -> bool {
        let event = self.world.advance(false);
        if let Some(event) = &event {
            (self.on_change)(&self.world, Change::Event(event));
        }
        event.is_some()
    }
}
