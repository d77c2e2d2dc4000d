//! Formulas: arithmetic on the settings of a world, with units.

use super::{Measure, millis, quantity, rounded};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::word::{Word, unknown};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::options::OptionValue;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::network::Endpoint;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::msg;
use std::ops::RangeInclusive;

/// The conventional symbols, each with the name that it abbreviates and its meaning.
pub const LETTERS: [(&str, &str, &str); 9] = [
    ("d", "disk", msg!("fsync time")),
    ("d0", "leader-disk", msg!("leader's fsync time")),
    ("r", "rtt", msg!("round-trip time to the fastest majority")),
    ("T", "write", msg!("latency of a single write")),
    ("N", "clients", msg!("clients")),
    ("B", "batch", msg!("writes per message")),
    ("W", "window", msg!("messages in flight")),
    ("e", "entry-cost", msg!("processing time per write")),
    ("n", "nodes", msg!("nodes")),
];

/// The maximum length of a formula, which also limits its nesting depth.
const LENGTH_MAX: usize = 200;

/// A value and the exponent of its unit, milliseconds: 1 for a time, 0 for a plain number, and -1 for a rate.
type Quantity = (f64, i32);

/// Evaluates a formula in the unit of the measure. Returns `None` on division by zero.
pub fn value(formula: &Word, world: &World, measure: Measure) -> Result<Option<f64>, Diagnostic> {
    if formula.text.len() > LENGTH_MAX {
        return Err(formula.error(format!("a formula can have at most {LENGTH_MAX} characters")));
    }
    let mut reader =
        FormulaParser { rest: &formula.text, end: formula.end(), variables: variables(world) };
    let (number, power) = reader.sum()?;
    if !reader.rest.is_empty() {
        return Err(reader.wanted("+, -, * or /"));
    }
    let (scale, wanted) = if measure == Measure::Throughput { (1e3, -1) } else { (1.0, 1) };
    if power != wanted {
        return Err(formula.error(format!(
            "this formula gives {}, but {measure} is {}",
            kind(power),
            kind(wanted)
        )));
    }
    Ok(Some(rounded(number * scale)).filter(|it| it.is_finite()))
}

fn kind(power: i32) -> &'static str {
    match power {
        0 => "a plain number",
        1 => "a duration",
        -1 => "a rate",
        _ => "a duration raised to a power",
    }
}

fn mean(range: &RangeInclusive<Micros>) -> f64 {
    millis(*range.start() + *range.end()) / 2.0
}

/// The running voters other than the leader, each with its mean round-trip time, nearest first.
pub fn followers(world: &World, leader: NodeId) -> Vec<(NodeId, f64)> {
    let way = |from, to| mean(&world.latency(Endpoint::Node(from), Endpoint::Node(to)));
    let running = world
        .voters()
        .iter()
        .filter(|it| *it != leader && world.status(*it).is_some() && !world.host(*it).paused);
    let mut all: Vec<_> = running.map(|it| (it, way(leader, it) + way(it, leader))).collect();
    all.sort_by(|a, b| a.1.total_cmp(&b.1));
    all
}

/// Every numeric option, and the values derived from those options for the current leader.
fn variables(world: &World) -> Vec<(&'static str, Quantity)> {
    let (leader, nodes) = (world.leader().unwrap_or_default(), world.voters().len());
    let (followers, disk) = (followers(world, leader), |node| millis(world.sync_time(node)));
    // The time of the slowest node in the fastest commit quorum, which is usually a majority.
    let majority = |own: f64, time: &dyn Fn(&(NodeId, f64)) -> f64| {
        let mut times: Vec<f64> = followers.iter().map(time).chain([own]).collect();
        times.sort_by(f64::total_cmp);
        times.get(world.cluster().quorums().commit(nodes) - 1).copied().unwrap_or(f64::INFINITY)
    };
    let is_parallel = world
        .settings()
        .iter()
        .any(|(it, value)| it.name == "parallel-disk" && *value == OptionValue::Switch(true));
    let leaves = if is_parallel { 0.0 } else { disk(leader) };
    let commit = majority(disk(leader), &|(node, round_trip)| leaves + round_trip + disk(*node));
    let mut all = vec![
        ("rtt", (majority(0.0, &|(_, round_trip)| *round_trip), 1)),
        ("leader-disk", (disk(leader), 1)),
        ("write", (world.load().entry_cost as f64 / 1e6 + commit, 1)),
        ("nodes", (nodes as f64, 0)),
    ];
    for (option, value) in world.settings().iter() {
        let quantity = match value {
            OptionValue::Range(range) => Some((mean(range), 1)),
            other => literal(&other.to_string()),
        };
        all.extend(quantity.map(|it| (option.name, it)));
    }
    for (letter, name, _) in LETTERS {
        let known = all.iter().find(|it| it.0 == name).map(|it| (letter, it.1));
        all.extend(known);
    }
    all
}

