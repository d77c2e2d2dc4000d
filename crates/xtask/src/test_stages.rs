//! The stages of `cargo xtask test` and `cargo xtask check`: their commands, their order, and the final table of timings.

mod browser;
mod inventory;
mod listing;
mod native;
mod sweep;

use std::time::{Duration, Instant, UNIX_EPOCH};

use anyhow::{Result, bail};

use self::sweep::{Batch, Work};
use crate::cli::{SweepOptions, TestOptions};
use crate::compile::WEB_APP;
use crate::install::{self, Tool};
use crate::project::{Project, run};
use crate::{lint, python, test_build, types};

/// A stage's name and its work.
type Stage = (&'static str, fn(&mut Run) -> Result<()>);

/// How much a run checks.
#[derive(Clone, Copy, PartialEq)]
enum Level {
    /// What CI runs.
    Default,
    /// The same, with all browser tests, a larger sweep and the API documentation.
    Full,
    /// The checks of the toolchain and of other browsers.
    Release,
}

/// What a stage works with.
struct Run<'a> {
    project: &'a Project,
    stage: &'static str,
    level: Level,
    /// The seed of the random cases and of the samples.
    seed: u32,
    /// Notes that the final table prints below the stage.
    remarks: Vec<String>,
}

/// The budget of the sweep under `--full`, and the default of `cargo xtask sweep`.
pub const FULL_BUDGET: u32 = 5;

const INSTALL: Stage = ("install", install_everything);
const FORMAT: Stage = ("format", |run| lint::format(run.project));
const CLIPPY: Stage = ("clippy", |run| lint::clippy(run.project, run.level == Level::Release));
const TOOLS: Stage = ("tools", native::other_packages);

/// The cheapest and most informative stages come first, because CI stops at the first failure.
const STAGES: &[Stage] = &[
    INSTALL,
    FORMAT,
    ("css", |run| lint::css(run.project)),
    ("workflows", |run| lint::workflows(run.project)),
    ("python", |run| python::check(run.project)),
    ("native", native::default_members),
    CLIPPY,
    ("inventory", inventory::check),
    ("slow", native::slow),
    ("sweep", sweep_stage),
    ("real", native::real),
    TOOLS,
    ("wasm", browser::wasm),
    ("page", page),
    ("types", types),
    ("browser", browser::default),
];

/// The stage that `--full` adds. It would take the libraries through the compiler twice more in CI.
const DOCS: Stage = ("docs", |run| lint::docs(run.project, run.level == Level::Release));

/// The stages that `--release` runs after [`STRICTER_FOR_RELEASE`].
const RELEASE: &[Stage] = &[
    DOCS,
    ("find", |run| Batch::of(run.stage, Work::IN_CI).run(run.project)),
    ("tour", browser::tour),
    ("serve", |run| browser::ignored(run, None)),
    ("trunk", browser::trunk),
    ("sites", |run| browser::ignored(run, None)),
];

/// The default stages that `--release` runs too, because they then check more or the others need them.
const STRICTER_FOR_RELEASE: [&str; 4] = ["install", "clippy", "page", "types"];

/// Stages that run only when they are named, mostly because they are slow or need downloads.
const ON_DEMAND: &[Stage] = &[
    ("course", |run| browser::ignored(run, None)),
    ("readme", |run| browser::ignored(run, None)),
    ("firefox", browser::firefox),
    ("webkit", browser::webkit),
    ("compile-page", compile_page),
];

/// The stages of `cargo xtask check`.
const CHECK: &[Stage] = &[FORMAT, CLIPPY, ("unit", native::unit), TOOLS];

/// Runs the named stages in order, or by default all stages of the chosen level.
pub fn test(project: &Project, options: &TestOptions) -> Result<()> {
    let (level, seed) = match options {
        TestOptions { full: true, .. } => (Level::Full, options.seed.map_or_else(new_seed, Ok)?),
        TestOptions { release: true, .. } => (Level::Release, options.seed.unwrap_or(1)),
        _ => (Level::Default, options.seed.unwrap_or(1)),
    };
    let only = options.stages();
    let stages = chosen(level, &only, &options.skip)?;

    // The release build fills the time in which the earlier stages leave a core idle.
    let mut _release_build = None;
    if stages.iter().any(|(name, _)| *name == "page") {
        install::wasm_target()?;
        _release_build = Some(WEB_APP.compile_in_background(project)?);
    }
    run_stages(project, level, seed, &stages)
}

