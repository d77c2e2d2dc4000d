//! The data that the page fetches: the lessons, exercises, scenarios, experiments, languages and reference pages, and the
//! source code of every rule.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::{Map, Value, json};

use crate::build::write_into;
use crate::project::{Project, printed, run};
use crate::rule_source;

/// Writes all the data into the page's folder, and returns the paths that were written.
pub fn write(project: &Project, folder: &Path) -> Result<Vec<PathBuf>> {
    let mut written = write_sources(project, folder)?;
    written.extend(compiled(project, ["compile", "lessons", "--out"], &folder.join("lessons"))?);
    let exercises = ["compile", "content/exercises", "--out"];
    written.extend(compiled(project, exercises, &folder.join("exercises"))?);
    written.extend(write_scenarios(project, folder)?);
    let experiments = write_into(folder, "experiments/list.bin", &[])?;
    run(project.quorarium().args(["list-experiments", "content/experiments"]).arg(&experiments))?;
    written.push(experiments);
    written.extend(compiled(
        project,
        ["compile-languages", "content/languages"],
        &folder.join("languages"),
    )?);
    let handouts = ["compile-handouts", "content/handouts"];
    written.extend(compiled(project, handouts, &folder.join("handouts"))?);
    for (format, name) in [("html", "reference.html"), ("llms", "llms.txt")] {
        let text = printed(project.quorarium().args(["reference", "--format", format]))?;
        written.push(write_into(folder, name, text.as_bytes())?);
    }
    Ok(written)
}

/// Writes the rules' source code as one file per protocol, which the page loads on demand.
fn write_sources(project: &Project, folder: &Path) -> Result<Vec<PathBuf>> {
    let mut written = Vec::new();
    for module in rule_source::protocols(&project.root).context("could not list the protocols")? {
        let found = rule_source::of_protocol(&project.root, &module)
            .with_context(|| format!("could not read the sources of {module}"))?;
        let rules = found.into_iter().map(|(id, it)| {
            (id, json!({ "file": it.file, "first": it.first, "cites": it.cites, "text": it.text }))
        });
        let json = Value::Object(rules.collect::<Map<String, Value>>()).to_string();
        let name = format!("sources/{}.json", module.replace('_', "-"));
        written.push(write_into(folder, &name, json.as_bytes())?);
    }
    Ok(written)
}

/// Copies the built-in scenarios of every lab unchanged.
fn write_scenarios(project: &Project, folder: &Path) -> Result<Vec<PathBuf>> {
    let mut written = Vec::new();
    for module in rule_source::protocols(&project.root).context("could not list the protocols")? {
        let inside = format!("scenarios/{}", module.replace('_', "-"));
        for entry in fs::read_dir(project.root.join("content").join(&inside))
            .with_context(|| format!("could not list content/{inside}"))?
        {
            let entry = entry?;
            written.push(write_into(
                folder,
                &format!("{inside}.{}", entry.file_name().display()),
                &fs::read(entry.path())?,
            )?);
        }
    }
    Ok(written)
}

/// Fills a folder by running a `quorarium` command.
fn compiled<const N: usize>(
    project: &Project,
    command: [&str; N],
    folder: &Path,
) -> Result<Vec<PathBuf>> {
    if folder.exists() {
        fs::remove_dir_all(folder)
            .with_context(|| format!("could not empty {}", folder.display()))?;
    }
    run(project.quorarium().args(command).arg(folder))?;
    let entries =
        fs::read_dir(folder).with_context(|| format!("could not list {}", folder.display()))?;
    Ok(entries.map(|entry| Ok(entry?.path())).collect::<std::io::Result<_>>()?)
}
