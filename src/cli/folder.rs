//! The files in a folder, in the order in which people number them and without what operating systems leave there.

use quorarium_core::text::natural_order;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

/// True for a file or a folder that a system, an editor or an archiver made for itself.
pub fn is_litter(name: &str) -> bool {
    let is_known =
        ["__MACOSX", "Thumbs.db", "desktop.ini"].iter().any(|it| it.eq_ignore_ascii_case(name));
    let is_copy = ["._", ".#", "~$"].iter().any(|it| name.starts_with(it)) || name.ends_with('~');
    // A name that begins with a dot hides a file, but a file of one of our own kinds is still someone's work.
    let is_work = [".scenario", ".txt", ".md", ".zip"]
        .iter()
        .any(|it| name.to_ascii_lowercase().ends_with(it));
    is_known || is_copy || (name.starts_with('.') && !is_work)
}

/// The last part of a path.
pub fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// The entries of one folder.
pub fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| entry.map(|it| it.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !is_litter(&file_name(path)));
    paths.sort_by(|a, b| natural_order(&file_name(a), &file_name(b)));
    Ok(paths)
}

/// All files below a folder. A path that is not a folder stands for itself.
pub fn files(path: &Path) -> io::Result<Vec<PathBuf>> {
    if !path.is_dir() {
        return Ok(vec![path.to_path_buf()]);
    }
    let below: io::Result<Vec<_>> = entries(path)?.iter().map(|entry| files(entry)).collect();
    Ok(below?.concat())
}
