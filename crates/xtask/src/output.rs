//! Reads and writes the files of a build, with errors that name them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// Writes a file into a folder and returns its path. The name may include subfolders.
pub fn write_into(folder: &Path, name: &str, bytes: &[u8]) -> Result<PathBuf> {
    let path = folder.join(name);
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)
            .with_context(|| format!("could not create the folder {}", folder.display()))?;
    }
    fs::write(&path, bytes).with_context(|| format!("could not write {}", path.display()))?;
    Ok(path)
}

/// The folder that a page is written to, and what this build has put there.
pub struct Output {
    pub folder: PathBuf,
    pub written: BTreeSet<PathBuf>,
}

impl Output {
    pub fn new(folder: PathBuf) -> Output {
        Output { folder, written: BTreeSet::new() }
    }

    pub fn write(&mut self, name: &str, bytes: &[u8]) -> Result<()> {
        self.written.insert(write_into(&self.folder, name, bytes)?);
        Ok(())
    }

    /// Writes a file under a content-hashed name, so that browsers can cache it indefinitely.
    pub fn write_hashed(&mut self, stem: &str, extension: &str, bytes: &[u8]) -> Result<String> {
        let name = format!("{stem}-{:016x}.{extension}", fingerprint(bytes));
        self.write(&name, bytes)?;
        Ok(name)
    }

    /// Copies a file or a folder.
    pub fn copy(&mut self, source: &Path, name: &str) -> Result<()> {
        if !source.is_dir() {
            return self.write(name, &read(source)?);
        }
        let entries = fs::read_dir(source)
            .with_context(|| format!("could not read the folder {}", source.display()))?;
        for entry in entries {
            let path = entry?.path();
            self.copy(&path, &format!("{name}/{}", file_name(&path)))?;
        }
        Ok(())
    }

    /// Removes the files whose names differ from that of a hashed file only in the hash.
    pub fn remove_other_versions(&self, name: &str) -> Result<()> {
        let current = self.folder.join(name);
        let stem = |path: &Path| file_name(path).rsplit_once('-').map(|it| it.0.to_owned());
        for entry in fs::read_dir(current.parent().unwrap_or(&self.folder))? {
            let path = entry?.path();
            if path != current
                && (stem(&path), path.extension()) == (stem(&current), current.extension())
            {
                fs::remove_file(&path)
                    .with_context(|| format!("could not remove {}", path.display()))?;
            }
        }
        Ok(())
    }

    /// Removes the files that earlier builds left behind.
    pub fn remove_the_rest(&self) -> Result<()> {
        self.remove_unwritten(&self.folder)
            .with_context(|| format!("could not clean up {}", self.folder.display()))
    }

    fn remove_unwritten(&self, folder: &Path) -> std::io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let path = entry?.path();
            if !path.is_dir() {
                if !self.written.contains(&path) {
                    fs::remove_file(&path)?;
                }
            } else if self.written.iter().any(|written| written.starts_with(&path)) {
                self.remove_unwritten(&path)?;
            } else {
                fs::remove_dir_all(&path)?;
            }
        }
        Ok(())
    }
}

/// FNV-1a over 64 bits: enough to tell builds apart, and the same on every machine.
pub fn fingerprint(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

/// Reads a file, and names it in any error.
pub fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("could not read {}", path.display()))
}

/// The same for a text file.
pub fn read_text(path: &Path) -> Result<String> {
    String::from_utf8(read(path)?).with_context(|| format!("{} is not UTF-8", path.display()))
}

/// The last part of a path.
pub fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// Lets `fill` write a new folder, and then puts that in the place of `folder`. A failure leaves the old files alone.
pub fn replace_folder(folder: &Path, fill: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    let new = folder.with_extension("new");
    remove_folder(&new)?;
    fs::create_dir_all(&new).with_context(|| format!("could not create {}", new.display()))?;
    fill(&new)?;
    remove_folder(folder)?;
    fs::rename(&new, folder).with_context(|| format!("could not replace {}", folder.display()))
}

/// Removes a folder if it exists.
pub fn remove_folder(folder: &Path) -> Result<()> {
    if !folder.exists() {
        return Ok(());
    }
    fs::remove_dir_all(folder).with_context(|| format!("could not remove {}", folder.display()))
}
