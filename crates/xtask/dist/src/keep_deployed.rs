//! `cargo xtask keep-deployed`: copies the hashed files of the live site into a new deployment.
//!
//! GitHub Pages replaces the whole site at once, but an open tab still fetches code by the hashed names of the version
//! that it loaded. Each deployment lists its hashed files, so the next one knows what to download and when to drop it.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result, ensure};
use xtask::output;
use xtask::project::public_url;

use crate::archive;

const LIST: &str = "hashed-files.json";

/// How long a file stays after a deployment has replaced it, in seconds.
const KEEP_FOR: u64 = 24 * 60 * 60;

/// Maps each hashed file to the Unix time at which it was replaced, or to `None` if the page still uses it.
type List = BTreeMap<String, Option<u64>>;

/// Adds the files from the site at `QUORARIUM_URL` to a folder that `cargo xtask dist` has just created.
pub fn keep_deployed(site: &Path) -> Result<()> {
    let url =
        public_url()?.context("the live site is unknown: set QUORARIUM_URL to its address")?;
    let now = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs();
    let kept = keep(site, now, |name| download(&format!("{url}{name}")))?;
    println!("{}: kept {kept} files from {url}", site.display());
    Ok(())
}

/// Returns how many files were kept. A failed download is only a warning, because a site that is new or broken must
/// still be deployable.
fn keep(site: &Path, now: u64, fetch: impl Fn(&str) -> Result<Vec<u8>>) -> Result<usize> {
    let names = archive::entries(site, "")?.into_iter().map(|file| file.name);
    let mut list: List = names.filter(|name| is_hashed(name)).map(|name| (name, None)).collect();
    let deployed = fetch(LIST).and_then(|bytes| Ok(serde_json::from_slice::<List>(&bytes)?));
    let deployed = deployed.unwrap_or_else(|error| {
        eprintln!(
            "warning: could not read the live site's {LIST}, so no files are kept: {error:#}"
        );
        List::new()
    });
    let mut kept = 0;
    for (name, replaced) in deployed {
        let replaced = replaced.unwrap_or(now);
        if list.contains_key(&name) || !is_hashed(&name) || now.saturating_sub(replaced) > KEEP_FOR
        {
            continue;
        }
        match fetch(&name) {
            Ok(bytes) => {
                output::write_into(site, &name, &bytes)?;
                list.insert(name, Some(replaced));
                kept += 1;
            }
            Err(error) => eprintln!("warning: could not keep {name}: {error:#}"),
        }
    }
    output::write_into(site, LIST, &serde_json::to_vec_pretty(&list)?)?;
    Ok(kept)
}

/// Whether a path stays inside the site and ends in a content hash, like `later/raft-0123456789abcdef.bin`.
pub fn is_hashed(path: &str) -> bool {
    let is_plain = |part: &str| {
        !part.is_empty() && part.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it))
    };
    let Some((stem, extension)) = path.rsplit_once('.') else { return false };
    let Some((name, hash)) = stem.rsplit_once('-') else { return false };
    name.split('/').all(is_plain)
        && is_plain(extension)
        && hash.len() == 16
        && hash.chars().all(|it| it.is_ascii_hexdigit())
}

/// Uses curl, which GitHub's runners have, so that xtask needs no TLS library.
fn download(url: &str) -> Result<Vec<u8>> {
    let output = Command::new("curl")
        .args([
            "--fail",
            "--silent",
            "--show-error",
            "--location",
            "--retry",
            "3",
            "--max-time",
            "60",
        ])
        .arg(url)
        .output()
        .context("could not start curl")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(output.stdout)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::{env, fs, process};

    type Site = BTreeMap<String, Vec<u8>>;

    fn code(version: u64) -> String {
        format!("later/raft-{version:016x}.bin")
    }

    /// Deploys a version of the page over a live site, and returns the new live site.
    fn deploy(test: &str, live: &Site, version: u64, now: u64) -> Site {
        let folder = env::temp_dir().join(format!("quorarium-{test}-{}", process::id()));
        for name in ["index.html".to_owned(), code(version)] {
            output::write_into(&folder, &name, version.to_string().as_bytes()).unwrap();
        }
        keep(&folder, now, |name| live.get(name).cloned().context("404")).unwrap();
        let files = archive::entries(&folder, "").unwrap();
        fs::remove_dir_all(&folder).unwrap();
        files.into_iter().map(|file| (file.name, file.bytes)).collect()
    }

    #[test]
    fn a_file_stays_for_a_day_after_it_is_replaced() {
        let month = 30 * KEEP_FOR;
        let mut live = Site::new();
        for (version, now, expected) in [
            (1, 0, &[1][..]),
            // The day counts from the replacement, however old the file is.
            (2, month, &[1, 2]),
            (3, month + 60, &[1, 2, 3]),
            (3, month + KEEP_FOR + 1, &[2, 3]),
            // A rollback makes an old file current again.
            (2, month + KEEP_FOR + 2, &[2, 3]),
            (4, 2 * month, &[2, 4]),
        ] {
            live = deploy("expiry", &live, version, now);
            let present: Vec<u64> = (1..=4).filter(|it| live.contains_key(&code(*it))).collect();
            assert_eq!(present, expected, "at {now}");
            assert!(present.iter().all(|it| live[&code(*it)] == it.to_string().as_bytes()));
            assert_eq!(live["index.html"], version.to_string().as_bytes());
        }
    }

    #[test]
    fn a_broken_live_site_does_not_block_the_deployment() {
        let missing = format!("{{\"{}\": null}}", code(1));
        for list in ["<html>", &missing] {
            let live = deploy("broken", &Site::from([(LIST.into(), list.into())]), 2, 0);
            let list: List = serde_json::from_slice(&live[LIST]).unwrap();
            assert_eq!(list, List::from([(code(2), None)]));
        }
    }

    #[test]
    fn only_hashed_names_inside_the_site_are_kept() {
        assert!(is_hashed("style-4a430304cfac7063.css") && is_hashed(&code(1)));
        for path in [
            "index.html",
            "lessons/raft-roles.lesson",
            &format!("../{}", code(1)),
            &format!("/{}", code(1)),
        ] {
            assert!(!is_hashed(path), "{path}");
        }
    }
}
