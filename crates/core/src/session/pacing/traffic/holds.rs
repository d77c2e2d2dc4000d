//! The waits that give a viewer time to read: the hold at a key moment, and a headline's first second.
//!
//! Times are in real microseconds at normal speed.

use super::haste::Haste;
use crate::session::pacing::watching::{HEADLINE_MS, HOLD_MS, SHORT_HOLD_MS};
use quorarium_engine::sim::world::World;

/// After this many holds of one kind, the viewer knows what it is about.
const FAMILIAR: usize = 3;

#[derive(Clone, Copy, Debug)]
struct Hold {
    /// The template of its headline.
    kind: &'static str,
    length: u64,
    passed: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Holds {
    current: Option<Hold>,
    /// The kind of each hold that the viewer has watched to its end.
    watched: Vec<&'static str>,
    headline: String,
    /// How much longer the headline must stay.
    unread: u64,
    /// True if the next step replaces the headline.
    is_last_look: bool,
}

impl Holds {
    /// Begins a hold if the world's last step is a key moment, or has a new consequence. In a hurried
    /// series of key moments, or among several of one kind, only the last one gets the full time.
    pub fn begin_at(&mut self, world: &World, haste: Haste) {
        if !world.has_just_decided() {
            return;
        }

        let kind = world.news().says;
        let is_hurried = haste.factor > 1 || haste.next == Some(kind);
        let length = if is_hurried || self.is_familiar(kind) { SHORT_HOLD_MS } else { HOLD_MS };
        self.current = Some(Hold { kind, length: length * 1_000, passed: 0 });
    }

    fn is_familiar(&self, kind: &str) -> bool {
        self.watched.iter().filter(|it| **it == kind).count() >= FAMILIAR
    }

    /// Stops waiting for anything.
    pub fn end(&mut self) {
        self.current = None;
        self.is_last_look = false;
    }

    /// How much of the hold is over, in thousandths.
    pub fn progress(&self) -> Option<u64> {
        self.current.map(|hold| hold.passed * 1_000 / hold.length)
    }

    /// The rest of the hold.
    pub fn time_left(&self) -> u64 {
        self.current.map_or(0, |hold| hold.length - hold.passed)
    }

    /// How long the next step must wait for the headline to be read, after the hold.
    pub fn reading_time(&self) -> u64 {
        if self.is_last_look { self.unread.saturating_sub(self.time_left()) } else { 0 }
    }

    /// Takes note of the headline on the screen. Returns true if it is still being read.
    pub fn show_headline(&mut self, world: &World) -> bool {
        let headline = world.news().headline();
        if headline != self.headline {
            self.headline = headline;
            // In an open loop, the headline counts the pending writes, so it changes at every step.
            self.unread = if world.load().rate > 0 { 0 } else { HEADLINE_MS * 1_000 };
        }
        self.unread > 0
    }

    /// Takes note of the headline after the next step.
    pub fn expect_headline(&mut self, next: &World) {
        self.is_last_look = self.unread > 0 && next.news().headline() != self.headline;
    }

    pub fn pass(&mut self, passed: u64) {
        self.unread = self.unread.saturating_sub(passed);
        let Some(hold) = &mut self.current else { return };
        hold.passed += passed;

        if let Some(Hold { kind, .. }) = self.current.take_if(|it| it.passed >= it.length)
            && !self.is_familiar(kind)
        {
            self.watched.push(kind);
        }
    }
}
