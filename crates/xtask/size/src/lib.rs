//! The size of the page on the wire: every file of `dist/` raw and under brotli, the bytes that a lab needs of them,
//! and those that other pages load under gzip, against the caps.
//!
//! The browser tests use it too, so that what is printed is what is checked. It is a package of its own so that it can
//! be optimised where its callers are not.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{self, Write};
use std::path::Path;
use std::{fs, process, thread};

use brotli::enc::BrotliEncoderParams;
use brotli::enc::backward_references::BrotliEncoderMode;
use flate2::Compression;
use flate2::write::GzEncoder;
use rayon::prelude::*;

/// The most that is fetched until a lab can be acted in, without fonts, under brotli, in bytes. The caps do not go up: code that
/// does not fit has to be loaded later.
pub const CAP: u64 = 470 * 1024;
/// What the chunk `scenarios` may add to that, for a link, a lesson or any other page that reads a scenario, in bytes.
const SCENARIOS_CAP: u64 = 135 * 1024;
/// What a service on top of a protocol may add to that, with its recipes, their stage and the console, in bytes.
pub const SERVICE_CAP: u64 = 170 * 1024;

/// What the start page or an embed may add to that, with its own chunk, in bytes.
const HOST_CAP: u64 = 32 * 1024;

/// The services, each with the protocol whose file it needs too.
const SERVICES: [(&str, &str); 2] = [("etcd", "raft"), ("zookeeper", "zab")];

/// The most that all fonts together may weigh, in bytes.
pub const FONT_CAP: u64 = 60 * 1024;
/// The most that the script for other people's pages may weigh, under gzip, in bytes.
pub const EMBED_CAP: u64 = 4 * 1024;

/// The script that other people's pages load; ours never does.
pub const EMBED: &str = "embed.js";

/// The places in `dist/` of the files that the page fetches when they are first needed.
pub const LATER: [&str; 8] = [
    "later/",
    SOURCES,
    "scenarios/",
    "lessons/",
    "exercises/",
    "experiments/",
    "languages/",
    "handouts/",
];

/// The name of the folder of the pictures that labs and lessons show while the program is downloading. The name of the script
/// that fetches them starts with it too.
pub const EARLY: &str = "early";

/// The page in one file. It lies in the folder to be downloaded, and is no part of the page's weight.
pub const OFFLINE: &str = "quorarium.html";

/// The place of the lessons as plain pages. The web app never loads them, so they are not weighed.
pub const STATIC_PAGES: &str = "learn/";

/// The place of our source of each protocol's rules, a file for each.
const SOURCES: &str = "sources/";

/// One file of `dist/`.
pub struct Weight {
    /// Its path inside `dist/`, with forward slashes.
    pub path: String,
    /// Bytes on disk.
    pub raw: u64,
    /// Bytes under brotli at its best, as in the `.br` files of a packaged site.
    pub brotli: u64,
    /// Bytes under gzip, which every host can send, of the script for other people's pages.
    pub gzip: Option<u64>,
}

impl Weight {
    /// True for a font that every reader fetches. Fonts have a cap of their own: the page can be read before they come.
    pub fn is_font(&self) -> bool {
        [".woff2", ".woff", ".ttf", ".otf"].iter().any(|end| self.path.ends_with(end))
            && !self.is_later()
    }

    /// True if the page starts without it; files for people to read, such as licences, are never fetched.
    pub fn is_later(&self) -> bool {
        let is_to_read =
            [".txt", ".md", ".d.ts", "reference.html", "reference.css", "-extended.woff2"]
                .iter()
                .any(|end| self.path.ends_with(end));
        is_to_read
            || self.path.starts_with(&format!("{EARLY}/"))
            || LATER.iter().any(|folder| self.path.starts_with(folder))
    }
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

/// Brotli bytes by the time when they are fetched.
pub struct Totals {
    /// The files that every lab begins with; those that only some browsers fetch count too.
    pub first: u64,
    /// Everything that is fetched when it is first needed.
    pub later: u64,
    /// All fonts.
    pub fonts: u64,
    /// The script for other people's pages, under gzip.
    pub embed: u64,
}

/// True if something weighs more than it may.
pub fn is_over(weights: &[Weight]) -> bool {
    totals(weights).fonts > FONT_CAP
        || scenarios(weights) > SCENARIOS_CAP
        || hosts(weights).iter().any(|(_, bytes)| *bytes > HOST_CAP)
        || labs(weights).iter().any(|(name, bytes)| *bytes > cap(name))
}

fn protocol_below(name: &str) -> Option<&'static str> {
    SERVICES.iter().find(|(service, _)| *service == name).map(|(_, protocol)| *protocol)
}

fn cap(lab: &str) -> u64 {
    CAP + protocol_below(lab).map_or(0, |_| SERVICE_CAP)
}

