//! The template of the languages is what the sources say, and the languages fit it.

use crate::generated;
use quorarium::language::file::File;
use quorarium::language::{LANGUAGES, Table};
use quorarium::lesson::course::{COURSE, lessons};
use quorarium::session::open::open_scenario;
use quorarium::web::action::UiAction;
use quorarium::{catalog, presets};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The sections that come from sources, each with the beginnings of its paths. A file belongs to the first that names it.
#[rustfmt::skip]
const ROOMS: [(&str, &[&str]); 7] = [
    ("find-page", &["src/web/find", "src/render/undecided"]),
    ("multi-raft-page", &["src/web/fleet", "src/render/fleet"]),
    ("speed-page", &["src/web/speed"]),
    ("compare-page", &["src/web/compare"]),
    ("services-page", &["src/render/etcd", "src/render/recipes"]),
    ("interface", &["src/web", "src/render", "src/session/why", "src/session/scene.rs", "src/session/branch_name"]),
    ("simulation", &["crates/engine/src/sim/world/actions", "crates/engine/src/sim/world/effects", "crates/engine/src/sim/world/requests", "crates/engine/src/sim/world/scheduler", "crates/engine/src/sim/trace", "crates/engine/src/sim/world/after_event", "crates/engine/src/protocol/headline", "crates/engine/src/protocol/fact"]),
];

/// What is written for files and other people's pages, and stays English.
const NEVER_SHOWN: &[&str] = &[
    "css.rs",
    "css/selector.rs",
    "css/value.rs",
    "flatten.rs",
    "png.rs",
    "tests.rs",
    "test_support.rs",
    "reference.rs",
    "hero.rs",
    "mermaid.rs",
    "still.rs",
    "stylesheet.rs",
    "svg.rs",
    "icon.rs",
    "embed/command.rs",
    "embed/messages.rs",
];

/// The first words of statements and actions that the page puts together.
const COMMANDS: &str = "switch deliver drop delay duplicate restart heal isolate timeout branch partition cluster choose seek heartbeats only wipe resume \
    set snapshot transfer promote remove cut retry press spacing";

/// Text that readers see, although it looks like a list of CSS classes, a statement or a name.
const PROSE: &[&str] = &[
    "{name} in flight",
    "snapshot up to {place} {1}",
    "waiting for a reply",
    "{command} waiting for a reply",
    "resumes",
    "{value} in 1 step",
    "{value} in {steps} steps",
    "fewer steps",
    "on {name}",
    "no value to propose",
];

/// Strings that look like prose, but are never shown.
#[rustfmt::skip]
const NO_PROSE: &[&str] = &[
    "enough translated", "enough", "ok", "hol", "cell hol", "cell none", "cell none saved", "role now", "role", "quorum first", "row", "row gone", "row off",
    "nm tiny", "nm small", "lk", "lk cut", "hand-back", "fits", "tame", "stagebox", "stagebox unread", "stagebox beside", "asking", "line", "line fired",
    "field", "field mono", "i bad", "next page", "previous page", "raft", "raft/figure-8", "kubectl", "key=value", "get key", "get", "set", "apply web replicas=3",
    "the page has no element #app to run in", "the worker's code did not come", "this action does not produce an event", "{what} auto",
    "full", "open", "same", "other", "command", "Escape", "Digit", "Home", "End", "Arrow", "Option::is_none", "open this scenario",
    "the worker could not decode its job", "the page has fetched the protocol", "find a bug rule off model checker explore adversary flp",
];

fn files(path: &Path) -> Vec<String> {
    let Ok(entries) = fs::read_dir(path) else {
        return vec![path.to_string_lossy().replace('\\', "/")];
    };
    let mut all: Vec<String> = entries.flat_map(|entry| files(&entry.unwrap().path())).collect();
    all.sort();
    all
}

/// The string literals of a source before its tests, each with whether it stands alone in braces, as text does in `html!`.
fn literals(source: &str) -> Vec<(String, bool)> {
    let code = source
        .split("#[cfg(test)]")
        .next()
        .unwrap()
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"));
    let code = code.collect::<Vec<_>>().join("\n").replace("'\"'", "");
    let (mut all, mut letters) = (Vec::new(), code.char_indices().peekable());
    while let Some((start, _)) = letters.find(|(_, it)| *it == '"') {
        let mut text = String::new();
        while let Some((_, letter)) = letters.next_if(|(_, it)| *it != '"') {
            match (letter, letters.next_if(|_| letter == '\\').map(|(_, it)| it)) {
                (_, Some('\n')) => while letters.next_if(|(_, it)| *it == ' ').is_some() {},
                (_, Some('n')) => text.push('\n'),
                (letter, escaped) => text.push(escaped.unwrap_or(letter)),
            }
        }
        let end = letters.next().map_or(code.len(), |(at, _)| at + 1);
        all.push((text, code[..start].ends_with("{ ") && code[end..].starts_with(" }")));
    }
    all
}

