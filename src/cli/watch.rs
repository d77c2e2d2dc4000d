//! Waits for files to change.

use super::{Failure, folder};
use notify::{Config, Event, EventKindMask, RecommendedWatcher, RecursiveMode, Watcher as _};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

/// Saving a file causes several events. They count as one change if no pause is longer than this.
const PAUSE: Duration = Duration::from_millis(100);

/// Collects the changes to some files and folders.
pub struct Watcher {
    paths: Vec<PathBuf>,
    events: Receiver<notify::Result<Event>>,
    _watcher: RecommendedWatcher,
}

impl Watcher {
    pub fn new(paths: &[PathBuf]) -> Result<Watcher, Failure> {
        let failed = |error| Failure::invalid(format!("could not watch for changes: {error}"));
        let (sender, events) = mpsc::channel();
        let changes = Config::default().with_event_kinds(EventKindMask::CORE);
        let mut watcher = RecommendedWatcher::new(sender, changes).map_err(failed)?;

        let paths = Vec::from_iter(paths.iter().filter_map(|path| real_path(path)));
        for path in &paths {
            // Many editors replace a file when they save it, which would end a watch on the file.
            let watched = match path.parent() {
                Some(folder) if !path.is_dir() => {
                    watcher.watch(folder, RecursiveMode::NonRecursive)
                }
                _ => watcher.watch(path, RecursiveMode::Recursive),
            };
            watched.map_err(failed)?;
        }
        Ok(Watcher { paths, events, _watcher: watcher })
    }

    /// Returns once a file has been written, added or removed.
    pub fn wait(&self) {
        let is_watched = |path: &Path, root: &PathBuf| {
            let Ok(inside) = path.strip_prefix(root) else { return false };
            !inside.iter().any(|name| folder::is_litter(&name.to_string_lossy()))
        };
        let mut changed = self.events.iter().flatten().flat_map(|event| event.paths);
        changed.any(|path| self.paths.iter().any(|root| is_watched(&path, root)));

        while self.events.recv_timeout(PAUSE).is_ok() {}
    }
}

/// The path that events name. The file may be missing, as a script is until its author writes it.
fn real_path(path: &Path) -> Option<PathBuf> {
    let missing = || {
        Some(std::path::absolute(path).ok()?.parent()?.canonicalize().ok()?.join(path.file_name()?))
    };
    path.canonicalize().ok().or_else(missing)
}