/// Runs the quick checks.
pub fn check(project: &Project) -> Result<()> {
    run_stages(project, Level::Default, 1, CHECK)
}

/// Runs `cargo xtask sweep`.
pub fn sweep(project: &Project, options: &SweepOptions) -> Result<()> {
    let work = Work { seed: options.seed.map_or_else(new_seed, Ok)?, budget: options.budget };
    Batch { stage: "sweep", filters: &options.names, work, is_verbose: options.verbose }
        .run(project)
}

/// A seed from the clock. Cases take consecutive seeds, so two runs must get seeds that are far apart.
fn new_seed() -> Result<u32> {
    Ok(2 + UNIX_EPOCH.elapsed()?.subsec_nanos())
}

fn chosen(level: Level, only: &[String], skip: &[String]) -> Result<Vec<Stage>> {
    let mut stages = [STAGES, RELEASE, ON_DEMAND].concat();
    let names: Vec<&str> = stages.iter().map(|(name, _)| *name).collect();
    if let Some(name) = only.iter().chain(skip).find(|name| !names.contains(&name.as_str())) {
        bail!("`{name}` is not a stage. The stages are {}", names.join(", "));
    }

    if !only.is_empty() {
        stages.retain(|(name, _)| only.iter().any(|it| it == name));
    } else if level == Level::Release {
        stages = STAGES.to_vec();
        stages.retain(|(name, _)| STRICTER_FOR_RELEASE.contains(name));
        stages.extend(RELEASE);
    } else {
        stages = STAGES.to_vec();
        stages.extend((level == Level::Full).then_some(DOCS));
    }
    stages.retain(|(name, _)| skip.iter().all(|it| it != name));
    Ok(stages)
}

/// A default run stops at the first failure. The longer runs go on, so that one of them finds all failures.
fn run_stages(project: &Project, level: Level, seed: u32, stages: &[Stage]) -> Result<()> {
    let mut rows = Vec::new();
    let mut errors = Vec::new();
    if seed != 1 {
        println!("This run has seed {seed}.");
    }

    for (name, work) in stages {
        println!("\n==== {name} ====");
        let start = Instant::now();
        let mut run = Run { project, stage: name, level, seed, remarks: Vec::new() };
        let result = work(&mut run);
        let (time, remarks) = (start.elapsed(), run.remarks);
        rows.push(Row { name, time, passed: result.is_ok(), remarks });

        let Err(error) = result else { continue };
        errors.push(format!("stage {name}: {error:#}"));
        if level == Level::Default {
            break;
        }
    }

    print!("\n{}", table(&rows));
    if errors.is_empty() {
        return Ok(());
    }
    if level == Level::Full {
        errors.push(format!(
            "to repeat a stage, run `cargo xtask test --full --seed {seed} --only STAGE`"
        ));
    }
    bail!(errors.join("\n"))
}

/// The result of a stage.
struct Row {
    name: &'static str,
    time: Duration,
    passed: bool,
    remarks: Vec<String>,
}

fn table(rows: &[Row]) -> String {
    let minutes = |time: Duration| time.as_secs_f64() / 60.0;
    let mut text = format!("{:<10} {:>8}\n", "stage", "minutes");
    for Row { name, time, passed, remarks } in rows {
        let mark = if *passed { "" } else { "  failed" };
        text += &format!("{name:<10} {:>8.1}{mark}\n", minutes(*time));
        text.extend(remarks.iter().map(|remark| format!("  {remark}\n")));
    }
    text + &format!("{:<10} {:>8.1}\n", "all", minutes(rows.iter().map(|row| row.time).sum()))
}

