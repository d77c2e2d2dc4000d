//! Compresses the files of `dist/` with brotli, and measures their size.
//!
//! The packaged site and the browser tests both use it, so the tests count the bytes that a host
//! sends. It is a package of its own so that it can be optimized where its callers are not.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io;
use std::path::Path;
use std::{fs, process, thread};

use brotli::enc::BrotliEncoderParams;
use brotli::enc::backward_references::BrotliEncoderMode;
use rayon::prelude::*;

/// The script that other people's pages load; ours never does.
pub const EMBED: &str = "embed.js";

/// The places in `dist/` of the files that the page fetches when they are first needed.
pub const LATER: [&str; 8] = [
    "later/",
    "sources/",
    "scenarios/",
    "lessons/",
    "exercises/",
    "experiments/",
    "languages/",
    "summaries/",
];

/// The name of the folder of the pictures that labs and lessons show while the program is downloading. The name of the script
/// that fetches them starts with it too.
pub const EARLY: &str = "early";

/// The page in one file. It lies in the folder to be downloaded, and is no part of the page's weight.
pub const OFFLINE: &str = "quorarium.html";

/// The place of the lessons as plain pages. The web app never loads them, so they are not weighed.
pub const STATIC_PAGES: &str = "learn/";

/// One file of `dist/`.
pub struct Weight {
    /// Its path inside `dist/`, with forward slashes.
    pub path: String,
    /// Bytes on disk.
    pub raw: u64,
    /// Bytes under brotli at its best, as in the `.br` files of a packaged site.
    pub brotli: u64,
}

/// The folder of the repository in which [`weigh`] remembers its results.
pub const CACHE: &str = "target/weights";

/// Weighs all files under `dist`, in the order of their paths. Compressing is slow, so the results are kept in the folder `cache`.
pub fn weigh(dist: &Path, cache: &Path) -> io::Result<Vec<Weight>> {
    let mut paths = Vec::new();
    list_files(dist, "", &mut paths)?;
    paths.sort();
    paths.into_par_iter().map(|path| weigh_file(dist, path, cache)).collect()
}

/// These files as a table.
pub fn table<'a>(weights: impl IntoIterator<Item = &'a Weight>) -> String {
    let mut lines = format!("{:<52} {:>10} {:>10}\n", "file", "raw", "brotli");
    for Weight { path, raw, brotli } in weights {
        lines.push_str(&format!("{path:<52} {raw:>10} {brotli:>10}\n"));
    }
    lines
}

/// The table of the program and its chunks, without the hundreds of small files of content.
pub fn report(weights: &[Weight]) -> String {
    table(weights.iter().filter(|it| !it.path.trim_start_matches(LATER[0]).contains('/')))
}

fn list_files(folder: &Path, inside: &str, paths: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let path = format!("{inside}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            let inside = format!("{path}/");
            if inside != STATIC_PAGES {
                list_files(&entry.path(), &inside, paths)?;
            }
        } else if path != OFFLINE {
            paths.push(path);
        }
    }
    Ok(())
}

fn weigh_file(dist: &Path, path: String, cache: &Path) -> io::Result<Weight> {
    let bytes = fs::read(dist.join(&path))?;
    let brotli = cached_brotli(&path, &bytes, cache)?.len() as u64;
    Ok(Weight { path, raw: bytes.len() as u64, brotli })
}

/// The file of `dist/` with this path and these bytes under brotli. The result is kept in the folder `cache`.
pub fn cached_brotli(path: &str, bytes: &[u8], cache: &Path) -> io::Result<Vec<u8>> {
    let settings = settings(path);
    let mut hasher = DefaultHasher::new();
    (bytes, settings.quality, settings.mode as u8).hash(&mut hasher);
    let entry = cache.join(format!("{:016x}.br", hasher.finish()));
    if let Ok(compressed) = fs::read(&entry) {
        return Ok(compressed);
    }
    let compressed = compress(bytes, &settings)?;
    fs::create_dir_all(cache)?;
    // The entries are published, so no other thread or later build may find one that is half written.
    let own = entry.with_extension(format!("{}-{:?}", process::id(), thread::current().id()));
    fs::write(&own, &compressed)?;
    fs::rename(own, entry)?;
    Ok(compressed)
}

/// Like [`cached_brotli`], but without a cache.
pub fn brotli(path: &str, bytes: &[u8]) -> io::Result<Vec<u8>> {
    compress(bytes, &settings(path))
}

fn settings(path: &str) -> BrotliEncoderParams {
    // Each of these two folders holds many megabytes, for which the best quality would take minutes.
    let is_bulk = path.starts_with(STATIC_PAGES) || path.starts_with(&format!("{EARLY}/learn/"));
    let quality = if is_bulk { 9 } else { 11 };

    // The encoder takes wasm for text. Its bytes are better predicted by the high bits of the previous byte, which is the context
    // mode MSB6 of RFC 7932.
    let mode = match path.ends_with(".wasm") || path.starts_with(LATER[0]) && path.ends_with(".bin")
    {
        true => BrotliEncoderMode::BROTLI_FORCE_MSB_PRIOR,
        false => BrotliEncoderMode::BROTLI_MODE_GENERIC,
    };
    BrotliEncoderParams { quality, mode, lgwin: 22, ..Default::default() }
}

/// Compresses many megabytes with the largest window. The best quality would take a minute.
pub fn brotli_archive(bytes: &[u8]) -> io::Result<Vec<u8>> {
    compress(bytes, &BrotliEncoderParams { quality: 9, lgwin: 24, ..Default::default() })
}

fn compress(bytes: &[u8], settings: &BrotliEncoderParams) -> io::Result<Vec<u8>> {
    let mut out = Vec::new();
    brotli::BrotliCompress(&mut &bytes[..], &mut out, settings)?;
    Ok(out)
}
