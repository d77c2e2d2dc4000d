//! Parses and validates an experiment's `vary`, `measure`, `curve` and `series` lines.

use super::{Curve, Experiment, Measure, Parameter, Series, Setting, formula, quantity, rounded};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::grammar::local_option;
use crate::scenario::number::count;
use crate::scenario::parse::parse;
use crate::scenario::phrase::{ExperimentVerb, NODES_MAX};
use crate::scenario::statement::Statement;
use crate::scenario::token::{TokenReader, split_again};
use crate::scenario::word::{Word, unknown};
use crate::session::Session;
use quorarium_engine::protocol::options::OptionValue;
use std::ops::RangeInclusive;

/// The maximum number of statements, because each one is read once for every point.
const STATEMENTS_MAX: usize = 200;

/// The maximum number of points in a plot.
const POINTS_MAX: usize = 1_000;

/// The maximum number of runs in an experiment.
const RUNS_MAX: usize = 1_000_000;

/// The state of the parser after the lines so far.
#[derive(Default)]
struct ExperimentParser {
    /// The names of the cluster's options.
    options: Vec<&'static str>,
    line: u32,
    values: Vec<Setting>,
    seeds: Option<(RangeInclusive<u32>, Setting)>,
    measure: Option<(Measure, u32)>,
    /// The curves before the first series, which apply to every series.
    curves: Vec<Curve>,
    series: Vec<Series>,
}

impl Experiment {
    /// Parses an experiment, or returns the error of the first invalid line.
    pub fn open(text: &str) -> Result<Experiment, Diagnostic> {
        let whole = parse(text).map_err(|mut errors| errors.remove(0))?;
        crate::session::opening::code::reject(&whole, "an experiment")?;
        if let Some((line, _)) = whole.statements().nth(STATEMENTS_MAX) {
            return Err(Diagnostic::of_line(
                line,
                format!("an experiment can have at most {STATEMENTS_MAX} statements"),
            ));
        }
        let mut scenario = whole.clone();
        scenario
            .lines
            .retain(|line| !matches!(line.statement, None | Some(Statement::Experiment(..))));
        let options = Session::open(&scenario)?.options().iter().map(|(it, _)| it.name).collect();
        let mut reader = ExperimentParser { options, ..ExperimentParser::default() };
        for (line, statement) in whole.statements() {
            reader.line = line;
            if let Statement::Experiment(verb, rest) = statement {
                reader.read(*verb, rest).map_err(|error| error.on_line(line))?;
            }
        }
        let ExperimentParser { line, mut values, seeds, measure, curves, mut series, .. } = reader;
        let lacks = |what: &str| {
            Diagnostic::invalid(format!("an experiment needs a line such as `{what}`"))
                .on_line(line)
        };
        let (seeds, all_seeds) = seeds.unzip();
        if values.is_empty() {
            values.push(all_seeds.ok_or_else(|| lacks("vary disk 0ms..10ms by 1ms"))?);
        }
        if series.is_empty() {
            series.push(Series { curves, ..Series::default() });
        }
        let (measure, measure_line) = measure.ok_or_else(|| lacks("measure latency"))?;
        let mut experiment =
            Experiment { scenario, values, seeds, measure, series, points: Vec::new() };
        experiment.find_points(measure_line)?;
        Ok(experiment)
    }

    /// Lists the points and sets each one up, so that an invalid value is reported before anything runs.
    fn find_points(&mut self, measure_line: u32) -> Result<(), Diagnostic> {
        let (values, first) = (self.values.len(), self.values[0].clone());
        let wrong = |message: String| Err(first.value.error(message).on_line(first.line));
        if let Some(twice) = self
            .series
            .iter()
            .flat_map(|it| &it.settings)
            .find(|it| it.parameter == first.parameter)
        {
            return wrong(format!(
                "the series on line {} also sets {}: remove that setting from the series",
                twice.line, twice.parameter
            ));
        }
        let points = self.series.len() * values;
        if points > POINTS_MAX || points * self.repeats() > RUNS_MAX {
            return wrong(format!(
                "an experiment can have at most {POINTS_MAX} points and {RUNS_MAX} runs: use fewer values, series or seeds"
            ));
        }
        for point in (0..points).map(|it| (it / values, it % values)) {
            let Some(scenario) = self.scenario_at(point, None) else { continue };
            let session = Session::open_checked(&scenario)?;
            self.measure
                .check(&scenario, session.world())
                .map_err(|error| error.on_line(measure_line))?;
            for curve in &self.series[point.0].curves {
                formula::value(&curve.formula, session.world(), self.measure)
                    .map_err(|error| error.on_line(curve.line))?;
            }
            self.points.push(point);
        }
        if self.points.is_empty() {
            return wrong("the cluster is too small to include this leader".to_string());
        }
        Ok(())
    }
}

