//! Reads the project's Rust sources as text, in the layout that rustfmt gives them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The source folders of the engine, the core and the main crate. Their module paths do not overlap.
const FOLDERS: [&str; 3] = ["crates/engine/src", "crates/core/src", "src"];

pub struct Source {
    /// The path below the package's `src`, with `/` as the separator.
    pub path: String,
    pub text: String,
}

impl Source {
    /// The lines of code, without comments and without the top-level items that only tests compile.
    pub fn code(&self) -> impl Iterator<Item = &str> {
        let lines = self.text.lines().map(|line| line.split("//").next().unwrap_or_default());
        let mut is_in_test_item = false;
        lines.map(str::trim_end).filter(move |line| {
            is_in_test_item |= *line == "#[cfg(test)]";
            let is_code = !is_in_test_item && !line.is_empty();
            is_in_test_item &= !ends_top_level_item(line);
            is_code
        })
    }

    /// True if the code has this text, even inside a string, where its quotes are escaped.
    pub fn contains(&self, text: &str) -> bool {
        let escaped = text.replace('"', "\\\"");
        self.code().any(|line| line.contains(text) || line.contains(&escaped))
    }

    /// The functions, each with its name and the number of lines in its body.
    pub fn functions(&self) -> Vec<(String, usize)> {
        let indent = |line: &str| line.len() - line.trim_start().len();
        let lines: Vec<&str> = self.code().collect();
        let begins = |line: &str| {
            let rest = without_visibility(line.trim_start());
            let rest = rest.trim_start_matches("const ").trim_start_matches("async ");
            rest.strip_prefix("fn ")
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

    /// The files that this one refers to through paths that start with `crate` or `super`.
    pub fn imports(&self) -> BTreeSet<String> {
        let code = self.code().collect::<Vec<_>>().join(" ");
        let starts = code.match_indices("crate::").chain(code.match_indices("super::"));
        let outermost = starts.filter(|(at, _)| !code[..*at].ends_with("::"));
        outermost.flat_map(|(at, _)| expand(&code[at..])).map(|path| self.file_of(&path)).collect()
    }

    /// The file of the innermost module in a path.
    fn file_of(&self, path: &str) -> String {
        let mut parts: Vec<&str> = self.path.trim_end_matches(".rs").split('/').collect();
        for part in path.split("::") {
            match part {
                "crate" => parts.clear(),
                "super" => drop(parts.pop()),
                _ => parts.push(part),
            }
        }

        let mut files = (1..=parts.len()).rev().map(|length| parts[..length].join("/") + ".rs");
        let exists = |file: &String| FOLDERS.iter().any(|it| Path::new(it).join(file).exists());
        // An item of the crate's root, such as an exported macro, has no module of its own.
        files.find(exists).unwrap_or_else(|| self.path.clone())
    }
}

/// True for the last line of an item that is not indented, such as `mod tests;` or a closing brace.
fn ends_top_level_item(line: &str) -> bool {
    !line.starts_with(' ') && line.ends_with([';', '}'])
}

fn without_visibility(item: &str) -> &str {
    let restricted = item.strip_prefix("pub(").and_then(|rest| rest.split_once(") "));
    restricted.map(|(_, rest)| rest).or(item.strip_prefix("pub ")).unwrap_or(item)
}

/// The paths that some text starts with: one, or one for each member of a group such as `a::{b, c::d}`.
fn expand(text: &str) -> Vec<String> {
    let is_in_path = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
    let (prefix, rest) = text.split_at(text.find(|c| !is_in_path(c)).unwrap_or(text.len()));
    if !(prefix.ends_with("::") && rest.starts_with('{')) {
        return vec![prefix.to_string()];
    }
    let (mut paths, mut depth) = (Vec::new(), 0);
    for (at, c) in rest.char_indices() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        match (c, depth) {
            (_, 0) => break,
            ('{' | ',', 1) => {
                let members = expand(rest[at + 1..].trim_start());
                let members = members.iter().filter(|member| !member.is_empty());
                paths.extend(members.map(|member| format!("{prefix}{member}")));
            }
            _ => {}
        }
    }
    paths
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

pub fn sources() -> Vec<Source> {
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
