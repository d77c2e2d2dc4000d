//! Waits for the page's sources to change.

use std::path::PathBuf;
use std::time::Duration;
use std::{mem, thread};

use crate::project::Project;
use crate::sources::{self, Times};

const INTERVAL: Duration = Duration::from_millis(100);

pub struct Watcher {
    root: PathBuf,
    seen: Times,
}

impl Watcher {
    pub fn new(project: &Project) -> Watcher {
        Watcher { root: project.root.clone(), seen: sources::times(&project.root) }
    }

    /// Waits until files have been written, added or removed, and returns their paths with `/` as the separator.
    pub fn wait(&mut self) -> Vec<String> {
        loop {
            thread::sleep(INTERVAL);
            let before = mem::replace(&mut self.seen, sources::times(&self.root));
            let paths = changed(&before, &self.seen);
            if let [first, others @ ..] = &paths[..] {
                let more = if others.is_empty() {
                    String::new()
                } else {
                    format!(" and {} more", others.len())
                };
                println!("\nchanged: {first}{more}");
                if paths.iter().any(|path| path.starts_with("crates/xtask/")) {
                    println!("restart the server to use the changes to xtask itself");
                }
                return paths;
            }
        }
    }
}

fn changed(before: &Times, now: &Times) -> Vec<String> {
    let written = now.keys().filter(|path| before.get(*path) != now.get(*path));
    let removed = before.keys().filter(|path| !now.contains_key(*path));
    let paths = written.chain(removed).map(|path| path.to_string_lossy().replace('\\', "/"));
    paths.filter(|path| !is_temporary(path)).collect()
}

/// True for the backups, locks and swap files that editors write beside a source.
fn is_temporary(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.starts_with(['.', '#'])
        || name.ends_with('~')
        || !name.contains('.')
        || name.contains(".tmp")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::SystemTime;

    #[test]
    fn written_added_and_removed_files_count_but_those_of_editors_do_not() {
        let times = |files: &[(&str, u64)]| -> Times {
            let time = |seconds| SystemTime::UNIX_EPOCH + Duration::from_secs(seconds);
            files.iter().map(|(path, seconds)| (path.into(), time(*seconds))).collect()
        };
        let before = times(&[("same.rs", 1), ("restored.rs", 2), ("removed.rs", 1)]);
        let sources = [("same.rs", 1), ("restored.rs", 1), ("added.rs", 1)];
        let temporary = ["src/.a.rs.swp", "src/a.rs~", "src/#a.rs#", "src/4913"].map(|it| (it, 3));
        let now = times(&[&sources[..], &temporary].concat());
        assert_eq!(changed(&before, &now), ["added.rs", "restored.rs", "removed.rs"]);
    }
}
