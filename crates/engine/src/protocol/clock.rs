//! Pending timers, and a node's view of its own clock, which is the remaining time of each timer.

use super::time::Micros;

/// A pending timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingTimer {
    /// The time at which it fires.
    pub due: Micros,
    /// The duration that was picked for it.
    pub length: Micros,
    /// The longest duration that could have been picked.
    pub longest: Micros,
    /// The order in which it was scheduled, which breaks ties in time.
    pub order: u64,
    /// The step that set it.
    pub set_in: u64,
}

/// A node's clock at one instant. It provides no absolute time, only the remaining time of the node's timers.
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

    /// True if a timer is set, even if it is overdue.
    pub fn is_set(&self, timer: usize) -> bool {
        self.timers.get(timer).is_some_and(Option::is_some)
    }

    /// The remaining time of a timer, or `None` if it is not set or is overdue. This models a node that reads its clock
    /// before it acts after a pause.
    pub fn left(&self, timer: usize) -> Option<Micros> {
        let pending = self.timers.get(timer)?.as_ref().filter(|pending| pending.due > self.now)?;
        let left = pending.due.saturating_sub(self.now).0;
        Some(Micros(left.saturating_mul(u64::from(self.rate)) / 1000))
    }
}
