//! The stage `python`: ruff lints the project's Python and checks its formatting, and mypy checks the types of what we ship.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use crate::install::{self, Tool};
use crate::project::{Project, run};

const REQUIREMENTS: &str = "tests/python/requirements.txt";
const RUFF_SETTINGS: &str = "tests/python/ruff.toml";

/// The adapter and its example.
const SOURCE: &str = "content/python";

pub fn check(project: &Project) -> Result<()> {
    let python = environment(project)?;
    let module = |arguments: &[&str]| {
        let mut command = Command::new(&python);
        command.arg("-m").args(arguments).current_dir(&project.root);
        command
    };
    run(&mut module(&["ruff", "check", "--no-cache", "--config", RUFF_SETTINGS]))?;
    run(&mut module(&["ruff", "format", "--check", "--no-cache", "--config", RUFF_SETTINGS]))
        .context("run the same command without `--check` to fix the formatting")?;
    run(&mut module(&["mypy", "--strict", "--cache-dir", "target/python/mypy-cache", SOURCE]))
}

/// Installs the pinned tools into a virtual environment, unless it has them already, and returns its interpreter.
fn environment(project: &Project) -> Result<PathBuf> {
    let folder = project.root.join("target/python");
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    let (wanted, installed) = (project.root.join(REQUIREMENTS), folder.join("requirements.txt"));
    if python.is_file() && fs::read(&installed).ok() == Some(fs::read(&wanted)?) {
        return Ok(python);
    }
    install::tools(&[Tool::Python, Tool::PythonVenv])?;
    run(Command::new("python3").args(["-m", "venv", "--clear"]).arg(&folder))?;
    run(Command::new(&python).args(["-m", "pip", "install", "--quiet", "-r"]).arg(&wanted))
        .with_context(|| {
            format!("could not install the packages in {REQUIREMENTS}: they need Python 3.10 or later, and access to PyPI")
        })?;
    fs::copy(&wanted, &installed)?;
    Ok(python)
}
