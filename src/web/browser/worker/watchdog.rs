//! Notices that a worker has gone silent.

use gloo_timers::callback::Interval;
use gloo_utils::document;
use std::cell::Cell;
use std::rc::Rc;

/// A countdown that each message from the worker restarts. Dropping it stops the count.
pub struct Watchdog {
    ticks_left: Rc<Cell<Option<u32>>>,
    _interval: Interval,
}

impl Watchdog {
    /// Calls `on_silence` after this many seconds, unless the count is restarted.
    pub fn new(seconds: u32, on_silence: impl Fn() + 'static) -> Watchdog {
        let ticks_left = Rc::new(Cell::new(Some(seconds)));
        let count = ticks_left.clone();

        // Counting ticks instead of time avoids a false alarm after the page was blocked or asleep.
        let tick = move || {
            // A browser may suspend the workers of a hidden tab.
            let Some(left) = count.get().filter(|_| !document().hidden()) else { return };

            count.set(left.checked_sub(1));
            if left == 0 {
                on_silence();
            }
        };
        Watchdog { ticks_left, _interval: Interval::new(1000, tick) }
    }

    pub fn restart(&self, seconds: u32) {
        self.ticks_left.set(Some(seconds));
    }
}
