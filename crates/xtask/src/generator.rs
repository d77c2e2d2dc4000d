//! The `quorarium` command line as a tool of the build: it compiles the content and draws the static pages.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use crate::compile;
use crate::project::Project;

/// The variable that names a program which is already built. The tests set it, so that they compile the command line only once.
pub const VARIABLE: &str = "QUORARIUM_GENERATOR";

#[derive(Clone)]
pub struct Generator {
    program: PathBuf,
    root: PathBuf,
}

impl Generator {
    pub fn new(project: &Project, program: PathBuf) -> Generator {
        Generator { program, root: project.root.clone() }
    }

    /// Builds the program with all its default features, unless [`VARIABLE`] names one.
    pub fn build(project: &Project) -> Result<Generator> {
        if let Some(program) = env::var_os(VARIABLE) {
            return Ok(Generator::new(project, program.into()));
        }
        let mut cargo = project.cargo();
        cargo.args(["build", "-p", "quorarium", "--bin", "quorarium"]);
        let built = compile::artifacts("the command line", cargo, &[])?;
        Ok(Generator::new(project, built.executable("quorarium")?))
    }

    /// A command that runs it in the root of the repository.
    pub fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command.current_dir(&self.root);
        command
    }
}
