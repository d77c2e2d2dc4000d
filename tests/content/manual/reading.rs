//! Reads what the manual says, and what the code says where no public item tells.

use std::collections::BTreeSet;
use std::fs;

pub type Names = BTreeSet<String>;

pub fn names(all: impl IntoIterator<Item = impl ToString>) -> Names {
    all.into_iter().map(|it| it.to_string()).collect()
}

pub fn read(path: &str) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// A file as one line, so that it does not matter where a sentence is wrapped.
pub fn unwrapped(path: &str) -> String {
    Vec::from_iter(read(path).split_whitespace()).join(" ")
}

fn between(path: &str, text: &str, start: &str, end: &str) -> String {
    let found = text.split_once(start).and_then(|(_, rest)| rest.split_once(end));
    found.unwrap_or_else(|| panic!("{path} has no text from {start:?} to {end:?}")).0.to_string()
}

/// The text of a file between two phrases.
pub fn passage(path: &str, start: &str, end: &str) -> String {
    between(path, &unwrapped(path), start, end)
}

/// The first word of each span between two of these quotes, without TOML's brackets.
fn first_words(text: &str, quote: char) -> Names {
    let spans = text.split(quote).skip(1).step_by(2);
    names(spans.filter_map(|span| span.trim_matches(['[', ']']).split([' ', '=']).next()))
}

/// The names that a page writes as code between two phrases.
pub fn listed(path: &str, start: &str, end: &str) -> Names {
    first_words(&passage(path, start, end), '`')
}

/// The names in the first column of the first table after a phrase.
pub fn first_column(path: &str, start: &str) -> Names {
    let text = read(path);
    let (_, rest) = text.split_once(start).unwrap_or_else(|| panic!("{path} lacks {start:?}"));

    let table = rest.lines().skip_while(|line| !line.starts_with("|---"));
    let rows = table.map_while(|line| line.strip_prefix('|')?.split('|').next());
    rows.flat_map(|cell| first_words(cell, '`')).collect()
}

/// The first word of the first string on each line of a source file between two markers.
pub fn literals(path: &str, start: &str, end: &str) -> Names {
    let code = between(path, &read(path), start, end);
    names(code.lines().filter_map(|line| line.split('"').nth(1)?.split(' ').next()))
}

/// The fields of a struct, as Serde names them.
pub fn fields(path: &str, name: &str) -> Names {
    let code = between(path, &read(path), &format!("struct {name} {{"), "\n}");
    let mut fields = Names::new();
    let mut renamed = None;

    for line in code.lines().map(str::trim).filter(|line| !line.starts_with("//")) {
        if let Some((_, rest)) = line.split_once("rename = \"") {
            renamed = rest.split('"').next();
        } else if let Some((field, _)) = line.split_once(": ") {
            fields.extend(renamed.take().or(field.rsplit(' ').next()).map(String::from));
        }
    }
    fields
}
