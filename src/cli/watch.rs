//! Waits for files to change.

use super::folder;
use std::fs;
use std::path::PathBuf;
use std::thread::sleep;
use std::time::Duration;

/// The time between two looks at the files.
const LOOK_EVERY: Duration = Duration::from_millis(400);

/// Some files and folders, and what they were like at the last look.
pub struct Watcher {
    paths: Vec<PathBuf>,
    seen: Vec<String>,
}

impl Watcher {
    pub fn new(paths: &[PathBuf]) -> Watcher {
        Watcher { paths: paths.to_vec(), seen: stamps(paths) }
    }

    /// Returns once a file has been written, added or removed.
    pub fn wait(&mut self) {
        loop {
            sleep(LOOK_EVERY);
            let now = stamps(&self.paths);
            if now != self.seen {
                return self.seen = now;
            }
        }
    }
}

/// The name, size and modification time of each file. A file that is being rewritten is back at the next look.
fn stamps(paths: &[PathBuf]) -> Vec<String> {
    let files = paths.iter().flat_map(|path| folder::files(path).unwrap_or_default());
    let stamp = |file: PathBuf| {
        let metadata = fs::metadata(&file).ok()?;
        Some(format!("{} {} {:?}", file.display(), metadata.len(), metadata.modified().ok()))
    };
    files.filter_map(stamp).collect()
}
