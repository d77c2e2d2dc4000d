//! The command line of `cargo xtask`: its commands and options. The modules do the work.

// The simulator must not read clocks or iterate hash maps (clippy.toml); a build tool may.
#![allow(clippy::disallowed_types)]

mod archive;
mod base;
mod bench;
mod build;
mod bundles;
mod compile;
mod data;
mod digest;
mod files;
mod first_screen;
mod install;
mod join_scripts;
mod keep_deployed;
mod licenses;
mod link_crates;
mod links;
mod npm;
mod npm_bundles;
mod pack_page;
mod package;
mod project;
mod project_urls;
mod public_api;
mod public_links;
mod python;
mod release;
mod rule_source;
mod scorm;
mod serve;
mod single;
mod sources;
mod split;
mod static_pages;
mod style;
mod tags;
mod test_stages;
mod types;

use std::path::PathBuf;
use std::process::ExitCode;
use std::{env, iter};

use anyhow::{Context, Result};
use clap::error::ErrorKind;
use clap::{Args, CommandFactory, Parser, Subcommand};
use wasm_bindgen_cli::wasm_bindgen_test_runner;

use crate::base::Base;
use crate::build::Profile;
use crate::project::Project;

/// Builds, serves and tests Quorarium.
#[derive(Debug, Parser)]
#[command(bin_name = "cargo xtask", args_override_self = true)]
struct Cli {
    #[command(subcommand)]
    task: Task,
}

#[derive(Debug, PartialEq, Subcommand)]
enum Task {
    /// Build the web app into dist/ and print its size.
    Build(BuildOptions),
    /// Build the web app, serve it on 127.0.0.1, and rebuild it on every change.
    Serve {
        /// The port to listen on.
        #[arg(long, default_value_t = 8080)]
        port: u16,
        #[command(flatten)]
        options: BuildOptions,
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
    /// Add the lessons and the rules' source code to a Trunk build.
    Data {
        /// The folder of the built web app. By default, it is the one that Trunk names in TRUNK_STAGING_DIR.
        #[arg(long, value_name = "FOLDER")]
        out: Option<PathBuf>,
    },
    /// Run all test stages, or only the named ones.
    Test(TestOptions),
    /// Record the public Rust API that later releases must keep.
    FreezeApi,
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
struct BuildOptions {
    /// Compile quickly, without optimizing the app for size.
    #[arg(long)]
    debug: bool,
}

impl BuildOptions {
    fn profile(&self) -> Profile {
        if self.debug { Profile::Debug } else { Profile::Release }
    }
}

#[derive(Args, Debug, PartialEq)]
struct TestOptions {
    /// Run only these stages, separated by commas.
    #[arg(long, value_name = "STAGE", value_delimiter = ',')]
    only: Vec<String>,
    /// Build the web app and run a subset of its tests in another browser.
    #[arg(long, value_name = "firefox|webkit")]
    browser: Vec<String>,
}

impl TestOptions {
    /// The stages that were asked for. Each browser is a stage, which needs the page to be built first.
    fn stages(self) -> Vec<String> {
        let browsers = self.browser.into_iter().flat_map(|browser| ["page".to_owned(), browser]);
        self.only.into_iter().chain(browsers).collect()
    }
}

fn main() -> ExitCode {
    let task = match Cli::try_parse() {
        Ok(cli) => cli.task,
        Err(error) => return print_usage(&error),
    };
    match run(task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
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

fn run(task: Task) -> Result<()> {
    match task {
        Task::Build(options) => build::build(&Project::find()?, options.profile()),
        Task::Serve { port, options } => serve::serve(&Project::find()?, options.profile(), port),
        Task::Dist { base, out } => {
            let site = project::public_url()?;
            package::package(&Project::find()?, base.as_ref(), site.as_deref(), &out)
        }
        Task::KeepDeployed { out } => keep_deployed::keep_deployed(&out),
        Task::SingleFile { out } => single::single_file(&Project::find()?, &out),
        Task::Npm { out } => {
            let project = Project::find()?;
            npm::build(&project, &project.root.join(out))
        }
        Task::Release { out, programs } => release::release(&Project::find()?, &out, programs),
        Task::PackPage => pack_page::pack_page(&Project::find()?).map(drop),
        Task::LinkCrates => link_crates::link_crates(&Project::find()?),
        Task::Scorm { lesson, out } => scorm::scorm(&Project::find()?, &lesson, out),
        Task::Data { out } => {
            let out = out
                .or_else(|| env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from))
                .context("use `--out` to give the folder that contains the built web app")?;
            let project = Project::find()?;
            data::write(&project, &project.root.join(out)).map(drop)
        }
        Task::Test(options) => test_stages::test(&Project::find()?, &options.stages()),
        Task::FreezeApi => public_api::freeze(&Project::find()?),
        Task::Bench(options) => bench::bench(&Project::find()?, &options),
        Task::TestRunner { arguments } => {
            // The runner expects its own name first, like any program.
            let name = iter::once("test-runner".to_owned());
            wasm_bindgen_test_runner::run_cli_with_args(name.chain(arguments))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Task, clap::Error> {
        let words = iter::once("xtask").chain(line.split_whitespace());
        Cli::try_parse_from(words).map(|cli| cli.task)
    }

    #[test]
    fn options_are_read_in_both_forms() {
        let serve = Task::Serve { port: 9000, options: BuildOptions { debug: true } };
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
        assert_eq!(stages("test --only wasm,docs --only api"), ["wasm", "docs", "api"]);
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
    fn trunk_calls_what_writes_the_lessons() {
        let project = Project::find().unwrap();
        let settings = std::fs::read_to_string(project.root.join("Trunk.toml")).unwrap();
        let words = settings.lines().find_map(|line| line.strip_prefix("command_arguments = "));
        let mut words: Vec<String> = serde_json::from_str(words.unwrap()).unwrap();
        assert_eq!(words[0], "xtask");
        let out = std::env::temp_dir().join(format!("quorarium-data-{}", std::process::id()));
        words.extend(["--out".to_owned(), out.display().to_string()]);
        let outcome = run(Cli::parse_from(words).task);
        let is_there =
            ["lessons/raft-roles.lesson", "sources/raft.json"].map(|it| out.join(it).is_file());
        let _ = std::fs::remove_dir_all(&out);
        outcome.unwrap();
        assert_eq!(is_there, [true; 2]);
    }

    #[test]
    fn bad_arguments_are_named_and_exit_with_1() {
        for (line, named) in [
            ("serve --port", "--port"),
            ("serve --port x", "'x'"),
            ("dist --debug", "--debug"),
            ("dist --base a", "is not a valid base path"),
            ("scorm", "LESSON"),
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