impl ExperimentParser {
    fn read(&mut self, verb: ExperimentVerb, rest: &Word) -> Result<(), Diagnostic> {
        let tokens = split_again(verb.word(), rest)?;
        let usage = match verb {
            ExperimentVerb::Vary => "vary disk 0ms..10ms by 1ms, or vary batch 1 8 64",
            ExperimentVerb::Measure => "measure latency",
            ExperimentVerb::Curve => return self.curve(rest),
            ExperimentVerb::Series => "series \"NAME\" PARAMETER=VALUE",
        };
        let mut words = TokenReader::new(&tokens, usage);
        words.next();
        match verb {
            ExperimentVerb::Vary => self.vary(&mut words)?,
            ExperimentVerb::Series => self.series(&mut words)?,
            _ => self.measure(&words.word("a quantity to measure")?)?,
        }
        words.finish()
    }

    fn parameter(&self, name: &Word) -> Result<Parameter, Diagnostic> {
        let mut all = Parameter::OWN.to_vec();
        all.extend(self.options.iter().map(|it| Parameter::Option(Word::new(*it))));
        let names: Vec<String> = all.iter().map(Parameter::to_string).collect();
        let index = names.iter().position(|it| *it == name.text);
        index
            .map(|it| all.remove(it))
            .ok_or_else(|| name.error(unknown("parameter", &name.text, &names)))
    }

    fn setting(&self, parameter: Parameter, value: Word) -> Result<Setting, Diagnostic> {
        match parameter {
            Parameter::Nodes => count(&value, 1..=NODES_MAX.into())?,
            Parameter::Down => count(&value, 0..=NODES_MAX.into())?,
            Parameter::Seed => {
                return Err(value
                    .error("seeds must be varied on a separate line, such as `vary seed 1..100`"));
            }
            _ => 0,
        };
        Ok(Setting { parameter, value, line: self.line })
    }

    fn vary(&mut self, words: &mut TokenReader) -> Result<(), Diagnostic> {
        let name = words.word("a parameter")?;
        let parameter = match local_option(&name, words)? {
            Some(local) => Parameter::Local(local),
            None => self.parameter(&name)?,
        };
        let mut values = vec![words.word("a range or a list of values")?];
        if parameter == Parameter::Seed {
            if let Some((_, Setting { line, .. })) = self.seeds {
                return Err(name.error(format!("line {line} already varies the seed")));
            }
            let value = values.remove(0);
            range(&value)?;
            let (first, last) = ends(&value)?;
            let first = count(&first, 0..=u32::MAX.into())?;
            let last = count(&last, first..=(first + RUNS_MAX as u64 - 1).min(u32::MAX.into()))?;
            self.seeds =
                Some((first as u32..=last as u32, Setting { parameter, value, line: self.line }));
            return Ok(());
        }
        if let Some(Setting { parameter, line, .. }) = self.values.first() {
            return Err(name.error(format!("line {line} already varies {parameter}: to add a second parameter, write `series \"NAME\" {name}=VALUE`")));
        }
        if words.take("by") {
            values = steps(&values[0], Some(words.word("a step size")?))?;
        } else if words.is_empty() && values[0].text.contains("..") {
            values = steps(&values[0], None)?;
        }
        while !words.is_empty() {
            values.push(words.word("a value")?);
        }
        let settings = values.into_iter().map(|value| self.setting(parameter.clone(), value));
        self.values = settings.collect::<Result<_, _>>()?;
        Ok(())
    }

    fn measure(&mut self, name: &Word) -> Result<(), Diagnostic> {
        let names: Vec<&str> = Measure::ALL.iter().map(|it| it.word()).collect();
        let measure = Measure::of(&name.text)
            .ok_or_else(|| name.error(unknown("measure", &name.text, &names)))?;
        match self.measure.replace((measure, self.line)) {
            Some((_, line)) => Err(name.error(format!(
                "an experiment can have only one `measure` line, and line {line} already has one"
            ))),
            None => Ok(()),
        }
    }

