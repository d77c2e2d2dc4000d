//! Sources by the names that a student knows. Rules, JSON and the list of rules keep the short, exact form, such as "PMS §2.2".

use crate::catalog::about;
use quorarium_engine::sim::trace::{SIMULATION, TraceLine};
use quorarium_engine::translation::lookup;

/// The name of a rule's or an invariant's source, or its translation if it has one.
pub fn source_name(section: &str) -> String {
    if lookup(section) != section {
        return lookup(section).to_string();
    }
    let (adapted, section) = match section.strip_prefix("Our own rule, after ") {
        Some(rest) => ("Adapted from ", rest),
        None => ("", section),
    };
    adapted.to_string() + &distinct(section.split("; ").map(work_name))
}

/// The sources of all the rules that a step applied.
pub fn sources(line: &TraceLine) -> String {
    match line.event.citations.is_empty() {
        true => lookup(SIMULATION).to_string(),
        false => distinct(line.event.citations.iter().map(|it| source_name(it.rule.section))),
    }
}

/// A section number stays. The name of a file or a function is left out.
fn work_name(source: &str) -> String {
    let (head, detail) = source.split_once(", ").unwrap_or((source, ""));
    let work = head.split(" §").next().unwrap_or(head);
    let name = about::sources().rows().find(|(short, _)| *short == work).map(|(_, name)| *name);
    let is_in_word =
        |pair: &[u8]| pair[0].is_ascii_lowercase() && matches!(pair[1], b'.' | b'A'..=b'Z');
    let is_code = detail.as_bytes().windows(2).any(is_in_word) && !detail.contains("step ");
    match name {
        Some(name) if work == head => name.to_string(),
        Some(name) => format!("{name}{}", &source[work.len()..]),
        None if is_code => format!("{head}'s source code"),
        None => source.to_string(),
    }
}

fn distinct(names: impl Iterator<Item = String>) -> String {
    let mut all: Vec<String> = Vec::new();
    for name in names {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all.join("; ")
}