/// A sentence with a plain name for each place, and the words that stand in a place without a value.
fn rows(text: &str) -> Vec<String> {
    let mut parts = text.trim().split('{');
    let (mut rows, mut unnamed) = (vec![parts.next().unwrap().to_string()], 0);
    for (place, after) in parts.filter_map(|part| part.split_once('}')) {
        rows.extend(place.split_once('|').map(|(_, otherwise)| otherwise.to_string()));
        let name = place.split([':', '|']).next().unwrap();
        unnamed += usize::from(name.is_empty());
        rows[0] += &format!(
            "{{{}}}{after}",
            if name.is_empty() { unnamed.to_string() } else { name.to_string() }
        );
    }
    rows
}

/// True for what people read, unlike class names, selectors, actions, paths and statements.
fn is_prose(text: &str, is_text: bool, styles: &str) -> bool {
    if PROSE.contains(&rows(text)[0].as_str()) {
        return true;
    }
    let own: Vec<&str> = text
        .split('}')
        .filter_map(|it| it.split('{').next())
        .flat_map(str::split_whitespace)
        .collect();
    let is_word = |it: &&str| {
        it.trim_matches(|it: char| !it.is_alphabetic())
            .chars()
            .filter(char::is_ascii_lowercase)
            .count()
            >= 2
    };
    let is_code = ["#/", "=\"", "data-", "[", "{{", "<", "-width", "-height", "prefers-"]
        .iter()
        .any(|it| text.contains(it))
        || text.starts_with(['.', '#', ':'])
        || text.starts_with('M')
            && text[1..].starts_with(|it: char| it.is_ascii_digit() || "-{".contains(it))
        || ["}{", "speed performance", "a client received a message", "{headline} {says}"]
            .iter()
            .any(|it| text.contains(it))
        || text.starts_with(char::is_lowercase)
            && (text.contains('\n')
                || UiAction::parse(&text.replace("{", "").replace("}", "")).is_some());
    let first = text.split(' ').next().unwrap();
    let is_statement = format!(" {COMMANDS} ").contains(&format!(" {first} "))
        && text.contains('{')
        && !text.contains(" of ");
    let is_code = is_code
        || is_statement
        || text.contains("\n") && !text.ends_with('.')
        || NO_PROSE.contains(&text.trim());
    let is_class = own.iter().all(|it| styles.contains(&format!(".{it}")));
    let is_name = !text.contains(' ')
        && (!text.starts_with(char::is_uppercase) || text[1..].contains(char::is_uppercase));
    own.iter().any(is_word) && !is_code && (is_text || !is_class && !is_name)
}

/// Below a headline only so much of a reason is shown.
fn first_sentence(text: &str) -> &str {
    text.find(". ").map_or(text, |end| &text[..=end])
}

fn template() -> String {
    let read = |path: &String| fs::read_to_string(path).unwrap().replace("\r\n", "\n");
    let styles: String =
        files(Path::new("static")).iter().filter(|it| it.ends_with(".css")).map(read).collect();
    let mut sections: Vec<(&str, Vec<String>)> =
        ROOMS.iter().map(|(name, _)| (*name, Vec::new())).collect();
    for path in [files(Path::new("src")), files(Path::new("crates/engine/src"))].concat() {
        let room = ROOMS.iter().position(|(_, paths)| paths.iter().any(|it| path.starts_with(it)));
        if let Some(room) = room
            .filter(|_| path.ends_with(".rs") && !NEVER_SHOWN.iter().any(|it| path.ends_with(it)))
        {
            let prose = literals(&read(&path))
                .into_iter()
                .filter(|(text, is_text)| is_prose(text, *is_text, &styles));
            sections[room].1.extend(prose.map(|(text, _)| text));
        }
    }
    let parts = COURSE.iter().flat_map(|part| [part.title, part.says]);
    let labs = catalog::entries().flat_map(|entry| [entry.title, entry.description]);
    let titles = parts.chain(labs).chain(lessons().map(|it| it.title)).map(str::to_string);
    sections.insert(
        2,
        ("titles", titles.chain(presets::PRESETS.iter().map(|it| it.title())).collect()),
    );
    let (mut options, mut rules) = (Vec::new(), Vec::new());
    for protocol in catalog::loaded() {
        let (name, own) = (protocol.profile().name, catalog::own_rules(protocol));
        let steps = own.iter().flat_map(|rule| [rule.what, rule.why, first_sentence(rule.why)]);
        let mut sentences: Vec<String> =
            protocol.headlines().into_iter().chain(steps).map(str::to_string).collect();
        let folder = format!("crates/engine/src/protocols/{}", name.replace('-', "_"));
        for path in files(Path::new(&folder))
            .iter()
            .filter(|it| it.ends_with("headlines.rs") || it.ends_with("inspect.rs"))
        {
            sentences.extend(
                literals(&read(path))
                    .into_iter()
                    .map(|it| it.0)
                    .filter(|it| is_prose(it, false, &styles)),
            );
        }
        sections.push((name, sentences));
        let session = open_scenario(&format!("cluster {name} 3")).unwrap().session;
        options.extend(session.options().iter().map(|(option, _)| option.description.to_string()));
        rules.extend(
            own.iter()
                .map(|rule| rule.says)
                .chain(session.invariants().iter().map(|it| it.says))
                .map(str::to_string),
        );
    }
    sections.extend([("options", options), ("rules-and-invariants", rules)]);
    // What several sections say stands in the first, so those come first that every language should have.
    let first = ["interface", "simulation", "titles", "raft", "register"];
    sections.sort_by_key(|(name, _)| first.iter().position(|it| it == name).unwrap_or(first.len()));
    let mut seen = BTreeSet::from([String::new()]);
    let mut text = "# Every sentence of the page, to be copied as <language>.toml: see docs/languages.md. A test writes this file.\nname = \"\"\n".to_string();
    for (name, sentences) in sections {
        text += &format!("\n[{name}]\n");
        let has_words = |it: &String| {
            it.split('}').any(|it| it.split('{').next().unwrap().contains(char::is_alphabetic))
        };
        let new = sentences
            .iter()
            .flat_map(|it| rows(it))
            .filter(|it| has_words(it) && seen.insert(it.clone()));
        text.extend(new.map(|it| format!("{} = \"\"\n", serde_json::json!(it))));
    }
    text
}

