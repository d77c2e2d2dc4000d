//! The invariants of the architecture, held by a test: which room may know which, what the simulation may not touch,
//! and that every rule and every file says what it is for.
#![cfg(not(target_arch = "wasm32"))]

use quorarium::catalog;
use quorarium::protocols::all_protocols;
use quorarium::session::runner::run_scenario;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The rooms, from the one that everybody may know to those that nobody may know.
const FLOORS: &[&[&str]] = &[
    &["protocol", "translation"],
    &["machine", "protocols/"],
    &["protocols.rs"],
    &["sim"],
    &["fleet", "text"],
    &["scenario", "presets.rs"],
    &["services", "language"],
    &["catalog.rs"],
    &["session"],
    &["render"],
    &["compare", "experiment", "find"],
    &["lesson", "link"],
    &["reference.rs"],
    &["web", "cli", "api", "npm", "deprecated", "main.rs", "lib.rs"],
];

/// The engine, and what is above it.
const FOLDERS: [&str; 2] = ["crates/engine/src", "src"];

/// The longest function and the largest type. A file may be as long as its subject: a table of rules is one thing.
const FUNCTION_LINES_MAX: usize = 90;
const FIELDS_MAX: usize = 25;

struct Source {
    /// Path below the package's `src`, with `/`.
    path: String,
    text: String,
}

impl Source {
    /// Lines that are code: no comments, and nothing from the first test module on.
    fn code(&self) -> impl Iterator<Item = &str> {
        let lines = self.text.lines().take_while(|line| !line.starts_with("#[cfg(test)]"));
        lines
            .map(|line| line.split("//").next().unwrap_or_default())
            .filter(|line| !line.trim().is_empty())
    }

    /// What this word begins, such as functions, each with its number of lines of code between the braces. Sources are read
    /// as rustfmt leaves them: a block ends with a brace as far in as it began.
    fn blocks(&self, word: &str) -> Vec<(String, usize)> {
        let indent = |line: &str| line.len() - line.trim_start().len();
        let lines: Vec<&str> = self.code().collect();
        let begins = |line: &str| {
            let rest = line.trim_start().trim_start_matches("pub").trim_start_matches("(super)");
            let rest = rest.trim_start().trim_start_matches("const ").trim_start_matches("async ");
            rest.strip_prefix(word)
                .map(|name| name.split(['(', '<', ' ', ';']).next().unwrap().to_string())
        };
        let blocks = lines.iter().enumerate().filter_map(|(at, line)| {
            let name = begins(line).filter(|_| !line.ends_with(';'))?;
            let body = lines[at..].iter().skip_while(|line| !line.ends_with('{')).skip(1);
            let is_inside = |inner: &&&str| indent(inner) > indent(line);
            Some((name, body.take_while(is_inside).count()))
        });
        blocks.collect()
    }

    fn floor(&self) -> usize {
        let is_in = |room: &&str| match room.strip_suffix('/') {
            Some(folder) => self.path.starts_with(room) && self.path != format!("{folder}.rs"),
            None => {
                self.path == *room
                    || self.path == format!("{room}.rs")
                    || self.path.starts_with(&format!("{room}/"))
            }
        };
        let found = FLOORS.iter().position(|rooms| rooms.iter().any(is_in));
        found.unwrap_or_else(|| panic!("src/{} is in no room: add it to FLOORS", self.path))
    }
}

fn files_below(folder: &Path, ending: &str, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files_below(&path, ending, found);
        } else if path.extension().is_some_and(|extension| extension == ending) {
            found.push(path);
        }
    }
}

fn sources() -> Vec<Source> {
    let mut sources = Vec::new();
    for folder in FOLDERS {
        let mut paths = Vec::new();
        files_below(Path::new(folder), "rs", &mut paths);
        paths.sort();
        sources.extend(paths.into_iter().map(|path| Source {
            path: path.strip_prefix(folder).unwrap().to_string_lossy().replace('\\', "/"),
            text: fs::read_to_string(&path).unwrap(),
        }));
    }
    sources
}

/// The rooms that the paths of a file name, each with its line: `sim.rs`, or `protocols/raft.rs`. Paths begin at `crate` or
/// with `super`, which is followed up.
fn rooms_named(source: &Source) -> Vec<(String, &str)> {
    let module = source.path.trim_end_matches(".rs");
    let is_word = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
    let mut rooms = Vec::new();
    for line in source.code() {
        let begins = |word: &&str| word.starts_with("crate::") || word.starts_with("super::");
        for word in line.split(|c| !is_word(c)).filter(begins) {
            let mut path: Vec<&str> = module.split('/').collect();
            for part in word.split("::").filter(|part| !part.is_empty()) {
                match part {
                    "crate" => path.clear(),
                    "super" => drop(path.pop()),
                    _ => path.push(part),
                }
            }
            assert!(
                !path.is_empty(),
                "src/{}: name each room in a line of its own: {line}",
                source.path
            );
            let is_of_protocol = path[0] == "protocols"
                && path.len() > 1
                && is_file(&format!("protocols/{}.rs", path[1]));
            let room = path[..if is_of_protocol { 2 } else { 1 }].join("/");
            rooms.push((format!("{room}.rs"), line));
        }
    }
    rooms
}

fn is_file(room: &str) -> bool {
    FOLDERS.iter().any(|folder| Path::new(folder).join(room).exists())
}

