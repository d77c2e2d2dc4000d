//! The manual's pages, as its index lists them.

use super::links::SITE;

/// The pages for one kind of reader.
pub struct Group<'a> {
    pub title: &'a str,
    pub entries: Vec<Entry<'a>>,
}

/// A row of the index.
#[derive(PartialEq)]
pub struct Entry<'a> {
    /// The name of its file in `docs/`.
    pub file: &'a str,
    pub title: &'a str,
    pub about: &'a str,
}

impl Entry<'_> {
    /// True for the scenario reference. The site already has it as a page whose examples can be run.
    pub(crate) fn is_reference(&self) -> bool {
        self.file == "scenarios.md"
    }

    /// The link to this page from the manual's folder.
    pub fn address(&self) -> String {
        if self.is_reference() {
            return format!("{SITE}reference.html");
        }
        format!("{}.html", self.file.trim_end_matches(".md"))
    }
}

/// Reads the index, in which each subheading is followed by a table of pages.
pub fn read(index: &str) -> Vec<Group<'_>> {
    let mut groups: Vec<Group> = Vec::new();
    for line in index.lines() {
        match (line.strip_prefix("## "), groups.last_mut()) {
            (Some(title), _) => groups.push(Group { title, entries: Vec::new() }),
            (None, Some(group)) => group.entries.extend(row(line)),
            (None, None) => {}
        }
    }
    groups
}

/// Reads `| [TITLE](FILE) | ABOUT |`.
fn row(line: &str) -> Option<Entry<'_>> {
    let (title, rest) = line.strip_prefix("| [")?.split_once("](")?;
    let (file, about) = rest.strip_suffix(" |")?.split_once(") | ")?;
    Some(Entry { file, title, about })
}
