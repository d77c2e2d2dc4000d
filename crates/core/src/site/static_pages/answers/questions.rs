//! Reads the files of `content/questions/`.

use crate::site::static_pages::File;
use serde::Deserialize;
use std::collections::BTreeMap;

/// The questions that one place answers.
#[derive(Default)]
pub(super) struct Questions {
    pub file: String,
    /// The protocols and the topics that the questions may leave unsaid.
    pub about: String,
    pub texts: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Tables {
    lesson: BTreeMap<String, Table>,
    rule: BTreeMap<String, Table>,
    choice: BTreeMap<String, Table>,
}

/// The parts of one lesson, or the rules or design choices of one protocol.
#[derive(Deserialize)]
struct Table {
    #[serde(default)]
    about: String,
    #[serde(flatten)]
    places: BTreeMap<String, Vec<String>>,
}

impl Tables {
    /// Each table, with the start that the ids of its places share.
    fn with_prefixes(self) -> impl Iterator<Item = (String, Table)> {
        let lessons = self.lesson.into_iter().map(|(id, it)| (format!("lesson:{id}/"), it));
        let rules = self.rule.into_iter().map(|(name, it)| (format!("rule:{name}."), it));
        let choices = self.choice.into_iter().map(|(name, it)| (format!("choice:{name}/"), it));
        lessons.chain(rules).chain(choices)
    }
}

/// The questions of all files, by the id of their place.
pub(super) fn read(files: &[File]) -> Result<BTreeMap<String, Questions>, String> {
    let mut all = BTreeMap::new();
    for (file, text) in files {
        let tables: Tables = toml::from_str(text).map_err(|error| format!("{file}: {error}"))?;

        for (prefix, table) in tables.with_prefixes() {
            for (key, texts) in table.places {
                let id = format!("{prefix}{key}");
                let questions = Questions { file: file.clone(), about: table.about.clone(), texts };
                if let Some(Questions { file: other, .. }) = all.insert(id.clone(), questions) {
                    return Err(format!(
                        "{other} and {file} both have questions for {id}: merge them"
                    ));
                }
            }
        }
    }
    Ok(all)
}
