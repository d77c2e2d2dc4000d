//! The command line of `cargo xtask`: its commands and options. The modules do the work.

use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use clap::error::ErrorKind;
use clap::{Args, CommandFactory, Parser, Subcommand, value_parser};

use crate::base::Base;
use crate::{bench, test_stages};

/// Builds, serves and tests Quorarium.
#[derive(Debug, Parser)]
#[command(bin_name = "cargo xtask", args_override_self = true)]
pub struct Cli {
    #[command(subcommand)]
    pub task: Task,
}

#[derive(Debug, PartialEq, Subcommand)]
pub enum Task {
    /// Build the web app into dist/ and print its size.
    Build {
        /// Make a development build, which is quick to compile but much larger.
        #[arg(long)]
        debug: bool,
    },
    /// Serve a development build of the web app on 127.0.0.1, and reload the browser after every edit.
    Serve {
        /// The port to listen on.
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// Serve the release build from dist/ instead. Every edit then takes minutes.
        #[arg(long)]
        release: bool,
        /// This is the default.
        #[arg(long, conflicts_with = "release")]
        debug: bool,
    },
    /// Package the web app for hosting.
    Dist {
        /// The path at which the host serves the app, such as /quorarium/.
        #[arg(long, value_name = "/PATH/")]
        base: Option<Base>,
        /// The folder to write.
        #[arg(long, value_name = "FOLDER", default_value = "site")]
        out: PathBuf,
    },
    /// Copy the hashed files of the live site (QUORARIUM_URL) into the package, so that open tabs keep working.
    KeepDeployed {
        /// The folder that `dist` wrote.
        #[arg(long, value_name = "FOLDER", default_value = "site")]
        out: PathBuf,
    },
    /// Build the web app as a single file that works offline.
    SingleFile {
        /// The file to write.
        #[arg(long, value_name = "FILE", default_value = "quorarium.html")]
        out: PathBuf,
    },
    /// Build the npm package and print its size.
    Npm {
        /// The folder to write.
        #[arg(long, value_name = "FOLDER", default_value = "npm")]
        out: PathBuf,
        /// A compiled program to package instead of a release build.
        #[arg(long, hide = true)]
        program: Option<PathBuf>,
    },
    /// Build all release files, including the binaries for this machine.
    Release {
        /// The folder to write.
        #[arg(long, value_name = "FOLDER", default_value = "release")]
        out: PathBuf,
        /// Build only the binaries.
        #[arg(long)]
        programs: bool,
    },
    /// Write page.zip.br, which `cargo package` puts into the crate for `quorarium serve`.
    PackPage,
    /// Package the crate as for publishing, and check its size.
    #[command(hide = true)]
    CheckCrate,
    /// Add the repository and homepage URLs to the crate manifests before publishing.
    LinkCrates,
    /// Build a SCORM 1.2 package from a lesson.
    Scorm {
        /// The ID of a built-in lesson, such as `quorums`, or a Markdown file.
        lesson: String,
        /// The file to write.
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Add the content, the editors and the workers to a Trunk build.
    Data {
        /// The folder of the built web app. By default, it is the one that Trunk names in TRUNK_STAGING_DIR.
        #[arg(long, value_name = "FOLDER")]
        out: Option<PathBuf>,
    },
    /// Run the quick checks before a commit: format, Clippy, the architecture rules, unit tests and content.
    Check,
    /// Run all test stages, or only the named ones.
    Test(TestOptions),
    /// Run the random and exhaustive checks with optimization.
    Sweep(SweepOptions),
    /// Benchmark the simulator and the web app.
    Bench(bench::Options),
    /// Run tests that were compiled to wasm. Cargo calls this command: see .cargo/config.toml.
    #[command(hide = true, disable_help_flag = true)]
    TestRunner {
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
}

#[derive(Args, Debug, PartialEq)]
pub struct TestOptions {
    /// Run only these stages, separated by commas.
    #[arg(long, value_name = "STAGE", value_delimiter = ',')]
    only: Vec<String>,
    /// Leave out these stages, separated by commas.
    #[arg(long, value_name = "STAGE", value_delimiter = ',')]
    pub skip: Vec<String>,
    /// Build the web app and run a subset of its tests in another browser.
    #[arg(long, value_name = "firefox|webkit")]
    browser: Vec<String>,
    /// Also run all other browser tests and a larger sweep, and go on after a failure.
    #[arg(long)]
    pub full: bool,
    /// Check what only a release needs: the long searches, Firefox, WebKitGTK, the development server, Trunk and the documentation tools.
    #[arg(long, conflicts_with = "full")]
    pub release: bool,
    /// The seed of the random cases and the samples. The default is 1, or a new one with --full.
    #[arg(long, value_parser = value_parser!(u32).range(SEEDS))]
    pub seed: Option<u32>,
}

#[derive(Args, Debug, PartialEq)]
pub struct SweepOptions {
    /// Run only the sweeps whose names contain one of these texts.
    #[arg(value_name = "NAME")]
    pub names: Vec<String>,
    /// The seed of the first case. CI uses 1, and the default is a new one.
    #[arg(long, value_parser = value_parser!(u32).range(SEEDS))]
    pub seed: Option<u32>,
    /// The amount of work, as a multiple of CI's.
    #[arg(long, default_value_t = test_stages::FULL_BUDGET, value_parser = value_parser!(u32).range(1..=10_000))]
    pub budget: u32,
    /// Also show what the sweeps that pass have printed, such as their counts.
    #[arg(long)]
    pub verbose: bool,
}

/// Later cases take the following seeds, so the range leaves room for them.
const SEEDS: Range<i64> = 1..1 << 31;

impl TestOptions {
    /// The stages that were asked for. Each browser is a stage, which needs the page to be built first.
    pub fn stages(&self) -> Vec<String> {
        let browsers =
            self.browser.iter().cloned().flat_map(|browser| ["page".to_owned(), browser]);
        self.only.iter().cloned().chain(browsers).collect()
    }
}

/// Reads the arguments, runs the task, and reports any error.
pub fn main(run: impl FnOnce(Task) -> Result<ExitCode>) -> ExitCode {
    let task = match Cli::try_parse() {
        Ok(cli) => cli.task,
        Err(error) => return print_usage(&error),
    };
    run(task).unwrap_or_else(|error| {
        eprintln!("error: {error:#}");
        ExitCode::FAILURE
    })
}

/// Prints the help or a usage error. Scripts rely on exit code 1 for bad arguments and on 0 for a bare `cargo xtask`, whereas
/// clap would exit with 2 in both cases.
fn print_usage(error: &clap::Error) -> ExitCode {
    let is_bare = error.kind() == ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand;
    let printed = if is_bare { Cli::command().print_help() } else { error.print() };
    if printed.is_ok() && (is_bare || !error.use_stderr()) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Task, clap::Error> {
        let words = std::iter::once("xtask").chain(line.split_whitespace());
        Cli::try_parse_from(words).map(|cli| cli.task)
    }

    #[test]
    fn options_are_read_in_both_forms() {
        let serve = Task::Serve { port: 9000, release: false, debug: true };
        assert_eq!(parse("serve --port 9000 --debug").unwrap(), serve);
        assert_eq!(parse("serve --debug --port=1 --port=9000").unwrap(), serve);
        let dist = Task::Dist { base: Some("/a/".parse().unwrap()), out: "b/c".into() };
        assert_eq!(parse("dist --base /a/ --out=b/c").unwrap(), dist);
    }

    #[test]
    fn stages_add_up() {
        let stages = |line| match parse(line).unwrap() {
            Task::Test(options) => options.stages(),
            other => panic!("{other:?}"),
        };
        assert_eq!(stages("test --only wasm,docs --only page"), ["wasm", "docs", "page"]);
        assert_eq!(stages("test --browser firefox"), ["page", "firefox"]);
        assert!(stages("test").is_empty());
    }

    #[test]
    fn the_test_runner_gets_its_arguments_unchanged() {
        let line = "a.wasm --nocapture -- --help";
        let arguments = line.split(' ').map(str::to_owned).collect();
        assert_eq!(parse(&format!("test-runner {line}")).unwrap(), Task::TestRunner { arguments });
    }

    #[test]
    fn bad_arguments_are_named_and_exit_with_1() {
        for (line, named) in [
            ("serve --port", "--port"),
            ("serve --port x", "'x'"),
            ("serve --debug --release", "--release"),
            ("dist --debug", "--debug"),
            ("dist --base a", "is not a valid base path"),
            ("scorm", "LESSON"),
            ("sweep --budget 0", "--budget"),
            ("sweep --seed 0", "--seed"),
            ("test --full --release", "--release"),
            ("bild", "bild"),
        ] {
            let error = parse(line).unwrap_err();
            assert!(error.to_string().contains(named), "{error}");
            assert_eq!(print_usage(&error), ExitCode::FAILURE, "{line}");
        }
    }

    #[test]
    fn help_exits_with_0() {
        for line in ["", "help", "--help", "-h"] {
            assert_eq!(print_usage(&parse(line).unwrap_err()), ExitCode::SUCCESS, "{line}");
        }
    }
}
