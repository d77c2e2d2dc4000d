//! The page's source files.
//!
//! The browser tests include this file too, to tell whether `dist/` is older than what it was built from.

use std::collections::BTreeSet;
use std::fs::{self, Metadata};
use std::path::{Path, PathBuf};

/// The files and folders of the workspace that affect the page.
pub const SOURCES: &[&str] = &[
    "bundles/codemirror",
    "bundles/build.js",
    "bundles/package-lock.json",
    "bundles/quickjs",
    "crates/core/src",
    "crates/core/build.rs",
    "crates/core/Cargo.toml",
    "crates/engine",
    "crates/xtask",
    "src",
    "static",
    "content",
    "lessons",
    "docs",
    "index.html",
    "build.rs",
    "Cargo.toml",
    "Cargo.lock",
];

/// The marker at the end of a debug build of the page, which must be neither distributed nor tested.
pub const DEBUG_MARK: &str = "<!-- built for debugging -->\n";

/// The paths of all source files, relative to `root`.
pub fn files(root: &Path) -> BTreeSet<PathBuf> {
    let mut files = BTreeSet::new();
    visit_all(root, |path, metadata| files.extend(metadata.is_file().then(|| path.to_owned())));
    files
}

/// True if `dist/` holds a release build that is newer than all its sources.
pub fn is_built(root: &Path) -> bool {
    let page = root.join("dist/index.html");
    let built = fs::metadata(&page).and_then(|page| page.modified()).ok();
    let is_whole = fs::read_to_string(&page).is_ok_and(|page| !page.contains(DEBUG_MARK));
    // Folders count too, because removing a file changes the time of its folder.
    let mut newest = None;
    visit_all(root, |_, metadata| newest = newest.max(metadata.modified().ok()));
    is_whole && built >= newest
}

/// A file that is deleted during the scan counts as absent, and the next scan sees the final state.
fn visit_all(root: &Path, mut visit: impl FnMut(&Path, &Metadata)) {
    let mut paths = Vec::from_iter(SOURCES.iter().map(PathBuf::from));
    while let Some(path) = paths.pop() {
        let Ok(metadata) = fs::metadata(root.join(&path)) else { continue };
        visit(&path, &metadata);
        if metadata.is_dir() {
            let entries = fs::read_dir(root.join(&path)).into_iter().flatten().flatten();
            paths.extend(entries.map(|entry| path.join(entry.file_name())));
        }
    }
}
