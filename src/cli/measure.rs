//! `quorarium measure`: an experiment as CSV or JSON.

use super::input::{Input, Limits};
use super::output::{progress, save, warn, write};
use super::strict::Strict;
use super::{Failure, folder};
use quorarium_core::tools::experiment::measurement::Measurement;
use quorarium_core::tools::experiment::{Experiment, Listed};
use quorarium_engine::wording::plural;
use serde_json::json;
use std::path::{Path, PathBuf};

/// The arguments of `measure`.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file with `vary` and `measure` lines, or a built-in experiment such as speed/disk. `-` reads standard input.
    file: PathBuf,
    /// Print CSV (the default).
    #[arg(long, group = "output")]
    csv: bool,
    /// Print one JSON object that contains all runs.
    #[arg(long, group = "output")]
    json: bool,
    /// Print a single run as a scenario. Runs are numbered from 1.
    #[arg(long, group = "output", value_name = "NUMBER")]
    run: Option<usize>,
    #[command(flatten)]
    strict: Strict,
}

fn open(file: &Path, limits: Limits) -> Result<(Experiment, Input), Failure> {
    let input = Input::scenario(file, limits)?;
    Ok((Experiment::open(&input.text).map_err(|error| input.failure(2, &[error]))?, input))
}

/// Runs the experiment, prints the results, and returns the exit code.
pub fn run(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let (experiment, input) = open(&arguments.file, limits)?;
    arguments.strict.report(&input, &experiment.warnings(&input.text))?;
    let (name, invalid) = (&input.name, |error| input.failure(2, &[error]));
    if let Some(number) = arguments.run {
        if !(1..=experiment.runs()).contains(&number) {
            return Err(Failure::invalid(format!(
                "{name}: there is no run {number}: the experiment has {}, numbered from 1",
                plural(experiment.runs(), "run")
            )));
        }
        write(experiment.run(number - 1).map_err(invalid)?.session.to_scenario());
        return Ok(0);
    }
    let measurement = all_runs(&experiment, &input)?;
    write(if arguments.json { json(&experiment, &measurement) } else { measurement.csv() });
    let mut code = 0;
    for (run, problem) in measurement.results().points.into_iter().filter_map(|it| it.problem) {
        warn(format!(
            "{name}: run {} ({}) produced no measurement: {problem}",
            run + 1,
            experiment.name_of(run)
        ));
        code = 1;
    }
    Ok(code)
}

/// Performs every run of an experiment, and shows the progress on standard error.
#[expect(clippy::disallowed_types, reason = "the wall clock tells only how long it will take")]
pub fn all_runs<'e>(experiment: &'e Experiment, input: &Input) -> Result<Measurement<'e>, Failure> {
    let (name, invalid) = (&input.name, |error| input.failure(2, &[error]));
    let mut measurement = Measurement::new(experiment);
    let bar = progress(Some(experiment.runs() as u64), "runs");
    // A terminal shows the remaining time in the bar. Elsewhere, a long experiment gets one warning.
    let (began, mut has_warned) = (std::time::Instant::now(), !bar.is_hidden());
    while !measurement.is_done() {
        measurement.step().map_err(invalid)?;
        bar.inc(1);
        if !has_warned
            && let Some(warning) = measurement.warning(began.elapsed().as_secs_f64() * 1e3)
        {
            warn(format!("{name}: {warning} Press Ctrl+C to stop."));
            has_warned = true;
        }
    }
    Ok(measurement)
}

fn json(experiment: &Experiment, measurement: &Measurement) -> String {
    let runs = measurement.rows().map(|(run, measured, curve)| {
        let (series, value) = experiment.point_of(run);
        json!({
            "series": experiment.series[series].name,
            "value": experiment.values[value].value.text,
            "seed": experiment.seed_of(run),
            "measured": measured,
            "curve": curve,
        })
    });
    let all = json!({
        "parameter": experiment.parameter().to_string(),
        "measure": experiment.measure.word(),
        "unit": experiment.measure.unit(),
        "runs": runs.collect::<Vec<_>>(),
    });
    format!("{all}\n")
}

/// Lists the files `<number>-<name>.scenario` of a folder, which the page plots, and those of `more/` in it.
pub fn list(folder: &Path, out: &Path, limits: Limits) -> Result<(), Failure> {
    let mut all = Vec::new();
    for (folder, is_in_front) in [(folder.to_path_buf(), true), (folder.join("more"), false)] {
        let mut files = folder::entries(&folder).unwrap_or_default();
        files.retain(|it| it.extension().is_some_and(|ending| ending == "scenario"));
        for file in files {
            let stem = file.file_stem().unwrap_or_default().to_string_lossy();
            let name =
                stem.trim_start_matches(|it: char| it.is_ascii_digit() || it == '-').to_string();
            all.push(Listed { name, text: open(&file, limits)?.1.text, is_in_front });
        }
    }
    let bytes = postcard::to_vec(&all).map_err(|error| Failure::of_path(out, error))?;
    save(out, bytes)
}
