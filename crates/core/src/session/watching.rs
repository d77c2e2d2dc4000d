//! Watching time: how long simulated time takes on the screen at normal speed.
//!
//! A message is shown slowly enough to follow, and idle time passes quickly. The player and the timeline use the same rules,
//! so the cursor moves evenly.

use super::Session;
use crate::protocol::time::Micros;
use crate::sim::event::EventKind;
use crate::sim::history::Record;
use std::ops::RangeInclusive;

pub use crate::deprecated::watching::*;

/// How long a message travels if it has the network's shortest latency, in real milliseconds. With the longest latency, it
/// travels twice as long. Other things that the reader must be able to follow last this long too.
#[doc(hidden)]
pub const TRAVEL_MS: u64 = 600;

/// How long a message travels if all messages have the same latency, in real milliseconds.
const EVEN_TRAVEL_MS: u64 = 800;

/// The simulated milliseconds that pass in one real second while the cluster is idle.
const IDLE_SPEED: u64 = 150;

/// The longest that an idle period is shown, in real milliseconds.
const IDLE_MS_MAX: u64 = 2_000;

/// The shortest latency of the default network.
pub const LATENCY: Micros = Micros(500);

/// How long to show a message that takes `length` on a network with this latency, in real milliseconds.
pub(crate) fn travel(length: Micros, latency: &RangeInclusive<Micros>) -> u64 {
    let spread = latency.end().saturating_sub(*latency.start()).0;
    let beyond = length.saturating_sub(*latency.start()).0.min(spread);
    beyond.saturating_mul(TRAVEL_MS).checked_div(spread).map_or(EVEN_TRAVEL_MS, |it| TRAVEL_MS + it)
}

/// How long to show an idle period, in real milliseconds.
pub fn silence(length: Micros) -> u64 {
    (length.0 / IDLE_SPEED).min(IDLE_MS_MAX)
}

/// About how long a recorded step is shown, given the simulated time since the step before it, in real milliseconds. The
/// messages of a wave travel together, so each delivery adds only the time since the last one.
pub(crate) fn step(record: &Record, length: Micros) -> u64 {
    match record.kind {
        _ if record.by_hand => TRAVEL_MS,
        EventKind::Deliver if record.changed => {
            (length.0.saturating_mul(TRAVEL_MS) / LATENCY.0).min(2 * TRAVEL_MS).max(silence(length))
        }
        _ => silence(length),
    }
}

/// The step, no earlier than `from`, from which it takes about `budget` real milliseconds to watch the run up to its current step.
#[doc(hidden)]
pub fn start_of_last(budget: u64, session: &Session, from: u64) -> u64 {
    let (mut start, mut spent) = (session.position(), 0);
    while start > from && spent < budget {
        let before = session.record(start - 1).map(|it| it.time).unwrap_or_default();
        spent +=
            session.record(start).map_or(0, |it| step(&it, it.time.saturating_sub(before))).max(1);
        start -= 1;
    }
    start
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn travel_time_follows_the_latency_within_its_limits() {
        let usual = Micros(500)..=Micros(1_500);
        let shown = [0, 500, 1_000, 1_500, 90_000].map(|length| travel(Micros(length), &usual));
        assert_eq!(shown, [600, 600, 900, 1_200, 1_200]);
        assert_eq!(travel(Micros(7), &(Micros(7)..=Micros(7))), 800);
    }
}
