//! Starts the package `dist`, which has the same command line as xtask. It is compiled on first use, because its libraries
//! take minutes and the development server needs none of them.

use std::env;
use std::process::Command;

use anyhow::Result;

use crate::compile;
use crate::project::Project;

/// The variable that names a build of the program. The tests set it to the one that they compiled.
pub const VARIABLE: &str = "QUORARIUM_DIST";

/// A command that runs it in the current folder.
pub fn command(project: &Project) -> Result<Command> {
    if let Some(program) = env::var_os(VARIABLE) {
        return Ok(Command::new(program));
    }

    let mut cargo = project.cargo();
    cargo.args(["build", "-p", "dist"]);
    Ok(Command::new(compile::artifacts("the release tools", cargo, &[])?.executable("dist")?))
}
