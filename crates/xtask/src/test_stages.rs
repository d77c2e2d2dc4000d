//! The stages of `cargo xtask test` and `cargo xtask check`: their commands, their order, and the final table of timings.

mod browser;
mod ignored;
mod native;

use std::time::{Duration, Instant};

use anyhow::{Result, anyhow, bail};

use crate::cli::TestOptions;
use crate::compile::WEB_APP;
use crate::install::{self, Tool};
use crate::project::{Project, run};
use crate::{lint, python, test_build, types};

/// A stage's name and its work.
type Stage = (&'static str, fn(&mut Run) -> Result<()>);

/// What a stage works with.
struct Run<'a> {
    project: &'a Project,
    stage: &'static str,
    /// True under `--full`.
    is_full: bool,
    /// Notes that the final table prints below the stage.
    remarks: Vec<String>,
}

const FORMAT: Stage = ("format", |run| lint::format(run.project));
const TOOLS: Stage = ("tools", native::other_packages);

/// The cheapest and most informative stages come first, because a run stops at the first failure.
const STAGES: &[Stage] = &[
    ("install", install_everything),
    FORMAT,
    ("css", |run| lint::css(run.project)),
    ("workflows", |run| lint::workflows(run.project)),
    ("python", |run| python::check(run.project)),
    ("clippy", |run| lint::clippy(run.project, run.is_full)),
    ("api", |run| lint::public_api(run.project)),
    ("docs", |run| lint::docs(run.project, run.is_full)),
    ("native", native::default_members),
    ("slow", native::slow),
    ("real", native::real),
    TOOLS,
    ("wasm", browser::wasm),
    ("page", page),
    ("types", types),
    ("browser", |run| browser::chromium(run, &[], None)),
];

/// The stages that `--full` adds.
const FULL: &[Stage] = &[
    ("tour", browser::tour),
    ("serve", |run| browser::ignored(run, None)),
    ("trunk", browser::trunk),
];

/// Stages that run only when they are named, mostly because they are slow or need downloads.
const ON_DEMAND: &[Stage] = &[
    ("find", native::find),
    ("course", |run| browser::ignored(run, None)),
    ("firefox", browser::firefox),
    ("webkit", browser::webkit),
    ("sites", |run| browser::ignored(run, None)),
    ("compile-page", compile_page),
];

/// The stages of `cargo xtask check`.
const CHECK: &[Stage] =
    &[FORMAT, ("clippy", |run| lint::clippy(run.project, false)), ("unit", native::unit), TOOLS];

/// The variable that makes the tests repeat themselves in full. See `tests/support/full_run.rs`.
const FULL_RUN: (&str, &str) = ("TEST_FULL", "1");

/// Runs the named stages in order, or by default all stages that are not on demand.
pub fn test(project: &Project, options: &TestOptions) -> Result<()> {
    let only = options.stages();
    let stages = chosen(options.full, &only, &options.skip)?;

    // The release build fills the time in which the earlier stages leave a core idle.
    let _release_build = match only.as_slice() {
        [] => Some(install::wasm_target().and_then(|()| WEB_APP.compile_in_background(project))?),
        _ => None,
    };
    run_stages(project, options.full, &stages)
}

/// Runs the quick checks.
pub fn check(project: &Project) -> Result<()> {
    run_stages(project, false, CHECK)
}

fn chosen(is_full: bool, only: &[String], skip: &[String]) -> Result<Vec<Stage>> {
    let mut stages = [STAGES, FULL, ON_DEMAND].concat();
    let names: Vec<&str> = stages.iter().map(|(name, _)| *name).collect();
    if let Some(name) = only.iter().chain(skip).find(|name| !names.contains(&name.as_str())) {
        bail!("`{name}` is not a stage. The stages are {}", names.join(", "));
    }

    if only.is_empty() {
        stages = [STAGES, if is_full { FULL } else { &[] }].concat();
    } else {
        stages.retain(|(name, _)| only.iter().any(|it| it == name));
    }
    stages.retain(|(name, _)| skip.iter().all(|it| it != name));
    Ok(stages)
}

fn run_stages(project: &Project, is_full: bool, stages: &[Stage]) -> Result<()> {
    let mut rows = Vec::new();
    let outcome = stages.iter().try_for_each(|(name, work)| {
        println!("\n==== {name} ====");
        let start = Instant::now();
        let mut run = Run { project, stage: name, is_full, remarks: Vec::new() };
        let result = work(&mut run);
        rows.push(Row {
            name,
            time: start.elapsed(),
            passed: result.is_ok(),
            remarks: run.remarks,
        });
        result.map_err(|error| anyhow!("stage {name}: {error:#}"))
    });
    print!("\n{}", table(&rows));
    outcome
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
    install::tools(&[Tool::Node, Tool::Npm, Tool::Python, Tool::PythonVenv])?;
    install::local::chromedriver(project)?;

    // The stage `real` decides whether a failure matters.
    let _ = native::install_servers(project);
    Ok(())
}

/// Only a full run optimizes the npm package, which takes minutes.
fn types(Run { project, is_full, .. }: &mut Run) -> Result<()> {
    let program = (!*is_full).then(|| test_build::npm_program(project)).transpose()?;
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
    fn a_full_run_adds_stages_and_named_stages_keep_their_order() {
        let names = |is_full, only: &[&str]| -> Result<Vec<&str>> {
            let only: Vec<String> = only.iter().map(|it| it.to_string()).collect();
            Ok(chosen(is_full, &only, &[])?.into_iter().map(|(name, _)| name).collect())
        };
        assert_eq!(
            names(true, &[]).unwrap(),
            [names(false, &[]).unwrap(), vec!["tour", "serve", "trunk"]].concat()
        );
        assert_eq!(names(false, &["firefox", "page"]).unwrap(), ["page", "firefox"]);
        assert!(
            names(false, &["pages"]).unwrap_err().to_string().contains("`pages` is not a stage")
        );
    }

    #[test]
    fn only_a_skipped_stage_is_left_out() {
        let stages = chosen(false, &[], &["native".to_string()]).unwrap();
        assert_eq!(stages.len(), STAGES.len() - 1);
        assert!(stages.iter().all(|(name, _)| *name != "native"));
        assert!(chosen(false, &[], &["natives".to_string()]).is_err());
    }
}
