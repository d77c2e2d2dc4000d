//! The stages that read the code without running it: formatting, lints and the API documentation.

use std::env;
use std::process::Command;

use anyhow::{Context, Result};

use crate::project::{Project, WASM, run};
use crate::test_build::{self, Build};
use crate::{dist, install};

const PRETTIER: &str = "tests/types/node_modules/prettier/bin/prettier.cjs";
const STYLELINT: &str = "tests/types/node_modules/stylelint/bin/stylelint.mjs";
pub(crate) const STYLELINT_CONFIG: &str = "tests/types/stylelint.config.js";

/// Checks the Rust sources with rustfmt, and the style sheets with Prettier.
pub fn format(project: &Project) -> Result<()> {
    install::component(project, "rustfmt", "fmt")?;
    run(project.cargo().args(["fmt", "--all", "--check"]))
        .context("run `cargo fmt --all` to fix the formatting")?;
    install::tools(&[install::Tool::Node, install::Tool::Npm])?;
    install::packages(&project.root.join("tests/types"))?;
    let mut prettier = Command::new("node");
    prettier.args([PRETTIER, "--check", "**/*.css"]).current_dir(&project.root);
    run(&mut prettier)
        .with_context(|| format!("run `node {PRETTIER} --write '**/*.css'` to fix the formatting"))
}

/// Checks that the style sheets work in the oldest browsers that the README promises.
pub fn css(project: &Project) -> Result<()> {
    install::tools(&[install::Tool::Node, install::Tool::Npm])?;
    install::packages(&project.root.join("tests/types"))?;

    let mut stylelint = Command::new("node");
    stylelint.args([STYLELINT, "--config", STYLELINT_CONFIG]);
    run(stylelint.args(["static/**/*.css", "crates/*/src/**/*.css"]).current_dir(&project.root))
}

/// The npm package of actionlint is a library, so a script calls it.
pub fn workflows(project: &Project) -> Result<()> {
    install::tools(&[install::Tool::Node, install::Tool::Npm])?;
    let folder = project.root.join("tests/workflows");
    install::packages(&folder)?;
    run(Command::new("node").arg("lint.js").current_dir(folder))
}

/// Compiles, and thereby lints, every target of the workspace.
pub fn clippy(project: &Project, is_release: bool) -> Result<()> {
    // The default targets leave out the benchmarks and the tests that run only by name.
    for targets in [&[][..], &["--test", "*", "--bench", "engine"]] {
        Build::Workspace.compile(project, targets)?;
    }
    Build::Wasm.compile(project, &[])?;
    test_build::npm_program(project)?;

    if is_release {
        // On their own, the release tools get no features from the other packages.
        dist::command(project)?;

        // The feature `split` changes only a few attributes, and its build cannot be linked without the splitter.
        let mut cargo = project.cargo();
        run(cargo.args([
            "clippy",
            "-p",
            "quorarium",
            "--target",
            WASM,
            "--features",
            "split",
            "--",
            "-Dwarnings",
        ]))?;
    }
    Ok(())
}

/// Builds the API documentation of the published packages, and that of the build tools too if `is_release`.
pub fn docs(project: &Project, is_release: bool) -> Result<()> {
    let flags = format!("{} -D warnings", env::var("RUSTDOCFLAGS").unwrap_or_default());
    // Only the command line uses the default features.
    let published = [
        "-p=quorarium",
        "-p=quorarium-core",
        "-p=quorarium-engine",
        "-p=mdbook-quorarium",
        "--no-default-features",
    ];
    for packages in
        [&published[..]].into_iter().chain(is_release.then_some(&["-p=xtask", "-p=dist"][..]))
    {
        let mut cargo = project.cargo();
        run(cargo.args(["doc", "--no-deps"]).args(packages).env("RUSTDOCFLAGS", flags.trim()))?;
    }
    Ok(())
}
