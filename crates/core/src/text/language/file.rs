//! The file of a language: TOML, with its `name` and a section for each page and each protocol.

use super::renamed::new_keys;
use super::table::{Table, parts};
use super::{COVERED, coverage};
use crate::scenario::diagnostic::Diagnostic;
use crate::text::{normalize, straighten_toml};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

/// Every English template, as a file whose translations are empty. A test generates it from the sources.
const TEMPLATE: &str =
    include_str!(concat!(env!("QUORARIUM_FILES"), "/content/languages/template.toml"));

/// The value of `format` in a file whose keys are exact templates. Earlier files have no `format`, and their keys are patterns.
const FORMAT: i64 = 2;

/// A language file.
pub struct File {
    sections: BTreeMap<String, Vec<(String, String)>>,
    is_earlier_format: bool,
    /// The sections in which it has enough rows for the template of an earlier release.
    released: Vec<String>,
    translations: OnceLock<BTreeMap<String, String>>,
}

impl File {
    /// Reads a file. A row whose English sentence has since been reworded also translates the new wording.
    pub fn read(text: &str) -> Result<File, Vec<Diagnostic>> {
        let text = &straighten_toml(&normalize(text));
        let line = |at: usize| text[..at].matches('\n').count() as u32 + 1;
        let table: toml::Table = text.parse().map_err(|error: toml::de::Error| {
            vec![Diagnostic::of_line(line(error.span().map_or(0, |it| it.start)), error.message())]
        })?;
        let (mut sections, mut wrong, mut released) = (BTreeMap::new(), Vec::new(), Vec::new());
        if !table.get("name").is_some_and(toml::Value::is_str) {
            wrong.push(Diagnostic::of_line(
                1,
                "a language file must start with its own name, such as name = \"Deutsch\"",
            ));
        }
        let format = table.get("format");
        if format.is_some_and(|it| it.as_integer() != Some(FORMAT)) {
            wrong.push(Diagnostic::of_line(
                line(text.find("\nformat").map_or(0, |at| at + 1)),
                format!("this release cannot read that format: write format = {FORMAT}, or update Quorarium"),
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
            if coverage::was_enough(section, all.iter().filter(|row| !row.1.is_empty()).count()) {
                released.push(section.clone());
            }
            sections.insert(section.clone(), all);
        }
        let file = File {
            sections,
            is_earlier_format: format.is_none(),
            released,
            translations: OnceLock::new(),
        };
        if wrong.is_empty() { Ok(file.migrated()) } else { Err(wrong) }
    }

    /// Copies each translation to the current keys of its sentence, unless the file translates those itself.
    fn migrated(mut self) -> File {
        let mut translated: BTreeSet<String> = self.rows().into_iter().map(|row| row.0).collect();
        for rows in self.sections.values_mut() {
            let mut copies = Vec::new();
            for (old, translation) in rows.iter().filter(|row| !row.1.is_empty()) {
                let (keys, supplied) = new_keys(old);
                for new in keys {
                    let fits = check(&format!("{new}{supplied}"), Some(translation)).is_ok();
                    if fits && translated.insert(new.clone()) {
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
        self.sections
            .values()
            .flatten()
            .filter(|(_, translation)| !translation.is_empty())
            .cloned()
            .collect()
    }

    /// True if it has a section of this name.
    pub fn has(&self, section: &str) -> bool {
        self.sections.contains_key(section)
    }

    /// For each section of the template: its name, its number of rows, and the rows that have no translation.
    pub fn untranslated(&self) -> Vec<(String, usize, Vec<String>)> {
        progress(self.translations())
    }

    /// The protocols, services and pages that the file translates well enough to be used. `interface` stands for the pages
    /// that need nothing else.
    pub fn covered(&self) -> Vec<String> {
        let sections = self.untranslated();
        coverage::covered(&sections, self.is_earlier_format, &self.released)
            .into_iter()
            .map(str::to_string)
            .collect()
    }

    /// The file as the page fetches it: its rows, sorted by their English text.
    pub fn compiled(&self) -> Vec<u8> {
        self.compiled_with(BTreeMap::new())
    }

    /// The same with further rows, which come from translated lessons. The file's own rows win.
    pub fn compiled_with(&self, mut rows: BTreeMap<String, String>) -> Vec<u8> {
        let own = self.translations();
        let covered =
            coverage::covered(&progress(own), self.is_earlier_format, &self.released).join(" ");
        rows.extend(own.clone());
        rows.insert(COVERED.to_string(), covered);
        postcard::to_vec(&rows.into_iter().collect::<Vec<_>>()).unwrap_or_default()
    }

    /// The translation of each template. It is computed once, because a file in the earlier format needs pattern matching.
    fn translations(&self) -> &BTreeMap<String, String> {
        self.translations.get_or_init(|| self.find_translations())
    }

    fn find_translations(&self) -> BTreeMap<String, String> {
        let rows = self.rows();
        let mut all: BTreeMap<String, String> = rows.iter().cloned().collect();
        if self.is_earlier_format {
            let patterns = Table::new(rows);
            for (english, _) in template().into_values().flatten() {
                if !all.contains_key(&english)
                    && let Some(found) = matched(&patterns, &english)
                {
                    all.insert(english, found);
                }
            }
        }
        // Earlier files wrote `{=kind}` to keep a value from being translated, which now holds for every value.
        all.values_mut().for_each(|it| *it = it.replace("{=", "{"));
        all
    }
}

fn template() -> BTreeMap<String, Vec<(String, String)>> {
    File::read(TEMPLATE).map(|it| it.sections).unwrap_or_default()
}

fn progress(translations: &BTreeMap<String, String>) -> Vec<coverage::Progress> {
    let section = |(name, rows): (String, Vec<(String, String)>)| {
        let all = rows.len();
        let keys = rows.into_iter().map(|(english, _)| english);
        (name, all, keys.filter(|it| !translations.contains_key(it)).collect())
    };
    template().into_iter().map(section).collect()
}

/// Translates a template with the patterns of an earlier file, by filling it with markers that the patterns take for names.
/// This finds the row even if its placeholders have other names, or if the file translated the sentence in pieces.
fn matched(patterns: &Table, english: &str) -> Option<String> {
    let (head, placeholders) = parts(english);
    let marker = |index: usize| format!("Q{index}Q");
    let filled = placeholders.iter().enumerate().map(|(index, (_, after))| marker(index) + after);
    let filled = head.to_string() + &filled.collect::<String>();
    let mut found = patterns.whole(&filled).or_else(|| {
        let pieces = patterns.translate(&filled);
        let text: Option<String> =
            pieces.into_iter().map(|it| (!it.is_english).then_some(it.text)).collect();
        text.filter(|it| *it != filled)
    })?;
    for (index, (placeholder, _)) in placeholders.iter().enumerate() {
        let name = placeholder_name(placeholder);
        let fallback = placeholder.split_once('|').and_then(|(_, words)| patterns.whole(words));
        let fallback = fallback.map(|it| format!("|{it}")).unwrap_or_default();
        found = found.replace(&marker(index), &format!("{{{name}{fallback}}}"));
    }
    Some(found)
}

/// The name in a placeholder such as `leader|no node` or `=kind`.
fn placeholder_name(placeholder: &str) -> &str {
    placeholder.trim_start_matches('=').split('|').next().unwrap_or_default()
}

fn check<'t>(english: &str, translation: Option<&'t str>) -> Result<&'t str, String> {
    let translation = translation
        .ok_or_else(|| format!("the translation of \"{english}\" must be a quoted string"))?;
    let (head, placeholders) = parts(english);
    if head.is_empty() && placeholders.iter().all(|(_, after)| after.is_empty()) {
        return Err(format!(
            "\"{english}\" has nothing to translate: add words or punctuation outside the placeholders"
        ));
    }
    let mut used = parts(translation).1.into_iter().map(|(name, _)| placeholder_name(name));
    match used.find(|name| placeholders.iter().all(|(known, _)| placeholder_name(known) != *name)) {
        Some(name) => Err(format!("\"{english}\" has no placeholder {{{name}}}")),
        None => Ok(translation),
    }
}
