//! Watching time: how long simulated time takes on the screen.
//!
//! A flight that changes something is seen; silence passes quickly. The player and the timeline go by the same rules, so
//! the cursor moves evenly.

use crate::protocol::time::Micros;

/// The real milliseconds that the shortest flight of a network takes, which is the least, and the most that any takes.
const FLIGHT_MS: (u64, u64) = (500, 3_000);

/// The simulated milliseconds that pass in a real second of silence.
const QUIET: u64 = 150;

/// The most real milliseconds of a silence.
const QUIET_MS: u64 = 2_000;

/// The shortest latency of a network without an option that says so: half a millisecond takes half a second.
pub const LATENCY: Micros = Micros(500);

/// The real milliseconds that a flight takes whose message changes something, where the shortest takes `least`.
pub fn flight(length: Micros, least: Micros) -> u64 {
    (length.0.saturating_mul(FLIGHT_MS.0) / least.0.max(1)).clamp(FLIGHT_MS.0, FLIGHT_MS.1)
}

/// The real milliseconds that a silence takes.
pub fn silence(length: Micros) -> u64 {
    (length.0 / QUIET).min(QUIET_MS)
}
