//! The builds that the test stages share.
//!
//! Cargo unifies the features of dependencies across the packages of one command, so a command with other packages would compile
//! everything again. Every stage therefore names one of two fixed groups of packages.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use crate::compile::{self, Artifacts};
use crate::generator;
use crate::project::{Project, WASM};

/// The published packages.
pub const PRODUCT: [&str; 3] = ["quorarium", "quorarium-engine", "mdbook-quorarium"];

/// The build tools. Together they have the same dependencies as `dist` alone.
pub const TOOLS: [&str; 3] = ["xtask", "dist", "bindings"];

/// The arguments that select these packages.
pub fn packages(names: &[&'static str]) -> Vec<&'static str> {
    names.iter().flat_map(|name| ["-p", name]).collect()
}

/// The command that tests the published packages natively.
pub fn native_tests(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.arg("test").args(packages(&PRODUCT));
    cargo
}

/// The command that runs the wasm tests. It also builds the npm package's program, from the same library.
pub fn wasm_tests(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.args([
        "test",
        "-p",
        "quorarium",
        "--target",
        WASM,
        "--features",
        "api",
        "--test",
        "wasm",
    ]);
    cargo
}

/// The npm package's program, without optimization.
pub fn npm_program(project: &Project) -> Result<PathBuf> {
    built("the wasm tests", wasm_tests(project))?.executable("package")
}

/// The variable that lends the tested command line to the build of the page.
pub fn generator(project: &Project) -> Result<(&'static str, PathBuf)> {
    let mut cargo = native_tests(project);
    cargo.args(["--test", "tidy"]);
    Ok((generator::VARIABLE, built("the command line", cargo)?.executable("quorarium")?))
}

/// The variable that lends the program of the example book to the browser tests.
pub fn book_builder(project: &Project) -> Result<(&'static str, PathBuf)> {
    Ok((
        "QUORARIUM_BOOK_BUILDER",
        built("the native tests", native_tests(project))?.executable("book")?,
    ))
}

fn built(what: &str, mut tests: Command) -> Result<Artifacts> {
    tests.arg("--no-run");
    compile::artifacts(what, tests, &[])
}
