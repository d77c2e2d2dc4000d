//! `quorarium embed-folder`: the web app in few and small files, for an author's own site.
//!
//! It leaves out the static pages, the early pictures and the offline copy. What the program downloads later is stored in
//! compressed packs, which `unpack.js` reads.

use super::figures::stills;
use super::output::{save, save_with_folder, say};
use super::serve::offline;
use super::serve::page::{self, Files};
use super::{Failure, folder};
use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};
use std::{fs, io};

/// Lists the files that were written, so that the next version replaces those and no others.
pub const LIST: &str = "quorarium-files.txt";
const LIST_HEADER: &str = "quorarium embed-folder 1\n";

/// The files that no embed needs, by the start of their paths.
const LEFT_OUT: [&str; 7] =
    ["learn/", "early", "content-", "quorarium.", "404.html", "sitemap.xml", "robots.txt"];

/// Each of these folders has many small files, and becomes one pack.
const PACKED_WHOLE: [&str; 4] = ["scenarios", "lessons", "exercises", "summaries"];

/// In these folders, each file except a script becomes a pack of its own.
const PACKED_SINGLY: [&str; 3] = ["later", "sources", "languages"];

#[derive(clap::Args)]
pub struct Arguments {
    /// The folder to write, such as docs/quorarium. It must be new, empty, or written by this command.
    out: PathBuf,
    /// Take the built web app in this folder instead of the program's own.
    #[arg(long, value_name = "FOLDER")]
    page: Option<PathBuf>,
}

pub fn write(Arguments { out, page }: &Arguments) -> Result<u8, Failure> {
    let failed = |error| Failure::of_path(out, error);
    let earlier = earlier_files(out).map_err(failed)?;
    let files = shrunk(page::load(page.as_deref())?).map_err(failed)?;
    let is_same = |(name, bytes): (&String, &Vec<u8>)| {
        fs::read(out.join(name)).is_ok_and(|old| old == *bytes)
    };
    let is_upgrade = !files.iter().all(is_same);
    replace(out, &earlier, &files)?;

    // Another version may draw the same figure differently.
    if is_upgrade && stills::remove_except(&out.join(stills::FOLDER), &[])? > 0 {
        say(
            "The stills were for the previous version, and have been deleted: run `quorarium stills` again.",
        );
    }

    let kilobytes = files.values().map(Vec::len).sum::<usize>() / 1_000;
    say(format!("wrote {} files ({kilobytes} KB) to {}", files.len() + 1, out.display()));
    say("Publish the folder with your site, and load its embed.js in the pages that have figures.");
    Ok(0)
}

/// The files that this command has written into a folder before.
fn earlier_files(out: &Path) -> io::Result<Vec<String>> {
    if !out.exists() || folder::entries(out)?.is_empty() {
        return Ok(Vec::new());
    }

    let list = fs::read_to_string(out.join(LIST)).unwrap_or_default();
    if list.lines().next() != Some(LIST_HEADER.trim_end()) {
        return Err(io::Error::other("this folder has other files: choose a new or empty one"));
    }
    let is_inside =
        |name: &&str| Path::new(name).components().all(|it| matches!(it, Component::Normal(_)));
    Ok(list.lines().skip(1).filter(is_inside).map(str::to_string).collect())
}

/// Outdated files are removed last, so that the old version still has its files after a failed write.
fn replace(out: &Path, earlier: &[String], files: &Files) -> Result<(), Failure> {
    let outdated = Vec::from_iter(earlier.iter().filter(|name| !files.contains_key(*name)));
    let list = files.keys().fold(LIST_HEADER.to_string(), |list, name| list + name + "\n");
    let with_outdated = outdated.iter().fold(list.clone(), |list, name| list + name + "\n");
    save_with_folder(&out.join(LIST), with_outdated)?;

    for (name, bytes) in files {
        save_with_folder(&out.join(name), bytes)?;
    }

    for path in outdated.iter().map(|name| out.join(name)).filter(|path| path.is_file()) {
        fs::remove_file(&path).map_err(|error| Failure::of_path(&path, error))?;
    }
    save(&out.join(LIST), list)
}

fn shrunk(mut files: Files) -> io::Result<Files> {
    // A site generator would turn a Markdown file into a page.
    files.retain(|name, _| {
        !name.ends_with(".br")
            && !name.ends_with(".md")
            && !LEFT_OUT.iter().any(|it| name.starts_with(it))
    });

    let mut packs: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (path, name) in files.keys().filter_map(|name| Some((pack_of(name)?, name))) {
        packs.entry(path.to_string()).or_default().push(name.clone());
    }
    for (path, names) in &packs {
        let pack = offline::pack(names, |name| Ok(files[name].clone()))?;
        files.retain(|name, _| !names.contains(name));
        files.insert(format!("{path}.pack"), pack);
    }

    // The page takes the first path that matches, so a file comes before its folder.
    let paths = serde_json::to_string(&Vec::from_iter(packs.keys().rev()))?;
    let unpack = include_str!("embed_folder/unpack.js").replace("[/* packed */]", &paths);
    for (name, bytes) in &mut files {
        if name.starts_with("boot") || name.starts_with("worker") {
            bytes.splice(0..0, unpack.bytes());
        } else if name == "index.html" {
            *bytes = start_file(&String::from_utf8_lossy(bytes)).into_bytes();
        }
    }
    Ok(files)
}

/// The path of the pack that holds a file, without its extension.
fn pack_of(name: &str) -> Option<&str> {
    // A translation such as `raft-overview.zh.lesson` stays out of the pack that every reader of a lesson fetches.
    let is_translation = name.strip_suffix(".lesson").is_some_and(|stem| stem.contains('.'));
    match name.split_once('/')?.0 {
        _ if is_translation => Some(name),
        folder if PACKED_WHOLE.contains(&folder) => Some(folder),
        folder => (PACKED_SINGLY.contains(&folder) && !name.ends_with(".js")).then_some(name),
    }
}

/// `index.html` without its references to the files that are left out, each of which is on a line of its own.
fn start_file(html: &str) -> String {
    let references = ["=\"./learn/", "=\"./early", "name=\"offline-copy\"", "name=\"content\""];
    let lines =
        html.split_inclusive('\n').filter(|line| !references.iter().any(|it| line.contains(it)));
    lines.collect::<String>().replacen(
        "<title>",
        "<meta name=\"packed\" content=\".pack\">\n<title>",
        1,
    )
}
