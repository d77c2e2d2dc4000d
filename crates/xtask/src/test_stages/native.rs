//! The stages that run tests without a browser.

use std::process::Command;
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result};

use super::{FULL_RUN, Run, ignored};
use crate::install::{self, Tool};
use crate::project::{Project, Variable, is_ci, run};
use crate::test_build::{self, Build};

/// The folders of the packages that the stages `native`, `real` and `browser` test.
const WITH_OWN_STAGE: [&str; 5] =
    ["", "crates/core", "crates/engine", "tests/real", "tests/browser"];

/// `cargo test` for a build. A full run replaces the fixed seed of `.cargo/config.toml`, so that
/// the property tests draw new cases.
fn cargo_test(current: &Run, build: Build) -> Result<Command> {
    let mut cargo = build.cargo(current.project, "test")?;
    if current.is_full {
        let seed = UNIX_EPOCH.elapsed()?.as_secs().to_string();
        println!("The property tests use PROPTEST_RNG_SEED={seed}.");
        cargo.envs([FULL_RUN]).env("PROPTEST_RNG_SEED", seed);
    }
    Ok(cargo)
}

/// The tests of a plain `cargo test`.
pub(super) fn default_members(current: &mut Run) -> Result<()> {
    run(&mut cargo_test(current, Build::Default)?)
}

/// The unit tests, the architecture rules and the content.
pub(super) fn unit(current: &mut Run) -> Result<()> {
    let targets = ["--lib", "--bins", "--test", "tidy", "--test", "content"];
    run(cargo_test(current, Build::Default)?.args(targets))
}

/// The tests that a plain `cargo test` ignores, because they take long or need Python.
pub(super) fn slow(current: &mut Run) -> Result<()> {
    install::tools(&[Tool::Python])?;
    let filters = ignored::filters(current.project, current.stage)?;
    run(cargo_test(current, Build::Default)?.args(["--tests", "--", "--ignored"]).args(filters))
}

/// The searches and the practice problems that take too long without optimization.
pub(super) fn find(Run { project, stage, .. }: &mut Run) -> Result<()> {
    let mut cargo = project.cargo();
    cargo.args(["test", "--release", "--test", "session", "--", "--ignored"]);
    run(cargo.args(ignored::filters(project, stage)?))
}

/// Tests every package that has no stage of its own, such as xtask and the mdBook plugin. It starts
/// their test programs itself, because Cargo would compile a selection of packages again.
pub(super) fn other_packages(Run { project, .. }: &mut Run) -> Result<()> {
    let lent = test_build::lent_programs(project)?;
    let built = Build::Workspace.compile(project, &[])?;

    for (program, manifest) in built.tests() {
        let folder = manifest.parent().context("a manifest is in no folder")?;
        if WITH_OWN_STAGE.iter().all(|own| project.root.join(own) != folder) {
            run(Command::new(program).current_dir(folder).envs(lent.clone()))?;
        }
    }
    Ok(())
}

/// Provides each real server, with any variable that its tests need. The name starts the names of
/// those tests.
pub(super) fn install_servers(project: &Project) -> [(&'static str, Result<Option<Variable>>); 2] {
    let zookeeper = [Tool::Java, Tool::ZooKeeper, Tool::Kazoo];
    [
        ("etcd", install::local::etcd(project).map(Some)),
        ("zookeeper", install::tools(&zookeeper).map(|()| None)),
    ]
}

/// Compares our implementations with others. Not every system has packages for the servers.
pub(super) fn real(current: &mut Run) -> Result<()> {
    let mut cargo = cargo_test(current, Build::Workspace)?;
    cargo.args(["--test", "real", "--", "--nocapture"]);

    for (name, installed) in install_servers(current.project) {
        match installed {
            Ok(variable) => cargo.envs(variable),
            Err(error) if is_ci() => {
                return Err(error.context(format!("CI must compare with the real {name}")));
            }
            Err(error) => {
                let remark = format!("skipped the comparison with the real {name}: {error:#}");
                current.remarks.push(remark);
                cargo.args(["--skip", name])
            }
        };
    }
    run(&mut cargo)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use serde_json::Value;

    use super::*;

    fn packages(metadata: &Value) -> impl Iterator<Item = &Value> {
        metadata["packages"].as_array().unwrap().iter()
    }

    #[test]
    fn a_plain_cargo_test_covers_the_three_crates() {
        let metadata = Project::find().unwrap().metadata().unwrap();
        let default = metadata["workspace_default_members"].as_array().unwrap();

        let members = packages(&metadata).filter(|it| default.contains(&it["id"]));
        let mut names: Vec<&str> = members.map(|it| it["name"].as_str().unwrap()).collect();
        names.sort_unstable();
        assert_eq!(names, ["quorarium", "quorarium-core", "quorarium-engine"]);
    }

    #[test]
    fn every_test_program_is_in_a_manifest_and_runs() {
        let project = Project::find().unwrap();
        let metadata = project.metadata().unwrap();
        let targets: Vec<&Value> =
            packages(&metadata).flat_map(|it| it["targets"].as_array().unwrap()).collect();

        for entry in fs::read_dir(project.root.join("tests")).unwrap() {
            let path = entry.unwrap().path();
            let source = if path.is_dir() { path.join("main.rs") } else { path };
            if source.is_file() && source.extension().is_some_and(|it| it == "rs") {
                let is_listed = targets.iter().any(|it| it["src_path"].as_str() == source.to_str());
                assert!(is_listed, "add {} to Cargo.toml", source.display());
            }
        }

        // The stage `wasm` and `cargo xtask bench` run these by name.
        for target in targets.iter().filter(|it| it["kind"][0] == "test" && it["test"] == false) {
            let name = target["name"].as_str().unwrap();
            assert!(["wasm", "bench_page", "bench_wasm"].contains(&name), "nothing runs {name}");
        }
    }
}
