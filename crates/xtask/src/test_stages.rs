//! The stages of `cargo xtask test`: their commands, their order, and the final table of timings.

use std::env;
use std::ffi::OsStr;
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail};

use crate::build::{self, Profile};
use crate::compile::{Background, WEB_APP};
use crate::install;
use crate::npm;
use crate::pack_page;
use crate::project::{Project, WASM, run, run_watched};
use crate::public_api;
use crate::python;
use crate::types;

struct Stage {
    name: &'static str,
    work: fn(&Project, &mut Remarks) -> Result<()>,
}

/// Notes that the final table prints below a stage.
type Remarks = Vec<String>;

/// The cheapest and most informative stages come first, because a run stops at the first failure.
const STAGES: &[Stage] = &[
    Stage { name: "format", work: |project, _| format(project) },
    Stage { name: "workflows", work: |project, _| workflows(project) },
    Stage { name: "python", work: |project, _| python::check(project) },
    Stage { name: "clippy", work: |project, _| clippy(project) },
    Stage { name: "api", work: |project, _| public_api::check(project) },
    Stage { name: "native", work: |project, _| native(project) },
    Stage { name: "real", work: real },
    Stage { name: "page", work: |project, _| page(project) },
    Stage { name: "types", work: |project, _| types::check(project) },
    Stage { name: "wasm", work: |project, _| wasm(project) },
    Stage { name: "browser", work: browser },
    Stage { name: "docs", work: |project, _| docs(project) },
];

/// Stages that run only when they are named, because they are slow or need downloads: the model checker's long searches,
/// the whole course with each kind of input, the shorter half of the browser tests in other browsers, and embedding a figure in sites built with five tools.
const ON_DEMAND: &[Stage] = &[
    Stage { name: "find", work: |project, _| find(project) },
    Stage { name: "course", work: course },
    Stage { name: "firefox", work: firefox },
    Stage { name: "webkit", work: webkit },
    Stage { name: "sites", work: sites },
];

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

/// The number of browser tests that run concurrently per core. A single test spends half its time waiting for frames.
const BROWSERS_PER_CORE: usize = 2;

/// The packages that are tested and documented.
const PACKAGES: [&str; 4] = ["quorarium", "quorarium-engine", "mdbook-quorarium", "xtask"];

/// Runs the named stages in order, or by default all stages that are not on demand.
pub fn test(project: &Project, only: &[String]) -> Result<()> {
    let mut stages: Vec<&Stage> = STAGES.iter().collect();
    if !only.is_empty() {
        stages.extend(ON_DEMAND);
        if let Some(name) = only.iter().find(|name| stages.iter().all(|it| it.name != **name)) {
            let names: Vec<&str> = stages.iter().map(|stage| stage.name).collect();
            bail!("`{name}` is not a stage. The stages are {}", names.join(", "));
        }
        stages.retain(|stage| only.iter().any(|name| name == stage.name));
    }
    let _release_builds = if only.is_empty() { start_release_builds(project)? } else { Vec::new() };
    let mut rows = Vec::new();
    let mut outcome = Ok(());
    for stage in stages {
        println!("\n==== {} ====", stage.name);
        let (start, mut remarks) = (Instant::now(), Remarks::new());
        let result = (stage.work)(project, &mut remarks);
        rows.push(Row { name: stage.name, time: start.elapsed(), passed: result.is_ok(), remarks });
        if let Err(error) = result {
            outcome = Err(anyhow!("stage {}: {error:#}", stage.name));
            break;
        }
    }
    print!("\n{}", table(&rows));
    outcome
}

/// Link-time optimization keeps one core busy for minutes, and so does Clippy, so the two run side by side.
fn start_release_builds(project: &Project) -> Result<Vec<Background>> {
    install::wasm_target()?;
    [WEB_APP, npm::PROGRAM].iter().map(|it| it.compile_in_background(project)).collect()
}