    fn series(&mut self, words: &mut TokenReader) -> Result<(), Diagnostic> {
        let is_bare = words.peek().is_some_and(|it| it.is(&it.word.text));
        let name = words.value("a name")?;
        if is_bare && name.text.contains('=') {
            return Err(name.error(format!("a series needs a name first: series \"NAME\" {name}")));
        }
        let mut settings = Vec::new();
        while !words.is_empty() {
            let pair = words.word("PARAMETER=VALUE")?;
            let (name, value) = pair.halves().ok_or_else(|| {
                pair.error(format!("\"{pair}\" must have the form PARAMETER=VALUE"))
            })?;
            settings.push(self.setting(self.parameter(&name)?, value)?);
        }
        self.series.push(Series { name: name.text, settings, curves: self.curves.clone() });
        Ok(())
    }

    fn curve(&mut self, rest: &Word) -> Result<(), Diagnostic> {
        let (formula, holds_for) = match rest.split_once(" for ") {
            Some((formula, values)) => (formula, Some(range(&values)?.0)),
            None => (rest.clone(), None),
        };
        let curves = self.series.last_mut().map_or(&mut self.curves, |it| &mut it.curves);
        if let Some(Curve { line, .. }) = curves.iter().find(|it| it.holds_for.is_none()) {
            return Err(rest.error(format!("the curve on line {line} already covers all values: give it a range, such as `for 1..64`, or put it in its own series")));
        }
        curves.push(Curve { formula, holds_for, line: self.line });
        Ok(())
    }
}

/// The two ends of a range. A single value serves as both ends.
fn ends(word: &Word) -> Result<(Word, Word), Diagnostic> {
    let (first, last) = word.split_once("..").unwrap_or((word.clone(), word.clone()));
    if first.text.is_empty() {
        return Err(first.error(format!("the range \"{word}\" has no start: write FIRST..LAST")));
    }
    if last.text.is_empty() {
        let (number, unit) = number(&first)?;
        return Err(last.error(format!(
            "the range \"{word}\" has no end: add one, as in {word}{}{unit}",
            number + 10.0
        )));
    }
    Ok((first, last))
}

fn number(word: &Word) -> Result<(f64, &'static str), Diagnostic> {
    quantity(&word.text).ok_or_else(|| {
        word.error(format!(
            "\"{word}\" is not a number: write a value such as 64, 1.5ms, 5% or 4000/s"
        ))
    })
}

/// Parses a number that must have this unit.
fn number_in(unit: &str, word: &Word) -> Result<f64, Diagnostic> {
    match number(word)? {
        (number, own) if own == unit => Ok(number),
        (number, _) => Err(word.error(format!(
            "\"{word}\" does not have the same unit as the other values, did you mean \"{number}{unit}\"?"
        ))),
    }
}

/// The numbers of a range, and their unit.
fn range(word: &Word) -> Result<(RangeInclusive<f64>, &'static str), Diagnostic> {
    let (first, last) = ends(word)?;
    // If only one end has a unit, the other end is checked against that unit.
    let unit = number(&first)?.1.max(number(&last)?.1);
    let (low, high) = (number_in(unit, &first)?, number_in(unit, &last)?);
    if high < low {
        return Err(
            word.error(format!("the range \"{word}\" is empty, did you mean \"{last}..{first}\"?"))
        );
    }
    Ok((low..=high, unit))
}

/// The values of a range at intervals of `by`, which is optional for plain numbers.
fn steps(word: &Word, by: Option<Word>) -> Result<Vec<Word>, Diagnostic> {
    let (range, unit) = range(word)?;
    let (first, span) = (*range.start(), range.end() - range.start());
    let tenth = format!("`by {}{unit}`", rounded(span / 10.0).max(0.001));
    let step = match &by {
        Some(by) => number_in(unit, by)?,
        None if unit.is_empty() => 1.0,
        None => {
            return Err(Diagnostic::at(
                word.end(),
                format!("this range needs a step size, such as {tenth}"),
            ));
        }
    };
    if span >= step * POINTS_MAX as f64 {
        return Err(by.as_ref().unwrap_or(word).error(format!(
            "this range has more than {POINTS_MAX} values: use a larger step, such as {tenth}"
        )));
    }
    let value = |index: usize| {
        let number = first + step * index as f64;
        let text = match unit {
            "ms" => OptionValue::Nanos((number * 1e6).round() as u64).to_string(),
            _ => format!("{}{unit}", rounded(number)),
        };
        Word { text, column: word.column }
    };
    Ok((0..=rounded(span / step) as usize).map(value).collect())
}
