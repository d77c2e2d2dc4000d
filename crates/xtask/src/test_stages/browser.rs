//! The stages that run tests in a browser.

use std::{env, fs, thread};

use anyhow::{Context, Result, ensure};

use super::sweep::Work;
use super::{Level, Run, listing};
use crate::compile::TestProgram;
use crate::install::{self, Tool, local};
use crate::project::{Project, Variable, run};
use crate::test_build::{self, Build};

/// The list of the browser tests that CI runs.
const IN_CI: &str = "tests/browser/ci.txt";

/// The shorter half of the browser tests, which covers using and drawing the labs and the course.
const SHORTER_HALF: [&str; 10] = [
    "--include-ignored",
    "code_links::",
    "course::the_course_is_done_",
    "drawn::",
    "gestures::",
    "keyboard::",
    "lab::",
    "lessons::",
    "loading::",
    "touch::",
];

/// The tests that the check before a release repeats in Firefox and WebKitGTK.
const TOUR: [&str; 3] = ["--nocapture", "tour::", "workers::"];

/// The number of browser tests that run concurrently per core. A single test spends half its time waiting for frames.
const BROWSERS_PER_CORE: usize = 2;

pub(super) fn wasm(Run { project, .. }: &mut Run) -> Result<()> {
    let driver = local::chromedriver(project)?;
    let built = Build::Wasm.compile(project, &[])?;
    let tests = built.tests().next().context("cargo built no tests for wasm")?;

    let mut runner = test_build::dist(project)?;
    runner.arg("test-runner").arg(tests.path).envs([driver]);
    // The default of 20 seconds is too short for a browser on a busy machine.
    run(runner.env("WASM_BINDGEN_TEST_TIMEOUT", "300"))
}

/// Runs the tests of CI's list, or under `--full` all that are not ignored.
pub(super) fn default(run: &mut Run) -> Result<()> {
    if run.level == Level::Full {
        return chromium(run, &[], None);
    }

    let names = in_ci(run.project, &listing::names(&program(run.project)?)?)?;
    chromium(run, &exactly(&names), None)
}

/// The names in CI's list. Each must be among the names of `all` tests.
pub(super) fn in_ci(project: &Project, all: &[String]) -> Result<Vec<String>> {
    let list = fs::read_to_string(project.root.join(IN_CI)).context(IN_CI)?;
    let lines = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let names = Vec::from_iter(lines.map(str::to_owned));

    let unknown = Vec::from_iter(names.iter().filter(|name| !all.contains(name)));
    ensure!(unknown.is_empty(), "{IN_CI} lists tests that do not exist: {unknown:?}");
    Ok(names)
}

fn program(project: &Project) -> Result<TestProgram> {
    let built = Build::Workspace.compile(project, &["--test", "browser"])?;
    built.tests().next().context("cargo built no browser tests")
}

/// The harness's arguments that run these tests and no others.
fn exactly(names: &[String]) -> Vec<&str> {
    ["--include-ignored", "--exact"].into_iter().chain(names.iter().map(String::as_str)).collect()
}

fn chromium(run: &Run, which: &[&str], tool: Option<Variable>) -> Result<()> {
    in_browser(run, which, tool.into_iter().chain([local::chromedriver(run.project)?]))
}

/// Runs the ignored browser tests that name the current stage.
pub(super) fn ignored(run: &Run, tool: Option<Variable>) -> Result<()> {
    let names = listing::of_stage(&program(run.project)?, run.stage)?;

    // Without a name, the harness would run the tests of every stage.
    ensure!(!names.is_empty(), "no ignored test names the stage {}", run.stage);
    chromium(run, &[exactly(&names), vec!["--nocapture"]].concat(), tool)
}

pub(super) fn trunk(run: &mut Run) -> Result<()> {
    ignored(run, Some(local::trunk(run.project)?))
}

pub(super) fn tour(run: &mut Run) -> Result<()> {
    in_firefox(run, &[&TOUR[..], &["hall::the_notes_work_"]].concat()).context("in Firefox")?;
    in_webkit(run, &TOUR).context("in WebKitGTK")
}

pub(super) fn firefox(run: &mut Run) -> Result<()> {
    in_firefox(run, &SHORTER_HALF)
}

pub(super) fn webkit(run: &mut Run) -> Result<()> {
    in_webkit(run, &SHORTER_HALF)
}

fn in_firefox(run: &Run, which: &[&str]) -> Result<()> {
    install::tools(&[Tool::Firefox])?;
    let driver = local::geckodriver(run.project)?;
    in_browser(run, which, [driver, ("TEST_BROWSER", "firefox".into())])
}

fn in_webkit(run: &Run, which: &[&str]) -> Result<()> {
    install::tools(&[Tool::WebKitDriver, Tool::Xvfb])?;
    in_browser(run, which, [("TEST_BROWSER", "webkit".into())])
}

/// Runs the tests that match the filters, or all of them. They build the page if it is out of date.
fn in_browser(
    Run { project, stage, seed, .. }: &Run,
    which: &[&str],
    variables: impl IntoIterator<Item = Variable>,
) -> Result<()> {
    // The tools that the tests inject into the page come from npm.
    install::tools(&[Tool::Node, Tool::Npm])?;
    install::packages(&project.root.join("tests/browser"))?;

    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = env::var("RUST_TEST_THREADS").unwrap_or((cores * BROWSERS_PER_CORE).to_string());

    let mut cargo = Build::Workspace.cargo(project, "test")?;
    cargo.args(["--test", "browser", "--"]).args(which).env("RUST_TEST_THREADS", threads);
    cargo.envs(test_build::lent_programs(project)?);
    cargo.envs(Work { seed: *seed, budget: 1 }.variables());
    if *stage == "tour" {
        // The faults that it looks for are rare, so it takes every repetition.
        cargo.env("TEST_FULL", "1");
    }

    // Without a driver these tests would be skipped. Setting CI makes that a failure.
    run(cargo.env("CI", "true").envs(variables))
}
