//! The builds that the test stages share. They lint what they compile.
//!
//! `cargo clippy` cannot use compiled libraries, so it would spend minutes on checking every dependency a second time. These
//! builds therefore compile our own packages with Clippy's driver, which is the compiler with the lints added.
//!
//! Cargo unifies the features of dependencies across the packages of one command, so a command with other packages would compile
//! everything again. Every stage therefore uses one of the builds below.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use crate::compile::{self, Artifacts};
use crate::project::{Project, Variable, WASM};
use crate::{dist, generator, install};

const WITH_CLIPPY: [(&str, &str); 2] =
    [("RUSTC_WORKSPACE_WRAPPER", "clippy-driver"), ("CLIPPY_ARGS", "-Dwarnings")];

/// A fixed set of packages and features.
#[derive(Clone, Copy)]
pub enum Build {
    /// The engine, the core and the main crate, which a plain `cargo test` selects.
    Default,
    /// Every package. It reuses all of `Default`, because `tests/shared_features` gives both builds
    /// the same features.
    Workspace,
    /// The main crate's tests, on an optimized engine and core. It reuses the dependencies of `Default`.
    Optimized,
    /// The library for the browser, with its tests and the npm package's program.
    Wasm,
}

impl Build {
    /// A Cargo command, such as `test` or `build`, for this build.
    pub fn cargo(self, project: &Project, command: &str) -> Result<Command> {
        install::component(project, "clippy", "clippy")?;
        let mut cargo = project.cargo();
        cargo.arg(command).envs(WITH_CLIPPY);

        match self {
            Build::Default => cargo.args(["--profile", "test"]),
            Build::Workspace => cargo.args(["--profile", "test", "--workspace"]),
            Build::Optimized => {
                // `Default` has linted the same code.
                cargo.env_remove("RUSTC_WORKSPACE_WRAPPER");
                cargo.args(["--profile", "test", "--config", "tests/optimized.toml"]);
                cargo.args(["-p=quorarium", "--lib", "--test", "native"])
            }
            Build::Wasm => {
                install::wasm_target()?;
                // These tests are too short to gain from the optimizations in the profile `test`.
                cargo.args(["--profile", "dev", "-p=quorarium", "-p=npm-package"]);
                cargo.args(["--target", WASM, "--features", "quorarium/live", "--test", "wasm"])
            }
        };
        Ok(cargo)
    }

    /// Compiles tests without running them. `targets` are Cargo's arguments that select them.
    pub fn compile(self, project: &Project, targets: &[&str]) -> Result<Artifacts> {
        let mut cargo = self.cargo(project, "test")?;
        cargo.arg("--no-run").args(targets);
        compile::artifacts("the test build", cargo, &[])
    }
}

/// The npm package's program, without optimization.
pub fn npm_program(project: &Project) -> Result<PathBuf> {
    let mut cargo = Build::Wasm.cargo(project, "build")?;
    cargo.args(["--bin", "package"]);
    compile::artifacts("the npm package", cargo, &[])?.executable("package")
}

/// A command that runs the release tools of the test build.
pub fn dist(project: &Project) -> Result<Command> {
    let mut command = Command::new(programs(project)?.executable("dist")?);
    command.current_dir(&project.root);
    Ok(command)
}

/// The variables that lend the programs of the test build to commands that would otherwise compile
/// their own.
pub fn lent_programs(project: &Project) -> Result<[Variable; 3]> {
    let built = programs(project)?;
    Ok([
        (generator::VARIABLE, built.executable("quorarium")?.into()),
        (dist::VARIABLE, built.executable("dist")?.into()),
        ("QUORARIUM_BOOK_BUILDER", built.executable("book")?.into()),
    ])
}

fn programs(project: &Project) -> Result<Artifacts> {
    // Naming an example brings in the features of the dev-dependencies, as a test does.
    let mut cargo = Build::Workspace.cargo(project, "build")?;
    cargo.args(["--bin", "quorarium", "--bin", "dist", "--example", "book"]);
    compile::artifacts("the programs that the tests run", cargo, &[])
}

// Features differ between systems, and only the time that CI takes on Linux is worth a test.
#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::collections::BTreeSet;
    use std::fs;

    use super::*;
    use crate::project::printed;

    /// Each dependency as `user [features] -> library [features]`. The user tells a library's
    /// ordinary build from its build for macros.
    fn dependencies(options: &[&str]) -> BTreeSet<String> {
        let mut cargo = Project::find().unwrap().cargo();
        cargo.args(["tree", "--color=never", "--prefix=depth", "--format= {p} [{f}]"]);
        let tree = printed(cargo.args(options)).unwrap();

        let mut ancestors: Vec<&str> = Vec::new();
        let mut found = BTreeSet::new();
        for (depth, package) in tree.lines().filter_map(|line| line.split_once(' ')) {
            let package = package.trim_end_matches(" (*)");
            ancestors.truncate(depth.parse().unwrap());
            found.extend(ancestors.last().map(|user| format!("{user} -> {package}")));
            ancestors.push(package);
        }
        found
    }

    #[test]
    fn the_workspace_reuses_what_cargo_test_compiles() {
        let changed = &dependencies(&[]) - &dependencies(&["--workspace"]);
        assert!(
            changed.is_empty(),
            "another package adds features to these libraries. Find them with \
             `cargo tree --workspace -f '{{p}} {{f}}'`, and add them to \
             tests/shared_features/Cargo.toml: {changed:#?}"
        );
    }

    #[test]
    fn cargo_test_compiles_no_library_of_the_other_stages() {
        let default = dependencies(&[]);
        let all = dependencies(&["--workspace"]);
        for name in ["thirtyfour", "stateright", "raft", "mdbook-driver", "size"] {
            let is_it = |dependency: &String| dependency.contains(&format!("-> {name} "));
            assert!(all.iter().any(is_it) && !default.iter().any(is_it), "{name}");
        }
    }

    #[test]
    fn the_ci_script_compiles_with_the_same_linter() {
        let script = fs::read_to_string(Project::find().unwrap().root.join(".ci/run")).unwrap();
        for (name, value) in WITH_CLIPPY {
            assert!(script.contains(&format!(" {name}={value}\n")), "{name}");
        }
    }
}
