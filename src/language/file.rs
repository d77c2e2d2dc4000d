//! The file of a language: TOML, with its `name` and a section for each room of the page and each protocol.

use super::renamed::new_keys;
use super::table::parts;
use crate::scenario::diagnostic::Diagnostic;
use crate::text::{normalize, straighten_toml};
use std::collections::{BTreeMap, BTreeSet};

/// Every English sentence, as a file whose translations are empty. `tests/content/languages.rs` writes it from the sources.
const TEMPLATE: &str = include_str!("../../content/languages/template.toml");

/// The rows of a file by section, as far as they are translated.
pub struct File(BTreeMap<String, Vec<(String, String)>>);

impl File {
    /// Reads a file. A row whose English sentence has since been reworded also translates the new wording.
    pub fn read(text: &str) -> Result<File, Vec<Diagnostic>> {
        let text = &straighten_toml(&normalize(text));
        let line = |at: usize| text[..at].matches('\n').count() as u32 + 1;
        let table: toml::Table = text.parse().map_err(|error: toml::de::Error| {
            vec![Diagnostic::of_line(line(error.span().map_or(0, |it| it.start)), error.message())]
        })?;
        let (mut sections, mut wrong) = (BTreeMap::new(), Vec::new());
        if !table.get("name").is_some_and(toml::Value::is_str) {
            wrong.push(Diagnostic::of_line(
                1,
                "a language file must start with its own name, such as name = \"Deutsch\"",
            ));
        }
        for (section, rows) in table.iter().filter_map(|(name, it)| Some((name, it.as_table()?))) {
            let mut all = Vec::new();
            for (english, translation) in rows {
                match check(english, translation.as_str()) {
                    Ok(translation) => all.push((english.clone(), translation.to_string())),
                    Err(message) => wrong.push(Diagnostic::of_line(
                        line(text.find(&format!("{english:?}")).unwrap_or(0)),
                        message,
                    )),
                }
            }
            sections.insert(section.clone(), all);
        }
        if wrong.is_empty() { Ok(File(sections).migrated()) } else { Err(wrong) }
    }

    /// Copies each translation to the current keys of its sentence, unless the file translates those itself.
    fn migrated(mut self) -> File {
        let mut translated: BTreeSet<String> = self.rows().into_iter().map(|row| row.0).collect();
        for rows in self.0.values_mut() {
            let mut copies = Vec::new();
            for (old, translation) in rows.iter().filter(|row| !row.1.is_empty()) {
                for new in new_keys(old) {
                    if check(new, Some(translation)).is_ok() && translated.insert(new.clone()) {
                        copies.push((new.clone(), translation.clone()));
                    }
                }
            }
            rows.append(&mut copies);
        }
        self
    }

    /// The rows that are translated.
    pub fn rows(&self) -> Vec<(String, String)> {
        self.0
            .values()
            .flatten()
            .filter(|(_, translation)| !translation.is_empty())
            .cloned()
            .collect()
    }

    /// True if it has a section of this name.
    pub fn has(&self, section: &str) -> bool {
        self.0.contains_key(section)
    }

    /// For each section of the template: its name, its number of sentences, and those that stay English.
    pub fn untranslated(&self) -> Vec<(String, usize, Vec<String>)> {
        let known: BTreeMap<String, String> = self.rows().into_iter().collect();
        let template = File::read(TEMPLATE).map(|it| it.0).unwrap_or_default();
        let section = |(name, rows): (String, Vec<(String, String)>)| {
            let all = rows.len();
            (
                name,
                all,
                rows.into_iter()
                    .map(|(english, _)| english)
                    .filter(|it| !known.contains_key(it))
                    .collect(),
            )
        };
        template.into_iter().map(section).collect()
    }
}

fn check<'t>(english: &str, translation: Option<&'t str>) -> Result<&'t str, String> {
    let translation = translation
        .ok_or_else(|| format!("the translation of \"{english}\" must be a quoted string"))?;
    let (head, places) = parts(english);
    if head.is_empty() && places.iter().all(|(_, after)| after.is_empty()) {
        return Err(format!(
            "\"{english}\" would match every sentence: add words or punctuation outside the placeholders"
        ));
    }
    let mut used = parts(translation).1.into_iter().map(|(name, _)| name.trim_start_matches('='));
    match used.find(|name| places.iter().all(|(known, _)| known != name)) {
        Some(name) => Err(format!("\"{english}\" has no placeholder {{{name}}}")),
        None => Ok(translation),
    }
}
