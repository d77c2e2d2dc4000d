//! Experiments: one scenario that runs once for each value of a parameter, and a formula to compare the results with.
//!
//! ```text
//! cluster raft 3
//! set latency 0.5ms
//! vary disk 0ms..10ms by 1ms
//! measure latency
//! curve 2*disk + rtt
//! ```
//!
//! Each `run` is an ordinary history, which a lab can open. The formula can read the run's settings, but not its events.
//! Floating-point numbers are only added, multiplied and divided, which gives the same result on every machine.
//! `docs/experiments.md` describes the language.

mod formula;
pub mod measurement;
pub mod plot;
mod read;
mod run;
pub mod still;
pub mod strip;

use crate::scenario::parse::first_word;
use crate::scenario::phrase::LocalOption;
use crate::scenario::statement::{Scenario, Statement};
use crate::scenario::word::{Word, worded};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::sim::local::Region;
use quorarium_engine::translation::{lookup, msg, tr};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::RangeInclusive;

/// The name and the text of each built-in experiment. The page fetches them instead.
#[cfg(not(target_arch = "wasm32"))]
pub const EXPERIMENTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/experiments.rs"));

/// The name and the title of each built-in experiment.
pub const TITLES: &[(&str, &str)] =
    include!(concat!(env!("OUT_DIR"), "/lists/experiment_titles.rs"));

/// A parsed experiment, whose setup is valid for every value.
#[derive(Clone, Debug)]
pub struct Experiment {
    /// What all runs have in common.
    scenario: Scenario,
    /// The values of the parameter. There is at least one.
    pub values: Vec<Setting>,
    /// The seeds with which each point is run, or `None` to run it once with the scenario's seed.
    pub seeds: Option<RangeInclusive<u32>>,
    /// The quantity that each run measures.
    pub measure: Measure,
    /// The series. There is at least one.
    pub series: Vec<Series>,
    /// The points, each as a series index and a value index. Runs are numbered by point, and then by seed.
    pub points: Vec<(usize, usize)>,
}

/// What an experiment can vary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Parameter {
    /// An option.
    Option(Word),
    /// An option of one link or one node.
    Local(LocalOption),
    /// The number of nodes. The cluster keeps its first N nodes.
    Nodes,
    /// The node whose timer fires first.
    Leader,
    /// The number of the leader's nearest followers that crash before anything is measured.
    Down,
    /// The seed.
    Seed,
}

impl Parameter {
    /// The parameters that are not options of the cluster.
    pub(crate) const OWN: [Parameter; 4] =
        [Parameter::Nodes, Parameter::Leader, Parameter::Down, Parameter::Seed];
}

/// A parameter at one value.
#[derive(Clone, Debug)]
pub struct Setting {
    pub parameter: Parameter,
    pub value: Word,
    line: u32,
}

/// The runs that share a line of the plot.
#[derive(Clone, Debug, Default)]
pub struct Series {
    /// The name, which is empty if this is the only series.
    pub name: String,
    settings: Vec<Setting>,
    /// The pieces of its formula.
    curves: Vec<Curve>,
}

/// A formula, and the values of the parameter for which it holds.
#[derive(Clone, Debug)]
struct Curve {
    formula: Word,
    holds_for: Option<RangeInclusive<f64>>,
    line: u32,
}

worded! {
    /// The quantity that a run measures.
    Measure {
        /// The mean time until a client gets its reply, in milliseconds.
        Latency = "latency",
        /// The number of replies per second.
        Throughput = "throughput",
        /// The time from the last statement until a node is the leader, in milliseconds.
        TimeToLeader = "time-to-leader",
    }
}

/// The file of an experiment, as the page fetches it in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// Its name in links.
    pub name: String,
    pub text: String,
    /// True if the page runs the experiment immediately, and false if it only links to it.
    pub is_in_front: bool,
}

/// The first title of a text, and its first note.
pub fn claim(text: &str) -> (&str, &str) {
    let first = |word: &str| {
        text.lines().map(first_word).find(|(first, _)| first == word).map(|(_, rest)| rest)
    };
    (first("title").unwrap_or(msg!("Untitled experiment")), first("note").unwrap_or_default())
}

impl Experiment {
    /// The number of runs of one point.
    pub fn repeats(&self) -> usize {
        self.seeds.clone().map_or(1, Iterator::count)
    }

    /// The total number of runs.
    pub fn runs(&self) -> usize {
        self.points.len() * self.repeats()
    }

    /// The parameter that it varies.
    pub fn parameter(&self) -> &Parameter {
        &self.values[0].parameter
    }

