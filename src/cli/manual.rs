//! `quorarium compile-manual`: writes the pages of the manual, and the lists that Search downloads.

use super::output::save;
use super::{Failure, folder};
use quorarium_core::repository_url;
use quorarium_core::site::static_pages::{self, File};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Reads `docs/` and `content/questions/` in a checkout, and writes the files into the folder `out`.
pub fn compile(checkout: &Path, out: &Path) -> Result<(), Failure> {
    let docs = read_all(&checkout.join("docs"), "md")?;
    let questions = read_all(&checkout.join("content/questions"), "toml")?;

    // A fork has no releases of its own.
    let name = env::var("QUORARIUM_UPSTREAM").or_else(|_| env::var("GITHUB_REPOSITORY")).ok();
    let repository = repository_url(env::var("GITHUB_SERVER_URL").ok().as_deref(), name.as_deref());

    let mut files = static_pages::manual(&docs, repository.as_deref()).map_err(Failure::invalid)?;
    files.push(static_pages::answers(&questions).map_err(Failure::invalid)?);

    fs::create_dir_all(out).map_err(|error| Failure::of_path(out, error))?;
    for (name, text) in files {
        save(&out.join(name), text)?;
    }
    for image in paths(&checkout.join("docs"), &["svg", "png"])? {
        let bytes = fs::read(&image).map_err(|error| Failure::of_path(&image, error))?;
        save(&out.join(folder::file_name(&image)), bytes)?;
    }
    Ok(())
}

fn read(path: &Path) -> Result<String, Failure> {
    fs::read_to_string(path).map_err(|error| Failure::of_path(path, error))
}

/// The name and the text of each file below a folder that has this extension.
fn read_all(below: &Path, extension: &str) -> Result<Vec<File>, Failure> {
    paths(below, &[extension])?
        .iter()
        .map(|path| Ok((folder::file_name(path), read(path)?)))
        .collect()
}

fn paths(below: &Path, extensions: &[&str]) -> Result<Vec<PathBuf>, Failure> {
    let mut paths = folder::files(below).map_err(|error| Failure::of_path(below, error))?;
    paths.retain(|path| extensions.iter().any(|it| path.extension() == Some(it.as_ref())));
    Ok(paths)
}
