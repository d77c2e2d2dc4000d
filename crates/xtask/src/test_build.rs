//! The builds that the test stages share. Each of them lints what it compiles.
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
use crate::project::{Project, WASM};
use crate::{generator, install};

/// A fixed set of packages and features.
#[derive(Clone, Copy, PartialEq)]
pub enum Build {
    /// The published packages above the engine, and the package that uses the public API.
    Native,
    /// The engine's own tests. They take less than a second, so they are not worth optimizing a second copy of the engine.
    Engine,
    /// The library for the browser, with its tests and the npm package's program.
    Wasm,
    /// The build tools. Together they have the same dependencies as `dist` alone.
    Tools,
}

impl Build {
    /// A Cargo command, such as `test` or `build`, for this build.
    pub fn cargo(self, project: &Project, command: &str) -> Result<Command> {
        install::component(project, "clippy", "clippy")?;
        let mut cargo = project.cargo();
        cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver").env("CLIPPY_ARGS", "-Dwarnings");
        cargo.arg(command).args(self.packages().iter().flat_map(|name| ["-p", name]));
        // Only the native tests run long enough to gain from the optimizations in the profile `test`.
        cargo.args(["--profile", if self == Build::Native { "test" } else { "dev" }]);
        if self == Build::Wasm {
            install::wasm_target()?;
            cargo.args(["--target", WASM, "--features", "quorarium/live", "--test", "wasm"]);
        }
        Ok(cargo)
    }

    fn packages(self) -> &'static [&'static str] {
        match self {
            Build::Native => &["quorarium-core", "quorarium", "mdbook-quorarium", "public-api"],
            Build::Engine => &["quorarium-engine"],
            Build::Wasm => &["quorarium", "npm-package", "public-api"],
            Build::Tools => &["xtask", "dist", "bindings"],
        }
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

/// The variable that lends the tested command line to the build of the page.
pub fn generator(project: &Project) -> Result<(&'static str, PathBuf)> {
    let built = Build::Native.compile(project, &["--test", "tidy"])?;
    Ok((generator::VARIABLE, built.executable("quorarium")?))
}

/// The variable that lends the program of the example book to the browser tests.
pub fn book_builder(project: &Project) -> Result<(&'static str, PathBuf)> {
    Ok(("QUORARIUM_BOOK_BUILDER", Build::Native.compile(project, &[])?.executable("book")?))
}
