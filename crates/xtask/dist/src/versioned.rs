//! Names the copies that a package makes of files whose usual names stay the same between versions.

use size::{EMBED, LATER};
use xtask::output::fingerprint;

use crate::archive::Entry;

/// The start of the name of the folder that has a copy of the built-in content.
pub const CONTENT: &str = "content-";

/// The folders from which the page fetches files by fixed names.
pub fn content_folders() -> impl Iterator<Item = &'static str> {
    LATER.into_iter().filter(|folder| *folder != "later/")
}

/// The folder for a copy of these files, with a slash at its end.
pub fn content_folder(files: &[Entry]) -> String {
    let line = |file: &Entry| format!("{} {}", file.name, fingerprint(&file.bytes));
    let lines: Vec<String> = files.iter().map(line).collect();
    format!("{CONTENT}{:016x}/", fingerprint(lines.join("\n").as_bytes()))
}

/// The name of one version of `embed.js`. The hash comes first, because a script that is loaded as
/// a module finds its own tag by looking for "embed.js".
pub fn embed_script(script: &[u8]) -> String {
    format!("{:016x}.{EMBED}", fingerprint(script))
}

/// Whether a path is one that [`embed_script`] returns.
pub fn is_embed_script(path: &str) -> bool {
    path.split_once('.').is_some_and(|(hash, name)| is_hash(hash) && name == EMBED)
}

/// Whether a path stays inside a folder that [`content_folder`] returns.
pub fn is_content(path: &str) -> bool {
    let parts = path.strip_prefix(CONTENT).and_then(|rest| rest.split_once('/'));
    parts.is_some_and(|(hash, file)| is_hash(hash) && file.split(['/', '.']).all(is_plain))
}

/// Whether a path stays inside the site and ends in a hash, like `later/raft-0123456789abcdef.bin`.
pub fn is_hashed(path: &str) -> bool {
    let Some((stem, extension)) = path.rsplit_once('.') else { return false };
    let Some((name, hash)) = stem.rsplit_once('-') else { return false };
    name.split('/').all(is_plain) && is_plain(extension) && is_hash(hash)
}

fn is_plain(part: &str) -> bool {
    !part.is_empty() && part.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it))
}

fn is_hash(text: &str) -> bool {
    text.len() == 16 && text.chars().all(|it| it.is_ascii_hexdigit())
}