/// For every protocol the bytes that are fetched until its lab can be acted in: the program, the protocol's own
/// file, and the longest of its scenarios and early pictures. A service also needs the protocol below it and the console.
pub fn labs(weights: &[Weight]) -> Vec<(&str, u64)> {
    let first = totals(weights).first;
    let own = |name: &str| chunk(weights, name);
    // An address has either a scenario or an early picture.
    let scenario = |name: &str| {
        let starts = [format!("scenarios/{name}."), format!("{EARLY}/lab/{name}.")];
        let all = weights.iter().filter(|it| starts.iter().any(|start| it.path.starts_with(start)));
        all.map(|weight| weight.brotli).max().unwrap_or_default()
    };
    let console = |name: &str| own(&format!("console_after_{name}"));
    let service = |name: &str| protocol_below(name).map_or(0, |below| own(below) + console(name));
    let lab = |name: &str| first + own(name) + scenario(name) + service(name);
    let sources = weights.iter().filter_map(|weight| weight.path.strip_prefix(SOURCES));
    sources.filter_map(|file| file.strip_suffix(".json")).map(|name| (name, lab(name))).collect()
}

/// The size of the chunk that holds the parser and the conditions.
pub fn scenarios(weights: &[Weight]) -> u64 {
    chunk(weights, "scenarios")
}

/// The chunks that the start page and an embed load in addition to a lab's files, with their sizes.
pub fn hosts(weights: &[Weight]) -> [(&'static str, u64); 2] {
    ["home", "embed"].map(|name| (name, chunk(weights, name)))
}

fn chunk(weights: &[Weight], name: &str) -> u64 {
    let file = format!("{}{}-", LATER[0], name.replace('-', "_"));
    weights.iter().filter(|weight| weight.path.starts_with(&file)).map(|weight| weight.brotli).sum()
}

/// Sums the weights up.
pub fn totals(weights: &[Weight]) -> Totals {
    let sum = |of: fn(&Weight) -> bool| weights.iter().filter(|w| of(w)).map(|w| w.brotli).sum();
    Totals {
        first: sum(|weight| !weight.is_font() && !weight.is_later() && weight.gzip.is_none()),
        later: sum(Weight::is_later),
        fonts: sum(Weight::is_font),
        embed: weights.iter().filter_map(|weight| weight.gzip).sum(),
    }
}

/// All files as a table.
pub fn table(weights: &[Weight]) -> String {
    let mut lines = format!("{:<48} {:>10} {:>10}\n", "file", "raw", "brotli");
    for weight in weights {
        let Weight { path, raw, brotli, .. } = weight;
        lines.push_str(&format!("{path:<48} {raw:>10} {brotli:>10}\n"));
    }
    lines
}

/// The report: the table, and the totals beside their caps.
pub fn report(weights: &[Weight]) -> String {
    let mut lines = table(weights);
    let Totals { first, later, fonts, embed } = totals(weights);
    lines.push_str(&total_line("program, without fonts", first, None));
    for (name, bytes) in labs(weights) {
        lines.push_str(&total_line(
            &format!("until the lab of {name} acts"),
            bytes,
            Some(cap(name)),
        ));
    }
    lines.push_str(&total_line(
        "added by the chunk scenarios",
        scenarios(weights),
        Some(SCENARIOS_CAP),
    ));
    for (name, bytes) in hosts(weights) {
        lines.push_str(&total_line(&format!("added by the chunk {name}"), bytes, Some(HOST_CAP)));
    }
    lines.push_str(&total_line("fonts", fonts, Some(FONT_CAP)));
    lines.push_str(&total_line("all that is fetched later", later, None));
    lines.push_str(&total_line("embed.js of other pages, under gzip", embed, Some(EMBED_CAP)));
    lines
}

fn total_line(name: &str, bytes: u64, cap: Option<u64>) -> String {
    let verdict = match cap {
        Some(cap) if bytes > cap => format!(", cap {} KB OVER", cap / 1024),
        Some(cap) => format!(", cap {} KB", cap / 1024),
        None => String::new(),
    };
    let kb = bytes as f64 / 1024.0;
    format!("{name:<48} {kb:>18.1} KB{verdict}\n")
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
    let gzip = if path == EMBED { Some(gzipped(&bytes)?) } else { None };
    Ok(Weight { path, raw: bytes.len() as u64, brotli, gzip })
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
    // Each of these two folders holds many megabytes and has no cap, and the best quality would take much longer.
    let quality = match path {
        _ if path.starts_with(STATIC_PAGES) => 9,
        _ if path.starts_with(&format!("{EARLY}/learn/")) => 10,
        _ => 11,
    };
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

fn gzipped(bytes: &[u8]) -> io::Result<u64> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?.len() as u64)
}
