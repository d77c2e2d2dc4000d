//! `cargo xtask bench`: runs the benchmarks and prints their figures. No figure makes it fail.

mod baseline;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};
use clap::{Args, ValueEnum};

use crate::project::{Project, WASM, describe, printed, run};
use crate::{dist, install};

const PACKAGE: &str = "benchmarks";

/// The most seconds that the benchmarks may take in Chromium.
const PATIENCE: &str = "600";

/// A figure: its name and its value.
type Figure = (String, f64);

#[derive(Args, Debug, PartialEq)]
pub struct Options {
    /// Run only these benchmarks, separated by commas.
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    only: Vec<Group>,
    /// The commit to compare the simulator's speed with.
    #[arg(long, value_name = "COMMIT", default_value = "8f70330")]
    baseline: String,
}

#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
enum Group {
    /// Time and memory when a run is ten times as long.
    Growth,
    /// The model checker's time and memory, beside Stateright's.
    Search,
    /// Events per second and seeking, natively and in Chromium.
    Engine,
    /// Events per second in Chromium, beside those of an earlier commit.
    Baseline,
    /// The web app's size, loading times and frame times.
    Page,
}

pub fn bench(project: &Project, options: &Options) -> Result<()> {
    let groups = if options.only.is_empty() { Group::value_variants() } else { &options.only };
    if groups.iter().any(|group| !matches!(group, Group::Growth | Group::Search)) {
        install::wasm_target()?;
        install::local::chromedriver(project)?;
    }
    for group in groups {
        match group {
            Group::Growth => run(native(project).args(["--", "growth"]))?,
            Group::Search => run(native(project).args(["--", "search"]))?,
            Group::Engine => {
                let native = figures(&mut native(project))?;
                let chromium = figures(&mut in_chromium(project, &build_for_chromium(project)?)?)?;
                print!("{}", table(&native, &chromium));
            }
            Group::Baseline => baseline::compare(project, &options.baseline)?,
            Group::Page => {
                run(dist::command(project)?.arg("build"))?;
                let mut page = project.cargo();
                page.args(["test", "-p", PACKAGE, "--test", "bench_page", "--", "--nocapture"]);
                page.envs([install::local::chromedriver(project)?]);
                // Measurements that run at the same time would slow each other down.
                run(page.arg("--test-threads=1"))?;
            }
        }
    }
    Ok(())
}

fn native(project: &Project) -> Command {
    let mut command = project.cargo();
    command.args(["bench", "-p", PACKAGE, "--bench", "engine"]);
    command
}

/// Compiles a checkout's benchmarks for Chromium, and returns the path of the program.
fn build_for_chromium(checkout: &Project) -> Result<PathBuf> {
    // In the first releases, the benchmarks were part of the main package.
    let has_package = checkout.root.join("tests/bench/Cargo.toml").is_file();
    let package = if has_package { PACKAGE } else { "quorarium" };

    let mut cargo = checkout.cargo();
    cargo.args(["test", "-p", package, "--profile", "page", "--target", WASM]);
    cargo.args(["--test", "bench_wasm", "--no-run", "--message-format=json-render-diagnostics"]);
    let program = |line: &str| {
        let artifact: serde_json::Value = serde_json::from_str(line).ok()?;
        let path = artifact["executable"].as_str().map(PathBuf::from);
        path.filter(|_| artifact["target"]["name"] == "bench_wasm")
    };
    printed(&mut cargo)?.lines().find_map(program).context("cargo did not build bench_wasm")
}

/// A command that runs such a program.
fn in_chromium(project: &Project, program: &Path) -> Result<Command> {
    let mut command = dist::command(project)?;
    command.current_dir(&project.root).env("WASM_BINDGEN_TEST_TIMEOUT", PATIENCE);
    command.envs([install::local::chromedriver(project)?]);
    command.arg("test-runner").arg(program).arg("--nocapture");
    Ok(command)
}

/// The figures that a bench prints.
fn figures(command: &mut Command) -> Result<Vec<Figure>> {
    let line = describe(command);
    println!("> {line}");
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("could not start `{line}`"))?;
    if !output.status.success() {
        bail!("`{line}` failed:\n{}", String::from_utf8_lossy(&output.stdout));
    }
    Ok(read(&String::from_utf8_lossy(&output.stdout)))
}

/// The lines that begin with a protocol's name and end with a number; two spaces or more stand before the number.
fn read(text: &str) -> Vec<Figure> {
    let figure = |line: &str| {
        let (name, value) = line.trim().rsplit_once("  ")?;
        let value = value.trim().parse().ok()?;
        Some((name.split_whitespace().collect::<Vec<_>>().join(" "), value))
    };
    text.lines().filter_map(figure).collect()
}

/// Both columns, and the ratio of Chromium's time to the native one.
fn table(native: &[Figure], chromium: &[Figure]) -> String {
    let mut lines = format!("\n{:<50} {:>12} {:>12} {:>6}\n", "", "native", "Chromium", "ratio");
    for (name, here) in native {
        let there = chromium.iter().find(|(known, _)| known == name).map(|(_, value)| *value);
        let places = if *here < 1000.0 { 3 } else { 0 };
        lines.push_str(&format!("{name:<50} {here:>12.places$}"));
        if let Some(there) = there {
            // A rate is better the greater it is, and a time the smaller.
            let ratio = if name.contains("/s") { here / there } else { there / here };
            lines.push_str(&format!(" {there:>12.places$} {ratio:>6.2}"));
        }
        lines.push('\n');
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_are_read_from_what_a_bench_prints() {
        let text = "running 1 test\nraft      events/s, with history     1458837\nraft   seek, p99, ms   0.18\n";
        let read = read(text);
        assert_eq!(read[0], ("raft events/s, with history".to_string(), 1_458_837.0));
        assert_eq!(read[1], ("raft seek, p99, ms".to_string(), 0.18));
        let both = table(&read, &[(read[0].0.clone(), 1_000_000.0)]);
        assert!(both.contains("1.46"), "{both}");
    }
}