/// The result of a stage.
struct Row {
    name: &'static str,
    time: Duration,
    passed: bool,
    remarks: Remarks,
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

fn format(project: &Project) -> Result<()> {
    install::component(project, "rustfmt", "fmt")?;
    run(project.cargo().args(["fmt", "--all", "--check"]))
        .context("run `cargo fmt --all` to fix the formatting")
}

/// The npm package of actionlint is a library, so a script calls it.
fn workflows(project: &Project) -> Result<()> {
    install::tools(&[install::Tool::Node, install::Tool::Npm])?;
    let folder = project.root.join("tests/workflows");
    install::packages(&folder)?;
    run(Command::new("node").arg("lint.js").current_dir(folder))
}

fn clippy(project: &Project) -> Result<()> {
    install::component(project, "clippy", "clippy")?;
    install::wasm_target()?;
    // Packages are linted separately, as they are tested. See `native`.
    lint(project, &["-p", "xtask", "-p", "size", "--all-targets"])?;
    lint(project, &["-p", "quorarium", "--all-targets"])?;
    lint(project, &["-p", "quorarium-engine", "--all-targets"])?;
    lint(project, &["-p", "mdbook-quorarium", "--all-targets"])?;
    // `--all-targets` leaves out the tests that run only by name.
    let by_name = ["browser", "real", "wasm", "bench_page"].map(|name| ["--test", name]).concat();
    lint(project, &[&["-p", "quorarium"], &by_name[..]].concat())?;
    let wasm = ["-p", "quorarium", "--target", WASM];
    // This feature adds the binary of the npm package, and changes nothing else.
    let with_package = ["--lib", "--bins", "--test", "wasm", "--features", "api"];
    lint(project, &[&wasm[..], &with_package].concat())?;
    // The page is built with lazily loaded views, and everything else is built without them.
    lint(project, &[&wasm[..], &["--lib", "--bins", "--features", "split"]].concat())?;
    // Once more with the unit tests inside the library.
    lint(project, &[&wasm[..], &["--lib", "--profile", "test"]].concat())
}

fn lint(project: &Project, what: &[&str]) -> Result<()> {
    run(project.cargo().arg("clippy").args(what).args(["--", "-D", "warnings"]))
}

/// The command that runs a package's native tests.
fn tests_of(project: &Project, package: &str) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["test", "-p", package]);
    // Each package rebuilds the engine, and only this one runs simulations long enough to benefit from optimizing it.
    if package == "quorarium" {
        cargo.args(["--config", "profile.test.package.quorarium-engine.opt-level=1"]);
    }
    cargo
}

/// Tests each package separately. Otherwise cargo would unify the features of shared dependencies, and rebuild those of
/// xtask.
fn native(project: &Project) -> Result<()> {
    // The tests of the line protocol run nodes that are written in Python.
    install::tools(&[install::Tool::Python])?;
    for package in PACKAGES {
        run(&mut tests_of(project, package))?;
    }
    Ok(())
}

/// Compares our etcd and ZooKeeper with the real programs, which not every system has packages for.
fn real(project: &Project, remarks: &mut Remarks) -> Result<()> {
    use install::Tool::{Etcd, Etcdctl, Kazoo, ZooKeeper};
    let is_ci = env::var("CI").is_ok_and(|ci| ci == "true");
    for (name, tools) in [("etcd", &[Etcd, Etcdctl][..]), ("zookeeper", &[ZooKeeper, Kazoo])] {
        match install::tools(tools) {
            Ok(()) => run(tests_of(project, "quorarium").args([
                "--test",
                "real",
                "--",
                "--nocapture",
                name,
            ]))?,
            Err(error) if is_ci => {
                return Err(error.context(format!("CI must compare with the real {name}")));
            }
            Err(error) => {
                remarks.push(format!("skipped the comparison with the real {name}: {error:#}"))
            }
        }
    }
    Ok(())
}

/// The searches and the practice problems that take too long without optimization.
fn find(project: &Project) -> Result<()> {
    run(project.cargo().args([
        "test",
        "-p",
        "quorarium",
        "--release",
        "--test",
        "session",
        "--",
        "--ignored",
        "custom::",
        "find::",
        "practice::",
        "suites::",
    ]))
}

