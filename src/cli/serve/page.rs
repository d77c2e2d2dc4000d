//! Finds the built web app. A release and a packaged crate have it compiled in. Any other build of this program makes it from
//! the sources that it was compiled from.

use super::offline;
use crate::cli::output::warn;
use crate::cli::{Failure, folder};
use brotli_decompressor::BrotliDecompress;
use quorarium_engine::protocol::digest::Digest;
use std::collections::BTreeMap;
use std::error::Error;
use std::fs;
use std::io::{self, Cursor, Read};
use std::path::{Path, PathBuf};
use std::process::Command;
use zip::ZipArchive;

/// The contents of files, by their paths below the root of the site.
pub type Files = BTreeMap<String, Vec<u8>>;

const COMPILED_IN: Option<&[u8]> = include!(concat!(env!("OUT_DIR"), "/page.rs"));

const SOURCES: &str = env!("CARGO_MANIFEST_DIR");

/// What `cargo xtask pack-page` writes.
const PACKED: &str = "page.zip.br";

/// The files of the web app: those of a folder that the user chose, or else this program's own.
pub fn load(chosen: Option<&Path>) -> Result<Files, Failure> {
    let files = match (chosen, COMPILED_IN) {
        (Some(root), _) => return read_folder(root).map_err(|error| Failure::of_path(root, error)),
        (None, Some(packed)) => unpack(packed),
        (None, None) => built().and_then(|path| unpack(&fs::read(path)?)),
    };
    files.map_err(|error| {
        Failure::invalid(format!(
            "could not build the web app: {error}\nAlternatively, unpack the site zip of a release, and name its folder with --page"
        ))
    })
}

/// The contents of one file of the web app. The single-file version is made from its template on request.
pub fn file(files: &Files, name: &str) -> Option<Vec<u8>> {
    let read = |name: &str| files.get(name).cloned().ok_or(io::ErrorKind::NotFound.into());
    match files.get(offline::TEMPLATE).filter(|_| name == "quorarium.html") {
        Some(template) => offline::filled(&String::from_utf8_lossy(template), read)
            .map_err(|error| warn(format!("could not assemble {name}: {error}")))
            .map(String::into_bytes)
            .ok(),
        None => read(name).ok(),
    }
}

fn read_folder(root: &Path) -> Result<Files, Box<dyn Error>> {
    let mut files = Files::new();
    if root.join("index.html").is_file() {
        read_below(root, "", &[&root.canonicalize()?], &mut files)?;
    }
    match files.contains_key("index.html") {
        true => Ok(files),
        false => Err("this folder has no index.html, so it is not the built web app".into()),
    }
}

/// Adds the files of a folder under a prefix. `open` has the real paths of the folders from the site's root down to this one.
fn read_below(path: &Path, prefix: &str, open: &[&Path], files: &mut Files) -> io::Result<()> {
    for entry in folder::entries(path)? {
        let name = format!("{prefix}{}", folder::file_name(&entry));
        let is_inside = |real: &PathBuf| real.starts_with(open[0]) && !open.contains(&&**real);
        match entry.canonicalize().ok().filter(is_inside) {
            Some(real) if real.is_dir() => {
                read_below(&entry, &format!("{name}/"), &[open, &[&real]].concat(), files)?
            }
            Some(real) => drop(files.insert(name, fs::read(real)?)),
            None => warn(format!(
                "{}: warning: this link is not served, because it leads out of the folder, in a circle or to nothing: replace it with a copy",
                entry.display()
            )),
        }
    }
    Ok(())
}

fn unpack(packed: &[u8]) -> Result<Files, Box<dyn Error>> {
    let mut zip = Vec::new();
    BrotliDecompress(&mut &packed[..], &mut zip)?;
    let mut archive = ZipArchive::new(Cursor::new(zip))?;
    let count = archive.len();
    let read = |at| {
        let (mut file, mut bytes) = (archive.by_index(at)?, Vec::new());
        file.read_to_end(&mut bytes)?;
        Ok((file.name()?.into_owned(), bytes))
    };
    (0..count).map(read).collect()
}

/// The path of the packed web app, which is built first if necessary.
fn built() -> Result<PathBuf, Box<dyn Error>> {
    let sources = Path::new(SOURCES);
    // Cargo keeps each commit that it installs from in a folder of its own, so the path identifies the version.
    let cache = dirs::cache_dir().unwrap_or_else(std::env::temp_dir).join("quorarium");
    let cached = cache.join(format!("page-{:016x}.zip.br", Digest::of(SOURCES)));
    if cached.is_file() {
        return Ok(cached);
    }
    if !sources.join("crates/xtask").is_dir() {
        return Err(
            format!("this program does not contain it, and its sources are not in {SOURCES}. Install quorarium from a release or a git URL").into()
        );
    }
    // Cargo marks its own checkouts with this file. Any other folder is a working copy, which knows what is up to date.
    if !sources.join(".cargo-ok").exists() {
        return pack(sources);
    }
    warn("Building the web app. This happens only once, and takes several minutes.");
    let copy = cached.with_extension("build");
    copy_folder(sources, &copy)?;
    fs::rename(pack(&copy)?, &cached)?;
    // The build takes gigabytes, and only its result is needed.
    fs::remove_dir_all(&copy)?;
    warn(format!("Saved the web app as {}", cached.display()));
    Ok(cached)
}

/// Builds the web app in a copy of the repository. Cargo shows the progress.
fn pack(root: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let mut cargo = Command::new("cargo");
    cargo
        .args(["run", "--locked", "-p", "xtask", "--", "pack-page"])
        .current_dir(root)
        .stdout(io::stderr());
    let status = cargo
        .status()
        .map_err(|error| format!("could not start cargo ({error}). Install Rust with rustup"))?;
    if status.success() { Ok(root.join(PACKED)) } else { Err("see the messages above".into()) }
}

fn copy_folder(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in folder::entries(from)?.iter().filter(|entry| !entry.ends_with("target")) {
        let target = to.join(folder::file_name(entry));
        if entry.is_dir() {
            copy_folder(entry, &target)?
        } else {
            fs::copy(entry, target).map(drop)?
        }
    }
    Ok(())
}
