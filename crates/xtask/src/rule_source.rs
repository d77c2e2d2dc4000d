//! Finds the function that cites each rule, which the page shows next to the rule.
//!
//! The package's tests also include this file, to check that every rule of every protocol is found. The sources must be
//! formatted by rustfmt, because a function is assumed to end at a brace with the same indentation as its first line.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The maximum length of an excerpt, in lines. A longer function is cut down to the part around the citation.
const LINES_MAX: usize = 60;

/// A part of a source file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Excerpt {
    /// The file, from the root of the project.
    pub file: String,
    /// The number of the first line.
    pub first: usize,
    /// The zero-based line of the excerpt that cites the rule.
    pub cites: usize,
    /// The lines.
    pub text: String,
}

impl Excerpt {
    /// The citation's file name and line, as the engine's `Site` spells them.
    fn site(&self) -> String {
        let file = self.file.rsplit('/').next().unwrap_or_default();
        format!("{file}:{}", self.first + self.cites)
    }
}

/// The folders that contain one subfolder per protocol or service.
const FOLDERS: [&str; 2] = ["crates/engine/src/protocols", "crates/core/src/services"];

/// The folder of code that all services share, which is not itself a service.
const SHARED: &str = "recipe";

/// The names of all protocols and services. Their folders have a profile, unlike those of the recipes and the consoles.
pub fn protocols(root: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(root.join(FOLDERS[0]))?.chain(fs::read_dir(root.join(FOLDERS[1]))?) {
        let path = entry?.path();
        if path.join("profile.rs").is_file() {
            names.extend(path.file_name().map(|name| name.to_string_lossy().into_owned()));
        }
    }
    names.sort();
    Ok(names)
}

/// The excerpt for each cited rule of a protocol, by the rule's ID. If several lines cite a rule,
/// each also has an excerpt under `ID@FILE:LINE`, so that the page can show the one that ran.
pub fn of_protocol(root: &Path, module: &str) -> io::Result<BTreeMap<String, Excerpt>> {
    let Ok(service) = fs::read_to_string(root.join(FOLDERS[1]).join(module).with_extension("rs"))
    else {
        return of_engine_protocol(root, module);
    };
    // A service has the rules of its protocol too.
    let below = service.split_once("const ON:").and_then(|(_, rest)| rest.split('"').nth(1));
    let mut all = of_protocol(
        root,
        below.ok_or_else(|| io::Error::other("the service does not name its protocol"))?,
    )?;
    all.extend(of_folders(root, &[module, SHARED].map(|it| root.join(FOLDERS[1]).join(it)))?);
    Ok(all)
}

/// A protocol also has the rules of the protocols that its node is built from.
fn of_engine_protocol(root: &Path, module: &str) -> io::Result<BTreeMap<String, Excerpt>> {
    let folder = root.join(FOLDERS[0]).join(module);
    let node = fs::read_to_string(folder.join("node.rs"))?;
    let mut all = of_folders(root, &[folder])?;
    for other in protocols(root)? {
        if other != module && node.contains(&format!("use crate::protocols::{other}::")) {
            all.extend(of_engine_protocol(root, &other)?);
        }
    }
    Ok(all)
}

fn of_folders(root: &Path, folders: &[PathBuf]) -> io::Result<BTreeMap<String, Excerpt>> {
    let mut paths = Vec::new();
    for folder in folders {
        rust_files(folder, &mut paths)?;
    }
    paths.extend(folders.iter().map(|it| it.with_extension("rs")).filter(|it| it.is_file()));
    paths.sort();

    let mut tables = Vec::new();
    let mut files = Vec::new();
    for path in paths {
        let text = fs::read_to_string(&path)?;
        let name = path.strip_prefix(root).unwrap_or(&path).to_string_lossy().replace('\\', "/");
        match name.strip_suffix("/rules.rs") {
            Some(folder) => tables.push(Table::read(folder, &text)),
            None => files.push((name, text)),
        }
    }

    let mut excerpts = BTreeMap::new();
    for table in &tables {
        for (constant, id) in &table.rules {
            // Two tables may use one name. In a file, it means the rule of the nearest table.
            let means_this_rule = |(file, _): &&(String, String)| {
                let around = tables.iter().filter(|it| file.starts_with(&it.folder));
                let nearest = around.max_by_key(|it| it.folder.len());
                nearest
                    .is_none_or(|it| it.folder == table.folder || !it.rules.contains_key(constant))
            };
            let files: Vec<_> = files.iter().filter(means_this_rule).collect();
            excerpts.extend(cited(&files, constant).map(|excerpt| (id.clone(), excerpt)));

            let sites = citations(&files, constant);
            if sites.len() > 1 {
                excerpts.extend(sites.into_iter().map(|it| (format!("{id}@{}", it.site()), it)));
            }
        }
    }
    Ok(excerpts)
}

