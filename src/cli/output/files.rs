//! Writes the files of every command, so that a failed write keeps the old file.

use super::warn;
use crate::cli::input::is_stdin;
use crate::cli::{Failure, folder};
use quorarium_engine::wording::plural;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The longest chain of symbolic links that Linux follows.
const LINKS_MAX: usize = 40;

/// Writes a file under another name and then renames it, so that a failure leaves neither a partial file nor a damaged one.
pub fn save(path: &Path, bytes: impl AsRef<[u8]>) -> Result<(), Failure> {
    let bytes = bytes.as_ref();
    let written = match ordinary_file(path).map(|file| replace(&file, bytes)) {
        // A file can be writable although it cannot be replaced, as in a read-only folder or when it is mounted by itself.
        Some(Err(error))
            if matches!(error.kind(), ErrorKind::PermissionDenied | ErrorKind::ResourceBusy) =>
        {
            fs::write(path, bytes)
        }
        Some(result) => result,
        None => fs::write(path, bytes),
    };
    written.map_err(|error| Failure::of_path(path, error))
}

/// Like [`save`], and creates the file's folder first.
pub fn save_with_folder(path: &Path, bytes: impl AsRef<[u8]>) -> Result<(), Failure> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|error| Failure::of_path(folder, error))?;
    }
    save(path, bytes)
}

/// Fails if `out` is the file that a command reads, under any of its names.
pub fn protect(input: &Path, out: &Path) -> Result<(), Failure> {
    let input = if is_stdin(input) { Path::new("/dev/stdin") } else { input };
    match (input.canonicalize(), out.canonicalize()) {
        (Ok(input), Ok(file)) if input == file && file.is_file() => Err(Failure::of_path(
            out,
            "this file is the command's input, and would be overwritten: choose another path for --out",
        )),
        _ => Ok(()),
    }
}

/// The file at the end of a path's symbolic links, which need not exist yet. It is `None` for a device, a pipe or a file
/// descriptor, because a rename would replace those instead of writing to them.
fn ordinary_file(path: &Path) -> Option<PathBuf> {
    let mut path = path.to_path_buf();
    for _ in 0..LINKS_MAX {
        if path.starts_with("/proc") || path.starts_with("/dev/fd") {
            return None;
        }
        match fs::read_link(&path) {
            Ok(target) => path = path.parent()?.join(target),
            Err(_) => return (path.is_file() || !path.exists()).then_some(path),
        }
    }
    None
}

fn replace(file: &Path, bytes: &[u8]) -> io::Result<()> {
    // A limit on file size would otherwise end the program before it can remove the partial file.
    #[cfg(unix)]
    {
        static IS_HANDLED: std::sync::Once = std::sync::Once::new();
        IS_HANDLED.call_once(|| {
            drop(signal_hook::flag::register(
                signal_hook::consts::SIGXFSZ,
                std::sync::Arc::<std::sync::atomic::AtomicBool>::default(),
            ))
        });
    }

    // A read-only file stays protected, and a private one, such as an answer key, stays private.
    let permissions = match File::options().write(true).open(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        old => Some(old?.metadata()?.permissions()),
    };

    // The library's own files are private, whereas a new file should get the usual permissions.
    let folder = file.parent().unwrap_or(file);
    let mut new = tempfile::Builder::new()
        .prefix(".quorarium-")
        .make_in(folder, |path| File::create_new(path))?;
    if let Some(permissions) = permissions {
        // Some file systems have no permissions.
        let _ = new.as_file().set_permissions(permissions);
    }

    new.as_file_mut().write_all(bytes)?;
    Ok(new.into_temp_path().persist(file)?)
}

/// Warns about the files of an earlier export that this one has not replaced, because they look like a part of it.
pub fn warn_about_leftovers(out: &Path, written: &[PathBuf], is_exported: impl Fn(&str) -> bool) {
    let mut leftovers = folder::entries(out).unwrap_or_default();
    leftovers.retain(|path| is_exported(&folder::file_name(path)) && !written.contains(path));

    if let Some(first) = leftovers.first() {
        warn(format!(
            "{}: warning: this folder also has {} from an earlier export, such as {}: delete what is outdated, or choose an empty folder",
            out.display(),
            plural(leftovers.len(), "file"),
            folder::file_name(first)
        ));
    }
}