#[test]
fn dependencies_point_one_way() {
    let mut wrong = Vec::new();
    for source in sources() {
        for (room, line) in rooms_named(&source) {
            let used = Source { path: room.clone(), text: String::new() };
            // A module may re-export its old names, but may not use them.
            let is_alias = line.starts_with("pub use crate::deprecated::");
            if !is_alias && is_file(&room) && used.floor() > source.floor() {
                wrong.push(format!("src/{} uses {room}: {}", source.path, line.trim()));
            }
        }
    }
    assert!(wrong.is_empty(), "a room may only know those below it:\n{}", wrong.join("\n"));
}

#[test]
fn the_simulation_touches_nothing_that_differs_between_machines() {
    const BANNED: &[&str] = &[
        "web_sys",
        "js_sys",
        "wasm_bindgen",
        "yew",
        "std::time",
        "Instant",
        "SystemTime",
        "std::thread",
        "std::fs",
        "std::net",
        "f32",
        "f64",
        "HashMap",
        "HashSet",
        "thread_rng",
        "getrandom",
        "static mut",
    ];
    let top = FLOORS.len() - 1;
    let mut wrong = Vec::new();
    // A picture is drawn in fractions of pixels, and a mean is a fraction; a state never holds one.
    let may_float = |source: &Source, word: &str| {
        ["render", "experiment"].iter().any(|room| source.path.starts_with(room))
            && word.starts_with('f')
    };
    for source in sources().into_iter().filter(|source| source.floor() < top) {
        for line in source.code() {
            let words: BTreeSet<&str> =
                line.split(|c: char| !(c.is_alphanumeric() || c == '_' || c == ':')).collect();
            for banned in BANNED {
                let found = words
                    .iter()
                    .any(|word| word == banned || word.split("::").any(|part| part == *banned));
                let found = found
                    || (banned.contains(' ') || banned.contains("::")) && line.contains(banned);
                if found && !may_float(&source, banned) {
                    wrong.push(format!("src/{}: {banned}: {}", source.path, line.trim()));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_protocol_is_named_by_its_folder_and_one_line() {
    let mut wrong = Vec::new();
    for source in sources() {
        for entry in all_protocols() {
            let module = entry.profile().name.replace('-', "_");
            let own = source.path == format!("protocols/{module}.rs")
                || source.path.starts_with(&format!("protocols/{module}/"));
            // etcd's checks of a membership change read Raft's configuration and matchIndex.
            let is_made_of_it = module == "raft"
                && (source.path.starts_with("fleet")
                    || source.path == "services/etcd/membership.rs");
            if own || is_made_of_it || source.path == "protocols.rs" {
                continue;
            }
            let names_it = |line: &&str| {
                line.contains(&format!("protocols::{module}"))
                    || line.contains(&format!("super::{module}"))
            };
            wrong.extend(
                source
                    .code()
                    .filter(names_it)
                    .map(|line| format!("src/{}: {}", source.path, line.trim())),
            );
        }
    }
    assert!(wrong.is_empty(), "only protocols.rs may name a protocol:\n{}", wrong.join("\n"));
}

#[test]
fn every_file_says_what_belongs_in_it_and_keeps_to_one_subject() {
    let mut wrong = Vec::new();
    for source in sources() {
        if !source.text.starts_with("//! ") {
            wrong.push(format!(
                "src/{} does not open with a sentence on what belongs there",
                source.path
            ));
        }
        for (name, lines) in source.blocks("fn ") {
            if lines > FUNCTION_LINES_MAX {
                wrong.push(format!("src/{}: {name} has {lines} lines", source.path));
            }
        }
        for (name, fields) in source.blocks("struct ") {
            if fields > FIELDS_MAX {
                wrong.push(format!("src/{}: {name} has {fields} fields", source.path));
            }
        }
        for banned in ["todo!(", "unimplemented!(", "#[allow", "dbg!("] {
            if source.code().any(|line| line.contains(banned)) {
                wrong.push(format!("src/{} has {banned}", source.path));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_rule_is_listed_once_cited_in_code_and_reached_by_a_scenario() {
    let mut files = Vec::new();
    files_below(Path::new("tests/data/scenarios"), "scenario", &mut files);
    let reached: BTreeSet<String> = files.iter().flat_map(|file| cited(file)).collect();
    let mut wrong = Vec::new();
    for entry in catalog::entries() {
        let kind = entry.protocol().unwrap();
        let rules = catalog::own_rules(kind);
        for (place, rule) in rules.iter().enumerate() {
            if entry.on.is_none() && !rule.id.starts_with(&format!("{}.", entry.name)) {
                wrong.push(format!("{} does not begin with its protocol's name", rule.id));
            }
            if rules[..place].iter().any(|other| other.id == rule.id) {
                wrong.push(format!("{} is listed twice", rule.id));
            }
            if rule.says.is_empty() || rule.section.is_empty() || rule.pseudocode.is_empty() {
                wrong.push(format!("{} lacks its section, its words or its pseudocode", rule.id));
            }
            if !reached.contains(rule.id) {
                wrong.push(format!("{} is cited in no scenario", rule.id));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn cited(file: &Path) -> Vec<String> {
    let text = fs::read_to_string(file).unwrap();
    let outcome = run_scenario(&text, &file.display().to_string(), true);
    outcome.steps.iter().flat_map(|step| &step.cited).map(|id| id.to_string()).collect()
}
