//! Finds the ignored tests of a stage. The reason of each one ends in the command that runs it,
//! such as `cargo xtask test --only slow`. The test harness cannot select tests by their reason,
//! so this module reads the sources.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};

use crate::project::Project;

/// The filters that select the ignored tests of a stage.
pub fn filters(project: &Project, stage: &str) -> Result<Vec<String>> {
    let mut filters = Vec::new();
    for file in sources(project)? {
        let text = fs::read_to_string(file)?;
        let own = ignored_in(&text).into_iter().filter(|test| test.stage == Some(stage));
        filters.extend(own.map(|test| test.name.to_owned()));
    }

    // Without a filter, the harness would run the tests of every stage.
    ensure!(!filters.is_empty(), "no ignored test names the stage {stage}");
    Ok(filters)
}

#[derive(Debug, PartialEq)]
struct Ignored<'a> {
    name: &'a str,
    stage: Option<&'a str>,
}

fn ignored_in(source: &str) -> Vec<Ignored<'_>> {
    let mut tests = Vec::new();
    let mut lines = source.lines().map(str::trim);
    while let Some(attribute) = lines.find(|line| line.starts_with("#[ignore")) {
        let command = attribute.split_once("cargo xtask test --only ");
        let stage = command.and_then(|(_, rest)| rest.strip_suffix("\"]"));
        let name = lines.find_map(|line| line.strip_prefix("fn ")?.split('(').next());
        tests.extend(name.map(|name| Ignored { name, stage }));
    }
    tests
}

fn sources(project: &Project) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for folder in ["crates", "src", "tests"] {
        add_sources(&project.root.join(folder), &mut files)?;
    }
    Ok(files)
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

    /// The folders whose ignored tests a stage can run.
    fn folders(stage: Option<&str>) -> &'static [&'static str] {
        match stage {
            Some("slow") => &[
                "crates/core",
                "crates/engine",
                "src",
                "tests/content",
                "tests/protocols",
                "tests/session",
                "tests/tools",
            ],
            Some("find") => &["tests/session"],
            Some("course" | "serve" | "sites" | "trunk") => &["tests/browser"],
            _ => &[],
        }
    }

    #[test]
    fn every_ignored_test_names_a_stage_that_runs_it() {
        let project = Project::find().unwrap();
        for file in sources(&project).unwrap() {
            for Ignored { name, stage } in ignored_in(&fs::read_to_string(&file).unwrap()) {
                // A name that a macro fills in cannot serve as a filter.
                let is_run = !name.contains('$')
                    && folders(stage).iter().any(|it| file.starts_with(project.root.join(it)));
                assert!(
                    is_run,
                    "no stage runs {name} in {}: end its reason in `cargo xtask test --only STAGE`",
                    file.display()
                );
            }
        }
        assert!(filters(&project, "find").unwrap().contains(&"a_thousand_seeds".to_string()));
    }

    #[test]
    fn the_stage_is_read_from_the_reason() {
        let source = "#[ignore = \"slow: cargo xtask test --only find\"]\n#[test]\nfn a() {}\n\
            #[test]\nfn b() {}\n    #[ignore]\n    fn c() {}\n";
        let expected =
            [Ignored { name: "a", stage: Some("find") }, Ignored { name: "c", stage: None }];
        assert_eq!(ignored_in(source), expected);
    }
}
