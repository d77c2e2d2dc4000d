//! The stages that read the code without running it: formatting, lints, the public API and the API documentation.

use std::env;
use std::process::Command;

use anyhow::{Context, Result};

use crate::install;
use crate::project::{Project, WASM, run};
use crate::test_build::{PRODUCT, TOOLS, packages};

/// The package that uses every public item of each release.
const PUBLIC_API: &str = "public-api";

pub fn format(project: &Project) -> Result<()> {
    install::component(project, "rustfmt", "fmt")?;
    run(project.cargo().args(["fmt", "--all", "--check"]))
        .context("run `cargo fmt --all` to fix the formatting")
}

/// The npm package of actionlint is a library, so a script calls it.
pub fn workflows(project: &Project) -> Result<()> {
    install::tools(&[install::Tool::Node, install::Tool::Npm])?;
    let folder = project.root.join("tests/workflows");
    install::packages(&folder)?;
    run(Command::new("node").arg("lint.js").current_dir(folder))
}

/// Lints the published packages. The stage `tools` lints xtask.
pub fn clippy(project: &Project) -> Result<()> {
    // `--all-targets` leaves out the tests that run only by name.
    natively(project, &["--all-targets"])?;
    natively(project, &["--test", "*"])?;
    for_wasm(project, &[])
}

/// Fails if code written against a release no longer compiles, natively or for the browser. This runs through Clippy with
/// the same features as [`clippy`], so that the libraries are not checked a second time.
pub fn public_api(project: &Project) -> Result<()> {
    natively(project, &["-p", PUBLIC_API, "--all-targets"])
        .and_then(|()| for_wasm(project, &["-p", PUBLIC_API]))
        .context(
            "a public item of a release was removed or changed. \
             Restore it, or leave a deprecated alias at its old path (see docs/changing.md)",
        )
}

fn natively(project: &Project, more: &[&str]) -> Result<()> {
    lint(project, &[&packages(&PRODUCT), more].concat())
}

/// All features are on at once, because each adds code and none removes more than a line.
fn for_wasm(project: &Project, more: &[&str]) -> Result<()> {
    install::wasm_target()?;
    let targets = ["--target", WASM, "--lib", "--bins", "--test", "wasm"];
    lint(project, &[&["-p", "quorarium", "--all-features"], &targets[..], more].concat())
}

fn lint(project: &Project, what: &[&str]) -> Result<()> {
    install::component(project, "clippy", "clippy")?;
    run(project.cargo().arg("clippy").args(what).args(["--", "-D", "warnings"]))
}

/// Builds the API documentation of the published packages, and that of the build tools too if `is_full`.
pub fn docs(project: &Project, is_full: bool) -> Result<()> {
    let flags = format!("{} -D warnings", env::var("RUSTDOCFLAGS").unwrap_or_default());
    for group in [&PRODUCT[..]].into_iter().chain(is_full.then_some(&TOOLS[..])) {
        let mut cargo = project.cargo();
        run(cargo
            .args(["doc", "--no-deps"])
            .args(packages(group))
            .env("RUSTDOCFLAGS", flags.trim()))?;
    }
    Ok(())
}
