//! The end of a plain picture's movement. No step happens in it, but the messages in flight travel on to where the stop shows them.

use quorarium_core::playthrough::Way;
use quorarium_core::session::Session;
use quorarium_engine::protocol::time::Micros;

/// How long it takes, in real milliseconds.
const DURATION_MS: f64 = 900.0;

pub(super) struct Glide {
    from: Micros,
    to: Micros,
    /// The timestamp of its first frame.
    began: Option<f64>,
    /// The part that is over, from 0 to 1.
    share: f64,
}

impl Glide {
    /// The glide from the start of a way, or from the latest message if that is later. Returns `None` if nothing moves.
    pub fn of(way: &Way, run: &Session) -> Option<Glide> {
        let sent = run.world().in_flight().iter().map(|packet| packet.sent);
        let (from, to) = (sent.max()?.max(way.from.time), run.now());
        (way.glides && from < to).then_some(Glide { from, to, began: None, share: 0.0 })
    }

    pub fn tick(&mut self, at: f64) {
        self.share = ((at - *self.began.get_or_insert(at)) / DURATION_MS).min(1.0);
    }

    /// The simulated time to display.
    pub fn clock(&self) -> Micros {
        Micros(self.from.0 + ((self.to.0 - self.from.0) as f64 * self.share) as u64)
    }

    pub fn is_over(&self) -> bool {
        self.share >= 1.0
    }
}
