//! Performs the runs of an experiment one by one, and collects their results for a plot or as CSV.

use super::{Experiment, Parameter, rounded, strip};
use crate::scenario::diagnostic::Diagnostic;
use crate::text::{self, inert};
use quorarium_engine::translation::tr;
use serde::{Deserialize, Serialize};

/// The approximate maximum number of dots in a plot. If there are more runs, they are sampled evenly.
const DOTS_MAX: usize = 1_000;

/// The runs of one value in one series.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Point {
    /// The runs and their results, in ascending order. The minimum, the median and the maximum are always included.
    pub dots: Vec<(usize, f64)>,
    /// The mean of all runs that produced a result.
    pub mean: f64,
    /// The value that the formula predicts.
    pub formula: Option<f64>,
    /// The number of runs that produced no result.
    pub failed: usize,
    /// The first such run, and the reason.
    pub problem: Option<(usize, String)>,
    /// If leaders are compared, the times at which this leader learned that each disk has its write.
    pub answers: Vec<f64>,
}

impl Point {
    /// The median run.
    pub fn median(&self) -> Option<(usize, f64)> {
        self.dots.get(self.dots.len() / 2).copied()
    }
}

/// The results of the runs so far.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Results {
    /// The number of runs so far.
    pub done: usize,
    /// The results for each of the experiment's points, in the same order.
    pub points: Vec<Point>,
}

/// An experiment in progress.
pub struct Measurement<'a> {
    experiment: &'a Experiment,
    /// The results with all dots, unsorted.
    results: Results,
}

impl<'a> Measurement<'a> {
    /// Creates a measurement with no runs yet.
    pub fn new(experiment: &'a Experiment) -> Self {
        let points = vec![Point::default(); experiment.points.len()];
        Measurement { experiment, results: Results { done: 0, points } }
    }

    /// Performs all runs of an experiment.
    pub fn whole(experiment: &'a Experiment) -> Result<Self, Diagnostic> {
        let mut measurement = Measurement::new(experiment);
        while !measurement.is_done() {
            measurement.step()?;
        }
        Ok(measurement)
    }

    /// True if no run is left.
    pub fn is_done(&self) -> bool {
        self.results.done == self.experiment.runs()
    }

    /// Performs the next run. It cycles through the points from both ends, so that the first runs predict the total time.
    pub fn step(&mut self) -> Result<(), Diagnostic> {
        let Results { done, points } = &mut self.results;
        let (round, turn) = (*done / points.len(), *done % points.len());
        let place = if turn % 2 == 0 { turn / 2 } else { points.len() - 1 - turn / 2 };
        let number = place * self.experiment.repeats() + round;
        let (run, point) = (self.experiment.run(number)?, &mut points[place]);
        point.formula = run.formula;
        if *self.experiment.parameter() == Parameter::Leader {
            point.answers = strip::answers(&run);
        }
        match run.value {
            Ok(value) => point.dots.push((number, value)),
            Err(problem) => {
                point.failed += 1;
                point.problem.get_or_insert((number, problem));
            }
        }
        *done += 1;
        Ok(())
    }

    /// A warning if the experiment will take more than a minute, given that the runs so far took `elapsed` milliseconds.
    pub fn warning(&self, elapsed: f64) -> Option<String> {
        let runs = self.experiment.runs();
        let seconds = elapsed / 1e3 * runs as f64 / self.results.done as f64;
        let (count, unit) = match seconds {
            ..120.0 => ((seconds / 10.0).round() * 10.0, tr!("seconds")),
            ..7_200.0 => (seconds / 60.0, tr!("minutes")),
            _ => (seconds / 3_600.0, tr!("hours")),
        };
        // The very first runs are slower than the rest.
        (elapsed >= 500.0 && seconds > 60.0).then(|| {
            tr!(
                "These {runs} runs will take about {count} {unit} on this computer.",
                runs = super::figure(runs as f64),
                count = count.round(),
                unit
            )
        })
    }

    /// The results so far.
    pub fn results(&self) -> Results {
        let mut results = self.results.clone();
        // Fewer dots are kept while runs are in progress, because the plot is redrawn often.
        let most = if self.is_done() { DOTS_MAX } else { DOTS_MAX / 5 };
        let gaps = most.div_ceil(results.points.len()).next_multiple_of(2);
        for Point { dots, mean, .. } in &mut results.points {
            *mean = rounded(dots.iter().map(|it| it.1).sum::<f64>() / dots.len().max(1) as f64);
            dots.sort_by(|a, b| a.1.total_cmp(&b.1));
            if dots.len() > gaps + 1 {
                *dots = (0..=gaps)
                    .map(|it| dots[(it * dots.len() / gaps).min(dots.len() - 1)])
                    .collect();
            }
        }
        results
    }

    /// Every run in order, with its result and the formula's prediction.
    pub fn rows(&self) -> impl Iterator<Item = (usize, Option<f64>, Option<f64>)> {
        (0..self.experiment.runs()).map(|run| {
            let point = &self.results.points[run / self.experiment.repeats()];
            let found = point.dots.binary_search_by_key(&run, |it| it.0).ok();
            (run, found.map(|it| point.dots[it].1), point.formula)
        })
    }

    /// The rows as CSV, with the units in the header.
    pub fn csv(&self) -> String {
        let Experiment { measure, series, values, .. } = self.experiment;
        let cell = |number: Option<f64>| number.map(|it| it.to_string()).unwrap_or_default();
        let (parameter, unit) = (self.experiment.parameter(), measure.unit());
        let axis = self.experiment.axis_unit();
        let of_values =
            axis.filter(|it| !it.is_empty()).map(|it| format!(" ({it})")).unwrap_or_default();
        let of_values = if *parameter == Parameter::Seed { " range" } else { &of_values };
        let head = [
            "series".to_string(),
            format!("{parameter}{of_values}"),
            "seed".to_string(),
            format!("{measure} ({unit})"),
            format!("curve ({unit})"),
        ];

        let rows = self.rows().map(|(run, measured, formula)| {
            let (place, value) = self.experiment.point_of(run);
            let value = &values[value];
            let value =
                if axis.is_some() { cell(value.number()) } else { inert(&value.value.text) };
            let seed = cell(self.experiment.seed_of(run).map(f64::from));
            [inert(&series[place].name), value, seed, cell(measured), cell(formula)]
        });
        text::csv([head].into_iter().chain(rows), csv::QuoteStyle::Necessary)
    }
}
