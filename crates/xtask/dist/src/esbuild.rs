//! Minifies and bundles the page's own scripts with esbuild.
//!
//! esbuild comes from npm. A program from `cargo install --git` builds its page on a machine that
//! may lack Node.js, so a build without esbuild still works, and leaves its scripts as they are.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use xtask::npm_bundles;
use xtask::project::Project;

pub struct Esbuild {
    program: Option<PathBuf>,
}

impl Esbuild {
    /// Installs esbuild if npm can. Otherwise, [`npm_bundles::write`] reports the reason.
    pub fn find(project: &Project) -> Esbuild {
        let folder = project.root.join(npm_bundles::FOLDER).join("node_modules").join(".bin");
        let program = folder.join(if cfg!(windows) { "esbuild.cmd" } else { "esbuild" });
        Esbuild { program: npm_bundles::prepare(project).is_ok().then_some(program) }
    }

    pub fn is_available(&self) -> bool {
        self.program.is_some()
    }

    /// Minifies a module or a classic script. The global names of a script stay.
    pub fn minify(&self, script: &str) -> Result<String> {
        match &self.program {
            Some(program) => run(&mut Command::new(program), script),
            None => Ok(script.to_owned()),
        }
    }

    /// Joins a script and everything that it imports from a folder into one minified module.
    pub fn bundle(&self, script: &str, folder: &Path) -> Result<String> {
        let program = self.program.as_ref().context("bundling needs Node.js and npm")?;
        run(Command::new(program).args(["--bundle", "--format=esm"]).current_dir(folder), script)
    }
}

fn run(esbuild: &mut Command, script: &str) -> Result<String> {
    esbuild.args(["--minify", "--target=es2022", "--log-level=error"]);
    esbuild.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut process = esbuild.spawn().context("could not start esbuild")?;

    // esbuild reads all of its input before it writes, so this cannot block on a full pipe.
    process.stdin.take().context("esbuild has no input")?.write_all(script.as_bytes())?;
    let output = process.wait_with_output()?;

    ensure!(output.status.success(), "esbuild failed: see above");
    Ok(String::from_utf8(output.stdout)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "// A comment.\nconst answer = 42;\n";

    #[test]
    fn a_script_is_minified_and_a_syntax_error_fails_the_build() {
        let esbuild = Esbuild::find(&Project::find().unwrap());
        assert_eq!(esbuild.minify(SCRIPT).unwrap(), "const answer=42;\n");
        assert!(esbuild.minify("const = deliberatelyWrong").is_err());
    }

    #[test]
    fn without_node_a_script_stays_as_it_is() {
        let missing = Esbuild { program: None };
        assert_eq!(missing.minify(SCRIPT).unwrap(), SCRIPT);
        assert!(missing.bundle(SCRIPT, ".".as_ref()).unwrap_err().to_string().contains("Node.js"));
    }
}
