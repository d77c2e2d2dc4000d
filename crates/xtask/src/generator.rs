//! The `quorarium` command line as a tool of the build: it compiles the content and draws the static pages.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::compile;
use crate::project::{Project, run};

/// The package that builds the command line without the web app. Its binary has the same name.
pub const PACKAGE: &str = "generator";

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
        Generator::of_package(project, PACKAGE)
    }

    /// Builds the whole command line, unless [`VARIABLE`] names one. It also draws the link previews, and the early pictures,
    /// which show the web app's own first frames.
    pub fn build_for_release(project: &Project) -> Result<Generator> {
        Generator::of_package(project, "quorarium")
    }

    fn of_package(project: &Project, package: &str) -> Result<Generator> {
        if let Some(program) = env::var_os(VARIABLE) {
            return Ok(Generator::new(project, program.into()));
        }
        let mut cargo = project.cargo();
        cargo.args(["build", "-p", package, "--bin", package]);
        let built = compile::artifacts("the generator", cargo, &[])?;
        Ok(Generator::new(project, built.executable(package)?))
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

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// The default tests do not compile the package, so a missing dependency would first show in `cargo xtask serve`.
    #[test]
    fn the_generator_has_the_dependencies_of_the_command_line() {
        let libraries = |package: &str| -> BTreeSet<String> {
            let manifest = Project::find().unwrap().manifest_of(package).unwrap();
            let all = manifest["dependencies"].as_array().unwrap().iter();
            let native = all.filter(|it| it["target"] != "cfg(target_arch = \"wasm32\")");
            let required = native.filter(|it| it["optional"] == false);
            let foreign = required.filter(|it| it["kind"].is_null() && it["path"].is_null());
            foreign.map(|it| it["name"].to_string()).collect()
        };
        assert!(libraries(PACKAGE).contains("\"clap\""));
        assert_eq!(libraries(PACKAGE), libraries("quorarium"));
    }
}
