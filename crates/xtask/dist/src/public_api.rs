//! `cargo xtask freeze-api`: generates the input of the test stage `api`.
//!
//! The package in `tests/public_api/` uses every documented item of each release, so it compiles only while the
//! libraries still offer those items. Checking it needs neither git history nor unstable features.

mod checks;
mod construction;
mod frozen;
mod libraries;
mod names;
mod syntax;

use std::fs;

use anyhow::{Context, Result, anyhow};
use xtask::lint::public_api as check;
use xtask::project::{Project, WASM, output_of};

use self::checks::Checks;
use self::frozen::Frozen;
use self::libraries::Libraries;
use self::names::Names;

const FILE: &str = "tests/public_api/frozen.rs";

/// The libraries that are also compiled for the browser.
const PORTABLE: [&str; 3] = ["quorarium-engine", "quorarium-core", "quorarium"];

/// Adds the checks for whatever is new in the documented API of the current commit.
pub fn freeze(project: &Project) -> Result<()> {
    let root = project.root.to_string_lossy();
    let commit = output_of("git", &["-C", &root, "rev-parse", "--short", "HEAD"])
        .context("could not get the current commit: run freeze-api in a git clone")?;
    let path = project.root.join(FILE);
    let mut frozen = Frozen::parse(&fs::read_to_string(&path).context(FILE)?)
        .with_context(|| format!("{FILE} has been edited: restore it with git"))?;
    check(project)?;

    let names = Names::imported_by(frozen.lines());
    let all = [&PORTABLE[..], &["mdbook-quorarium"]].concat();
    let native = Checks::of(&Libraries::document(project, &all, None)?, &names);
    let wasm = Checks::of(&Libraries::document(project, &PORTABLE, Some(WASM))?, &names);
    for item in native.skipped.union(&wasm.skipped) {
        println!("not checked in full: {item}");
    }

    let before = frozen.lines().count();
    frozen.add(commit.trim(), native.lines, wasm.lines);
    fs::write(&path, frozen.print()).context(FILE)?;
    println!("added {} lines to {FILE}", frozen.lines().count() - before);

    check(project).map_err(|_| {
        anyhow!(
            "the generated file does not compile: fix `freeze-api`, and restore {FILE} with git"
        )
    })
}
