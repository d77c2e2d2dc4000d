//! Waits for the page's sources to change.

use std::collections::BTreeSet;
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use anyhow::{Context, Result};
use notify::{Config, Event, EventKindMask, RecommendedWatcher, RecursiveMode, Watcher as _};

use crate::sources::SOURCES;

/// Saving a file causes several events. They count as one change if no pause is longer than this.
const PAUSE: Duration = Duration::from_millis(50);

pub struct Watcher {
    root: PathBuf,
    events: Receiver<notify::Result<Event>>,
    _watcher: RecommendedWatcher,
}

impl Watcher {
    pub fn new(root: &Path) -> Result<Watcher> {
        let (sender, events) = mpsc::channel();
        let changes = Config::default().with_event_kinds(EventKindMask::CORE);
        let mut watcher = RecommendedWatcher::new(sender, changes)?;

        let root = root.canonicalize()?;
        for path in SOURCES.iter().map(|source| root.join(source)).filter(|path| path.exists()) {
            // Many editors replace a file when they save it, which would end a watch on the file.
            let watched = match path.parent().filter(|_| path.is_file()) {
                Some(folder) => watcher.watch(folder, RecursiveMode::NonRecursive),
                None => watcher.watch(&path, RecursiveMode::Recursive),
            };
            watched.with_context(|| format!("could not watch {}", path.display()))?;
        }

        Ok(Watcher { root, events, _watcher: watcher })
    }

    /// Waits until sources have been written, added or removed, and returns their paths with `/`
    /// as the separator.
    pub fn wait(&self) -> BTreeSet<String> {
        let mut paths = BTreeSet::new();
        while paths.is_empty() {
            let more = iter::from_fn(|| self.events.recv_timeout(PAUSE).ok());
            for event in self.events.iter().take(1).chain(more) {
                match event {
                    Ok(event) => paths.extend(event.paths.iter().filter_map(|it| self.source(it))),
                    Err(error) => eprintln!("warning: an edit may have been missed: {error}"),
                }
            }
        }

        println!();
        paths.iter().for_each(|path| println!("changed: {path}"));
        if paths.iter().any(|path| path.starts_with("crates/xtask/")) {
            println!("restart the server to use the changes to xtask itself");
        }
        paths
    }

    fn source(&self, path: &Path) -> Option<String> {
        let inside = path.strip_prefix(&self.root).ok()?;
        let is_source = SOURCES.iter().any(|source| inside.starts_with(source));
        let is_edit = path.is_dir() || !is_temporary(path.file_name()?.to_str()?);

        let ending = if path.is_dir() { "/" } else { "" };
        (is_source && is_edit).then(|| inside.to_string_lossy().replace('\\', "/") + ending)
    }
}

/// True for the backups, locks and swap files that editors write beside a source.
fn is_temporary(name: &str) -> bool {
    name.starts_with(['.', '#'])
        || name.ends_with('~')
        || !name.contains('.')
        || name.contains(".tmp")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::output::write_into;
    use std::{env, fs, process};

    #[test]
    fn written_added_and_removed_files_count_but_those_of_editors_do_not() {
        let root = env::temp_dir().join(format!("quorarium-watch-{}", process::id()));
        let write = |name| write_into(&root, name, b"text").unwrap();
        let [read, removed, replaced] = ["src/read.rs", "src/removed.rs", "index.html"].map(write);
        let watcher = Watcher::new(&root).unwrap();

        fs::read(read).unwrap();
        fs::remove_file(removed).unwrap();
        fs::rename(write("saved.html"), replaced).unwrap();
        for name in ["src/.a.rs.swp", "src/a.rs~", "src/#a.rs#", "src/4913", "src/added.rs"] {
            write(name);
        }

        let mut changed = BTreeSet::new();
        while !changed.contains("src/added.rs") {
            changed.extend(watcher.wait().into_iter().filter(|path| !path.ends_with('/')));
        }
        fs::remove_dir_all(&root).unwrap();
        assert_eq!(Vec::from_iter(changed), ["index.html", "src/added.rs", "src/removed.rs"]);
    }
}
