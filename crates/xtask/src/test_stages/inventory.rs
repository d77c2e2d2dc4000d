//! The stage `inventory`, which proves that every test belongs to a stage, and prints how many each has.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};

use super::{Run, browser, listing, native};
use crate::compile::TestProgram;
use crate::project::Project;
use crate::test_build::Build;

/// The stages that run ignored tests, each with the only programs in which it looks for them.
const FOR_IGNORED: &[(&str, &[&str])] = &[
    ("slow", &["native", "quorarium"]),
    ("sweep", &["native", "quorarium"]),
    ("find", &["native", "quorarium"]),
    ("full", &["real"]),
    ("course", &["browser"]),
    ("readme", &["browser"]),
    ("serve", &["browser"]),
    ("sites", &["browser"]),
    ("trunk", &["browser"]),
];

pub(super) fn check(Run { project, remarks, .. }: &mut Run) -> Result<()> {
    let mut programs = BTreeMap::new();
    for targets in [&[][..], &["--test", "*"]] {
        let built = Build::Workspace.compile(project, targets)?;
        programs.extend(built.tests().map(|program| (program.path.clone(), program)));
    }

    let mut counts = BTreeMap::<String, usize>::new();
    let mut functions = BTreeSet::new();
    let mut problems = Vec::new();
    for program in programs.values() {
        for (name, stage) in stages(project, program)? {
            match stage {
                Some(stage) => *counts.entry(stage).or_default() += 1,
                None => problems.push(format!(
                    "no stage runs {name} in {}: end its reason in `cargo xtask sweep` or \
                     `cargo xtask test --only STAGE`",
                    program.target
                )),
            }
            functions.extend(name.rsplit("::").next().map(str::to_owned));
        }
    }

    for (stage, _) in FOR_IGNORED.iter().filter(|(stage, _)| !counts.contains_key(*stage)) {
        problems.push(format!("no ignored test names the stage {stage}"));
    }
    // Some tests are compiled only on Linux, so only there must all of them be present.
    if cfg!(target_os = "linux") {
        problems.extend(uncompiled(project, &functions)?);
    }
    ensure!(problems.is_empty(), "\n{}", problems.join("\n"));

    let counts = Vec::from_iter(counts.iter().map(|(stage, count)| format!("{stage} {count}")));
    remarks.push(counts.join(", "));
    Ok(())
}

/// Each test of a program, with the stage that runs it.
fn stages(project: &Project, program: &TestProgram) -> Result<BTreeMap<String, Option<String>>> {
    let names = listing::names(program)?;
    let own = native::stage_of(project, program);
    let mut stages = BTreeMap::from_iter(names.iter().map(|it| (it.clone(), Some(own.to_owned()))));

    if own == "browser" {
        let in_ci = browser::in_ci(project, &names)?;
        let others = stages.iter_mut().filter(|(name, _)| !in_ci.contains(name));
        others.for_each(|(_, stage)| *stage = Some("browser --full".to_owned()));
    }

    for test in listing::ignored(program)? {
        let looks_here = |stage: &String| {
            FOR_IGNORED
                .iter()
                .any(|(it, targets)| it == stage && targets.contains(&&*program.target))
        };
        stages.insert(test.name, test.stage.filter(looks_here));
    }
    Ok(stages)
}

/// Reports the tests in the sources that are in no program, as when a module is not declared.
fn uncompiled(project: &Project, compiled: &BTreeSet<String>) -> Result<Vec<String>> {
    let mut files = Vec::new();
    for folder in ["crates", "src", "tests"] {
        add_sources(&project.root.join(folder), &mut files)?;
    }

    let mut problems = Vec::new();
    for file in files {
        let source = fs::read_to_string(&file)?;
        for name in tests_in(&source).into_iter().filter(|name| !compiled.contains(*name)) {
            problems.push(format!("{name} in {} is in no test program", file.display()));
        }
    }
    Ok(problems)
}

/// The names of the test functions, except those that a macro fills in.
fn tests_in(source: &str) -> Vec<&str> {
    let mut names = Vec::new();
    let mut lines = source.lines().map(str::trim);
    while lines.any(|line| line == "#[test]") {
        let name = lines.find_map(|line| line.strip_prefix("fn ")?.split('(').next());
        names.extend(name.filter(|name| !name.contains('$')));
    }
    names
}

fn add_sources(folder: &Path, files: &mut Vec<PathBuf>) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() && entry.file_name() != "node_modules" {
            add_sources(&entry.path(), files)?;
        } else if entry.path().extension().is_some_and(|extension| extension == "rs") {
            files.push(entry.path());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_are_found_behind_other_attributes() {
        let source =
            "#[test]\n#[ignore]\nfn a() {}\nfn b() {}\n    #[test]\n    fn $c() {}\n#[test]\nfn d(";
        assert_eq!(tests_in(source), ["a", "d"]);
    }

    #[test]
    fn a_test_that_is_in_no_program_is_reported() {
        let problems = uncompiled(&Project::find().unwrap(), &BTreeSet::new()).unwrap();
        assert!(problems.iter().any(|it| it.starts_with("a_thousand_seeds in ")));
    }
}
