//! The commands of `cargo xtask` that need large libraries: release builds, packaging and the wasm test runner.

// The simulator must not read clocks or iterate hash maps (clippy.toml); a build tool may.
#![allow(clippy::disallowed_types)]

mod archive;
mod build;
mod bundles;
mod digest;
mod early_pictures;
mod esbuild;
mod first_screen;
mod keep_deployed;
mod licenses;
mod link_crates;
mod merge;
mod npm;
mod pack_page;
mod package;
mod program;
mod project_urls;
mod public_links;
mod release;
mod scorm;
mod single;
mod split;
mod static_pages;
mod style;
mod versioned;

use std::iter;
use std::process::ExitCode;

use anyhow::{Result, bail};
use wasm_bindgen_cli::wasm_bindgen_test_runner;
use xtask::cli::{self, Task};
use xtask::install::{self, Tool};
use xtask::npm_bundles;
use xtask::project::{self, Project};

fn main() -> ExitCode {
    cli::main(|task| run(task).map(|()| ExitCode::SUCCESS))
}

fn run(task: Task) -> Result<()> {
    let project = &Project::find()?;

    // A page that is given to others must have its editors and its offline copy.
    if let Task::Dist { .. } | Task::SingleFile { .. } | Task::Release { .. } | Task::Scorm { .. } =
        task
    {
        install::tools(&[Tool::Node, Tool::Npm])?;
        npm_bundles::prepare(project)?;
    }

    match task {
        Task::Build { debug: false } => build::build(project),
        Task::Dist { base, out } => {
            package::package(project, base.as_ref(), project::public_url()?.as_deref(), &out)
        }
        Task::KeepDeployed { out } => keep_deployed::keep_deployed(&out),
        Task::SingleFile { out } => single::single_file(project, &out),
        Task::Npm { out, program } => {
            npm::build(project, &project.root.join(out), program.as_deref())
        }
        Task::Release { out, programs } => release::release(project, &out, programs),
        Task::PackPage => pack_page::pack_page(project).map(drop),
        Task::CheckCrate => pack_page::check_crate(project),
        Task::LinkCrates => link_crates::link_crates(project),
        Task::Scorm { lesson, out } => scorm::scorm(project, &lesson, out),
        Task::TestRunner { arguments } => {
            // The runner expects its own name first, like any program.
            let name = iter::once("test-runner".to_owned());
            wasm_bindgen_test_runner::run_cli_with_args(name.chain(arguments))
        }
        _ => bail!("run this command with `cargo xtask`"),
    }
}