/// Installs the tools first, so that every question comes before the builds.
fn install_everything(Run { project, .. }: &mut Run) -> Result<()> {
    install::tools(&[Tool::Node, Tool::Npm, Tool::Python, Tool::PythonVenv, Tool::Go])?;
    install::local::chromedriver(project)?;

    // The stage `real` decides whether a failure matters.
    let _ = native::install_servers(project);
    Ok(())
}

/// Sweeps with CI's seed, and under `--full` once more with the run's seed and a larger budget.
fn sweep_stage(run: &mut Run) -> Result<()> {
    let sweep = |work| Batch::of(run.stage, work).run(run.project);
    if run.level != Level::Full {
        return sweep(Work { seed: run.seed, ..Work::IN_CI });
    }

    let results = [Work::IN_CI, Work { seed: run.seed, budget: FULL_BUDGET }].map(sweep);
    let errors =
        Vec::from_iter(results.into_iter().filter_map(|it| Some(format!("{:#}", it.err()?))));
    if errors.is_empty() { Ok(()) } else { bail!(errors.join("\n")) }
}

/// Only the check before a release optimizes the npm package, which takes minutes.
fn types(Run { project, level, .. }: &mut Run) -> Result<()> {
    let program = match level {
        Level::Release => None,
        _ => Some(test_build::npm_program(project)?),
    };
    types::check(project, program.as_deref())
}

fn page(Run { project, .. }: &mut Run) -> Result<()> {
    install::tools(&[Tool::Node, Tool::Npm])?;
    run(test_build::dist(project)?.arg("build").envs(test_build::lent_programs(project)?))?;
    run(test_build::dist(project)?.arg("check-crate"))
}

/// The first step of the stage `page`. `.ci/run` starts it beside `cargo test`.
fn compile_page(Run { project, .. }: &mut Run) -> Result<()> {
    install::wasm_target()?;
    WEB_APP.compile(project).map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_has_each_stage_with_its_remarks_and_the_total() {
        let remarks = vec!["skipped the comparison".to_string()];
        let row = Row { name: "real", time: Duration::from_secs(90), passed: true, remarks };
        let table = table(&[row]);
        let lines: Vec<&str> = table.lines().skip(1).collect();
        assert_eq!(
            lines,
            ["real            1.5", "  skipped the comparison", "all             1.5"]
        );
    }

    #[test]
    fn a_release_has_its_own_stages_and_named_stages_keep_their_order() {
        let names = |level, only: &[&str]| -> Result<Vec<&str>> {
            let only: Vec<String> = only.iter().map(|it| it.to_string()).collect();
            Ok(chosen(level, &only, &[])?.into_iter().map(|(name, _)| name).collect())
        };
        assert_eq!(
            names(Level::Full, &[]).unwrap(),
            [names(Level::Default, &[]).unwrap(), vec!["docs"]].concat()
        );
        assert_eq!(
            names(Level::Release, &[]).unwrap(),
            [&STRICTER_FOR_RELEASE[..], &["docs", "find", "tour", "serve", "trunk", "sites"]]
                .concat()
        );
        assert_eq!(names(Level::Default, &["firefox", "page"]).unwrap(), ["page", "firefox"]);
        let unknown = names(Level::Default, &["pages"]).unwrap_err();
        assert!(unknown.to_string().contains("`pages` is not a stage"));
    }

    #[test]
    fn only_a_default_run_stops_at_its_first_failure() {
        let stages: [Stage; 2] = [("one", |_| bail!("first")), ("two", |_| bail!("second"))];
        let project = Project::find().unwrap();
        let error = |level| run_stages(&project, level, 7, &stages).unwrap_err().to_string();

        assert_eq!(error(Level::Default), "stage one: first");
        let full = error(Level::Full);
        assert!(full.contains("stage two: second") && full.contains("--full --seed 7"), "{full}");
    }

    #[test]
    fn only_a_skipped_stage_is_left_out() {
        let stages = chosen(Level::Default, &[], &["native".to_string()]).unwrap();
        assert_eq!(stages.len(), STAGES.len() - 1);
        assert!(stages.iter().all(|(name, _)| *name != "native"));
        assert!(chosen(Level::Default, &[], &["natives".to_string()]).is_err());
    }
}
