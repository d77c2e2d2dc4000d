//! Turns wall time into simulated time, by the rules of `session::watching`.

use crate::language::tr;
use crate::protocol::time::Micros;
use crate::session::watching;

/// Real milliseconds per simulated millisecond at 1× speed, when several runs share a clock.
const REAL_MS_A_SIMULATED: f64 = 12.0;

/// The maximum real time that one frame counts for. A longer gap means that the tab was hidden or the machine was asleep.
const FRAME_MS_MAX: f64 = 100.0;

/// Real milliseconds between steps for readers who prefer reduced motion.
const STILL_MS: f64 = 900.0;

/// The real delay at 1× speed before a step that takes no simulated time, in milliseconds. It lets the reader follow a
/// series of manual actions.
const MOVE_MS: f64 = 600.0;

/// The playback speed, in quarters of normal speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Speed(pub u32);

impl Speed {
    /// The speeds that the reader can choose from.
    pub const ALL: [Speed; 6] = [Speed(1), Speed(2), Speed(4), Speed(8), Speed(16), Speed(64)];

    /// The speed `by` entries further along the list, clamped to its ends.
    pub fn further(self, by: i32) -> Speed {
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
const FORWARD_MS: f64 = 420.0;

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

    /// Returns the simulated time for the frame at `at` milliseconds, and whether the animation has finished.
    pub fn tick(&mut self, at: f64) -> (Micros, bool) {
        let began = *self.began.get_or_insert(at);
        let share = ((at - began) / self.length).clamp(0.0, 1.0);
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
    spoken: Option<f64>,
    stepped: Option<f64>,
}

impl Pace {
    /// Creates a pace at 1× speed.
    pub fn new() -> Pace {
        Pace { speed: Speed(4), last: None, waited: 0.0, spoken: None, stepped: None }
    }

    /// Resets the frame timing when playback starts.
    pub fn start(&mut self) {
        (self.last, self.waited, self.stepped) = (None, 0.0, None);
    }

    /// True if enough real time has passed to show another step that has the same simulated time as the last.
    pub fn may_follow(&self, at: f64) -> bool {
        let least = MOVE_MS * 4.0 / f64::from(self.speed.0);
        self.stepped.is_none_or(|stepped| at - stepped >= least)
    }

    /// Records that a step was shown at this time.
    pub fn stepped(&mut self, at: f64) {
        self.stepped = Some(at);
    }

    /// True if at least `apart` milliseconds have passed since the last screen reader announcement.
    pub fn may_speak(&self, at: f64, apart: f64) -> bool {
        self.spoken.is_none_or(|spoken| at - spoken >= apart)
    }

    /// Records a screen reader announcement at this time.
    pub fn spoke(&mut self, at: f64) {
        self.spoken = Some(at);
    }

    /// The playback rate in simulated microseconds per real millisecond. It is low while a message is in flight, so that
    /// the reader can watch it, and high while the cluster is idle. Speeds below 1× slow everything down, but speeds above
    /// 1× shorten only the idle periods.
    pub fn rate(&self, flight: Option<Micros>, least: Micros, silence: Micros) -> f64 {
        let speed = f64::from(self.speed.0) / 4.0;
        match flight {
            Some(length) => {
                length.0.max(1) as f64 / watching::flight(length, least) as f64 * speed.min(1.0)
            }
            None => silence.0.max(1) as f64 / watching::silence(silence).max(1) as f64 * speed,
        }
    }

    /// Converts real milliseconds to simulated time at the constant rate used when several runs share a clock.
    pub fn evenly(&self, passed: f64) -> Micros {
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

/// A rate in words: "Speed: 1 ms per 4 s", "Speed: 150 ms per second".
pub fn in_words(rate: f64) -> String {
    // This formats only integers, because float formatting would add a lot to the download size.
    let tenths = |number: f64| match (number * 10.0) as u64 {
        tenths if tenths < 95 && tenths % 10 > 0 => format!("{}.{}", tenths / 10, tenths % 10),
        tenths => format!("{}", (tenths + 5) / 10),
    };
    match rate {
        ..0.96 => {
            tr!("Speed: 1 ms per {seconds} s", seconds = tenths(1.0 / rate.max(0.001) + 0.05))
        }
        1_000.0.. => crate::language::tr!(
            "Speed: {seconds} s per second",
            seconds = tenths(rate / 1_000.0 + 0.05)
        ),
        _ => tr!("Speed: {count} ms per second", count = tenths(rate + 0.05)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_are_told_in_words() {
        let told = [1.0, 0.25, 0.67, 150.0, 1.5].map(in_words);
        let expected = [
            "Speed: 1 ms per second",
            "Speed: 1 ms per 4 s",
            "Speed: 1 ms per 1.5 s",
            "Speed: 150 ms per second",
            "Speed: 1.5 ms per second",
        ];
        assert_eq!(told, expected);
    }

    #[test]
    fn long_times_are_given_in_seconds() {
        assert_eq!(in_words(3_889.0), "Speed: 3.9 s per second");
        assert_eq!([478_560, 116_742_000].map(Micros).map(clock), ["478.5 ms", "116.742 s"]);
    }
}
