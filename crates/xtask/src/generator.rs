//! The `quorarium` command line as a tool of the build: it compiles the content and draws the static pages.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::compile;
use crate::project::{Project, run};

/// The package of the command line. Its binary has the same name.
pub const PACKAGE: &str = "quorarium";

/// Cargo's arguments that leave out the web app. The profile has a folder of its own, so this
/// program never replaces the one that the tests run.
pub const WITHOUT_WEB_APP: [&str; 5] =
    ["--profile", "serve", "--no-default-features", "--features", "quorarium/generator"];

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

    /// Builds the program without the web app, unless [`VARIABLE`] names one. It can compile all the content.
    pub fn build(project: &Project) -> Result<Generator> {
        Generator::compile(project, &WITHOUT_WEB_APP)
    }

    /// Builds the whole command line, unless [`VARIABLE`] names one. It also draws the link previews, and the early pictures,
    /// which show the web app's own first frames.
    pub fn build_for_release(project: &Project) -> Result<Generator> {
        Generator::compile(project, &[])
    }

    fn compile(project: &Project, arguments: &[&str]) -> Result<Generator> {
        if let Some(program) = env::var_os(VARIABLE) {
            return Ok(Generator::new(project, program.into()));
        }
        let mut cargo = project.cargo();
        cargo.args(["build", "-p", PACKAGE, "--bin", PACKAGE]).args(arguments);
        let built = compile::artifacts("the generator", cargo, &[])?;
        Ok(Generator::new(project, built.executable(PACKAGE)?))
    }

    /// Writes the lessons into a folder as plain pages: all of them, or `only` one.
    pub fn write_static_pages(&self, folder: &Path, only: Option<&str>) -> Result<()> {
        let mut command = self.command();
        command.arg("static-pages").args(only.map(|name| format!("--only={name}")));
        run(command.args(["lessons", "content/languages"]).arg(folder))
    }

    /// A command that runs it in the root of the repository.
    pub fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command.current_dir(&self.root);
        command
    }
}
