//! The data that the page fetches: the lessons, exercises, scenarios, experiments, languages and reference pages, the
//! manual, and the source code of every rule.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::{Map, Value, json};

use crate::generator::Generator;
use crate::output::{replace_folder, write_into};
use crate::page::MANUAL;
use crate::project::{Project, printed, run};
use crate::{progress, rule_source};

/// A part of the data that can be written on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Data {
    Lessons,
    Exercises,
    Scenarios,
    Experiments,
    Languages,
    Summaries,
    Reference,
    Manual,
    Sources,
}

impl Data {
    pub const ALL: [Data; 9] = [
        Data::Lessons,
        Data::Exercises,
        Data::Scenarios,
        Data::Experiments,
        Data::Languages,
        Data::Summaries,
        Data::Reference,
        Data::Manual,
        Data::Sources,
    ];

    /// The parts that are written without running the generator.
    pub const COPIED: [Data; 2] = [Data::Scenarios, Data::Sources];

    /// Writes this part into the page's folder, and returns the paths that were written.
    pub fn write(
        self,
        project: &Project,
        generator: &Generator,
        page: &Path,
    ) -> Result<Vec<PathBuf>> {
        let generate =
            |arguments: &[&str], out: &Path| run(generator.command().args(arguments).arg(out));
        match self {
            Data::Lessons => filled(page, "lessons", |out| {
                generate(&["compile", "--unplayed", "lessons", "--out"], out)
            }),
            Data::Exercises => filled(page, "exercises", |out| {
                generate(&["compile", "--unplayed", "content/exercises", "--out"], out)
            }),
            Data::Scenarios => filled(page, "scenarios", |out| write_scenarios(project, out)),
            Data::Experiments => filled(page, "experiments", |out| {
                generate(&["list-experiments", "content/experiments"], &out.join("list.bin"))
            }),
            Data::Languages => filled(page, "languages", |out| {
                generate(&["compile-languages", "--lessons", "lessons", "content/languages"], out)
            }),
            Data::Summaries => filled(page, "summaries", |out| {
                generate(&["compile-summaries", "content/summaries"], out)
            }),
            Data::Reference => write_reference(generator, page),
            Data::Manual => filled(page, MANUAL, |out| generate(&["compile-manual", "."], out)),
            Data::Sources => filled(page, "sources", |out| write_sources(project, out)),
        }
    }
}

/// Writes all the data into the page's folder, and returns the paths that were written.
pub fn write(project: &Project, generator: &Generator, page: &Path) -> Result<Vec<PathBuf>> {
    progress::step("compiling the content", || {
        let parts = Data::ALL.iter().map(|part| part.write(project, generator, page));
        Ok(parts.collect::<Result<Vec<_>>>()?.concat())
    })
}

/// Replaces a folder of the page, and returns the paths of its files.
fn filled(page: &Path, name: &str, fill: impl FnOnce(&Path) -> Result<()>) -> Result<Vec<PathBuf>> {
    let folder = page.join(name);
    replace_folder(&folder, fill)?;
    let entries =
        fs::read_dir(&folder).with_context(|| format!("could not list {}", folder.display()))?;
    Ok(entries.map(|entry| Ok(entry?.path())).collect::<std::io::Result<_>>()?)
}

fn write_reference(generator: &Generator, page: &Path) -> Result<Vec<PathBuf>> {
    let write = |(format, name)| {
        let text = printed(generator.command().args(["reference", "--format", format]))?;
        write_into(page, name, text.as_bytes())
    };
    [("html", "reference.html"), ("llms", "llms.txt")].into_iter().map(write).collect()
}

/// Writes the rules' source code as one file per protocol, which the page loads on demand.
fn write_sources(project: &Project, folder: &Path) -> Result<()> {
    for module in rule_source::protocols(&project.root).context("could not list the protocols")? {
        let found = rule_source::of_protocol(&project.root, &module)
            .with_context(|| format!("could not read the sources of {module}"))?;
        let rules = found.into_iter().map(|(id, it)| {
            (id, json!({ "file": it.file, "first": it.first, "cites": it.cites, "text": it.text }))
        });
        let json = Value::Object(rules.collect::<Map<String, Value>>()).to_string();
        let name = format!("{}.json", module.replace('_', "-"));
        write_into(folder, &name, json.as_bytes())?;
    }
    Ok(())
}

/// Copies the built-in scenarios of every lab unchanged.
fn write_scenarios(project: &Project, folder: &Path) -> Result<()> {
    for module in rule_source::protocols(&project.root).context("could not list the protocols")? {
        let lab = module.replace('_', "-");
        let source = project.root.join("content/scenarios").join(&lab);
        if !source.exists() {
            continue;
        }

        let entries = fs::read_dir(source);
        for entry in entries.with_context(|| format!("could not list content/scenarios/{lab}"))? {
            let entry = entry?;
            let name = format!("{lab}.{}", entry.file_name().display());
            if name.ends_with(".scenario") {
                write_into(folder, &name, &fs::read(entry.path())?)?;
            }
        }
    }
    Ok(())
}
