//! Options as data: their names, kinds, defaults and present values.

use super::quorum_sizes::MAJORITY;
use super::time::{self, Micros};
use std::fmt;
use std::ops::RangeInclusive;

/// One option that `set` can change.
#[derive(Debug, PartialEq, Eq)]
pub struct OptionSpec {
    /// Its name in scenarios and links.
    pub name: &'static str,
    /// The values that it takes.
    pub kind: OptionKind,
    /// Its default value, as text.
    pub default: &'static str,
    /// Its effect, in one sentence.
    pub description: &'static str,
}

/// The values that an option takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OptionKind {
    /// `on` or `off`.
    Switch,
    /// A whole number within bounds.
    Count {
        /// The smallest.
        least: u64,
        /// The greatest.
        most: u64,
    },
    /// A length of time.
    Length {
        /// The shortest.
        least: Micros,
    },
    /// A length of time, or `off`.
    LengthOrOff {
        /// The shortest.
        least: Micros,
    },
    /// A range of durations, from which each duration is picked at random.
    Range {
        /// The shortest that may be drawn.
        least: Micros,
    },
    /// A duration of at most a second, with nanosecond precision.
    Nanos,
    /// A rate per second.
    Rate,
    /// A percentage with one decimal place.
    Share,
    /// One of these words.
    Word(&'static [&'static str]),
    /// `majority`, or a number of nodes.
    Quorum,
}

/// The minimum duration of a repeating timer. A timer of zero duration would fire forever at one instant.
pub const MIN_TIMER: Micros = Micros(1);

/// The present value of an option.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OptionValue {
    /// On or off.
    Switch(bool),
    /// A whole number.
    Count(u64),
    /// A length of time; none is `off`.
    Length(Option<Micros>),
    /// A range of lengths.
    Range(RangeInclusive<Micros>),
    /// A share in tenths of a percent, 0 to 1000.
    Share(u16),
    /// A word, by its position among those allowed.
    Word(&'static str),
    /// A length in nanoseconds.
    Nanos(u64),
    /// A rate per second.
    Rate(u64),
}

impl OptionSpec {
    /// The words that it accepts. The list is empty for other kinds of option.
    pub fn words(&self) -> &'static [&'static str] {
        match self.kind {
            OptionKind::Word(words) => words,
            _ => &[],
        }
    }

    /// Reads a value, or says which values are possible.
    pub fn parse(&self, text: &str) -> Result<OptionValue, String> {
        let name = self.name;
        match self.kind {
            OptionKind::Switch => match text {
                "on" => Ok(OptionValue::Switch(true)),
                "off" => Ok(OptionValue::Switch(false)),
                _ => Err(format!("\"{name}\" must be on or off, not \"{text}\"")),
            },
            OptionKind::Count { least, most } => match text.parse() {
                Ok(count) if (least..=most).contains(&count) => Ok(OptionValue::Count(count)),
                _ => Err(format!(
                    "\"{name}\" must be a whole number from {least} to {most}, not \"{text}\""
                )),
            },
            OptionKind::LengthOrOff { .. } if text == "off" => Ok(OptionValue::Length(None)),
            OptionKind::Length { least } | OptionKind::LengthOrOff { least } => {
                let length = text.parse()?;
                self.check_length(text, length, least)?;
                Ok(OptionValue::Length(Some(length)))
            }
            OptionKind::Range { least } => {
                let range = time::parse_range(text)?;
                self.check_length(text, *range.start(), least)?;
                Ok(OptionValue::Range(range))
            }
            OptionKind::Nanos => parse_nanos(text).map(OptionValue::Nanos).ok_or_else(|| {
                format!("\"{name}\" must be a duration of at most 1s, such as 22.6us, not \"{text}\"")
            }),
            OptionKind::Rate => match text.strip_suffix("/s").map(str::parse) {
                Some(Ok(rate @ ..=1_000_000)) => Ok(OptionValue::Rate(rate)),
                _ => Err(format!("\"{name}\" must be a rate from 0/s to 1000000/s, not \"{text}\"")),
            },
            OptionKind::Share => parse_share(text).map(OptionValue::Share).ok_or_else(|| {
                format!("\"{name}\" must be a percentage from 0% to 100%, such as 5% or 0.5%, not \"{text}\"")
            }),
            OptionKind::Word(words) => match words.iter().find(|word| **word == text) {
                Some(word) => Ok(OptionValue::Word(word)),
                None => Err(format!("\"{name}\" must be {}, not \"{text}\"", words.join(" or "))),
            },
            OptionKind::Quorum if text == MAJORITY => Ok(OptionValue::Word(MAJORITY)),
            OptionKind::Quorum => match text.parse() {
                Ok(count @ 1..) => Ok(OptionValue::Count(count)),
                _ => Err(format!(
                    "\"{name}\" must be {MAJORITY} or a number of nodes, at least 1, not \"{text}\""
                )),
            },
        }
    }

    /// Rejects a duration that is too short. Only timers have a minimum.
    fn check_length(&self, text: &str, length: Micros, least: Micros) -> Result<(), String> {
        if length >= least {
            return Ok(());
        }
        let OptionSpec { name, default, .. } = self;
        let right = match self.kind {
            OptionKind::LengthOrOff { .. } => format!("off or at least {least}"),
            _ => format!("at least {least}, such as {default}"),
        };
        Err(format!(
            "\"{name}\" must be {right}, not \"{text}\": otherwise its timer could fire repeatedly without time advancing"
        ))
    }
}

