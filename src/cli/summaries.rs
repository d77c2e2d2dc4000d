//! `quorarium compile-summaries`: builds the reference pages that the web app downloads.

use super::output::save;
use super::{Failure, folder};
use quorarium_core::lesson::collection::File;
use quorarium_core::site::reference_pages::{REFERENCE_PAGES, ReferencePage};
use quorarium_core::site::summaries::build;
use std::fs;
use std::path::Path;

/// Builds every reference page from the files in a folder, and returns its HTML.
pub fn all(sources: &Path) -> Result<Vec<(&'static ReferencePage, String)>, Failure> {
    let read =
        |path: &Path| Ok(File { path: folder::file_name(path), text: fs::read_to_string(path)? });
    let files: std::io::Result<Vec<File>> =
        folder::files(sources).and_then(|paths| paths.iter().map(|path| read(path)).collect());
    let files = files.map_err(|error| Failure::of_path(sources, error))?;
    let page = |summary| Ok((summary, build(summary, &files).map_err(Failure::invalid)?.html));
    REFERENCE_PAGES.iter().map(page).collect()
}

/// Writes the files into the folder `out`.
pub fn compile(sources: &Path, out: &Path) -> Result<(), Failure> {
    fs::create_dir_all(out).map_err(|error| Failure::of_path(out, error))?;
    for (summary, html) in all(sources)? {
        let Some(file) = summary.file() else { continue };
        let path = out.join(folder::file_name(Path::new(&file)));
        save(&path, html)?;
    }
    Ok(())
}
