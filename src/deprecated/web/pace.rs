//! The old pacing, in which the whole clock slowed down while a message was in flight.

use crate::web::lab::state::playback::Playback;
use crate::web::lab::state::run::LabRun;
use crate::web::pace::{Pace, Speed};
use quorarium_core::protocol::time::Micros;
use quorarium_core::session::watching::{self, shown_ms};

/// The real delay at 1× speed before a step that takes no simulated time, in milliseconds. It lets the reader follow a
/// series of manual actions.
const MOVE_MS: f64 = 600.0;

impl Pace {
    /// True if enough real time has passed to show another step that has the same simulated time as the last.
    #[deprecated(note = "the lab paces its own playback")]
    pub fn may_follow(&self, at: f64) -> bool {
        let least = MOVE_MS * 4.0 / f64::from(self.speed.0);
        self.stepped.is_none_or(|stepped| at - stepped >= least)
    }

    /// Records that a step was shown at this time.
    #[deprecated(note = "the lab paces its own playback")]
    pub fn stepped(&mut self, at: f64) {
        self.stepped = Some(at);
    }

    /// True if at least `apart` milliseconds have passed since the last screen reader announcement.
    #[deprecated(note = "the lab paces its own playback")]
    pub fn may_speak(&self, at: f64, apart: f64) -> bool {
        self.spoken.is_none_or(|spoken| at - spoken >= apart)
    }

    /// Records a screen reader announcement at this time.
    #[deprecated(note = "the lab paces its own playback")]
    pub fn spoke(&mut self, at: f64) {
        self.spoken = Some(at);
    }

    /// The playback rate in simulated microseconds per real millisecond. It is low while a message is in flight, so that
    /// the reader can watch it, and high while the cluster is idle. Speeds below 1× slow everything down, but speeds above
    /// 1× shorten only the idle periods.
    #[deprecated(note = "the lab paces its own playback")]
    pub fn rate(&self, flight: Option<Micros>, least: Micros, silence: Micros) -> f64 {
        rate(self.speed, flight, least, silence)
    }
}

impl Playback {
    /// The current playback rate, in simulated microseconds per real millisecond.
    #[deprecated(note = "use `Playback::speed`")]
    pub fn rate(&self, run: &LabRun) -> f64 {
        let (flights, least) = run.session().telling_flights();
        let in_flight = flights.iter().filter(|(_, due)| *due > self.clock);
        let shortest = in_flight.map(|(sent, due)| due.saturating_sub(*sent)).min();
        let next = run.session().next_due().unwrap_or_default();
        rate(self.speed(), shortest, least, next.saturating_sub(run.session().now()))
    }
}

fn rate(speed: Speed, flight: Option<Micros>, least: Micros, silence: Micros) -> f64 {
    let speed = f64::from(speed.0) / 4.0;
    match flight {
        Some(length) => length.0.max(1) as f64 / shown_ms(length, least) as f64 * speed.min(1.0),
        None => silence.0.max(1) as f64 / watching::silence(silence).max(1) as f64 * speed,
    }
}

/// A rate in words: "Speed: 1 ms per 4 s", "Speed: 150 ms per second".
#[deprecated(note = "use `Speed::name`")]
pub fn in_words(rate: f64) -> String {
    // This formats only integers, because float formatting would add a lot to the download size.
    let tenths = |number: f64| match (number * 10.0) as u64 {
        tenths if tenths < 95 && tenths % 10 > 0 => format!("{}.{}", tenths / 10, tenths % 10),
        tenths => format!("{}", (tenths + 5) / 10),
    };
    match rate {
        ..0.96 => format!("Speed: 1 ms per {} s", tenths(1.0 / rate.max(0.001) + 0.05)),
        1_000.0.. => format!("Speed: {} s per second", tenths(rate / 1_000.0 + 0.05)),
        _ => format!("Speed: {} ms per second", tenths(rate + 0.05)),
    }
}
