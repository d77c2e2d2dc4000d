//! Files packed as a zip, or as a tar under gzip. The same files give the same bytes: no time and no owner is written.

use std::fs;
use std::io::{Cursor, Write};
use std::path::Path;

use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::GzEncoder;
use xtask::output;
use zip::CompressionMethod;
use zip::write::SimpleFileOptions;

/// A file of an archive.
pub struct Entry {
    /// Its path, with forward slashes.
    pub name: String,
    pub bytes: Vec<u8>,
    pub is_program: bool,
}

impl Entry {
    pub fn new(name: impl Into<String>, bytes: impl Into<Vec<u8>>) -> Entry {
        Entry { name: name.into(), bytes: bytes.into(), is_program: false }
    }

    fn mode(&self) -> u32 {
        if self.is_program { 0o755 } else { 0o644 }
    }
}

/// All files below a folder in order, each with a prefix before its path.
pub fn entries(folder: &Path, prefix: &str) -> Result<Vec<Entry>> {
    let mut all = Vec::new();
    for entry in
        fs::read_dir(folder).with_context(|| format!("could not list {}", folder.display()))?
    {
        let path = entry?.path();
        let name = format!("{prefix}{}", output::file_name(&path));
        match path.is_dir() {
            true => all.extend(entries(&path, &format!("{name}/"))?),
            false => all.push(Entry::new(name, output::read(&path)?)),
        }
    }
    all.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(all)
}

pub fn zip(entries: &[Entry]) -> Result<Vec<u8>> {
    zip_with(entries, CompressionMethod::Deflated)
}

/// An uncompressed zip that is compressed as a whole, so that text which many files share is stored only once.
pub fn zip_br(entries: &[Entry]) -> Result<Vec<u8>> {
    Ok(size::brotli_archive(&zip_with(entries, CompressionMethod::Stored)?)?)
}

fn zip_with(entries: &[Entry], method: CompressionMethod) -> Result<Vec<u8>> {
    let options = SimpleFileOptions::default().compression_method(method);
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for entry in entries {
        zip.start_file(&entry.name, options.unix_permissions(entry.mode()))?;
        zip.write_all(&entry.bytes)?;
    }
    Ok(zip.finish()?.into_inner())
}

pub fn tar_gz(entries: &[Entry]) -> Result<Vec<u8>> {
    let mut tar = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::default()));
    for entry in entries {
        let mut header = tar::Header::new_ustar();
        header.set_size(entry.bytes.len() as u64);
        header.set_mode(entry.mode());
        tar.append_data(&mut header, &entry.name, &*entry.bytes)?;
    }
    Ok(tar.into_inner()?.finish()?)
}