fn wasm(project: &Project) -> Result<()> {
    install::wasm_target()?;
    install::tools(install::FOR_CHROMIUM)?;
    run(project
        .cargo()
        .args(["test", "-p", "quorarium", "--target", WASM])
        .args(["--lib", "--test", "wasm"])
        // The default of 20 seconds is too short for a browser on a busy machine.
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300"))
}

fn browser(project: &Project, remarks: &mut Remarks) -> Result<()> {
    install::tools(install::FOR_CHROMIUM)?;
    test_in(project, remarks, &[], &[])
}

fn page(project: &Project) -> Result<()> {
    install::tools(&[install::Tool::Node, install::Tool::Npm])?;
    build::build(project, Profile::Release)?;
    pack_page::check_crate(project)
}

fn sites(project: &Project, remarks: &mut Remarks) -> Result<()> {
    install::tools(install::FOR_CHROMIUM)?;
    build::build_unless_fresh(project)?;
    test_in(project, remarks, &["--ignored", "--nocapture", "sites::"], &[])
}

fn course(project: &Project, remarks: &mut Remarks) -> Result<()> {
    install::tools(install::FOR_CHROMIUM)?;
    build::build_unless_fresh(project)?;
    test_in(project, remarks, &["--ignored", "course::"], &[])
}

fn firefox(project: &Project, remarks: &mut Remarks) -> Result<()> {
    install::tools(install::FOR_FIREFOX)?;
    let driver = install::geckodriver(project)?;
    let variables = [("TEST_BROWSER", "firefox".as_ref()), ("GECKODRIVER", driver.as_os_str())];
    test_in(project, remarks, &SHORTER_HALF, &variables)
}

fn webkit(project: &Project, remarks: &mut Remarks) -> Result<()> {
    install::tools(install::FOR_WEBKIT)?;
    test_in(project, remarks, &SHORTER_HALF, &[("TEST_BROWSER", "webkit".as_ref())])
}

/// Runs the browser tests that match the filters, or all of them. A test that fails in the parallel run is rerun alone,
/// because a browser or its driver can fail on a busy machine. If it passes then, the final table names it, since the
/// cause may be a race in the page.
fn test_in(
    project: &Project,
    remarks: &mut Remarks,
    which: &[&str],
    variables: &[(&str, &OsStr)],
) -> Result<()> {
    // The tools that the tests inject into the page come from npm.
    install::packages(&project.root.join("tests/browser"))?;
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = env::var("RUST_TEST_THREADS").unwrap_or((cores * BROWSERS_PER_CORE).to_string());
    let tests = || {
        let mut cargo = tests_of(project, "quorarium");
        cargo.args(["--test", "browser", "--"]);
        cargo.env("RUST_TEST_THREADS", &threads);
        // Without a driver these tests would be skipped. Setting CI makes that a failure.
        cargo.env("CI", "true").envs(variables.iter().copied());
        cargo
    };
    let (mut failed, mut is_whole) = (Vec::new(), false);
    let outcome = run_watched(tests().args(which), |line| {
        failed.extend(failed_test(line));
        is_whole |= line.starts_with("test result:");
    });
    // If the run was aborted, the results of the remaining tests are unknown.
    if failed.is_empty() || !is_whole {
        return outcome;
    }
    for name in &failed {
        run(tests().args(["--include-ignored", "--exact", name])).with_context(|| {
            format!("{name} failed both in the parallel run and when rerun alone")
        })?;
        remarks.push(format!("passed only on its rerun: {name}"));
    }
    Ok(())
}

/// The name of the test that failed, if a line of the test harness says so.
fn failed_test(line: &str) -> Option<String> {
    line.strip_prefix("test ")?.strip_suffix(" ... FAILED").map(str::to_owned)
}

fn docs(project: &Project) -> Result<()> {
    let flags = format!("{} -D warnings", env::var("RUSTDOCFLAGS").unwrap_or_default());
    for package in PACKAGES {
        let mut cargo = project.cargo();
        run(cargo.args(["doc", "-p", package, "--no-deps"]).env("RUSTDOCFLAGS", flags.trim()))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_names_a_test_that_passed_only_on_its_rerun() {
        let remarks = vec!["passed only on its rerun: lab::it_plays".to_string()];
        let row = Row { name: "browser", time: Duration::from_secs(90), passed: true, remarks };
        let table = table(&[row]);
        let lines: Vec<&str> = table.lines().skip(1).collect();
        let expected = [
            "browser         1.5",
            "  passed only on its rerun: lab::it_plays",
            "all             1.5",
        ];
        assert_eq!(lines, expected);
    }

    #[test]
    fn a_failed_test_is_known_by_its_line() {
        let line = "test lab::it_plays_and_stops ... FAILED";
        assert_eq!(failed_test(line).as_deref(), Some("lab::it_plays_and_stops"));
        for other in ["test lab::it_plays_and_stops ... ok", "test result: FAILED. 1 passed"] {
            assert_eq!(failed_test(other), None);
        }
    }
}
