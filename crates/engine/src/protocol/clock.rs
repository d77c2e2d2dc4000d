//! Timers that are set, and what a node can read of its own clock: how long each of them still runs.

use super::time::Micros;

/// A pending timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingTimer {
    /// The time at which it fires.
    pub due: Micros,
    /// The length that was drawn.
    pub length: Micros,
    /// The order in which it was scheduled, which breaks ties in time.
    pub order: u64,
    /// The step that set it.
    pub set_in: u64,
}

/// A node's clock at one instant. It knows no date, only what is left of the node's timers.
#[derive(Clone, Copy, Debug)]
pub struct Clock<'a> {
    /// The instant.
    pub now: Micros,
    /// Its speed, in thousandths.
    pub rate: u32,
    /// The node's timers, by position.
    pub timers: &'a [Option<PendingTimer>],
}

impl Clock<'_> {
    /// The clock of a node without timers.
    pub const STOPPED: Clock<'static> = Clock { now: Micros::ZERO, rate: 1000, timers: &[] };

    /// True if a timer is set, also if it should have fired.
    pub fn is_set(&self, timer: usize) -> bool {
        self.timers.get(timer).is_some_and(Option::is_some)
    }

    /// The time that a timer still runs; none if it is not set, or should have fired: after a pause a node reads its
    /// clock before it acts.
    pub fn left(&self, timer: usize) -> Option<Micros> {
        let pending = self.timers.get(timer)?.as_ref().filter(|pending| pending.due > self.now)?;
        let left = pending.due.saturating_sub(self.now).0;
        Some(Micros(left.saturating_mul(u64::from(self.rate)) / 1000))
    }
}
