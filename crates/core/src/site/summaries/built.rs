//! Builds a reference page from the files in `content/summaries/`.

use super::steps::{Evidence, Runs};
use super::{comparison, glossary, summary};
use crate::lesson::collection::File;
use crate::site::reference_pages::{COMPARISON, GLOSSARY, ReferencePage};
use serde::de::DeserializeOwned;

/// A reference page that has been built.
#[derive(Debug, Default)]
pub struct Built {
    /// Its contents.
    pub html: String,
    /// The address of each step that it links to, with what that step shows.
    pub links: Vec<(String, Evidence)>,
    /// The rules, messages, variables and invariants that a summary leaves out on purpose.
    pub omitted: Vec<String>,
}

/// Builds a page. `files` are those of `content/summaries/`, with their names as their paths.
pub fn build(summary: &ReferencePage, files: &[File]) -> Result<Built, String> {
    let (name, runs) = (format!("{}.toml", summary.name), &mut Runs::new(files, summary));
    let built = match summary.name {
        GLOSSARY => Ok(Built { html: glossary::html(), ..Built::default() }),
        COMPARISON => read(&name, files).and_then(|table| comparison::build(&table, runs)),
        _ => read(&name, files).and_then(|outline| summary::build(summary, &outline, runs)),
    };
    built.map_err(|error| format!("{name}: {error}"))
}

fn read<T: DeserializeOwned>(name: &str, files: &[File]) -> Result<T, String> {
    let file = files.iter().find(|file| file.path == name).ok_or("this file is missing")?;
    toml::from_str(&file.text).map_err(|error| error.to_string())
}
