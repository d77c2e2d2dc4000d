//! The students of a class, from the command line or from a file.

use crate::cli::Failure;
use crate::cli::input::{Input, Limits};
use crate::cli::output::warn;
use quorarium::class_list::{self, Listed, checked};
use std::collections::BTreeSet;
use std::path::Path;

/// File systems allow 255 bytes, and a letter can take four.
const STEM_LETTERS_MAX: usize = 50;

/// Reads a table, or a list with one name per line. `columns` are those that the user has chosen.
pub(super) fn from_file(
    path: &Path,
    columns: &[String],
    limits: Limits,
) -> Result<Vec<String>, Failure> {
    let Input { name, text } = Input::read(path, limits)?;
    let listed = class_list::names(&name, &text, columns, &warn).map_err(Failure::invalid)?;
    checked(listed, &warn).map_err(Failure::invalid)
}

pub(super) fn from_arguments(names: &[String]) -> Result<Vec<String>, Failure> {
    checked(names.iter().map(|it| Listed::new(it, "--name")).collect(), &warn)
        .map_err(Failure::invalid)
}

/// A different file name for each student, made of letters, digits and hyphens.
pub(super) fn file_stems<'a>(names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let stem = |name: &str| {
        let name: String = name.to_lowercase().chars().take(STEM_LETTERS_MAX).collect();
        let words =
            name.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
        let plain = Some(words.collect::<Vec<_>>().join("-")).filter(|it| !it.is_empty());
        let plain = plain.unwrap_or_else(|| "student".to_string());
        let (mut stem, mut number) = (plain.clone(), 1);
        while !taken.insert(stem.clone()) {
            number += 1;
            stem = format!("{plain}-{number}");
        }
        stem
    };
    names.map(stem).collect()
}
