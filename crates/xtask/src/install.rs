//! Makes sure that the tools of a command are there: installs them where it can, or says what to install.

pub mod local;
mod system;
mod tool;

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::project::{Project, WASM, on_path, output_of, run};
pub use system::tools;
pub use tool::Tool;

/// The wasm target of the toolchain.
pub fn wasm_target() -> Result<()> {
    let Some(installed) = output_of("rustup", &["target", "list", "--installed"]) else {
        // A toolchain without rustup may well carry the target: its standard library tells.
        let has_library = output_of("rustc", &["--print", "target-libdir", "--target", WASM])
            .is_some_and(|folder| std::path::Path::new(folder.trim()).is_dir());
        if has_library {
            return Ok(());
        }
        bail!(
            "the target {WASM} is missing: install Rust with rustup, or install your system's package for that target"
        );
    };
    if installed.lines().any(|line| line.trim() == WASM) {
        return Ok(());
    }
    run(Command::new("rustup").args(["target", "add", WASM])).map_err(|error| {
        error
            .context(format!("the web app needs the target {WASM}: run `rustup target add {WASM}`"))
    })
}

/// Installs a component of the toolchain, such as rustfmt or clippy, unless its cargo command is there.
pub fn component(project: &Project, component: &str, subcommand: &str) -> Result<()> {
    let works = project
        .cargo()
        .args([subcommand, "--version"])
        .output()
        .is_ok_and(|output| output.status.success());
    if works {
        return Ok(());
    }
    run(Command::new("rustup").args(["component", "add", component])).map_err(|error| {
        error.context(format!("{component} is missing: run `rustup component add {component}`"))
    })
}

/// The packages that a folder asks for, from npm and at the locked versions.
pub fn packages(folder: &Path) -> Result<()> {
    let lock = folder.join("package-lock.json");
    let installed = folder.join("node_modules/.package-lock.json");
    let time = |path| fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    if time(&installed).is_some_and(|installed| time(&lock).is_some_and(|lock| lock < installed)) {
        return Ok(());
    }
    let npm = on_path("npm").context("npm is not on the PATH: install Node.js and npm")?;
    let mut command = Command::new(npm);
    command.args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]).current_dir(folder);
    run(&mut command)
        .with_context(|| format!("could not install the npm packages in {}", folder.display()))
}
