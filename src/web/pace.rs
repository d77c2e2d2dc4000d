//! Turns wall time into simulated time, by the rules of `session::watching`.

use quorarium_core::session::pacing::watching;
use quorarium_engine::protocol::time::Micros;

/// Real milliseconds per simulated millisecond at 1× speed, when several runs share a clock.
const REAL_MS_A_SIMULATED: f64 = 12.0;

/// The maximum real time that one frame counts for. A longer gap means that the tab was hidden or the machine was asleep.
const FRAME_MS_MAX: f64 = 100.0;

/// Real milliseconds between steps for readers who prefer reduced motion.
pub(crate) const STILL_MS: f64 = 1_500.0;

/// The playback speed, in quarters of normal speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Speed(pub u32);

impl Speed {
    /// The speeds that the reader can choose from.
    pub const ALL: [Speed; 6] = [Speed(1), Speed(2), Speed(4), Speed(8), Speed(16), Speed(64)];

    /// The speed `by` entries further along the list, clamped to its ends.
    pub(crate) fn further(self, by: i32) -> Speed {
        let place = Speed::ALL.iter().position(|speed| *speed == self).unwrap_or_default();
        let wanted = i32::try_from(place).unwrap_or_default() + by;
        let last = Speed::ALL.len() - 1;
        Speed::ALL[usize::try_from(wanted).unwrap_or_default().min(last)]
    }

    /// The text in the list of speeds.
    pub fn name(self) -> String {
        match self.0 {
            1 => "¼×".to_string(),
            2 => "½×".to_string(),
            quarters => format!("{}×", quarters / 4),
        }
    }
}

/// How far playback advances in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Advance {
    /// This many real milliseconds have passed.
    Time(f64),
    /// One step is due.
    Step,
    /// No step is due yet.
    Nothing,
}

/// The duration of a step's animation in real milliseconds, regardless of the simulated time that it covers.
const FORWARD_MS: f64 = watching::TRAVEL_MS as f64;

/// A step back is animated faster, because the reader has already seen the step.
const BACK_MS: f64 = 200.0;

/// Interpolates the simulated time during a step's animation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tween {
    /// The simulated time at the end of the animation.
    pub to: Micros,
    from: Micros,
    length: f64,
    began: Option<f64>,
}

impl Tween {
    /// Animates forward to an event.
    pub fn forward(from: Micros, to: Micros) -> Tween {
        Tween { to, from, length: FORWARD_MS, began: None }
    }

    /// Animates back from an event.
    pub fn back(from: Micros, to: Micros) -> Tween {
        Tween { to, from, length: BACK_MS, began: None }
    }

    /// The part of the animation that is over in the frame at `at` milliseconds, from 0 to 1.
    pub(crate) fn share(&mut self, at: f64) -> f64 {
        ((at - *self.began.get_or_insert(at)) / self.length).clamp(0.0, 1.0)
    }

    /// Returns the simulated time for the frame at `at` milliseconds, and whether the animation has finished.
    pub fn tick(&mut self, at: f64) -> (Micros, bool) {
        let share = self.share(at);
        let (from, to) = (self.from.0 as f64, self.to.0 as f64);
        (Micros((from + (to - from) * share) as u64), share >= 1.0)
    }
}

/// The timing state of playback, carried from frame to frame.
#[derive(Clone, Debug)]
pub struct Pace {
    pub speed: Speed,
    last: Option<f64>,
    waited: f64,
}

impl Pace {
    /// Creates a pace at 1× speed.
    pub fn new() -> Pace {
        Pace { speed: Speed(4), last: None, waited: 0.0 }
    }

    /// Resets the frame timing when playback starts.
    pub fn start(&mut self) {
        (self.last, self.waited) = (None, 0.0);
    }

    /// Converts real milliseconds to simulated time at the constant rate used when several runs share a clock.
    pub(crate) fn evenly(&self, passed: f64) -> Micros {
        Micros((passed * f64::from(self.speed.0) / 4.0 * 1_000.0 / REAL_MS_A_SIMULATED) as u64)
    }

    /// How many steps are due since the last tick, if a step takes `period` milliseconds at normal speed.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn steps(&mut self, at: f64, period: f64) -> usize {
        let passed = (at - self.last.replace(at).unwrap_or(at)).clamp(0.0, FRAME_MS_MAX);
        self.waited += passed * f64::from(self.speed.0) / 4.0;
        let steps = (self.waited / period) as usize;
        self.waited -= steps as f64 * period;
        steps
    }

    /// Returns how far to advance since the last frame. `at` is this frame's timestamp in milliseconds.
    pub fn tick(&mut self, at: f64, is_still: bool) -> Advance {
        let passed = (at - self.last.replace(at).unwrap_or(at)).clamp(0.0, FRAME_MS_MAX);
        if !is_still {
            return Advance::Time(passed);
        }
        self.waited += passed * f64::from(self.speed.0) / 4.0;
        if self.waited < STILL_MS {
            return Advance::Nothing;
        }
        self.waited = 0.0;
        Advance::Step
    }
}

impl Default for Pace {
    fn default() -> Pace {
        Pace::new()
    }
}

/// A time for the lab's clock. Finer digits would change too fast to read.
pub fn clock(Micros(micros): Micros) -> String {
    match micros {
        ..10_000_000 => format!("{}.{} ms", micros / 1_000, micros % 1_000 / 100),
        _ => format!("{}.{:03} s", micros / 1_000_000, micros % 1_000_000 / 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_times_are_given_in_seconds() {
        assert_eq!([478_560, 116_742_000].map(Micros).map(clock), ["478.5 ms", "116.742 s"]);
    }
}
