//! Starts the package `dist`, which has the same command line as xtask. It is compiled on first use, because its libraries
//! take minutes and the development server needs none of them.

use std::process::Command;

use anyhow::Result;

use crate::compile;
use crate::project::Project;

/// A command that runs it in the current folder.
pub fn command(project: &Project) -> Result<Command> {
    let mut cargo = project.cargo();
    cargo.args(["build", "-p", "dist"]);
    Ok(Command::new(compile::artifacts("the release tools", cargo, &[])?.executable("dist")?))
}