/// The rules of one `rules.rs`.
struct Table {
    folder: String,
    /// The ID of each rule, by the name of its constant.
    rules: BTreeMap<String, String>,
}

impl Table {
    fn read(folder: &str, text: &str) -> Table {
        let module = folder.rsplit('/').next().unwrap_or_default();
        Table { folder: folder.to_string(), rules: rules_in(text, &module.replace('_', "-")) }
    }
}

fn rust_files(folder: &Path, found: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            rust_files(&path, found)?;
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    Ok(())
}

/// The rules that a file defines, as lines of its table: `NAME = "id"`.
fn rules_in(text: &str, protocol: &str) -> BTreeMap<String, String> {
    let rule = |line: &str| {
        let (constant, rest) = line.trim().split_once(" = \"")?;
        let is_constant = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
        let id = rest.split('"').next()?;
        constant
            .chars()
            .all(is_constant)
            .then(|| (constant.to_string(), format!("{protocol}.{id}")))
    };
    text.lines().filter_map(rule).collect()
}

/// The first function that cites a rule, or else the first that checks whether the rule is on.
fn cited(files: &[&(String, String)], constant: &str) -> Option<Excerpt> {
    let first = citations(files, constant).into_iter().next();
    first.or_else(|| uses(files, &format!("&{constant}")).into_iter().next())
}

fn citations(files: &[&(String, String)], constant: &str) -> Vec<Excerpt> {
    uses(files, &format!("cite(&{constant}"))
}

/// The function around each line that has these words.
fn uses(files: &[&(String, String)], words: &str) -> Vec<Excerpt> {
    let mut excerpts = Vec::new();
    for (file, text) in files.iter().filter(|(_, text)| text.contains(words)) {
        let lines: Vec<&str> = text.lines().collect();
        let found = (0..lines.len()).filter(|at| names(lines[*at], words));
        excerpts.extend(found.filter_map(|at| excerpt(file, &lines, at)));
    }
    excerpts
}

/// True if a line contains these words, other than as the prefix of a longer identifier.
fn names(line: &str, words: &str) -> bool {
    let mut rests = line.match_indices(words).map(|(at, _)| &line[at + words.len()..]);
    rests.any(|rest| !rest.starts_with(|c: char| c.is_alphanumeric() || c == '_'))
}

fn excerpt(file: &str, lines: &[&str], at: usize) -> Option<Excerpt> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let is_fn = |line: &str| {
        let words = line.trim_start();
        words.starts_with("fn ") || (words.starts_with("pub") && words.contains(" fn "))
    };
    let signature = (0..=at).rev().find(|line| is_fn(lines[*line]))?;
    let depth = indent(lines[signature]);
    let ends = |line: &&str| indent(line) == depth && line.trim_start().starts_with('}');
    let length = lines[signature..].iter().position(ends)?;
    let belongs =
        |line: &&&str| line.trim_start().starts_with("///") || line.trim_start().starts_with("#[");
    let above = lines[..signature].iter().rev().take_while(belongs).count();
    let (mut first, mut last) = (signature - above, signature + length);
    if last - first >= LINES_MAX {
        first = first.max(at.saturating_sub(LINES_MAX / 2));
        last = last.min(first + LINES_MAX - 1);
    }
    let text: Vec<&str> = lines[first..=last]
        .iter()
        .map(|line| line.get(depth..).unwrap_or(line.trim_start()))
        .collect();
    Some(Excerpt {
        file: file.to_string(),
        first: first + 1,
        cites: at - first,
        text: text.join("\n"),
    })
}
