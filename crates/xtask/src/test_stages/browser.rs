//! The stages that run tests in a browser.

use std::{env, thread};

use anyhow::{Context, Result};

use super::{FULL_RUN, Run, ignored};
use crate::install::{self, Tool, local};
use crate::project::{Variable, run};
use crate::test_build::{self, Build};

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

/// The tests that a full run repeats in Firefox and WebKitGTK.
const TOUR: [&str; 3] = ["--nocapture", "tour::", "workers::"];

/// The number of browser tests that run concurrently per core. A single test spends half its time waiting for frames.
const BROWSERS_PER_CORE: usize = 2;

pub(super) fn wasm(Run { project, .. }: &mut Run) -> Result<()> {
    let driver = local::chromedriver(project)?;
    let built = Build::Wasm.compile(project, &[])?;
    let (tests, _) = built.tests().next().context("cargo built no tests for wasm")?;

    let mut runner = test_build::dist(project)?;
    runner.arg("test-runner").arg(tests).envs([driver]);
    // The default of 20 seconds is too short for a browser on a busy machine.
    run(runner.env("WASM_BINDGEN_TEST_TIMEOUT", "300"))
}

pub(super) fn chromium(run: &Run, which: &[&str], tool: Option<Variable>) -> Result<()> {
    in_browser(run, which, tool.into_iter().chain([local::chromedriver(run.project)?]))
}

/// Runs the ignored browser tests that name the current stage.
pub(super) fn ignored(run: &Run, tool: Option<Variable>) -> Result<()> {
    let filters = ignored::filters(run.project, run.stage)?;
    let mut which = vec!["--ignored", "--nocapture"];
    which.extend(filters.iter().map(String::as_str));
    chromium(run, &which, tool)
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
    Run { project, is_full, .. }: &Run,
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
    cargo.envs(test_build::lent_programs(project)?).envs(is_full.then_some(FULL_RUN));
    // Without a driver these tests would be skipped. Setting CI makes that a failure.
    run(cargo.env("CI", "true").envs(variables))
}