fn literal(text: &str) -> Option<Quantity> {
    Some(match quantity(text)? {
        (number, "ms") => (number, 1),
        (number, "/s") => (number / 1e3, -1),
        (number, "%") => (number / 100.0, 0),
        (number, _) => (number, 0),
    })
}

/// Evaluates a formula while parsing it.
struct FormulaParser<'a> {
    rest: &'a str,
    /// The column just after the formula.
    end: u32,
    variables: Vec<(&'static str, Quantity)>,
}

impl FormulaParser<'_> {
    fn sum(&mut self) -> Result<Quantity, Diagnostic> {
        let (mut sum, power) = self.product()?;
        loop {
            if self.take("+") {
                sum += self.alike(power, Self::product)?;
            } else if self.take("-") {
                sum -= self.alike(power, Self::product)?;
            } else {
                return Ok((sum, power));
            }
        }
    }

    /// Parses a product. Adjacent factors are multiplied, as in `2d` or `1.5 (r + d)`.
    fn product(&mut self) -> Result<Quantity, Diagnostic> {
        let (mut product, mut power) = self.factor()?;
        loop {
            if self.take("/") {
                let by = self.factor()?;
                (product, power) = (product / by.0, power - by.1);
            } else if self.take("*")
                || self.rest.starts_with(|it: char| it.is_alphabetic() || it == '(')
            {
                let by = self.factor()?;
                (product, power) = (product * by.0, power + by.1);
            } else {
                return Ok((product, power));
            }
        }
    }

    fn factor(&mut self) -> Result<Quantity, Diagnostic> {
        if self.take("(") {
            let inner = self.sum()?;
            return self.close(inner);
        }
        for (name, pick) in [("min", f64::min as fn(f64, f64) -> f64), ("max", f64::max)] {
            if self.take(name) {
                if !self.take("(") {
                    return Err(self.wanted("\"(\""));
                }
                let (mut best, power) = self.sum()?;
                while self.take(",") {
                    best = pick(best, self.alike(power, Self::sum)?);
                }
                return self.close((best, power));
            }
        }
        // Take the longest valid prefix, because names can contain hyphens and numbers can have units.
        let rest = self.rest;
        for length in (1..=rest.len()).rev() {
            let Some((word, after)) = rest.split_at_checked(length) else { continue };
            let is_whole = !after.starts_with(char::is_alphanumeric);
            let is_factor = word.ends_with(|it: char| it.is_ascii_digit())
                && after.starts_with(char::is_alphabetic);
            let variable = self.variables.iter().find(|it| it.0 == word).map(|it| it.1);
            if let Some(quantity) =
                variable.or_else(|| literal(word)).filter(|_| is_whole || is_factor)
            {
                self.take(word);
                return Ok(quantity);
            }
        }
        let names: Vec<&str> = self.variables.iter().map(|it| it.0).collect();
        Err(match rest.split(|it: char| !it.is_alphanumeric() && it != '-').next() {
            Some(name) if name.starts_with(char::is_alphabetic) => {
                Diagnostic::at(self.column(), unknown("name", name, &names))
            }
            _ => self.wanted("a number or a name"),
        })
    }

    /// Parses another term, which must have the same unit as the first.
    fn alike(
        &mut self,
        power: i32,
        read: fn(&mut Self) -> Result<Quantity, Diagnostic>,
    ) -> Result<f64, Diagnostic> {
        let column = self.column();
        let (number, own) = read(self)?;
        let (is, other) = (kind(own), kind(power));
        if own != power {
            return Err(Diagnostic::at(
                column,
                format!("cannot combine {is} with {other}: a duration needs a unit, as in 1ms"),
            ));
        }
        Ok(number)
    }

    fn close(&mut self, inner: Quantity) -> Result<Quantity, Diagnostic> {
        if self.take(")") { Ok(inner) } else { Err(self.wanted("\")\"")) }
    }

    fn take(&mut self, word: &str) -> bool {
        self.rest.strip_prefix(word).map(|rest| self.rest = rest.trim_start()).is_some()
    }

    fn column(&self) -> u32 {
        self.end - self.rest.chars().count() as u32
    }

    fn wanted(&self, what: &str) -> Diagnostic {
        Diagnostic::at(self.column(), format!("expected {what} here, as in `curve 2*disk + rtt`"))
    }
}