    /// The unit of the values, or `None` unless all of them are numbers.
    pub(crate) fn axis_unit(&self) -> Option<&'static str> {
        let units = self.values.iter().map(|it| quantity(&it.value.text).map(|(_, unit)| unit));
        units.reduce(|a, b| a.and(b))?
    }

    /// The letters in its formulas, each with its meaning.
    pub fn letters(&self) -> Vec<(&'static str, &'static str)> {
        let curves = self.series.iter().flat_map(|it| &it.curves);
        let words = curves.flat_map(|it| it.formula.text.split(|it: char| !it.is_alphanumeric()));
        let words: Vec<&str> = words.map(|it| it.trim_start_matches(char::is_numeric)).collect();
        formula::LETTERS.iter().filter(|it| words.contains(&it.0)).map(|it| (it.0, it.2)).collect()
    }

    /// The series index and the value index of a run.
    pub fn point_of(&self, run: usize) -> (usize, usize) {
        self.points[run / self.repeats()]
    }

    /// The first run of a point.
    pub fn run_at(&self, point: (usize, usize)) -> Option<usize> {
        Some(self.points.iter().position(|it| *it == point)? * self.repeats())
    }

    /// The seed of a run, where seeds are varied.
    pub fn seed_of(&self, run: usize) -> Option<u32> {
        self.seeds.clone()?.nth(run % self.repeats())
    }

    /// The first run with the value that the scenario itself sets.
    pub fn usual_run(&self) -> Option<usize> {
        let is_set = |value: &Setting| {
            self.scenario.statements().any(|(_, it)| Some(it) == value.statement().as_ref())
        };
        self.run_at((0, self.values.iter().position(is_set)?))
    }

    /// The settings that distinguish a run, such as "pipelined, batch 64, seed 3".
    pub fn name_of(&self, run: usize) -> String {
        let (series, value) = self.point_of(run);
        let is_turned = *self.parameter() != Parameter::Seed;
        let parts = [
            Some(lookup(&self.series[series].name).to_string()).filter(|it| !it.is_empty()),
            is_turned.then(|| format!("{} {}", self.parameter(), self.label(value))),
            self.seed_of(run).map(|seed| tr!("seed {seed}", seed)),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }

    /// The display label of a value. A leader is labeled with its region.
    pub fn label(&self, value: usize) -> String {
        let value = &self.values[value].value;
        let region = self.scenario.statements().find_map(|(_, it)| match it {
            Statement::SetLocal(LocalOption::Region(node), region) if node == value => {
                Region::all().find(|it| it.name() == region.text)
            }
            _ => None,
        });
        region.map_or(&*value.text, |it| it.title()).to_string()
    }
}

impl Setting {
    /// The statement that sets it, if it is an option.
    fn statement(&self) -> Option<Statement> {
        let value = self.value.clone();
        match self.parameter.clone() {
            Parameter::Option(option) => Some(Statement::Set { option, value }),
            Parameter::Local(option) => Some(Statement::SetLocal(option, value)),
            _ => None,
        }
    }

    /// The value's position on an axis, or `None` if it is not a number.
    fn number(&self) -> Option<f64> {
        quantity(&self.value.text).map(|(number, _)| number)
    }
}

impl Curve {
    fn covers(&self, value: &Setting) -> bool {
        self.holds_for
            .as_ref()
            .is_none_or(|range| value.number().is_some_and(|it| range.contains(&it)))
    }
}

impl Measure {
    /// Its unit.
    pub fn unit(self) -> &'static str {
        if self == Measure::Throughput { msg!("writes/s") } else { "ms" }
    }

    /// A result with its unit.
    pub fn worded(self, value: f64) -> String {
        format!("{} {}", figure(value), lookup(self.unit()))
    }
}

impl fmt::Display for Parameter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Parameter::Option(option) => option.fmt(f),
            Parameter::Local(option) => option.fmt(f),
            Parameter::Nodes => f.write_str("nodes"),
            Parameter::Leader => f.write_str("leader"),
            Parameter::Down => f.write_str("down"),
            Parameter::Seed => f.write_str("seed"),
        }
    }
}

/// A number and its unit: none, `%`, `/s`, or `ms` for any duration.
fn quantity(text: &str) -> Option<(f64, &'static str)> {
    let number = text.trim_end_matches(|it: char| !it.is_ascii_digit());
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let millionths: u64 = format!("{whole}{part:0<6}")
        .parse()
        .ok()
        .filter(|_| part.len() <= 6 && !whole.is_empty())?;
    let (per_unit, unit) = match &text[number.len()..] {
        "" => (1e6, ""),
        "%" => (1e6, "%"),
        "/s" => (1e6, "/s"),
        "us" => (1e9, "ms"),
        "ms" => (1e6, "ms"),
        "s" => (1e3, "ms"),
        _ => return None,
    };
    Some((millionths as f64 / per_unit, unit))
}

/// A duration in milliseconds.
fn millis(length: Micros) -> f64 {
    length.0 as f64 / 1e3
}

/// Formats a number for display, such as 0.5, 22.6 or 85,333.
pub fn figure(number: f64) -> String {
    match number {
        100.0.. => grouped(number.round() as u64),
        10.0.. => ((number * 10.0).round() / 10.0).to_string(),
        _ => rounded(number).to_string(),
    }
}

/// Rounds to three decimal places, which for milliseconds is the resolution of the clock.
fn rounded(number: f64) -> f64 {
    (number * 1e3).round() / 1e3
}