fn parse_nanos(text: &str) -> Option<u64> {
    let nanos = match text.strip_suffix("us") {
        // Parsing microseconds as if they were milliseconds scales the result by 1,000, which gives nanoseconds.
        Some(number) => format!("{number}ms").parse::<Micros>().ok()?.0,
        None => text.parse::<Micros>().ok()?.0 * 1_000,
    };
    (nanos <= 1_000_000_000).then_some(nanos)
}

fn parse_share(text: &str) -> Option<u16> {
    let number = text.strip_suffix('%')?;
    let (whole, tenth) = number.split_once('.').unwrap_or((number, "0"));
    let digits = |s: &str| !s.is_empty() && s.bytes().all(|b| b.is_ascii_digit());
    if !digits(whole) || !digits(tenth) || tenth.len() > 1 || whole.len() > 3 {
        return None;
    }
    let share = whole.parse::<u16>().ok()? * 10 + tenth.parse::<u16>().ok()?;
    (share <= 1000).then_some(share)
}

impl fmt::Display for OptionValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OptionValue::Switch(on) => f.write_str(if *on { "on" } else { "off" }),
            OptionValue::Count(count) => write!(f, "{count}"),
            OptionValue::Length(None) => f.write_str("off"),
            OptionValue::Length(Some(length)) => write!(f, "{length}"),
            OptionValue::Range(range) => f.write_str(&time::display_range(range)),
            OptionValue::Share(share) if share % 10 == 0 => write!(f, "{}%", share / 10),
            OptionValue::Share(share) => write!(f, "{}.{}%", share / 10, share % 10),
            OptionValue::Word(word) => f.write_str(word),
            OptionValue::Nanos(nanos) => match (nanos / 1_000, nanos % 1_000) {
                (micros, 0) => Micros(micros).fmt(f),
                (micros, rest) => {
                    write!(f, "{micros}.{}us", format!("{rest:03}").trim_end_matches('0'))
                }
            },
            OptionValue::Rate(rate) => write!(f, "{rate}/s"),
        }
    }
}

/// The present values of a table of options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    values: Vec<(&'static OptionSpec, OptionValue)>,
    /// True once any option has been set.
    has_changed: bool,
}

impl Settings {
    /// Every option of these tables at its default.
    pub fn new(options: impl IntoIterator<Item = &'static OptionSpec>) -> Self {
        let default = |option: &'static OptionSpec| match option.parse(option.default) {
            Ok(value) => (option, value),
            Err(error) => unreachable!("the default of {} does not parse: {error}", option.name),
        };
        Settings { values: options.into_iter().map(default).collect(), has_changed: false }
    }

    /// Changes the option called `name`.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), String> {
        let known = self.values.iter_mut().find(|(option, _)| option.name == name);
        let (option, value) = known.ok_or_else(|| format!("unknown option \"{name}\""))?;
        *value = option.parse(text)?;
        self.has_changed = true;
        Ok(())
    }

    /// True while no option has been set, so that no extension is on. This is faster than checking each option.
    pub(crate) fn are_defaults(&self) -> bool {
        !self.has_changed
    }

    /// All options with their values.
    pub fn iter(&self) -> impl Iterator<Item = (&'static OptionSpec, &OptionValue)> {
        self.values.iter().map(|(option, value)| (*option, value))
    }

    /// True if a switch is on.
    pub fn is_on(&self, option: &'static OptionSpec) -> bool {
        matches!(self.get(option), OptionValue::Switch(true))
    }

    /// The value of a count, nanosecond or rate option.
    pub fn count(&self, option: &'static OptionSpec) -> u64 {
        match self.get(option) {
            OptionValue::Count(count) | OptionValue::Nanos(count) | OptionValue::Rate(count) => {
                *count
            }
            _ => unreachable!("{} is not a count", option.name),
        }
    }

    /// A length of time; none when it is `off`.
    pub fn length(&self, option: &'static OptionSpec) -> Option<Micros> {
        match self.get(option) {
            OptionValue::Length(length) => *length,
            _ => unreachable!("{} is not a duration", option.name),
        }
    }

    /// A range of lengths.
    pub fn range(&self, option: &'static OptionSpec) -> RangeInclusive<Micros> {
        match self.get(option) {
            OptionValue::Range(range) => range.clone(),
            _ => unreachable!("{} is not a range", option.name),
        }
    }

    /// A share in tenths of a percent.
    pub fn share(&self, option: &'static OptionSpec) -> u16 {
        match self.get(option) {
            OptionValue::Share(share) => *share,
            _ => unreachable!("{} is not a percentage", option.name),
        }
    }

    /// A word.
    pub fn word(&self, option: &'static OptionSpec) -> &'static str {
        match self.get(option) {
            OptionValue::Word(word) => word,
            _ => unreachable!("{} is not a word", option.name),
        }
    }

    fn get(&self, option: &'static OptionSpec) -> &OptionValue {
        let found = self.values.iter().find(|(known, _)| std::ptr::eq(*known, option));
        match found {
            Some((_, value)) => value,
            None => unreachable!("{} is not an option of this cluster", option.name),
        }
    }
}
