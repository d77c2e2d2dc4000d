//! `quorarium compile-handouts`: builds the reference pages that the web app downloads.

use super::{Failure, folder};
use quorarium_core::handout::{HANDOUTS, Handout, build};
use quorarium_core::lesson::collection::File;
use std::fs;
use std::path::Path;

/// Builds every reference page from the files in a folder, and returns its HTML.
pub fn all(sources: &Path) -> Result<Vec<(&'static Handout, String)>, Failure> {
    let read =
        |path: &Path| Ok(File { path: folder::file_name(path), text: fs::read_to_string(path)? });
    let files: std::io::Result<Vec<File>> =
        folder::files(sources).and_then(|paths| paths.iter().map(|path| read(path)).collect());
    let files = files.map_err(|error| Failure::of_path(sources, error))?;
    let page = |handout| Ok((handout, build(handout, &files).map_err(Failure::invalid)?.html));
    HANDOUTS.iter().map(page).collect()
}

/// Writes the files into the folder `out`.
pub fn compile(sources: &Path, out: &Path) -> Result<(), Failure> {
    fs::create_dir_all(out).map_err(|error| Failure::of_path(out, error))?;
    for (handout, html) in all(sources)? {
        let Some(file) = handout.file() else { continue };
        let path = out.join(folder::file_name(Path::new(&file)));
        fs::write(&path, html).map_err(|error| Failure::of_path(&path, error))?;
    }
    Ok(())
}
