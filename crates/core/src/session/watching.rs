//! Watching time: how long simulated time takes on the screen.
//!
//! A message that changes something is shown slowly, and idle time passes quickly. The player and the timeline use the same rules, so
//! the cursor moves evenly.

use crate::protocol::time::Micros;

/// The shortest and the longest time that a message in flight is shown, in real milliseconds.
const FLIGHT_MS: (u64, u64) = (500, 3_000);

/// The simulated milliseconds that pass in one real second while the cluster is idle.
const IDLE_SPEED: u64 = 150;

/// The longest that an idle period is shown, in real milliseconds.
const IDLE_MS_MAX: u64 = 2_000;

/// The shortest latency of the default network. A message with this latency is shown for half a second.
pub const LATENCY: Micros = Micros(500);

/// How long to show a message that changes something, in real milliseconds. `least` is the network's shortest latency.
pub fn flight(length: Micros, least: Micros) -> u64 {
    (length.0.saturating_mul(FLIGHT_MS.0) / least.0.max(1)).clamp(FLIGHT_MS.0, FLIGHT_MS.1)
}

/// How long to show an idle period, in real milliseconds.
pub fn silence(length: Micros) -> u64 {
    (length.0 / IDLE_SPEED).min(IDLE_MS_MAX)
}
