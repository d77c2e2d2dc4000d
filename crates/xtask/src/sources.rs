//! The page's source files, and the time of the most recent change to them.
//!
//! The browser tests include this file too, to tell whether `dist/` is older than what it was built from.

use std::fs;
use std::path::Path;
use std::time::SystemTime;

/// The files and folders of the workspace that affect the page.
const SOURCES: [&str; 15] = [
    "codemirror/src",
    "codemirror/build.js",
    "codemirror/package-lock.json",
    "quickjs/src",
    "quickjs/build.js",
    "quickjs/package-lock.json",
    "crates/engine",
    "crates/xtask",
    "src",
    "static",
    "content",
    "lessons",
    "index.html",
    "Cargo.toml",
    "Cargo.lock",
];

/// The marker at the end of a debug build of the page, which must be neither distributed nor tested.
pub const DEBUG_MARK: &str = "<!-- built for debugging -->\n";

/// The newest modification time and the number of sources. It changes whenever a source is written, added or removed.
pub type Stamp = (Option<SystemTime>, usize);

/// Reads the times of all sources under `root`.
pub fn stamp(root: &Path) -> Stamp {
    let mut stamp = (None, 0);
    for source in SOURCES {
        visit(&root.join(source), &mut stamp);
    }
    stamp
}

/// True if `dist/` holds a release build that is newer than all its sources.
pub fn is_built(root: &Path) -> bool {
    let page = root.join("dist/index.html");
    let built = fs::metadata(&page).and_then(|page| page.modified()).ok();
    let is_whole = fs::read_to_string(&page).is_ok_and(|page| !page.contains(DEBUG_MARK));
    is_whole && built >= stamp(root).0
}

/// A file that is deleted during the scan counts as absent, and the next scan sees the final state.
fn visit(path: &Path, stamp: &mut Stamp) {
    let Ok(metadata) = fs::metadata(path) else { return };
    stamp.0 = stamp.0.max(metadata.modified().ok());
    stamp.1 += 1;
    if metadata.is_dir() {
        for entry in fs::read_dir(path).into_iter().flatten().flatten() {
            visit(&entry.path(), stamp);
        }
    }
}