#[test]
fn the_template_has_the_sentences_of_the_sources() {
    generated::check("content/languages/template.toml", &template());
}

fn file(tag: &str) -> File {
    File::read(&fs::read_to_string(format!("content/languages/{tag}.toml")).unwrap()).unwrap()
}

/// Rows can be there and never fit, so this reads what runs really say.
#[test]
fn every_language_tells_the_stories_of_raft_and_of_the_register() {
    let mut said = BTreeSet::new();
    for preset in ["half-done-write", "split-vote", "isolated-leader", "figure-8", "two-writers"] {
        let preset = presets::PRESETS.iter().find(|it| it.name == preset).unwrap();
        let mut session = open_scenario(preset.text).unwrap().session;
        for line in session.tell(1, session.last_step()) {
            session.seek(line.event.step);
            said.extend([session.scene().headline, line.says, line.why]);
        }
    }
    for (tag, _) in &LANGUAGES[1..] {
        let table = Table::new(file(tag).rows());
        let pieces = said.iter().flat_map(|text| table.translate(text));
        let english: BTreeSet<String> =
            pieces.filter(|it| it.is_english).map(|it| it.text).collect();
        assert!(english.is_empty(), "{tag}: {english:#?}");
    }
}

#[test]
fn what_is_wrong_in_a_table_has_its_line_and_what_it_lacks_is_listed() {
    let wrong = |text: &str| File::read(text).err().unwrap().remove(0);
    let error = wrong("name = \"x\"\n[raft]\n\n\"{me} leads.\" = \"{ich} führt.\"");
    assert_eq!((error.line, &*error.message), (4, "\"{me} leads.\" has no placeholder {ich}"));
    assert!(wrong("[raft]").message.contains("its own name"));
    assert_eq!(wrong("name = \"x\"\n[raft").line, 2);
    let file = File::read("name = \"x\"\n[any]\n\"Share\" = \"Teilen\"\n\"Copy\" = \"\"").unwrap();
    let english: Vec<String> = file.untranslated().into_iter().flat_map(|it| it.2).collect();
    assert!(english.contains(&"Copy".to_string()) && !english.contains(&"Share".to_string()));
}

#[test]
fn a_row_for_the_current_wording_wins_over_a_migrated_row() {
    let translate = |rows: &str| {
        Table::new(File::read(&format!("name = \"x\"\n{rows}")).unwrap().rows()).whole("Continue")
    };
    let (old, new) = ("\"Go on\" = \"alt\"", "\"Continue\" = \"neu\"");
    assert_eq!(translate(&format!("[a]\n{old}")).as_deref(), Some("alt"));
    assert_eq!(translate(&format!("[a]\n{old}\n\"Continue\" = \"\"")).as_deref(), Some("alt"));
    for rows in [format!("[a]\n{old}\n[b]\n{new}"), format!("[a]\n{new}\n[b]\n{old}")] {
        assert_eq!(translate(&rows).as_deref(), Some("neu"));
    }
}
