//! The dials beside a lab's cluster. A dial is a shortcut for `set`, so it has no state of its own.

use super::options::{OptionValue, Settings};
use crate::translation::msg;

/// A control that sets one or more options to one of a few values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dial {
    /// Its name, in English.
    pub name: &'static str,
    /// The options that it sets. The first one decides where its thumb is.
    pub options: &'static [&'static str],
    /// Its positions from left to right, each with its label and with a value for each option.
    pub positions: &'static [(&'static str, &'static [&'static str])],
}

/// What a dial shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The position that is nearest to the settings.
    pub position: usize,
    /// The label of that position, or the true value if the settings are at no position.
    pub label: String,
    /// The position of the default value.
    pub home: usize,
    /// True if all of its options have their defaults.
    pub is_default: bool,
}

impl Dial {
    /// The mean latency of a message.
    pub const DELAY: Dial = Dial {
        name: msg!("Delay"),
        options: &["latency"],
        positions: &[
            ("1 ms", &["0.5ms..1.5ms"]),
            ("3 ms", &["1.5ms..4.5ms"]),
            ("10 ms", &["5ms..15ms"]),
            ("30 ms", &["15ms..45ms"]),
            ("100 ms", &["50ms..150ms"]),
            // In a wider range, a lucky round trip would beat the longest default election timeout, which is 300 ms.
            ("200 ms", &["150ms..250ms"]),
        ],
    };

    /// The share of the messages that are lost.
    pub const LOSS: Dial = Dial {
        name: msg!("Loss"),
        options: &["loss"],
        positions: &[
            ("0%", &["0%"]),
            ("10%", &["10%"]),
            ("25%", &["25%"]),
            ("50%", &["50%"]),
            ("75%", &["75%"]),
            ("90%", &["90%"]),
        ],
    };

    /// The range of the usual election timer.
    pub(crate) const ELECTION_TIMEOUT: Dial = Dial {
        name: msg!("Timeout"),
        options: &["election-timeout"],
        positions: &[
            ("20–40 ms", &["20ms..40ms"]),
            ("40–80 ms", &["40ms..80ms"]),
            ("75–150 ms", &["75ms..150ms"]),
            ("150–300 ms", &["150ms..300ms"]),
            ("300–600 ms", &["300ms..600ms"]),
            ("0.6–1.2 s", &["600ms..1200ms"]),
            ("1–2 s", &["1s..2s"]),
        ],
    };

    /// True if it only turns an option off and on.
    pub fn is_switch(&self) -> bool {
        matches!(self.positions, [(_, ["off"]), (_, ["on"])])
    }

    /// The statements that move it to a position.
    pub fn statements(&self, position: usize) -> Vec<String> {
        let values = self.positions.get(position).map_or(&[][..], |(_, values)| values);
        let set = |(option, value)| format!("set {option} {value}");
        self.options.iter().zip(values).map(set).collect()
    }

    /// What it shows, or `None` if the settings lack its first option.
    pub fn read(&self, settings: &Settings) -> Option<Reading> {
        let find = |name: &str| settings.iter().find(|(option, _)| option.name == name);
        let has = |name: &str, text: &str| {
            find(name).is_some_and(|(option, value)| option.parse(text).as_ref() == Ok(value))
        };

        let (option, value) = find(self.options.first()?)?;
        let nearest = |wanted: &OptionValue| {
            (0..self.positions.len()).min_by_key(|position| {
                let marked = option.parse(self.positions[*position].1[0]);
                marked.map_or(u64::MAX, |marked| size(&marked).abs_diff(size(wanted)))
            })
        };
        let (position, home) = (nearest(value)?, nearest(&option.parse(option.default).ok()?)?);
        let is_at = |position: usize| {
            self.options.iter().zip(self.positions[position].1).all(|(name, text)| has(name, text))
        };

        let label = match is_at(position) {
            true => self.positions[position].0.to_string(),
            false => value.to_string().replace("..", "–"),
        };
        Some(Reading { position, label, home, is_default: is_at(home) })
    }
}

/// A number that orders the values of one option.
fn size(value: &OptionValue) -> u64 {
    match value {
        OptionValue::Range(range) => range.start().0.midpoint(range.end().0),
        OptionValue::Length(length) => length.map_or(u64::MAX, |length| length.0),
        OptionValue::Share(share) => u64::from(*share),
        OptionValue::Switch(is_on) => u64::from(*is_on),
        OptionValue::Count(number) | OptionValue::Nanos(number) | OptionValue::Rate(number) => {
            *number
        }
        OptionValue::Word(_) => 0,
    }
}
