//! The old rule for how long a message is shown.

use crate::protocol::time::Micros;

/// How long to show a message that changes something, in real milliseconds. `least` is the network's shortest latency.
#[deprecated(note = "the lab paces each message on its own")]
pub fn flight(length: Micros, least: Micros) -> u64 {
    shown_ms(length, least)
}

/// The same, for the other deprecated functions.
#[doc(hidden)]
pub fn shown_ms(length: Micros, least: Micros) -> u64 {
    (length.0.saturating_mul(500) / least.0.max(1)).clamp(500, 3_000)
}
