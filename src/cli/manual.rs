//! `quorarium compile-manual`: writes the pages of the manual.

use super::{Failure, folder};
use quorarium_core::static_pages;
use std::fs;
use std::path::Path;

/// Reads `README.md` and `docs/` in a checkout, and writes the pages into the folder `out`.
pub fn compile(checkout: &Path, out: &Path) -> Result<(), Failure> {
    let read = |path: &Path| fs::read_to_string(path).map_err(|it| Failure::of_path(path, it));
    let docs = checkout.join("docs");
    let mut paths = folder::files(&docs).map_err(|error| Failure::of_path(&docs, error))?;
    paths.retain(|path| path.extension().is_some_and(|it| it == "md"));
    let docs: Result<Vec<_>, Failure> =
        paths.iter().map(|path| Ok((folder::file_name(path), read(path)?))).collect();
    let files = static_pages::manual(&read(&checkout.join("README.md"))?, &docs?);
    fs::create_dir_all(out).map_err(|error| Failure::of_path(out, error))?;
    for (name, text) in files.map_err(Failure::invalid)? {
        let path = out.join(name);
        fs::write(&path, text).map_err(|error| Failure::of_path(&path, error))?;
    }
    Ok(())
}
